import type { Inventory, Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { compareVersions, parseVersion } from '../../../kubernetes/versions.js';
import { ciliumFallsBack } from '../../../kubernetes/cilium.js';

/** ProxyTerminatingEndpoints is on by default, and locked from 1.28 (KEP-1669; kubernetes `pkg/features/kube_features.go`). */
const MIN_PROXY_VERSION = parseVersion('1.26')!;
/** kube-proxy may be three minor versions behind the API server (https://kubernetes.io/releases/version-skew-policy/#kube-proxy). */
const MIN_API_VERSION = parseVersion('1.29')!;

/** Whether every node is known to fall back on terminating endpoints when a Service has no others. */
export const usesTerminatingEndpoints = memoize((inventory: Inventory): boolean => {
  const { nodes, kubernetesVersion } = inventory;
  const proxied = nodes.filter(({ kubeProxyMode }) => kubeProxyMode !== 'none');
  if (nodes.length === 0 || (proxied.length < nodes.length && !ciliumFallsBack(inventory))) return false;
  return proxied.every((node) => fallsBack(node, kubernetesVersion));
});

function fallsBack({ kubeProxyVersion, kubeProxy }: Node, api: string | undefined): boolean {
  if (/\bProxyTerminatingEndpoints=false\b/i.test(kubeProxy?.flags?.['feature-gates'] ?? '')) return false;
  const own = parseVersion(kubeProxyVersion ?? '');
  const known = own ?? parseVersion(api ?? '');
  return known !== undefined && compareVersions(known, own ? MIN_PROXY_VERSION : MIN_API_VERSION) >= 0;
}
