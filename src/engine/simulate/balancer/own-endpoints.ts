/** The clients that reach the API by another way than the nodes' load balancer. Each gets a path of its own. */
import { runsAs } from '../../../kubernetes/balancers/vendors.js';
import { splitEndpoint } from '../../../kubernetes/dependencies/address-index.js';
import { type ApiEndpoint, apiEndpointsOf, JOINING_NODE } from '../../../kubernetes/dependencies/api-endpoints.js';
import { nameOfEntity, workloadId } from '../../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../../model/edge.js';
import { cniAgentsOf } from '../../../kubernetes/dependencies/extractors/cni.js';
import { hostKey } from '../../../kubernetes/dependencies/ip-range.js';
import { workloadsById } from '../../../kubernetes/dependencies/objects.js';
import { applySet } from '../../../model/configure.js';
import { endpointNode } from '../../../kubernetes/api-endpoint.js';
import { sumOf } from '../../../model/collections.js';
import { countOf, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import { namesOfPart, partNamed } from '../../../model/node-set.js';
import { type Place, placeOf } from '../../../model/place.js';
import { actionsOf, type Plan } from '../../../model/plan.js';
import { qualifiedName } from '../../../model/resource.js';
import type { Cause } from '../../../model/timeline.js';
import type { VirtualIp } from '../../../model/virtual-ip.js';
import type { NodeClass, Population } from '../nodes/population.js';
import { directVirtualIpAt, directVirtualIpsOf } from './direct-virtual-ips.js';

/** What answers at an endpoint: one node's API server, that of a virtual IP's holder, or any API server. */
export type EndpointTarget =
  | { readonly kind: 'node'; readonly node: string }
  | { readonly kind: 'virtual-ip'; readonly virtualIp: VirtualIp }
  | { readonly kind: 'any' };

export interface OwnEndpoint {
  /** The name of its path. It stays the same if a step changes the address. */
  readonly name: string;
  /** `unknown` stands for the clients of a virtual IP that the input does not show. */
  readonly role: 'kubelet' | 'kube-proxy' | 'kubectl' | 'join' | 'balancer' | 'cni' | 'workload' | 'pods' | 'nodes' | 'unknown';
  /** The client as messages name it. */
  readonly client: string;
  /** Undefined: all nodes without an endpoint of their own. */
  readonly nodes?: readonly string[];
  readonly host: string;
  readonly target: EndpointTarget;
  /** The client uses the common endpoint for now, so `host`, `via` and `place` are those of another time. */
  readonly isShared?: true;
  /** The field that holds the address. */
  readonly via: string;
  readonly place: Place;
}

/** kube-controller-manager and kube-scheduler are left out: their kubeconfigs do not say which node they are from. */
const COMPONENTS: Readonly<Record<EntityId, Pick<OwnEndpoint, 'role' | 'client'>>> = {
  'Component kubelet': { role: 'kubelet', client: 'the kubelet' },
  'Component kube-proxy': { role: 'kube-proxy', client: 'kube-proxy' },
  'Component kubectl': { role: 'kubectl', client: 'kubectl' },
  [JOINING_NODE]: { role: 'join', client: 'a joining node' },
};

export const ownEndpointsOf = memoize((inventory: Inventory): readonly OwnEndpoint[] => {
  const found = new Map<string, OwnEndpoint>();
  for (const endpoint of apiEndpointsOf(inventory)) {
    const own = ownEndpointOf(inventory, endpoint);
    if (own && !found.has(own.name)) found.set(own.name, own);
  }
  for (const virtualIp of directVirtualIpsOf(inventory)) {
    const { address: host, instances } = virtualIp;
    if (isSharedAddress(inventory, host)) continue;
    const [name, place] = [`the virtual IP ${host}`, placeOf(instances[0]!)];
    const target = { kind: 'virtual-ip', virtualIp } as const;
    found.set(name, { name, role: 'unknown', client: `clients of ${host}`, host, target, via: 'virtual_ipaddress', place });
  }
  return [...found.values()];
});

/** The clients that have an endpoint of their own at some point of the plan. They use their own path throughout. */
export function plannedEndpointsOf(inventory: Inventory, plan: Plan): readonly OwnEndpoint[] {
  const found = new Map(ownEndpointsOf(inventory).map((own) => [own.name, own]));
  let current = inventory;
  for (const { set, at } of actionsOf(plan.steps)) {
    if (!set || !Object.keys(set).some((path) => /^\/?(?:apiClients|controlPlane\/endpoint)/.test(path))) continue;
    current = applySet(current, set, at).inventory;
    for (const own of ownEndpointsOf(current)) if (!found.has(own.name)) found.set(own.name, own);
  }
  return [...found.values()];
}

function ownEndpointOf(inventory: Inventory, endpoint: ApiEndpoint): OwnEndpoint | undefined {
  const { host, via, place, basis } = endpoint;
  if (basis === 'inferred' || isSharedAddress(inventory, host)) return undefined;
  const target = targetOf(inventory, endpoint);
  const who = target && (COMPONENTS[endpoint.client] ?? workloadClient(inventory, endpoint, target));
  if (!who) return undefined;
  const nodes = endpoint.nodes?.flatMap((name) => namesOfPart(partNamed(inventory, name)));
  // kubectl cannot run on a node that is down.
  if (who.role === 'kubectl' && target.kind === 'node' && nodes?.every((node) => node === target.node)) return undefined;
  const detail = endpoint.nodes ? ` on ${endpoint.nodes.join(', ')}` : who.role === 'join' ? ` (${via})` : '';
  return { name: `the API endpoint of ${who.client}${detail}`, ...who, ...(nodes && { nodes }), host, target, via, place };
}

const isSharedAddress = ({ loadBalancers }: Inventory, host: string): boolean =>
  loadBalancers.some(
    ({ fronts, address }) => fronts === 'kube-apiserver' && address && hostKey(splitEndpoint(address).host) === hostKey(host),
  );

function targetOf(inventory: Inventory, { path, host }: ApiEndpoint): EndpointTarget | undefined {
  const shared = endpointNode(inventory);
  if (path.kind === 'node')
    return isControlPlane(path.node) && path.node.name !== shared?.name ? { kind: 'node', node: path.node.name } : undefined;
  const virtualIp = directVirtualIpAt(inventory, host);
  if (virtualIp) return { kind: 'virtual-ip', virtualIp };
  // A local proxy or a load balancer does not depend on the node whose address the kubelets use.
  return shared && hasSeveralServers(inventory) ? { kind: 'any' } : undefined;
}

const hasSeveralServers = memoize(({ nodes }: Inventory): boolean => sumOf(nodes.filter(isControlPlane), countOf) > 1);

/** Undefined if nothing of the client runs while its endpoint is down. */
function workloadClient(
  inventory: Inventory,
  { client, when }: ApiEndpoint,
  target: EndpointTarget,
): Pick<OwnEndpoint, 'role' | 'client'> | undefined {
  const entity = nameOfEntity(client);
  if (when !== 'run' || entity.kind === 'Component') return undefined;
  const workload = workloadsById(inventory).get(client);
  const nodes = workload?.pods?.map(({ node }) => node) ?? [inventory.objects?.get(client)?.node];
  const stopsWithIt = target.kind === 'node' && nodes.length > 0 && nodes.every((node) => node === target.node);
  if (workload?.replicas === 0 || (stopsWithIt && (workload === undefined || workload.kind === 'DaemonSet'))) return undefined;
  const isAgent = cniAgentsOf(inventory).some((agent) => workloadId(agent) === client);
  const holdsAddress = inventory.loadBalancers.some(({ vendor }) => runsAs(vendor) === 'pod' && workload?.name.includes(vendor!));
  const role = isAgent ? 'cni' : holdsAddress ? 'balancer' : 'workload';
  return { role, client: workload ? qualifiedName(workload) : client };
}

/** The path of a node class's kubelet or kube-proxy, if it has its own. Without kube-proxy, the CNI agent writes the Service rules. */
export function ownPathOf({ inventory, endpoints: all }: Population, { host, example }: NodeClass, component: string): string | undefined {
  if (all.length === 0 || !hasSeveralServers(inventory)) return undefined;
  const role = component === 'kube-proxy' && example.kubeProxyMode === 'none' ? 'cni' : component;
  const own = all.filter((one) => one.role === role);
  const forNode = own.find(({ nodes }) => host !== undefined && nodes?.includes(host));
  const usesShared = inventory.apiClients?.some(({ name, nodes }) => name === role && nodes?.includes(host ?? example.name));
  return (forNode ?? (usesShared ? undefined : own.find(({ nodes }) => nodes === undefined)))?.name;
}

/** Whether the endpoint can be down while the common one is not. */
export const isSeparate = (own: OwnEndpoint | undefined): own is OwnEndpoint =>
  own !== undefined && !own.isShared && own.target.kind !== 'any';

export const ENDPOINT_HAZARD = 'outage/client-disconnected';

/** The link of a cause chain that shows where a client's endpoint is set. */
export const endpointCause = ({ client, nodes, host, target, via, place }: OwnEndpoint, at: number, consequence: string): Cause => ({
  at,
  code: 'own-endpoint',
  event: `${client}${nodes ? ` on ${firstOf(nodes, 3)}` : ''} reaches the API only at ${host}${target.kind === 'node' && target.node !== host ? `, the address of ${target.node}` : ''} (${via})${consequence}`,
  label: target.kind === 'node' ? `leads only to ${target.node}` : `leads only to the holder of ${host}`,
  place,
  hazard: ENDPOINT_HAZARD,
});
