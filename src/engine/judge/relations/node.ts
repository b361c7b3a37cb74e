import { type Inventory, isControlPlane, type Node, derivedLabelKeys, individualNodes, labelOf } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { oldestBySkew } from '../../../kubernetes/skew-policy.js';
import { memoize } from '../../../model/memoize.js';
import { type EquivalentNodes, groupEquivalentNodes, mergeByKey } from '../facts/node-classes.js';
import { type Counted, entriesOf } from '../facts/reach.js';
import { kubeletGates } from './component.js';
import { placesOf, relation, type Row, type World } from '../relation.js';

const FACTS = [
  'kubeletVersion',
  'kubeProxyVersion',
  'kernelVersion',
  'containerRuntimeVersion',
  'osImage',
  'manageForeignRoutingPolicyRules',
  'kubeProxyMode',
  'cgroupVersion',
  'swap',
  'ready',
  'unschedulable',
] as const;

export const NODE_FIELDS = {
  name: { type: 'string', what: 'name of the first of them' },
  count: { type: 'int', what: 'the number of nodes' },
  controlPlane: { type: 'bool', what: 'whether they run the control plane, by role or label' },
  kubeletVersion: { type: 'string', what: "the kubelet's version" },
  kubeProxyVersion: { type: 'string', what: "kube-proxy's version" },
  kernelVersion: { type: 'string', what: 'the kernel version, including any distribution suffix' },
  containerRuntimeVersion: { type: 'string', what: 'the container runtime and its version' },
  runtime: { type: 'string', what: 'the container runtime: containerd, cri-o, docker', fact: 'containerRuntimeVersion' },
  runtimeVersion: { type: 'string', what: 'the runtime version', fact: 'containerRuntimeVersion' },
  osImage: { type: 'string', what: 'the operating system as the node names it: Amazon Linux 2, Ubuntu 24.04.3 LTS' },
  manageForeignRoutingPolicyRules: { type: 'bool', what: 'whether systemd-networkd removes routing rules that it did not make' },
  staticPodReferences: {
    type: 'list<string>',
    what: 'static pods whose manifests name a ServiceAccount, Secret, ConfigMap or another object of the API',
    fact: 'staticPodReferences',
  },
  kubeProxyMode: { type: 'string', what: 'the kube-proxy mode', words: ['iptables', 'ipvs', 'nftables', 'userspace', 'none'] },
  cgroupVersion: { type: 'string', what: 'v1 or v2', words: ['v1', 'v2'] },
  failCgroupV1: { type: 'bool', what: 'whether the kubelet rejects cgroup v1; true if unset, the default since v1.35' },
  refusesReferences: {
    type: 'bool',
    what: 'false if PreventStaticPodAPIReferences is explicitly disabled, which allows static pods to reference API objects',
  },
  skipsKernelCheck: {
    type: 'bool',
    what: 'whether KUBE_PROXY_NFTABLES_SKIP_KERNEL_VERSION_CHECK is set',
  },
  allowsNftables: {
    type: 'bool',
    what: 'whether the NFTablesProxyMode feature gate is explicitly enabled',
  },
  usesCriDockerd: { type: 'bool', what: "whether the kubelet's --container-runtime-endpoint is known to be the socket of cri-dockerd" },
  swap: { type: 'bool', what: 'whether swap is on' },
  ready: { type: 'bool', what: 'whether they are Ready' },
  unschedulable: { type: 'bool', what: 'whether they are cordoned' },
} as const;

const fields = {
  ...NODE_FIELDS,
  labels: { type: 'list<string>', what: 'the labels, as key=value; flag(node.labels, "rack") gives the value of one' },
} as const;

function labelledRows({ inventory }: World): Row<typeof fields>[] {
  const least = leastOnNodes(inventory);
  return individualNodes(inventory.nodes).flatMap(({ name, node: entry }) => {
    const keys = new Set([...Object.keys(entry.labels ?? {}), ...derivedLabelKeys(entry)]);
    const labels = entry.labels && [...keys].flatMap((key) => (labelOf(entry, key) === undefined ? [] : `${key}=${labelOf(entry, key)}`));
    return nodeRows([{ node: entry, count: 1 }]).map((row) => ({
      ...row,
      least,
      values: { ...row.values, name, labels },
      places: { ...row.places, labels: placeOf(entry, 'labels') },
    }));
  });
}

