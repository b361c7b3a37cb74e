/** Accounts for the members of load balancers and of etcd that match no node. The simulation never stops such a member. */
import { usesApiPort } from './balancers.js';
import { sumOf } from '../../../model/collections.js';
import { memoize } from '../../../model/memoize.js';
import { identified } from '../../../model/wording.js';
import { isLoopback } from '../../../kubernetes/dependencies/ip-range.js';
import { objectsOfKind } from '../../../kubernetes/dependencies/objects.js';
import { runsAs } from '../../../kubernetes/balancers/vendors.js';
import { holdersOf } from '../../../kubernetes/dependencies/address-index.js';
import { placeOf } from '../../../model/place.js';
import {
  countOf,
  etcdHost,
  type Inventory,
  isControlPlane,
  type LoadBalancer,
  type Member,
  namesOfNode,
  type Node,
} from '../../../model/inventory.js';
import { API_PATH, doubtOnNodes, type Outcome, type Unused } from '../../../model/doubt.js';
import { evidence, type Remarks, some } from '../../../model/remarks.js';
import { HTTPS, isIngressPort, isInUse, isNodePort, serviceBehind, unbalancedDaemonSets } from '../../../kubernetes/entrances.js';

/** Members that are not simulated as nodes. `isLikely` means that more than a common port ties their pool to the cluster. */
type Unmatched = Unused & { readonly isLikely?: boolean };

const labelOf = ({ address, name }: Member): string => address ?? name ?? 'without an address';

/** The entries with a node that is not among the members. */
function nodesBesides(nodes: readonly Node[], members: readonly { readonly node?: string }[]): string[] {
  const matched = new Set(members.map(({ node }) => node));
  return nodes.filter((node) => namesOfNode(node).some((name) => !matched.has(name))).map(({ name }) => name);
}

function remedyFor({ name }: LoadBalancer, member: Member | undefined): string {
  const address = member?.address === undefined ? '' : `address: ${JSON.stringify(member.address)}, `;
  return `list each member with its node in a ClusterInventory: loadBalancers: [{ name: ${JSON.stringify(name)}, members: [{ ${address}node: NODE }] }]`;
}

function reportApiMembers({ nodes }: Inventory, balancer: LoadBalancer, remarks: Remarks): void {
  const { name, members = [] } = balancer;
  const unmatched = members.filter(({ node }) => node === undefined);
  const servers = nodes.filter(isControlPlane);
  // The simulation then assumes one member for each control-plane node, and which is which makes no difference.
  const areInterchangeable =
    unmatched.length === members.length &&
    members.length === sumOf(servers, countOf) &&
    members.every((one) => isInUse(one) && !one.backup);
  if (areInterchangeable && !nodes.some(({ internalIP }) => internalIP)) return;
  const isComplete = servers.length > 0 && nodesBesides(servers, members).length === 0;
  for (const member of unmatched) {
    const text = `member ${labelOf(member)} of load balancer ${name} does not match the InternalIP of any node: the plan's effect on it is unknown`;
    remarks.add({
      rule: 'input/reference',
      severity: 'warning',
      key: `members of ${name}`,
      ...(isComplete ? { irrelevant: 'every API server is another member' } : { doubt: API_PATH }),
      message: identified(text, 'unmatched-member', labelOf(member), name),
      evidence: [evidence(placeOf(member, 'address'), 'matches nothing')],
      remediation: remedyFor(balancer, member),
    });
  }
}

const podAddresses = memoize(
  ({ workloads, services }: Inventory): ReadonlySet<string | undefined> =>
    new Set(
      [...workloads.flatMap(({ pods = [] }) => pods), ...services.flatMap(({ endpoints = [] }) => endpoints)].flatMap(({ ip }) => ip ?? []),
    ),
);

/** A member that is a pod, a Service or another load balancer does not stop with one node. */
function outcomeOfMember(inventory: Inventory, { node, address = '' }: Member): Outcome<string> {
  if (node !== undefined) return { used: node };
  const isKnown = isLoopback(address) || podAddresses(inventory).has(address) || holdersOf(inventory, address).length > 0;
  return isKnown ? { irrelevant: 'the address is not that of a node' } : { doubt: {} };
}

const hasNodeMember = ({ members = [] }: LoadBalancer): boolean => members.some(({ node }) => node !== undefined);

