/** The servers outside the cluster that something in it relies on, such as an NFS server. A step may name them as it names a node. */
import type { Edge } from '../../model/edge.js';
import { findNode, type Inventory } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { holdersOf } from './address-index.js';
import { nameOfEntity } from './entity.js';
import { graphOf } from './graph.js';
import { actionsOf, everyStep, type Step } from '../../model/plan.js';

/** The edges to each address that nothing in the cluster holds, by host. This builds the whole graph, so test for a node first. */
export const externalServersOf = memoize((inventory: Inventory): ReadonlyMap<string, readonly Edge[]> => {
  const servers = new Map<string, readonly Edge[]>();
  for (const [id, edges] of graphOf(inventory).neededBy) {
    const { kind, name } = nameOfEntity(id);
    if (kind === 'Address' && holdersOf(inventory, name).length === 0 && !findNode(inventory, name)) servers.set(name, edges);
  }
  return servers;
});

export const isExternalServer = (inventory: Inventory, name: string): boolean =>
  !findNode(inventory, name) && externalServersOf(inventory).has(name);

function namesIn(step: Step): readonly string[] {
  if (step.kind === 'each') return step.nodes.names;
  return step.kind === 'action' ? [...(step.nodes?.names ?? []), ...(step.affects?.nodes ?? [])] : [];
}

/** The servers that some steps act on. A node that the steps add is none. */
export function serversNamedBy(inventory: Inventory, steps: readonly Step[]): string[] {
  const added = new Set(actionsOf(steps).flatMap((step) => (step.action === 'add' ? namesIn(step) : [])));
  return [...new Set(everyStep(steps).flatMap(namesIn))].filter((name) => !added.has(name) && isExternalServer(inventory, name));
}
