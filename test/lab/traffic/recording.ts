/** Runs scripts on the cluster, and records what its clients see meanwhile. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { CLIENT_SETTINGS } from '../controllers/control-plane.js';
import type { Cluster } from './cluster.js';
import { listPods, placementOf } from './deploy.js';
import { watchEndpoints } from './endpoints.js';
import { NODES } from './network.js';
import { type Round, writeRecords } from './records.js';
import { startTraffic } from './traffic.js';
import type { Workload } from './workloads.js';

/** Traffic before the first command, and after the last pod serves. */
const MARGIN_MS = 3000;
const SCRIPT_SECONDS = 3000;
const DUMPED = 'nodes,namespaces,pods,services,endpointslices,deployments,replicasets,statefulsets,poddisruptionbudgets';

export interface Setting {
  readonly cluster: Cluster;
  readonly workloads: readonly Workload[];
  readonly folder: string;
  /** The node that sends the requests to Services without a local internal policy. */
  readonly client: string;
}

/** Keeps the script and its output in the round's folder. The programs in its `bin` come first. */
export async function runScript(
  { cluster, folder }: { cluster: Pick<Cluster, 'kubeconfig'>; folder: string },
  name: string,
  script: string,
) {
  writeFileSync(join(folder, `${name}.sh`), script);
  const log = openSync(join(folder, `${name}.log`), 'w');
  const PATH = `${join(folder, 'bin')}:${process.env.PATH}`;
  const env = { ...process.env, PATH, GOMAXPROCS: CLIENT_SETTINGS.GOMAXPROCS, KUBECONFIG: cluster.kubeconfig };
  const child = spawn('timeout', [`${SCRIPT_SECONDS}`, 'bash', '-e', `${name}.sh`], { cwd: folder, env, stdio: ['ignore', log, log] });
  closeSync(log);
  const [status] = await once(child, 'exit');
  if (status !== 0) throw new Error(`${name}.sh ended with ${status}`);
}

export async function dump({ cluster, folder }: Setting, name: string) {
  writeFileSync(join(folder, name), (await cluster.kubectl(['get', DUMPED, '--all-namespaces', '-o', 'json'])).out);
}

/** Runs `action` under traffic and writes the records. A failure of the action is recorded as a problem. */
export async function record(setting: Setting, facts: Pick<Round, 'kind' | 'promised' | 'problems'>, action: () => Promise<void>) {
  const { cluster, workloads, folder, client } = setting;
  const placement = await placementOf(cluster, workloads);
  const hooked = (await listPods(cluster)).filter(({ spec }) => spec.containers.some(({ lifecycle }) => lifecycle?.preStop));
  const withPreStop = [...new Set(hooked.map(({ metadata }) => metadata.labels.app))];
  const local = workloads.filter(({ policy }) => policy === 'internal Local').map(({ name }) => name);
  const stopWatch = watchEndpoints(cluster);
  const stopTraffic = await startTraffic(cluster, (name) => (local.includes(name) ? placement[name] : [client]));
  let load = 0;
  const sampler = setInterval(() => (load = Math.max(load, loadavg()[0])), 1000);
  await pause(MARGIN_MS);

  const [zero, problems] = [Date.now(), [...facts.problems]];
  await action().catch((error: Error) => problems.push(error.message));
  const seconds = Math.round((Date.now() - zero) / 1000);
  await pause(MARGIN_MS);

  clearInterval(sampler);
  const sinceZero = <T extends { at: number }>(rows: T[]) => rows.map((row) => ({ ...row, at: row.at - zero }));
  const [requests, events] = [sinceZero(await stopTraffic()), sinceZero(stopWatch())];
  await dump(setting, 'dump-after.json');
  const round = {
    ...facts,
    problems,
    node: NODES[0],
    workloads,
    withPreStop,
    placement,
    load,
    seconds,
    startedAt: new Date(zero).toISOString(),
  };
  writeRecords(folder, { round, requests, events });
  console.log(`${Math.round(process.uptime())} s: ${basename(folder)} is recorded, load ${load.toFixed(1)}`);
}
