import type { AssumedCluster } from './assumed-cluster.js';
import type { VersionTable } from '../generated/versions.js';
import { append, sumOf } from './collections.js';
import { normalizeReference, podReferences, workloadReferences } from './workload-ref.js';
import type { ClusterObject } from './cluster-object.js';
import { memoize } from './memoize.js';
import type { Range } from './duration.js';
import type { Located, Place } from './place.js';
import type { Resource } from './resource.js';
import type { DescribedPool } from './rollout.js';
import type { SnapshotFeature } from './snapshot-features.js';
import type { VirtualIp } from './virtual-ip.js';
import type { Json } from './values.js';
import type { Declaration } from './declaration.js';

import type * as documents from '../generated/documents.js';

export type Node = documents.NodeDocument & Located;
export type BootPair = documents.BootPairDocument;
export type Etcd = Omit<documents.EtcdDocument, 'members'> & {
  members?: (NonNullable<documents.EtcdDocument['members']>[number] & Located)[];
} & Located;
export type Member = documents.MemberDocument & Located;
/** A balancer in the words of its own vendor. `members` are objects in the model, also where a document names nodes only. */
export type LoadBalancer = Omit<documents.LoadBalancerDocument, 'members'> & { members?: Member[] } & Located;
/** What the annotations of a pod say about its eviction. */
export interface OwnerMarks {
  /** The annotations, with their values, that ask autoscalers not to evict the pod. */
  readonly protectedBy?: string;
  /** The annotation that allows the loss of the pod's local volumes: of those that it names, or else of all. */
  readonly disposable?: { readonly annotation: string; readonly volumes?: readonly string[] };
}
/** How a pod in the pod network authenticates to the AWS API. `unknown`: a Secret may supply its variables. */
export type AwsCredentials = 'node-role' | 'own' | 'unknown';
/** What admission examines of a pod or a template, in the shape of the API. No field of it can hold a credential. */
export interface PodManifest {
  readonly metadata: { readonly annotations: Json };
  readonly spec: Json;
}
export type Pod = documents.PodDocument & {
  /** Admission can add credentials that the template lacks. */
  readonly awsCredentials?: AwsCredentials;
  readonly claims?: readonly string[];
  readonly admission?: PodManifest;
  /** What the scheduler counts for a pod of a dump. A resize makes this differ from the requests of its workload. */
  readonly requests?: documents.Resources;
} & OwnerMarks &
  Located;
export type Budget = documents.BudgetDocument & Located;
export type Dns = Omit<documents.DnsDocument, 'pods' | 'budget'> & { pods?: Pod[]; budget?: Budget } & Located;
export type Service = Omit<documents.ServiceDocument, 'endpoints'> & { endpoints?: Pod[] } & Located;
/** How long the pods of a workload took from scheduling to readiness, in milliseconds. `warmUp` is the part after their containers started. */
export interface ObservedStart {
  readonly median: number;
  readonly longest: number;
  readonly warmUp: number;
}
export type Workload = Omit<documents.WorkloadDocument, 'pods' | 'budget' | 'roleBudgets'> & {
  pods?: Pod[];
  budget?: Budget;
  roleBudgets?: Budget[];
  observedStart?: ObservedStart & { readonly place: Place };
  /** A kubelet has reported the containers of its pods, so the input was not written by hand or reduced to a sketch. */
  hasContainerStatuses?: true;
  /** The number of Ready pods in its status. */
  readyReplicas?: number;
  /** The longest that its pods take to stop, if that is known to be less than their grace period. */
  shutdownSeconds?: number;
  /** A ReadWriteOnce volume that has to be detached before a pod can start on another node. */
  attachedVolume?: Place;
  /** A pod has a claim whose PersistentVolume the input lacks, so the pod may be bound to its node or zone. */
  hasUnseenVolume?: true;
  /** Its pods come from a dump that cannot show whether a PodDisruptionBudget selects them. */
  hasUnseenBudget?: true;
  minReadySeconds?: number;
  /** Absent if it is the default, or unknown. */
  progressDeadlineSeconds?: number;
  awsCredentials?: AwsCredentials;
  /** Of its template or, if the input lacks that, of one of its pods. */
  admission?: PodManifest;
  /** Of a Deployment: the templates of its ReplicaSets that should have pods, with their pod-template-hash. */
  revisions?: readonly { readonly hash: string; readonly admission: PodManifest }[];
} & Located;
export type Webhook = documents.WebhookDocument & Located;
export type Certificate = documents.CertificateDocument & Located;
export type HealthCheck = documents.HealthCheckDocument & Located;
export type ControlPlane = documents.ControlPlaneDocument & Located;
export type Networking = documents.NetworkingDocument & Located;
export type Client = documents.ClientDocument & Located;
export type ApiClient = documents.ApiClientDocument & Located;

