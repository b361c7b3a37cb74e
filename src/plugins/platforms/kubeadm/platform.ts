import { isSince, parseVersion, reachesVersion, type Version } from '../../../kubernetes/versions.js';
import { CONTROL_PLANE_LABEL, MASTER_LABEL } from '../../../model/inventory.js';
import type { Platform } from '../../../kubernetes/platforms/platform.js';
import { KUBEADM_APPLY, KUBEADM_NODE, kubeadmCommands } from './commands.js';

export const KUBEADM_GROUP = 'kubeadm.k8s.io';
export const KUBEADM_CONFIG_MAP = 'kubeadm-config';
/** On the pod of an API server: the address and port from which kubeadm generates the manifests of that node. */
export const ENDPOINT_ANNOTATION = 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint';
const FLAGS_FILE = 'kubeadm-flags.env';
/** kubeadm `cmd/kubeadm/app/cmd/certs.go` */
export const CERTIFICATES_HEADER = /^CERTIFICATE\s+EXPIRES\s+RESIDUAL TIME\s/;

/**
 * `kubeadm upgrade apply` removes the master label from all nodes once the first control-plane node is upgraded (kubernetes v1.24
 * `cmd/kubeadm/app/cmd/upgrade/apply.go`, RemoveOldControlPlaneLabel; https://github.com/kubernetes/kubernetes/pull/107533;
 * https://github.com/kubernetes/enhancements/tree/master/keps/sig-cluster-lifecycle/kubeadm/2067-rename-master-label-taint).
 * From 1.24.1 on, only nodes with the master taint get the new taint (https://github.com/kubernetes/kubernetes/pull/109840).
 */
const MASTER_RENAME = { former: MASTER_LABEL, current: CONTROL_PLANE_LABEL, version: '1.24.0' };
const hasRenamedMaster = (version: Version): boolean => reachesVersion(version, parseVersion(MASTER_RENAME.version)!);

export const kubeadm: Platform = {
  name: 'kubeadm',
  title: 'kubeadm',
  etcdMemberOfLostNode: 'stays',
  // https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/#stacked-etcd-topology
  usesLocalEtcd: true,
  // Controllers: kubernetes#94398; backported to 1.19 in #94442
  // ControlPlaneKubeletLocalMode: kubernetes/enhancements#4471, kubernetes#125780; enabled by default in kubernetes#129956
  connectsLocally: (component, version) => isSince(version, component === 'kubelet' ? '1.33.0' : '1.20.0'),
  // kubernetes#117660, kubernetes#116570
  upgradesKubeProxy: (to) => isSince(to, '1.28.0') || undefined,
  lacksMasterLabel: (version) => isSince(version, MASTER_RENAME.version),
  renamedRoles: (from, to) => (!hasRenamedMaster(from) && hasRenamedMaster(to) ? [MASTER_RENAME] : []),
  // https://github.com/kubernetes/kubernetes/pull/133778
  removesKubeletFlag: (flag) => flag === `pod-infra-container-image=${FLAGS_FILE}`,
  configMap: KUBEADM_CONFIG_MAP,
  annotations: [ENDPOINT_ANNOTATION],
  setupTool: {
    program: 'kubeadm',
    group: KUBEADM_GROUP,
    upgradeFirst: KUBEADM_APPLY,
    upgradeOthers: KUBEADM_NODE,
    joinRefusal: (hasDefect) => (hasDefect('joinAsksEveryMember') ? 'kubeadm rejects control-plane joins' : undefined),
    flagsFile: FLAGS_FILE,
    tableHeader: CERTIFICATES_HEADER,
  },
  nodeCommand: /kubeadm\W+(?:upgrade\W+(?:apply|node)|reset)/,
  commands: kubeadmCommands,
};
