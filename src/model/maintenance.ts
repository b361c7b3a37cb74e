/** The results of `drainable` and `waves`. Untrusted text may stand in every string. Durations are in milliseconds. */
import type { Decision, Harm, Result } from './decision.js';
import type { Finding } from './finding.js';
import type { ForGood } from './patches.js';
import type { ActionStep } from './plan.js';
import type { VersionSource } from './readiness.js';
import type { Timeline, ClusterInput, StepName } from './timeline.js';
import type { RemedyKind, WorkCommand } from './work.js';
import type { Grounds, Verdict } from './verdict.js';
import type { UnconfirmedVolumes } from './declaration.js';

/** A running Job of which a drain evicts a pod. */
export interface EndedJob {
  /** namespace/name. */
  readonly name: string;
  /** In RFC 3339. */
  readonly startTime: string | undefined;
}

/** The decision about the drain of one node, or of several together. */
export interface NodeResult extends Decision {
  /** The names in `nodes`, with commas between them. */
  readonly name: string;
  readonly nodes: readonly string[];
  /** The pods that the drain must evict. */
  readonly pods: number;
  /** In the likely scenario. Null if the drain fails or never ends. */
  readonly takes: number | null;
  readonly jobs: readonly EndedJob[];
  /** What the drain deletes, apart from the losses among its harms. */
  readonly unconfirmedVolumes: readonly UnconfirmedVolumes[];
}

/** What to do before a drain. With the commands, the `avoided` harms are gone and no other is new. */
export interface Preparation {
  readonly kinds: readonly RemedyKind[];
  readonly commands: readonly string[];
  readonly avoided: readonly Harm[];
  /** The surged workloads that seem to have no readiness probe, in an input that may have left the probes out. */
  readonly unprobed: readonly string[];
  /** The surged single pods of which it is unknown whether they hold data. */
  readonly mayHoldData: readonly string[];
  /** The harmed workloads that get no surge, as namespace/name. Each reason is a predicate. */
  readonly obstacles: readonly { readonly workload: string; readonly reason: string }[];
}

/** For a node that the user named. The timeline lists the pods. */
export interface NodeDetail {
  readonly findings: readonly Finding[];
  readonly timeline: Timeline;
  /** Absent if the drain is safe. */
  readonly forGood?: ForGood;
  readonly preparation: Preparation;
  /** The drain of a safe node. It deletes no volume that is not confirmed. */
  readonly command: string | undefined;
}

/** A reason why some requests fail whenever a pod or a node of these workloads stops. A note makes no node unsafe. */
export interface ClusterNote {
  readonly kind:
    | 'no-readiness-probe'
    | 'no-prestop-sleep'
    | 'eviction-webhook'
    | 'unchecked-host-port'
    | 'unseen-balancer'
    | 'stays-in-balancer'
    | 'open-connections'
    | 'api-endpoint';
  /** The name of the webhook that sees the evictions of the workloads. */
  readonly webhook?: string;
  /** namespace/name. */
  readonly workloads: readonly string[];
}

export interface ClusterAnswer {
  readonly cluster: string;
  readonly notes: readonly ClusterNote[];
  /** As clauses. */
  readonly alreadyBroken: readonly string[];
  /** The assumptions on which the harms rest, as clauses. */
  readonly assumed: readonly string[];
  /** What the input lacks, as clauses. */
  readonly notChecked: readonly string[];
  /** See `Inventory.isCollected`. */
  readonly isCollected: boolean;
}

export interface Drainable extends ClusterAnswer {
  /** Worst first. */
  readonly nodes: readonly NodeResult[];
  /** By the `name` of the result. */
  readonly details: ReadonlyMap<string, NodeDetail>;
  /** False if only the likely scenario was simulated, and only the rules about outages applied. */
  readonly isThorough: boolean;
}

export interface Wave extends Decision {
  readonly nodes: readonly string[];
  readonly isControlPlane: boolean;
  readonly takes: number;
  /** The workloads for which its nodes are drained in turn, because a pod of theirs may have moved onto them. */
  readonly waitsFor: readonly string[];
}

export interface LeftOut {
  readonly node: string;
  /** A clause. */
  readonly reason: string;
  /** A sentence. */
  readonly remedy: string;
  /** With `--next`: the volumes whose confirmation the node waits for. */
  readonly unconfirmedVolumes?: readonly UnconfirmedVolumes[];
}

