/** hashicorp/terraform-provider-aws `internal/service/eks/node_group.go`, which maps each attribute to its field in the API. */
import { parseAmount } from '../../../input/read/pools/configuration.js';
import { readAs, readChoice } from '../../../input/read/pools/settings.js';
import type { PoolSetting } from '../../../kubernetes/platforms/platform.js';

const updateConfig = (key: string, read: PoolSetting['read']): PoolSetting => ({
  field: `updateConfig.${key}`,
  flag: 'update-config',
  key,
  read,
});

export const SETTINGS: readonly PoolSetting[] = [
  updateConfig('maxUnavailable', readAs('maxUnavailable', parseAmount)),
  updateConfig(
    'maxUnavailablePercentage',
    readAs('maxUnavailable', (text) => parseAmount(`${text}%`)),
  ),
  updateConfig('updateStrategy', readChoice({ DEFAULT: { maxSurge: '100%' }, MINIMAL: { maxSurge: 0 } })),
  {
    field: 'force',
    attribute: 'force_update_version',
    switches: { force: 'true', 'force-upgrade': 'true' },
    read: readChoice({ true: { onDrainTimeout: 'continue' } }),
  },
];
