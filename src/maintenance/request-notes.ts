/** Notes on settings that can fail requests or evictions on any node. They are reported once for the cluster. */
import { canStopEvictions, seesEvictionsOf } from '../kubernetes/maintenance-webhooks.js';
import { containersWithoutPreStop, servingOf } from '../kubernetes/serving.js';
import { compareText } from '../model/compare-text.js';
import type { Inventory, Workload } from '../model/inventory.js';
import type { ClusterNote } from '../model/maintenance.js';
import { qualifiedName } from '../model/resource.js';

/** Lists the workloads on `nodes` that lack a readiness probe or a preStop sleep, or whose eviction a webhook can block. */
export function requestNotes(inventory: Inventory, nodes: readonly string[]): ClusterNote[] {
  const selected = new Set<string | undefined>(nodes);
  const evicted = inventory.workloads.filter(({ kind, pods }) => kind !== 'DaemonSet' && pods?.some(({ node }) => selected.has(node)));
  const noteOn = (kind: ClusterNote['kind'], applies: (workload: Workload) => boolean): ClusterNote => ({
    kind,
    workloads: evicted.filter(applies).map(qualifiedName).sort(compareText),
  });
  return [
    noteOn('no-readiness-probe', (workload) => servingOf(inventory, workload)?.lacksProbe === true),
    noteOn('no-prestop-sleep', (workload) => containersWithoutPreStop(inventory, workload).length > 0),
    ...inventory.webhooks.filter(canStopEvictions).map((webhook) => ({
      ...noteOn('eviction-webhook', (workload) => seesEvictionsOf(inventory, webhook, workload)),
      webhook: webhook.name,
    })),
  ].filter(({ workloads }) => workloads.length > 0);
}
