/** The interface that each add-on (a database, storage or node operator) implements. Other code tests its fields, never its name. */
import type { ProgramSyntax } from '../../model/registry.js';
import type { HostDirectory } from '../host-directories.js';
import type { Range } from '../../model/duration.js';
import type { Inventory, Node, Service, Workload } from '../../model/inventory.js';
import type { LinkedKind } from '../../model/links.js';
import type { Place } from '../../model/place.js';
import type { GroupKind, ResourceRequest, RouteKind } from '../../model/resource.js';
import type { NodeTemplate } from '../../model/rollout.js';
import type { Json } from '../../model/values.js';
import type { FieldMap } from '../kept-fields.js';
import type { Reconciler } from '../reverts/reconciler.js';
import type { Cursor } from '../../model/cursor.js';
import type { WorkController } from '../work-controllers.js';
import type { ConditionReport, HealthReport } from './health.js';

export interface Addon extends ProgramSyntax {
  /** The product's name, as in `Installation.addon`. */
  readonly name: string;
  /** The kinds to read for the add-on. A PodDisruptionBudget whose owner is in one of these API groups belongs to the add-on. */
  readonly requests: readonly ResourceRequest[];
  /** The releases to which the simulation of the add-on applies. */
  readonly modelled?: ModelledReleases;
  /** The kinds by which the add-on routes requests to the pods of a Service, without kube-proxy. */
  readonly routes?: readonly RouteKind[];
  /** What the custom resources of the add-on name and generate. */
  readonly kinds?: readonly LinkedKind[];
  /** Matches the name or image of a container of a service mesh, whose proxies choose the endpoints of a Service themselves. */
  readonly meshContainer?: RegExp;
  /** The kinds whose controllers keep a number of interchangeable pods, as a ReplicaSet does. */
  readonly replicaKinds?: readonly GroupKind[];
  readonly reconciler?: Reconciler;
  readonly evictionAdmission?: EvictionAdmission;
  /** The workloads whose new pods are Ready before the add-on's load balancer sends them requests. */
  readonly missingGates?: (inventory: Inventory) => MissingGate[];
  /** The Services to which the add-on's load balancers lead. For these, it overrides what the Service itself suggests. */
  readonly targetGroups?: (inventory: Inventory) => TargetGroup[];
  readonly health?: HealthReport;
  readonly conditions?: ConditionReport;
  /** The image of the add-on's controller, which watches the API, and the controller's `role` among the inventory's clients. */
  readonly apiClient?: { readonly image: RegExp; readonly role: string };
  /** The image of the add-on's pod on each node, and the packages of the host without which that pod fails. */
  readonly hostTools?: { readonly image: RegExp; readonly packages: RegExp };
  /** The programs with which a script checks the add-on's recovery, besides kubectl and curl. */
  readonly clients?: readonly string[];
  /** Matches a URL that answers only once the add-on has recovered. */
  readonly waitingUrl?: RegExp;
  /** An administration program that acts on a whole installation. Scripts run it with `kubectl exec` or this kubectl plugin. */
  readonly toolbox?: { readonly program: string; readonly plugin: string };
  /** The `args` and `env` that a snapshot keeps of a container, given the base name of its image. Undefined for unrelated images. */
  readonly containerSettings?: (container: Json, image: string) => Json | undefined;
  /** The ConfigMap to collect for a StatefulSet, and what to keep of it. */
  readonly configMap?: { readonly nameFor: (name: string, statefulSet: Json) => string | undefined; readonly data: FieldMap };
  /** Set if the add-on's pods must be unsealed after each start, as in Vault. `unsealedBy` is undefined for an unrelated pod. */
  readonly seal?: { readonly unsealedBy: (spec: Cursor) => Workload['unsealedBy']; readonly statusCommand: string };
  /** A PodDisruptionBudget that counts failure domains instead of pods. */
  readonly perNodeBudget?: { readonly name: string; readonly ownerKind: string };
  /** The first label in the names of all CSI drivers of the add-on. */
  readonly csiDriverPrefix?: string;
  readonly provisioner?: Provisioner;
  readonly workController?: WorkController;
  /** The kinds that are read from the input, but not collected. */
  readonly configurationKinds?: readonly ResourceRequest[];
  /** The API groups whose NodeMaintenance objects the add-on simulates. */
  readonly maintenanceGroups?: readonly string[];
  readonly hostDirectories?: (inventory: Inventory) => HostDirectory[];
  /** Returns extra facts about a workload of the add-on, which are merged into the workload's entry in the inventory. */
  readonly refine?: (workload: Workload, inventory: Inventory) => Partial<Workload> | undefined;
  readonly detect: (inventory: Inventory) => readonly Installation[];
}