/** A shared load balancer also has the pools of other systems, so the ports decide whether the members may be nodes. */
function scopeOfPool(inventory: Inventory, balancer: LoadBalancer, unmatched: readonly Member[]): Unmatched {
  const { nodes, workloads, loadBalancers } = inventory;
  const ports = new Set<number | undefined>(unmatched.flatMap(({ port }) => port ?? balancer.port ?? []));
  const service = serviceBehind(inventory, balancer, ports);
  const listeners = workloads.filter(({ hostPorts }) => hostPorts?.some(({ hostPort }) => ports.has(hostPort)));
  const isLikely = service !== undefined || hasNodeMember(balancer);
  const showsPorts = objectsOfKind(inventory, 'Service').length > 0 && unbalancedDaemonSets(inventory).length === 0;
  const mayBeOfNodes = (port: number | undefined): boolean => isNodePort(port) || (!showsPorts && (isIngressPort(port) || port === HTTPS));
  const isPossible = ports.size === 0 || listeners.length > 0 || [...ports].some(mayBeOfNodes) || !loadBalancers.some(hasNodeMember);
  if (!isLikely && !isPossible) return { irrelevant: 'no node listens at the ports of the members' };
  const workers = nodes.filter((node) => !isControlPlane(node));
  const candidates = nodesBesides(isLikely || workers.length === 0 ? nodes : workers, balancer.members ?? []);
  const needsLocalPod = service?.externalTrafficPolicy === 'Local' || listeners.some(({ kind }) => kind !== 'DaemonSet');
  return { ...doubtOnNodes(candidates, needsLocalPod ? 'disruption' : 'stop'), isLikely };
}

function reportPool(inventory: Inventory, balancer: LoadBalancer, remarks: Remarks): void {
  const { name, members, pool, fronts, hosts } = balancer;
  const unmatched = (members ?? []).filter((member) => isInUse(member) && 'doubt' in outcomeOfMember(inventory, member));
  const lacksMembers =
    members === undefined && (fronts ?? hosts) === undefined && (pool !== undefined || runsAs(balancer.vendor) === 'proxy');
  if ((unmatched.length === 0 && !lacksMembers) || usesApiPort(balancer)) return;
  const { doubt, isLikely } = scopeOfPool(inventory, balancer, unmatched);
  if (!doubt) return;
  const [first] = unmatched;
  const fact = first ? `has members that match no node (${some(unmatched.map(labelOf))})` : 'has unknown members';
  remarks.add({
    rule: 'input/reference',
    severity: 'warning',
    key: isLikely ? `members of ${name}` : 'pools without nodes',
    subject: name,
    doubt,
    message: identified(`load balancer ${name} ${fact}: requests to those members are not simulated`, 'balancers/unmatched-pool', name),
    many: (count, names) =>
      identified(
        `no member of ${count} load balancers (${names}) matches a node: their requests are not simulated`,
        'balancers/unmatched-pools',
        count,
        names,
      ),
    evidence: [evidence(first ? placeOf(first, 'address') : placeOf(balancer), 'matches no node')],
    remediation: remedyFor(balancer, first),
  });
}

function reportEtcdMembers({ etcd, nodes }: Inventory, remarks: Remarks): void {
  const members = etcd?.members ?? [];
  const unmatched = members.filter((member) => etcd && (member.node ?? etcdHost(etcd, member)) === undefined);
  const servers = nodes.filter(isControlPlane);
  // The simulation then assumes one member on each control-plane node.
  if (etcd?.topology === 'stacked' && unmatched.length === members.length && members.length === sumOf(servers, countOf)) return;
  for (const member of unmatched)
    remarks.add({
      rule: 'input/reference',
      severity: 'warning',
      key: 'etcd members',
      doubt: API_PATH,
      message: identified(
        `etcd member ${member.name} matches no node: the plan's effect on the quorum is unknown`,
        'etcd/unmatched-member',
        member.name,
      ),
      evidence: [evidence(placeOf(member), 'matches no node')],
      remediation: 'give each member its node or host under etcd.members in a ClusterInventory, or write etcd: { topology: external }',
    });
}

/** Reports the members that may be nodes under another name or address. */
export function reportUnmatchedMembers(inventory: Inventory, remarks: Remarks): void {
  if (inventory.nodes.length === 0) return;
  for (const balancer of inventory.loadBalancers)
    if (balancer.fronts === 'kube-apiserver') reportApiMembers(inventory, balancer, remarks);
    else reportPool(inventory, balancer, remarks);
  reportEtcdMembers(inventory, remarks);
}
