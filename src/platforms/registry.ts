import { aks } from './aks/platform.js';
import { clusterApi } from './cluster-api/platform.js';
import { doks } from './doks/platform.js';
import { eks } from './eks/platform.js';
import { gke } from './gke/platform.js';
import { k0s } from './k0s/platform.js';
import { k3s } from './k3s/platform.js';
import { kops } from './kops/platform.js';
import { kubeadm } from './kubeadm/platform.js';
import { kubespray } from './kubespray/platform.js';
import { lke } from './lke/platform.js';
import { microk8s } from './microk8s/platform.js';
import { openshift } from './openshift/platform.js';
import { rke2 } from './rke2/platform.js';
import { systemUpgradeController } from './system-upgrade-controller/platform.js';
import { talos } from './talos/platform.js';
import type { Platform } from './platform.js';

export const PLATFORMS: readonly Platform[] = [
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
export const DEFAULT_PLATFORM: Platform = kubeadm;
