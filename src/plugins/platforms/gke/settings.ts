/**
 * https://cloud.google.com/kubernetes-engine/docs/reference/rest/v1beta1/UpgradeSettings, and hashicorp/terraform-provider-google
 * `website/docs/r/container_node_pool.html.markdown`
 */
import { parseAmount, parseDuration } from '../../../input/read/pools/configuration.js';
import { NOT_SIMULATED, readAs, readChoice } from '../../../input/read/pools/settings.js';
import type { PoolSetting } from '../../../kubernetes/platforms/platform.js';

export const RESPECT_BUDGETS = 'respect-pdb-during-node-pool-deletion';

/** The API allows fractions of a second. */
const parseSeconds = (text: string): string | undefined => parseDuration(text.replace(/\.\d+s$/, 's'));
const parseFraction = (text: string): ReturnType<typeof parseAmount> => parseAmount(`${Math.round(Number(text) * 100)}%`);

const blueGreen = (name: string, read: PoolSetting['read']): PoolSetting => ({
  field: `upgradeSettings.blueGreenSettings.${name}`,
  strategy: 'blue-green',
  read,
});
const rolloutPolicy = (name: string, key: string, read: PoolSetting['read']): PoolSetting => ({
  ...blueGreen(`standardRolloutPolicy.${name}`, read),
  flag: 'standard-rollout-policy',
  key,
});

export const SETTINGS: readonly PoolSetting[] = [
  {
    field: 'upgradeSettings.strategy',
    switches: { 'enable-surge-upgrade': 'SURGE', 'enable-blue-green-upgrade': 'BLUE_GREEN' },
    read: readChoice({ SURGE: { strategy: 'rolling' }, BLUE_GREEN: { strategy: 'blue-green' } }),
  },
  { field: 'upgradeSettings.maxSurge', flag: 'max-surge-upgrade', strategy: 'rolling', read: readAs('maxSurge', parseAmount) },
  {
    field: 'upgradeSettings.maxUnavailable',
    flag: 'max-unavailable-upgrade',
    strategy: 'rolling',
    read: readAs('maxUnavailable', parseAmount),
  },
  rolloutPolicy('batchNodeCount', 'batch-node-count', readAs('maxUnavailable', parseAmount)),
  rolloutPolicy('batchPercentage', 'batch-percent', readAs('maxUnavailable', parseFraction)),
  rolloutPolicy('batchSoakDuration', 'batch-soak-duration', readAs('interval', parseSeconds)),
  { ...blueGreen('nodePoolSoakDuration', readAs('finalSoak', parseSeconds)), flag: 'node-pool-soak-duration' },
  blueGreen('autoscaledRolloutPolicy', NOT_SIMULATED),
  // Flex-start VMs get short-lived upgrades (https://cloud.google.com/kubernetes-engine/docs/concepts/node-pool-upgrade-strategies).
  { field: 'config.flexStart', attribute: 'node_config.flex_start', read: NOT_SIMULATED },
  { field: 'queuedProvisioning.enabled', read: NOT_SIMULATED },
  {
    field: 'nodeDrainConfig.respectPdbDuringNodePoolDeletion',
    switches: { [`no-${RESPECT_BUDGETS}`]: 'false', [RESPECT_BUDGETS]: 'true' },
    affectsDeletion: true,
    read: (text) => ({ respectBudgetsOnDeletion: text === 'true' }),
  },
  // The sources do not say which drains these two limit.
  { field: 'nodeDrainConfig.pdbTimeoutDuration', affectsDeletion: true, read: NOT_SIMULATED },
  { field: 'nodeDrainConfig.graceTerminationDuration', affectsDeletion: true, read: NOT_SIMULATED },
];
