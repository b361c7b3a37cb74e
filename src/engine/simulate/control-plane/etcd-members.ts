import { etcdHost, type Inventory, isControlPlane } from '../../../model/inventory.js';
import type { Population } from '../nodes/population.js';

/** The etcd members by host name. Empty if none can be matched to a host. Otherwise unmatched ones keep their name and stay up. */
export function etcdMembers({ etcd }: Inventory, population: Population): readonly string[] {
  if (!etcd) return [];
  const placed = (etcd.members ?? []).map((member) =>
    [member.node, etcdHost(etcd, member)].find((name) => name !== undefined && population.hosts.has(name)),
  );
  if (placed.some((name) => name !== undefined)) return placed.map((name, index) => name ?? etcd.members![index]!.name);
  if (etcd.topology === 'external' || (etcd.members !== undefined && etcd.topology === undefined)) return [];
  return [...population.hosts.values()]
    .filter((host) => !host.joins && (isControlPlane(host.node) || host.controlPlane))
    .map(({ name }) => name);
}

/**
 * If the inventory does not describe etcd, it may be stacked as by kubeadm: on three or more control-plane nodes, or on fewer if more join.
 */
export function possibleEtcdMembers(population: Population): readonly string[] {
  const hosts = [...population.hosts.values()].filter((host) => host.controlPlane && isControlPlane(host.node));
  const existing = hosts.flatMap(({ name, joins }) => (joins ? [] : [name]));
  return hosts.length >= 3 || existing.length < hosts.length ? existing : [];
}
