import type { Platform, PoolTraits } from '../../../kubernetes/platforms/platform.js';
import { GAP, option } from '../../../source/secrets/programs.js';
import { refusalOf, SETTINGS, SPOT } from './settings.js';

/**
 * https://learn.microsoft.com/javascript/api/@azure/arm-containerservice/agentpoolupgradesettings
 * https://learn.microsoft.com/azure/aks/delete-node-pool names no timeout, so that of upgrades is assumed.
 */
export const AGENT_POOLS = {
  title: 'AKS',
  poolLabel: 'kubernetes.azure.com/agentpool',
  poolLabelAlias: 'agentpool',
  // https://learn.microsoft.com/azure/aks/use-labels lists these as reserved.
  ownLabels: /^(?:agentpool|storageprofile|storagetier|accelerator)$/,
  roundsUnavailableUp: true,
  // MicrosoftDocs/azure-aks-docs `articles/aks/upgrade-options.md`
  surgesInAnyZone: true,
  spot: SPOT,
  settings: SETTINGS,
  refusalOf,
  batchArguments: (batch, surges, { maxUnavailable }) =>
    surges ? `--max-surge ${batch}${maxUnavailable ? ' --max-unavailable 0' : ''}` : `--max-surge 0 --max-unavailable ${batch}`,
  update: { maxSurge: '10%', drainTimeout: '30m', onDrainTimeout: 'fail' },
  deletion: { drainTimeout: '30m', onDrainTimeout: 'fail' },
} as const satisfies PoolTraits;

export const aks: Platform = {
  name: 'aks',
  title: 'AKS',
  credentialPrefix: option(`keyvault${GAP}secret${GAP}set`, '-value'),
  isManaged: true,
  // AKS reserves the prefix of these labels.
  signs: { labels: ['kubernetes.azure.com/cluster', AGENT_POOLS.poolLabel] },
  // https://learn.microsoft.com/azure/aks/node-problem-detector
  nodeProblems: ['VMEventScheduled'],
  pools: { aks: AGENT_POOLS },
  clusterCommand: /az aks /,
  poolUpgradeCommand: /aks nodepool upgrade/,
  rolloutCommand: /az .{0,100}upgrade/,
};
