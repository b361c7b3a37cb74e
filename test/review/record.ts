/** Records the review of a script in a real terminal, for the README. `npm run recording` rewrites the picture, and needs tmux. */
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { entry, root } from '../cli/premortem.js';
import { openTmux, type Session } from './tmux.js';

const COLUMNS = 80;
const ROWS = 24;
const [WIDTH, HEIGHT, FONT] = [8.4, 18, 14];
/** Seconds that a frame stands. */
const FRAME_SECONDS = 4;

interface Frame {
  readonly says: string;
  readonly painted: string;
}

const captureFrame = (session: Session, says: string): Frame => ({ says, painted: session.painted() });

/** Drives the review and captures the frames. */
async function record(session: Session): Promise<Frame[]> {
  const frames: Frame[] = [];
  async function show(wanted: RegExp, says: string) {
    await session.wait((screen) => wanted.test(screen) && !/simulating|searching/.test(screen));
    frames.push(captureFrame(session, says));
  }
  await show(/r repair/, 'premortem review: each line with its reading, and the worst item first');
  session.keys('r');
  await show(/h changes nothing/, 'r repairs the mistake, and the cursor moves to the next item');
  session.keys('h');
  await show(/t list them/, 'h answers the question with a comment, and the verdict follows');
  session.keys('t', 'T');
  session.type('agreed for the night');
  await show(/the night_/, 't lists the standing risks, and T tolerates the outages for every plan');
  session.keys('Enter', 't');
  session.type('only a cache');
  await show(/a cache_/, 'A loss of data takes a decision of its own');
  session.keys('Enter', 'W');
  await show(/y write it/, 'W: one diff saves the script and the settings');
  session.keys('C-c', 'C-c');
  return frames;
}

const COLOURS: Readonly<Record<string, string>> = {
  '31': '#ff7b72',
  '32': '#7ee787',
  '33': '#d29922',
  '35': '#d2a8ff',
  '34': '#79c0ff',
  '36': '#76e3ea',
};
/** What a code takes away. */
const OFF: Readonly<Record<string, readonly string[]>> = { '39': Object.keys(COLOURS), '22': ['1', '2'], '27': ['7'] };
const xml = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** A row of a captured screen as SVG; its colours are the sixteen of every terminal. */
function row(painted: string, y: number): string {
  let style = new Set<string>();
  let spans = '';
  let length = 0;
  for (const [, codes, text] of painted.matchAll(/\x1b\[([\d;]*)m|([^\x1b]+)/g)) {
    if (text === undefined) {
      for (const code of (codes ?? '').split(';')) {
        if (code === '' || code === '0') style = new Set();
        else if (OFF[code]) for (const one of OFF[code]) style.delete(one);
        else style.add(code);
      }
      continue;
    }
    length += text.length;
    const fill = [...style].map((code) => COLOURS[code]).find((colour) => colour !== undefined);
    const look = [
      ...(style.has('7') ? ['fill:#79c0ff', 'font-weight:bold'] : fill ? [`fill:${fill}`] : []),
      ...(style.has('1') ? ['font-weight:bold'] : []),
      ...(style.has('2') ? ['opacity:.6'] : []),
    ];
    spans += look.length > 0 ? `<tspan style="${look.join(';')}">${xml(text)}</tspan>` : xml(text);
  }
  if (spans.trim() === '') return '';
  return `<text x="10" y="${y}" textLength="${(length * WIDTH).toFixed(1)}" lengthAdjust="spacingAndGlyphs" xml:space="preserve">${spans}</text>\n`;
}

function svg(frames: readonly Frame[]): string {
  const [width, height] = [Math.ceil(COLUMNS * WIDTH) + 20, ROWS * HEIGHT + 50];
  const whole = frames.length * FRAME_SECONDS;
  const share = 100 / frames.length;
  const groups = frames.map(({ says, painted }, i) => {
    const rows = painted
      .split('\n')
      .slice(0, ROWS)
      .map((text, n) => row(text.replace(/\s+$/, ''), 28 + n * HEIGHT));
    // Where nothing moves, the first one stands.
    return `<g class="frame" style="${i === 0 ? 'opacity:1;' : ''}animation-delay:${i * FRAME_SECONDS - (i === 0 ? 0 : whole)}s">
<text x="10" y="${height - 10}" class="says">${xml(says)}</text>
${rows.join('')}</g>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img">
<title>premortem review on a script: ${xml(frames.map(({ says }) => says).join('; '))}</title>
<style>
text { font: ${FONT}px ui-monospace, 'DejaVu Sans Mono', Menlo, Consolas, monospace; fill: #e6edf3; white-space: pre; }
.says { fill: #79c0ff; font-weight: bold; }
.frame { opacity: 0; animation: show ${whole}s step-end infinite; }
@keyframes show { 0% { opacity: 1; } ${share.toFixed(3)}% { opacity: 0; } 100% { opacity: 0; } }
</style>
<rect width="100%" height="100%" rx="8" fill="#0d1117"/>
${groups.join('\n')}
</svg>
`;
}

const folder = mkdtempSync(join(tmpdir(), 'premortem-'));
for (const name of ['cluster.yaml', 'patch.sh']) cpSync(join(root, 'examples/shop', name), join(folder, name));
const command = `${process.execPath} ${entry} review patch.sh cluster.yaml --today 2026-11-24`;
const session = openTmux(command, { columns: COLUMNS, rows: ROWS, cwd: folder });
try {
  const frames = await record(session);
  writeFileSync(join(root, 'examples/shop/review.svg'), svg(frames));
  console.log(`recorded ${frames.length} frames`);
} finally {
  session.close();
  rmSync(folder, { recursive: true, force: true });
}
