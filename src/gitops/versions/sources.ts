import { ansibleVariables } from './ansible.js';
import { clusterApi } from './cluster-api.js';
import type { VersionSource } from './declaration.js';
import { eksctl } from './eksctl.js';
import { kops } from './kops.js';
import { kubeadm } from './kubeadm.js';
import { kubespray } from './kubespray.js';
import { systemUpgrade } from './system-upgrade.js';
import { machineConfig, talconfig } from './talos.js';
import { terraform } from './terraform.js';
import { tuppr } from './tuppr.js';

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
