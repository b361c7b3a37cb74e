/** The Services whose pods are the targets of an AWS load balancer. */
import { entityId, entityKind } from '../../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../../model/edge.js';
import { LOAD_BALANCER_INGRESSES, LOAD_BALANCER_SERVICES, targetsPods } from '../../../kubernetes/external-load-balancers.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { type Place, placeOf } from '../../../model/place.js';
import { type DeclaredFields, type Resource, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { textAt } from '../../../model/values.js';

/** The API groups of the controller and of EKS Auto Mode. */
export const GROUPS: readonly string[] = ['elbv2.k8s.aws', 'eks.amazonaws.com'];

export const BINDING_TYPE = 'spec.targetType';
export const NODE_SELECTOR = 'spec.nodeSelector';

/** kubernetes-sigs/aws-load-balancer-controller `apis/elbv2/v1beta1/targetgroupbinding_types.go` */
const BINDING_FIELDS: DeclaredFields = {
  modelled: 'nodeSelector serviceRef targetType',
  irrelevant: `targetGroupARN targetGroupName multiClusterTargetGroup targetGroupProtocol networking ipAddressType vpcID
    iamRoleArnToAssume assumeRoleExternalId`,
};

export const BINDINGS = GROUPS.map((group): ResourceRequest & { readonly plural: string } => ({
  group,
  kind: 'TargetGroupBinding',
  plural: 'targetgroupbindings',
  paths: [BINDING_TYPE],
  wholePaths: [NODE_SELECTOR],
  fields: { spec: BINDING_FIELDS },
  supplementary: true,
}));

interface PodTarget {
  /** The API group of the controller, if a binding shows it. */
  readonly group?: string;
  readonly place: Place;
}

export const routedBy = ({ objects }: Inventory, { group, kind, namespace = 'default', name }: Resource): EntityId[] =>
  (objects?.get(entityId(entityKind(group, kind), namespace, name))?.references ?? []).flatMap(({ type, target }) =>
    type === 'route' ? target : [],
  );

/** The controller creates a binding for every target group, so annotations decide only for a Service whose bindings the input lacks. */
export const podTargetsOf = memoize((inventory: Inventory): ReadonlyMap<EntityId, PodTarget> => {
  const targets = new Map<EntityId, PodTarget>();
  for (const service of resourcesOf(inventory, LOAD_BALANCER_SERVICES))
    if (LOAD_BALANCER_SERVICES.when!(service.content) && targetsPods(service.content))
      targets.set(entityId('Service', service.namespace ?? 'default', service.name), { place: placeOf(service) });
  for (const ingress of resourcesOf(inventory, LOAD_BALANCER_INGRESSES).filter(({ content }) => targetsPods(content)))
    for (const id of routedBy(inventory, ingress)) targets.set(id, { place: placeOf(ingress) });
  const bindings = BINDINGS.flatMap((kind) => resourcesOf(inventory, kind));
  for (const id of bindings.flatMap((binding) => routedBy(inventory, binding))) targets.delete(id);
  for (const binding of bindings.filter(({ content }) => textAt(content, BINDING_TYPE) !== 'instance'))
    for (const id of routedBy(inventory, binding)) targets.set(id, { group: binding.group, place: placeOf(binding) });
  return targets;
});
