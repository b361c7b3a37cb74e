/** Extracts from an inventory what the commands of a plan depend on. */
import { parseVersion } from '../versions.js';
import { normalizeReference, podReferences, refersToWorkload } from '../../model/workload-ref.js';
import { upgradesEtcdData } from '../platforms/components.js';
import {
  etcdHost,
  findNode,
  type Inventory,
  isControlPlane,
  isDns,
  type LoadBalancer,
  namesOfNode,
  type Node,
  type Workload,
} from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { type ActionStep, actionsOf, type NodeTarget, type Plan, type Step } from '../../model/plan.js';
import type { Site, SiteBalancer, SiteWorkload } from '../../model/site.js';
import { targetMatchesNode } from '../../model/targets.js';
import { platformCommandsFor } from './platform.js';
import { restartFlagsOf } from '../reconcilers.js';
import { rolloutTimeoutMinutes } from '../rolling-update.js';
import { serversNamedBy } from '../dependencies/servers.js';
import { volumesDrainedBy } from '../software/drained-volumes.js';
import { hasEmptyDir } from '../software/disposable-volumes.js';

/** The names of the nodes and hosts of a target, in the order in which a plan takes them. */
export function nodeNames(inventory: Inventory, target: NodeTarget): string[] {
  const named = target.names.flatMap((name) => {
    const node = findNode(inventory, name);
    return node?.name === name ? namesOfNode(node) : [name];
  });
  return [...new Set([...named, ...inventory.nodes.filter((node) => targetMatchesNode(target, node)).flatMap(namesOfNode)])];
}

function packagesOf(nodes: readonly Node[]): Pick<Site, 'packages'> {
  const all = (family: RegExp): boolean => nodes.length > 0 && nodes.every(({ osImage = '' }) => family.test(osImage));
  if (all(/^(?:Ubuntu|Debian)/)) return { packages: 'apt' };
  return all(/^(?:Red Hat Enterprise Linux \d|CentOS|Rocky|AlmaLinux|Oracle Linux)/) ? { packages: 'dnf' } : {};
}

const minorOf = ({ kubernetesVersion, nodes }: Inventory): number =>
  parseVersion(kubernetesVersion ?? nodes[0]?.kubeletVersion ?? '')?.minor ?? Infinity;

/** kubectl 1.20 renamed --delete-local-data. */
export const requiredDrainFlags = (inventory: Inventory, deletesVolumes: boolean): Site['drainFlags'] => ({
  ignoreDaemonsets: true,
  ...(deletesVolumes && { [minorOf(inventory) < 20 ? 'deleteLocalData' : 'deleteEmptydirData']: true }),
});

/** The flags for the drains that state none. kubectl then refuses a node with a volume that is not confirmed. */
function drainFlagsOf(inventory: Inventory, steps: readonly Step[]): Site['drainFlags'] {
  const isConfirmed = volumesDrainedBy(inventory, steps, () => true).length === 0;
  return requiredDrainFlags(inventory, hasEmptyDir(inventory) && isConfirmed);
}

export function siteBalancer(
  inventory: Inventory,
  { name, vendor, fronts, pool, hosts, adminSocket, managedBy, members = [] }: LoadBalancer,
): SiteBalancer {
  const own = members.map(({ at: _at, ...member }) => {
    const address = member.address ?? findNode(inventory, member.node ?? '')?.internalIP;
    return { ...member, ...(address && { address }) };
  });
  return {
    name,
    ...(vendor && { vendor }),
    ...(fronts && { fronts }),
    ...(pool && { pool }),
    ...(managedBy && { managedBy }),
    ...(adminSocket && { adminSocket, hosts: hosts ?? [] }),
    members: own,
  };
}

/** An authentication configuration may restrict anonymous requests too (https://kubernetes.io/docs/reference/access-authn-authz/authentication/#anonymous-requests). */
export const refusesAnonymous = (flags: Readonly<Record<string, string>> = {}): boolean =>
  flags['anonymous-auth'] === 'false' || flags['authentication-config'] !== undefined;

