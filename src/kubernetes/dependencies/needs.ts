/** Declared dependencies and addresses, resolved to the nodes and pods that provide them and the workloads that use them. */
import { findNode, type Inventory, type Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { resolveAddress } from './address-index.js';
import { runtimeEdgesTo } from './dependents.js';
import type { Edge } from '../../model/edge.js';
import { nameOfEntity, workloadId } from './entity.js';
import { type EntityId } from '../../model/edge.js';
import { edgesOf } from './graph.js';
import { servicesById, workloadsById } from './objects.js';
import { backendsOf } from './selected-pods.js';
import { externalServersOf } from './servers.js';

/** A node or another host, or the pods of a workload: all of them, or those with these names. */
export type Provider = { readonly node: string } | { readonly workload: Workload; readonly pods: readonly string[] | undefined };

export interface ResolvedNeed {
  /** The node, workload or Service. Of several alternatives, the first. */
  readonly target: EntityId;
  readonly edge: Edge;
  /** One of them is enough. */
  readonly providers: readonly Provider[];
  /** Empty if the edge is declared on something without pods, such as a Service. */
  readonly users: readonly Workload[];
}

const holdersOfTarget = (inventory: Inventory, to: EntityId): EntityId[] =>
  to.startsWith('Address ') ? resolveAddress(inventory, nameOfEntity(to).name).edges.map((edge) => edge.to) : [to];

function providersOf(inventory: Inventory, id: EntityId, only: readonly string[] | undefined): Provider[] {
  const { kind, name } = nameOfEntity(id);
  if (kind === 'Node') return findNode(inventory, name) ? [{ node: name }] : [];
  const workload = workloadsById(inventory).get(id);
  if (workload) return [{ workload, pods: undefined }];
  const service = servicesById(inventory).get(id);
  return (service ? backendsOf(inventory, service) : []).flatMap((backend): Provider[] => {
    const pods = backend.pods?.map((pod) => pod.name).filter((pod) => only?.includes(pod) ?? true);
    if (pods?.length === 0) return [];
    return [{ workload: backend.workload, pods: pods?.length === backend.workload.pods?.length ? undefined : pods }];
  });
}

/** A volume is used by the workloads that mount its claim. */
function usersOf(inventory: Inventory, id: EntityId): Workload[] {
  const workload = workloadsById(inventory).get(id);
  if (workload) return [workload];
  if (!id.startsWith('PersistentVolume')) return [];
  const edges = runtimeEdgesTo(inventory, id).filter(({ type }) => type === 'storage');
  return [...new Set(edges.flatMap(({ from }) => usersOf(inventory, from)))];
}

/** A value does not show that a pod waits for the address in it. The loss of a whole Service is an outage of its own. */
const isSimulated = ({ from, to, when, basis, problem, toPods }: Edge): boolean =>
  !from.startsWith('Address ') && !problem && (when === 'run' ? !to.startsWith('Service ') || toPods !== undefined : basis === 'stated');

/** Addresses with one port in the settings of one object are taken to be a list of equivalent servers. */
const alternativesKey = ({ from, to, when, basis, port }: Edge): string =>
  `${from} ${when} ${basis} ${basis === 'inferred' && to.startsWith('Address ') ? port : to}`;

function resolve(inventory: Inventory, edges: readonly Edge[]): ResolvedNeed[] {
  const edge = edges[0]!;
  const targets = [...new Set(edges.flatMap(({ to }) => holdersOfTarget(inventory, to)))];
  const pods = edge.toPods && edges.flatMap(({ toPods = [] }) => toPods);
  const each = targets.map((id) => providersOf(inventory, id, pods));
  if (each.length === 0 || each.some(({ length }) => length === 0)) return [];
  const providers = each.flat();
  const isWholeService = targets[0]!.startsWith('Service ') && (!pods || providers.every((one) => 'workload' in one && !one.pods));
  const isOwn = providers.some((one) => 'workload' in one && workloadId(one.workload) === edge.from);
  if (isOwn || (edge.when === 'run' && isWholeService)) return [];
  const users = usersOf(inventory, edge.from);
  return users.length > 0 || edge.type === 'declared' || edge.from.startsWith('HostMount ')
    ? [{ target: targets[0]!, edge, providers, users }]
    : [];
}

/** The needs whose providers the simulation watches. */
export const needsOf = memoize((inventory: Inventory): readonly ResolvedNeed[] => {
  const edges = [...edgesOf(inventory, 'declared'), ...edgesOf(inventory, 'addresses')].filter(isSimulated);
  return [...Map.groupBy(edges, alternativesKey).values()].flatMap((group) => resolve(inventory, group));
});

/** The needs of one server outside the cluster. A volume that no workload mounts needs nothing. */
export const needsOfServer = (inventory: Inventory, server: string): ResolvedNeed[] =>
  (externalServersOf(inventory).get(server) ?? []).flatMap((edge) => {
    const users = usersOf(inventory, edge.from);
    const isUnused = users.length === 0 && edge.from.startsWith('PersistentVolume') && edge.type !== 'declared';
    return isUnused ? [] : { target: edge.to, edge, providers: [{ node: server }], users };
  });
