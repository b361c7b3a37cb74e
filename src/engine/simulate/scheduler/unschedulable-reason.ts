import { conflictingHostPort, formatHostPort } from '../../../kubernetes/host-ports.js';
import { BUILT_IN_NODE_LABELS, matchesNodeSelection } from '../../../kubernetes/scheduler/filters/node-affinity.js';
import { untoleratedTaint } from '../../../kubernetes/scheduler/filters/taint-toleration.js';
import type { Taint } from '../../../kubernetes/scheduler/framework.js';
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { list } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import type { Cause } from '../../../model/timeline.js';
import type { WorkloadFacts } from '../workload/facts.js';
import type { PodSet } from '../workload/pod-set.js';
import { areConstraintsSimulated } from './constrained-workloads.js';
import { constraintsKey, staticFilter } from './static-filters.js';
import type { SchedulerContext, SchedulingRequest } from './types.js';
import { volumeHostOf, volumeZoneOf } from './volumes.js';

/** `event` follows "a pod of WORKLOAD". */
type Reason = Required<Pick<Cause, 'code' | 'event' | 'label'>>;
const reason = (event: string, label: string): Reason => ({ code: 'unschedulable', event, label });

const commonTaints = memoize((_inventory: Inventory) => new Map<string, Taint | undefined>());

/** An untolerated taint, if every selected worker has one. Hundreds of pods may ask at the same moment. */
const taintOnAllWorkers = (inventory: Inventory, facts: WorkloadFacts): Taint | undefined =>
  commonTaints(inventory).getOrInsertComputed(constraintsKey(facts), () => {
    const workers = inventory.nodes.filter((node) => !isControlPlane(node) && matchesNodeSelection(node, facts, facts.selectorIsKnown));
    const taints = workers.map((node) => untoleratedTaint(node, facts, false));
    return taints.includes(undefined) ? undefined : taints[0];
  });

/** The first workload that uses one of the pod's host ports on an otherwise feasible node. */
function hostPortOwner(
  { inventory, cordonsAndTaints }: SchedulerContext,
  set: PodSet,
): Pick<WorkloadFacts, 'label' | 'hostPorts'> | undefined {
  const { facts, hostPortConflicts } = set;
  if (!facts.hostPorts) return undefined;
  const passes = staticFilter({ ...facts, daemons: undefined });
  const isFeasible = (host: string): boolean =>
    cordonsAndTaints.isSchedulable(host) && !cordonsAndTaints.taintOn(host, facts) && passes(findNode(inventory, host)!);
  return (
    hostPortConflicts.find(({ pods }) => pods.some(({ host, terminating }) => !terminating && (host === undefined || isFeasible(host))))
      ?.facts ?? facts.daemons?.find((daemon) => inventory.nodes.some((node) => passes(node) && staticFilter(daemon)(node)))
  );
}

/** Summarizes why a pod is unschedulable, apart from resources. The scheduler's message gives each filter's own reason. */
export function unschedulableReason(context: SchedulerContext, request: SchedulingRequest): Reason {
  const { inventory, population } = context;
  const { facts } = request.set;
  const host = volumeHostOf(request);
  if (host !== undefined)
    return {
      code: 'local-volume',
      event: `has a local volume on ${host} and stays Pending until that node is available`,
      label: `its volume is on ${host}: it waits for that node`,
    };
  if (areConstraintsSimulated(population, facts)) return reason('cannot be scheduled', 'no node passes its scheduling constraints');
  const zone = volumeZoneOf(inventory, request);
  if (zone !== undefined)
    return reason(
      `has its volume in zone ${zone}, where no node is available`,
      `its volume is in zone ${zone}, where no node is available`,
    );
  const taint = taintOnAllWorkers(inventory, facts);
  if (taint) {
    const detail = `${taint.value ? `${taint.key}=${taint.value}` : taint.key}, which every eligible node has`;
    return reason(`does not tolerate the taint ${detail}`, `does not tolerate ${detail}`);
  }
  const owner = hostPortOwner(context, request.set);
  const port = owner && conflictingHostPort(facts.hostPorts, owner.hostPorts);
  if (port)
    return reason(
      `needs host port ${formatHostPort(port)}, which pods of ${owner.label} use on every eligible node`,
      `needs host port ${formatHostPort(port)}, which ${owner.label} uses on every eligible node`,
    );
  const labels = [
    ...Object.entries(facts.nodeSelector ?? {}).flatMap(([key, value]) => (BUILT_IN_NODE_LABELS.has(key) ? [] : [`${key}=${value}`])),
    ...(facts.requiredLabels ?? []).filter((key) => !BUILT_IN_NODE_LABELS.has(key)),
  ];
  if (labels.length > 0)
    return reason(`requires a node with ${list(labels)}, and none is available`, `requires ${list(labels)}: no such node is available`);
  if (facts.spreading === 'required')
    return reason(
      'cannot share a node with another replica, and no other node is available',
      'cannot share a node with another replica: no other node is available',
    );
  if (facts.nodeSkew !== undefined)
    return reason(
      `has a topology spread constraint (maxSkew ${facts.nodeSkew}) and waits for the nodes with the fewest replicas`,
      `maxSkew ${facts.nodeSkew}: it waits for the nodes with the fewest replicas`,
    );
  if (facts.zoneSpreading !== undefined)
    return reason('is restricted to a zone where no node is available', 'restricted to zones where no node is available');
  return reason('cannot be scheduled on any node', 'no node is available for it');
}

export const withSchedulerMessage = (cause: Cause, message: string | undefined): Cause =>
  message === undefined ? cause : { ...cause, event: `${cause.event} (${message})` };