/** A conclusion of the reader that the user should check, such as how dumps were joined or which default was assumed. */
export interface InferredFact {
  /** A short clause, printed after `believed:`. Untrusted text may stand in it. */
  readonly text: string;
  readonly places: readonly Place[];
  /** Its topic, so that the simulation does not repeat it. */
  readonly about?: 'api' | 'etcd' | 'dns' | 'start-times' | 'volumes';
}

/** An API version that some release has removed, where an object of a dump or a manifest shows that it is used. */
export interface ApiUse extends Located {
  /** group/version/resource */
  readonly api: string;
  /**
   * `manifest`: a manifest uses it; `applied`: the last applied manifest did; `written`: a client wrote the object with it; `kept`: the
   * object exists, and its kind has no other version; `helm`: the stored manifest of a Helm release uses it.
   */
  readonly how: 'manifest' | 'applied' | 'written' | 'kept' | 'helm';
  /** Kind namespace/name */
  readonly object: string;
  /** Who wrote it (`managedFields`), or the namespace and name of the Helm release. */
  readonly by?: string;
}

/**
 * One cluster, as far as it is known. A field that is absent is unknown, which is neither its default nor false. Field names
 * are those of `ClusterInventory`; `configure` addresses them by the same path.
 */
export interface Inventory extends Located {
  /** Set if no input describes the cluster. */
  readonly assumed?: AssumedCluster;
  readonly name: string;
  /** What tells the cluster from others in any snapshot: a name that is not just that of a folder, and the uid of kube-system. */
  readonly identity?: { readonly isNamed: boolean; readonly uid: string | undefined };
  readonly kubernetesVersion?: string;
  readonly nodes: readonly Node[];
  readonly etcd?: Etcd;
  readonly loadBalancers: readonly LoadBalancer[];
  readonly dns?: Dns;
  readonly services: readonly Service[];
  readonly workloads: readonly Workload[];
  readonly webhooks: readonly Webhook[];
  readonly certificates: readonly Certificate[];
  /** MachineHealthChecks; absent if the input has none. */
  readonly healthChecks?: readonly HealthCheck[];
  readonly controlPlane?: ControlPlane;
  readonly networking?: Networking;
  readonly rebootDuration?: Range;
  readonly clients: readonly Client[];
  /** Deprecated API versions that clients still request, as group/version/resource. */
  readonly requestedApis?: readonly string[];
  /** What objects show of the same; silence says nothing. */
  readonly apiUses?: readonly ApiUse[];
  /** Absent unless they were collected. The names have their namespace. */
  readonly helmReleases?: readonly { readonly name: string; readonly isDecoded: boolean }[];
  /** Objects of the kinds that rules and add-ons request. Never Secrets. */
  readonly resources?: readonly Resource[];
  /** The address at which each client reaches the API. Workloads with an address of their own are found by `apiEndpointsOf`. */
  readonly apiClients?: readonly ApiClient[];
  readonly virtualIps?: readonly VirtualIp[];
  readonly pools?: readonly DescribedPool[];
  /** The references of Kubernetes objects, by `EntityId`. The dependency graph is built from them. */
  readonly objects?: ReadonlyMap<string, ClusterObject>;
  /** The kinds of which a snapshot has every object, so that a reference to another one does not resolve. */
  readonly listedKinds?: ReadonlySet<string>;
  /** Set for a snapshot of a version of `collect` that did not keep references. */
  readonly lacksReferences?: true;
  /** The groups of fields that a snapshot of an earlier `collect` has dropped. */
  readonly lacksFeatures?: readonly SnapshotFeature[];
  /** The input has a snapshot of the present `collect`, so advice to collect would not help. */
  readonly isCollected?: true;
  /** The sources of a snapshot that have no objects. */
  readonly emptySources?: readonly string[];
  /** Set if the input has a list of the PodDisruptionBudgets, which may be empty. */
  readonly listsBudgets?: true;
  /** The lists above that no input covers: they are unknown, not empty. */
  readonly unsaid?: ReadonlySet<'services' | 'workloads' | 'webhooks' | 'certificates'>;
  readonly provenance?: Readonly<Record<string, { observed?: string; source?: string }>>;
  /** The user's version tables for this cluster. `versionTablesOf` adds the built-in ones. */
  readonly versionTables?: readonly VersionTable[];
  /** From the configuration and the options. Later declarations win. */
  readonly declarations?: readonly Declaration[];
  readonly believed: readonly InferredFact[];
  /** Every file that something of it came from. */
  readonly files: readonly string[];
}

