/**
 * Usage: npm run oracle -- reviews [PART ...]. Settles each careful plan of the pairs in tmux, at 80 by 24, and counts the keys. It then
 * gives the same comments, answers and entries to the careless twin, which must still fail.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { diffArrays } from 'diff';
import { movedLine } from '../../src/advice/repair/rebase.js';
import { entry, folderWith, premortem } from '../cli/premortem.js';
import { type Pair, WRITTEN_PAIRS } from '../pairs/pairs.js';
import { openTmux, type Session } from './tmux.js';

const MAX_ITEMS = 40;
const STRICT = ['--fail-on', 'review-first'];

/** The keys for what the last line offers, as an author would answer who is sure of the plan. `REASON` is typed, and not counted. */
const CHOICES: readonly (readonly [offered: RegExp, keys: readonly string[]])[] = [
  [/^y right/, ['y']],
  [/\bh changes nothing/, ['h']],
  [/^w waits for/, ['w', 'Enter']],
  [/\bt list them/, ['t', 't', 'REASON', 'Enter']],
  [/^t tolerate/, ['t', 'REASON', 'Enter']],
  [/\ba accept/, ['a', 'REASON', 'Enter']],
];

const PASSES = /^(?:.* \| )?(?:NO IMPACT PREDICTED|ONLY ACCEPTED RISKS)/;
const DECIDED = /(?:accepted|tolerated|confirmed|in the cluster)\b|^line \d+ waits for|no entry can/;
const lineOf = (screen: string, index: number): string => screen.trimEnd().split('\n').at(index) ?? '';

/** The keys that each item took. */
async function settle(session: Session): Promise<number[]> {
  const counts: number[] = [];
  let screen = await session.wait(/\[5 Runbook\]/);
  while (!PASSES.test(lineOf(screen, 1)) && counts.length < MAX_ITEMS) {
    const [, keys] = CHOICES.find(([offered]) => offered.test(lineOf(screen, -1))) ?? [];
    if (!keys) break;
    for (const key of keys)
      if (key === 'REASON') session.type('reviewed');
      else session.keys(key);
    counts.push(keys.filter((key) => key !== 'REASON').length);
    const before = lineOf(screen, -2);
    await session.wait((now) => lineOf(now, -2) !== before && DECIDED.test(lineOf(now, -2)));
    screen = await session.wait((now) => !now.includes('No verdict yet'));
    if (/cannot be accepted|no entry can/.test(lineOf(screen, -2))) break;
  }
  if (counts.length > 0) {
    session.keys('5', 'W');
    await session.wait(/y write it|nothing to save/);
    session.keys('y');
    await session.wait(/written: |nothing is open|does not settle/);
  }
  return counts;
}

/** A comment stays at its place even if the twin has edited the line below it. */
function withSameComments(careful: string, answered: string, twin: string): string {
  const lines = twin.split('\n');
  const insertions: [number, string[]][] = [];
  let line = 1;
  for (const { added, value } of diffArrays(careful.split('\n'), answered.split('\n'))) {
    if (added) insertions.unshift([movedLine(careful, twin, line), value]);
    else line += value.length;
  }
  for (const [at, comments] of insertions) lines.splice(at - 1, 0, ...comments);
  return lines.join('\n');
}

async function measure({ careful, twin }: Pair) {
  const { folder, remove } = folderWith(careful.files);
  const [plan] = careful.args;
  const lint = () => premortem(['lint', '--no-mitigations', ...STRICT, '-f', 'concise', ...careful.args], { cwd: folder });
  const session = openTmux(`${process.execPath} ${entry} review ${careful.args.join(' ')}`, { columns: 80, rows: 24, cwd: folder });
  try {
    const keys = await settle(session);
    const passes = lint().status === 0;
    const answered = readFileSync(join(folder, plan), 'utf8');
    writeFileSync(join(folder, plan), withSameComments(careful.files[plan], answered, twin.files[plan]));
    const { status } = lint();
    const settings = join(folder, 'premortem.yaml');
    const settingLines = existsSync(settings) ? readFileSync(settings, 'utf8').trimEnd().split('\n').length : 0;
    return { keys, passes, twinStatus: status, settingLines };
  } finally {
    session.close();
    remove();
  }
}

const parts = process.argv.slice(2);
const results = [];
for (const pair of WRITTEN_PAIRS.filter(({ careful }) => parts.length === 0 || parts.some((part) => careful.name.includes(part)))) {
  const result = await measure(pair);
  results.push(result);
  const { keys, passes, twinStatus, settingLines } = result;
  const outcome = `${passes ? 'passes' : 'STILL FAILS'} after keys [${keys.join()}], ${settingLines} lines of settings`;
  console.log(`${pair.careful.name}: ${outcome}; its twin ${twinStatus === 0 ? 'PASSES' : `exits with ${twinStatus}`}`);
}
const asked = results.filter(({ keys }) => keys.length > 0);
const all = asked.flatMap(({ keys }) => keys);
console.log(`\nCareful plans that need a review, and pass after it: ${asked.filter(({ passes }) => passes).length} of ${asked.length}`);
console.log(`Keys: ${all.reduce((sum, count) => sum + count, 0)} for ${all.length} items, and at most ${Math.max(0, ...all)} for one`);
console.log(`Twins that pass with the same answers: ${asked.filter(({ twinStatus }) => twinStatus === 0).length} of ${asked.length}`);