/** Both versions are minor versions. */
export interface ModelledReleases {
  /** The name of the add-on in its support table, which says how to find the running version. */
  readonly table: string;
  /** The release whose source the simulation follows. */
  readonly version: string;
  /** The first release with the mechanisms that are simulated. */
  readonly since: string;
}

/** What is known about the webhooks or admission policies of an add-on that see evictions. */
export interface EvictionAdmission {
  readonly isOwn: (name: string, inventory: Inventory) => boolean;
  /** The workloads whose eviction the add-on may refuse in a way that is not simulated. */
  readonly guarded: (inventory: Inventory) => readonly Workload[];
  /** Whether a custom resource of the add-on is a policy for evictions. The answer becomes `ClusterObject.isEvictionPolicy`. */
  readonly isPolicy?: (object: Json) => boolean;
}

/** A load balancer has pods as its targets, and no readiness gate makes them wait for it. */
export interface MissingGate {
  readonly workload: Workload;
  /** namespace/name */
  readonly service: string;
  /** How long after its pod a target may become healthy, in milliseconds. */
  readonly delay: number;
  /** The label that gives the new pods of a namespace the gate, as `key=value`. */
  readonly namespaceLabel: string;
  readonly place: Place;
}

/** What a load balancer sends the requests for a Service to. */
export interface TargetGroup {
  readonly service: Service;
  readonly targets: 'nodes' | 'pods';
  /** The label selector that limits the nodes. */
  readonly nodeSelector?: unknown;
  readonly place: Place;
}

/** An add-on that adds and removes nodes. */
export interface Provisioner {
  readonly title: string;
  /** The setting that lets the provisioner replace this many nodes of a pool at once, and a command that simulates such a rollout. */
  readonly rolloutWith: (pool: string, batch: number) => { readonly setting: string; readonly command: string };
  /** The node label that names the pool. A pool is a cluster-scoped resource of the provisioner. */
  readonly poolLabel: string;
  /** The key of the taint on a node that the provisioner is removing. */
  readonly leavingTaint: string;
  /** The annotation that keeps the provisioner from disrupting a pod or a node. */
  readonly annotation: string;
  /** The name of the provisioner's workload, and a substring of its image. */
  readonly controller: { readonly name: string; readonly image: string };
  /** Whether the provisioner may replace a node unprompted after an upgrade of the control plane. */
  readonly mayReplaceAfterUpgrade: (node: Node) => boolean;
  /** The nodes that are replaced when an object changes. `objects` lists the cluster after the change; `nodes` come from a snapshot. */
  readonly replacementsAfter: (
    change: ObjectChange,
    objects: () => readonly Json[],
    nodes: readonly Node[] | undefined,
  ) => NodeReplacement[];
}

export interface ObjectChange {
  readonly before: Json;
  readonly after: Json;
}

export interface NodeReplacement {
  /** The kind and name of the pool, such as `NodePool default`. */
  readonly pool: string;
  /** The changed fields that cause the replacement. */
  readonly fields: readonly string[];
  /** How many nodes are replaced. Undefined without a snapshot. */
  readonly nodes: number | undefined;
  /** How many nodes are replaced at once. Undefined if that depends on the unknown size of the pool. */
  readonly atOnce: number | undefined;
  /** Whether the change is certain to replace the nodes. False if the existing nodes may still match the pool's new settings. */
  readonly isCertain: boolean;
}

/** A pod of an add-on. It keeps its identity when the pod is replaced. */
export interface Member {
  readonly workload: Workload;
  readonly pod: string;
  /** The pod's node when the plan starts. */
  readonly node: string | undefined;
}

/** One database, storage cluster or other instance of an add-on. */
export interface Installation {
  /** The product's name. In lowercase, it is the `component` of an upgrade step. */
  readonly addon: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly place: Place;
  readonly members: readonly Member[];
  /** Workloads that use the add-on. A change to their pods triggers `Operator.update`, as a change to the add-on's own pods does. */
  readonly consumers?: readonly Workload[];
  /** Set if a restarted pod of the add-on can be Ready before its data is in sync with the other replicas. */
  readonly resyncs?: true;
  /** Set if the installation's PodDisruptionBudgets only delay drains, and state no availability requirement. */
  readonly budgetsOnlyHoldDrains?: boolean;
  /** The pods whose PodDisruptionBudget allows no eviction until their node is cordoned. Karpenter replaces no drifted node with one. */
  readonly awaitingCordon?: readonly Member[];
  /** The key by which a plan's commands change a setting of this installation. It is compared with `AddonSetting.addon`. */
  readonly settings?: string;
  /** The installation announces the addresses of LoadBalancer Services, in place of a cloud load balancer. */
  readonly announcesServices?: true;
  /** Set if the effects of upgrading the add-on itself are simulated. Its operator reads the version from `ClusterView.upgradedTo`. */
  readonly simulatesUpgrade?: true;
  /** A systemd unit that harms the installation if it starts on a node, and the harm as a clause with "may". */
  readonly disturbedBy?: { readonly unit: string; readonly effect: string };
  readonly remedy: string;
  /** For groups of nodes that are drained in turn: the commands that move the primary off each group beforehand. */
  readonly switchover?: (groups: readonly (readonly string[])[]) => string[][];
  /** A command that succeeds only once the add-on has recovered, and the patterns that recognize such a check in a user's plan. */
  readonly recovery: { readonly command: string; readonly patterns: readonly RegExp[] };
  /** Creates the simulated operator, once for each scenario. */
  readonly simulate?: (view: ClusterView) => Operator;
}

