import { type Json, recordOf, recordsOf, stringOf } from '../../model/values.js';
import type { LabelMap } from '../../model/cluster-object.js';
import { TERMINAL_PHASES } from '../../model/inventory.js';
import type { NodeState } from './node-state.js';
import type { ListedObject } from './state.js';
import { isStaticPod, type Owner, podOwnerOf } from '../../input/read/kubectl/owner.js';
import { quietCursor } from '../../model/cursor.js';

export interface PodState extends ListedObject {
  readonly namespace: string;
  readonly labels: LabelMap;
  readonly node: string | undefined;
  /** What keeps its identity when it is replaced: its workload, or the pod itself, as kind `Pod` or `static Pod`. */
  readonly owner: Owner & { readonly id: string };
  /** It runs to completion, like the pod of a Job, a workflow or a CI runner. */
  readonly isBatch: boolean;
  /** Undefined if it works. `isFailing`: a container crashes or cannot be created, as opposed to not being ready yet. */
  readonly problem: { readonly text: string; readonly isFailing: boolean } | undefined;
  /** In milliseconds since the epoch, or NaN if unknown: its creation, and the starts of its oldest and newest running containers. */
  readonly created: number;
  readonly started: number;
  readonly lastStarted: number;
}

/** The reasons for which a container waits during a normal start (kubernetes `pkg/kubelet/kubelet_pods.go`). */
const STARTING = ['', 'ContainerCreating', 'PodInitializing'];

/** Undefined for a pod that has finished. */
export function podStateOf(pod: ListedObject, nodes: ReadonlyMap<string, NodeState>): PodState | undefined {
  const { kind, id, name, namespace = 'default', metadata, spec, status, content, place } = pod;
  if (TERMINAL_PHASES.has(stringOf(status.phase))) return undefined;
  const node = stringOf(spec.nodeName) || undefined;
  const labels = recordOf(metadata.labels) as LabelMap;
  const owner = workloadOf(pod);
  const isBatch = owner.kind === 'Job' || spec.restartPolicy === 'Never' || spec.restartPolicy === 'OnFailure';
  const starts = statesOf(status.containerStatuses, 'running').map(({ startedAt }) => Date.parse(stringOf(startedAt)));
  return {
    kind,
    id,
    name,
    namespace,
    metadata,
    spec,
    status,
    content,
    place,
    labels,
    node,
    owner: { kind: owner.kind, name: owner.name, id: `${owner.kind} ${namespace}/${owner.name}` },
    isBatch,
    problem: problemOf(status, isBatch, node, nodes),
    created: Date.parse(stringOf(metadata.creationTimestamp)),
    started: starts.length === 0 ? Number.NaN : Math.min(...starts),
    lastStarted: starts.length === 0 ? Number.NaN : Math.max(...starts),
  };
}

const statesOf = (containers: unknown, name: string): Json[] => recordsOf(recordsOf(containers).map(({ state }) => recordOf(state)[name]));

function problemOf(status: Json, isBatch: boolean, node: string | undefined, nodes: ReadonlyMap<string, NodeState>): PodState['problem'] {
  const failure = [...statesOf(status.initContainerStatuses, 'waiting'), ...statesOf(status.containerStatuses, 'waiting')]
    .map(({ reason }) => stringOf(reason))
    .find((reason) => !STARTING.includes(reason));
  if (failure !== undefined) return { text: `is in ${failure}`, isFailing: true };
  const notReady = (text: string): PodState['problem'] => ({ text, isFailing: false });
  if (node === undefined) return notReady('is Pending without a node');
  // The status of a pod is not updated while its kubelet is down.
  if (nodes.get(node)?.isReady === false) return notReady('is on a node that is not Ready');
  // A Job is at work in its init containers too. That is where the gate itself runs under system-upgrade-controller.
  if (isBatch && (status.phase === 'Running' || statesOf(status.initContainerStatuses, 'running').length > 0)) return undefined;
  if (status.phase === 'Pending') return notReady('is Pending');
  return recordsOf(status.conditions).some((one) => one.type === 'Ready' && one.status === 'True') ? undefined : notReady('is not Ready');
}

function workloadOf(pod: ListedObject): Owner {
  const metadata = quietCursor(pod.metadata);
  const owner = podOwnerOf(metadata);
  if (isStaticPod(metadata, owner)) return { kind: 'static Pod', name: pod.name };
  if (!owner) return { kind: 'Pod', name: pod.name };
  // The runs of a CronJob differ only by their scheduled time.
  return owner.kind === 'Job' ? { ...owner, name: owner.name.replace(/-\d{8,}$/, '') } : owner;
}

/** The Kubernetes component that a pod of kube-system runs, by the labels of kubeadm and the distributions that follow it. */
export const componentOf = ({ namespace, labels }: PodState): string | undefined =>
  namespace === 'kube-system' ? (labels['component'] ?? labels['k8s-app']) : undefined;

/** Whether a drain evicts it and something starts it again elsewhere. */
export const isEvictable = ({ owner, isBatch }: PodState): boolean => !isBatch && owner.kind !== 'DaemonSet' && owner.kind !== 'static Pod';

/** When it last became Ready or stopped being so. NaN if unknown. */
export const readinessChangeOf = ({ status }: PodState): number =>
  Date.parse(stringOf(recordsOf(status.conditions).find(({ type }) => type === 'Ready')?.lastTransitionTime));

export function revisionOf({ metadata }: ListedObject): unknown {
  const labels = recordOf(metadata.labels);
  return labels['pod-template-hash'] ?? labels['controller-revision-hash'];
}
