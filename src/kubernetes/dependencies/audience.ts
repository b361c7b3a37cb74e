/** Who uses a Service, as far as the input shows. A Service counts as unused by users only on evidence, never for lack of it. */
import { type Audience, feltRank } from '../../model/impacts/audience.js';
import type { Inventory, Service, Workload } from '../../model/inventory.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { holdsData } from '../pod-data.js';
import { dependentsOf, entryPointRank } from './dependents.js';
import { entityId, workloadId } from './entity.js';
import { type EntityId } from '../../model/edge.js';
import { edgesOf } from './graph.js';
import { referenceEdges, servicesById } from './objects.js';
import { hasClientHostPort } from './port-use.js';
import { type Backend, backendsOf, servicesSelecting } from './selected-pods.js';
import { audienceByPurpose } from './service-purpose.js';
import { dataLossOf } from '../software/data-loss.js';

const webhooksByService = memoize(({ webhooks }: Inventory) => Map.groupBy(webhooks, ({ service }) => `Service ${service}`));

/** Includes the needs that `dependentsOf` does not follow: optional ones, and those to start or stop. */
const usesByTarget = memoize((inventory: Inventory) => {
  const edges = [
    ...edgesOf(inventory, 'addresses'),
    ...edgesOf(inventory, 'declared'),
    ...referenceEdges(inventory, ['route', 'api-extension']),
  ];
  return Map.groupBy(
    edges.filter(({ anyOf }) => anyOf === undefined),
    ({ to }) => to,
  );
});

/** The entities that are known to lead to no entry point, so that no search passes them twice. */
const deadEndsOf = memoize((_inventory: Inventory) => new Set<EntityId>());

/** The audience that the graph shows. What a workload needs of its own Service does not count. */
function knownAudience(inventory: Inventory, id: EntityId, backends: readonly Backend[]): Audience | undefined {
  const own = new Set(backends.map(({ workload }) => workloadId(workload)));
  const deadEnds = deadEndsOf(inventory);
  const webhooks = webhooksByService(inventory).get(id) ?? [];
  let isExternal = webhooks.some(({ failurePolicy }) => failurePolicy !== 'Ignore');
  let isUsed = webhooks.length > 0 || (usesByTarget(inventory).get(id) ?? []).some(({ from }) => !own.has(from));
  let isComplete = true;
  const reached = dependentsOf(inventory, [id], ({ from }) => {
    if (own.has(from)) return (isComplete = false);
    isUsed = true;
    isExternal ||= entryPointRank(inventory, from) !== undefined;
    return !isExternal && !deadEnds.has(from);
  });
  if (isExternal) return 'external';
  if (isComplete) for (const dependent of reached) deadEnds.add(dependent.id);
  return isUsed ? 'dependents' : undefined;
}

function audienceOf(inventory: Inventory, id: EntityId, service: Service): Audience {
  if (entryPointRank(inventory, id) !== undefined || service.externalIPs?.length) return 'external';
  const backends = backendsOf(inventory, service);
  if (backends.some(({ workload }) => hasClientHostPort(inventory, workload))) return 'external';
  return knownAudience(inventory, id, backends) ?? audienceByPurpose(inventory, service, backends);
}

/** `name` is namespace/name. Undefined if the input has no such Service. */
export const serviceAudience = memoizePerKey((inventory: Inventory, name: string): Audience | undefined => {
  const id = entityId('Service', name.includes('/') ? undefined : 'default', name);
  const service = servicesById(inventory).get(id);
  return service && audienceOf(inventory, id, service);
});

/** How widely the outage of a workload is felt, as `feltRank`. Without a Service, its users are unknown. */
export function workloadRank(inventory: Inventory, workload: Workload): number {
  if (dataLossOf(inventory, workload).answer === 'yes') return feltRank([{ kind: 'irreversible-loss' }]);
  const audiences = servicesSelecting(inventory, workload).map(
    ({ namespace = 'default', name }) => serviceAudience(inventory, `${namespace}/${name}`) ?? 'internal',
  );
  const own: readonly Audience[] = audiences.length > 0 ? audiences : [holdsData(workload) ? 'dependents' : 'internal'];
  return feltRank(own.map((audience) => ({ kind: 'service-unreachable', audience })));
}
