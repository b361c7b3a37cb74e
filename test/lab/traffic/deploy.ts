/** Creates, places, awaits and removes the workloads of a round. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Cluster } from './cluster.js';
import { SERVER_PORT } from './image.js';
import { manifestsOf } from './manifests.js';
import { NODES } from './network.js';
import { request } from './request.js';
import { untilNone } from './until.js';
import { NAMESPACE, type Workload } from './workloads.js';

export interface Pod {
  readonly metadata: { name: string; labels: { app: string }; deletionTimestamp?: string };
  readonly spec: { nodeName?: string; containers: { lifecycle?: { preStop?: unknown } }[] };
  readonly status: { podIP?: string; conditions?: { type: string; status: string }[] };
}

/** Containers that start together delay each other, and the snapshot would show that delay as start time. */
const STAGGER_MS_PER_POD = 300;

export const pathOf = (apiVersion: string, kind: string) =>
  `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/namespaces/${NAMESPACE}/${kind.toLowerCase()}s`;

export const listPods = (cluster: Cluster) => cluster.list<Pod>(pathOf('v1', 'Pod'));
export const podsOf = (pods: readonly Pod[], name: string) => pods.filter(({ metadata }) => metadata.labels.app === name);

/** The node of each pod, by workload. */
export async function placementOf(cluster: Cluster, workloads: readonly Workload[]): Promise<Record<string, string[]>> {
  const pods = await listPods(cluster);
  return Object.fromEntries(workloads.map(({ name }) => [name, podsOf(pods, name).flatMap(({ spec }) => spec.nodeName ?? [])]));
}

async function send(cluster: Cluster, method: string, path: string, body: unknown) {
  const { status, text } = await cluster.ask(method, path, body, method === 'PATCH' ? 'application/merge-patch+json' : 'application/json');
  if (status >= 300) throw new Error(`${method} ${path}: ${text}`);
}

/** Uncordons these nodes and cordons the others. */
export async function scheduleOn(cluster: Cluster, nodes: readonly string[]) {
  for (const node of NODES) await send(cluster, 'PATCH', `/api/v1/nodes/${node}`, { spec: { unschedulable: !nodes.includes(node) } });
  // The scheduler and the node controller see the change a moment later.
  await pause(500);
}

export const isReady = ({ metadata, status }: Pod) =>
  !metadata.deletionTimestamp && status.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True');
const answers = async ({ status }: Pod) => (await request(status.podIP!, SERVER_PORT)).ok;

/** Waits until each workload has exactly its desired pods, and each pod is Ready and answers. Without a probe, Ready proves nothing. */
export const untilServing = (cluster: Cluster, seconds: number) =>
  untilNone('not serving', seconds, async () => {
    type Owner = { metadata: { name: string }; spec: { replicas: number } };
    const lists = await Promise.all(['Deployment', 'StatefulSet'].map((kind) => cluster.list<Owner>(pathOf('apps/v1', kind))));
    const pods = await listPods(cluster);
    const outstanding = await Promise.all(
      lists.flat().map(async ({ metadata: { name }, spec }) => {
        const own = podsOf(pods, name);
        const serves = own.length === spec.replicas && own.every(isReady) && (await Promise.all(own.map(answers))).every(Boolean);
        return serves ? [] : [name];
      }),
    );
    return outstanding.flat();
  });

const slowestFirst = (workloads: readonly Workload[]) => workloads.toSorted((a, b) => b.startSeconds - a.startSeconds);

/** Leaves the placement to the scheduler. */
export async function createWorkloads(cluster: Cluster, workloads: readonly Workload[]) {
  await cluster.call('POST', '/api/v1/namespaces', { metadata: { name: NAMESPACE } });
  await untilNone('no service account', 60, async () =>
    (await cluster.list(pathOf('v1', 'ServiceAccount'))).length > 0 ? [] : ['default'],
  );
  for (const workload of slowestFirst(workloads)) {
    for (const object of manifestsOf(workload)) await send(cluster, 'POST', pathOf(object.apiVersion, object.kind), object);
    await pause(STAGGER_MS_PER_POD * workload.replicas);
  }
}

/** Places the pods by cordoning, so that no constraint remains in their specs. */
export async function deploy(cluster: Cluster, workloads: readonly Workload[], drainedNode: string) {
  await scheduleOn(cluster, [drainedNode]);
  await createWorkloads(
    cluster,
    workloads.map((workload) => ({ ...workload, replicas: workload.onDrainedNode })),
  );
  await untilNone('not scheduled', 120, async () => {
    const placement = await placementOf(cluster, workloads);
    return workloads.filter(({ name, onDrainedNode }) => placement[name].length < onDrainedNode).map(({ name }) => name);
  });

  const otherNodes = NODES.filter((node) => node !== drainedNode);
  await scheduleOn(cluster, otherNodes);
  for (const { name, kind, replicas, onDrainedNode } of slowestFirst(workloads)) {
    await send(cluster, 'PATCH', `${pathOf('apps/v1', kind)}/${name}/scale`, { spec: { replicas } });
    await pause(STAGGER_MS_PER_POD * (replicas - onDrainedNode));
  }
  await untilServing(cluster, 180);
  await scheduleOn(cluster, NODES);
}

export async function removeWorkloads(cluster: Cluster) {
  const owners = ['Deployment', 'StatefulSet', 'ReplicaSet'].map((kind) => pathOf('apps/v1', kind));
  for (const path of [pathOf('v1', 'Service'), pathOf('policy/v1', 'PodDisruptionBudget'), ...owners])
    await send(cluster, 'DELETE', path, {});
  // The pods are not forced out, so that their containers are gone before the next round.
  await untilNone('not deleted', 90, async () => {
    await cluster.call('DELETE', pathOf('v1', 'Pod'), { gracePeriodSeconds: 1 });
    return (await listPods(cluster)).map(({ metadata }) => metadata.name);
  });
}
