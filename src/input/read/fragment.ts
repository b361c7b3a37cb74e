import type { PodStart } from '../../kubernetes/start-times.js';
import type { VersionTables } from '../../kubernetes/versions/tables.js';
import type { ClusterObject } from '../../model/cluster-object.js';
import type { Finding } from '../../model/finding.js';
import type * as model from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import type { Basis, Located, Place } from '../../model/place.js';
import type { Json } from '../../model/values.js';
import type { TrackedCheck } from '../../model/virtual-ip.js';
import type { Source } from '../../source/source.js';
import type { InferenceWithDefaults } from './assumed.js';
import type { Row } from './connections/table.js';
import type { HostReport } from './hosts/records.js';
import type { PodFacts } from './kubectl/pod-facts.js';
import type { DescribedPool } from '../../model/rollout.js';
import type { GroupKind, Resource } from '../../model/resource.js';

/** A file as it was given: its path as the user would write it, and its text. */
export interface Input {
  readonly file: string;
  readonly text: string;
}

/** A file that was taken apart once: its documents (YAML, JSON) or its objects (another syntax), and where everything is. */
export interface Parsed {
  readonly file: string;
  readonly source: Source;
  /** Detected from the text, never from the file's name alone: yaml, json, lines, kubectl-text, runbook, or a balancer's syntax. */
  readonly syntax: string;
  /** One value a document; a TMOS file is one document whose value is its tree of objects. */
  readonly documents: readonly unknown[];
  /** What is wrong with the text itself, as findings `input/syntax`. */
  readonly problems: readonly Finding[];
  /** The warning for a `kubectl cluster-info dump` that ends early. Its nodes are complete, but the pods of any node may be missing. */
  readonly cutOff?: Finding;
  /** The file was not named, but lies beside a plan without an inventory. Its facts are used, and its plans are not. */
  readonly factsOnly?: true;
  /** The kinds of objects that rules bind. */
  readonly ruleKinds?: readonly GroupKind[];
  /** The files whose version tables apply to the clusters and plans of this one. */
  readonly versionFiles?: readonly Parsed[];
  /** The version tables of all clusters, if the user has any. Uses of the APIs that they remove are kept. */
  readonly versionTables?: VersionTables;
  /** What the plans in it are judged by that name no inventory, instead of what lies beside them: paths or globs, as in `file`. */
  readonly inventory?: readonly string[];
  /** The files on the command line for its plans. They replace the cluster that a plan would use, or else add to that cluster. */
  readonly commandLine?: { readonly files: readonly string[]; readonly replaces: boolean };
  /** The cluster that a generated plan is for, if its inventory files describe several. */
  readonly cluster?: string;
  /** Applies a repository's manifests to the facts of the cluster that this file describes. */
  readonly overlay?: (observed: readonly Fragment[]) => readonly Fragment[];
  /** The manifests that `overlay` applies, for the cluster of this name. */
  readonly overlaid?: (cluster: string) => readonly { readonly value: Json; readonly place: Place }[];
}

/** A value that stands alone, with where it stands. */
export interface Given<T> {
  readonly value: T;
  readonly place: Place;
  /** How it was derived, if no input states it. */
  readonly basis?: Basis;
  /** Parts of it that stand elsewhere, by their path below it. */
  readonly below?: Readonly<Record<string, Place>>;
  /** Configured, like kubeadm's kubernetesVersion, and not observed. An observed value takes precedence. */
  readonly intended?: true;
}

/** A pod as the API lists it, before it is joined to its workload. */
export interface ListedPod extends Located, model.OwnerMarks, Readonly<PodFacts> {
  readonly name: string;
  readonly namespace: string;
  readonly node?: string;
  readonly ip?: string;
  readonly ready?: boolean;
  readonly phase?: string;
  /** Its deletionTimestamp, if it is terminating. */
  readonly deadline?: string;
  readonly terminating?: boolean;
  /** Always set for a terminating pod, so that an empty list rules them out. */
  readonly finalizers?: string[];
  /** It has owners, but no controller. */
  readonly unmanaged?: boolean;
  /** The API group of its owner, if that is a custom resource. */
  readonly ownerGroup?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly owner?: { readonly kind: string; readonly name: string };
  /** During an in-place resize, the smaller of the requests in its spec and in its status. */
  readonly leastRequests?: model.Workload['requests'];
  /** The names of its PersistentVolumeClaims. */
  readonly claims?: readonly string[];
  readonly start?: PodStart;
  /** It has container statuses, although they give no `start`. */
  readonly hasStatuses?: true;
  /** An operator recreates it, although it has no controller. */
  readonly recreated?: true;
  /** Whether the kubelet made it from a file of its own (control-plane components, node-local proxies): nothing moves such a pod. */
  readonly static?: true;
}

