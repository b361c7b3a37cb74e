/** Whether the ResourceQuotas of a namespace admit one more pod (https://kubernetes.io/docs/concepts/policy/resource-quotas/). */
import { sumOf } from '../model/collections.js';
import type { Inventory, Workload } from '../model/inventory.js';
import { type Resource, type ResourceRequest, resourcesOf } from '../model/resource.js';
import { recordAt } from '../model/values.js';
import { workloadId } from './dependencies/entity.js';
import { amountOf, amountsOf } from './quantity.js';

export const QUOTAS: ResourceRequest = { group: '', kind: 'ResourceQuota', paths: [], wholePaths: ['spec.hard', 'status.used'] };

/** A new revision of a Deployment adds one of each. */
const COUNTS: ReadonlySet<string> = new Set(['pods', 'count/pods', 'count/replicasets.apps']);

function demandOf(inventory: Inventory, workload: Workload, name: string, resource: string): number {
  if (COUNTS.has(name)) return 1;
  const requested = amountsOf(workload.requests ?? {})[resource] ?? 0;
  if (!name.startsWith('limits.')) return requested;
  const containers = inventory.objects?.get(workloadId(workload))?.containers ?? [];
  const limited = sumOf(containers, ({ limits }) => amountOf(resource, limits?.[resource]) ?? 0);
  // A LimitRange may set the limits, which are then at least the requests.
  return Math.max(requested, limited, 1);
}

/** A quota without room for one more pod of the workload. Scopes are not read, so every quota of the namespace counts. */
export function exhaustedQuota(inventory: Inventory, workload: Workload): Resource | undefined {
  const isExhausted = ({ content }: Resource): boolean =>
    Object.entries(recordAt(content, 'spec.hard')).some(([name, hard]) => {
      const resource = name.replace(/^(?:requests|limits)\./, '');
      const demand = demandOf(inventory, workload, name, resource);
      return demand > 0 && (amountOf(resource, recordAt(content, 'status.used')[name]) ?? 0) + demand > (amountOf(resource, hard) ?? 0);
    });
  return resourcesOf(inventory, QUOTAS).find((quota) => quota.namespace === workload.namespace && isExhausted(quota));
}
