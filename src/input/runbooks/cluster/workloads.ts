/** Pods, workloads and namespaces as kubectl would list them after the earlier steps. */
import { type Inventory, isDns, type Workload } from '../../../model/inventory.js';
import { referenceOf } from '../commands/resolve/workloads.js';
import { giveUp } from '../text/evaluation.js';
import { UNKNOWN_FIELD } from '../text/fields.js';
import type { Details, Listed } from './objects.js';
import { EVERY, isOutdated, updateOf } from './outdated.js';
import type { ClusterView } from './view.js';

type Pod = NonNullable<Workload['pods']>[number];

function workloadsOf({ workloads, dns }: Inventory): readonly Workload[] {
  if (!dns?.pods || workloads.some((workload) => isDns(workload, dns))) return workloads;
  return [
    ...workloads,
    { at: dns.at, name: 'coredns', namespace: 'kube-system', kind: 'Deployment', labels: { 'k8s-app': 'kube-dns' }, pods: dns.pods },
  ];
}

/** Gives up if a step may have created or deleted any workload. */
function currentWorkloads({ inventory, changes, isPolled }: ClusterView): readonly Workload[] {
  return !inventory || (!isPolled && isOutdated(changes, 'workloads', EVERY)) ? giveUp() : workloadsOf(inventory);
}

const labelsOf = (workload: Workload, { changes }: ClusterView): Listed['labels'] =>
  isOutdated(changes, 'pod labels', referenceOf(workload)) ? undefined : workload.labels;

/** Whether a pod may have been replaced by another. */
function mayBeReplaced(workload: Workload, { node = '' }: Pod, { changes }: ClusterView): boolean {
  const { drained, reboots, wasShutDown, wasDeleted } = changes.get(node) ?? {};
  const mayBeEvicted = workload.kind !== 'DaemonSet' && Boolean(drained ?? reboots ?? wasShutDown);
  return mayBeEvicted || wasDeleted === true || isOutdated(changes, 'pods', referenceOf(workload));
}

/** Only the pods of a StatefulSet keep their names. */
const nameOf = (workload: Workload, pod: Pod, view: ClusterView): string =>
  workload.kind !== 'StatefulSet' && mayBeReplaced(workload, pod, view) ? `${workload.name}-${UNKNOWN_FIELD}` : pod.name;

function podDetails(workload: Workload, pod: Pod, view: ClusterView): Details {
  const { name, node = UNKNOWN_FIELD, ip = UNKNOWN_FIELD } = pod;
  const reference = referenceOf(workload);
  const isSettled = view.observe('pods-ready', undefined, { workload: reference, pod: name });
  const hasOtherPods = isOutdated(view.changes, 'replicas', reference) || isOutdated(view.changes, 'existence', reference);
  if (!view.isPolled && (hasOtherPods || mayBeReplaced(workload, pod, view)))
    return workload.kind === 'StatefulSet' && !hasOtherPods ? { spec: {}, status: {}, columns: undefined } : giveUp();
  const ready = isSettled && pod.ready !== false;
  // A new pod is Pending at first, and then runs before it is ready.
  const phase = isSettled || view.answers('pods-ready') ? (pod.phase ?? 'Running') : 'Pending';
  const nodeName = workload.kind !== 'DaemonSet' && view.changes.get(node)?.drained ? '<rescheduled>' : node;
  return {
    spec: { nodeName },
    status: { phase, podIP: ip, containerStatuses: [{ ready }], conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] },
    columns: { READY: `${Number(ready)}/1`, STATUS: phase, RESTARTS: UNKNOWN_FIELD, AGE: UNKNOWN_FIELD },
    wide: { IP: ip, NODE: nodeName },
  };
}

export function listPods(view: ClusterView): Listed[] {
  return currentWorkloads(view).flatMap((workload): Listed[] => {
    const { pods, namespace = 'default' } = workload;
    const labels = labelsOf(workload, view);
    const hasNewPods = pods?.length === 0 && isOutdated(view.changes, 'replicas', referenceOf(workload));
    if (!pods || hasNewPods) return [{ name: UNKNOWN_FIELD, namespace, labels, details: giveUp }];
    return pods.map((pod) => ({ name: nameOf(workload, pod, view), namespace, labels, details: () => podDetails(workload, pod, view) }));
  });
}

function settledDetails(kind: string, replicas: number | string, isSettled: boolean): Details {
  // One pod that is not ready must hold a loop that waits for all of them.
  const ready = isSettled ? replicas : Math.max(0, Number(replicas) - 1 || 0);
  const missing = { unavailableReplicas: ready === replicas ? null : 1 };
  return {
    spec: { replicas },
    status: { replicas, readyReplicas: ready, availableReplicas: ready, desiredNumberScheduled: replicas, numberReady: ready, ...missing },
    columns:
      kind === 'DaemonSet'
        ? { DESIRED: `${replicas}`, CURRENT: `${replicas}`, READY: `${ready}` }
        : {
            READY: `${ready}/${replicas}`,
            ...(kind === 'Deployment' && { 'UP-TO-DATE': `${replicas}`, AVAILABLE: `${ready}` }),
            AGE: UNKNOWN_FIELD,
          },
  };
}

function workloadDetails(workload: Workload, kind: string, view: ClusterView): Details {
  const { changes, isPolled } = view;
  const reference = referenceOf(workload);
  const isSettled = view.observe('pods-ready', undefined, { workload: reference });
  if (isOutdated(changes, 'existence', reference)) giveUp();
  const scaled = updateOf(changes, 'replicas', reference);
  const replicas = scaled?.replicas ?? workload.replicas ?? workload.pods?.length ?? UNKNOWN_FIELD;
  if (isPolled || !(scaled || isOutdated(changes, 'pods', reference))) return settledDetails(kind, replicas, isSettled);
  // The status follows a change only after some time.
  return { spec: { replicas: scaled ? (scaled.replicas ?? UNKNOWN_FIELD) : replicas }, status: {}, columns: undefined };
}

export function listWorkloads(view: ClusterView, kind: string): Listed[] {
  const workloads = currentWorkloads(view).filter((workload) => (workload.kind ?? 'Deployment') === kind);
  return workloads.map((workload) => ({
    name: workload.name,
    namespace: workload.namespace ?? 'default',
    labels: labelsOf(workload, view),
    details: () => workloadDetails(workload, kind, view),
  }));
}

/** Only the namespaces that have workloads. */
export function listNamespaces(view: ClusterView): Listed[] {
  if (isOutdated(view.changes, 'namespaces', EVERY)) giveUp();
  const names = new Set(workloadsOf(view.inventory ?? giveUp()).map(({ namespace = 'default' }) => namespace));
  const details = () => ({ spec: {}, status: { phase: 'Active' }, columns: { STATUS: 'Active', AGE: UNKNOWN_FIELD } });
  return [...names].map((name) => ({ name, labels: undefined, details }));
}