/** A ReplicaSet of a Deployment, before it is joined to that. */
export type ListedRevision = NonNullable<model.Workload['revisions']>[number] & { readonly namespace: string; readonly deployment: string };

/** An API server that a configuration names with its node (kubeadm's ClusterStatus). */
export interface ApiEndpoint extends Located {
  readonly name: string;
  readonly address?: string;
  readonly port?: number;
}

/** A budget as the API lists it, before its selector is joined to workloads. */
export interface ListedBudget extends Located {
  /** It comes from a manifest, so it replaces a dumped budget of the same name. */
  readonly declared?: true;
  readonly name: string;
  readonly namespace: string;
  readonly selector?: {
    readonly matchLabels?: Readonly<Record<string, string>>;
    readonly matchExpressions?: readonly { key: string; operator: string; values?: readonly string[] }[];
  };
  readonly minAvailable?: number | string;
  readonly maxUnavailable?: number | string;
  readonly unhealthyPodEvictionPolicy?: 'IfHealthyBudget' | 'AlwaysAllow';
  readonly syncFailed?: true;
  /** The counts in the status, if that status allows no disruption. */
  readonly exhausted?: { readonly expectedPods: number | undefined; readonly desiredHealthy: number | undefined };
  readonly perNode?: true;
}

/** A Plan of Rancher's system-upgrade-controller that upgrades k3s or RKE2: what it does to nodes once it is applied. */
export interface UpgradePlan extends Located {
  readonly name: string;
  readonly distribution: string;
  /** Undefined: the newest of a channel. */
  readonly version?: string;
  /** How many nodes at once. */
  readonly concurrency: number;
  readonly cordon: boolean;
  /** The flags of the drain, where it drains. */
  readonly drain?: Readonly<Record<string, unknown>>;
  readonly selector: NonNullable<ListedBudget['selector']>;
  /** The Plan that it waits for. */
  readonly after?: string;
}

/** A volume by its claim (namespace/name). `local` binds its pod to one node, and `zonal` to one zone. */
export interface BoundVolume {
  readonly claim: string;
  /** Undefined for a volume that spans zones, or is restricted by other labels. */
  readonly type: 'local' | 'zonal' | 'hostPath' | undefined;
  readonly topology: NonNullable<model.Pod['volumeTopology']>[number] | undefined;
  readonly place: Place;
}

/** A ReadWriteOnce volume that can move between nodes. */
export type AttachedVolume = Pick<BoundVolume, 'claim' | 'place'>;

/** An established connection as a balancer or a node lists it; `at` is its line. */
export interface ListedConnection extends Row {
  readonly at: Place;
}

/** An address that moves between hosts, as the configuration of one of them has it (VRRP). */
export interface FloatingAddress extends Located {
  /** What that configuration calls it. */
  readonly name: string;
  readonly addresses: readonly Given<string>[];
  /** What the host calls itself, and its own address; others that share the floating one. */
  readonly host?: string;
  readonly source?: string;
  readonly peers: readonly string[];
  /** The one with the highest has the address. */
  readonly priority?: number;
  /** Whether it begins with the address. */
  readonly first: boolean | undefined;
  /** Whether it takes the address back when it returns. */
  readonly returns: boolean;
  /** From the other one's death to this one answering. */
  readonly takeover?: string;
  readonly watched: readonly TrackedCheck[];
}

