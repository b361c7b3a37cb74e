/** Rollout settings in the configuration files of kops. */
import type { Inventory } from '../../model/inventory.js';
import { type ResourceRequest, resourcesOf } from '../../model/resource.js';
import type { NodeAmount, RolloutOptions } from '../../model/rollout.js';
import { scalarAt, valuesAt } from '../../model/values.js';
import { definedOptions, parseAmount } from '../../read/pools/configuration.js';

export const KOPS_CLUSTER: ResourceRequest = { group: 'kops.k8s.io', kind: 'Cluster', paths: [] };
export const KOPS_GROUP: ResourceRequest = { group: 'kops.k8s.io', kind: 'InstanceGroup', paths: [] };

function kopsObjects(inventory: Inventory, pool: string | undefined): { readonly cluster: unknown; readonly group: unknown } {
  return {
    cluster: resourcesOf(inventory, KOPS_CLUSTER)[0]?.content,
    group: resourcesOf(inventory, KOPS_GROUP).find(({ name }) => name === pool)?.content,
  };
}

/**
 * kops neither drains nor stops the nodes of a group with `drainAndTerminate: false` (kubernetes/kops `docs/operations/rolling-update.md`).
 */
export function isUpdateDisabled(inventory: Inventory, pool: string | undefined): boolean {
  const { cluster, group } = kopsObjects(inventory, pool);
  return [group, cluster].flatMap((object) => valuesAt(object, 'spec.rollingUpdate.drainAndTerminate'))[0] === false;
}

export function kopsOptions(inventory: Inventory, pool: string | undefined): RolloutOptions {
  const { cluster, group } = kopsObjects(inventory, pool);
  const amount = (field: string): NodeAmount | undefined =>
    parseAmount(scalarAt(group, `spec.rollingUpdate.${field}`) ?? scalarAt(cluster, `spec.rollingUpdate.${field}`));
  const subnets = valuesAt(cluster, 'spec.subnets').filter((subnet) => valuesAt(group, 'spec.subnets').includes(scalarAt(subnet, 'name')));
  return definedOptions({
    maxSurge: amount('maxSurge'),
    maxUnavailable: amount('maxUnavailable'),
    zones: subnets.flatMap((subnet) => scalarAt(subnet, 'zone') ?? []),
  });
}
