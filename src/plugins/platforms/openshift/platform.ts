import type { Platform } from '../../../kubernetes/platforms/platform.js';

export const openshift: Platform = {
  name: 'openshift',
  title: 'OpenShift',
  systemNamespaces: /^openshift-/,
  // openshift/cluster-dns-operator `assets/dns/daemonset.yaml`; openshift/sdn#254; openshift/ovn-kubernetes `buildPerNodeLBs`
  dns: { namespace: 'openshift-dns', names: ['dns-default'], label: 'dns.operator.openshift.io/daemonset-dns', runsOnEveryNode: true },
  healthCheckGroup: 'machine.openshift.io',
  controller: { kinds: ['ClusterVersion', 'MachineConfig'] },
  groupWords: ['openshift', 'ocp'],
};
