import { clientFacts, closesConnectionsOnHeartbeatFailure } from '../../../../kubernetes/client-go.js';
import type { Inventory, Node } from '../../../../model/inventory.js';
import { oldestBySkew } from '../../../../kubernetes/skew-policy.js';
import { compareVersions, parseVersion } from '../../../../kubernetes/versions.js';
import { heartbeatIntervalOf, secondHeartbeatFailureTime, tcpOf } from './tcp.js';
import { type ClientTraits, componentVersionOf, healthCheckOf } from './traits.js';

/**
 * The kubelet sends a heartbeat every 10 s, so it notices a dead connection. Depending on its version, it then closes all connections or
 * relies on the health check, and the pool defect (kubernetes#87615) may keep the broken one. All versions since 1.24 behave alike, so an
 * unknown version does not matter if the skew policy rules out older ones.
 */
export function kubeletTraits(node: Node, inventory: Inventory): ClientTraits {
  const { version: given, place } = componentVersionOf(node, 'kubeletVersion');
  const version = given ?? oldestEquivalentKubelet(inventory);
  const closes = closesConnectionsOnHeartbeatFailure(version, node.kubelet) ?? true;
  return {
    component: 'kubelet',
    name: 'kubelet',
    version: given,
    place,
    ...healthCheckOf(version, node.kubelet?.environment),
    closeAll: closes ? secondHeartbeatFailureTime(node) : undefined,
    writes: true,
    writesEvery: heartbeatIntervalOf(node),
    tcp: tcpOf(node),
    poolDefect: clientFacts(version, node.kubelet?.environment).poolDefect ?? 'unknown',
    path: undefined,
    checkAssumed: false,
    guessed: false,
  };
}

/** The oldest kubelet version that the skew policy allows, if it and all later versions treat a dead connection alike. */
export function oldestEquivalentKubelet(inventory: Inventory): string | undefined {
  const oldest = oldestBySkew(inventory)?.onNodes;
  return oldest !== undefined && compareVersions(parseVersion(oldest)!, parseVersion('1.24.0')!) >= 0 ? oldest : undefined;
}
