import { type Inventory, isControlPlane, type Node } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { platformOf } from './platforms/detect.js';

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
  const { loadBalancers, nodes } = inventory;
  if (host === undefined || loadBalancers.some(({ fronts }) => fronts === 'kube-apiserver')) return undefined;
  if (platformOf(inventory)?.balancesOnEachNode) return undefined;
  return nodes.find((node) => node.count === undefined && isControlPlane(node) && (node.name === host || node.internalIP === host));
});