/** The harms that also occur with one node at a time. */
export interface SerialHarms {
  /** The notes, and the harms that the drain of a node causes on its own. */
  readonly unavoidable: readonly Harm[];
  /** The harms of the work, and those of pods that an earlier drain has moved. */
  readonly alsoOneAtATime: readonly Harm[];
}

export interface Order extends SerialHarms {
  readonly waves: readonly Wave[];
  readonly takes: number;
  readonly takesOneAtATime: number;
  /** What prevents larger waves, as noun phrases, the most frequent first. */
  readonly limitedBy: readonly string[];
  readonly leftOut: readonly LeftOut[];
}

/** The largest safe batch of a managed pool. */
export interface PoolBatch {
  /** Zero if not even one node is safe. */
  readonly nodes: number;
  readonly arguments: string | undefined;
  readonly takes: number;
  /** What prevents a larger one. Absent if it has all nodes that the provider updates at once. */
  readonly limitedBy: string | undefined;
  /** Why the pool accepts no such setting, as a clause. */
  readonly refusal?: string;
}

export interface PoolSettings {
  readonly name: string;
  readonly provider: string;
  readonly size: number;
  readonly surge: PoolBatch;
  readonly unavailable: PoolBatch;
  /** With one surge node. */
  readonly harms: readonly Harm[];
  /** The nodes that are not replaced, and the settings that are not simulated. */
  readonly warnings: readonly string[];
  readonly serial: SerialHarms;
}

/** The waves of one maintenance window, as a plan that has been linted. */
export interface Part {
  /** Indices into the order's waves; `to` is excluded. */
  readonly from: number;
  readonly to: number;
  readonly takes: number;
  readonly findings: readonly Finding[];
  readonly passes: boolean;
  /** The harms of the findings that fail `lint`. */
  readonly failures: readonly Harm[];
  /** In all scenarios, and by all rules. */
  readonly harms: readonly Harm[];
  /** A command of the work was not simulated. */
  readonly isIncomplete: boolean;
  /** The doubts, conditions and warnings of the plan. */
  readonly grounds: Grounds;
  /** The generated steps that its findings mention. */
  readonly stepNames: readonly StepName[];
  /** The facts that rules lack, as nouns. */
  readonly missingFacts: readonly string[];
}

/** What precedes the first wave of an upgrade. */
export interface ControlPlaneUpgrade {
  readonly to: string;
  /** Empty if a provider does it. */
  readonly nodes: readonly string[];
  readonly takes: number;
  readonly harms: readonly Harm[];
}

/** A step around the work on which the verdict relies. */
export interface Precaution {
  /** An instruction without a full stop. */
  readonly description: string;
  /** The harms that the simulation has without it. Empty for a precaution that is always taken. */
  readonly avoids: readonly Harm[];
}

export interface Waves extends ClusterAnswer, Order {
  readonly inputs: readonly ClusterInput[];
  /** The reader has the script or the plan already. */
  readonly isEmitted?: boolean;
  /** The version that an upgrade starts from. */
  readonly upgrade?: { readonly from: string; readonly fromSource: VersionSource } | undefined;
  /** The worst result of the order and of the pools. The nodes that are left out do not count. */
  readonly result: Result;
  readonly verdict: Verdict;
  /** The harms that refuse the maintenance: those that fail `lint`, and any data loss that is not accepted. */
  readonly failures: readonly Harm[];
  /** What could change the order, and was not seen or not simulated. */
  readonly doubts: readonly Harm[];
  /** The list for the whole cluster, if a drain of the order deletes one of these volumes. */
  readonly unconfirmedVolumes: readonly UnconfirmedVolumes[];
  /** When a suggested entry of `ignores` expires, as YYYY-MM-DD. */
  readonly ignoredUntil: string;
  /** With `--fail-on never`, the doubts fail nothing. */
  readonly acceptsDoubts: boolean;
  /** The exit status is 1 unless the verdict is clean. */
  readonly needsCleanVerdict: boolean;
  /** The harms that the likely scenario does not have. */
  readonly possible: readonly Harm[];
  readonly controlPlane: ControlPlaneUpgrade | undefined;
  /** Set with `--prepare`. */
  readonly preparation: Pick<Preparation, 'avoided' | 'obstacles' | 'mayHoldData'> | undefined;
  /** Without `--prepare`: those of the `unavoidable` harms that it may avoid. */
  readonly preventable: readonly Harm[];
  /** How often the harm of a workload can occur at most, if its pod moves to a node of each later wave. */
  readonly repeats: readonly { readonly target: string; readonly times: number }[];
  /** What is done to each node, as nouns. */
  readonly work: readonly string[];
  /** `warnings` are clauses about what Bash reads otherwise than the user may expect. */
  readonly commands: readonly (WorkCommand & { readonly warnings: readonly string[] })[];
  /** Which reboots the script cannot check after the work, and how to have them checked. Each is one or two sentences. */
  readonly uncheckedBoots: readonly string[];
  readonly precautions: readonly Precaution[];
  /** The precautions that depend on the cluster, as `waves --next` reads them back. */
  readonly precautionNames: readonly string[];
  readonly window: number | undefined;
  readonly parts: readonly Part[];
  readonly pools: readonly PoolSettings[];
}

