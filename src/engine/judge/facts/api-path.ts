import { endpointHost } from '../../../kubernetes/api-endpoint.js';
import { findNode, type Inventory, isControlPlane, type LoadBalancer, type Member, type Node } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { namesOfPart } from '../../../model/node-set.js';
import { memoize } from '../../../model/memoize.js';
import { ofBatch } from './targets.js';
import { controlPlaneSize } from './control-plane.js';

/** How nodes reach the API server. */
export interface ApiPath {
  /** The balancers in front of kube-apiserver. */
  readonly balancers: readonly LoadBalancer[];
  /** True if no balancer is involved: the endpoint is a node's own, or the only control-plane node has no balancer. */
  readonly direct: boolean;
}

const balancersUsedBy = memoize((nodes: readonly Node[]) => new Set(nodes.flatMap(({ loadBalancer }) => loadBalancer ?? [])));

/** The path is unknown if there are no `balancers` and `direct` is false. */
export const apiPath = memoize((inventory: Inventory): ApiPath => {
  const named = balancersUsedBy(inventory.nodes);
  const balancers = inventory.loadBalancers.filter(
    ({ name, fronts }) => fronts === 'kube-apiserver' || (fronts === undefined && named.has(name)),
  );
  if (balancers.length > 0) return { balancers, direct: false };
  const host = endpointHost(inventory);
  const own = host !== undefined && inventory.nodes.some(({ name, internalIP }) => name === host || internalIP === host);
  const controlPlaneNodes = controlPlaneSize(inventory);
  return { balancers, direct: own || (controlPlaneNodes === 1 && inventory.loadBalancers.length === 0) };
});

/** The fact to request if the API path is unknown: which balancer a node uses, what a balancer fronts, or the balancers themselves. */
export function missingPath(
  inventory: Inventory,
  { balancers }: ApiPath,
): { readonly fact: string; readonly of?: string; readonly place: Place } {
  if (balancers.length > 1) return { fact: 'loadBalancer', place: placeOf(inventory, 'nodes') };
  const open = inventory.loadBalancers.find(({ fronts }) => fronts === undefined);
  return open
    ? { fact: 'fronts', of: open.name, place: placeOf(open, 'fronts') }
    : { fact: 'loadBalancers', place: placeOf(inventory, 'loadBalancers') };
}

/** The name of the balancer that a node uses. Empty for a direct connection, undefined if unknown. */
export function balancerOf(path: ApiPath, node: Node): string | undefined {
  if (node.loadBalancer !== undefined) return node.loadBalancer;
  if (path.balancers.length === 1) return path.balancers[0]!.name;
  return path.direct ? '' : undefined;
}

/** The node behind a pool member. Undefined if neither its name nor its address matches a node. */
export function nodeOfMember(inventory: Inventory, member: Member): string | undefined {
  if (member.node !== undefined) return member.node;
  if (member.name !== undefined && findNode(inventory, member.name)) return member.name;
  return member.address === undefined ? undefined : inventory.nodes.find(({ internalIP }) => internalIP === member.address)?.name;
}

/** The API balancer of each node that is a pool member. These nodes serve the API, whatever their labels. */
export function membersOf(inventory: Inventory, balancers: readonly LoadBalancer[]): ReadonlyMap<string, LoadBalancer> {
  const members = new Map<string, LoadBalancer>();
  for (const balancer of balancers) {
    for (const member of balancer.members ?? []) {
      const name = nodeOfMember(inventory, member);
      if (name !== undefined && !members.has(name)) members.set(name, balancer);
    }
  }
  return members;
}

/** Whether the named node serves the API. Undefined if the node is not listed or no API server is known. */
export const apiServers = memoize((inventory: Inventory): ((name: string) => boolean | undefined) => {
  const members = membersOf(inventory, apiPath(inventory).balancers);
  const anyKnown = members.size > 0 || inventory.nodes.some(isControlPlane);
  return (name) => {
    const node = findNode(inventory, name);
    if (members.has(name) || (node && isControlPlane(node))) return true;
    return node && anyKnown ? false : undefined;
  };
});

/** The API servers among the nodes of an execution. Large node groups are truncated. */
export const serversOf = ofBatch((parts, inventory) => parts.flatMap(namesOfPart).filter((name) => apiServers(inventory)(name) === true));
