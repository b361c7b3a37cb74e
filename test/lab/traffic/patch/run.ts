/** The oracle for the patch of a whole cluster. See docs/lab.md. */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { measure } from '../measure.js';
import { missing } from '../programs.js';
import { readRecords, writeLines } from '../records.js';
import { runInSandbox } from '../sandbox.js';
import { type Workload, workloadOf } from '../workloads.js';
import { judgePatch, type Way, WAYS } from './judge.js';

const USAGE = `usage: npm run lab:patch -- FIRST_SEED COUNT FOLDER [--way ${WAYS.join('|')}]... [--jobs N]`;
const WORKLOADS_PER_CLUSTER = 6;

function stop(problem: string): never {
  console.error(problem);
  process.exit(2);
}

/** The client's node has no pods, so it can reach no Service with a local internal policy. */
const workloadsOf = (seed: number): Workload[] =>
  Array.from({ length: WORKLOADS_PER_CLUSTER }, (_, index) => workloadOf(seed * 100 + index)).map((workload) =>
    workload.policy === 'internal Local' ? { ...workload, policy: 'Cluster' } : workload,
  );

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { way: { type: 'string', multiple: true }, jobs: { type: 'string', default: '1' } },
});
const ways = (values.way ?? WAYS) as Way[];
if (!/^\d+ [1-9]\d* [1-9]\d* ./.test([values.jobs, ...positionals].join(' ')) || !ways.every((way) => WAYS.includes(way))) stop(USAGE);
const reason = missing();
if (reason) stop(`the traffic lab cannot run here: ${reason}`);
const [first, count, parent] = [Number(positionals[0]), Number(positionals[1]), resolve(positionals[2])];
const runs = Array.from({ length: count }, (_, index) => first + index).flatMap((seed) =>
  ways.map((way) => ({ seed, way, folder: join(parent, `${seed}-${way}`) })),
);

// A run that the folder already has is only judged.
const queue = runs.filter(({ folder }) => !existsSync(join(folder, 'round.json')));
async function work() {
  for (let run = queue.shift(); run; run = queue.shift()) {
    rmSync(run.folder, { recursive: true, force: true });
    mkdirSync(run.folder, { recursive: true });
    await runInSandbox('patch/main.ts', { ...run, workloads: workloadsOf(run.seed) }).catch((error: Error) => console.error(error.message));
  }
}
await Promise.all(Array.from({ length: Number(values.jobs) }, work));

const problems: string[] = [];
const results = runs.flatMap(({ seed, way, folder }) => {
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const records = existsSync(join(folder, 'round.json')) ? readRecords(folder) : undefined;
  problems.push(...(records?.round.problems ?? ['the lab failed']).map((problem) => `${seed}-${way}: ${problem}`));
  if (!records) return [];
  const { workloads, seconds, load } = records.round;
  const forecast = existsSync(join(folder, 'forecast.txt')) && { json: JSON.parse(read('forecast.json')), text: read('forecast.txt') };
  const rows = workloads.map((workload) => {
    const measurement = measure(records, workload.name);
    const judgement = forecast ? judgePatch(workload, measurement, way, forecast) : undefined;
    const faults = [...(judgement?.faults ?? []), ...(measurement.failedBefore > 0 ? ['had no clean traffic before the patch'] : [])];
    problems.push(...faults.map((fault) => `${seed}-${way}: ${workload.name} ${fault} (${measurement.failed} failed)`));
    return { seed, way, workload, measurement, mention: judgement?.mention };
  });
  return { way, seconds, load, rows };
});
writeLines(
  join(parent, 'workloads.jsonl'),
  results.flatMap(({ rows }) => rows),
);

const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
const figuresOf = (rows: (typeof results)[number]['rows']) => ({
  workloads: rows.length,
  'with failures': rows.filter(({ measurement }) => measurement.failed > 0).length,
  requests: sum(rows.map(({ measurement }) => measurement.total)),
  failed: sum(rows.map(({ measurement }) => measurement.failed)),
});
for (const way of ways) {
  const own = results.filter((result) => result.way === way);
  const rows = own.flatMap((result) => result.rows);
  const mentions = [...new Set(rows.flatMap(({ mention }) => mention ?? []))].sort();
  const [seconds, load] = [sum(own.map((one) => one.seconds)) / own.length, Math.max(...own.map((one) => one.load))];
  console.log(`${way}: ${own.length} clusters, ${Math.round(seconds)} s on average, highest load average ${load.toFixed(1)}`);
  console.table({
    all: figuresOf(rows),
    ...Object.fromEntries(mentions.map((mention) => [mention, figuresOf(rows.filter((row) => row.mention === mention))])),
  });
}
for (const problem of problems) console.log(problem);
process.exitCode = problems.length > 0 ? 1 : 0;
