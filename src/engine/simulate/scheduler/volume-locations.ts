import { append } from '../../../model/collections.js';
import { countOf, findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { NodeTarget, Step } from '../../../model/plan.js';
import { targetMatchesNode } from '../../../model/targets.js';
import { hasUnknownPlacement, type WorkloadFacts } from '../workload/facts.js';
import { disruptsNodesOrPods } from '../workload/disruptive-steps.js';
import { staticFilter } from './static-filters.js';
import { hasLocalVolume, hasVolumeAffinity } from './volumes.js';

/** Nodes that the plan disrupts in the same way, though at different times. For zonal volumes, they are in one zone. */
export interface VolumeLocation {
  /** The step that disrupts them first. */
  readonly by: string;
  readonly zone: string | undefined;
  readonly size: number;
  readonly largestBatch: number;
  /** Enough node names for the workload's pods, by batch: from the first batches, and from the largest. */
  readonly batches: readonly (readonly string[])[];
}

/** Where the unlisted pods of a workload with node-bound or zonal volumes may run. */
export interface VolumeLocations {
  readonly disrupted: readonly VolumeLocation[];
  /** How many nodes the plan effect not disrupt. */
  readonly unaffected: number;
}

const unplacedIn = memoize((workloads: readonly WorkloadFacts[]) => workloads.filter(hasUnknownPlacement));

/** The nodes that must be simulated individually because such pods may run there. */
export const possibleVolumeNodes = (inventory: Inventory, steps: readonly Step[], workloads: readonly WorkloadFacts[]): string[] =>
  unplacedIn(workloads)
    .filter((facts) => hasVolumeAffinity(inventory, facts))
    .flatMap((facts) => volumeLocationsOf(inventory, steps, facts).disrupted.flatMap(({ batches }) => batches.flat()));

/** Computed once for all runs. */
export const volumeLocationsOf = (inventory: Inventory, steps: readonly Step[], facts: WorkloadFacts): VolumeLocations =>
  locations(inventory)(steps)(facts);

const locations = memoize((inventory: Inventory) =>
  memoize((steps: readonly Step[]) => memoize((facts: WorkloadFacts) => find(inventory, steps, facts))),
);

/** A step that takes pods off nodes. */
interface Disruption {
  readonly by: string;
  readonly effect: string;
  readonly nodes: NodeTarget;
  /** The batch size; undefined for all nodes at once. */
  readonly batch: number | undefined;
  /** How many of its nodes have been visited. */
  visited: number;
}

/** The project's own limit: further members of a group are treated like the last one visited. */
const VISITED_MEMBERS = 300;

function find(inventory: Inventory, steps: readonly Step[], facts: WorkloadFacts): VolumeLocations {
  const disruptions = disruptionsOf(steps);
  const byName = new Map<string, Disruption[]>();
  for (const disruption of disruptions) for (const name of disruption.nodes.names) append(byName, name, disruption);
  const broad = disruptions.filter(({ nodes }) => nodes.role !== undefined || nodes.labels !== undefined);
  const groups = new Set([...byName.keys()].map((name) => findNode(inventory, name)));
  const byEffect = new Map<
    string,
    Omit<VolumeLocation, 'batches' | 'largestBatch'> & { size: number; readonly batches: Map<string, string[]> }
  >();
  let unaffected = 0;

  /** Adds `count` consecutive nodes with the same disruptions, of which `name` is the first. */
  const visit = (node: Node, name: string, count: number, some: readonly Disruption[]): void => {
    const own = disruptions.filter((disruption) => some.includes(disruption));
    const [first] = own;
    const batchKey = first && `${disruptions.indexOf(first)} ${first.batch === undefined ? 0 : Math.floor(first.visited / first.batch)}`;
    for (const disruption of own) disruption.visited += count;
    if (!staticFilter(facts)(node)) return;
    if (batchKey === undefined) {
      unaffected += count;
      return;
    }
    const zone = hasLocalVolume(facts) ? undefined : node.zone;
    const key = [zone, ...own.map(({ effect }) => effect)].join('\n');
    const location = byEffect.get(key) ?? { by: first!.by, zone, size: 0, batches: new Map<string, string[]>() };
    byEffect.set(key, location);
    location.size += count;
    append(location.batches, batchKey, name);
  };

  for (const node of inventory.nodes) {
    const shared = [...(byName.get(node.name) ?? []), ...broad.filter(({ nodes }) => targetMatchesNode(nodes, node))];
    const count = countOf(node);
    if (node.count === undefined || (shared.length === 0 && !groups.has(node))) visit(node, node.name, count, shared);
    else
      for (let number = 1; number <= Math.min(count, VISITED_MEMBERS); number++) {
        const name = `${node.name}-${number}`;
        visit(node, name, number === VISITED_MEMBERS ? count - number + 1 : 1, [...shared, ...(byName.get(name) ?? [])]);
      }
  }
  const wanted = facts.pods.length;
  return {
    unaffected,
    disrupted: [...byEffect.values()].map(({ batches, ...location }) => {
      const all = [...batches.values()];
      const largestBatch = Math.max(...all.map(({ length }) => length));
      const largest = all.findIndex(({ length }) => length === largestBatch);
      const named = all.flatMap((names, index) =>
        index === largest ? [names.slice(0, wanted)] : index < wanted ? [names.slice(0, 1)] : [],
      );
      return { ...location, largestBatch, batches: named };
    }),
  };
}

/** Steps that differ only in their ids and nodes have the same `effect`. */
function disruptionsOf(steps: readonly Step[], within?: { readonly nodes: NodeTarget; readonly batch: number }): Disruption[] {
  return steps.flatMap((step): Disruption[] => {
    if (step.kind === 'parallel' || step.kind === 'sequence') return disruptionsOf(step.steps, within);
    if (step.kind === 'each') return disruptionsOf(step.steps, { nodes: step.nodes, batch: step.batch });
    if (!disruptsNodesOrPods(step)) return [];
    const { action, mode, duration, affects } = step;
    const nodes = affects?.nodes ? { names: affects.nodes } : (step.nodes ?? within?.nodes);
    const effect = JSON.stringify([action, mode, duration]);
    return nodes ? [{ by: step.id, effect, nodes, batch: step.nodes ? step.batch : within?.batch, visited: 0 }] : [];
  });
}
