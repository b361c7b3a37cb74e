/** What keeps an evicted pod in the API. kubectl waits until the pod is gone (kubernetes/kubectl `pkg/drain/drain.go`, waitForDelete). */
import { thirdPartyFinalizers } from '../../../kubernetes/finalizers.js';
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { findNode, type Node, type Pod } from '../../../model/inventory.js';
import { list } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import { NodeSet } from '../../../model/node-set.js';
import { type Place, placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import type { Cause } from '../../../model/timeline.js';
import { identified, type Wording } from '../../../model/wording.js';
import type { World } from '../engine/world.js';
import { isKubeletStopped } from '../nodes/stopped-kubelets.js';
import type { SelectedPod } from '../workload/pod-set.js';
import { OUT_OF_SERVICE_TAINT } from '../workload/volume-attachment.js';
import type { Drain } from './types.js';

export interface Hold {
  readonly by: 'termination' | 'kubelet' | 'finalizer';
  /** The workload, or a finished pod. */
  readonly target: string;
  readonly cause: Cause;
  /** The cause, with its identity in fingerprints. */
  readonly wording: Wording;
  /** The input does not show whether the pod is held. The simulated drain does not wait for such a pod. */
  readonly isPossible: boolean;
  readonly isOver: () => boolean;
}

interface DeletedPod {
  readonly target: string;
  readonly name: string;
  readonly namespace?: string | undefined;
  readonly host: string | undefined;
  readonly state: Pick<Pod, 'finalizers' | 'overdue'>;
  /** A grace period of zero deletes the pod without its kubelet (kubernetes/apiserver `pkg/registry/rest/delete.go`, BeforeDelete). */
  readonly needsKubelet: boolean;
  readonly place: Place;
}

const never = (): boolean => false;

const namesOfFinalizers = (names: readonly string[]): string => `${names.length === 1 ? 'finalizer' : 'finalizers'} ${list(names)}`;

function kubeletHold({ at }: Drain, target: string, host: string, state: string, place: Place, isOver: () => boolean): Hold {
  const event = `${host} is ${state}, so its kubelet cannot confirm that its pods have terminated`;
  const cause = { at, event, label: `waits for pods on ${host}, which is ${state}`, nodes: [host], place };
  return { by: 'kubelet', target, cause, wording: identified(event, 'eviction-unconfirmed', host), isPossible: false, isOver };
}

/** A hold on a host that a step has stopped, or whose kubelet a step has stopped. */
export function stoppedHostHold(drain: Drain, target: string, host: string): Hold {
  const { machines, pods, stoppedKubelets } = drain.world;
  const isOver = (): boolean => pods.stranded(host).length === 0 && !isKubeletStopped(stoppedKubelets, host);
  return kubeletHold(drain, target, host, machines.get(host)?.up ? 'not Ready' : 'down', drain.reason.place, isOver);
}

/** A hold on a pod that has used up its grace period during the drain: its host has stopped, or a dependency is down. */
export function lateHold(drain: Drain, { set, pod }: SelectedPod, isOver: () => boolean): Hold {
  const target = set.facts.label;
  if (drain.world.machines.get(pod.host ?? '')?.up === false) return { ...stoppedHostHold(drain, target, pod.host!), isOver };
  const event = `pods of ${target} are still terminating: a dependency that they need to stop is down`;
  const cause = { at: drain.world.clock.now, event, label: 'stays Terminating: the drain waits for it', place: set.facts.place };
  return { by: 'termination', target, cause, wording: identified(event, 'pods-terminating'), isPossible: false, isOver };
}

/** The pod garbage collector deletes the terminating pods of such a node (kubernetes `pkg/controller/podgc`, gcTerminating). */
const isOutOfService = ({ taints }: Node): boolean => taints?.some(({ key }) => key === OUT_OF_SERVICE_TAINT) === true;

/** Whether pods are deleted again on a node that was not Ready before the plan. */
const hasRecovered = ({ recoveredHosts }: World, node: Node, host: string): boolean => recoveredHosts.has(host) || isOutOfService(node);

/** A kubelet that reports NotReady may still stop pods, unless its container runtime is the cause. */
function notReadyHold(drain: Drain, { target, host }: DeletedPod, node: Node): Hold {
  const isOver = (): boolean => hasRecovered(drain.world, node, host!);
  const hold = kubeletHold(drain, target, host!, 'unreachable', placeOf(node, 'ready'), isOver);
  if (node.kubeletReports === false) return hold;
  const event = `${host} is not Ready, and its pods stay Terminating if its kubelet or container runtime is down`;
  return { ...hold, cause: { ...hold.cause, event, label: `waits for pods on ${host}, which is not Ready` }, isPossible: true };
}

function overdueHold({ at }: Drain, pod: DeletedPod): Hold {
  const { target, name, state, place } = pod;
  const why = state.finalizers?.length ? `: nothing has removed its ${namesOfFinalizers(state.finalizers)}` : ' past its grace period';
  const event = `pod ${qualifiedName(pod)} is stuck in Terminating${why}`;
  const cause = { at, event, label: 'stuck in Terminating: the drain waits for it', place };
  return { by: 'termination', target, cause, wording: identified(event, 'eviction-overdue', name), isPossible: false, isOver: never };
}

function finalizerHold({ at }: Drain, { target, place }: DeletedPod, finalizers: readonly string[]): Hold {
  const names = namesOfFinalizers(finalizers);
  const event = `a pod of ${target} stays Terminating unless a controller removes its ${names}`;
  const cause = { at, event, label: `has the ${names}`, place };
  return { by: 'finalizer', target, cause, wording: event, isPossible: true, isOver: never };
}

function holdOf(drain: Drain, pod: DeletedPod): Hold | undefined {
  const { host, state, needsKubelet } = pod;
  const node = host === undefined ? undefined : findNode(drain.world.before, host);
  const isNotReady = node?.ready === false;
  const isRecovered = isNotReady && hasRecovered(drain.world, node, host!);
  const byKubelet = isNotReady && !isRecovered && needsKubelet ? notReadyHold(drain, pod, node) : undefined;
  // Without a list of its finalizers, the reason why a pod is stuck is unknown.
  if (state.overdue && state.finalizers?.length !== 0) return overdueHold(drain, pod);
  if (byKubelet?.isPossible === false) return state.overdue ? { ...byKubelet, wording: overdueHold(drain, pod).wording } : byKubelet;
  if (state.overdue && needsKubelet && !isRecovered) return overdueHold(drain, pod);
  const finalizers = state.finalizers ? thirdPartyFinalizers(state) : [];
  return finalizers.length > 0 ? finalizerHold(drain, pod, finalizers) : byKubelet;
}

/** What the state of the cluster before the plan means for the deletion of a pod. */
export function initialHold(drain: Drain, { set: { facts }, pod: { name, host, place, inventoryEntry } }: SelectedPod): Hold | undefined {
  const state: DeletedPod['state'] = inventoryEntry ?? {};
  const needsKubelet = (drain.reason.grace ?? (inventoryEntry?.terminating ? undefined : facts.grace)) !== 0;
  return holdOf(drain, { target: facts.label, name, namespace: facts.namespace, host, state, needsKubelet, place });
}

const nodesWithFinishedPods = memoize((nodes: readonly Node[]): Node[] => nodes.filter(({ finishedPods }) => finishedPods));

/** The holds on the finished pods of the drained nodes. The API deletes such a pod without its kubelet, unless it is terminating already. */
export function finishedPodHolds(drain: Drain): Hold[] {
  const { world, batch, flags, reason } = drain;
  const nodes = nodesWithFinishedPods(world.before.nodes);
  if (nodes.length === 0) return [];
  const drained = new NodeSet(batch.parts);
  return nodes.flatMap((node) => {
    if (!drained.hasName(world.before, node.name)) return [];
    const place = placeOf(node, 'finishedPods');
    return node.finishedPods!.flatMap((state) => {
      if (!matchesSelectorString(state.labels, flags.podSelector)) return [];
      const needsKubelet = state.terminating === true && reason.grace !== 0;
      return holdOf(drain, { target: state.name, name: state.name, host: node.name, state, needsKubelet, place }) ?? [];
    });
  });
}
