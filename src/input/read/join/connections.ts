import { compareText } from '../../../model/compare-text.js';
import { type LoadBalancer, type Member, type Node } from '../../../model/inventory.js';
import { lazyRegex } from '../../../model/regex.js';
import { identified } from '../../../model/wording.js';
import { platformsWith } from '../../../kubernetes/platforms/names.js';
import { canonical } from './addresses.js';
import type { ListedConnection } from '../fragment.js';
import { type Cluster, withFacts, withInferred } from './facts.js';
import { evidence, some } from '../../../model/remarks.js';

const kubeProxyProgramPattern = lazyRegex`^(?:kube-proxy|hyperkube|${() => platformsWith(({ bundlesKubelet }) => bundlesKubelet)}.*)$`;

/** The load balancer members that the kubelet and kube-proxy of one node are connected to. */
interface NodeConnections {
  readonly kubelet: Map<string, ListedConnection>;
  readonly kubeProxy: Map<string, ListedConnection>;
}

type Field = 'kubeletBackend' | 'kubeProxyBackend';

/**
 * The API server of each client, from connection dumps. A balancer sees only addresses: if all connections of a node go to one member, its
 * kubelet and kube-proxy are there; otherwise they stay unknown. A dump taken on the node names the program.
 */
export function joinConnections(
  cluster: Cluster,
  nodes: readonly Node[],
  balancers: readonly LoadBalancer[],
): { nodes: readonly Node[]; balancers: readonly LoadBalancer[] } {
  const dumps = cluster.fragments.flatMap((fragment) => (fragment.connections ? [fragment.connections] : []));
  if (dumps.length === 0) return { nodes, balancers };
  const byAddress = new Map(nodes.flatMap((node) => (node.internalIP === undefined ? [] : [[canonical(node.internalIP), node] as const])));
  const addresses = new Map(nodes.map(({ name, internalIP }) => [name, internalIP]));
  const seen = new Map<string, NodeConnections>();
  const counts = new Map<string, number>();
  const unknownClients = new Set<string>();
  let first: ListedConnection | undefined;
  for (const { rows } of dumps) {
    for (const row of rows) {
      const node = byAddress.get(canonical(row.client));
      const member = memberOf(row, balancersOnPath(row, node, balancers), addresses);
      if (!member) continue;
      if (!node) {
        unknownClients.add(row.client);
        continue;
      }
      first ??= row;
      counts.set(member, (counts.get(member) ?? 0) + 1);
      const own = seen.get(node.name) ?? { kubelet: new Map(), kubeProxy: new Map() };
      if (row.program === undefined || /^kubelet$/.test(row.program)) own.kubelet.set(member, row);
      if (row.program === undefined || kubeProxyProgramPattern().test(row.program)) own.kubeProxy.set(member, row);
      seen.set(node.name, own);
    }
  }
  const place = dumps[0]!.place;
  if (first === undefined) {
    cluster.remarks.add({
      rule: 'input/ignored',
      severity: 'warning',
      key: 'connections of nobody',
      irrelevant: 'a node may then be connected to any member',
      message: identified('none of the listed connections is from a node to a member of the API load balancer', 'no-api-connections'),
      evidence: [evidence(place, dumps[0]!.tool)],
      remediation: "add the nodes with their InternalIP (kubectl get nodes -o json) and the load balancer's members",
    });
    return { nodes, balancers };
  }
  const withBackends = nodes.map((node) => {
    const own = seen.get(node.name);
    if (!own) return node;
    const facts: Partial<Record<Field, { value: string; place: ListedConnection['at'] }>> = {};
    if (own.kubelet.size === 1) facts.kubeletBackend = fact(own.kubelet);
    if (own.kubeProxy.size === 1) facts.kubeProxyBackend = fact(own.kubeProxy);
    return withFacts(node, facts);
  });
  const several = [...seen].filter(([, { kubelet, kubeProxy }]) => kubelet.size > 1 || kubeProxy.size > 1).map(([name]) => name);
  const known = seen.size - several.length;
  const unlisted = nodes.filter((node) => node.internalIP !== undefined && !seen.has(node.name)).length;
  const tools = [...new Set(dumps.map(({ tool }) => tool))].join(', ');
  const clauses = [`API connections: ${known} of ${nodes.length} nodes, from ${tools}`];
  if (several.length > 0)
    clauses.push(`${several.length} have connections to several members and may be behind any of them (${some(several)})`);
  if (unlisted > 0) clauses.push(`${unlisted} have none in the list`);
  cluster.beliefs.push({ text: clauses.join('; '), places: [first.at] });
  if (unknownClients.size > 0)
    cluster.remarks.add({
      rule: 'input/unknown',
      severity: 'info',
      key: 'strange clients',
      irrelevant: 'a node without a listed connection may be connected to any member',
      message: identified(
        `${unknownClients.size} ${unknownClients.size === 1 ? 'address is' : 'addresses are'} connected to the API but not the InternalIP of any node: ${some([...unknownClients])}`,
        'unknown-clients',
        unknownClients.size,
        some([...unknownClients]),
      ),
      evidence: [evidence(place, 'the list')],
    });
  // For nodes whose member is still unknown, the measured shares are a better estimate than an equal split.
  const shares = Object.fromEntries([...counts].sort(([a], [b]) => compareText(a, b)));
  const measured = balancers.map((balancer) =>
    balancer.fronts === 'kube-apiserver' && balancer.shares === undefined && several.length + unlisted > 0
      ? { ...balancer, shares, at: withInferred(balancer.at, 'shares', first.at) }
      : balancer,
  );
  return { nodes: withBackends, balancers: measured };
}

const fact = (found: ReadonlyMap<string, ListedConnection>): { value: string; place: ListedConnection['at'] } => {
  const [[value, row]] = found as unknown as [[string, ListedConnection]];
  return { value, place: row.at };
};

/** The balancers a connection may run through: the node's own, or the one the list names; else every one that fronts the API. */
function balancersOnPath(row: ListedConnection, node: Node | undefined, balancers: readonly LoadBalancer[]): readonly LoadBalancer[] {
  const fronting = balancers.filter(({ fronts }) => fronts === 'kube-apiserver');
  const named = fronting.filter(({ name }) => name === node?.loadBalancer || row.through?.includes(name));
  return named.length > 0 ? named : fronting;
}

/** The node of the member that a connection ends at, by address and port or by the member's name. */
function memberOf(
  row: ListedConnection,
  balancers: readonly LoadBalancer[],
  addresses: ReadonlyMap<string, string | undefined>,
): string | undefined {
  const fits = (member: Member): boolean => {
    if (row.member === undefined) return row.server !== undefined && (member.name === row.server || member.node === row.server);
    const address = member.address ?? addresses.get(member.node ?? '');
    return (
      address !== undefined &&
      canonical(address) === canonical(row.member) &&
      (member.port === undefined || row.memberPort === undefined || member.port === row.memberPort)
    );
  };
  return balancers.flatMap(({ members }) => members ?? []).find((member) => member.node !== undefined && fits(member))?.node;
}
