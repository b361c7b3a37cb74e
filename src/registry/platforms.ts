import { aks } from '../platforms/aks/platform.js';
import { clusterApi } from '../platforms/cluster-api/platform.js';
import { doks } from '../platforms/doks/platform.js';
import { eks } from '../platforms/eks/platform.js';
import { gke } from '../platforms/gke/platform.js';
import { k0s } from '../platforms/k0s/platform.js';
import { k3s } from '../platforms/k3s/platform.js';
import { kops } from '../platforms/kops/platform.js';
import { kubeadm } from '../platforms/kubeadm/platform.js';
import { kubespray } from '../platforms/kubespray/platform.js';
import { lke } from '../platforms/lke/platform.js';
import { microk8s } from '../platforms/microk8s/platform.js';
import { openshift } from '../platforms/openshift/platform.js';
import { rke2 } from '../platforms/rke2/platform.js';
import { systemUpgradeController } from '../platforms/system-upgrade-controller/platform.js';
import { talos } from '../platforms/talos/platform.js';

export const PLATFORMS = [
  aks,
  clusterApi,
  doks,
  eks,
  gke,
  k0s,
  k3s,
  kops,
  kubeadm,
  kubespray,
  lke,
  microk8s,
  openshift,
  rke2,
  systemUpgradeController,
  talos,
];

/** The installer that is assumed if the input shows none. */
export const DEFAULT_PLATFORM = kubeadm;
