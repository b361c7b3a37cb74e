/** Patches one new cluster under traffic, as the job on standard input says, and writes `result.json`. */
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { BRIDGE_ADDRESS, CLIENT_NODE, onNode } from '../network.js';
import { folderOf } from '../node.js';
import { runScript } from '../recording.js';
import { commandFor } from '../sandbox.js';
import { startClient } from '../traffic.js';
import { listAll, startCluster, untilAllReady } from './cluster.js';
import { startHosts } from './hosts.js';
import type { Count, Flow, Result } from './judge.js';
import { DNS_ADDRESS, KUBECONFIG } from './kubeadm.js';
import { type Job, nodesOf } from './shape.js';
import { APPLY_FIX, scriptOf } from './ways.js';

/** Traffic before the first command, and after the last pod is Ready. */
const MARGIN_MS = 5000;

const { folder, ...job } = (await json(process.stdin)) as Job;
const { shape, way, nodes } = job;

async function startClients() {
  const services = await listAll('services');
  const addressOf = (name: string) => services.find(({ metadata }) => metadata.name === name).spec.clusterIP;
  const flowsFrom = (from: Flow['from']): Flow[] =>
    shape.workloads.flatMap(({ name: target }) =>
      (['new', 'keep-alive', 'slow', 'stream'] as const).map((mode) => ({
        from,
        target,
        mode,
        address: from === 'outside' ? BRIDGE_ADDRESS : addressOf(target),
      })),
    );
  const inside: Flow[] = [
    ...flowsFrom('inside'),
    { from: 'inside', target: 'DNS', mode: 'lookup', address: DNS_ADDRESS },
    { from: 'inside', target: 'API', mode: 'connect', address: addressOf('kubernetes') },
  ];
  if (shape.port === 'node port') inside.push({ from: 'inside', target: 'ingress', mode: 'connect', address: addressOf('traefik') });
  const command = (flows: readonly Flow[]) => [...commandFor('patch/client.ts'), JSON.stringify(flows)];
  const stops = await Promise.all([command(flowsFrom('outside')), [...onNode(CLIENT_NODE), ...command(inside)]].map(startClient<Count>));
  return async () => (await Promise.all(stops.map((stop) => stop()))).flat();
}

// The logs of the containers end with the sandbox.
process.on('exit', () => {
  for (const node of [...nodesOf(shape), CLIENT_NODE]) {
    const logs = join(folderOf(node), 'log/pods');
    if (existsSync(logs)) cpSync(logs, join(folder, 'logs', `${node}-pods`), { recursive: true });
  }
});

const { machines, powerOn } = await startCluster({ ...job, folder });
const reboots = startHosts({ ...job, folder }, machines, powerOn);
const setting = { cluster: { kubeconfig: KUBECONFIG }, folder };
if (way === 'fix') await runScript(setting, 'advice', APPLY_FIX).then(untilAllReady);
const stopClients = await startClients();
await pause(MARGIN_MS);
const [began, problems] = [Date.now(), [] as string[]];
await runScript(setting, way, scriptOf(way, nodes))
  .then(untilAllReady)
  .catch((error: Error) => problems.push(error.message));
const seconds = Math.round((Date.now() - began) / 1000);
await pause(MARGIN_MS);
const counts = await stopClients();

const rebooted = reboots.map(({ node }) => node);
if (rebooted.toSorted().join() !== nodes.toSorted().join()) problems.push(`the reboots were: ${rebooted.join(', ')}`);
for (const { node, applications } of reboots) if (applications > 0) problems.push(`${node} was rebooted before it was empty`);
if (counts.some(({ failures }) => failures.some(({ at, ms }) => at + ms < began))) problems.push('a request failed before the patch');
const state = join(folder, 'state');
const [forecast] = (existsSync(state) ? readdirSync(state) : []).map((id) =>
  JSON.parse(readFileSync(join(state, id, 'forecast.json'), 'utf8')),
);
writeFileSync(join(folder, 'result.json'), JSON.stringify({ ...job, counts, reboots, forecast, problems, seconds } satisfies Result));
process.exit(0);
