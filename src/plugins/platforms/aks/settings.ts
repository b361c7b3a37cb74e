/** MicrosoftDocs/azure-aks-docs `articles/aks/upgrade-aks-node-pools-rolling.md`, and the other articles that are named below. */
import { labelOf } from '../../../model/inventory.js';
import { parseAmount } from '../../../input/read/pools/configuration.js';
import { readAs, readChoice } from '../../../input/read/pools/settings.js';
import type { PoolSetting, PoolTraits } from '../../../kubernetes/platforms/platform.js';

/** `use-system-pools.md` */
export const MODE_LABEL = 'kubernetes.azure.com/mode';
/** `spot-node-pool.md`: an upgrade has no surge nodes, and does not drain. */
export const SPOT = { label: 'kubernetes.azure.com/scalesetpriority', value: 'spot', update: { drain: false } } as const;
export const SPOT_TAINT = { key: SPOT.label, value: SPOT.value, effect: 'NoSchedule' } as const;

const parseMinutes = (text: string): string | undefined => (/^\d+$/.test(text) ? `${text}m` : undefined);

/** With any undrainable node behavior a blocked drain is reported, so that setting changes no result. */
export const SETTINGS: readonly PoolSetting[] = [
  // `blue-green-node-pool-upgrade.md` describes the other strategy.
  { field: 'upgradeStrategy', read: readChoice({ Rolling: {} }) },
  { field: 'upgradeSettings.maxSurge', flag: 'max-surge', read: readAs('maxSurge', parseAmount) },
  { field: 'upgradeSettings.maxUnavailable', flag: 'max-unavailable', read: readAs('maxUnavailable', parseAmount) },
  { field: 'upgradeSettings.drainTimeoutInMinutes', flag: 'drain-timeout', read: readAs('drainTimeout', parseMinutes) },
  { field: 'upgradeSettings.nodeSoakDurationInMinutes', flag: 'node-soak-duration', read: readAs('soak', parseMinutes) },
  { field: 'scaleSetPriority', attribute: 'priority', read: readChoice({ Regular: {}, Spot: SPOT.update }) },
  // `upgrade-options.md`. This is a setting of the cluster.
  {
    field: 'upgradeSettings.overrideSettings.forceUpgrade',
    attribute: 'upgrade_override.force_upgrade_enabled',
    switches: { 'disable-force-upgrade': 'false', 'enable-force-upgrade': 'true' },
    read: (text) => ({ respectBudgets: text !== 'true' }),
  },
];

/** For Spot pools, see also `CustomizeDiff` in hashicorp/terraform-provider-azurerm `kubernetes_cluster_node_pool_resource.go`. */
export const refusalOf: NonNullable<PoolTraits['refusalOf']> = (node, { maxSurge, maxUnavailable }) => {
  const [hasSurge, hasUnavailable] = [maxSurge, maxUnavailable].map((amount) => Number.parseFloat(String(amount)) > 0);
  if ((hasSurge || hasUnavailable) && labelOf(node, SPOT.label) === SPOT.value)
    return 'AKS upgrades a Spot pool without surge nodes and without a drain, and accepts no batch size';
  return hasUnavailable && labelOf(node, MODE_LABEL) === 'system' ? 'AKS accepts no unavailable nodes for a system pool' : undefined;
};