/** Where a node stands in a maintenance. `returned`: it is back from a reboot of its work, which no run has recorded yet, or has had all of its work. */
export type NodeStage = 'pending' | 'interrupted' | 'returned' | 'done' | 'gone' | 'skipped';

/** How the script found the member of a load balancer. `restored`: it has enabled the member again. */
export type NotedState = 'enabled' | 'disabled' | 'offline' | 'restored';

/** One line that `do_step` of the script carries out. Stored scripts know only these verbs, so their meaning must not change. */
export interface WaveStep {
  readonly verb:
    | ('wave' | 'note' | 'mark' | 'end' | 'together' | 'gather')
    | ('cordon' | 'drain' | 'uncordon' | 'work' | 'reboot' | 'run' | 'retry' | 'ask' | 'leave' | 'join')
    | ('identify' | 'check-cordoned' | 'check-host' | 'check-boot' | 'await-reboot' | 'await-pod-statuses' | 'on-abort' | 'restored')
    | ('note-member' | 'ask-member' | 'member-restored' | 'if-member');
  readonly node?: string | undefined;
  /** Where the command runs as root. Without a host, it runs on the operator's machine. */
  readonly host?: string | undefined;
  readonly detail?: string | undefined;
  /** The step is only for a member that the script has noted in one of these states. It is printed inside an `if-member`. */
  readonly onlyIf?: { readonly key: string; readonly states: readonly NotedState[] } | undefined;
  /** What the operator does, or what the text of a command does not show. */
  readonly declares?:
    | (Pick<ActionStep, 'action' | 'component' | 'to' | 'command' | 'operation' | 'loadBalancer' | 'member'> & {
        readonly gate?: string;
        readonly label?: string;
      })
    | undefined;
}

/** Why a host may not come back from its reboot. */
export interface HostFault extends Pick<Finding, 'severity' | 'message'> {
  readonly rule?: string;
  readonly remediation?: string | undefined;
  readonly isAccepted: boolean;
  /** A warning that the operator is asked to accept with the forecast. It does not fail the check. */
  readonly isOffered: boolean;
}

export interface HostCheck {
  /** Work that may change the next boot is still to come before the reboot. */
  readonly isBeforeWork: boolean;
  readonly nodes: readonly string[];
  readonly faults: readonly HostFault[];
  /** The kinds of state whose next boot the host script could not tell. */
  readonly unchecked: readonly { readonly node: string; readonly kinds: readonly string[] }[];
}

/** The nodes that may go now, or why none may. */
export interface NextWave {
  /** `not yet`: waiting may help. `failed`: the cluster is healthy, but none of the remaining nodes may go. */
  readonly status: 'go' | 'finished' | 'not yet' | 'failed';
  /** Only an operator can change the answer, so another poll is of no use. */
  readonly isFinal?: boolean;
  readonly nodes: readonly string[];
  /** Shell commands that precede the drain. */
  readonly commands: readonly string[];
  /** With `--maintenance`: all steps of the wave, in place of `commands`. */
  readonly steps?: readonly WaveStep[];
  /** The harms of the wave that the forecast or a toleration accepts, and the notes. */
  readonly harms: readonly Harm[];
  /** The nodes that were tried and may not go. */
  readonly refused: readonly LeftOut[];
  readonly notChecked: readonly string[];
}
