/** The output of `gcloud container node-pools describe` and `list`: the API's NodePool, without the fields that are zero. */
import { textAt, valueAt } from '../../../model/values.js';
import type { PoolFormat } from '../../../input/read/pools/configuration.js';

export const descriptions: PoolFormat = {
  platform: 'gke',
  accepts: (document) =>
    textAt(document, 'selfLink')?.includes('/nodePools/') ??
    (valueAt(document, 'kind') === undefined && textAt(document, 'config.machineType') !== undefined),
  name: 'name',
  labels: 'config.labels',
  taints: 'config.taints',
};
