/** Services to the pods that they select, and routes to their Services and controllers. */
import type { Inventory, Service, Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { runsImage } from '../../pod-templates.js';
import { resolveAddress } from '../address-index.js';
import type { Edge } from '../../../model/edge.js';
import { API, entityId, serviceId, workloadId } from '../entity.js';
import { objectsOfKind, referenceEdges } from '../objects.js';
import { backendsOf } from '../selected-pods.js';

const INGRESS_CONTROLLER = /ingress-nginx\/controller|nginx-ingress|traefik[:@]|haproxy-ingress|kubernetes-ingress/;
/** Gateway API asks implementations to put it on the resources that they generate (GEP-1762). */
const GATEWAY_LABEL = 'gateway.networking.k8s.io/gateway-name';

export const ingressControllersOf = ({ workloads }: Pick<Inventory, 'workloads'>): Workload[] =>
  workloads.filter((one) => runsImage(one, INGRESS_CONTROLLER));

export const selectionEdges = (inventory: Inventory): Edge[] => [
  ...inventory.services.flatMap((service) => serviceEdges(inventory, service)),
  ...referenceEdges(inventory, ['route']),
  ...controllerEdges(inventory),
];

function serviceEdges(inventory: Inventory, service: Service): Edge[] {
  const from = serviceId(service);
  const via = service.selector ? 'selector' : 'endpoints';
  const common = { from, type: 'selection', when: 'run', basis: 'stated', via, place: placeOf(service, via), anyOf: 'endpoints' } as const;
  if (from === 'Service default/kubernetes') return [{ ...common, to: API, place: placeOf(service) }];
  const backends = backendsOf(inventory, service);
  if (backends.length > 0)
    return backends.flatMap(({ workload, pods }): Edge[] => {
      const edge = { ...common, to: workloadId(workload), ...(pods && { toPods: pods.map(({ name }) => name) }) };
      return [edge, ...namedPortEdges(inventory, edge)];
    });
  return (service.endpoints ?? []).flatMap((endpoint): Edge[] => {
    const pod = entityId('Pod', service.namespace ?? 'default', endpoint.name);
    if (inventory.objects?.has(pod)) return [{ ...common, to: pod }];
    if (service.selector || endpoint.ip === undefined) return [];
    const address = resolveAddress(inventory, endpoint.ip);
    return [{ ...common, to: address.id, place: placeOf(endpoint) }, ...address.edges];
  });
}

/** A pod is an endpoint of a named target port only if a container has a port of that name. */
function namedPortEdges({ objects }: Inventory, selection: Edge): Edge[] {
  const [service, containerPorts] = [objects?.get(selection.from), objects?.get(selection.to)?.ports];
  return (service?.ports ?? []).flatMap(({ port, targetPort, protocol }) => {
    if (typeof targetPort !== 'string') return [];
    const isMissing = containerPorts?.every((one) => one.name !== targetPort || one.protocol !== protocol);
    const place = { ...selection.place, pointer: `${service!.at.pointer}/spec/ports`, file: service!.at.file };
    const edge = { ...selection, via: `targetPort of port ${port}`, port: targetPort, anyOf: `port ${port}`, place };
    return isMissing ? { ...edge, problem: `the template of ${selection.to} has no container port named ${targetPort}` } : edge;
  });
}

/** Ingresses and Gateways to the workloads that serve them. */
export function controllerEdges(inventory: Inventory): Edge[] {
  const common = { type: 'route', when: 'run', anyOf: 'controller' } as const;
  const ingresses = objectsOfKind(inventory, 'Ingress');
  const controllers = ingresses.length > 0 ? ingressControllersOf(inventory) : [];
  const ofIngresses = ingresses.flatMap(({ id }) =>
    controllers.map(
      (one): Edge => ({
        from: id,
        to: workloadId(one),
        ...common,
        basis: 'inferred',
        via: 'image of an ingress controller',
        place: placeOf(one, 'images'),
      }),
    ),
  );
  const ofGateways = inventory.workloads.flatMap((workload): Edge[] => {
    const gateway = workload.labels?.[GATEWAY_LABEL];
    if (gateway === undefined) return [];
    const from = entityId('Gateway', workload.namespace ?? 'default', gateway);
    return [
      { from, to: workloadId(workload), ...common, basis: 'stated', via: `label ${GATEWAY_LABEL}`, place: placeOf(workload, 'labels') },
    ];
  });
  return [...ofIngresses, ...ofGateways];
}
