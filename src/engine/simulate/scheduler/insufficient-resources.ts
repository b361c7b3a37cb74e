import type { WorkloadFacts } from '../workload/facts.js';
import type { DisruptionReason, PodSet } from '../workload/pod-set.js';
import { isConstrained } from './constrained-workloads.js';
import { mayTolerateControlPlane } from './dns-scenarios.js';
import type { Filtering } from './filtering.js';
import { hasGroupNodes } from './group-nodes.js';
import { findGroupNode, schedulableShare } from './group-placement.js';
import type { NodeSearch } from './node-search.js';
import { canPreempt } from './preemption.js';
import { constraintsKey } from './static-filters.js';
import type { Preemptor, ResourceCandidates, ResourceShortage, SchedulerContext, SchedulingRequest } from './types.js';
import { hasLocalVolume, hasZonalVolume, type PodLocation, volumeHostOf, volumeZoneOf } from './volumes.js';

/** What happens to a pod for which no node has enough free resources. */
export interface InsufficientResources {
  /** The shortage that an equal pod has just met. */
  readonly known: (request: SchedulingRequest) => ResourceShortage | undefined;
  /** A location if preemption or a better packing makes the pod fit, else the shortage. Undefined if resources are not the reason. */
  readonly resolve: (request: SchedulingRequest, reason: DisruptionReason) => PodLocation | ResourceShortage | undefined;
  readonly preemptors: () => readonly Preemptor[];
}

/** Pods that were found not to fit. In a full cluster, thousands of equal pods would otherwise each visit every node. */
interface KnownShortages {
  readonly get: (facts: WorkloadFacts, onControlPlane: boolean) => ResourceShortage | undefined;
  readonly add: (facts: WorkloadFacts, onControlPlane: boolean, shortage: ResourceShortage) => void;
}

/** Entries hold for pods with the same requests, priority and node constraints, until `version` changes. */
export function createKnownShortages(version: () => number): KnownShortages {
  const known = new Map<string, ResourceShortage>();
  let knownAt = version();
  function current(): Map<string, ResourceShortage> {
    if (known.size > 0 && knownAt !== version()) known.clear();
    knownAt = version();
    return known;
  }
  const keyOf = (facts: WorkloadFacts, onControlPlane: boolean): string =>
    `${constraintsKey(facts, onControlPlane)} ${facts.priority} ${JSON.stringify(facts.requests)}`;
  return {
    get: (facts, onControlPlane) => (current().size === 0 ? undefined : known.get(keyOf(facts, onControlPlane))),
    add: (facts, onControlPlane, shortage) => void current().set(keyOf(facts, onControlPlane), shortage),
  };
}

export function createInsufficientResources(
  context: SchedulerContext,
  filtering: Filtering,
  search: NodeSearch,
  choose: (request: SchedulingRequest, reason: DisruptionReason, checkResources: boolean) => PodLocation | undefined,
  requestOf: (set: PodSet) => SchedulingRequest,
): InsufficientResources {
  const { inventory, population, machines, cordonsAndTaints, choices } = context;
  const { freeResources } = context.workloads;
  const shortages = createKnownShortages(() => freeResources.version() + cordonsAndTaints.version());
  let preemptors: readonly Preemptor[] = [];
  let preemptorsVersion = -1;

  /** Whether the feasible nodes depend only on the pod's template, and not on its volumes or on other pods. */
  const isInterchangeable = ({ facts }: PodSet): boolean =>
    !(facts.dns || facts.spreading === 'required' || facts.nodeSkew || facts.zoneSpreading) &&
    !(hasLocalVolume(facts) || hasZonalVolume(facts) || isConstrained(population.inventory, facts));

  function known({ set, onControlPlane }: SchedulingRequest): ResourceShortage | undefined {
    const shortage = shortages.get(set.facts, onControlPlane);
    return shortage && isInterchangeable(set) ? shortage : undefined;
  }

  function candidatesOf(request: SchedulingRequest): ResourceCandidates {
    const zones = search.zonesOf(request);
    const onControlPlane = request.onControlPlane || mayTolerateControlPlane(request);
    const feasible = filtering.feasible({ ...request, onControlPlane }, { checkResources: false });
    const hosts = machines.all.flatMap(({ host: { name, node } }) =>
      cordonsAndTaints.isSchedulable(name) && feasible(name) && (!zones || zones.has(node.zone ?? '')) ? name : [],
    );
    return { hosts, zones, groupShare: volumeHostOf(request) === undefined ? schedulableShare(context, request.set, zones) : 0 };
  }

  /** If every node is simulated individually, the likely packing is the simulated one, which has no room for the pod. */
  const isUnfragmented = ({ facts }: PodSet): boolean =>
    choices.pick({
      key: 'room for pods that move',
      kind: 'fact',
      likely: hasGroupNodes(population) ? 0 : 1,
      options: ['it is', 'it is not'],
      what: 'whether the free capacity of the nodes is unfragmented',
      clauses: ['the free capacity of the nodes is unfragmented', 'the free capacity of the nodes is fragmented'],
      place: facts.requestsAt,
      collect: 'kubectl describe nodes',
    }) === 0;

  function fitsNow({ set }: Preemptor): boolean {
    if (findGroupNode(context, set, { checkResources: true, withoutReplica: false })) return true;
    const feasible = filtering.feasible(requestOf(set), { checkResources: true });
    return machines.all.some(({ host: { name } }) => cordonsAndTaints.isSchedulable(name) && feasible(name));
  }

  return {
    known,
    resolve(request, reason) {
      const { set } = request;
      if (!set.facts.requests) return undefined;
      const earlier = known(request);
      if (earlier) return earlier;
      const location = choose(request, reason, false);
      if (!location) return undefined;
      if (canPreempt(context, request)) {
        if (!preemptors.some((other) => other.set === set)) preemptors = [...preemptors, { set, reason }];
        return location;
      }
      const candidates = candidatesOf(request);
      if (freeResources.dependsOnPacking(set.facts, candidates) && isUnfragmented(set)) return location;
      const shortage = freeResources.shortage(set.facts, candidates);
      if (isInterchangeable(set)) shortages.add(set.facts, request.onControlPlane, shortage);
      const volumeZone = volumeZoneOf(inventory, request);
      const zones = volumeZone === undefined ? candidates.zones : [volumeZone];
      return zones ? { ...shortage, zones: [...zones] } : shortage;
    },
    preemptors() {
      // The preempted pods get a node when one is uncordoned or returns.
      if (preemptors.length > 0 && preemptorsVersion !== cordonsAndTaints.version()) {
        preemptorsVersion = cordonsAndTaints.version();
        const remaining = preemptors.filter((preemptor) => !fitsNow(preemptor));
        if (remaining.length < preemptors.length) preemptors = remaining;
      }
      return preemptors;
    },
  };
}
