/** What the dependency graph keeps of a Kubernetes object: references to other things, and no values. */
import type { Edge, EntityId, EntityName } from './edge.js';
import type { Workload } from './inventory.js';
import type { Located, Place } from './place.js';
import type { Allowance } from './toleration.js';
import type { Declared } from './declaration.js';

export type LabelMap = Readonly<Record<string, string>>;

export interface Requirement {
  readonly key: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

export interface LabelSelector {
  readonly matchLabels?: LabelMap;
  readonly matchExpressions?: readonly Requirement[];
}

/** A field that names another entity. */
export interface Reference extends Pick<Edge, 'type' | 'when' | 'via' | 'optional' | 'port' | 'anyOf'> {
  readonly target: EntityId;
  /** JSON Pointer below the object, with its leading slash. */
  readonly pointer: string;
  /** The target needs this object, as a Secret needs the ExternalSecret that generates it. */
  readonly reverse?: true;
  readonly inferred?: true;
  /** Only this key of a ConfigMap is used. */
  readonly key?: string;
}

/** A word in a value that may be the address of an entity. It is shown or stored only if it matches one. */
export interface Mention extends Pick<Edge, 'when' | 'via'> {
  /** In lower case. */
  readonly host: string;
  readonly port?: number;
  readonly pointer: string;
  /** `api`: the address of the API servers. `server`: the field is defined as an address. `url`: the syntax shows that it is one. */
  readonly form?: 'api' | 'server' | 'url';
  /** The key of the ConfigMap that holds it. */
  readonly key?: string;
}

/** A port of a container or of a Service. */
export interface Port {
  readonly name?: string | undefined;
  readonly port: number;
  readonly protocol: string;
  readonly targetPort?: number | string | undefined;
  readonly nodePort?: number | undefined;
}

/** The names by which the program of a container is recognized. */
export interface ProgramSigns {
  readonly image: string;
  /** Executables, and flags and subcommands as `--name`. */
  readonly arguments: readonly string[];
  readonly variables: readonly string[];
  /** The executables of its probes. */
  readonly probes: readonly string[];
  /** An HTTP probe, or variables from a ConfigMap that may name a server, suggest the client of a store. */
  readonly mayBeClient: boolean;
}

/** `configured`: a flag sets a detail of the election, and none says whether it is on. */
export type LeaderElection = 'on' | 'off' | 'configured';

/** Where the settings of a container put its own database. With `file`, they name no folder. */
export type EmbeddedStore = { readonly place: 'memory' | 'file' | 'container' } | { readonly place: 'volume'; readonly mountPath: string };

/** What a container does for the requests that reach it while its pod starts or stops. */
export interface Container {
  readonly name: string;
  readonly ports: readonly Port[];
  readonly signs: ProgramSigns;
  readonly store?: EmbeddedStore;
  /** A readiness probe, a startup probe or a readiness gate keeps the pod from being Ready before the container listens. */
  readonly isProbed: boolean;
  /** The sleep that its preStop hook begins with. Zero for a hook that does something else, and absent without a hook. */
  readonly preStopSeconds?: number;
}

/** An emptyDir or a generic ephemeral volume, which is deleted with its pod. */
export interface TemporaryVolume {
  readonly name: string;
  readonly isInMemory: boolean;
  /** The containers and sidecars that may write to it while the pod runs. Undefined if the input shows no mounts. */
  readonly writers: readonly Pick<Container, 'name' | 'signs'>[] | undefined;
}

/** The parts of a pod spec that a known regression may need. `in-tree-volume`: an inline azureFile or vSphere volume. */
export type PodFeature = 'init-container' | 'probed-sidecar' | 'post-start' | 'secret-variable' | 'claim' | 'in-tree-volume';

/** An address that leads to the object: of a node, of a LoadBalancer Service, or the host of a route. */
export interface OwnAddress {
  readonly host: string;
  readonly pointer: string;
}

/** A program announces the addresses of LoadBalancer Services only while it can renew a Lease. */
export interface AddressLease {
  readonly program: string;
  /** For how long it keeps the addresses without a renewal, in milliseconds. */
  readonly renewDeadline: number;
  /** Every instance announces the addresses, so it needs no Lease. */
  readonly isLeaderless?: boolean;
  /** Its election does not consider where the pods of a Service run. */
  readonly ignoresEndpoints?: boolean;
  /** The values of `loadBalancerClass` that it serves. The empty string stands for Services without one. Absent if they are unknown. */
  readonly classes?: readonly string[];
  /** It serves only these namespaces. */
  readonly namespaces?: readonly string[];
  /** The path of a field that exempts a Service if it is "true". */
  readonly exemption?: string;
  /** It reaches the API through a kubeconfig, and not through the Service default/kubernetes. */
  readonly hasKubeconfig?: boolean;
  /** The input does not show all settings that select its Services. */
  readonly isUncertain?: boolean;
  readonly pointer: string;
}

export interface PolicyPeer {
  readonly podSelector?: LabelSelector;
  readonly namespaceSelector?: LabelSelector;
  readonly ipBlock?: { readonly cidr: string; readonly except: readonly string[] };
  readonly pointer: string;
}

/** An empty list of peers or ports allows all. */
export interface PolicyRule {
  readonly peers: readonly PolicyPeer[];
  readonly ports: readonly {
    readonly port: number | string | undefined;
    readonly endPort: number | undefined;
    readonly protocol: string;
  }[];
}

/** A direction is absent if the policy does not isolate it. */
export interface NetworkPolicy {
  readonly podSelector: LabelSelector;
  readonly ingress?: readonly PolicyRule[];
  readonly egress?: readonly PolicyRule[];
}

/** The fields of a workload that are read from its object after pods and workloads are joined. */
export type WorkloadState = Pick<
  Workload,
  'job' | 'mounts' | 'revision' | 'partition' | 'paused' | 'minReadySeconds' | 'progressDeadlineSeconds'
>;

export interface ClusterObject extends EntityName, Located {
  readonly id: EntityId;
  readonly group: string;
  /** It stands for a workload that the input lacks, and was read from one of its pods. */
  readonly fromPod?: true;
  /** The object has a deletionTimestamp. A pod that stands for its owner does not set this. */
  readonly isBeingDeleted?: true;
  /** Of a custom resource that no reader knows: the words that may name a Service to route to. Never shown or stored. */
  readonly backendWords?: readonly string[];
  readonly isEvictionPolicy?: true;
  readonly references: readonly Reference[];
  readonly mentions?: readonly Mention[];
  readonly ports?: readonly Port[];
  readonly addresses?: readonly OwnAddress[];
  /** Of a Service: `publishNotReadyAddresses`. */
  readonly publishesNotReady?: true;
  /** Of a Service: its label `app.kubernetes.io/component`, and whether it has the annotation `prometheus.io/scrape: "true"`. */
  readonly component?: string;
  readonly isScraped?: true;
  /** Of a Node: the names of each image that its kubelet reports. */
  readonly images?: readonly (readonly string[])[];
  /** Of a static Pod. */
  readonly node?: string;
  /** Of the static Pod of an API server: its `--advertise-address`. */
  readonly advertises?: OwnAddress;
  readonly addressLease?: AddressLease;
  /** Of a pod template. */
  readonly containers?: readonly Container[];
  /** Those of its template, and those that only its running pod has. */
  readonly temporaryVolumes?: readonly TemporaryVolume[];
  /** Of a pod template, or of one of its running pods. */
  readonly podFeatures?: readonly PodFeature[];
  /** The condition types of its readiness gates, and of those of a running pod. */
  readonly readinessGates?: readonly string[];
  readonly admittedGates?: readonly string[];
  /** The service mesh that one of the containers belongs to. */
  readonly mesh?: string;
  /** Absent for `Always`. */
  readonly restartPolicy?: 'Never' | 'OnFailure';
  readonly hostNetwork?: true;
  readonly withoutClusterDns?: true;
  readonly leaderElection?: LeaderElection;
  /** Of a cluster-proportional-autoscaler: its targets. */
  readonly scales?: readonly string[];
  /** The annotations `premortem.dev/scalable` and `premortem.dev/loses-data`. */
  readonly declared?: Declared;
  /** A readiness probe connects to a container, which therefore listens even if it declares no port. */
  readonly hasNetworkProbe?: true;
  readonly state?: WorkloadState;
  /** Of a Namespace, or of a workload with a pod template. */
  readonly labels?: LabelMap;
  readonly policy?: NetworkPolicy;
  /** Of a CustomResourceDefinition: `Kind.group`. */
  readonly defines?: string;
  readonly servedVersions?: readonly string[];
  /** The items of the annotation `premortem.dev/depends-on`. */
  readonly dependsOn?: readonly string[];
  /** The annotation `premortem.dev/tolerate`, with its JSON Pointer below the object. */
  readonly tolerates?: { readonly allowance: Allowance; readonly pointer: string };
}

export const placeBelow = ({ at }: Located, pointer: string): Place => ({ file: at.file, pointer: at.pointer + pointer });
