/** A round deploys workloads, asks premortem, and drains a node under traffic. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { CLIENT_SETTINGS } from '../controllers/control-plane.js';
import type { Cluster } from './cluster.js';
import { deploy, listPods, placementOf, removeWorkloads, scheduleOn, untilServing } from './deploy.js';
import { watchEndpoints } from './endpoints.js';
import { NODES } from './network.js';
import { type Advice, collect, fixOf, predict, preparationOf } from './premortem.js';
import { type Round, writeRecords } from './records.js';
import { startTraffic } from './traffic.js';
import { NAMESPACE, type Workload } from './workloads.js';

const [NODE] = NODES;
/** Traffic before the first command, and after the last pod serves. */
const MARGIN_MS = 3000;
const SCRIPT_SECONDS = 600;
const DUMPED = 'nodes,namespaces,pods,services,endpointslices,deployments,replicasets,statefulsets,poddisruptionbudgets';

interface Setting {
  readonly cluster: Cluster;
  readonly workloads: readonly Workload[];
  readonly folder: string;
}

/** Keeps the script and its output in the round's folder. */
async function runScript({ cluster, folder }: Setting, name: string, script: string) {
  writeFileSync(join(folder, `${name}.sh`), script);
  const log = openSync(join(folder, `${name}.log`), 'w');
  const env = { ...process.env, GOMAXPROCS: CLIENT_SETTINGS.GOMAXPROCS, KUBECONFIG: cluster.kubeconfig };
  const child = spawn('timeout', [`${SCRIPT_SECONDS}`, 'bash', '-e', `${name}.sh`], { cwd: folder, env, stdio: ['ignore', log, log] });
  closeSync(log);
  const [status] = await once(child, 'exit');
  if (status !== 0) throw new Error(`${name}.sh ended with ${status}`);
}

async function drain(setting: Setting, node: string) {
  await runScript(setting, `drain-${node}`, `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --timeout=180s\n`);
  await untilServing(setting.cluster, 120);
}

/** A fix moves pods. So further nodes are drained in turn, until each promised workload has had a pod evicted. */
async function drainUntilEvicted(setting: Setting, promised: readonly string[]) {
  let untested = setting.workloads.filter(({ name }) => promised.includes(`${NAMESPACE}/${name}`));
  for (const node of NODES) {
    const placement = await placementOf(setting.cluster, untested);
    const elsewhere = untested.filter(({ name }) => !placement[name].includes(node));
    if (node !== NODE && elsewhere.length === untested.length) continue;
    await scheduleOn(setting.cluster, NODES);
    await drain(setting, node);
    untested = elsewhere;
  }
}

async function dump({ cluster, folder }: Setting, name: string) {
  writeFileSync(join(folder, name), (await cluster.kubectl(['get', DUMPED, '--all-namespaces', '-o', 'json'])).out);
}

/** Deploys the workloads afresh and asks premortem. The dump keeps the fields that this build's `collect` drops. */
async function begin(setting: Setting) {
  const { cluster, workloads, folder } = setting;
  mkdirSync(folder, { recursive: true });
  await removeWorkloads(cluster);
  await deploy(cluster, workloads, NODE);
  const snapshot = join(folder, 'snapshot.json');
  await collect(cluster.kubeconfig, snapshot);
  const [prediction] = await Promise.all([predict(NODE, snapshot), dump(setting, 'dump.json')]);
  writeFileSync(join(folder, 'drainable.json'), JSON.stringify(prediction, undefined, 2));
  return { snapshot, preparation: preparationOf(prediction) };
}

/** Runs `action` under traffic and writes the records. A failure of the action is recorded as a problem. */
async function record(setting: Setting, facts: Pick<Round, 'kind' | 'promised' | 'problems'>, action: () => Promise<void>) {
  const { cluster, workloads, folder } = setting;
  const placement = await placementOf(cluster, workloads);
  const hooked = (await listPods(cluster)).filter(({ spec }) => spec.containers.some(({ lifecycle }) => lifecycle?.preStop));
  const withPreStop = [...new Set(hooked.map(({ metadata }) => metadata.labels.app))];
  const local = workloads.filter(({ policy }) => policy === 'internal Local');
  const stopWatch = watchEndpoints(cluster);
  const stopTraffic = await startTraffic(cluster, Object.fromEntries(local.map(({ name }) => [name, placement[name]])));
  let load = 0;
  const sampler = setInterval(() => (load = Math.max(load, loadavg()[0])), 1000);
  await pause(MARGIN_MS);

  const [zero, problems] = [Date.now(), [...facts.problems]];
  await action().catch((error: Error) => problems.push(error.message));
  await pause(MARGIN_MS);

  clearInterval(sampler);
  const sinceZero = <T extends { at: number }>(rows: T[]) => rows.map((row) => ({ ...row, at: row.at - zero }));
  const [requests, events] = [sinceZero(await stopTraffic()), sinceZero(stopWatch())];
  await dump(setting, 'dump-after.json');
  const round = { ...facts, problems, node: NODE, workloads, withPreStop, placement, load, startedAt: new Date(zero).toISOString() };
  writeRecords(folder, { round, requests, events });
  console.log(`${Math.round(process.uptime())} s: ${basename(folder)} is recorded, load ${load.toFixed(1)}`);
}

async function playPreparation(setting: Setting) {
  const { preparation } = await begin(setting);
  if (!preparation) return;
  await record(setting, { kind: 'preparation', promised: preparation.promised, problems: [] }, async () => {
    await runScript(setting, 'advice', preparation.script);
    await drain(setting, NODE);
  });
}

async function playFix(setting: Setting) {
  const fix = await fixOf((await begin(setting)).snapshot);
  if (!fix) return;
  const problems: string[] = [];
  await runScript(setting, 'advice', fix.script)
    .then(() => untilServing(setting.cluster, 180))
    .catch((error: Error) => problems.push(error.message));
  await record(setting, { kind: 'fix', promised: fix.promised, problems }, () => drainUntilEvicted(setting, fix.promised));
}

/** The workloads that the advice promises or mentions. The others would only make a round longer. */
const concernedBy = ({ script, promised }: Advice, workloads: readonly Workload[]) =>
  workloads.filter(({ name }) => promised.includes(`${NAMESPACE}/${name}`) || new RegExp(`\\b${name}\\b`).test(script));

/** The plain drain, and one more round for each kind of advice. Each round takes its advice from its own snapshot. */
export async function playRounds(cluster: Cluster, workloads: readonly Workload[], parent: string, withAdvice: boolean) {
  const folderOf = (kind: Round['kind']) => join(parent, `${workloads[0].name}-${kind}`);
  const plain = { cluster, workloads, folder: folderOf('drain') };
  const { snapshot, preparation } = await begin(plain);
  await record(plain, { kind: 'drain', promised: [], problems: [] }, () => drain(plain, NODE));
  if (!withAdvice) return;
  if (preparation) await playPreparation({ cluster, workloads: concernedBy(preparation, workloads), folder: folderOf('preparation') });
  const fix = await fixOf(snapshot);
  if (fix) await playFix({ cluster, workloads: concernedBy(fix, workloads), folder: folderOf('fix') });
}
