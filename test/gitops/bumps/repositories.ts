/** For each source of version bumps, a repository at a given version and a snapshot of its cluster at 1.30.4. */
import { budget, CONTROL_PLANE, type Files, IDLE_DRILL, node, object, running } from '../pull-request.js';

export function cluster({ poolLabel = '', suffix = '', minAvailable = 1 } = {}): Files {
  const workers = ['east-md-1', 'east-md-2', 'east-md-3'];
  const controlPlane = poolLabel ? [] : ['east-cp-1', 'east-cp-2', 'east-cp-3'];
  const nodes = [...controlPlane.map((name) => node(name, CONTROL_PLANE)), ...workers.map((name) => node(name))];
  for (const { metadata, status } of nodes) {
    status.nodeInfo.kubeletVersion += suffix;
    if (poolLabel) Object.assign(metadata.labels, { [poolLabel]: 'general' });
  }
  const dnsBudget = { ...budget({ minAvailable: 1 }, 'coredns'), metadata: { name: 'coredns', namespace: 'kube-system' } };
  const workloads = [...running('coredns', 'kube-system', workers.slice(1)), ...running('web', 'shop', workers.slice(0, 2))];
  const items = [...nodes, ...workloads, dnsBudget, budget({ minAvailable })];
  return {
    'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    'version.json': JSON.stringify({ serverVersion: { major: '1', minor: '30', gitVersion: `v1.30.4${suffix}` } }),
    ...IDLE_DRILL,
  };
}

export const upgradePlan = (name: 'server' | 'agent', spec: object) =>
  object('upgrade.cattle.io/v1', 'Plan', name, {
    concurrency: 1,
    cordon: true,
    nodeSelector: { matchExpressions: [{ key: CONTROL_PLANE, operator: name === 'server' ? 'Exists' : 'DoesNotExist' }] },
    tolerations: [{ operator: 'Exists' }],
    upgrade: { image: 'rancher/k3s-upgrade' },
    ...(name === 'agent' && { prepare: { image: 'rancher/k3s-upgrade', args: ['prepare', 'server'] }, drain: { force: true } }),
    ...spec,
  });

export const clusterApi = (controlPlane: string, workers: string, name = 'east'): Files => ({
  'control-plane.yaml': object('controlplane.cluster.x-k8s.io/v1beta1', 'KubeadmControlPlane', `${name}-control-plane`, {
    version: controlPlane,
  }),
  'workers.yaml': object('cluster.x-k8s.io/v1beta1', 'MachineDeployment', `${name}-md`, {
    clusterName: name,
    template: { spec: { version: workers } },
  }),
});

export const update = (type: string, before: object, changes: object, actions = ['update']) => ({
  address: `${type}.main`,
  mode: 'managed',
  type,
  change: { actions, before, after: { ...before, ...changes } },
});

export const terraformPlan = (...changes: object[]): Files => ({
  'tfplan.json': JSON.stringify({ format_version: '1.2', terraform_version: '1.9.0', resource_changes: changes }, undefined, 2),
});

export const talconfig = (kubernetesVersion: string, talosVersion = 'v1.8.0'): Files => ({
  'talos/talconfig.yaml': { clusterName: 'east', endpoint: 'https://192.0.2.1:6443', talosVersion, kubernetesVersion, nodes: [] },
});

export const kubespray = (version: string, name = 'east', more = {}): Files => ({
  [`inventory/${name}/group_vars/k8s_cluster/k8s-cluster.yml`]: { kube_version: version, ...more },
});

const EKS = { poolLabel: 'eks.amazonaws.com/nodegroup', suffix: '-eks-a737599' };

interface Source {
  files: (minor: string) => Files;
  cluster?: Parameters<typeof cluster>[0];
  drains?: false;
}

export const SOURCES: Record<string, Source> = {
  'system-upgrade-controller': {
    files: (minor) => ({
      'apps/upgrade.yaml': (['agent', 'server'] as const).map((name) => upgradePlan(name, { version: `v${minor}.4+k3s1` })),
    }),
    cluster: { suffix: '+k3s1' },
  },
  'Cluster API': { files: (minor) => clusterApi(`v${minor}.4`, `v${minor}.4`) },
  'Cluster API topology': {
    files: (minor) => ({
      'east.yaml': object('cluster.x-k8s.io/v1beta2', 'Cluster', 'east', {
        topology: { version: `v${minor}.4`, workers: { machineDeployments: [{ name: 'md' }, { name: 'gpu' }] } },
      }),
    }),
  },
  talconfig: { files: (minor) => talconfig(`v${minor}.4`), drains: false },
  tuppr: {
    files: (minor) => ({
      'upgrade.yaml': object('tuppr.home-operations.com/v1alpha1', 'KubernetesUpgrade', 'k8s', { kubernetes: { version: `v${minor}.4` } }),
    }),
    drains: false,
  },
  kops: {
    files: (minor) => ({ 'kops.yaml': object('kops.k8s.io/v1alpha2', 'Cluster', 'east.example.com', { kubernetesVersion: `${minor}.4` }) }),
  },
  eksctl: {
    files: (minor) => ({
      'eks.yaml': `apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\nmetadata:\n  name: east\n  version: ${minor}\nmanagedNodeGroups: [{ name: general }]\n`,
    }),
    cluster: EKS,
  },
  kubespray: { files: (minor) => kubespray(`${minor}.4`) },
  EKS: {
    files: (version) =>
      terraformPlan(
        update('aws_eks_cluster', { name: 'east', version: '1.30' }, { version }),
        update('aws_eks_node_group', { cluster_name: 'east', node_group_name: 'general', version: '1.30' }, { version }),
      ),
    cluster: EKS,
  },
  AKS: {
    files(minor) {
      const at = (version: string) => ({
        name: 'east',
        kubernetes_version: version,
        default_node_pool: [
          { name: 'general', orchestrator_version: version, upgrade_settings: [{ max_surge: '10%', drain_timeout_in_minutes: 0 }] },
        ],
      });
      return terraformPlan(update('azurerm_kubernetes_cluster', at('1.30'), at(minor)));
    },
    cluster: { poolLabel: 'kubernetes.azure.com/agentpool' },
  },
  GKE: {
    files: (version) =>
      terraformPlan(
        update(
          'google_container_cluster',
          { name: 'east', min_master_version: '1.28', master_version: '1.30.4-gke.1' },
          { min_master_version: version },
        ),
        update(
          'google_container_node_pool',
          { cluster: 'projects/p/locations/l/clusters/east', name: 'general', version: '1.30' },
          { version },
        ),
      ),
    cluster: { poolLabel: 'cloud.google.com/gke-nodepool', suffix: '-gke.1' },
  },
};
