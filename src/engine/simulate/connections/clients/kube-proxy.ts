import type { Client, Inventory, Node } from '../../../../model/inventory.js';
import { memoize } from '../../../../model/memoize.js';
import { compareMinors, parseVersion } from '../../../../kubernetes/versions.js';
import { oldestBySkew } from '../../../../kubernetes/skew-policy.js';
import { placeOf } from '../../../../model/place.js';
import { tcpOf } from './tcp.js';
import { type ClientTraits, componentVersionOf, healthCheckOf } from './traits.js';
import { kubernetesVersionOf } from './watcher.js';

/**
 * kube-proxy only watches, so without the HTTP/2 health check it never detects a dead connection (kubernetes#107266). On a node without
 * kube-proxy, these are the traits of the network agent that replaces it, which has its own client-go version.
 */
export function kubeProxyTraits(node: Node, inventory: Inventory): ClientTraits {
  const agent = node.kubeProxyMode === 'none' ? agentOf(inventory) : undefined;
  const { version, place } =
    node.kubeProxyMode === 'none'
      ? { version: agent?.clientGoVersion, place: agent ? placeOf(agent) : placeOf(node, 'kubeProxyMode') }
      : componentVersionOf(node, 'kubeProxyVersion');
  return {
    component: 'kube-proxy',
    name: node.kubeProxyMode === 'none' ? 'the network agent' : 'kube-proxy',
    version,
    place,
    ...(node.kubeProxyMode === 'none'
      ? healthCheckOf(kubernetesVersionOf(version), undefined)
      : healthCheckOf(version, node.kubeProxy?.environment, oldestBySkew(inventory)?.onNodes)),
    closeAll: undefined,
    writes: false,
    writesEvery: 0,
    tcp: tcpOf(node),
    poolDefect: 'fixed',
    path: undefined,
    checkAssumed: node.kubeProxyMode === 'none' && agentIsRecent(inventory),
    guessed: false,
  };
}

/**
 * Whether an agent of unknown version is assumed to have the health check of client-go 0.20. Inferred: Kubernetes 1.25 removed the
 * `v1beta1` EndpointSlices that older agents watch. They may fall back to Endpoints, so both cases are still explored.
 */
const agentIsRecent = memoize(({ kubernetesVersion }: Inventory): boolean => {
  const version = parseVersion(kubernetesVersion ?? '');
  return version !== undefined && compareMinors(version, parseVersion('1.25.0')!) >= 0;
});

/** The network agent that replaces kube-proxy. Undefined unless exactly one per-node client qualifies. */
const agentOf = memoize((inventory: Inventory): Client | undefined => {
  const { clients, networking } = inventory;
  const agents = clients.filter(
    ({ name, role }) => (role === 'cni' || name === networking?.cni) && !/operator|controller|typha|apiserver/.test(name),
  );
  return agents.length === 1 ? agents[0] : undefined;
});
