import { splitEndpoint } from '../../../kubernetes/dependencies/address-index.js';
import { hostKey, isLoopback } from '../../../kubernetes/dependencies/ip-range.js';
import { memoize } from '../../../model/memoize.js';
import { registered } from '../../../model/registry.js';
import type { ApiClient, Inventory, Node } from '../../../model/inventory.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';

/** The kubeconfig of this node's kubelet, if an input has it. */
export const kubeconfigOfKubelet = ({ apiClients }: Inventory, { name }: Node): ApiClient | undefined =>
  apiClients?.find((client) => client.name === 'kubelet' && client.nodes?.includes(name));

/** Whether a control-plane kubelet uses only its local API server. Undefined if the installer may have set that up. */
export function usesLocalApiserver(inventory: Inventory, node: Node): boolean | undefined {
  const { name, internalIP, kubelet, kubeletVersion } = node;
  const endpoint = kubeconfigOfKubelet(inventory, node)?.endpoint;
  const host = endpoint && splitEndpoint(endpoint).host;
  // A loopback address can also be that of a proxy.
  if (host && !isLoopback(host)) return [name, internalIP].some((own) => own !== undefined && hostKey(own) === hostKey(host));
  const { hasLocalKubelet, connectsLocally } = platformOf(inventory) ?? registered('defaultPlatform');
  const known = kubelet?.featureGates?.ControlPlaneKubeletLocalMode ?? hasLocalKubelet?.(inventory);
  return known ?? (connectsLocally?.('kubelet', kubeletVersion ?? inventory.kubernetesVersion) ? undefined : false);
}

/** Whether each API server is known to use only the etcd member on its own host. */
export const usesLocalEtcd = memoize((inventory: Inventory): boolean => {
  if (inventory.etcd?.topology !== 'stacked') return false;
  const servers = inventory.controlPlane?.apiserver?.flags?.['etcd-servers'];
  if (servers === undefined) return platformOf(inventory)?.usesLocalEtcd === true;
  return servers.split(',').every((url) => isLoopback(splitEndpoint(url).host));
});
