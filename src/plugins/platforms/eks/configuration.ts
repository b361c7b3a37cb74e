/** Rollout settings in the configuration file of eksctl. */
import type { Inventory } from '../../../model/inventory.js';
import { type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import type { RolloutOptions } from '../../../model/rollout.js';
import { definedFields, scalarAt, valuesAt } from '../../../model/values.js';
import { readApiFields } from '../../../input/read/pools/settings.js';
import { SETTINGS } from './settings.js';

export const EKSCTL_CONFIG: ResourceRequest = { group: 'eksctl.io', kind: 'ClusterConfig', paths: [] };

export function eksctlOptions(inventory: Inventory, pool: string | undefined): RolloutOptions {
  for (const { content } of resourcesOf(inventory, EKSCTL_CONFIG)) {
    const group = valuesAt(content, 'managedNodeGroups').find((candidate) => scalarAt(candidate, 'name') === pool);
    if (group === undefined) continue;
    const inheritsZones = ['availabilityZones', 'subnets'].every((field) => valuesAt(group, field).length === 0);
    return definedFields({
      ...readApiFields({ settings: SETTINGS, surgeIsSeparate: true }, group).options,
      zones: valuesAt(inheritsZones ? content : group, 'availabilityZones').map(String),
    });
  }
  return {};
}
