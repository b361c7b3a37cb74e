/** The output of `az aks nodepool show` and `list` (MicrosoftDocs/azure-aks-docs `use-labels.md` and `spot-node-pool.md`). */
import { isRecord, numericAt, scalarAt, textAt, valueAt } from '../../model/values.js';
import { parseAmount, type PoolFormat } from '../../read/pools/configuration.js';

export const descriptions: PoolFormat = {
  platform: 'aks',
  accepts: (document) =>
    isRecord(document) &&
    !('properties' in document) &&
    (/\/agentPools\//i.test(textAt(document, 'id') ?? '') || ('vmSize' in document && 'nodeLabels' in document)),
  name: 'name',
  labels: 'nodeLabels',
  taints: 'nodeTaints',
  settings(document) {
    const settings = valueAt(document, 'upgradeSettings');
    const minutes = (field: string): string | undefined => (numericAt(settings, field) ? `${numericAt(settings, field)}m` : undefined);
    const maxUnavailable = parseAmount(scalarAt(settings, 'maxUnavailable')) || undefined;
    return {
      maxSurge: parseAmount(scalarAt(settings, 'maxSurge')) ?? (maxUnavailable ? 0 : undefined),
      maxUnavailable,
      drainTimeout: minutes('drainTimeoutInMinutes'),
      soak: minutes('nodeSoakDurationInMinutes'),
    };
  },
};
