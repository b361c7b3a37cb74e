/** The zones by which the node lifecycle controller limits evictions. */
import { countOf, findNode, type Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { sizeOfPart } from '../../../model/node-set.js';
import type { Batch } from '../plan/batches.js';
import type { ZoneCount } from './eviction-policy.js';
import type { Population } from './population.js';
import { groupNodeParts } from '../scheduler/group-nodes.js';

/** Nodes with this label do not count for their zone's health (kubernetes `pkg/controller/nodelifecycle`, labelNodeDisruptionExclusion). */
const isExcluded = ({ labels }: Node): boolean => labels?.['node.kubernetes.io/exclude-disruption'] !== undefined;

/** Nodes without a zone form one of their own. */
export const zoneOf = (node: Node | undefined): string => node?.zone ?? '';

/** Whether a failure of the node adds to the NotReady nodes of its zone. */
export const affectsZoneHealth = (node: Node): boolean => node.ready !== false && !isExcluded(node);

/** The zones when the plan begins. */
export const initialZones = memoize((nodes: readonly Node[]): ReadonlyMap<string, ZoneCount> => {
  const zones = new Map<string, ZoneCount>();
  for (const node of nodes) {
    if (isExcluded(node)) continue;
    const { size, notReady } = zones.get(zoneOf(node)) ?? { size: 0, notReady: 0 };
    zones.set(zoneOf(node), { size: size + countOf(node), notReady: notReady + (node.ready === false ? countOf(node) : 0) });
  }
  return zones;
});

const sharesByBatch = memoize((population: Population) =>
  memoize((batch: Batch): ReadonlyMap<string, number> => {
    const counts = new Map<string, number>();
    const parts = groupNodeParts(population.inventory, population, batch);
    const total = parts.reduce((sum, part) => sum + sizeOfPart(part), 0);
    for (const part of parts) {
      const node = findNode(population.inventory, part.entry);
      if (node && affectsZoneHealth(node)) counts.set(zoneOf(node), (counts.get(zoneOf(node)) ?? 0) + sizeOfPart(part));
    }
    const largestFirst = [...counts].sort((a, b) => b[1] - a[1]);
    return new Map(largestFirst.map(([zone, count]) => [zone, count / total]));
  }),
);

/** Each zone's share of the nodes of a batch that are not simulated individually. */
export const zoneShares = (population: Population, batch: Batch): ReadonlyMap<string, number> => sharesByBatch(population)(batch);

/** The zone with the largest share, whose eviction rate is applied to all of these nodes. */
export const mainZoneOf = (population: Population, batch: Batch): string => zoneShares(population, batch).keys().next().value ?? '';
