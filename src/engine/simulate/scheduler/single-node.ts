import { countOf, findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { WorkloadFacts } from '../workload/facts.js';
import { staticFilter } from './static-filters.js';
import { hasLocalVolume } from './volumes.js';

/** Whether all pods run on one node and can run on no other, so that any plan that stops this node disrupts them. */
export const isBoundToOneNode = (inventory: Inventory, facts: WorkloadFacts): boolean => isBound(inventory)(facts);

const isBound = memoize((inventory: Inventory) =>
  memoize((facts: WorkloadFacts): boolean => {
    const [name, ...others] = new Set(facts.pods.map(({ node }) => node));
    const own = name === undefined || others.length > 0 ? undefined : findNode(inventory, name);
    if (!own) return false;
    const passes = staticFilter(facts, isControlPlane(own));
    return hasLocalVolume(facts) || !inventory.nodes.some((node) => (node !== own || countOf(node) > 1) && passes(node));
  }),
);
