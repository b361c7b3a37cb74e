/** The ClusterInventory of an assumed cluster. Nothing in it is fragile, so that every harm is the plan's own. */
import { ASSUMED, ASSUMED_NETWORK } from '../../../model/assumed-cluster.js';
import { CONTROL_PLANE_LABEL } from '../../../model/inventory.js';
import { API_VERSION } from '../../read/native/kind.js';
import { type Host, hostsWithRole, isNode, type NamedWorkload, type Outline } from './outline.js';

/** The address of the load balancer ends in this number, and those of the hosts in the smaller ones. */
const LAST_ADDRESS = 254;
/** https://kubernetes.io/docs/reference/networking/ports-and-protocols/ */
const API_PORT = 6443;

function addressOf(host: Host, { hosts }: Outline): string | undefined {
  const number = hosts.indexOf(host) + 1;
  return host.address ?? (number < LAST_ADDRESS ? `${ASSUMED_NETWORK}${number}` : undefined);
}

/** A distribution has a build number after its name, as in `v1.35.6+k3s1`. */
function versionOn({ platform }: Outline, version: string): string {
  const sign = platform?.signs?.version;
  return sign?.startsWith('+') ? `v${version}${sign}1` : `v${version}`;
}

function nodeOf(host: Host, outline: Outline): object {
  const { platform, versions } = outline;
  const isServer = host.role === 'control-plane';
  const version = versionOn(outline, isServer ? versions.controlPlane : versions.workers);
  const isTainted = isServer && !platform?.hasUntaintedServers;
  return {
    name: host.name,
    internalIP: addressOf(host, outline),
    roles: [host.role],
    kubeletVersion: version,
    kubeProxyVersion: version,
    kubeProxyMode: 'iptables',
    osImage: platform?.signs?.osImage,
    cgroupVersion: 'v2',
    swapAtBoot: false,
    taints: isTainted ? [{ key: CONTROL_PLANE_LABEL, effect: 'NoSchedule' }] : [],
  };
}

/** The check is that of https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md, but on `/readyz`. */
function balancerOf({ hosts, vendor = 'generic' }: Outline): object {
  const machines = hostsWithRole(hosts, 'balancer').map(({ name }) => name);
  return {
    name: `${ASSUMED}-balancer-1`,
    vendor,
    fronts: 'kube-apiserver',
    address: `${ASSUMED_NETWORK}${LAST_ADDRESS}`,
    port: API_PORT,
    ...(machines.length > 0 && { hosts: machines }),
    members: hostsWithRole(hosts, 'control-plane').map(({ name }) => name),
    onMarkedDown: 'shutdown-sessions',
    monitor: { type: 'https', path: '/readyz', interval: '2s', fall: 3, rise: 2 },
  };
}

function etcdOf(outline: Outline): object {
  const members = hostsWithRole(outline.hosts, 'etcd').map((host) => ({ name: host.name, address: addressOf(host, outline) }));
  return members.length > 0 ? { topology: 'external', members } : { topology: 'stacked' };
}

const podsOn = (nodes: readonly string[], owner: string): object[] =>
  nodes.map((node, index) => ({ name: `${ASSUMED}-${owner}-${index + 1}`, node }));

/** The project's own choice. It is long enough for kube-proxy to remove the endpoint of a terminating pod. */
const SHUTDOWN_DELAY_SECONDS = 5;
const REDUNDANT = { spreading: 'preferred', budget: { maxUnavailable: 1 } } as const;

const daemonSetOf = (workload: NamedWorkload, nodes: readonly string[]): object => ({
  ...workload,
  tolerations: [{ operator: 'Exists' }],
  pods: podsOn(nodes, workload.name),
});

function applicationOf({ namespace, kind, name }: NamedWorkload, nodes: readonly string[]): object {
  const pods = podsOn(nodes, name);
  const labels = { app: name };
  return { name, namespace, kind, replicas: pods.length, labels, ...REDUNDANT, preStopSeconds: SHUTDOWN_DELAY_SECONDS, pods };
}

/** A small application runs on the first two nodes, which are those that the runbook names. A large one runs on every node. */
function workloadsOf({ hosts, platform, workloads }: Outline): object {
  const nodes = hosts.filter(isNode).map(({ name }) => name);
  const workers = hostsWithRole(hosts, 'worker').map(({ name }) => name);
  const servers = platform?.hasUntaintedServers ? hostsWithRole(hosts, 'control-plane').map(({ name }) => name) : [];
  const schedulable = [...workers, ...servers];
  const pair = [schedulable[0]!, schedulable[1] ?? schedulable[0]!];
  const small = { namespace: ASSUMED, kind: 'Deployment', name: 'small' };
  const large = { namespace: ASSUMED, kind: 'Deployment', name: 'large' };
  const agent = { namespace: ASSUMED, kind: 'DaemonSet', name: 'agent' };
  return {
    dns: { provider: 'coredns', replicas: 2, lameduck: `${SHUTDOWN_DELAY_SECONDS}s`, ...REDUNDANT, pods: podsOn(pair, 'dns') },
    workloads: [
      applicationOf(small, pair),
      ...workloads.map((workload) => (workload.kind === 'DaemonSet' ? daemonSetOf(workload, nodes) : applicationOf(workload, pair))),
      applicationOf(large, schedulable.length > pair.length ? schedulable : pair),
      daemonSetOf(agent, nodes),
    ],
    services: [small, large].map(({ namespace, name }) => ({ name, namespace, selector: { app: name } })),
  };
}

function controlPlaneOf(outline: Outline): object {
  const { platform } = outline;
  if (platform?.isManaged) return { controlPlane: { managed: true } };
  return {
    controlPlane: { endpoint: `${ASSUMED_NETWORK}${LAST_ADDRESS}:${API_PORT}`, installer: platform?.name },
    etcd: etcdOf(outline),
    loadBalancers: [balancerOf(outline)],
  };
}

export const inventoryDocument = (outline: Outline): object => ({
  apiVersion: API_VERSION,
  kind: 'ClusterInventory',
  metadata: { name: ASSUMED },
  spec: {
    kubernetesVersion: versionOn(outline, outline.versions.controlPlane),
    nodes: outline.hosts.filter(isNode).map((host) => nodeOf(host, outline)),
    ...controlPlaneOf(outline),
    ...workloadsOf(outline),
  },
});
