/**
 * The oracle for requests during a drain. See docs/development/lab.md.
 *
 * kube-proxy runs in iptables mode with default timers. The Debian packages may be installed, or extracted with `dpkg-deb -x` and put on
 * the PATH. PREMORTEM names another cli.cjs.
 * A third of the workloads are built to be safe. Ten share a round, each with a pod on the drained node w1. A request times out after 2 s.
 * Clients run on a node that stays. With `internalTrafficPolicy: Local`, they run on each node that has a pod. With `externalTrafficPolicy:
 * Local`, one is also behind an emulated load balancer that checks every 5 s and removes a node after two failures.
 * One further round runs the `preparation` commands, and one the output of `fix`. Predictions without a length are counted apart. The run
 * also fails if a command fails, or if a request fails before the drain.
 * FOLDER gets workloads.jsonl, with the parameters, prediction and measurement of each workload, and the records of each round. `--again`
 * needs no cluster: it predicts again from the snapshots, or with `--dump` from the dumps, and writes workloads-again.jsonl.
 *
 * Run it on an idle machine, because a busy one starts pods late.
 * The generated workloads vary in their replicas, budgets, probes, start times, shutdown and traffic policies. Each client sends ten
 * requests a second on new connections, without retries.
 * The lab fails unless all of these hold:
 * - A workload that was called safe without a note loses no request.
 * - Nine in ten predicted outages occur, and nine in ten predicted lengths are right to within 3 seconds or a quarter.
 * - After the advice has been applied, the workloads that it promised to protect lose no request.
 */
import { mkdirSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { missedTargets, VERDICTS } from './judge.js';
import { missing } from './programs.js';
import { writeLines } from './records.js';
import { judgeFolder, type Result } from './results.js';
import { runInSandbox } from './sandbox.js';
import { workloadOf } from './workloads.js';

const USAGE = `usage: npm run lab -- traffic FIRST_SEED COUNT FOLDER [--no-advice]
       npm run lab -- traffic --again FOLDER [--dump]`;
const WORKLOADS_PER_ROUND = 10;

function stop(problem: string): never {
  console.error(problem);
  process.exit(2);
}

async function runRounds(first: number, count: number, folder: string, withAdvice: boolean) {
  if (!Number.isInteger(first) || !Number.isInteger(count) || first < 0 || count < 1) stop(USAGE);
  const reason = missing();
  if (reason) stop(`the traffic lab cannot run here: ${reason}`);
  mkdirSync(folder, { recursive: true });
  if (readdirSync(folder).length > 0) stop(`${folder} is not empty`);
  const workloads = Array.from({ length: count }, (_, index) => workloadOf(first + index));
  const batches = [];
  while (workloads.length > 0) batches.push(workloads.splice(0, WORKLOADS_PER_ROUND));
  await runInSandbox('main.ts', { batches, folder, withAdvice });
}

function lineOf({ workload, harms, measurement: { failed, total, gap, stillFailing }, verdicts }: Result) {
  const predicted = harms.map(({ result, seconds, atLeast }) =>
    seconds == null ? result : `${result} ${atLeast ? '>=' : ''}${seconds} s`,
  );
  const measured = `${failed} of ${total} failed, gap ${gap} s${stillFailing ? ', still failing' : ''}`;
  return `${workload.name}: predicted ${predicted.join(', ') || 'safe'}; ${measured}; ${verdicts.join(', ')}`;
}

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { again: { type: 'boolean' }, dump: { type: 'boolean' }, 'no-advice': { type: 'boolean' } },
});
if (positionals.length !== (options.again ? 1 : 3)) stop(USAGE);
const folder = resolve(positionals.at(-1)!);
if (!options.again) await runRounds(Number(positionals[0]), Number(positionals[1]), folder, !options['no-advice']);

const { results, problems } = await judgeFolder(folder, options.again ? (options.dump ? 'dump.json' : 'snapshot.json') : undefined);
writeLines(join(folder, options.again ? 'workloads-again.jsonl' : 'workloads.jsonl'), results);
for (const result of results) if (result.verdicts.length > 0) console.log(lineOf(result));
const verdicts = results.flatMap((result) => result.verdicts);
console.table(Object.fromEntries(VERDICTS.map((verdict) => [verdict, verdicts.filter((other) => other === verdict).length])));
console.log(`highest load average: ${Math.max(...results.map(({ load }) => load)).toFixed(1)}`);
const failures = [...problems, ...missedTargets(verdicts).map((target) => `missed: ${target}`)];
for (const failure of failures) console.log(failure);
process.exitCode = failures.length > 0 ? 1 : 0;
