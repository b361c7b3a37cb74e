import type { ProviderSchema, VersionSources } from '../../../input/runbooks/version-declaration.js';
import { readAttributes } from '../../../input/read/pools/settings.js';
import { AGENT_POOLS } from './platform.js';

export const RESOURCES: ProviderSchema = {
  provider: 'aks',
  cluster: {
    type: 'azurerm_kubernetes_cluster',
    version: 'kubernetes_version',
    running: 'current_kubernetes_version',
    pools: 'default_node_pool',
  },
  pool: { type: 'azurerm_kubernetes_cluster_node_pool', version: 'orchestrator_version', name: 'name', cluster: 'kubernetes_cluster_id' },
  settings: (pool) => readAttributes(AGENT_POOLS, () => pool).options,
};

export const versions: VersionSources = { terraform: RESOURCES };
