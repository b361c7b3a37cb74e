/** The DaemonSets that give each node its network: the agent of the network plugin, and kube-proxy. */
import type { Inventory, Workload } from '../model/inventory.js';
import { splitImage } from './image-tags.js';
import { networkPlugins } from './network-plugins.js';

export const NETWORK_REMOVED = 'manifest/network-removed';

export interface NetworkPart {
  readonly name: 'the network plugin' | 'kube-proxy';
  /** What happens without it, as a clause. */
  readonly loss: string;
  /** Whether this is the usual name of its DaemonSet. */
  readonly hasName: (name: string) => boolean;
  readonly hasImage: (workload: Workload, inventory: Inventory) => boolean;
}

export const POD_NETWORK: NetworkPart = {
  name: 'the network plugin',
  loss: 'new pods get no network',
  hasName: (name) => networkPlugins().some(({ agents }) => agents.includes(name)),
  hasImage: ({ name }, { clients }) => clients.some((client) => client.role === 'cni' && client.name === name),
};

/** https://kubernetes.io/docs/reference/networking/virtual-ips/ */
export const SERVICE_PROXY: NetworkPart = {
  name: 'kube-proxy',
  loss: 'Services no longer follow their pods',
  hasName: (name) => name === 'kube-proxy',
  hasImage: ({ images = [] }) => images.some((image) => /(?:^|\/)kube-proxy(?:-\w+64)?$/.test(splitImage(image).repository)),
};

export const NETWORK_PARTS: readonly NetworkPart[] = [POD_NETWORK, SERVICE_PROXY];

/** Images count only if no DaemonSet has a usual name, because a helper, such as one that pulls images ahead of an upgrade, has them too. */
export function agentsOf(part: NetworkPart, inventory: Inventory): Workload[] {
  const daemonSets = inventory.workloads.filter(({ kind }) => kind === 'DaemonSet');
  const named = daemonSets.filter(({ name }) => part.hasName(name));
  return named.length > 0 ? named : daemonSets.filter((workload) => part.hasImage(workload, inventory));
}

/** Whether the cluster does without a part, as it does without kube-proxy if its network plugin serves Services. */
export const isSuperseded = (part: NetworkPart, { nodes }: Inventory): boolean =>
  part === SERVICE_PROXY && nodes.length > 0 && nodes.every(({ kubeProxyMode }) => kubeProxyMode === 'none');
