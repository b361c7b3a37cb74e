/** A plan with all its paths, as its text gives them, or with the one path that it has on a cluster. See docs/development/checker.md. */
import type { Place } from './place.js';

/** The author's expression for a node, such as `worker-1` or `${node}`. Equal expressions are one node. */
export type NodeRef = string;

export type NodeEffect =
  | 'cordon'
  | 'drain'
  /** Pods leave the node, and it stays schedulable. */
  | 'evict'
  | 'uncordon'
  /** The node leaves the cluster. */
  | 'retire'
  /** The pods stop, and the host returns by itself. */
  | 'reboot'
  /** The pods stop, and the host stays down. */
  | 'shutdown'
  | 'boot'
  /** The kubelet, the container runtime or the service of a distribution. */
  | 'stop-service'
  /** It does nothing to a service that runs. */
  | 'start-service'
  /** It returns before the kubelet has reported anything. */
  | 'restart-kubelet'
  /** It returns before the kubelet has noticed whether the runtime can run pods. */
  | 'restart-runtime'
  /** The service of a distribution, whose restart fails if it does not come up. */
  | 'restart-service'
  /** A new kubelet, which a restart loads. */
  | 'install-kubelet'
  /** A release of a distribution that its installer does not load. */
  | 'install-release'
  /** Other known work on the host. */
  | 'change'
  /** Known work that does not change the node, such as that on its load balancer. */
  | 'other'
  /** Nothing is known about it, so it may be the work, a wait or an undo. */
  | 'unknown'
  /** A procedure of its own, or a way to move pods, that is not followed. It may protect the node. */
  | 'unread';

/** The ways in which a step lacks what it depends on. */
export type OrderFault =
  | 'kubelet-before-server'
  | 'server-omitted'
  | 'installer-omitted'
  | 'installer-failure-ignored'
  | 'credentials-failure-ignored'
  | 'credentials-not-loaded'
  | 'member-still-runs'
  | 'data-still-there'
  | 'member-stays';

/** Something that a step achieves, such as the stop of an etcd member. Without a node, it holds for all. */
export interface Fact {
  readonly name: string;
  readonly node?: NodeRef | undefined;
}

/** A step depends on one of these facts. Without a node, that of any node will do. A case without a fault is no mistake. */
export interface Need {
  readonly facts: readonly string[];
  readonly node?: NodeRef | undefined;
  /** Only a later step can meet it. */
  readonly isLater?: true;
  readonly ifMissing?: OrderFault;
  readonly ifLate?: OrderFault;
  readonly ifFailed?: OrderFault;
}

/** What a step has to do with the other steps. */
export interface Dependencies {
  readonly provides?: readonly Fact[];
  readonly revokes?: readonly Fact[];
  readonly needs?: readonly Need[];
}

/** A step takes a service or a member of a load balancer out of service, until a step provides one of these facts for its node. */
export interface Hold {
  readonly kind: 'service' | 'member';
  readonly endedBy: readonly string[];
}

/** A step stops or starts members of a set that needs a quorum: hosts of the control plane, or pods of a StatefulSet. */
export interface MemberChange {
  readonly set: string;
  readonly members: readonly string[];
  readonly change: 'stop' | 'start' | 'restart';
  /** The old process still answers when the step returns. */
  readonly returnsEarly?: boolean;
}

export const CONTROL_PLANE = 'control plane';

export interface StepPart extends Dependencies {
  readonly kind: 'step';
  readonly effect: NodeEffect;
  /** Absent for a command on the operator's machine that names no node. */
  readonly node?: NodeRef | undefined;
  /** If a cluster has resolved the step: exactly the nodes on which it acts at once. `node` is the first of them. */
  readonly nodes?: readonly NodeRef[];
  /** A resolved step takes pods, a process or a host out of service. */
  readonly disrupts?: boolean;
  /** It waits for its node by itself, or a person watches it. */
  readonly needsNoCheck?: boolean;
  /** It gives pods or clients to its nodes again. */
  readonly reopens?: boolean;
  readonly hold?: Hold | undefined;
  readonly member?: MemberChange | undefined;
  readonly at: Place;
  /** It sets the status. Otherwise the status stays as it is. */
  readonly canFail: boolean;
  /** It returns when the host is back. For a service, false stands for `--no-block`. */
  readonly isAwaited?: boolean;
  /** `unknown`: its words suggest a disruption. That chooses among unknown steps, and never protects. */
  readonly looksDisruptive?: boolean;
  /** `unknown` and `unread`: nothing suggests that it uncordons or retires its node. */
  readonly leavesCordon?: boolean;
  /** `drain`: its options, if all are known. */
  readonly flags?: Readonly<Record<string, unknown>> | undefined;
  /** An installation: it is known not to load what it installs. */
  readonly needsRestart?: boolean;
  /** It may do a harm that none of the properties describes. */
  readonly needsSimulation?: true;
  /** A property that needs more of this step than its effect says, such as the order of an upgrade. */
  readonly alsoNeeds?: Property;
}

