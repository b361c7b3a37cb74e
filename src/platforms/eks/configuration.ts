/** Rollout settings in the configuration file of eksctl. */
import type { Inventory } from '../../model/inventory.js';
import { type ResourceRequest, resourcesOf } from '../../model/resource.js';
import type { RolloutOptions } from '../../model/rollout.js';
import { numericAt, scalarAt, valuesAt } from '../../model/values.js';
import { definedOptions, parseAmount } from '../../read/pools/configuration.js';

export const EKSCTL_CONFIG: ResourceRequest = { group: 'eksctl.io', kind: 'ClusterConfig', paths: [] };

export function eksctlOptions(inventory: Inventory, pool: string | undefined): RolloutOptions {
  for (const { content } of resourcesOf(inventory, EKSCTL_CONFIG)) {
    const group = valuesAt(content, 'managedNodeGroups').find((candidate) => scalarAt(candidate, 'name') === pool);
    if (group === undefined) continue;
    const percentage = numericAt(group, 'updateConfig.maxUnavailablePercentage');
    const inheritsZones = ['availabilityZones', 'subnets'].every((field) => valuesAt(group, field).length === 0);
    return definedOptions({
      maxUnavailable: parseAmount(percentage === undefined ? scalarAt(group, 'updateConfig.maxUnavailable') : `${percentage}%`),
      zones: valuesAt(inheritsZones ? content : group, 'availabilityZones').map(String),
    });
  }
  return {};
}
