import { countBy } from '../../../model/collections.js';
import { type ControlPlane, type Etcd, isControlPlane, type Node, individualNodes, findNode } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import type { Platform } from '../../../kubernetes/platforms/platform.js';
import { mergeSources } from '../merge.js';
import { isAddress } from './addresses.js';
import { type Cluster, sourcesOf, statements, withInferred } from './facts.js';
import { some } from '../../../model/remarks.js';
import { type NodeFinder, nodeFinderOf } from './members.js';

/** etcd's topology and members. Unless they are listed, stacked members follow from the control-plane nodes. */
export function joinEtcd(cluster: Cluster, nodes: readonly Node[], controlPlane: ControlPlane | undefined): Etcd | undefined {
  const sources = sourcesOf(cluster, (fragment) => fragment.etcd);
  const inferred = sources.some(({ value }) => value.topology ?? value.members)
    ? undefined
    : (etcdOfServers(cluster, nodes) ?? etcdOfRoles(cluster, nodes) ?? etcdOfPlatform(cluster, nodes, platformOf({ nodes, controlPlane })));
  if (inferred) sources.push({ value: inferred, written: false });
  if (sources.length === 0) return undefined;
  const etcd = mergeSources({ kind: 'etcd', name: '' }, sources, cluster.remarks);
  const pods = sources.some((source) => !source.written && source.value.members?.some((member) => member.node !== undefined));
  if (pods && etcd.topology === 'stacked' && etcd.members)
    cluster.beliefs.push({
      text: `etcd is stacked: members on ${some(etcd.members.map((member) => member.node ?? member.name))}, from its static pods`,
      places: etcd.members.slice(0, 20).map((member) => placeOf(member)),
      about: 'etcd',
    });
  if (etcd.topology !== 'stacked' || etcd.members) return named(etcd, nodeFinderOf(nodes, cluster.fragments));
  const hosts = singleNodes(nodes.filter(isControlPlane));
  if (hosts.length === 0 || sources.every((source) => source.written)) return etcd;
  return { ...etcd, members: hosts.map((node) => memberOn(node, 'name')), at: withInferred(etcd.at, 'members') };
}

/**
 * etcd as the API servers' flags name it. An address of no node is an external host. A host name may be a node's alias, so it proves
 * nothing.
 */
function etcdOfServers(cluster: Cluster, nodes: readonly Node[]): Etcd | undefined {
  const [found] = statements(cluster, 'etcdServers');
  const servers = nodes.filter(isControlPlane);
  if (!found?.value.every(isAddress) || servers.length === 0 || servers.some(({ internalIP }) => internalIP === undefined))
    return undefined;
  const nodeOf = nodeFinderOf(nodes, cluster.fragments);
  const owners = found.value.map((address) => findNode({ nodes }, nodeOf(address) ?? ''));
  const isExternal = owners.every((owner) => owner === undefined);
  if (!isExternal && !servers.every((server) => owners.includes(server))) return undefined;
  cluster.beliefs.push({
    text: `etcd runs on ${isExternal ? `dedicated hosts (${some(found.value)})` : 'the control-plane nodes'}, from the API servers' --etcd-servers`,
    places: [found.place],
    about: 'etcd',
  });
  return {
    topology: isExternal ? 'external' : 'stacked',
    members: found.value.map((address, index) => ({
      name: owners[index]?.name ?? address,
      address,
      at: { ...found.place, fields: { name: found.place, address: found.place } },
    })),
    at: { ...found.place, fields: { topology: found.place, members: found.place }, basis: { topology: 'joined' } },
  };
}

/**
 * k3s, RKE2 and RKE label the nodes that run an etcd member (k3s `pkg/util`, `ETCDRoleLabelKey`;
 * https://docs.k3s.io/installation/server-roles), which need not be a pod. With dedicated etcd nodes, the topology stays unknown.
 */
function etcdOfRoles(cluster: Cluster, nodes: readonly Node[]): Etcd | undefined {
  const hosts = singleNodes(nodes.filter(hasEtcdRole));
  const [first] = hosts;
  if (!first) return undefined;
  const isStacked = hosts.every(isControlPlane) && nodes.filter(isControlPlane).every(hasEtcdRole);
  return etcdOn(cluster, [first, ...hosts.slice(1)], isStacked, 'roles', 'based on the node roles');
}

function etcdOfPlatform(cluster: Cluster, nodes: readonly Node[], platform: Platform | undefined): Etcd | undefined {
  const [first, ...others] = singleNodes(nodes.filter(isControlPlane));
  if (!first || !platform?.hasEtcdInOs) return undefined;
  return etcdOn(cluster, [first, ...others], true, 'osImage', `because ${platform.title} runs it on every control-plane node`);
}

const hasEtcdRole = ({ roles }: Node): boolean => roles?.includes('etcd') === true;

const singleNodes = (nodes: readonly Node[]): Node[] => individualNodes(nodes).map(({ name, node }) => ({ ...node, name }));

const memberOn = (node: Node, field: string): NonNullable<Etcd['members']>[number] => ({
  name: node.name,
  node: node.name,
  ...(node.internalIP !== undefined && { address: node.internalIP }),
  at: { ...placeOf(node), fields: { node: placeOf(node, field), address: placeOf(node, 'internalIP') } },
});

/** etcd with a member on each of `hosts`, inferred from their `field`. */
function etcdOn(cluster: Cluster, hosts: readonly [Node, ...Node[]], isStacked: boolean, field: string, why: string): Etcd {
  const place = placeOf(hosts[0], field);
  cluster.beliefs.push({
    text: `etcd runs on ${some(hosts.map(({ name }) => name))}, ${why}`,
    places: hosts.slice(0, 20).map((node) => placeOf(node, field)),
    about: 'etcd',
  });
  return {
    ...(isStacked && { topology: 'stacked' as const }),
    members: hosts.map((node) => memberOn(node, field)),
    at: { ...place, fields: { topology: place, members: place }, basis: { topology: 'joined', members: 'joined' } },
  };
}

/** Assigns members to nodes by address or name. External members that share a name (`--name` defaults to `default`) are named by their address. */
function named(etcd: Etcd, nodeOf: NodeFinder): Etcd {
  if (!etcd.members?.some((member) => member.node === undefined)) return etcd;
  const times = countBy(etcd.members, ({ name }) => name);
  const members = etcd.members.map((member) => {
    const address = (member.address ?? '').replace(/^\w+:\/\//, '').replace(/:\d+$/, '');
    const node = member.node ?? nodeOf(address) ?? nodeOf(member.host ?? member.name);
    if (node !== undefined) return member.node === undefined ? { ...member, node, at: withInferred(member.at, 'node') } : member;
    return times.get(member.name)! > 1 && address !== '' ? { host: address, ...member } : member;
  });
  return { ...etcd, members };
}