export interface DisruptionReason {
  readonly text: string;
  readonly place: Place;
  /** For a refused eviction: the operator will allow it once its current work is done. */
  readonly isTemporary?: boolean;
}

/** An operator's answer to an eviction: allow it, defer to the PodDisruptionBudget, simulate both (`unknown`), or refuse with a reason. */
export type EvictionVerdict = 'allow' | 'budget' | 'unknown' | DisruptionReason;

export interface Outage {
  readonly kind: 'data-unavailable' | 'service-unreachable';
  readonly target: string;
  readonly reason: DisruptionReason;
  /** The members whose absence causes the outage. */
  readonly members: readonly Member[];
  /** The outage is not certain: it depends on data placement or on how long members take to catch up. */
  readonly isPossible: boolean;
  /** The `consumers` whose volumes certainly stall, so that their pods cannot stop. */
  readonly stalls?: readonly Workload[];
}

export interface Operator {
  readonly mayEvict?: (member: Member) => EvictionVerdict;
  /** Why a webhook denies evictions with an error that kubectl does not retry. The operator moves the pod once `mayEvict` allows it. */
  readonly denial?: DisruptionReason | undefined;
  /** Called when a pod of the add-on is evicted, or goes down with its node. */
  readonly onDown?: (member: Member) => void;
  /** Called when the node of an add-on's pod is removed or replaced, with its disks. */
  readonly onNodeRemoved?: (member: Member) => void;
  /** Lets the simulated operator react to a change in the cluster. Returns the add-on's current outages. */
  readonly update?: () => readonly Outage[];
  /** Whether the installation has recovered. By default, all members must be in sync. */
  readonly isRecovered?: () => boolean;
  /** Why the health check command `check` would fail even after the add-on has recovered. Undefined if it would pass. */
  readonly obstacleTo?: (check: string) => string | undefined;
  /** Whether external traffic for a Service may enter through a node. Undefined if the add-on does not announce the Service. */
  readonly routesThrough?: (service: string, node: string) => boolean | undefined;
}

export interface AddedNode {
  readonly name: string;
  /** The properties of the added node, such as its labels. Undefined if the plan does not describe the node. */
  readonly template: NodeTemplate | undefined;
}

/** What an operator sees of a running simulation. */
export interface ClusterView {
  /** The add-on's pods that are down or still copying data. All other pods are in sync. */
  readonly outOfSync: ReadonlyMap<Member, 'down' | 'syncing'>;
  readonly hasBudget: (member: Member) => boolean;
  /** The node of the member's current pod; undefined if it has none, or one that the inventory does not name. */
  readonly nodeOf: (member: Member) => string | undefined;
  /** Whether a node is cordoned, either by the plan or by a platform ahead of the node's drain. */
  readonly isCordoned: (node: string | undefined) => boolean;
  /** Whether a platform has started a copy of the member's node, which runs until the member is Ready again. */
  readonly hasSurgeNode: (member: Member) => boolean;
  /** Whether an add-on's pod, or the pod that replaces it, is scheduled to a node. */
  readonly isScheduled: (member: Member) => boolean;
  readonly isStarting: (member: Member) => boolean;
  readonly addedNodes: () => readonly AddedNode[];
  readonly labelOf: (node: string, key: string) => string | undefined;
  /** The version that the plan has upgraded the add-on to. */
  readonly upgradedTo: () => string | undefined;
  /** The values that the plan's commands have given to the add-on's settings so far, in order. */
  readonly settings: readonly string[];
  /** Whether `duration` has passed on a pod's timer named `what`. The first call starts the timer, and the pod going down resets it. */
  readonly hasElapsed: (member: Member, what: string, duration: Range) => boolean;
}

declare module '../../model/registry.js' {
  interface Registry {
    readonly addons: readonly Addon[];
  }
}
