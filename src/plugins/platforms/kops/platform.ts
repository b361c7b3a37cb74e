import type { Inventory, Node } from '../../../model/inventory.js';
import { type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import type { NodeAmount, RolloutOptions } from '../../../model/rollout.js';
import { definedFields, scalarAt, valuesAt } from '../../../model/values.js';
import { parseAmount } from '../../../input/read/pools/configuration.js';
import { kubeadmLayout } from '../kubeadm/commands.js';
import type { Platform, PoolTraits } from '../../../kubernetes/platforms/platform.js';

const ADDON_LABEL = 'addon.kops.k8s.io/name';

const runsOnAws = ({ name, zone = '' }: Node): boolean =>
  /^(?:i-[0-9a-f]{8}|ip-\d+-)/.test(name) || /^[a-z]{2}-[a-z-]+-\d[a-z]$/.test(zone);

const KOPS_CLUSTER: ResourceRequest = { group: 'kops.k8s.io', kind: 'Cluster', paths: [] };
const KOPS_GROUP: ResourceRequest = { group: 'kops.k8s.io', kind: 'InstanceGroup', paths: [] };

function kopsObjects(inventory: Inventory, pool: string | undefined): { readonly cluster: unknown; readonly group: unknown } {
  return {
    cluster: resourcesOf(inventory, KOPS_CLUSTER)[0]?.content,
    group: resourcesOf(inventory, KOPS_GROUP).find(({ name }) => name === pool)?.content,
  };
}

/**
 * kops neither drains nor stops the nodes of a group with `drainAndTerminate: false` (kubernetes/kops `docs/operations/rolling-update.md`).
 */
function isUpdateDisabled(inventory: Inventory, pool: string | undefined): boolean {
  const { cluster, group } = kopsObjects(inventory, pool);
  return [group, cluster].flatMap((object) => valuesAt(object, 'spec.rollingUpdate.drainAndTerminate'))[0] === false;
}

/** Rollout settings in the configuration files of kops. */
function kopsOptions(inventory: Inventory, pool: string | undefined): RolloutOptions {
  const { cluster, group } = kopsObjects(inventory, pool);
  const amount = (field: string): NodeAmount | undefined =>
    parseAmount(scalarAt(group, `spec.rollingUpdate.${field}`) ?? scalarAt(cluster, `spec.rollingUpdate.${field}`));
  const subnets = valuesAt(cluster, 'spec.subnets').filter((subnet) => valuesAt(group, 'spec.subnets').includes(scalarAt(subnet, 'name')));
  return definedFields({
    maxSurge: amount('maxSurge'),
    maxUnavailable: amount('maxUnavailable'),
    zones: subnets.flatMap((subnet) => scalarAt(subnet, 'zone') ?? []),
  });
}

/** kubernetes/kops `docs/operations/rolling-update.md`, `pkg/instancegroups/settings.go`, `cmd/kops/rolling-update_cluster.go` */
export const INSTANCE_GROUPS = {
  title: 'kops',
  poolLabel: 'kops.k8s.io/instancegroup',
  defaultsFor: (nodes) => (nodes.some(runsOnAws) ? {} : { maxSurge: 0 }),
  replacesTerminatedMachines: true,
  // Validation waits for every critical pod of the control plane. That this covers the etcd member is an assumption.
  gates: () => ['node-ready', 'apiserver-ready', 'etcd-healthy'],
  update: { maxSurge: 1, drainTimeout: '15m', onDrainTimeout: 'fail', soak: '5s', interval: '15s' },
  configured: kopsOptions,
  isUpdateDisabled,
} as const satisfies PoolTraits;

export const kops: Platform = {
  name: 'kops',
  title: 'kops',
  signs: { labels: [INSTANCE_GROUPS.poolLabel] },
  // A new control-plane machine mounts the etcd volume of the old machine, so the member returns (`docs/boot-sequence.md`).
  // etcd-manager adds and removes the members, and backs etcd up every 15 minutes (kubernetes/kops `docs/operations/etcd_backup_restore_encryption.md`).
  findEtcdManager: (image) => /^etcd-manager/.exec(image)?.[0],
  drainsBeforeReplacing: (keeper, installer) => keeper === 'etcd-manager' || installer === 'kops',
  // `nodeup/pkg/model/context.go`
  hasLocalKubelet: () => true,
  // `upup/models/cloudup/resources/addons/coredns.addons.k8s.io`
  dns: { avoidsControlPlane: true },
  pools: { kops: INSTANCE_GROUPS },
  findAddon: ({ [ADDON_LABEL]: name }) => (name && typeof name === 'string' ? { name, label: ADDON_LABEL } : undefined),
  configurationKinds: [KOPS_CLUSTER, KOPS_GROUP],
  rolloutCommand: /kops .{0,100}(?:upgrade|rolling-update)/,
  // It turns anonymous requests off (https://pkg.go.dev/k8s.io/kops/cmd/kube-apiserver-healthcheck).
  commands: { ...kubeadmLayout, name: 'kops', hasAnonymousReadyz: false },
};
