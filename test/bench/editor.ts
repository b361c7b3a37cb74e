/** How long an edit waits for its mistakes in the language server, and whether its memory grows. Needs the /proc of Linux. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Editor, startEditor } from '../cli/lsp/client.js';
import { writeDump } from './production-cluster.js';
import { measure } from './production.js';
import { carelessScript } from './runbook.js';

const FILE = 'patch.sh';
const median = (numbers: readonly number[]): number => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

/** Every edit is another text, and moves all lines. */
const versionOf = (text: string, edit: number): string => text.replace('\n', `\n${'\n'.repeat(edit % 3)}echo ${edit}\n`);

/** The median milliseconds of the first 20 edits after a file has been opened. Each of them cancels a simulation. */
export async function editLatency(folder: string, text: string): Promise<number> {
  const editor = await startEditor(folder);
  await editor.type(FILE, text);
  await editor.settled(FILE);
  const times = [];
  for (let edit = 0; edit < 20; edit++) {
    const started = performance.now();
    const diagnostics = await editor.type(FILE, versionOf(text, edit));
    times.push(performance.now() - started);
    if (diagnostics.length === 0) throw new Error('the careless script got no mistake');
    await new Promise((done) => setTimeout(done, 250));
  }
  await editor.stop();
  return median(times);
}

const residentMib = ({ server }: Editor): number =>
  Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${server.pid}/status`, 'utf8'))[1]) / 1024;

/** The resident memory after each 200 edits. Every tenth edit is simulated to its end. */
async function memoryOver(folder: string, text: string, edits: number): Promise<number[]> {
  const editor = await startEditor(folder);
  const sizes = [];
  for (let edit = 1; edit <= edits; edit++) {
    await editor.type(FILE, versionOf(text, edit));
    if (edit % 10 === 0) await editor.settled(FILE);
    if (edit % 200 === 0) sizes.push(residentMib(editor));
  }
  await editor.stop();
  return sizes;
}

export async function editing(cli: string, folder: string, edits = 1000): Promise<void> {
  const cold = 1000 * median(Array.from({ length: 9 }, () => measure(folder, [cli, 'lint', resolve('examples/master-reboot')]).wall));
  const script = carelessScript(100);
  const alone = mkdtempSync(join(folder, 'alone-'));
  const beside = mkdtempSync(join(folder, 'beside-'));
  writeDump(join(beside, 'cluster.json'), { workers: 500 });
  const cases = [
    { name: 'an edit / a cold lint', home: alone, most: 1 / 3 },
    { name: 'the same beside 500 workers', home: beside, most: 1 },
  ];
  for (const { name, home, most } of cases) {
    const ms = await editLatency(home, script);
    const verdict = ms / cold <= most ? 'ok' : 'TOO MUCH';
    console.log(
      `${name.padEnd(34)} ${(ms / cold).toFixed(2)}  (${ms.toFixed(0)} ms / ${cold.toFixed(0)} ms)  at most ${most.toFixed(2)}: ${verdict}`,
    );
  }
  const sizes = await memoryOver(alone, script, edits);
  const growth = sizes.at(-1) / sizes[0];
  console.log(
    `${'memory at the end / after 200 edits'.padEnd(34)} ${growth.toFixed(2)}  (${sizes.map(Math.round).join(', ')} MiB)  at most 1.2`,
  );
}
