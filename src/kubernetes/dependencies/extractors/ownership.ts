/** What deploys, generates or contains an object: Helm releases, Flux and Argo CD objects, managed add-ons, operators and Namespaces. */
import type { Inventory, Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { Edge } from '../../../model/edge.js';
import { workloadId } from '../entity.js';
import { type EntityId } from '../../../model/edge.js';
import { referenceEdges } from '../objects.js';

export function ownershipEdges(inventory: Inventory): Edge[] {
  const contained = [...(inventory.objects?.values() ?? [])].flatMap((object): Edge[] => {
    if (object.namespace === undefined) return [];
    const [to, place] = [`Namespace ${object.namespace}`, placeOf(object, 'metadata/namespace')];
    return [{ from: object.id, to, type: 'owner', when: 'run', basis: 'stated', via: 'namespace', place }];
  });
  return [...referenceEdges(inventory, ['owner']), ...contained];
}

/** The workloads of an owner such as `Release harbor/harbor` or `Addon vpc-cni`, without building the graph. */
export function workloadsOwnedBy({ workloads, objects }: Inventory, owner: EntityId): Workload[] {
  return workloads.filter((workload) =>
    objects?.get(workloadId(workload))?.references.some(({ type, target, reverse }) => type === 'owner' && !reverse && target === owner),
  );
}
