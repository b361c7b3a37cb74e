import type { Platform } from '../../../kubernetes/platforms/platform.js';

export const clusterApi: Platform = {
  name: 'cluster-api',
  infrastructure: { nodes: ['cluster-api'] },
  title: 'Cluster API',
  drainsBeforeReplacing: (keeper) => keeper.endsWith('ControlPlane'),
  // kubernetes-sigs/cluster-api, MachineRollingUpdateDeployment;
  // https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/machine_deletions
  pools: {
    'cluster-api': {
      title: 'Cluster API',
      surgesControlPlane: true,
      // The controller continues only when every machine is healthy (preflightChecks of KubeadmControlPlane).
      gates: (hasControlPlane) => (hasControlPlane ? ['etcd-healthy', 'apiserver-ready'] : []),
      update: { maxSurge: 1, onDrainTimeout: 'continue' },
      deletion: { onDrainTimeout: 'continue' },
    },
  },
  healthCheckGroup: 'cluster.x-k8s.io',
  controller: { group: 'cluster.x-k8s.io', kinds: ['MachineDeployment', 'KubeadmControlPlane', 'Machine'] },
};
