/** hashicorp/terraform-provider-azurerm: `kubernetes_cluster_node_pool_resource.go` and `kubernetes_cluster_resource.go`. */
import { numericAt, textAt, textsAt, valueAt } from '../../../model/values.js';
import { machineModel } from '../../../input/runbooks/terraform/machines.js';
import { managedModels } from '../../../input/runbooks/terraform/managed.js';
import type { Problem, ResourceModel } from '../../../input/runbooks/terraform/resource.js';
import { NO_ZONES } from './programs.js';
import { MODE_LABEL, SPOT_TAINT } from './settings.js';
import { RESOURCES } from './versions.js';

const { cluster, pool } = RESOURCES;

/**
 * `cycleNodePoolProperties`, with the names of versions 3 and 4. The plan shows an update in place, but the provider creates a temporary
 * pool, deletes the pool, creates it again and deletes the temporary one.
 */
const CYCLES = `name fips_enabled host_encryption_enabled enable_host_encryption kubelet_config kubelet_disk_type linux_os_config max_pods
  node_public_ip_enabled enable_node_public_ip only_critical_addons_enabled os_disk_size_gb os_disk_type pod_subnet_id snapshot_id
  ultra_ssd_enabled vm_size vnet_subnet_id zones`;
/**
 * The sources disagree. The provider's `website/docs/r/kubernetes_cluster_node_pool.html.markdown` says that it does not drain, but it
 * calls the plain deletion of AKS, which respects budgets (MicrosoftDocs/azure-aks-docs `articles/aks/delete-node-pool.md`).
 */
const MAY_NOT_DRAIN: Problem = {
  severity: 'warning',
  message: "is simulated with a drain, but the provider's documentation says that cycling a pool does not drain its nodes",
  advice: 'add another pool, and drain this one before the apply',
};
const CRITICAL_ADDONS = { key: 'CriticalAddonsOnly', value: 'true', effect: 'NoSchedule' } as const;

export const terraform: readonly ResourceModel[] = [
  ...managedModels({
    cluster: {
      ...cluster,
      // MicrosoftDocs/azure-aks-docs `articles/aks/node-disruption-policy.md` lists the changes that reimage nodes.
      reachesNodes: `network_profile http_proxy_config service_principal linux_profile windows_profile node_os_upgrade_channel
        custom_ca_trust_certificates_base64 kubelet_identity api_server_access_profile.virtual_network_integration_enabled`,
    },
    pool: {
      ...pool,
      platform: 'aks',
      // One request carries all changes of a pool, and follows the update of the cluster.
      requests: [],
      inherited: { block: 'upgrade_override', expiry: 'upgrade_override.effective_until' },
      labels: 'node_labels',
      taints: 'node_taints',
      size: 'node_count',
      // Between Ubuntu and Azure Linux, the provider updates the pool without cycling it.
      rolls: 'os_sku',
      rotation: { attributes: CYCLES, temporaryName: 'temporary_name_for_rotation', caveat: MAY_NOT_DRAIN },
      // A lower maximum removes no node, and a new mode moves no pod (`cluster-autoscaler-overview.md` and `use-system-pools.md`).
      // `scale_down_mode` is not harmless, because it can delete deallocated nodes (`scale-down-mode.md`).
      harmless: `tags timeouts upgrade_settings temporary_name_for_rotation auto_scaling_enabled enable_auto_scaling min_count max_count mode
        node_image_version`,
      describe: ({ after, isUnknown }) => ({
        size: numericAt(after, 'node_count') || numericAt(after, 'min_count'),
        maxSize: numericAt(after, 'max_count'),
        labels: {
          'kubernetes.io/os': textAt(after, 'os_type')?.toLowerCase() ?? 'linux',
          ...(textAt(after, 'mode') && { [MODE_LABEL]: textAt(after, 'mode')!.toLowerCase() }),
        },
        taints:
          valueAt(after, 'only_critical_addons_enabled') === true
            ? [CRITICAL_ADDONS]
            : textAt(after, 'priority') === 'Spot'
              ? [SPOT_TAINT]
              : [],
        zones: isUnknown('zones') ? undefined : textsAt(after, 'zones').length > 0 ? textsAt(after, 'zones') : NO_ZONES,
        instanceType: textAt(after, 'vm_size'),
        maxPods: numericAt(after, 'max_pods') || undefined,
      }),
    },
  }),
  // The provider shuts a machine down for a new size, but not for tags (`internal/services/compute/linux_virtual_machine_resource.go`).
  machineModel({
    types: 'azurerm_linux_virtual_machine azurerm_windows_virtual_machine azurerm_virtual_machine',
    restarts: 'size vm_size',
    harmless: 'tags',
  }),
];
