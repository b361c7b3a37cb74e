/**
 * Usage: npm run mutation -- [--seed N] [--count N] [--file PART] [--long] [AREA ...]
 *
 * Samples mutants of each area and reports those that its tests do not kill. CONTRIBUTING.md describes the method.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { lazy } from '../../src/model/memoize.js';
import { root } from '../runner/bundle.js';
import { regenerateIfStale } from '../runner/rebuild.js';
import { AREAS } from './areas.js';
import { type Outcome, prepareJudge } from './judge.js';
import { mutantsOf, sample } from './mutants.js';

const TARGET_PERCENT = 85;

function stop(problem: string): never {
  console.error(problem);
  process.exit(2);
}

const filesBelow = (folder: string): string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'))
    .sort();

const isKill = (outcome: Outcome): boolean => outcome === 'killed' || outcome === 'timed out';

function summarize(outcomes: readonly Outcome[]): string {
  const count = (outcome: Outcome): string => `${outcomes.filter((one) => one === outcome).length} ${outcome}`;
  return `${outcomes.filter(isKill).length} of ${outcomes.length} killed (${count('timed out')}), ${count('survived')}, ${count('not reached')}`;
}

const { values: options, positionals } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '50' },
    file: { type: 'string', default: '' },
    long: { type: 'boolean', default: false },
  },
  allowPositionals: true,
});
for (const name of ['seed', 'count'] as const) if (!/^[1-9]\d*$/.test(options[name])) stop(`--${name} must be a positive integer`);
for (const name of positionals)
  if (!Object.hasOwn(AREAS, name)) stop(`no such area: ${name}; the areas are ${Object.keys(AREAS).join(', ')}`);

await regenerateIfStale();
const sources = filesBelow('src').flatMap((name) => (name.endsWith('.ts') && `src/${name}`.includes(options.file) ? `src/${name}` : []));
const testFiles = filesBelow('test').filter((name) => /\.test\.tsx?$/.test(name));
const areas = Object.entries(AREAS)
  .filter(([name]) => positionals.length === 0 || positionals.includes(name))
  .map(([name, area]) => {
    const files = sources.filter((file) => area.sources.some((path) => file === path || file.startsWith(`${path}/`)));
    const all = files.flatMap((file) => mutantsOf(file, readFileSync(join(root, file), 'utf8')));
    const tests = testFiles.filter((file) => area.tests.some((start) => file.startsWith(start)));
    return { name, tests, population: all.length, mutants: sample(all, Number(options.count), Number(options.seed)) };
  })
  .filter(({ population }) => population > 0);
if (areas.length === 0) stop(`no file with mutants matches ${options.file}`);

mkdirSync(join(root, '.tmp'), { recursive: true });
const folder = mkdtempSync(join(root, '.tmp/mutation-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stop(`stopped by ${signal}`));

// Imported only now, because it loads generated sources.
const { bundleMutants } = await import('./bundle.js');
const { worker, files } = await bundleMutants(
  areas.flatMap(({ mutants }) => mutants),
  [...new Set(areas.flatMap(({ tests }) => tests))],
  folder,
);
const total: Outcome[] = [];
let killedOnlyByLongRun = 0;
for (const { name, tests, population, mutants } of areas) {
  const bundles = files.filter((file) => tests.includes(file.name)).map(({ bundle }) => bundle);
  const judge = prepareJudge({ worker, folder, isLong: false }, bundles);
  const longJudge = lazy(() => prepareJudge({ worker, folder, isLong: true }, bundles));
  const outcomes: Outcome[] = [];
  for (const mutant of mutants) {
    const outcome = judge(mutant);
    if (outcome !== 'killed') console.log(`${outcome}: ${mutant.description}`);
    outcomes.push(outcome);
    if (options.long && !isKill(outcome) && isKill(longJudge()(mutant))) {
      console.log('  a long run kills it');
      killedOnlyByLongRun++;
    }
    // Lets the signal handlers run.
    await new Promise(setImmediate);
  }
  console.log(`${name}, ${population} mutants: ${summarize(outcomes)}\n`);
  total.push(...outcomes);
}
const percent = (100 * total.filter(isKill).length) / total.length;
console.log(`seed ${options.seed}: ${summarize(total)}: ${percent.toFixed(1)}%, and the target is ${TARGET_PERCENT}%`);
if (options.long) console.log(`a long run kills ${killedOnlyByLongRun} more`);
process.exitCode = percent >= TARGET_PERCENT ? 0 : 1;
