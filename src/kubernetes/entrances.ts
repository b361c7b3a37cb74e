/** Where requests from outside enter the cluster: at a port of some nodes, usually behind a load balancer. See docs/reference/requests.md. */
import {
  findNode,
  type Inventory,
  isControlPlane,
  type LoadBalancer,
  type Member,
  namesOfNode,
  type Service,
  type Workload,
} from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { qualifiedName } from '../model/resource.js';
import { balancerTraitsOf } from './balancers/vendors.js';
import { serviceId, workloadId } from './dependencies/entity.js';
import { ingressControllersOf } from './dependencies/extractors/selection.js';
import { hasClientHostPort } from './dependencies/port-use.js';
import { backendsOf } from './dependencies/selected-pods.js';

/** A load balancer whose members are nodes. */
export interface NodeBalancer {
  /** Each member has the name of one node. */
  readonly balancer: LoadBalancer;
  /** The members that are enabled and have a weight. Empty if the input does not list them. */
  readonly nodes: readonly string[];
}

/** Such a load balancer that does not front the API. */
export interface Entrance extends NodeBalancer {
  /** What answers at the members' port: a Service or a workload as namespace/name, or else the load balancer itself. */
  readonly target: string;
  /** The members in use that match no node. They may be other servers, or nodes that no longer exist. */
  readonly unknownMembers: readonly Member[];
  readonly service: Service | undefined;
  /** A member serves only with a pod of these workloads. Empty if the node forwards to any pod, or if the port is unknown. */
  readonly localWorkloads: readonly Workload[];
}

const HTTP = 80;
export const HTTPS = 443;
/** The default of `--service-node-port-range`. */
export const NODE_PORTS = [30_000, 32_767] as const;

export const isNodePort = (port = 0): boolean => port >= NODE_PORTS[0] && port <= NODE_PORTS[1];

/** Whether a port of a node is for requests from outside, and not for a component of the control plane. */
export const isIngressPort = (port: number | undefined): boolean => port === HTTP || isNodePort(port);

/** The Service that a load balancer names, or else the one with a node port among the ports of its members. */
export const serviceBehind = (
  { services, objects }: Inventory,
  { fronts = '' }: LoadBalancer,
  ports: ReadonlySet<number | undefined>,
): Service | undefined =>
  services.find((one) => [qualifiedName(one), one.name].includes(fronts)) ??
  services.find((one) => objects?.get(serviceId(one))?.ports?.some(({ nodePort }) => ports.has(nodePort)));

/** Whether neither a member nor its node is disabled or forced offline. */
export const isEnabled = ({ state = 'enabled', nodeState = 'enabled' }: Member): boolean => state === 'enabled' && nodeState === 'enabled';

/** Whether the configuration lets a member take connections. */
export const isInUse = (member: Member): boolean => isEnabled(member) && member.weight !== 0;

/** A member of an inventory may name a group of nodes. */
function membersOnNodes(inventory: Inventory, { members = [] }: LoadBalancer): Member[] {
  return members.flatMap((member) => {
    const node = member.node === undefined ? undefined : findNode(inventory, member.node);
    return !node ? [] : node.name === member.node ? namesOfNode(node).map((name) => ({ ...member, node: name })) : member;
  });
}

export function nodeBalancerOf(inventory: Inventory, balancer: LoadBalancer): NodeBalancer {
  const members = membersOnNodes(inventory, balancer);
  return { balancer: { ...balancer, members }, nodes: [...new Set(members.filter(isInUse).map(({ node }) => node!))] };
}

/** The target of an outage behind a load balancer whose Service is unknown. */
export const balancerTarget = (name: string): string => `load balancer ${name}`;

function entranceOf(inventory: Inventory, balancer: LoadBalancer): Entrance | undefined {
  const { workloads } = inventory;
  const onNodes = nodeBalancerOf(inventory, balancer);
  const [members, nodes] = [onNodes.balancer.members!, new Set<string | undefined>(onNodes.nodes)];
  const ports = new Set<number | undefined>(members.flatMap(({ port }) => port ?? balancer.port ?? []));
  const service = serviceBehind(inventory, balancer, ports);
  const isLocal = service?.externalTrafficPolicy === 'Local';
  const atHostPort = workloads.filter(
    ({ hostPorts, pods, kind }) =>
      kind !== 'Pod' && hostPorts?.some(({ hostPort }) => ports.has(hostPort)) && pods?.some(({ node }) => nodes.has(node)),
  );
  const localWorkloads = isLocal ? backendsOf(inventory, service).map(({ workload }) => workload) : atHostPort;
  const behind = service ?? atHostPort[0];
  // Control-plane nodes also have pools for etcd and for the supervisor of a distribution, whose clients are no users.
  const isOfControlPlane =
    !behind && ![...ports].some(isIngressPort) && members.every(({ node }) => isControlPlane(findNode(inventory, node!)!));
  if (balancer.members === undefined ? !isLocal : nodes.size === 0 || isOfControlPlane) return undefined;
  const target = behind ? qualifiedName(behind) : balancerTarget(balancer.name);
  const unknownMembers = (balancer.members ?? []).filter((member) => isInUse(member) && !findNode(inventory, member.node ?? ''));
  return { ...onNodes, target, unknownMembers, service, localWorkloads };
}

export const entrancesOf = memoize((inventory: Inventory): readonly Entrance[] =>
  inventory.loadBalancers.flatMap((one) =>
    one.fronts === 'kube-apiserver' || !balancerTraitsOf(one).spreads ? [] : (entranceOf(inventory, one) ?? []),
  ),
);

/** Whether one of the nodes is a member that its configuration keeps out of use, and that no step may therefore enable. */
export const hasUnusedMember = ({ balancer }: NodeBalancer, nodes: readonly string[]): boolean =>
  balancer.members!.some((member) => !isInUse(member) && nodes.includes(member.node!));

/** The DaemonSets that take requests from outside at a host port, where no load balancer of the input leads to them. */
export const unbalancedDaemonSets = memoize((inventory: Inventory): readonly Workload[] => {
  const balanced = new Set(entrancesOf(inventory).flatMap(({ localWorkloads }) => localWorkloads));
  const workloads = inventory.workloads.filter((one) => one.kind === 'DaemonSet' && !balanced.has(one));
  const controllers = ingressControllersOf({ workloads });
  return workloads.filter((workload) => {
    const isOnHostNetwork = inventory.objects?.get(workloadId(workload))?.hostNetwork === true;
    if (controllers.includes(workload)) return isOnHostNetwork || hasClientHostPort(inventory, workload);
    // An agent on the host network may use port 80 of an address that only its own node reaches.
    return workload.hostPorts?.some(({ hostPort }) => hostPort === HTTPS || (hostPort === HTTP && !isOnHostNetwork));
  });
});

/** The workloads whose pods decide whether a request from outside is answered at a node. */
export const entranceWorkloads = (inventory: Inventory): Workload[] => [
  ...entrancesOf(inventory).flatMap(({ localWorkloads }) => localWorkloads),
  ...unbalancedDaemonSets(inventory),
];

/** The workloads at a host port whose pods a drain replaces. A host port reaches a new pod whether or not the pod is Ready. */
export const replacedAtHostPort = ({ service, localWorkloads }: Entrance): Workload[] =>
  service?.externalTrafficPolicy === 'Local' ? [] : localWorkloads.filter(({ kind }) => kind !== 'DaemonSet');
