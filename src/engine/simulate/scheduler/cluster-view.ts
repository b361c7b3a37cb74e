import { ignoresCordons } from '../../../kubernetes/scheduler/filters/node-unschedulable.js';
import type { ClusterView, PodTemplate, Taint } from '../../../kubernetes/scheduler/framework.js';
import { createPodCounters, type PodListener } from '../../../kubernetes/scheduler/pod-counts.js';
import { individualNodes, type NamedNode } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import type { WorkloadFacts } from '../workload/facts.js';
import type { PodSet } from '../workload/pod-set.js';
import { hasRunningPodOn } from '../workload/tolerations.js';
import { capacityOf, podRequestsOf, requestsExtendedResource } from './state/node-capacity.js';
import { constraintsKey, staticFilter } from './static-filters.js';
import type { SchedulerContext } from './types.js';

const UNREACHABLE: Taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoSchedule' };

/** Only topology filters read the list of nodes, and large groups are costly to expand. */
type ViewOf = (set: PodSet, withTopology: boolean) => ClusterView;

/** The state of a run as the scheduler's filters see it. `onOutdated`: pods have moved that the set's last scheduling attempt counted. */
export function createClusterViews(context: SchedulerContext, onOutdated: (set: PodSet) => void): ViewOf {
  const { machines, workloads, cordonsAndTaints } = context;
  const { inventory, hosts } = context.population;
  const setsByKey = lazy(() => new Map(workloads.sets.map((set) => [set.facts.key, set])));
  const setOf = (template: PodTemplate): PodSet | undefined => setsByKey().get((template as WorkloadFacts).key);
  const countPods = createPodCounters(watchPods, (reader) => onOutdated(setOf(reader)!));
  const exclusions = new Map<string, ReadonlySet<string>>();
  let exclusionsVersion = -1;

  function watchPods(template: PodTemplate, listener: PodListener): void {
    const set = setOf(template);
    // The pods of a workload that is not part of the run stay where they are.
    if (!set) for (const { node } of (template as WorkloadFacts).pods) if (node !== undefined) listener(node, 1, false);
    set?.watch((pod, change) => {
      const node = pod.host ?? (pod.nodeClass === undefined ? pod.inventoryEntry?.node : undefined);
      if (node !== undefined) listener(node, change, pod.terminating);
    });
  }

  function excludedNodes(facts: WorkloadFacts, tainted: boolean): ReadonlySet<string> {
    if (exclusionsVersion !== cordonsAndTaints.version()) exclusions.clear();
    exclusionsVersion = cordonsAndTaints.version();
    return exclusions.getOrInsertComputed(tainted ? constraintsKey(facts) : '', () => {
      const down = machines.down().filter(({ stop }) => tainted || stop?.gone);
      const cordoned = tainted && !ignoresCordons(facts) ? cordonsAndTaints.cordoned.keys() : [];
      return new Set([...down.map(({ host }) => host.name), ...cordoned, ...(tainted ? cordonsAndTaints.taintedHosts(facts) : [])]);
    });
  }

  function usedPorts(set: PodSet, { name, node }: NamedNode): WorkloadFacts['hostPorts'] {
    const runsHere = (other: PodSet): boolean =>
      hosts.has(name) ? hasRunningPodOn(other, name) : other.facts.pods.some((pod) => pod.node === name);
    const running = [set, ...set.hostPortConflicts].filter(runsHere).map(({ facts }) => facts);
    const daemons = set.facts.daemons?.filter((daemon) => staticFilter(daemon)(node)) ?? [];
    return [...running, ...daemons].flatMap(({ hostPorts = [] }) => hostPorts);
  }

  function freeResources({ requests }: WorkloadFacts, { name, node }: NamedNode): ReturnType<ClusterView['freeResources']> {
    const known = hosts.has(name) ? workloads.freeResources.of(name) : capacityOf(inventory, node, name);
    return known?.free ?? (requests && requestsExtendedResource(inventory, podRequestsOf(requests)) ? {} : undefined);
  }

  const create: ViewOf = (set, withTopology) => ({
    nodes: withTopology ? individualNodes(inventory.nodes) : [],
    workloads: workloads.templates(),
    countPods,
    isCordoned: ({ name }) =>
      hosts.has(name) ? cordonsAndTaints.cordoned.has(name) : cordonsAndTaints.unschedulable.hasName(inventory, name),
    addedTaint: ({ name }) => (machines.get(name)?.up === false ? UNREACHABLE : cordonsAndTaints.taintOn(name, set.facts)),
    usedPorts: (node) => usedPorts(set, node),
    freeResources: (node) => freeResources(set.facts, node),
    excludedNodes: (tainted) => excludedNodes(set.facts, tainted),
  });
  // A view reads the current state, so one serves all pods of a set until a step edits a workload.
  const [plain, topological] = [new Map<PodSet, ClusterView>(), new Map<PodSet, ClusterView>()];
  return (set, withTopology) => {
    const views = withTopology ? topological : plain;
    if (views.get(set)?.workloads !== workloads.templates()) views.set(set, create(set, withTopology));
    return views.get(set)!;
  };
}
