/** The defaults of each platform. docs/node-pools.md shows the same table. */
import type { Node } from '../model/inventory.js';
import type { Gate } from '../model/plan.js';
import type { PlatformName, RolloutOptions } from '../model/rollout.js';

export interface Platform {
  readonly title: string;
  /** The node label that names the pool. */
  readonly poolLabel?: string;
  /** Nodes are updated and uncordoned instead of replaced. */
  readonly inPlace?: true;
  /** `maxUnavailable` alone is the batch size. Otherwise `maxSurge` adds to it. */
  readonly surgeIsSeparate?: true;
  /** All old nodes of a pool are cordoned before the first is drained. */
  readonly cordonsFirst?: true;
  readonly roundsUnavailableUp?: true;
  /** Whether a node surges by default. */
  readonly surgesByDefault?: (node: Node) => boolean;
  /** Nodes with this label are drained before their surge nodes are Ready. */
  readonly spotLabel?: string;
  readonly maxBatch?: number;
  readonly surgesControlPlane?: true;
  readonly oneZoneAtATime?: true;
  /** What must hold before the next batch. */
  readonly gates?: readonly Gate[];
  readonly controlPlaneGates?: readonly Gate[];
  readonly update: RolloutOptions;
  readonly deletion?: RolloutOptions;
  /** How scaling down differs from deletion. */
  readonly scaleDown?: RolloutOptions;
  readonly sizeIsPerZone?: true;
  /** Another label that may name the pool. */
  readonly poolLabelAlias?: string;
}

/** https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html and delete-managed-node-group.html */
const EKS: Platform = {
  title: 'EKS',
  poolLabel: 'eks.amazonaws.com/nodegroup',
  poolLabelAlias: 'alpha.eksctl.io/nodegroup-name',
  surgeIsSeparate: true,
  cordonsFirst: true,
  maxBatch: 100,
  update: { maxSurge: '100%', maxUnavailable: 1, drainTimeout: '15m', onDrainTimeout: 'fail', soak: '60s' },
  deletion: { drainTimeout: '5m', onDrainTimeout: 'continue' },
  // update-managed-node-group.html: a change of the scaling configuration does not respect budgets.
  scaleDown: { respectBudgets: false },
};

const runsOnAws = ({ name, zone = '' }: Node): boolean =>
  /^(?:i-[0-9a-f]{8}|ip-\d+-)/.test(name) || /^[a-z]{2}-[a-z-]+-\d[a-z]$/.test(zone);

export const PLATFORMS: Readonly<Record<PlatformName, Platform>> = {
  eks: EKS,
  // eksctl-io/eksctl `pkg/ctl/delete/nodegroup.go`, and DefaultWaitTimeout. EKS carries out its upgrades.
  eksctl: { ...EKS, deletion: { maxUnavailable: 1, drainTimeout: '25m', onDrainTimeout: 'fail' } },
  // https://learn.microsoft.com/javascript/api/@azure/arm-containerservice/agentpoolupgradesettings
  // https://learn.microsoft.com/azure/aks/delete-node-pool names no timeout, so that of upgrades is assumed.
  aks: {
    title: 'AKS',
    poolLabel: 'kubernetes.azure.com/agentpool',
    poolLabelAlias: 'agentpool',
    roundsUnavailableUp: true,
    update: { maxSurge: '10%', drainTimeout: '30m', onDrainTimeout: 'fail' },
    deletion: { drainTimeout: '30m', onDrainTimeout: 'fail' },
  },
  // https://cloud.google.com/kubernetes-engine/docs/reference/rest/v1/UpgradeSettings, concepts/node-pool-upgrade-strategies and
  // how-to/node-pools; https://cloud.google.com/sdk/gcloud/reference/container/node-pools/delete and container/clusters/resize
  gke: {
    title: 'GKE',
    poolLabel: 'cloud.google.com/gke-nodepool',
    oneZoneAtATime: true,
    sizeIsPerZone: true,
    spotLabel: 'cloud.google.com/gke-spot',
    maxBatch: 100,
    update: { maxSurge: 1, drainTimeout: '1h', onDrainTimeout: 'continue' },
    deletion: { drainTimeout: '1h', onDrainTimeout: 'continue', respectBudgets: false },
  },
  // kubernetes/kops `docs/operations/rolling-update.md`, `pkg/instancegroups/settings.go`, `cmd/kops/rolling-update_cluster.go`
  kops: {
    title: 'kops',
    poolLabel: 'kops.k8s.io/instancegroup',
    surgesByDefault: runsOnAws,
    // Validation waits for every critical pod of the control plane. That this covers the etcd member is an assumption.
    gates: ['node-ready', 'apiserver-ready', 'etcd-healthy'],
    update: { maxSurge: 1, drainTimeout: '15m', onDrainTimeout: 'fail', soak: '5s', interval: '15s' },
  },
  // kubernetes-sigs/cluster-api, MachineRollingUpdateDeployment;
  // https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/machine_deletions
  'cluster-api': {
    title: 'Cluster API',
    surgesControlPlane: true,
    // The controller continues only when every machine is healthy (preflightChecks of KubeadmControlPlane).
    controlPlaneGates: ['etcd-healthy', 'apiserver-ready'],
    update: { maxSurge: 1, onDrainTimeout: 'continue' },
    deletion: { onDrainTimeout: 'continue' },
  },
  // siderolabs/talos `cmd/talosctl/cmd/talos/upgrade.go`; `pkg/kubernetes/kubernetes.go`, DrainTimeout
  talos: { title: 'Talos', inPlace: true, update: { drainTimeout: '5m', onDrainTimeout: 'fail' } },
  // rancher/system-upgrade-controller `pkg/upgrade/job/job.go`. The timeout is the Job deadline that its manifest sets.
  'system-upgrade-controller': {
    title: 'system-upgrade-controller',
    inPlace: true,
    update: { drain: false, drainTimeout: '900s', onDrainTimeout: 'fail' },
  },
};

export const poolLabelsOf = (name: PlatformName): string[] =>
  [PLATFORMS[name].poolLabel ?? [], PLATFORMS[name].poolLabelAlias ?? []].flat();

/** A managed service that is not in the table. */
export const UNKNOWN_PROVIDER: Platform = { title: 'the provider', update: {} };