const clusterFacts = memoize((inventory: Inventory): Omit<Site, 'workloads' | 'localSteps' | 'drainFlags'> => {
  const { nodes, etcd, controlPlane } = inventory;
  const platform = platformCommandsFor(inventory);
  const etcdHosts = etcd?.members?.flatMap((member) => etcdHost(etcd, member) ?? []) ?? [];
  const mode = nodes[0]?.kubeProxyMode;
  return {
    platform: platform.name,
    servers: nodes.filter(isControlPlane).flatMap(namesOfNode),
    apiPort: /^\d+$/.exec(controlPlane?.apiserver?.flags?.['secure-port'] ?? '')?.[0] ?? '6443',
    ...(refusesAnonymous(controlPlane?.apiserver?.flags) && { refusesAnonymous: true }),
    etcd: etcdHosts.length > 0 ? 'external' : platform.hasEtcdPods && etcd?.topology !== 'external' ? 'pods' : 'embedded',
    ...(inventory.assumed && platform.hasAnonymousReadyz && { isEtcdAssumed: true }),
    etcdHosts,
    otherHosts: [...etcdHosts, ...inventory.loadBalancers.flatMap(({ hosts = [] }) => hosts)].filter((host) => !findNode(inventory, host)),
    addresses: nodes.flatMap((node) =>
      node.internalIP !== undefined && (platform.nodeApi || isControlPlane(node)) ? [[node.name, node.internalIP] as const] : [],
    ),
    cordoned: nodes.filter(({ unschedulable }) => unschedulable).flatMap(namesOfNode),
    // "policy/v1 Eviction is available in v1.22+" (https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/).
    evictionVersion: minorOf(inventory) < 22 ? 'policy/v1beta1' : 'policy/v1',
    ...(platform.units === 'packages' && platform.upgrade && packagesOf(nodes)),
    ...(mode !== undefined && { kubeProxyMode: mode }),
    balancers: inventory.loadBalancers.map((balancer) => siteBalancer(inventory, balancer)),
  };
});

/** The labels of a workload's pods, without those that differ between revisions. */
export const selectorOf = ({ labels = {} }: Pick<Workload, 'labels'>): string =>
  Object.entries(labels)
    .flatMap(([key, value]) => (key.endsWith('-hash') ? [] : `${key}=${value}`))
    .join(',');

/** Cluster DNS as a workload. Without one in the inventory, it has kubeadm's names. */
export function dnsWorkload({ dns, workloads }: Inventory): Workload | undefined {
  if (!dns) return undefined;
  const [name = dns.provider ?? 'coredns', kind = 'Deployment', namespace = 'kube-system'] = dns.workload?.split('/').reverse() ?? [];
  const own = workloads.find((workload) => isDns(workload, dns));
  return { name, kind, namespace, labels: { 'k8s-app': 'kube-dns' }, at: dns.at, ...(dns.pods && { pods: dns.pods }), ...own };
}

export const objectOf = ({ kind = 'Deployment', name }: Workload): string => `${kind.toLowerCase()}/${name}`;

function workloadOf(inventory: Inventory, reference: string): SiteWorkload[] {
  const dns = dnsWorkload(inventory);
  const all = dns ? [dns, ...inventory.workloads] : inventory.workloads;
  const isDnsName = [inventory.dns?.provider ?? 'coredns', 'kube-dns'].includes(normalizeReference(reference));
  const whole = all.find((one) => refersToWorkload(reference, one)) ?? (isDnsName ? dns : undefined);
  const workload = whole ?? all.find((one) => podReferences(one, one.pods).includes(reference));
  if (!workload) return [];
  const selector = selectorOf(workload);
  const replicas = workload.replicas ?? workload.pods?.length;
  return [
    {
      reference,
      namespace: workload.namespace ?? 'default',
      object: objectOf(workload),
      restartFlags: restartFlagsOf(inventory, workload),
      rolloutMinutes: rolloutTimeoutMinutes(workload),
      ...(!whole && { pod: reference.split('/').at(-1)! }),
      ...(selector !== '' && { selector }),
      ...(replicas !== undefined && { replicas }),
      ...(workload.strategy?.type === 'OnDelete' && { isOnDelete: true }),
    },
  ];
}

function firstUpgraded(inventory: Inventory, steps: readonly Step[], batch: NodeTarget): string | undefined {
  const { servers } = clusterFacts(inventory);
  for (const step of steps) {
    const target = ('nodes' in step && step.nodes) || batch;
    const upgrades = step.kind === 'action' && step.action === 'upgrade' && upgradesEtcdData(step.component);
    const own = upgrades ? nodeNames(inventory, target).find((name) => servers.includes(name)) : undefined;
    const first = step.kind === 'action' ? own : firstUpgraded(inventory, step.steps, target);
    if (first !== undefined) return first;
  }
  return undefined;
}

const referencesOf = ({ workload, pods = [], component }: ActionStep): string[] =>
  [workload ?? [], pods, component === 'coredns' || component === 'kube-dns' ? component : []].flat();

export function siteOf(inventory: Inventory, { steps, commands }: Pick<Plan, 'steps' | 'commands'>): Site {
  const references = new Set(actionsOf(steps).flatMap(referencesOf));
  const first = firstUpgraded(inventory, steps, { names: [], role: 'control-plane' });
  return {
    ...clusterFacts(inventory),
    drainFlags: drainFlagsOf(inventory, steps),
    otherHosts: [...new Set([...clusterFacts(inventory).otherHosts, ...serversNamedBy(inventory, steps)])],
    ...(first !== undefined && { firstUpgraded: first }),
    localSteps: [...(commands ?? [])].flatMap(([id, { isLocal }]) => (isLocal ? id : [])),
    workloads: [...references].flatMap((reference) => workloadOf(inventory, reference)),
  };
}
