/** The start edges of the graph, in the form that the simulation waits on. */
import { type Inventory, type Workload, workloadPath } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { interceptsPodCreation } from '../webhooks.js';
import type { Edge } from '../../model/edge.js';
import { DNS, workloadId } from './entity.js';
import { type EntityId } from '../../model/edge.js';
import { cniAgentsOf } from './extractors/cni.js';
import { edgesOf } from './graph.js';
import { workloadsById } from './objects.js';
import { DNS_KEY, type StartDependency, workloadKey } from './start-dependency.js';

/**
 * Converts edges with a `need`. Each leads to a provider, or to an entity such as a registry that needs one provider from each of its
 * groups.
 */
export const startDependenciesOf = memoize((inventory: Inventory): readonly StartDependency[] => {
  const edges = (['registries', 'cni', 'csi'] as const).flatMap((name) => edgesOf(inventory, name));
  const keyOf = (id: EntityId): string => (id === DNS ? DNS_KEY : workloadKey(inventory, workloadsById(inventory).get(id)!));
  const parts = Map.groupBy(
    edges.filter(({ need }) => !need),
    ({ from }) => from,
  );
  const needed = Map.groupBy(
    edges.filter(({ need }) => need),
    ({ to }) => to,
  );
  return [...needed].flatMap(([id, users]) => {
    const dependents = new Map(users.map(({ from, need }) => [keyOf(from), need!]));
    const providing: readonly Edge[] = parts.get(id) ?? [users[0]!];
    return [...Map.groupBy(providing, ({ via }) => via)].map(([name, group]) => ({
      name,
      place: group[0]!.place,
      providers: group.map(({ to }) => keyOf(to)),
      dependents,
    }));
  });
});

/** The CNI agents that can be part of a loop. Their pods have to be simulated on every node, unlike those of other DaemonSets. */
export const loopingAgentsOf = memoize((inventory: Inventory): readonly string[] => {
  const agents = cniAgentsOf(inventory);
  if (agents.length === 0) return [];
  const controllers = edgesOf(inventory, 'cni').map(({ to }) => to);
  const pullsFromCluster = (id: EntityId): boolean => edgesOf(inventory, 'registries').some(({ from }) => from === id);
  const needsWebhook = ({ namespace = 'default', labels }: Workload): boolean =>
    inventory.webhooks.some(
      (webhook) =>
        webhook.service && webhook.failurePolicy !== 'Ignore' && interceptsPodCreation(inventory, webhook, namespace, labels).likely,
    );
  return agents.filter((agent) => needsWebhook(agent) || [workloadId(agent), ...controllers].some(pullsFromCluster)).map(workloadPath);
});

/** The workloads that a reduced run needs in order to find a loop. */
export const dependencyWorkloads = (inventory: Inventory): string[] => [
  ...startDependenciesOf(inventory).flatMap(({ providers }) => providers),
  ...loopingAgentsOf(inventory),
];
