import { type LoadBalancer, type Member, type Node, findNode } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { canonical, hostPort, isAddress } from './addresses.js';
import { withInferred } from './facts.js';
import { lazy } from '../../../model/memoize.js';
import { findResult } from '../../../model/collections.js';
import type { Fragment } from '../fragment.js';
import { runsAs } from '../../../kubernetes/balancers/vendors.js';

/** The name of the node with an address or host name. A fully qualified name also matches by its first label. */
export type NodeFinder = (host: string) => string | undefined;

/** Finds nodes, and members of groups, by every address and name that another file may use for them. An ambiguous key finds none. */
export function nodeFinderOf(nodes: readonly Node[], fragments: readonly Fragment[]): NodeFinder {
  const index = lazy(() => indexNodes(nodes, fragments));
  return (host) => {
    const name = host.toLowerCase();
    const keys = isAddress(canonical(host)) ? [canonical(host)] : [name, name.split('.')[0]!];
    const isGroupMember = (key: string): boolean => (findNode({ nodes }, key)?.name ?? key) !== key;
    return findResult(keys, (key) => index().get(key)?.name) ?? [host, ...keys].find(isGroupMember);
  };
}

function indexNodes(nodes: readonly Node[], fragments: readonly Fragment[]): ReadonlyMap<string, Node | undefined> {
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
  const primary = new Set(known.keys());
  for (const { kind, name, addresses = [] } of fragments.flatMap(({ objects = [] }) => objects)) {
    const node = kind === 'Node' ? findNode({ nodes }, name) : undefined;
    if (node) for (const { host } of addresses) if (!primary.has(canonical(host))) add(canonical(host), node);
  }
  return known;
}

/** Matches hosts and members to nodes: by their address, which may be a host name, or else by the member's name. */
export function withNodes(balancer: LoadBalancer, nodeOf: NodeFinder, isNode: (name: string) => boolean): LoadBalancer {
  const hosts = balancer.hosts?.map((host) => nodeOf(host) ?? host);
  const members = balancer.members?.map((member): Member => {
    if (member.node !== undefined) return isNode(member.node) ? member : asWritten(member, member.node, nodeOf, isNode);
    const node = [member.address, member.name].map((name) => name !== undefined && nodeOf(name)).find(Boolean);
    return node ? { ...member, node, at: withInferred(member.at, 'node') } : member;
  });
  return { ...balancer, ...(members && { members }), ...(hosts && { hosts }) };
}

/** Resolves a handwritten `node` that holds an address or `host:port` instead of the name of a node. */
function asWritten(member: Member, written: string, nodeOf: NodeFinder, isNode: (name: string) => boolean): Member {
  const host = hostPort(written)?.host ?? written;
  const node = [host, host.toLowerCase()].find(isNode) ?? nodeOf(host);
  if (node !== undefined) return { ...member, node };
  if (!isAddress(host)) return member;
  const { node: _, ...rest } = member;
  return { ...rest, address: host, at: { ...member.at, fields: { ...member.at.fields, address: placeOf(member, 'node') } } };
}

/** A load balancer that listens at the own address of a node runs on that node. */
export function withHostAtAddress(balancer: LoadBalancer, nodeOf: NodeFinder): LoadBalancer {
  const { hosts, address = '', at } = balancer;
  const host = hosts === undefined && isAddress(address) && runsAs(balancer.vendor) === 'proxy' ? nodeOf(address) : undefined;
  return host === undefined ? balancer : { ...balancer, hosts: [host], at: withInferred(at, 'hosts', placeOf(balancer, 'address')) };
}
