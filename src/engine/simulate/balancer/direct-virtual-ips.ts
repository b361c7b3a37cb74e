/** Virtual IPs with no proxy behind them: connections end at the API server of the node that holds the address. */
import { vendorsDeployedAs } from '../../../kubernetes/balancers/vendors.js';
import { apiEndpointsOf } from '../../../kubernetes/dependencies/api-endpoints.js';
import { hostKey } from '../../../kubernetes/dependencies/ip-range.js';
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { lazyRegexWith } from '../../../model/regex.js';
import type { VirtualIp } from '../../../model/virtual-ip.js';

const proxyPattern = lazyRegexWith('i')`proxy|envoy|${() => vendorsDeployedAs('proxy')}`;

/** The default of kube-apiserver's `--secure-port`. */
const SECURE_PORT = 6443;

export const apiPortOf = ({ controlPlane }: Inventory): number => Number(controlPlane?.apiserver?.flags?.['secure-port'] ?? SECURE_PORT);

export const directVirtualIpsOf = memoize((inventory: Inventory): readonly VirtualIp[] =>
  (inventory.virtualIps ?? []).filter((virtualIp) => isDirect(inventory, virtualIp)),
);

export const directVirtualIpAt = (inventory: Inventory, host: string | undefined): VirtualIp | undefined =>
  directVirtualIpsOf(inventory).find(({ address }) => hostKey(address) === hostKey(host ?? ''));

/** It moves between control-plane nodes, is used or checked on the API server's own port, and nothing points to a proxy. */
function isDirect(inventory: Inventory, { address, instances }: VirtualIp): boolean {
  const isServer = (name: string | undefined): boolean => {
    const node = name === undefined ? undefined : findNode(inventory, name);
    return node !== undefined && isControlPlane(node);
  };
  if (instances.length < 2 || !instances.every(({ node }) => isServer(node))) return false;
  const checks = instances.flatMap((instance) => instance.checks);
  const hasProxy = inventory.loadBalancers.some(
    (one) => (one.vendor !== undefined || one.members !== undefined) && hostKey(one.address ?? address) === hostKey(address),
  );
  if (hasProxy || checks.some(({ name }) => proxyPattern().test(name))) return false;
  const used = apiEndpointsOf(inventory).flatMap(({ host, port }) => (hostKey(host) === hostKey(address) ? (port ?? []) : []));
  return (used.length > 0 ? used : checks.map(({ port }) => port)).includes(apiPortOf(inventory));
}
