/** Rollout settings in the configuration files of eksctl and kops. */
import type { Inventory } from '../../model/inventory.js';
import { type ResourceRequest, resourcesOf } from '../../model/resource.js';
import { numericAt, scalarAt, valuesAt } from '../../model/values.js';
import type { NodeAmount, RolloutOptions } from '../../model/rollout.js';
import { type Platform, PLATFORMS } from '../../platforms/rollouts.js';

export const EKSCTL_CONFIG: ResourceRequest = { group: 'eksctl.io', kind: 'ClusterConfig', paths: [] };
const KOPS_CLUSTER = { group: 'kops.k8s.io', kind: 'Cluster', paths: [] };
const KOPS_GROUP = { group: 'kops.k8s.io', kind: 'InstanceGroup', paths: [] };

/** No API server serves these kinds, so they are not collected. */
export const POOL_CONFIGURATION_KINDS: readonly ResourceRequest[] = [EKSCTL_CONFIG, KOPS_CLUSTER, KOPS_GROUP];

export type PartialOptions = { readonly [Key in keyof RolloutOptions]?: RolloutOptions[Key] | undefined };

export const definedOptions = (options: PartialOptions): RolloutOptions =>
  Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));

export function parseAmount(text = ''): NodeAmount | undefined {
  if (/^\d+%$/.test(text)) return text;
  return /^\d+$/.test(text) ? Number(text) : undefined;
}

export function configuredOptions(inventory: Inventory, platform: Platform, pool: string | undefined): RolloutOptions {
  if (platform === PLATFORMS.kops) return kopsOptions(inventory, pool);
  return platform.poolLabel === PLATFORMS.eks.poolLabel ? eksctlOptions(inventory, pool) : {};
}

function eksctlOptions(inventory: Inventory, pool: string | undefined): RolloutOptions {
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

function kopsObjects(inventory: Inventory, pool: string | undefined): { readonly cluster: unknown; readonly group: unknown } {
  return {
    cluster: resourcesOf(inventory, KOPS_CLUSTER)[0]?.content,
    group: resourcesOf(inventory, KOPS_GROUP).find(({ name }) => name === pool)?.content,
  };
}

/**
 * kops neither drains nor stops the nodes of a group with `drainAndTerminate: false` (kubernetes/kops `docs/operations/rolling-update.md`).
 */
export function isUpdateDisabled(inventory: Inventory, platform: Platform, pool: string | undefined): boolean {
  if (platform !== PLATFORMS.kops) return false;
  const { cluster, group } = kopsObjects(inventory, pool);
  return [group, cluster].flatMap((object) => valuesAt(object, 'spec.rollingUpdate.drainAndTerminate'))[0] === false;
}

function kopsOptions(inventory: Inventory, pool: string | undefined): RolloutOptions {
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
