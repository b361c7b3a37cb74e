/**
 * The oracle for the patch of a whole cluster. See docs/development/lab.md.
 *
 * The seed decides whether Traefik is a Deployment or a DaemonSet, has a node port or a host port, and has nodes of its own, and whether a
 * reboot is orderly or a power cut. For one seed in three, the script may take control-plane nodes out of HAProxy. A node is off for 20 s.
 * Clients wait 10 s for an answer and do not retry. The inner client also connects to the API and to Traefik, and looks up a name.
 * The ways are `plain`, `script` (with `--settle 10s`) and, only if it is named, `fix`: the script after the patches of `fix --notes`. Each
 * node must be rebooted exactly once, after its workloads have left. A run takes up to 25 minutes.
 * `incident` replays examples/master-reboot with kube-proxy 1.18.
 * The ways of `incident` are `original` and `script`. HAProxy keeps dead connections there, and every kube-proxy starts on the API server
 * that reboots first.
 *
 * It also needs kubeadm, CoreDNS, Traefik and socat.
 * Clients inside and outside the cluster use new connections, keep-alive connections, slow requests and a stream. A stick table binds the
 * outer clients to their members.
 * The script fails the lab if a DNS lookup fails, if a well-built workload loses a request on a new connection, or if its forecast did not
 * name another failure.
 */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { missing } from '../programs.js';
import { runInSandbox } from '../sandbox.js';
import { type Count, isPromised, judgePatch, type Result } from './judge.js';
import { incidentWith, type Job, nodesOf, PROGRAMS, shapeOf, type Way } from './shape.js';

const USAGE =
  'usage: npm run lab -- patch FIRST_SEED COUNT FOLDER [--way WAY], or: npm run lab -- patch incident KUBE_PROXY FOLDER [--way WAY]';

const ORIGINAL_ORDER = ['cp3', 'cp1', 'cp2'];

function stop(problem: string): never {
  console.error(problem);
  process.exit(2);
}

const { values, positionals } = parseArgs({ allowPositionals: true, options: { way: { type: 'string' } } });
const [first, second, parent] = positionals;
const isIncident = first === 'incident';
const ways = ([isIncident ? 'original' : 'plain', 'script', 'fix'] as Way[]).filter((way) =>
  values.way ? way === values.way : way !== 'fix',
);
if (positionals.length !== 3 || ways.length === 0 || !(isIncident ? existsSync(second) : /^\d+ \d+$/.test(`${first} ${second}`)))
  stop(USAGE);
const reason = missing(PROGRAMS);
if (reason) stop(`the traffic lab cannot run here: ${reason}`);

const names = isIncident ? [first] : Array.from({ length: Number(second) }, (_, index) => `${Number(first) + index}`);
const jobs = names.flatMap((name) => {
  const shape = isIncident ? incidentWith(resolve(second)) : shapeOf(Number(name));
  return ways.map(
    (way): Job => ({
      shape,
      way,
      nodes: way === 'original' ? ORIGINAL_ORDER : isIncident ? shape.servers : nodesOf(shape),
      folder: resolve(parent, `${name}-${way}`),
    }),
  );
});

function rowOf(count: Count, { shape }: Result): string {
  const { from, target, mode } = count;
  if (mode === 'lookup' || mode === 'connect') return target;
  if (mode === 'keep-alive' || mode === 'stream') return mode;
  return `new connections from ${from}, ${isPromised(count, shape.workloads) ? 'well-built' : 'other'} workloads`;
}

const totals: Record<string, Record<string, number>> = {};
const outages: boolean[] = [];
for (const job of jobs) {
  const { folder, way, shape } = job;
  const file = join(folder, 'result.json');
  // A run that the folder already has is only judged.
  if (!existsSync(file)) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    await runInSandbox('patch/main.ts', job);
  }
  const result: Result = JSON.parse(readFileSync(file, 'utf8'));
  const judged = result.forecast && judgePatch(result, result.forecast);
  const problems = [...result.problems, ...(judged?.faults ?? [])];
  console.log(
    `${folder}: ${shape.ingress}, ${shape.port}, ${shape.edge.length > 0 ? 'dedicated' : 'shared'} nodes, ${shape.reboot}, ${result.seconds} s`,
  );
  for (const problem of problems) console.log(`  ${problem}`);
  if (problems.length > 0) process.exitCode = 1;
  outages.push(...Object.values(judged?.outages ?? {}));
  for (const count of result.counts) {
    const row = (totals[rowOf(count, result)] ??= {});
    row[`${way}: failed`] = (row[`${way}: failed`] ?? 0) + count.failures.length;
    row[`${way}: of`] = (row[`${way}: of`] ?? 0) + count.total;
  }
}
console.table(totals);
console.log(`${outages.filter((occurred) => !occurred).length} of ${outages.length} named outages did not occur`);
