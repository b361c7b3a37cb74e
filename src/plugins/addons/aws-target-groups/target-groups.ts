/**
 * Whether a Service is reached at its pods or at its node port. With instance targets, the controller registers every Ready node without
 * the exclusion label, cordoned or not (kubernetes-sigs/aws-load-balancer-controller `pkg/backend/endpoint_utils.go`).
 */
import type { TargetGroup } from '../../../kubernetes/addons/addon.js';
import type { EntityId } from '../../../model/edge.js';
import { servicesById } from '../../../kubernetes/dependencies/objects.js';
import { LOAD_BALANCER_INGRESSES, targetsInstances } from '../../../kubernetes/external-load-balancers.js';
import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { type Resource, resourcesOf } from '../../../model/resource.js';
import { textAt, valueAt } from '../../../model/values.js';
import { BINDING_TYPE, BINDINGS, NODE_SELECTOR, podTargetsOf, routedBy } from './pod-targets.js';

/** As for pods, an annotation decides only for a Service whose bindings the input lacks. */
export function targetGroups(inventory: Inventory): TargetGroup[] {
  const groupOf = (id: EntityId, group: Omit<TargetGroup, 'service'>): TargetGroup[] => {
    const service = servicesById(inventory).get(id);
    return service ? [{ ...group, service }] : [];
  };
  const toNodes = (owner: Resource, ids: readonly EntityId[]): TargetGroup[] =>
    ids.flatMap((id) => groupOf(id, { targets: 'nodes', nodeSelector: valueAt(owner.content, NODE_SELECTOR), place: placeOf(owner) }));
  const bindings = BINDINGS.flatMap((kind) => resourcesOf(inventory, kind));
  const bound = new Set(bindings.flatMap((binding) => routedBy(inventory, binding)));
  const unboundOf = (ingress: Resource): EntityId[] => routedBy(inventory, ingress).filter((id) => !bound.has(id));
  const ofInstances = bindings.filter(({ content }) => textAt(content, BINDING_TYPE) === 'instance');
  const ingresses = resourcesOf(inventory, LOAD_BALANCER_INGRESSES).filter(({ content }) => targetsInstances(content));
  return [
    ...ofInstances.flatMap((binding) => toNodes(binding, routedBy(inventory, binding))),
    ...ingresses.flatMap((ingress) => toNodes(ingress, unboundOf(ingress))),
    ...[...podTargetsOf(inventory)].flatMap(([id, { place }]) => groupOf(id, { targets: 'pods', place })),
  ];
}
