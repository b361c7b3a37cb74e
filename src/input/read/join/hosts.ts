import { findNode, type Inventory, type Pod } from '../../../model/inventory.js';
import { type Located, placeOf } from '../../../model/place.js';
import { isAddress } from './addresses.js';

/** Anything that is on a node. */
type Placed = Located & { readonly node?: string };

/**
 * Resolves node names in handwritten files (`written`), which may differ in letter case or domain, or be an address. Dumps use exact names.
 */
export function resolveNodeNames(inventory: Inventory, written: ReadonlySet<string>): Inventory {
  const resolve = (name: string): string => {
    const wanted = name.toLowerCase();
    const short = isAddress(name) ? wanted : wanted.split('.')[0]!;
    const own = [wanted, short].find((one) => findNode(inventory, one));
    if (own !== undefined) return own;
    const matching = inventory.nodes.find(
      (node) =>
        node.internalIP === name ||
        node.name.toLowerCase() === wanted ||
        (!isAddress(name) && node.name.toLowerCase().split('.')[0] === short),
    );
    return matching?.count === undefined ? (matching?.name ?? name) : name;
  };
  const correct = (name: string): string => (findNode(inventory, name) ? name : resolve(name));
  return {
    ...withHosts(inventory, written, resolve),
    clients: inventory.clients.map((one) => (one.nodes && written.has(one.at.file) ? { ...one, nodes: one.nodes.map(correct) } : one)),
    ...(inventory.apiClients && {
      apiClients: inventory.apiClients.map((one) => (one.nodes ? { ...one, nodes: one.nodes.map(correct) } : one)),
    }),
    certificates: inventory.certificates.map((one) =>
      one.node !== undefined && written.has(one.at.file) ? { ...one, node: correct(one.node) } : one,
    ),
  };
}

/**
 * Drops references to nodes that do not exist; the caller reports them. Such a pod may then be on any node. If no member of a stacked etcd
 * is on a known node, the members follow from the control plane.
 */
export function withoutUnknownNodes(inventory: Inventory, written: ReadonlySet<string>): Inventory {
  const { etcd } = inventory;
  const open = withHosts(inventory, written, () => undefined);
  const hasNoKnownMember =
    etcd?.topology === 'stacked' &&
    etcd.members?.length &&
    !etcd.members.some(({ node }) => node !== undefined && findNode(inventory, node));
  if (!hasNoKnownMember || etcd.members!.some(({ node }) => node === undefined)) return open;
  const { members: _, ...rest } = etcd;
  return { ...open, etcd: rest };
}

/** Replaces each unknown node name in the `written` files with the result of `replace`, or removes it if that is undefined. */
function withHosts(inventory: Inventory, written: ReadonlySet<string>, replace: (name: string) => string | undefined): Inventory {
  if (written.size === 0 || inventory.nodes.length === 0) return inventory;
  const isOnUnknownNode = (one: Placed) =>
    one.node !== undefined && !findNode(inventory, one.node) && written.has(placeOf(one, 'node').file);
  const replaced = <T extends Placed>(all: readonly T[]): T[] =>
    all.map((one) => {
      if (!isOnUnknownNode(one)) return one;
      const { node, ...rest } = one;
      const known = replace(node!);
      return (known === undefined ? rest : { ...one, node: known }) as T;
    });
  const pods = (all: Pod[] | undefined) => (all?.some(isOnUnknownNode) ? replaced(all) : all);
  const { dns, etcd, services, workloads } = inventory;
  return {
    ...inventory,
    ...(dns?.pods && { dns: { ...dns, pods: pods(dns.pods)! } }),
    ...(etcd?.members && replace('') !== undefined && { etcd: { ...etcd, members: replaced(etcd.members) } }),
    services: services.map((service) => (service.endpoints ? { ...service, endpoints: pods(service.endpoints)! } : service)),
    workloads: workloads.map((workload) => (workload.pods ? { ...workload, pods: pods(workload.pods)! } : workload)),
  };
}
