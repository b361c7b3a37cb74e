import type { Platform } from '../../../kubernetes/platforms/platform.js';
import { PAUSABLE_KINDS, pauseOf } from './pauses.js';

const CONTROLLER = 'capi-controller-manager';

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
      controller: CONTROLLER,
      surgesControlPlane: true,
      // The controller continues only when every machine is healthy (preflightChecks of KubeadmControlPlane).
      gates: (hasControlPlane) => (hasControlPlane ? ['etcd-healthy', 'apiserver-ready'] : []),
      update: { maxSurge: 1, onDrainTimeout: 'continue' },
      deletion: { onDrainTimeout: 'continue' },
    },
  },
  workController: { name: CONTROLLER, image: '/cluster-api-controller', mayRunElsewhere: true, lockOn: pauseOf },
  configurationKinds: PAUSABLE_KINDS,
  healthCheckGroup: 'cluster.x-k8s.io',
  controller: { group: 'cluster.x-k8s.io', kinds: ['MachineDeployment', 'KubeadmControlPlane', 'Machine'] },
};