export type Observation =
  /** The Node is Ready, which it still is for some time after its kubelet has stopped. */
  | 'ready'
  /** A new boot ID or version, which the old process cannot report. */
  | 'renewed'
  /** The node or its host is down. */
  | 'down'
  /** Something else about the node or its host, and not about its pods. */
  | 'host'
  /** etcd, or the API server of the node, is healthy. */
  | 'member'
  /** The API answers at an address that any of its servers may serve. */
  | 'any-member'
  /** Whether the node is cordoned. */
  | 'cordon'
  /** A person decides when to go on. */
  | 'person'
  /** A value that was read before the loop, and that nothing in the loop changes. */
  | 'old-value'
  /** Something that may tell whether an earlier step or check has failed, such as its output or a count of attempts. */
  | 'outcome'
  /** It passes whatever the state of the node. */
  | 'nothing'
  | 'unknown';

export interface CheckPart {
  readonly kind: 'check';
  readonly observes: Observation;
  /** Absent if it is for all nodes. */
  readonly node?: NodeRef | undefined;
  /** As in a step. */
  readonly nodes?: readonly NodeRef[];
  readonly at: Place;
  /** As in a step. */
  readonly canFail: boolean;
}

export interface PausePart {
  readonly kind: 'pause';
  /** Undefined if it is known only at run time. */
  readonly seconds: number | undefined;
  readonly at: Place;
}

/** The variable that says whether the last step or check has failed, and its values. */
export const STATUS = '?';
export const SUCCESS = '0';
export const FAILURE = '1';

/** Without `value` and `copies`, the variable becomes unknown. */
export interface Assignment {
  readonly kind: 'assignment';
  readonly name: string;
  readonly value?: string | undefined;
  readonly copies?: string;
}

export interface Arm {
  /** Undefined for every value that no other arm has. */
  readonly value?: string | undefined;
  readonly parts: readonly Part[];
}

/** Two branches on one unchanged variable take the same arm. Without a variable, any arm may run. */
export interface Branch {
  readonly kind: 'branch';
  readonly on?: string | undefined;
  /** The operator sets the variable, by an option, the environment or an answer. */
  readonly isChoice?: boolean;
  readonly arms: readonly Arm[];
}

/** Begins the name of a variable that stands for the answer to a query. Each iteration of a loop asks again. */
export const QUERY = '$ ';

/** One body for all nodes of a list. */
export interface Each {
  readonly kind: 'each';
  /** The expressions that stand for the current node. */
  readonly nodes: readonly NodeRef[];
  /** Undefined unless the text lists them. */
  readonly members?: readonly NodeRef[] | undefined;
  /** `some`: a number or a share, which only a cluster can judge. */
  readonly atOnce: 'one' | 'some' | 'all';
  readonly body: readonly Part[];
  /** The text that decides how many nodes it takes at once. */
  readonly at: Place;
}

/** Its body runs again and again, until a jump leaves it. */
export interface Repeat {
  readonly kind: 'repeat';
  readonly body: readonly Part[];
}

/** The target of jumps. Blocks inside it have other labels. */
export interface Block {
  readonly kind: 'block';
  readonly label: number;
  readonly body: readonly Part[];
}

/** Goes to the end of the block around it that has this label, and keeps the status. */
export interface Jump {
  readonly kind: 'jump';
  readonly label: number;
}

/** It runs beside the parts that follow it, up to the next join. No jump leaves it. */
export interface Job {
  readonly kind: 'job';
  readonly body: readonly Part[];
  readonly at: Place;
}

export type Part = StepPart | CheckPart | PausePart | Assignment | Branch | Each | Repeat | Block | Jump | Job | { readonly kind: 'join' };

export interface Procedure {
  /** It ends normally unless the status is then a failure. */
  readonly parts: readonly Part[];
  /** How long a Node of its cluster stays Ready after its kubelet has stopped, if that is known. */
  readonly staleSeconds?: number;
  /** The line from which on it could not be read. */
  readonly unread?: Place | undefined;
}

export const assign = (name: string, value?: string): Assignment => ({ kind: 'assignment', name, value });

export const onStatus = (ifSuccess: readonly Part[], ifFailure: readonly Part[]): Branch => ({
  kind: 'branch',
  on: STATUS,
  arms: [
    { value: SUCCESS, parts: ifSuccess },
    { value: FAILURE, parts: ifFailure },
  ],
});

export const cordons = ({ effect }: StepPart): boolean => effect === 'cordon' || effect === 'drain';

/** Whether a step that is not understood may be the uncordon, or the end of its node. */
export const mayUndo = ({ effect, leavesCordon }: StepPart): boolean => (effect === 'unknown' || effect === 'unread') && !leavesCordon;

function collect(parts: readonly Part[], all: Part[]): Part[] {
  for (const part of parts) {
    all.push(part);
    if ('body' in part) collect(part.body, all);
    // Several values may share an arm.
    else if (part.kind === 'branch') for (const arm of new Set(part.arms.map((one) => one.parts))) collect(arm, all);
  }
  return all;
}

/** All parts in the order of the text, including nested ones. */
export const everyPart = (parts: readonly Part[]): Part[] => collect(parts, []);

export const stepsIn = (parts: readonly Part[]): StepPart[] => everyPart(parts).filter((part) => part.kind === 'step');

export const PROPERTIES = ['drained-first', 'one-at-a-time', 'checked-before-next', 'put-back', 'in-order'] as const;
export type Property = (typeof PROPERTIES)[number];

/** A property holds on every path, is broken at a line, or is undecided because of a line. */
export type PropertyResult =
  | { readonly property: Property; readonly result: 'holds' }
  | {
      readonly property: Property;
      readonly result: 'broken' | 'undecided';
      readonly place: Place;
      /** `place` in words, such as `line 6`. It is added to the final report. */
      readonly position?: string;
    };
