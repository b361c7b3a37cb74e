/** Polls the API during a cut. A watch would end with the quorum, and a kubectl for each poll would cost too much CPU time. */
import { readFileSync } from 'node:fs';
import { get } from 'node:https';
import { json } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { load } from 'js-yaml';
import { addressOf, BRIDGE_ADDRESS } from '../network.js';
import { KUBECONFIG } from '../patch/kubeadm.js';
import type { Change } from './rounds.js';

const INTERVAL_MS = 1000;
const TIMEOUT_MS = 3000;

function read(host: string, path: string) {
  const { clusters, users } = load(readFileSync(KUBECONFIG, 'utf8'));
  const credentials = {
    ca: atob(clusters[0].cluster['certificate-authority-data']),
    cert: atob(users[0].user['client-certificate-data']),
    key: atob(users[0].user['client-key-data']),
  };
  return new Promise((done, failed) => {
    get(
      { host, port: 6443, path, agent: false, signal: AbortSignal.timeout(TIMEOUT_MS), ...credentials },
      (answer) => void json(answer).then(answer.statusCode === 200 ? done : failed, failed),
    ).on('error', failed);
  });
}

const readyOf = ({ status }) => status.conditions?.find(({ type }) => type === 'Ready')?.status;

async function stateOf(server: string): Promise<Record<string, string>> {
  const list = async (path: string) => (await read(addressOf(server), `${path}?resourceVersion=0`)).items;
  const state = {};
  for (const node of await list('/api/v1/nodes')) {
    state[`node ${node.metadata.name}`] = readyOf(node);
    state[`tainted ${node.metadata.name}`] = `${node.spec.taints?.some(({ effect }) => effect === 'NoExecute') ?? false}`;
  }
  for (const pod of await list('/api/v1/pods')) {
    const name = `${pod.metadata.namespace}/${pod.metadata.name}`;
    state[`pod ${name}`] = pod.metadata.deletionTimestamp ? 'deleted' : `${readyOf(pod)} on ${pod.spec.nodeName}`;
    state[`restarts ${name}`] = `${pod.status.containerStatuses?.[0].restartCount ?? 0}`;
  }
  for (const { metadata, spec } of await list('/apis/coordination.k8s.io/v1/namespaces/kube-system/leases'))
    state[`lease ${metadata.name}`] = spec.holderIdentity;
  return state;
}

/** Reads the cache of the API server on `server`, and makes a quorum read through the load balancer. The returned function ends both. */
export function watchApi(server: string) {
  const changes: Change[] = [];
  const latest = new Map<string, string>();
  const failures: { at: number; ms: number; cause: string }[] = [];
  let total = 0;
  async function poll() {
    for (const [key, value] of Object.entries(await stateOf(server).catch(() => ({})))) {
      if (latest.get(key) !== value) changes.push({ at: Date.now(), key, value });
      latest.set(key, value);
    }
  }
  function probe() {
    const at = Date.now();
    total++;
    read(BRIDGE_ADDRESS, '/api/v1/namespaces/default').catch(({ code }) => failures.push({ at, ms: Date.now() - at, cause: `${code}` }));
  }
  const timers = [setInterval(() => void poll(), 2 * INTERVAL_MS), setInterval(probe, INTERVAL_MS)];
  return async () => {
    for (const timer of timers) clearInterval(timer);
    await pause(TIMEOUT_MS);
    return { changes, api: { from: 'outside', target: 'API', mode: 'new', address: BRIDGE_ADDRESS, total, failures } as const };
  };
}
