/** Registers the traits of all subjects, without their parsers. This is enough to generate schemas and to print a report. */
import { argoCd } from '../addons/argo-cd/argo-cd.js';
import { awsTargetGroups } from '../addons/aws-target-groups/aws-target-groups.js';
import { certManager } from '../addons/cert-manager/cert-manager.js';
import { cloudNativePg } from '../addons/cloudnative-pg/cloudnative-pg.js';
import { contour } from '../addons/contour/contour.js';
import { elasticsearch } from '../addons/elasticsearch/elasticsearch.js';
import { externalSecrets } from '../addons/external-secrets/external-secrets.js';
import { gatekeeper } from '../addons/gatekeeper/gatekeeper.js';
import { istio } from '../addons/istio/istio.js';
import { karpenter } from '../addons/karpenter/karpenter.js';
import { kubeVirt } from '../addons/kubevirt/kubevirt.js';
import { kured } from '../addons/kured/kured.js';
import { linkerd } from '../addons/linkerd/linkerd.js';
import { longhorn } from '../addons/longhorn/longhorn.js';
import { medik8s } from '../addons/medik8s/medik8s.js';
import { metalLb } from '../addons/metallb/metallb.js';
import { openKruise } from '../addons/openkruise/openkruise.js';
import { rookCeph } from '../addons/rook/rook-ceph.js';
import { sealedSecrets } from '../addons/sealed-secrets/sealed-secrets.js';
import { sopsSecretsOperator } from '../addons/sops-secrets-operator/sops-secrets-operator.js';
import { strimzi } from '../addons/strimzi/strimzi.js';
import { traefik } from '../addons/traefik/traefik.js';
import { vault } from '../addons/vault/vault.js';
import { awsNlb } from '../balancers/aws-nlb/vendor.js';
import { azureLb } from '../balancers/azure-lb/vendor.js';
import { f5 } from '../balancers/f5/vendor.js';
import { haproxy } from '../balancers/haproxy/vendor.js';
import { kubeVip } from '../balancers/kube-vip/vendor.js';
import { ipvs, keepalived } from '../balancers/keepalived/vendor.js';
import { nginx } from '../balancers/nginx/vendor.js';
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
import { register } from '../../model/registry.js';

const addons = [
  argoCd,
  awsTargetGroups,
  certManager,
  cloudNativePg,
  contour,
  elasticsearch,
  externalSecrets,
  gatekeeper,
  istio,
  karpenter,
  kubeVirt,
  kured,
  linkerd,
  longhorn,
  medik8s,
  metalLb,
  openKruise,
  rookCeph,
  sealedSecrets,
  sopsSecretsOperator,
  strimzi,
  traefik,
  vault,
];
const balancers = [f5, haproxy, nginx, keepalived, ipvs, kubeVip, awsNlb, azureLb];
const platforms = [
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

register({ addons, balancers, platforms, defaultPlatform: kubeadm, subjects: [...addons, ...balancers, ...platforms] });