/** The default is that of kubeadm (`etcd.local.dataDir` of its ClusterConfiguration). */
export const etcdDataFolder = ({ etcd }: Pick<Inventory, 'etcd'>): string =>
  String(etcd?.flags?.['data-dir'] ?? '/var/lib/etcd').replace(/\/$/, '');

/** The host of an etcd member that is not on a node: the one that it names, or for an external etcd its own name. */
export function etcdHost(
  { topology }: Pick<Etcd, 'topology'>,
  { node, host, name }: NonNullable<Etcd['members']>[number],
): string | undefined {
  return host ?? (topology === 'external' && node === undefined ? name : undefined);
}

/** By its name, such as `ca` or `etcd-peer-ca`. */
export const isCertificateAuthority = ({ name }: Certificate): boolean => /(?:^|-)ca$/.test(name);

/** How many nodes a node entry stands for. */
export const countOf = (node: Node): number => node.count ?? 1;

/** The name of an entry, or those of all members of a group. */
export const namesOfNode = ({ name, count }: Node): string[] =>
  count === undefined ? [name] : Array.from({ length: count }, (_, index) => `${name}-${index + 1}`);

export const nodesIn = (inventory: Inventory): number => sumOf(inventory.nodes, countOf);

export const countPods = ({ workloads }: Inventory): number => sumOf(workloads, ({ pods }) => pods?.length ?? 0);

/** Whether a node runs the control plane: its role, or the label or taint that kubeadm gives it (`control-plane`; `master` before 1.24). */
export function isControlPlane(node: Node): boolean {
  if (node.roles?.some((role) => CONTROL_PLANE_ROLES.has(role))) return true;
  const { labels } = node;
  // Asked of every node, time and again.
  return labels !== undefined && (labels[CONTROL_PLANE_LABEL] !== undefined || labels[MASTER_LABEL] !== undefined);
}

const CONTROL_PLANE_ROLES: ReadonlySet<string> = new Set(['control-plane', 'controlplane', 'master']);
export const CONTROL_PLANE_LABEL = 'node-role.kubernetes.io/control-plane';
export const MASTER_LABEL = 'node-role.kubernetes.io/master';

export const ROLE_LABEL = 'node-role.kubernetes.io/';

/**
 * A node's label, listed or derived from its zone, architecture and roles
 * (https://kubernetes.io/docs/reference/labels-annotations-taints/).
 */
export function labelOf(node: Node, key: string): string | undefined {
  const listed = node.labels?.[key];
  if (listed !== undefined) return listed;
  if (key === 'topology.kubernetes.io/zone') return node.zone;
  if (key === 'kubernetes.io/arch') return node.architecture;
  if (key === 'kubernetes.io/hostname' && node.count === undefined) return node.name;
  return key.startsWith(ROLE_LABEL) && node.roles?.includes(key.slice(ROLE_LABEL.length)) ? '' : undefined;
}

/** The keys that `labelOf` can derive for a node. */
export const derivedLabelKeys = ({ roles = [] }: Node): string[] => [
  'topology.kubernetes.io/zone',
  'kubernetes.io/arch',
  'kubernetes.io/hostname',
  ...roles.map((role) => ROLE_LABEL + role),
];

/** Whether some node is known to have these labels. If so, nodes without listed labels are taken to lack them. */
export const someNodeHasLabels = ({ nodes }: Inventory, selector: Readonly<Record<string, string>> = {}): boolean =>
  nodes.some((node) => Object.entries(selector).every(([key, value]) => labelOf(node, key) === value));

/** The addresses of some nodes themselves, as the API has them. */
export const hostAddresses = memoize(
  (nodes: readonly Node[]): ReadonlySet<string> => new Set(nodes.flatMap(({ internalIP }) => internalIP ?? [])),
);

