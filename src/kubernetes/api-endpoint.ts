import { type Inventory, isControlPlane, type Node, findNode } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { platformOf } from './platforms/detect.js';
import { nodeAt } from './dependencies/address-index.js';

/** The host at which kubelets reach the API, without its scheme and port: their own endpoint, or else `controlPlane.endpoint`. */
export const endpointHost = ({ controlPlane, apiClients }: Inventory): string | undefined =>
  (apiClients?.find(({ name, nodes }) => name === 'kubelet' && !nodes) ?? controlPlane)?.endpoint
    ?.replace(/^\w+:\/\//, '')
    .replace(/:\d+$/, '')
    .replace(/^\[|\]$/g, '');

/**
 * The control-plane node whose own name or address is the API endpoint, if no balancer fronts the API. This is a common `kubeadm init`
 * setup (https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/).
 */
export const endpointNode = memoize((inventory: Inventory): Node | undefined => {
  const host = endpointHost(inventory);
  const { loadBalancers } = inventory;
  if (host === undefined || loadBalancers.some(({ fronts }) => fronts === 'kube-apiserver')) return undefined;
  if (platformOf(inventory)?.balancesOnEachNode) return undefined;
  const name = nodeAt(inventory, host) ?? '';
  const node = findNode(inventory, name);
  return node && isControlPlane(node) ? { ...node, name } : undefined;
});
