/** Dependencies that users declare, with `dependsOn` in an inventory or with the annotation `premortem.dev/depends-on`. */
import { placeBelow } from '../../../model/cluster-object.js';
import type { Inventory } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { resolveAddress } from '../address-index.js';
import type { Edge } from '../../../model/edge.js';
import { serviceId, workloadId } from '../entity.js';
import { type EntityId } from '../../../model/edge.js';
import { portProblem } from '../objects.js';
import { parseDeclaration } from '../object-name.js';

export interface Declaration {
  readonly from: EntityId;
  readonly place: Place;
  /** Empty if the text is not understood. */
  readonly edges: readonly Edge[];
}

export function declarationsOf(inventory: Inventory): Declaration[] {
  const found: Declaration[] = [];
  function declare(from: EntityId, namespace: string | undefined, text: string, via: string, place: Place): void {
    const name = parseDeclaration(text, namespace ?? 'default');
    if (!name) return void found.push({ from, place, edges: [] });
    const { id: to, edges } = 'host' in name ? resolveAddress(inventory, name.host) : { id: name.id, edges: [] };
    const { port, when } = name;
    const edge: Edge = {
      from,
      to,
      type: 'declared',
      when,
      basis: 'stated',
      via,
      place,
      ...(port && { port }),
      ...portProblem(inventory, to, port),
    };
    found.push({ from, place, edges: [edge, ...edges] });
  }
  for (const one of inventory.workloads)
    one.dependsOn?.forEach((text, index) => declare(workloadId(one), one.namespace, text, 'dependsOn', placeOf(one, `dependsOn/${index}`)));
  for (const one of inventory.services)
    one.dependsOn?.forEach((text, index) => declare(serviceId(one), one.namespace, text, 'dependsOn', placeOf(one, `dependsOn/${index}`)));
  for (const object of inventory.objects?.values() ?? [])
    for (const text of object.dependsOn ?? []) {
      const place = placeBelow(object, '/metadata/annotations/premortem.dev~1depends-on');
      declare(object.id, object.namespace, text, 'annotation premortem.dev/depends-on', place);
    }
  return found;
}

export const declaredEdges = (inventory: Inventory): Edge[] => declarationsOf(inventory).flatMap(({ edges }) => edges);