/** The node with this name, or the group that has it as a member (`name-1` to `name-N`). */
export function findNode(inventory: Pick<Inventory, 'nodes'>, name: string): Node | undefined {
  const index = nodeIndex(inventory.nodes);
  const exact = index.get(name);
  if (exact) return exact;
  const member = /^(.+)-(\d+)$/.exec(name);
  if (!member) return undefined;
  const group = index.get(member[1]!);
  const number = Number(member[2]);
  return group?.count !== undefined && number >= 1 && number <= group.count && String(number) === member[2] ? group : undefined;
}

const nodeIndex = memoize((nodes: readonly Node[]) => new Map(nodes.map((node) => [node.name, node])));

/** The balancer of a node's kubelet and kube-proxy: the one that the node names, else the only one in front of kube-apiserver. */
export function apiBalancer(inventory: Inventory, node?: Node): LoadBalancer | undefined {
  const fronting = inventory.loadBalancers.filter((balancer) => balancer.fronts === 'kube-apiserver');
  if (node?.loadBalancer !== undefined) return inventory.loadBalancers.find((balancer) => balancer.name === node.loadBalancer);
  return fronting.length === 1 ? fronting[0] : undefined;
}

/** Whether an operator pins a workload to one node by name. Like a DaemonSet's pod, it stops with the node, which is not reported. */
export const isPinnedToNode = ({
  managedBy,
  nodeSelector,
}: {
  readonly managedBy?: string | undefined;
  readonly nodeSelector?: Readonly<Record<string, string>> | undefined;
}): boolean => managedBy !== undefined && nodeSelector?.['kubernetes.io/hostname'] !== undefined;

/** A workload as steps name it in full: namespace/Kind/name. */
export const workloadPath = ({ namespace, kind, name }: Workload): string => `${namespace ?? ''}/${kind ?? ''}/${name}`;

/** All that a step may call a workload or one of its pods, as it is written: the name alone, with its namespace, with its kind. */
export function workloadAliases(workload: Workload): string[] {
  return [...workloadReferences(workload), ...podReferences(workload, workload.pods)];
}

const lastPartOf = (reference: string): string => normalizeReference(reference.slice(reference.lastIndexOf('/') + 1));

/** Spelling out every reference to every pod is slow in a large cluster, so only the names are indexed. */
const workloadsByName = memoize((workloads: readonly Workload[]) => {
  const index = new Map<string, Workload[]>();
  for (const workload of workloads) for (const { name } of [workload, ...(workload.pods ?? [])]) append(index, lastPartOf(name), workload);
  return index;
});

const normalizedAliases = memoize((workload: Workload) => new Set(workloadAliases(workload).map(normalizeReference)));

/** The workloads that a reference in a plan can mean, by their own name or by that of a pod. */
export function workloadsReferredTo({ workloads }: Inventory, reference: string): Workload[] {
  const candidates = workloadsByName(workloads).get(lastPartOf(reference)) ?? [];
  return candidates.filter((workload) => normalizedAliases(workload).has(normalizeReference(reference)));
}

/** Whether a workload is the one that runs the cluster's DNS. */
export function isDns(workload: Workload, dns: Dns): boolean {
  if (dns.workload !== undefined) return dns.workload === workloadPath(workload) || dns.workload === workload.name;
  const own = new Set(dns.pods?.map((pod) => pod.name));
  return workload.pods?.some((pod) => own.has(pod.name)) ?? false;
}

/** The scheduler does not count pods in these phases (kubernetes `pkg/scheduler/scheduler.go`, NewInformerFactory). */
export const TERMINAL_PHASES: ReadonlySet<string> = new Set(['Succeeded', 'Failed']);

/** A node and its inventory entry, which may describe a group of nodes. */
export interface NamedNode {
  readonly name: string;
  readonly node: Node;
}

/** Every node, with groups expanded. */
export const individualNodes = memoize((nodes: Inventory['nodes']): readonly NamedNode[] =>
  nodes.flatMap((node) => namesOfNode(node).map((name) => ({ name, node }))),
);

/** The most nodes that are simulated individually for their pods. The timeline reports any excess. */
export const MOST_POD_HOSTS = 10_000;

export const isControlPlaneNode = (inventory: Inventory, name: string): boolean => isControlPlane(findNode(inventory, name)!);

/** Whether a host runs a member of an external etcd, and is no node. */
export const isEtcdMachine = (inventory: Inventory, host: string): boolean =>
  (inventory.etcd?.members?.some((member) => etcdHost(inventory.etcd!, member) === host) ?? false) && !findNode(inventory, host);
