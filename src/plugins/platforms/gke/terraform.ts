/** hashicorp/terraform-provider-google: `resource_container_node_pool.go` and `resource_compute_instance.go`. */
import { numericAt, scalarAt, textsAt } from '../../../model/values.js';
import { powerChange } from '../../../model/power.js';
import { machineModel } from '../../../input/runbooks/terraform/machines.js';
import { managedModels } from '../../../input/runbooks/terraform/managed.js';
import type { ResourceModel } from '../../../input/runbooks/terraform/resource.js';
import { RESOURCES } from './versions.js';

const { cluster, pool, isMinimumVersion } = RESOURCES;

/** `nodePoolNodeConfigUpdate` in `node_config.go` waits for each of these requests. */
const CONFIG_REQUESTS = `logging_variant, taint_config, containerd_config, confidential_nodes,
  disk_size_gb disk_type machine_type storage_pools boot_disk, taint, resource_manager_tags, resource_labels, labels, image_type node_image_config,
  workload_metadata_config, gcfs_config, gvnic, kubelet_config, linux_node_config, windows_node_config, fast_socket`;
/** `nodePoolUpdate` changes the upgrade settings last. */
const REQUESTS = [...CONFIG_REQUESTS.replaceAll(/\w+/g, 'node_config.$&').split(','), 'node_config', 'node_count', 'version'];

export const terraform: readonly ResourceModel[] = [
  ...managedModels({
    cluster: {
      ...cluster,
      // NodeLocal DNSCache recreates all nodes (`website/docs/r/container_cluster.html.markdown`).
      reachesNodes: `node_version node_config node_locations remove_default_node_pool enable_shielded_nodes enable_intranode_visibility
        network_policy addons_config.dns_cache_config`,
      // `resourceContainerClusterUpdate` in `resource_container_cluster.go`
      updatesPoolsFirst: true,
    },
    isMinimumVersion,
    pool: {
      ...pool,
      platform: 'gke',
      requests: REQUESTS,
      // `DeletionPolicyPreDelete` in `google/tpgresource`
      deletionGuard: (values) => (scalarAt(values, 'deletion_policy') === 'PREVENT' ? 'deletion_policy = "PREVENT"' : undefined),
      isAbandoned: (values) => scalarAt(values, 'deletion_policy') === 'ABANDON',
      labels: 'node_config.labels',
      taints: 'node_config.taint',
      size: 'node_count',
      // Labels, taints and network tags are updated in place (cloud.google.com/kubernetes-engine/docs/how-to/update-existing-nodepools).
      // Any other change of the configuration is assumed to recreate the nodes, as that of the machine type does.
      rolls: 'node_config',
      // A lower maximum removes only unneeded nodes (kubernetes/autoscaler `cluster-autoscaler/FAQ.md`).
      harmless: `autoscaling management upgrade_settings timeouts node_config.tags node_config.effective_taints instance_group_urls
        managed_instance_group_urls node_drain_config deletion_policy ignore_node_count_changes`,
      describe: ({ after }) => ({
        size: numericAt(after, 'node_count') ?? numericAt(after, 'initial_node_count'),
        maxSize: numericAt(after, 'autoscaling.max_node_count') || numericAt(after, 'autoscaling.total_max_node_count'),
        zones: textsAt(after, 'node_locations').length > 0 ? textsAt(after, 'node_locations') : undefined,
        instanceType: scalarAt(after, 'node_config.machine_type') || undefined,
        maxPods: numericAt(after, 'max_pods_per_node') || undefined,
      }),
    },
  }),
  // `needToStopInstanceBeforeUpdating` lists the restarts, and none of the harmless attributes.
  machineModel({
    types: 'google_compute_instance google_compute_instance_from_template',
    power: {
      attribute: 'desired_status',
      states: new Map([
        ['RUNNING', powerChange('starts').document],
        ['TERMINATED', powerChange('shuts down and waits').document],
      ]),
    },
    restarts:
      'machine_type min_cpu_platform service_account enable_display shielded_instance_config advanced_machine_features scheduling.node_affinities',
    harmless: 'tags labels description metadata allow_stopping_for_update deletion_protection effective_labels terraform_labels',
  }),
];