/** What one document says of a cluster, in the model's words, before it is joined with what the others say. */
export interface Fragment {
  /** The `overlay` of its file. */
  readonly overlay?: Parsed['overlay'];
  /** When one of its nodes was heard of last: what is dumped is no older. */
  readonly heard?: string;
  /** The adapter: `native`, `kubectl`, `bigip`, `icontrol`, `as3`, `haproxy`, `nginx`, `keepalived`, `aws`. */
  readonly format: string;
  /** `written` by a person wins over `dumped` where both speak; two that disagree are reported with both places. */
  readonly authority: 'written' | 'dumped';
  readonly at: Place;
  /** The cluster's name, where the document says one. */
  readonly cluster?: Given<string>;
  readonly kubernetesVersion?: Given<string>;
  readonly nodes?: readonly model.Node[];
  readonly etcd?: model.Etcd;
  /** The etcd hosts in an API server's flags, unless etcd is on the same host. */
  readonly etcdServers?: Given<readonly string[]>;
  /** With `address` and `port` of the virtual server and members by `address`: `join` finds what they front and which nodes they are. */
  readonly loadBalancers?: readonly model.LoadBalancer[];
  /** `join` finds the balancer behind it. */
  readonly floating?: readonly FloatingAddress[];
  readonly dns?: model.Dns;
  readonly services?: readonly model.Service[];
  readonly workloads?: readonly model.Workload[];
  readonly webhooks?: readonly model.Webhook[];
  readonly certificates?: readonly model.Certificate[];
  readonly healthChecks?: readonly model.HealthCheck[];
  readonly controlPlane?: model.ControlPlane;
  readonly networking?: model.Networking;
  readonly rebootDuration?: NonNullable<model.Inventory['rebootDuration']>;
  readonly clients?: readonly model.Client[];
  readonly requestedApis?: readonly string[];
  readonly resources?: readonly Resource[];
  readonly objects?: readonly ClusterObject[];
  readonly listedKinds?: readonly string[];
  readonly lacksReferences?: true;
  readonly lacksFeatures?: model.Inventory['lacksFeatures'];
  readonly apiClients?: readonly model.ApiClient[];
  readonly emptySources?: readonly string[];
  readonly apiUses?: readonly model.ApiUse[];
  readonly helmReleases?: NonNullable<model.Inventory['helmReleases']>;
  readonly provenance?: model.Inventory['provenance'];
  readonly pods?: readonly ListedPod[];
  readonly revisions?: readonly ListedRevision[];
  readonly budgets?: readonly ListedBudget[];
  /** The document answers a request for the list of PodDisruptionBudgets. */
  readonly listsBudgets?: true;
  /** Their absence is no doubt of its own, because the snapshot reports whether it could list them. */
  readonly canShowBudgets?: true;
  readonly attachedVolumes?: readonly AttachedVolume[];
  readonly boundVolumes?: readonly BoundVolume[];
  readonly namespaceLabels?: ReadonlyMap<string, Record<string, string>>;
  /** What a step may apply: they change nothing before. */
  readonly upgradePlans?: readonly UpgradePlan[];
  /** kubeadm's controlPlaneEndpoint or a kubeconfig's server: host:port. */
  readonly endpoint?: Given<string>;
  /** kube-proxy's version from its DaemonSet's image, and mode from its ConfigMap. */
  readonly kubeProxyVersion?: Given<string>;
  readonly kubeProxyMode?: Given<string>;
  readonly corefile?: Given<string>;
  /** Configuration of the kubelets and kube-proxies, where a dump holds one for all nodes. */
  readonly kubelet?: Given<NonNullable<model.Node['kubelet']>>;
  readonly kubeProxy?: Given<NonNullable<model.Node['kubeProxy']>>;
  /** How the DaemonSet of kube-proxy starts it. */
  readonly kubeProxyProcess?: Given<Pick<NonNullable<model.Node['kubeProxy']>, 'flags' | 'environment'>>;
  readonly apiEndpoints?: readonly ApiEndpoint[];
  /** The uid of the namespace kube-system: no two clusters have the same. */
  readonly systemUid?: Given<string>;
  /** The uids of `nodes` by name: a node of another cluster has another one, whatever it is called. */
  readonly nodeUids?: ReadonlyMap<string, string>;
  readonly pools?: readonly DescribedPool[];
  /** When each node last became Ready, in milliseconds since the epoch. */
  readonly readySince?: ReadonlyMap<string, number>;
  /** Established connections, and the command that listed them. */
  readonly connections?: { readonly tool: string; readonly rows: readonly ListedConnection[]; readonly place: Place };
  /** Output of the host script, not yet matched to nodes. */
  readonly hostReports?: readonly HostReport[];
  readonly beliefs?: readonly InferenceWithDefaults[];
  /** What `loadBalancers` was built from, under a key of its reader, which may combine it with other files. */
  readonly parsed?: Readonly<Record<string, unknown>>;
  /** What stands in the document and was not understood or does not fit, as findings `input/*`. */
  readonly problems: readonly Finding[];
}

/** The cluster facts or plans of a document. An unrecognized document makes the run invalid. */
export type Reading = {
  readonly fragments: readonly Fragment[];
  readonly plans: readonly Plan[];
  readonly problems: readonly Finding[];
  readonly invalid: boolean;
};

/** One input format: a file of its own and a line in `adapters.ts`. */
export interface Adapter {
  /** Whether a document is of this format, by its content. Must be cheap and must not throw on any value. */
  readonly accepts: (document: unknown, parsed: Parsed) => boolean;
  /** Reads a document it accepted. Never throws on what a user may write; `index` is the document's number in its file. */
  readonly read: (document: unknown, index: number, parsed: Parsed) => Reading;
}
