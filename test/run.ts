/**
 * Usage: tsx test/run.ts [--group GROUP,...] [--title TEXT] [--long] [--verbose] [--record] [--seed N] [--count N] [PART ...]
 *
 * Runs the test files whose path contains one of the parts, or all. CONTRIBUTING.md describes the groups and options.
 * The last line is what continuous integration reads.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { bundleTests, root } from './runner/bundle.js';
import { expectedSeconds, recordDurations } from './runner/durations.js';
import { GROUPS, type Group, groupOfFile, mayBelongTo, mayHaveTests } from './runner/groups.js';
import { withLock } from './runner/lock.js';
import { type Result, runJobs, type Setup } from './runner/pool.js';
import { BUILD_LOCK, buildNeededBy, rebuildIfStale, regenerateIfStale } from './runner/rebuild.js';
import type { Counts, Job } from './runner/worker.js';

/** A worker costs some seconds until its code is optimised, so a run gets one for each so many seconds of tests. */
const SECONDS_PER_WORKER = 15;
const MAX_WORKERS = 4;
/** Lab tests mostly wait, so their number at a time does not depend on the cores. */
const LAB_WORKERS = 3;
/** These run last, one at a time. `production` needs all cores, and the others compare with timers of the kernel, to fractions of a second. */
const TIMING_SENSITIVE = /^lab\/(lab|lookups|new-connections|production)\./;
/** `npm run test:properties` has this many times the cases of a long run, unless `--count` is given. */
const FRESH_RUN_COUNT = 3;

function stop(problem: string): never {
  console.error(problem);
  process.exit(1);
}

function integerOption(name: string, text: string | undefined): number | undefined {
  if (text !== undefined && !/^[1-9]\d*$/.test(text)) stop(`--${name} must be a positive integer`);
  return text === undefined ? undefined : Number(text);
}

function testFiles(parts: readonly string[]): string[] {
  const names = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'))
    .filter((name) => /\.test\.tsx?$/.test(name) && !name.includes('/fixtures/'))
    .sort();
  for (const part of parts) if (!names.some((name) => name.includes(part))) stop(`no test file matches ${part}`);
  return names.filter((name) => parts.length === 0 || parts.some((part) => name.includes(part)));
}

/** Starts the longest files first, so that the workers end together. */
async function runAll(jobs: readonly Job[], setup: Setup): Promise<Result[]> {
  const seconds = ({ name, groups }: Job) => expectedSeconds(name, groups);
  const sorted = jobs.toSorted((a, b) => seconds(b) - seconds(a));
  const busy = sorted.filter(({ name }) => groupOfFile(name) !== 'lab');
  const waiting = sorted.filter(({ name }) => groupOfFile(name) === 'lab' && !TIMING_SENSITIVE.test(name));
  const sensitive = sorted.filter(({ name }) => TIMING_SENSITIVE.test(name));
  const useful = Math.ceil(busy.reduce((sum, job) => sum + seconds(job), 0) / SECONDS_PER_WORKER);
  const together = await Promise.all([
    runJobs(busy, Math.min(useful, availableParallelism(), MAX_WORKERS), setup),
    runJobs(waiting, LAB_WORKERS, setup),
  ]);
  return [...together.flat(), ...(await runJobs(sensitive, 1, setup))];
}

const { values: options, positionals: parts } = parseArgs({
  options: {
    group: { type: 'string' },
    title: { type: 'string', default: '' },
    long: { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
    record: { type: 'boolean', default: false },
    seed: { type: 'string' },
    count: { type: 'string' },
  },
  allowPositionals: true,
});
const asked = options.group?.split(',') ?? GROUPS;
const groups: readonly Group[] = GROUPS.filter((group) => asked.includes(group));
if (groups.length < asked.length) stop(`no such group: ${options.group}; the groups are ${GROUPS.join(', ')}`);
if (options.record && groups.length > 1) stop('--record needs one group');
if (options.group === 'properties') {
  const freshRun = { seed: integerOption('seed', options.seed), count: integerOption('count', options.count) ?? FRESH_RUN_COUNT };
  process.env.PREMORTEM_FRESH_RUN = JSON.stringify(freshRun);
} else if ((options.seed ?? options.count) !== undefined) stop('--seed and --count are options of npm run test:properties');
if (options.long || options.group === 'properties') process.env.PREMORTEM_LONG = '1';
const names = testFiles(parts).filter((name) => groups.some((group) => mayBelongTo(name, group)));

mkdirSync(join(root, '.tmp'), { recursive: true });
const folder = mkdtempSync(join(root, '.tmp/tests-'));
process.env.XDG_CACHE_HOME = join(folder, 'cache');
// The lab's clusters have real timestamps.
if (options.group !== 'lab') process.env.PREMORTEM_TODAY = '2026-12-28';
// Node.js parses these certificates at every start, which takes longer than most stubs run. Only the install tests use the network.
if (!groups.includes('install')) delete process.env.NODE_EXTRA_CA_CERTS;
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stop(`stopped by ${signal}`));

const { files, worker } = await withLock(BUILD_LOCK, async () => {
  await regenerateIfStale();
  const bundled = await bundleTests(names, folder).catch(() => stop('the tests could not be bundled'));
  const selected = bundled.files.filter(({ name, imports }) => groups.some((group) => mayHaveTests(name, imports, group)));
  return { files: selected, worker: bundled.worker };
});
// The files that import the sources start meanwhile.
const built = withLock(BUILD_LOCK, () => rebuildIfStale(new Set(files.map(buildNeededBy)))).catch(() => stop('the build failed'));
const { verbose, title } = options;
const jobs = files.map(
  (file): Job => ({
    name: file.name,
    bundle: file.bundle,
    groups,
    usesBuild: buildNeededBy(file) !== undefined,
    verbose,
    title,
  }),
);
const results = await runAll(jobs, { script: worker, folder, built });
await built;
if (options.record) recordDurations(groups[0]!, results);

const total = (key: keyof Counts) => results.reduce((sum, result) => sum + result[key], 0);
if (parts.length > 0 && options.group === 'node' && (total('otherGroups') > 0 || files.length < testFiles(parts).length))
  console.log(`\nTests of other groups match too: npm run test:all -- ${parts.join(' ')}`);
for (const { name, failed } of results) if (failed > 0) console.log(`${failed} failed in ${name}`);
console.log(`\n${Math.round(process.uptime())} s\n${total('passed')} passed, ${total('failed')} failed, ${total('skipped')} skipped`);
process.exitCode = total('failed') > 0 || total('passed') + total('skipped') === 0 ? 1 : 0;
