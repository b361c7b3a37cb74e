import { type Inventory, nodesIn } from '../../../model/inventory.js';
import { installerOf } from '../../../kubernetes/platforms/detect.js';
import { placeOf } from '../../../model/place.js';
import { oldestBySkew } from '../../../kubernetes/skew-policy.js';
import { relation, type Row } from '../relation.js';
import { controlPlaneSize } from '../facts/control-plane.js';
import { versionOfPlugin } from '../facts/network-plugin.js';

const fields = {
  name: { type: 'string', what: 'its name' },
  version: { type: 'string', what: 'kubernetesVersion', fact: 'kubernetesVersion' },
  cni: { type: 'string', what: 'its network plugin, such as calico or cilium', fact: 'networking/cni' },
  cniVersion: { type: 'string', what: "the image tag of that plugin's agent", fact: 'workloads' },
  daemonSets: { type: 'list<string>', what: 'the names of its known DaemonSets, without their namespaces' },
  kubeProxyModes: { type: 'list<string>', what: 'the distinct kube-proxy modes of its nodes; an unknown mode is an empty string' },
  nodes: { type: 'int', what: 'how many nodes it has' },
  controlPlaneNodes: { type: 'int', what: 'how many of them are control-plane nodes, by role, label or taint' },
  installer: { type: 'string', what: 'the installer: kubeadm, k3s, rke2, ...', fact: 'controlPlane/installer' },
  managed: { type: 'bool', what: 'whether a provider manages the control plane; defaults to false' },
  keeper: {
    type: 'string',
    what: 'the controller that replaces control-plane machines, such as KubeadmControlPlane; empty if unset',
  },
  healthChecked: { type: 'bool', what: 'whether its MachineHealthChecks are given' },
  etcdTopology: {
    type: 'string',
    what: 'whether etcd runs on the control-plane nodes',
    fact: 'etcd/topology',
    words: ['stacked', 'external'],
  },
} as const;

export const cluster = relation({
  name: 'cluster',
  what: 'The cluster that the plan is for: one row.',
  example: 'cluster.controlPlaneNodes < 3',
  fields,
  rows: ({ inventory }) => [clusterRowOf(inventory)],
});

/** The only row of the relation, which needs no plan. */
export const clusterRowOf = (inventory: Inventory): Row<typeof fields> => ({
  values: {
    name: inventory.name,
    version: inventory.kubernetesVersion,
    cni: inventory.networking?.cni,
    cniVersion: versionOfPlugin(inventory.networking?.cni ?? '', inventory),
    daemonSets: inventory.workloads.flatMap(({ kind, name }) => (kind === 'DaemonSet' ? name : [])),
    kubeProxyModes: [...new Set(inventory.nodes.map(({ kubeProxyMode }) => kubeProxyMode ?? ''))],
    nodes: nodesIn(inventory),
    controlPlaneNodes: controlPlaneSize(inventory),
    installer: installerOf(inventory),
    managed: inventory.controlPlane?.managed ?? false,
    keeper: inventory.controlPlane?.keeper ?? '',
    healthChecked: inventory.healthChecks !== undefined,
    etcdTopology: inventory.etcd?.topology,
  },
  place: placeOf(inventory),
  least: { version: oldestBySkew(inventory)?.apiServer },
  places: {
    version: placeOf(inventory, 'spec/kubernetesVersion'),
    cni: inventory.networking ? placeOf(inventory.networking, 'cni') : placeOf(inventory, 'spec/networking'),
    ...(inventory.etcd && { etcdTopology: placeOf(inventory.etcd, 'topology') }),
  },
  of: inventory.name,
});
