import type { LoadBalancer, Member, Node } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { canonical, hostPort, isAddress } from './addresses.js';
import { withInferred } from './facts.js';

/** Indexes nodes by every address and name that a load balancer may use for them. Ambiguous keys are left out. */
export function knownBy(nodes: readonly Node[]): ReadonlyMap<string, Node> {
  const known = new Map<string, Node | undefined>();
  const add = (key: string, node: Node): void => void known.set(key, known.has(key) && known.get(key) !== node ? undefined : node);
  for (const node of nodes) {
    if (node.count !== undefined) continue;
    for (const name of new Set([node.name, node.labels?.['kubernetes.io/hostname'] ?? node.name])) {
      add(name.toLowerCase(), node);
      if (!isAddress(name)) add(name.toLowerCase().split('.')[0]!, node);
    }
    if (node.internalIP !== undefined) add(canonical(node.internalIP), node);
    // A target group lists the instance ID at the end of `aws:///eu-west-1a/i-0123`.
    if (node.providerID?.startsWith('aws:')) add(node.providerID.split('/').at(-1)!, node);
  }
  return new Map([...known].flatMap(([key, node]) => (node ? [[key, node] as const] : [])));
}

/** Matches members to nodes: by their address, which may be a host name, or else by the member's name. */
export function withNodes(balancer: LoadBalancer, known: ReadonlyMap<string, Node>, isNode: (name: string) => boolean): LoadBalancer {
  if (!balancer.members?.some(({ node }) => node === undefined || !isNode(node))) return balancer;
  const members = balancer.members.map((member): Member => {
    if (member.node !== undefined) return isNode(member.node) ? member : asWritten(member, member.node, known, isNode);
    const node = [member.address, member.name].map((name) => name !== undefined && nodeOf(name, known)).find(Boolean);
    return node ? { ...member, node: node.name, at: withInferred(member.at, 'node') } : member;
  });
  return { ...balancer, members };
}

/** Resolves a handwritten `node` that holds an address or `host:port` instead of the name of a node. */
function asWritten(member: Member, written: string, known: ReadonlyMap<string, Node>, isNode: (name: string) => boolean): Member {
  const host = hostPort(written)?.host ?? written;
  const node = [host, host.toLowerCase()].find(isNode) ?? nodeOf(host, known)?.name;
  if (node !== undefined) return { ...member, node };
  if (!isAddress(host)) return member;
  const { node: _, ...rest } = member;
  return { ...rest, address: host, at: { ...member.at, fields: { ...member.at.fields, address: placeOf(member, 'node') } } };
}

/** Looks up a node by address or host name. A fully qualified name also matches by its first label. */
export const nodeOf = (name: string, known: ReadonlyMap<string, Node>): Node | undefined =>
  known.get(canonical(name)) ??
  (isAddress(name) ? undefined : (known.get(name.toLowerCase()) ?? known.get(name.toLowerCase().split('.')[0]!)));
