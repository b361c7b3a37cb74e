import type { ProviderSchema, VersionSources } from '../../../input/runbooks/version-declaration.js';
import { readAttributes } from '../../../input/read/pools/settings.js';
import { NODE_POOLS } from './platform.js';

export const RESOURCES: ProviderSchema = {
  provider: 'gke',
  cluster: { type: 'google_container_cluster', version: 'min_master_version', running: 'master_version', pools: 'node_pool' },
  pool: { type: 'google_container_node_pool', version: 'version', name: 'name', cluster: 'cluster' },
  isMinimumVersion: true,
  settings: (pool) => readAttributes(NODE_POOLS, () => pool).options,
};

export const versions: VersionSources = { terraform: RESOURCES };
