import type { Platform } from '../../../kubernetes/platforms/platform.js';
import type { ResourceRequest } from '../../../model/resource.js';

export const MACHINE_CONFIG_POOLS: ResourceRequest = { group: 'machineconfiguration.openshift.io', kind: 'MachineConfigPool', paths: [] };

/** openshift/machine-config-operator `manifests/machineconfigcontroller/deployment.yaml` */
export const CONTROLLER = 'machine-config-controller';

export const openshift: Platform = {
  name: 'openshift',
  title: 'OpenShift',
  systemNamespaces: /^openshift-/,
  // openshift/cluster-dns-operator `assets/dns/daemonset.yaml`; openshift/sdn#254; openshift/ovn-kubernetes `buildPerNodeLBs`
  dns: { namespace: 'openshift-dns', names: ['dns-default'], label: 'dns.operator.openshift.io/daemonset-dns', runsOnEveryNode: true },
  healthCheckGroup: 'machine.openshift.io',
  // The router uses only ready endpoints (openshift/router `pkg/router/controller/endpointsubset/converter.go`).
  routes: [{ group: 'route.openshift.io', kind: 'Route', plural: 'routes', backends: ['spec.to', 'spec.alternateBackends'] }],
  replicaKinds: [{ group: 'apps.openshift.io', kind: 'DeploymentConfig' }],
  controller: { kinds: ['ClusterVersion', 'MachineConfig'] },
  // The provider runs it for a hosted control plane.
  workController: { name: CONTROLLER, mayRunElsewhere: true },
  configurationKinds: [MACHINE_CONFIG_POOLS],
  groupWords: ['openshift', 'ocp'],
};