export const node = relation({
  name: 'node',
  what: 'Nodes with equal fields share one row, located at the first node. A rule that reads labels gets one row for each node.',
  example: 'node.kubeProxyMode == "userspace"',
  fields,
  rows: ({ inventory }) => {
    const least = leastOnNodes(inventory);
    return nodeRows(entriesOf(inventory.nodes)).map((row) => ({ ...row, least, values: { ...row.values, labels: undefined } }));
  },
  finer: { field: 'labels', rows: labelledRows },
});

/** Lower bounds for the kubelet and kube-proxy versions. */
export function leastOnNodes(inventory: Inventory): Record<'kubeletVersion' | 'kubeProxyVersion', string | undefined> {
  const oldest = oldestBySkew(inventory)?.onNodes;
  return { kubeletVersion: oldest, kubeProxyVersion: oldest };
}

export const nodeRows = memoize((entries: readonly Counted[]): readonly Row<typeof NODE_FIELDS>[] =>
  mergeByKey(groupEquivalentNodes(entries), keyOf).map(({ node: first, count, entries }) => ({
    values: {
      name: first.name,
      count,
      controlPlane: isControlPlane(first),
      kubeletVersion: first.kubeletVersion,
      kubeProxyVersion: first.kubeProxyVersion,
      kernelVersion: first.kernelVersion,
      containerRuntimeVersion: first.containerRuntimeVersion,
      runtime: first.containerRuntimeVersion?.split('://')[0],
      runtimeVersion: first.containerRuntimeVersion?.split('://')[1],
      osImage: first.osImage,
      manageForeignRoutingPolicyRules: first.manageForeignRoutingPolicyRules,
      staticPodReferences: first.staticPodReferences,
      kubeProxyMode: first.kubeProxyMode,
      cgroupVersion: first.cgroupVersion,
      failCgroupV1: first.kubelet?.failCgroupV1 ?? true,
      refusesReferences: refusesReferences(first),
      skipsKernelCheck: skipsKernelCheck(first),
      allowsNftables: allowsNftables(first),
      usesCriDockerd: usesCriDockerd(first),
      swap: first.swap,
      ready: first.ready,
      unschedulable: first.unschedulable,
    },
    place: placeOf(first),
    places: { ...placesOf(first, [...FACTS, 'staticPodReferences']), runtimeVersion: placeOf(first, 'containerRuntimeVersion') },
    of: first.name,
    count,
    entries,
  })),
);

const refusesReferences = (node: Node): boolean => !kubeletGates(node)?.includes('PreventStaticPodAPIReferences=false');
/** Any non-empty value disables the check (kubernetes#130401). */
const skipsKernelCheck = ({ kubeProxy }: Node): boolean =>
  (kubeProxy?.environment?.KUBE_PROXY_NFTABLES_SKIP_KERNEL_VERSION_CHECK ?? '') !== '';
const usesCriDockerd = ({ kubelet }: Node): boolean =>
  kubelet?.flags?.['container-runtime-endpoint']?.endsWith('/cri-dockerd.sock') ?? false;
const allowsNftables = ({ kubeProxy }: Node): boolean =>
  kubeProxy?.featureGates?.NFTablesProxyMode === true || /\bNFTablesProxyMode=true\b/.test(kubeProxy?.flags?.['feature-gates'] ?? '');

function keyOf({ node: entry }: EquivalentNodes): string {
  const checks = [
    entry.kubelet?.failCgroupV1 === false,
    refusesReferences(entry),
    skipsKernelCheck(entry),
    allowsNftables(entry),
    usesCriDockerd(entry),
  ];
  return [isControlPlane(entry), ...checks, ...FACTS.map((field) => entry[field]), entry.staticPodReferences?.join() ?? '?'].join('\0');
}
