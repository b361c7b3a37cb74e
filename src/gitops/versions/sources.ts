import { ansibleVariables } from '../../platforms/k3s/versions.js';
import { clusterApi } from '../../platforms/cluster-api/versions.js';
import type { VersionSource } from './declaration.js';
import { eksctl } from '../../platforms/eks/versions.js';
import { kops } from '../../platforms/kops/versions.js';
import { kubeadm } from '../../platforms/kubeadm/versions.js';
import { kubespray } from '../../platforms/kubespray/versions.js';
import { systemUpgrade } from '../../platforms/system-upgrade-controller/versions.js';
import { machineConfig, talconfig } from '../../platforms/talos/upgrades.js';
import { terraform } from './terraform.js';
import { tuppr } from '../../platforms/talos/tuppr.js';

/** Objects that a controller acts on once they are deployed. */
export const OBJECT_SOURCES: readonly VersionSource[] = [systemUpgrade, clusterApi, tuppr];

/** The API groups of those among `FILE_SOURCES` whose files look like manifests. */
export const FILE_SOURCE_GROUPS = /eksctl\.io|kops\.k8s\.io/;

/** Files that a command-line tool reads. */
export const FILE_SOURCES: readonly VersionSource[] = [
  talconfig,
  machineConfig,
  kops,
  eksctl,
  kubeadm,
  kubespray,
  ansibleVariables,
  terraform,
];
