/** The control plane that all cases share, with a minimal stand-in for their kubelets. */
import { setTimeout as pause } from 'node:timers/promises';
import { type ControlPlane, startControlPlane } from '../controllers/control-plane.js';

export interface ApiObject {
  metadata: {
    name: string;
    namespace: string;
    uid: string;
    resourceVersion: string;
    labels: Record<string, string>;
    deletionTimestamp?: string;
  };
  kind: string;
  spec: { nodeName?: string; replicas?: number; unschedulable?: true; taints?: { key: string }[] };
  status: { phase?: string; currentHealthy?: number; conditions?: { reason?: string; message?: string }[] };
}

const GROUPS: Record<string, string> = {
  Deployment: 'apps/v1',
  ReplicaSet: 'apps/v1',
  StatefulSet: 'apps/v1',
  DaemonSet: 'apps/v1',
  PodDisruptionBudget: 'policy/v1',
  Job: 'batch/v1',
  EndpointSlice: 'discovery.k8s.io/v1',
};

export function pathOf(kind: string, namespace?: string) {
  const scope = namespace && kind !== 'PersistentVolume' ? `/namespaces/${namespace}` : '';
  return `${GROUPS[kind] ? `/apis/${GROUPS[kind]}` : '/api/v1'}${scope}/${kind.toLowerCase()}s`;
}
export const urlOf = ({ kind, metadata }: ApiObject) => `${pathOf(kind, metadata.namespace)}/${metadata.name}`;
export const patch = (plane: ControlPlane, url: string, body: unknown) => plane.call('PATCH', url, body, 'application/merge-patch+json');

export async function create(plane: ControlPlane, object: { kind: string; metadata: object }, namespace?: string) {
  const status = await plane.call('POST', pathOf(object.kind, namespace), { apiVersion: GROUPS[object.kind] ?? 'v1', ...object });
  if (status !== 201) throw new Error(`status ${status} for ${JSON.stringify(object)}`);
}

export async function listAll(plane: ControlPlane, ids: readonly string[], ...kinds: string[]): Promise<ApiObject[]> {
  const query = `labelSelector=${encodeURIComponent(`lab in (${ids.join()})`)}`;
  const lists = await Promise.all(kinds.map((kind) => plane.list<ApiObject>(`${pathOf(kind)}?${query}`)));
  return kinds.flatMap((kind, index) => lists[index]!.map((item) => ({ ...item, apiVersion: GROUPS[kind] ?? 'v1', kind })));
}

/** Nodes need no heartbeats, and the scheduler retries after a second. Filters and scores are the defaults. */
export const startCluster = (...moreControllers: string[]) =>
  startControlPlane({
    managerFlags: {
      controllers: ['deployment,replicaset,statefulset,job,endpointslice,disruption,nodelifecycle', ...moreControllers].join(),
      'node-monitor-grace-period': '2h',
      'node-monitor-period': '10s',
      'kube-api-qps': '500',
      'kube-api-burst': '500',
    },
    schedulerConfig: { podMaxBackoffSeconds: 1, percentageOfNodesToScore: 100 },
  });

export const unschedulable = ({ status }: ApiObject) => status.conditions?.find(({ reason }) => reason === 'Unschedulable');
export const isRunning = ({ status, metadata }: ApiObject) => status.phase === 'Running' && !metadata.deletionTimestamp;
export const podsOf = ({ metadata }: ApiObject, pods: readonly ApiObject[]) =>
  pods.filter((pod) => pod.metadata.namespace === metadata.namespace && pod.metadata.labels.app === metadata.name);

let addresses = 0;

export async function actAsKubelet(plane: ControlPlane, pod: ApiObject) {
  if (!pod.spec.nodeName || isRunning(pod)) return;
  const podIP = `10.244.${(++addresses >> 8) & 255}.${addresses & 255}`;
  if (pod.metadata.deletionTimestamp) await plane.call('DELETE', `${urlOf(pod)}?gracePeriodSeconds=0`);
  else await patch(plane, `${urlOf(pod)}/status`, { status: { phase: 'Running', podIP, conditions: [{ type: 'Ready', status: 'True' }] } });
}

const isStalledRollout = (pods: readonly ApiObject[]) =>
  pods.some(unschedulable) && new Set(pods.map(({ metadata }) => metadata.labels['pod-template-hash'])).size > 1;

async function controllersAreDone(plane: ControlPlane, ids: readonly string[], pods: readonly ApiObject[]) {
  if (!pods.every((pod) => isRunning(pod) || unschedulable(pod))) return false;
  return (await listAll(plane, ids, 'Deployment', 'StatefulSet', 'PodDisruptionBudget')).every((object) =>
    object.kind === 'PodDisruptionBudget'
      ? object.status.currentHealthy === podsOf(object, pods).filter(isRunning).length
      : object.spec.replicas === podsOf(object, pods).length || isStalledRollout(podsOf(object, pods)),
  );
}

const POLL = 700;
const TIMEOUT = 300_000;

/** Runs pods until the controllers are done, and for `quietPolls` no pod has changed and `act` has returned false. Returns the pods. */
export async function settle(
  plane: ControlPlane,
  ids: readonly string[],
  quietPolls: number,
  act?: (pods: ApiObject[]) => Promise<boolean>,
) {
  let previous = '';
  let quiet = 0;
  for (const began = Date.now(); Date.now() - began < TIMEOUT; await pause(POLL)) {
    const pods = await listAll(plane, ids, 'Pod');
    await Promise.all(pods.map((pod) => actAsKubelet(plane, pod)));
    const acted = await act?.(pods);
    const state = pods.map((pod) => `${pod.metadata.uid} ${pod.spec.nodeName} ${isRunning(pod)}`).join();
    const isQuiet = !acted && state === previous && (quiet > 0 || (await controllersAreDone(plane, ids, pods)));
    quiet = isQuiet ? quiet + 1 : 0;
    previous = state;
    if (quiet >= quietPolls) return pods;
  }
  throw new Error('the cluster does not settle');
}
