/** What relies at run time on something that is down. It follows only the edges that it reaches, and never builds the whole graph. */
import { type Inventory, isDns, type Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { placeOf } from '../../model/place.js';
import type { Edge } from '../../model/edge.js';
import { nameOfEntity, serviceId, workloadId } from './entity.js';
import { type EntityId } from '../../model/edge.js';
import { claimEdges } from './extractors/pod-references.js';
import { controllerEdges } from './extractors/selection.js';
import { edgesOf } from './graph.js';
import { referenceEdges, servicesById, workloadsById } from './objects.js';
import { backendsOf, servicesSelecting, workloadsIn } from './selected-pods.js';
import { customRouteKinds } from '../custom-routes.js';

export interface Dependent {
  readonly id: EntityId;
  /** From what is down to the dependent. */
  readonly path: readonly Edge[];
}

const groupOf = ({ from, anyOf }: Edge): string => `${from} ${anyOf}`;

/** An edge with an alternative is left out, because the alternative may be up. */
const indexOf = memoize((inventory: Inventory): ReadonlyMap<EntityId, readonly Edge[]> => {
  const edges = [
    ...edgesOf(inventory, 'addresses'),
    ...edgesOf(inventory, 'declared'),
    ...referenceEdges(inventory, ['route', 'api-extension', 'storage']),
    ...controllerEdges(inventory),
  ].filter(({ when, optional, problem }) => (when === 'run' || when === 'request') && !optional && !problem);
  const groups = Map.groupBy(
    edges.filter(({ anyOf }) => anyOf !== undefined),
    groupOf,
  );
  return Map.groupBy(
    edges.filter((edge) => edge.anyOf === undefined || groups.get(groupOf(edge))!.every(({ to }) => to === edge.to)),
    ({ to }) => to,
  );
});

function selectionEdgesTo(inventory: Inventory, workload: Workload): Edge[] {
  const common = { to: workloadId(workload), type: 'selection', when: 'run', basis: 'stated', via: 'selector' } as const;
  return servicesSelecting(inventory, workload).map((service) => ({
    from: serviceId(service),
    ...common,
    place: placeOf(service, 'selector'),
  }));
}

/** The edges to an entity from what needs it while running, except those from Services to their pods. */
export function runtimeEdgesTo(inventory: Inventory, id: EntityId): readonly Edge[] {
  const known = indexOf(inventory).get(id) ?? [];
  if (!id.startsWith('PersistentVolumeClaim ')) return known;
  const ofPods = workloadsIn(inventory, nameOfEntity(id).namespace).flatMap(claimEdges);
  return [...known, ...ofPods.filter(({ to }) => to === id)];
}

const namespacesWithNeeded = memoize(
  (inventory: Inventory) =>
    new Set(inventory.workloads.flatMap((one) => (indexOf(inventory).has(workloadId(one)) ? (one.namespace ?? 'default') : []))),
);

/** The needed workloads that are down when these Services are, because they have no other pods than the endpoints. */
function workloadsDownWith(inventory: Inventory, roots: ReadonlySet<EntityId>): EntityId[] {
  return [...roots].flatMap((id) => {
    const service = servicesById(inventory).get(id);
    if (!service || !namespacesWithNeeded(inventory).has(service.namespace ?? 'default')) return [];
    const whole = backendsOf(inventory, service).filter(({ workload, pods }) => pods?.length === workload.pods?.length);
    return whole.map(({ workload }) => workloadId(workload));
  });
}

/**
 * Everything that relies on the roots, nearest first, and by stated edges where there are such. `follows` can end a path, for example at a
 * workload that does not run at the time.
 */
export function dependentsOf(inventory: Inventory, roots: readonly EntityId[], follows: (edge: Edge) => boolean): Dependent[] {
  if (indexOf(inventory).size === 0) return [];
  const down = new Set([...roots, ...workloadsDownWith(inventory, new Set(roots))]);
  const found = new Map([...down].map((id): [EntityId, Dependent] => [id, { id, path: [] }]));
  for (const includesInferred of [false, true])
    for (const { id, path } of found.values()) {
      const workload = path.length > 0 ? workloadsById(inventory).get(id) : undefined;
      for (const edge of [...runtimeEdgesTo(inventory, id), ...(workload ? selectionEdgesTo(inventory, workload) : [])])
        if (!found.has(edge.from) && (includesInferred || edge.basis === 'stated') && follows(edge))
          found.set(edge.from, { id: edge.from, path: [...path, edge] });
    }
  return [...found.values()].filter(({ path }) => path.length > 0);
}

/** What users reach, the most widely used first: the API, cluster DNS, routes, and Services that take external traffic. */
export function entryPointRank(inventory: Inventory, id: EntityId): number | undefined {
  const { kind } = nameOfEntity(id);
  if (kind === 'APIService' || kind === 'CustomResourceDefinition') return 0;
  const workload = workloadsById(inventory).get(id);
  if (workload && inventory.dns && isDns(workload, inventory.dns)) return 1;
  if (kind === 'Ingress' || kind === 'Gateway' || kind.endsWith('Route') || customRouteKinds().has(kind)) return 2;
  const type = servicesById(inventory).get(id)?.type;
  return type === 'LoadBalancer' || type === 'NodePort' ? 3 : undefined;
}
