import { describeDuration, milliseconds } from '../../../model/duration.js';
import type { Inventory, Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { ScenarioChoices } from '../engine/choices.js';
import { ENDPOINTS_LAG } from '../engine/timing.js';
import { OPTION_PLACEHOLDER } from '../engine/questions.js';

/** The node with the longest minSyncPeriod, in milliseconds; undefined if none exceeds the default. */
const slowest = memoize((nodes: readonly Node[]): { readonly node: Node; readonly period: number } | undefined => {
  let found: { readonly node: Node; readonly period: number } | undefined;
  for (const node of nodes) {
    const period = node.kubeProxyMode === 'none' ? undefined : milliseconds(node.kubeProxy?.minSyncPeriod ?? '');
    if (period !== undefined && period > Math.max(ENDPOINTS_LAG, found?.period ?? 0)) found = { node, period };
  }
  return found;
});

/**
 * The delay from an endpoint change to kube-proxy's rules. In a busy cluster it is the whole `minSyncPeriod`
 * (https://kubernetes.io/docs/reference/networking/virtual-ips/#minsyncperiod). The slowest node stands for all.
 */
export function endpointsLag({ nodes }: Inventory, choices: ScenarioChoices): number {
  const slow = slowest(nodes);
  if (!slow) return ENDPOINTS_LAG;
  return choices.range(
    'minSyncPeriod',
    { least: ENDPOINTS_LAG, likely: slow.period, most: slow.period },
    {
      what: `how long kube-proxy delays rule updates (minSyncPeriod ${describeDuration(slow.period)})`,
      clause: `kube-proxy delays rule updates by ${OPTION_PLACEHOLDER}`,
    },
    placeOf(slow.node, 'kubeProxy/minSyncPeriod'),
  );
}
