/**
 * Measures the gate on seeded runs. See docs/development/lab.md.
 *
 * A run has its own control plane, with RBAC and the documented role. Four to six nodes run 17 workloads, a CronJob, an autoscaler, a
 * webhook, an aggregated API and custom resources. Some clusters have faults from the start. Everything outside the control plane is
 * emulated.
 * The healthy round must pass within `--wait 15m`, and the round with a fault must fail within `--wait 90s`. The seed chooses the kind of
 * fault. With `--caused` or `--tenants`, it also chooses whether the fault comes at the first, a middle or the last worker. With `--kind
 * app-crashes` or `--kind scheduled-run-fails`, a block is counted as a coincidence.
 * The lab reads the API itself to confirm that the churn ended well and that the fault persisted. If not, or if the machine delayed a
 * heartbeat, the run is repeated. The logs of a wrong result are kept.
 *
 * Churn makes four changes a minute. Two cores are enough for `--jobs 4` with `GOGC=400 GOMAXPROCS=1`. With more jobs, the emulated
 * clusters fall behind, and the gate can block a healthy one.
 */
import { mkdtempSync, readdirSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { entry } from '../../cli/premortem.js';
import { missing } from '../controllers/control-plane.js';
import { CAUSED_KINDS, COINCIDENCES, KINDS, positionOf, roundsOf, runSeed, TENANT_KINDS } from './scenario.js';

const USAGE = 'usage: npm run lab -- gate FIRST COUNT [--caused | --tenants] [--kind NAME] [--cli PATH] [--speed N] [--jobs N] [--keep]';

function stop(problem: string): never {
  console.error(problem);
  process.exit(2);
}

const { values, positionals } = parseArgs({
  options: {
    kind: { type: 'string' },
    caused: { type: 'boolean', default: false },
    tenants: { type: 'boolean', default: false },
    cli: { type: 'string', default: entry },
    speed: { type: 'string', default: '3' },
    jobs: { type: 'string', default: '1' },
    keep: { type: 'boolean', default: false },
  },
  allowPositionals: true,
});
const [first, count] = positionals;
if (!/^\d+ [1-9]\d*$/.test(positionals.join(' ')) || !/^[123]$/.test(values.speed) || (values.caused && values.tenants)) stop(USAGE);
if (!/^[1-9]$/.test(values.jobs)) stop(USAGE);
const inTurn = values.caused ? CAUSED_KINDS : values.tenants ? TENANT_KINDS.filter((kind) => !COINCIDENCES.includes(kind)) : KINDS;
const kinds = inTurn === KINDS ? [...KINDS, ...TENANT_KINDS] : inTurn;
if (values.kind !== undefined && !kinds.includes(values.kind)) stop(`--kind must be one of: ${kinds.join(' ')}`);
const kindFor = (seed: number) => values.kind ?? inTurn[seed % inTurn.length]!;
const ROUNDS = roundsOf({ kind: kindFor(Number(first)), isCaused: values.caused });
const cli = resolve(values.cli);
const reason = missing();
if (reason) stop(`the lab cannot run: ${reason}`);
// Exiting stops the control plane.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stop(`stopped by ${signal}`));

const kept = mkdtempSync(join(tmpdir(), 'premortem-gate-'));
const results: Awaited<ReturnType<typeof runSeed>>[] = [];
async function run(index: number) {
  const seed = Number(first) + index;
  const kind = kindFor(seed);
  const options = {
    seed,
    kind,
    isCaused: values.caused,
    cli,
    folder: join(kept, `${seed}`),
    speed: Number(values.speed),
    keep: values.keep,
  };
  results[index] = await runSeed(options, (round, { verdict, details }, folder) => {
    const head = `${seed} ${round === 'churn' ? round : kind}: ${verdict}`;
    console.log([head, ...details, ...(verdict === 'right' && !values.keep ? [] : [folder])].join(' | ').replace(/\s+/g, ' '));
  });
}
let begun = 0;
await Promise.all(
  Array.from({ length: Number(values.jobs) }, async (_, job) => {
    // Control planes that start together can miss their deadlines.
    await pause(job * 15_000);
    while (begun < Number(count)) await run(begun++);
  }),
);
if (readdirSync(kept).length === 0) rmdirSync(kept);

for (const round of ROUNDS)
  for (const position of ROUNDS.length === 1 ? ['first', 'middle', 'last', undefined] : [undefined]) {
    const own = results.filter((_result, index) => position === undefined || positionOf(Number(first) + index) === position);
    const verdicts = own.map((result) => result[round].verdict);
    const counts = [...new Set(verdicts)].sort().map((verdict) => `${verdicts.filter((other) => other === verdict).length} ${verdict}`);
    console.log(`${round}${position ? ` at the ${position} node` : ''}: ${counts.join(', ') || 'no run'}`);
  }
process.exit(results.every((result) => ROUNDS.every((round) => ['right', 'coincidence'].includes(result[round].verdict))) ? 0 : 1);
