/** Hosts are simulated individually; group nodes are only counted, by class. Every control-plane node is a host. */
import { countOf, type Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { nameOfPart, type NodePart } from '../../../model/node-set.js';
import type { Population } from '../nodes/population.js';
import type { Batch } from '../plan/batches.js';
import type { SchedulingConstraints } from '../workload/facts.js';
import { constraintsKey, staticFilter } from './static-filters.js';

export const hasGroupNodes = memoize(
  ({ total, hostsOf }: Population): boolean => total > [...hostsOf.values()].reduce((sum, { length }) => sum + length, 0),
);

export const groupNodeParts = (_inventory: Inventory, { hosts }: Population, { parts }: Batch): readonly NodePart[] =>
  parts.filter((part) => (part.first !== part.last && part.last !== undefined) || !hosts.has(nameOfPart(part)));

const countsByConstraints = memoize((_owner: object) => new Map<string, ReadonlyMap<string, number>>());

/** How many group nodes of each class pass the static filters. Computed once for all runs. */
export function eligibleGroupNodes(population: Population, facts: SchedulingConstraints): ReadonlyMap<string, number> {
  const { kinds, classes, hostsOf } = population;
  const key = constraintsKey(facts);
  return countsByConstraints(population).getOrInsertComputed(key, () => {
    const passes = staticFilter(facts);
    const withHosts = countsByConstraints(kinds).getOrInsertComputed(
      key,
      () => new Map([...kinds.all].map(([id, { nodes }]) => [id, nodes.filter(passes).reduce((sum, node) => sum + countOf(node), 0)])),
    );
    const counts = new Map(classes.flatMap(({ id }) => (withHosts.get(id) ? [[id, withHosts.get(id)!] as const] : [])));
    for (const [node, hosts] of hostsOf) {
      const id = kinds.keyOf(node) ?? '';
      if (counts.has(id) && passes(node)) counts.set(id, counts.get(id)! - Math.min(countOf(node), hosts.length));
    }
    return counts;
  });
}
