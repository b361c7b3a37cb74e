/** Takes links of one new cluster down under traffic, as the job on standard input says. Each cut leaves a snapshot and a recording. */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { BRIDGE_ADDRESS, CLIENT_NODE, NODES, onNode, SERVERS, setLinks } from '../network.js';
import { kubectl, listAll, startCluster, untilAllReady } from '../patch/cluster.js';
import type { Count, Flow } from '../patch/judge.js';
import { DNS_ADDRESS, KUBECONFIG } from '../patch/kubeadm.js';
import { collect } from '../premortem.js';
import { commandFor } from '../sandbox.js';
import { startClient } from '../traffic.js';
import { NAMESPACE } from '../workloads.js';
import { type Cut, nameOf, type Recording, SHAPE, TOLERATIONS } from './rounds.js';
import { watchApi } from './watch.js';

const BEFORE_MS = 5000;
/** Longer than the node monitor's grace period, so that a late NotReady is seen. */
const AFTER_MS = 60_000;
const REQUEST_TIMEOUT_MS = 900;

const { cuts, folder } = (await json(process.stdin)) as { cuts: readonly Cut[]; folder: string };

async function setTolerations() {
  for (const [name, tolerationSeconds] of Object.entries(TOLERATIONS)) {
    const keys = ['node.kubernetes.io/unreachable', 'node.kubernetes.io/not-ready'];
    const tolerations = keys.map((key) => ({ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds }));
    await kubectl(['patch', '-n', NAMESPACE, 'deployment', name, '-p', JSON.stringify({ spec: { template: { spec: { tolerations } } } })]);
  }
  await untilAllReady();
}

async function gatherSingleReplicas() {
  const [first, ...others] = NODES;
  await kubectl(['cordon', ...others]);
  await kubectl(['delete', 'pods', '-n', NAMESPACE, '-l', 'app!=spread', '--field-selector', `spec.nodeName!=${first}`]);
  await untilAllReady();
  await kubectl(['uncordon', ...others]);
}

async function nodesOf({ target }: Cut): Promise<string[]> {
  const holder = await kubectl(['get', 'lease', '-n', 'kube-system', 'kube-controller-manager', '-o', 'jsonpath={.spec.holderIdentity}']);
  const leader = holder.split('_')[0];
  const [follower] = SERVERS.filter((node) => node !== leader);
  return { worker: [NODES[0]], workers: NODES, leader: [leader], follower: [follower], majority: [leader, follower] }[target];
}

async function startClients() {
  const services = (await listAll('services')).filter(({ metadata }) => metadata.namespace === NAMESPACE);
  const inside: Flow[] = [
    ...services.map(({ metadata, spec }) => ({ from: 'inside', target: metadata.name, mode: 'new', address: spec.clusterIP })),
    { from: 'inside', target: 'DNS', mode: 'lookup', address: DNS_ADDRESS },
  ];
  const outside: Flow[] = [{ from: 'outside', target: 'spread', mode: 'new', address: BRIDGE_ADDRESS }];
  const command = (flows: readonly Flow[]) => [...commandFor('patch/client.ts'), JSON.stringify(flows), `${REQUEST_TIMEOUT_MS}`];
  const stops = await Promise.all([command(outside), [...onNode(CLIENT_NODE), ...command(inside)]].map(startClient<Count>));
  return async () => (await Promise.all(stops.map((stop) => stop()))).flat();
}

async function record(cut: Cut): Promise<Recording> {
  const nodes = await nodesOf(cut);
  const stopClients = await startClients();
  const stopWatch = watchApi(SERVERS.find((node) => !nodes.includes(node))!);
  let load = 0;
  const sampler = setInterval(() => (load = Math.max(load, loadavg()[0])), 1000);
  await pause(BEFORE_MS);

  setLinks(nodes, 'down');
  const zero = Date.now();
  await pause(cut.seconds * 1000);
  setLinks(nodes, 'up');
  await pause(AFTER_MS);
  await untilAllReady();

  clearInterval(sampler);
  const sinceZero = <T extends { at: number }>(rows: readonly T[]) => rows.map((row) => ({ ...row, at: row.at - zero }));
  const { changes, api } = await stopWatch();
  const counts = [...(await stopClients()), api].map((count) => ({ ...count, failures: sinceZero(count.failures) }));
  return { ...cut, nodes, changes: sinceZero(changes), counts, load };
}

await startCluster({ shape: SHAPE, way: 'plain', nodes: [], folder });
await setTolerations();
for (const cut of cuts) {
  const input = join(folder, nameOf(cut));
  mkdirSync(input, { recursive: true });
  if (cut.target === 'worker') await gatherSingleReplicas();
  await collect(KUBECONFIG, join(input, 'snapshot.json'));
  copyFileSync(join(folder, 'haproxy.cfg'), join(input, 'haproxy.cfg'));
  writeFileSync(`${input}.json`, JSON.stringify(await record(cut)));
  console.log(`${Math.round(process.uptime())} s: ${nameOf(cut)} is recorded`);
}
process.exit(0);
