/** Look-ups that several extractors share. */
import { type ClusterObject, placeBelow, type Port } from '../../model/cluster-object.js';
import type { Inventory, Service, Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import type { Edge, EdgeType } from '../../model/edge.js';
import { serviceId, workloadId } from './entity.js';
import { type EntityId } from '../../model/edge.js';

export const workloadsById = memoize(
  ({ workloads }: Inventory): ReadonlyMap<EntityId, Workload> => new Map(workloads.map((workload) => [workloadId(workload), workload])),
);

export const servicesById = memoize(
  ({ services }: Inventory): ReadonlyMap<EntityId, Service> => new Map(services.map((service) => [serviceId(service), service])),
);

const byKind = memoize((objects: NonNullable<Inventory['objects']>) => Map.groupBy(objects.values(), ({ kind }) => kind));

export const objectsOfKind = ({ objects }: Inventory, kind: string): readonly ClusterObject[] =>
  (objects && byKind(objects).get(kind)) ?? [];

/** The port of a Service with this number or name. `null` if the Service is known not to have it. */
export function servicePort({ objects }: Inventory, service: EntityId, port: number | string | undefined): Port | null | undefined {
  const ports = objects?.get(service)?.ports;
  if (!ports?.length || port === undefined) return undefined;
  return ports.find((one) => one.port === port || one.name === port) ?? null;
}

/** A headless Service resolves to its pods, which can be reached on any port. */
export function portProblem(inventory: Inventory, service: EntityId, port: number | string | undefined): Pick<Edge, 'problem'> {
  if (servicePort(inventory, service, port) !== null || servicesById(inventory).get(service)?.clusterIP === 'None') return {};
  return { problem: `${service} has no port ${port}` };
}

/** The edges of the fields that name another object. */
export function referenceEdges(inventory: Inventory, types: readonly EdgeType[]): Edge[] {
  const edges: Edge[] = [];
  for (const object of inventory.objects?.values() ?? [])
    for (const reference of object.references) {
      if (!types.includes(reference.type)) continue;
      const { target, pointer, reverse, inferred, key: _, ...rest } = reference;
      const [from, to] = reverse ? [target, object.id] : [object.id, target];
      const basis = inferred ? 'inferred' : 'stated';
      edges.push({ from, to, ...rest, basis, place: placeBelow(object, pointer), ...portProblem(inventory, to, rest.port) });
    }
  return edges;
}
