/** Starts a cluster whose control plane runs on real nodes behind HAProxy, with DNS, an ingress and the applications. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, openSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { buildImages } from '../image.js';
import { CLIENT_NODE, createBridge } from '../network.js';
import { boot } from '../node.js';
import { untilNone } from '../until.js';
import { NODE_PROGRAMS } from './hosts.js';
import { containerSpecOf, GO_SETTINGS, imagesOf } from './images.js';
import { applicationObjects, haproxyConfigOf, ingressObjects, inventoryOf } from './ingress.js';
import { DNS_ADDRESS, dnsObjects, KUBECONFIG, kubeProxyObjects, prepareKubeadm, uploadConfig } from './kubeadm.js';
import { type Job, nodesOf, type Shape } from './shape.js';

const KUBELET = { staticPodPath: '/etc/kubernetes/manifests', clusterDNS: [DNS_ADDRESS], clusterDomain: 'cluster.local' };
const START_SECONDS = 400;

export const kubectl = (args: readonly string[], input = '') =>
  new Promise<string>((done, failed) => {
    const all = ['--kubeconfig', KUBECONFIG, '--request-timeout=30s', ...args];
    const child = execFile('kubectl', all, { maxBuffer: 1 << 28 }, (error, stdout) => (error ? failed(error) : done(stdout)));
    child.stdin!.on('error', () => undefined).end(input);
  });

export const listAll = async (kinds: string) => JSON.parse(await kubectl(['get', kinds, '--all-namespaces', '-o', 'json'])).items;

const create = (items: readonly object[]) =>
  kubectl(['create', '--validate=false', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));

/** Each kubectl costs CPU time that the starting cluster needs, so the polls are slow. */
const until = (what: string, outstanding: () => Promise<readonly string[]>) =>
  untilNone(what, START_SECONDS, () =>
    pause(2000)
      .then(outstanding)
      .catch((error: Error) => [error.message]),
  );

const isReady = ({ status }) => status.conditions?.some((one) => one.type === 'Ready' && one.status === 'True');
const isComplete = ({ spec, status }) =>
  status.observedGeneration && (status.readyReplicas ?? status.numberReady) === (spec.replicas ?? status.desiredNumberScheduled);

export const untilAllReady = () =>
  until('not Ready', async () =>
    (await listAll('pods,deployments,statefulsets,daemonsets')).flatMap((one) =>
      (one.kind === 'Pod' ? isReady : isComplete)(one) ? [] : one.metadata.name,
    ),
  );

async function assignRoles({ servers, edge }: Shape) {
  const roles = [
    [servers, 'node-role.kubernetes.io/control-plane', ''],
    [edge, 'edge', 'true'],
    [[CLIENT_NODE], 'client', 'true'],
  ] as const;
  for (const [nodes, key, value] of roles.filter(([own]) => own.length > 0)) {
    await kubectl(['label', 'node', ...nodes, `${key}=${value}`]);
    await kubectl(['taint', 'node', ...nodes, `${key}:NoSchedule`]);
  }
}

function setApiMembers(nodes: readonly string[], state: 'drain' | 'ready') {
  for (const node of nodes)
    execFileSync('socat', ['stdio', 'UNIX-CONNECT:/run/haproxy.sock'], { input: `set server apiserver/${node} state ${state}\n` });
}

/** CoreDNS starts on the first control-plane nodes, as in a new cluster and in the published incident. */
async function startDns(shape: Shape) {
  const others = nodesOf(shape).filter((node) => !shape.servers.slice(0, 2).includes(node));
  await kubectl(['cordon', ...others]);
  await create([...kubeProxyObjects(shape), ...dnsObjects()]);
  await untilAllReady();
  await kubectl(['uncordon', ...others]);
}

/** Writes premortem's inputs to `folder`. Returns the running nodes, and a function that boots one again. */
export async function startCluster({ shape, folder, nodes: [first] }: Job) {
  const [logs, nodes] = [join(folder, 'logs'), [...nodesOf(shape), CLIENT_NODE]];
  Object.assign(process.env, GO_SETTINGS);
  createBridge();
  mkdirSync(logs, { recursive: true });
  writeFileSync(join(folder, 'haproxy.cfg'), haproxyConfigOf(shape));
  writeFileSync(join(folder, 'inventory.json'), JSON.stringify(inventoryOf(shape)));
  spawn('haproxy', ['-db', '-f', join(folder, 'haproxy.cfg')], {
    detached: true,
    stdio: ['ignore', 'ignore', openSync(join(logs, 'haproxy.log'), 'w')],
  });

  const [images, spec, filesOf] = [buildImages(join(tmpdir(), 'images'), imagesOf(shape)), containerSpecOf(shape), prepareKubeadm(shape)];
  const powerOn = (node: string) =>
    boot(node, { files: { ...filesOf(node), ...NODE_PROGRAMS, 'spec.json': spec }, kubelet: KUBELET, images, logs });
  const machines = new Map(nodes.map((node) => [node, powerOn(node)]));
  await until(`not Ready (see ${logs})`, async () => {
    const ready = (await listAll('nodes')).filter((one) => isReady(one) && !one.spec.taints).map(({ metadata }) => metadata.name);
    return nodes.filter((node) => !ready.includes(node));
  });
  await assignRoles(shape);
  uploadConfig();
  // The incident hit the nodes whose kube-proxy used the server that rebooted first, and the lab has only one node with a client.
  const avoided = shape.oldKubeProxy ? shape.servers.filter((node) => node !== first) : [];
  setApiMembers(avoided, 'drain');
  await startDns(shape);
  setApiMembers(avoided, 'ready');
  await create([...ingressObjects(shape), ...shape.workloads.flatMap(applicationObjects)]);
  await untilAllReady();
  return { machines, powerOn };
}
