/** The output of `az aks nodepool show` and `list` (MicrosoftDocs/azure-aks-docs `use-labels.md` and `spot-node-pool.md`). */
import { isRecord, textAt } from '../../../model/values.js';
import type { PoolFormat } from '../../../input/read/pools/configuration.js';

export const descriptions: PoolFormat = {
  platform: 'aks',
  accepts: (document) =>
    isRecord(document) &&
    !('properties' in document) &&
    (/\/agentPools\//i.test(textAt(document, 'id') ?? '') || ('vmSize' in document && 'nodeLabels' in document)),
  name: 'name',
  labels: 'nodeLabels',
  taints: 'nodeTaints',
};
