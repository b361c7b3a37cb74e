import type { Platform, PoolTraits } from '../../../kubernetes/platforms/platform.js';
import { SETTINGS } from './settings.js';

/**
 * https://cloud.google.com/kubernetes-engine/docs/reference/rest/v1/UpgradeSettings, concepts/node-pool-upgrade-strategies and
 * how-to/node-pools; https://cloud.google.com/sdk/gcloud/reference/container/node-pools/delete and container/clusters/resize
 */
export const NODE_POOLS = {
  title: 'GKE',
  poolLabel: 'cloud.google.com/gke-nodepool',
  isPerZone: true,
  spot: { label: 'cloud.google.com/gke-spot', value: 'true' },
  settings: SETTINGS,
  // The prefix is from https://ahmet.im/blog/gke-autopilot, and the API's error from https://github.com/turbot/steampipe-plugin-gcp/pull/591.
  refusalOf: ({ name }, { maxSurge, maxUnavailable }) =>
    name.startsWith('gk3-') && (maxSurge ?? maxUnavailable) !== undefined ? 'GKE accepts no settings for an Autopilot pool' : undefined,
  maxBatch: 100,
  batchArguments(batch, surges, { strategy, interval }) {
    const amounts = `--max-surge-upgrade ${surges ? batch : 0} --max-unavailable-upgrade ${surges ? 0 : batch}`;
    if (strategy !== 'blue-green') return amounts;
    const soak = interval ? `,batch-soak-duration=${interval}` : '';
    return surges ? `--standard-rollout-policy batch-node-count=${batch}${soak}` : `--enable-surge-upgrade ${amounts}`;
  },
  update: { maxSurge: 1, drainTimeout: '1h', onDrainTimeout: 'continue' },
  deletion: { drainTimeout: '1h', onDrainTimeout: 'continue', respectBudgets: false },
} as const satisfies PoolTraits;

export const gke: Platform = {
  name: 'gke',
  title: 'GKE',
  credentialPrompt: /\bgcloud secrets [^\n]{0,400}--data-file[= ]-/,
  isManaged: true,
  signs: { version: '-gke.', labels: [NODE_POOLS.poolLabel] },
  pools: { gke: NODE_POOLS },
  labelDomains: ['gke.io'],
  clusterCommand: /gcloud .*\bcontainer /,
  poolUpgradeCommand: /container (?:clusters|node-pools) upgrade/,
  rolloutCommand: /gcloud .{0,100}(?:upgrade|rolling-update)/,
};
