import type { EarlyEnd } from './deadline.js';
import type { AssumedCluster } from './assumed-cluster.js';
import type { Answers } from './answers.js';
import type { DrainFlagName } from './drain-flags.js';
import type { Certainty, Finding } from './finding.js';
import type { Audience } from './impacts/audience.js';
import type { CauseCode } from './impacts/cause-codes.js';
import type { ImpactKind } from './impacts/kinds.js';
import type { InferredFact, LoadBalancer } from './inventory.js';
import type { NodePart } from './node-set.js';
import type { Place } from './place.js';
import type { LineReading } from './reading.js';
import type { ActionStep } from './plan.js';
import type { PlanText } from './plan-text.js';
import type { LineAnswers } from './question.js';
import type { Site } from './site.js';
import type { StepPods, StoppedWorkloads } from './step-pods.js';
import type { Wording } from './wording.js';
import type { PropertyResult } from './procedure.js';
import type { UsedRow } from './command-row.js';

/** What follows the name of a Service in the target of an impact that hits only those who come from outside of the cluster. */
export const OUTSIDE = ' from outside';

/** One event of a cause chain, recorded while the simulation ran. */
export interface Cause {
  /** Milliseconds from the start of the plan. */
  readonly at: number;
  /** What happened, as a clause: `master-3 stops without a FIN`. */
  readonly event: string;
  /** What logic may test. The wording of `event` can change. */
  readonly code?: CauseCode;
  /** The nodes that the event is about. They identify the batch if `place` is a step with several. */
  readonly nodes?: readonly string[];
  /** The pod that stops. Reports merge such causes of one step. */
  readonly pod?: string;
  /** The inventory field or plan step that made it happen. */
  readonly place: Place;
  /** The few words to write beside the carets; `event` where absent. */
  readonly label?: string;
  /** Hazard that this link is, where a rule of the catalogue describes it. */
  readonly hazard?: string;
  /** Of a refused drain: the flag that would remove this cause. */
  readonly missingFlag?: DrainFlagName;
}

/** What nodes of an impact have in common: `kubeProxyBackend`, `kubeletBackend`, versions, balancer. */
export type ClassKey = Readonly<Record<string, string>>;

/** One interval of an outage, in integer milliseconds from the start of the plan. `to: null` means that it does not end by itself. */
export interface Impact {
  readonly kind: ImpactKind;
  readonly class: ClassKey;
  /** Expected number of nodes hit (for API and etcd impacts: all nodes), and their share of all. */
  readonly nodes: number;
  readonly share: number;
  /** False where the number rests on unknown assignments. */
  readonly exact: boolean;
  readonly from: number;
  readonly to: number | null;
  /** Share of lookups, endpoints or requests that fail, 0 to 1. */
  readonly fraction: number;
  /** Flows that reuse a source port are hit, alone where `fraction` is 0. */
  readonly pinned: boolean;
  readonly certainty: Certainty;
  /** The worst case over all runs. `when` lists the choices that lead to it, and `conditions` has them as clauses. */
  readonly worst: {
    readonly from: number;
    readonly to: number | null;
    readonly fraction: number;
    readonly when?: string;
    readonly conditions?: readonly string[];
  };
  readonly cause: readonly Cause[];
  /** What ends it, as a clause; absent where nothing does. */
  readonly endedBy?: string;
  /** True where it is short or covered (under 5 s, lameduck, retries): reported as info. */
  readonly covered?: boolean;
  /** It is too short to notice in the likely scenario but not in the worst, so it is only possible. */
  readonly mild?: true;
  /** Which nodes, where the inventory knows who is connected where; `nodes` counts all where they are many. */
  readonly names?: readonly string[];
  /** Whose pods run on these nodes: namespace/Kind/name. */
  readonly owners?: readonly string[];
  /** What is hit, where the kind alone does not say (the name of a workload or a Service). */
  readonly target?: string;
  /** Who uses the Service. Absent if retries mask the impact. A short gap that no user feels is also `covered`. */
  readonly audience?: Audience;
  /** The assumed facts without which it does not occur, as clauses. */
  readonly assumes?: readonly string[];
  /** Of a drain that is refused: the flags that kubectl asks for. */
  readonly asks?: string;
  /** Of a drain in which the API refuses evictions for good: the budgets that select the same pods. */
  readonly refused?: string;
  /** Of a Service or a workload: no other pod can take over, because there is one alone or its pods may run on one node only. */
  readonly alone?: true;
  /** Of lookups: the share that still fails when the resolver has tried again, 0 to 1; `fraction` is that of first queries. */
  readonly afterRetries?: { readonly least: number; readonly most: number };
}

/** What the intervals of one outage have in common. */
export const kindAndTarget = ({ kind, target = '' }: Pick<Impact, 'kind' | 'target'>): string => `${kind} ${target}`;

/** What the plan has done to the load balancer member of a host by the time that the host stops. */
export interface MemberPreparation {
  readonly memberDisabled: boolean;
  /** Since the member was last enabled. */
  readonly connectionsDeleted: boolean;
  /** The member is disabled, and its clients are still on it. */
  readonly takenOut: boolean;
}

export interface ConnectedClients extends MemberPreparation {
  readonly node: string;
  readonly components: readonly string[];
}

/** A process that is stopped, or a member of a load balancer that gets no connections. */
export interface OutOfService {
  /** `deleted` is a member that has left its pool. */
  readonly kind: 'stopped' | 'offline' | 'deleted';
  /** The component, or the load balancer. */
  readonly of: string;
  /** Without the nodes that are simulated as a group. */
  readonly hosts: readonly string[];
  /** Set if only this instance of the load balancer has the member out. */
  readonly standby?: string;
  /** If its instances stand in for each other: how many still serve, and how many must. */
  readonly peers?: { readonly serving: number; readonly needed: number };
}

/** One simulated execution of an action. Each batch of an `each` is one. */
export interface TimelineStep {
  readonly id: string;
  readonly action: ActionStep['action'];
  readonly from: number;
  readonly to: number;
  /** Names of the nodes, in the inventory's order; at most a few dozen, `nodeCount` counts all. */
  readonly nodes: readonly string[];
  readonly nodeCount: number;
  /** Every node of it, by the entry of the inventory that it is of; `nodes` is what people read. */
  readonly parts: readonly NodePart[];
  /** Batches that it stands for, one after the other, where they are more than one: so many times fewer nodes at once. */
  readonly rounds?: number;
  /** How many nodes each of those batches has; the last may have fewer. */
  readonly turn?: number;
  /** Nothing was left to do: all of these nodes had failed. */
  readonly lost?: readonly string[];
  /** The commands among its gates that are simulated. The others are assumed to pass. */
  readonly simulatedChecks?: readonly string[];
  /** For each host that the step stops, the components that lose an API connection to that host, in any scenario. */
  readonly connected?: readonly ConnectedClients[];
  /** What the step takes out of service, and is still out when the plan ends, in any scenario. */
  readonly outOfService?: readonly OutOfService[];
  /** The settings in force when the step begins, if they have changed in a plan that configures single instances. */
  readonly loadBalancers?: readonly LoadBalancer[];
  /** What the simulation did not apply. Absent if the whole step took effect. */
  readonly gaps?: readonly SimulationGap[];
  readonly step: ActionStep;
}

/** A part of a step that is not modelled or cannot work. It is reported as a doubt, and the step is not counted as simulated. */
export interface SimulationGap {
  readonly rule: 'input/plan' | 'input/reference';
  readonly place: Place;
  readonly message: Wording;
  readonly label: string;
  readonly remediation: string;
  /** The step found nothing to act on. That is no gap if it finds something in another batch. */
  readonly isIdle?: true;
  /** The step has a mistyped name, which is an error and no doubt. */
  readonly isTypo?: true;
}

/** How much of a plan was simulated, in steps as they are written. */
export interface Coverage {
  readonly total: number;
  readonly simulated: number;
  /** The command or manifest of each step whose effect is unknown. */
  readonly unrecognized: readonly Place[];
  /** The ids of those steps, in the same order. */
  readonly unrecognizedIds?: readonly string[];
  /** The unconfirmed guesses of a runbook or an imported plan. */
  readonly guesses?: readonly Place[];
  readonly lines?: readonly LineReading[];
  /** For each line with an open question. Added to the final report. */
  readonly answers?: readonly LineAnswers[];
  /** The rows of `commands` that the reading relies on, each with a line that uses it. Added to the final report. */
  readonly rows?: readonly UsedRow[];
  readonly isProse?: true;
}

/** A lane of the chart: nodes that share a class, whether hit or not. */
export interface Lane {
  readonly class: ClassKey;
  readonly label: string;
  readonly nodes: number;
  readonly exact: boolean;
}

/** The value of `Counterfactual.who` for the person who runs the plan. */
export const OPERATOR = 'you';

/** What a change leaves of an outage that it reduces: of all impacts of one kind on one target, whatever their cause. */
export interface Residue {
  readonly impacts: readonly number[];
  /** From 0 to 1, by length, nodes and failing fraction. */
  readonly share: number;
  /** In the worst scenario, in milliseconds; null if it does not end. */
  readonly longest: number | null;
}

/** What a second lint shows, with a change applied to the input. The harms are clauses that name their targets. */
export interface Recheck {
  /** The harms that are new, more certain or clearly worse, worst first. */
  readonly added: readonly string[];
  /** The harms that still count, each with the impacts of the written plan on its target. */
  readonly kept: readonly { readonly impacts: readonly number[]; readonly message: string }[];
}

/** What a single change would do to the impacts, re-simulated. */
export interface Counterfactual {
  /** A sentence without a full stop: `restart kube-proxy on all nodes after reboot-master-3`. */
  readonly change: string;
  readonly kind: 'step' | 'setting' | 'version' | 'wait' | 'order';
  /** A `cure` removes the cause, a `workaround` gets this maintenance through, and an `idea` is obvious but is never advised. */
  readonly role: 'cure' | 'workaround' | 'idea';
  /** Its position among the proposals for this timeline, and the workloads of that proposal to which it was narrowed. */
  readonly proposal?: { readonly index: number; readonly members?: readonly number[] };
  /** The commands for a load balancer setting. */
  readonly commands?: readonly string[];
  /** It is a change of its own, which cannot be part of the plan's window. */
  readonly isSeparateChange?: true;
  /** It is done at this very moment, the plan being under way. */
  readonly atOnce?: true;
  /** Who can make the change: `OPERATOR`, or someone else. */
  readonly who: string;
  /** `who` without the name that `change` already gives, for narrow columns. */
  readonly shortWho?: string;
  /** Indices of the impacts that are gone, shorter, unchanged. */
  readonly removes: readonly number[];
  readonly shortens: readonly number[];
  readonly leaves: readonly number[];
  readonly residues?: readonly Residue[];
  /** The longest outage that remains of each impact kind in the worst run, milliseconds; null: without end. */
  readonly remains: Readonly<Partial<Record<ImpactKind, number | null>>>;
  /** Whether the plan still ends in its window; undefined where no window is given. */
  readonly fits?: boolean;
  /** It does not at its longest, and ends there by its likely course. */
  readonly likelyFits?: true;
  /** How much longer the plan gets, milliseconds. */
  readonly adds: number;
  /** The kinds of outage that it makes worse. It then helps only if these are minor and it prevents a severe one. */
  readonly worsens?: readonly ImpactKind[];
  /** What it may lose that the plan as written keeps. It is then never called verified. */
  readonly loses?: 'data' | 'a quorum';
  /** With the change, the plan is blocked earlier or by a new budget: what then never happens is no merit of the change. */
  readonly stalls?: true;
  /**
   * Set if the mitigation was simulated in only some of the plan's scenarios: in how many, and of how many. The plan is compared in the
   * same ones.
   */
  readonly compared?: { readonly runs: number; readonly of: number };
  /** Only advised changes are rechecked, and only a rechecked change can be verified. */
  readonly recheck?: Recheck;
  /** What the change itself costs. */
  readonly cost?: string;
  readonly helps: boolean;
}

/** An unknown fact and the verdict under each of its values. */
export interface Pivot {
  readonly fact: string;
  readonly place: Place;
  readonly assumed: string;
  /** `assumed` as a clause. Like those of the values, it is absent if "`fact` is value" will do. */
  readonly assumedClause?: string;
  /** The start of a clause that excludes some values. */
  readonly negation?: string;
  readonly values: readonly {
    readonly value: string;
    readonly clause?: string;
    readonly worst: number | null;
    readonly error: boolean;
    /** The outages that are errors with this value, by `kindAndTarget`. */
    readonly errors?: readonly string[];
  }[];
  /** The command that gets the fact; where none does, a sentence that begins with `look at`. */
  readonly collect?: string;
  /** Only a sample of the combinations was simulated, so a value may have effects that were not seen. */
  readonly sampled?: true;
}

/** How much was explored: an answer without its scope is no evidence. */
export interface ExploredScope {
  readonly assignments: number;
  readonly timings: number;
  readonly exhaustive: boolean;
  /** Runs made, and how many unknowns they vary. */
  readonly runs?: number;
  readonly unknowns?: number;
  /** On large clusters: how many scenarios were simulated with a sample of the workloads to select the `runs`. */
  readonly screened?: number;
  /**
   * Duration ranges, simulated at their minimum, likely and maximum values; `turned`: also at values in between where the outcome changes.
   */
  readonly ranges?: { readonly count: number; readonly turned: boolean };
  /** Unknowns that affect the same impact were fully combined, and the others only in pairs. */
  readonly factorised?: true;
  /** What was not explored, in words, where it was not exhaustive. */
  readonly bound?: string;
  /** What chose the combinations that were explored, where it was not exhaustive and a seed was given. */
  readonly seed?: number;
  /** Where not every change worth a try was simulated, because the plan is long. */
  readonly changes?: { readonly tried: number; readonly of: number };
}

/** A fact that the input lacks and the simulation assumed. It is always reported. */
export interface Assumption {
  readonly fact: string;
  readonly assumed: string;
  readonly why: string;
  readonly place: Place;
  /** Set if a clean verdict must state the assumption: what is assumed, as a clause. */
  readonly trusted?: string;
  /** `fact` is a noun, such as the name of a setting, and not a question. */
  readonly isNoun?: boolean;
  /** Whether the other values were explored too. */
  readonly explored: boolean;
  /** True where it is a default (of the product, of kubeadm, a working value of the model) rather than something that cannot be known. */
  readonly byDefault?: boolean;
  /** The flag that a drain step without `flags` is assumed to use, because kubectl requires it. */
  readonly drainFlag?: string;
}

/** An unknown fact and the values that were simulated for it. */
export interface VariedFact {
  readonly what: string;
  readonly values: readonly string[];
  readonly kind: 'assignment' | 'fact' | 'timing';
}

/** The API server of a large cluster that most kubelets are connected to at once, in the likely run: an expected number. */
export interface BusiestApiServer {
  readonly server: string;
  readonly nodes: number;
  /** From when, milliseconds. */
  readonly at: number;
}

/** A gate that can never come true. */
export interface Stuck {
  readonly step: string;
  readonly gate: string;
  /** What keeps it from holding, as a clause. */
  readonly why: string;
  /** What stands for `why` in fingerprints. */
  readonly identity?: string;
  /** From when the plan waits at it, milliseconds. */
  readonly since: number;
  readonly certainty: Certainty;
  readonly place: Place;
  /** The action failed, and the plan stops there. */
  readonly failed?: true;
}

/** What reports call a step whose id the user has not written. */
export interface StepName {
  readonly id: string;
  readonly name: string;
  /** What tells it from other steps of that name, such as its line. */
  readonly details: readonly string[];
}

/** A file that describes a cluster. */
export interface ClusterInput {
  readonly file: string;
  /** Absent if the file has no date. `day` is YYYY-MM-DD, and `days` is negative for a day in the future. */
  readonly age?: { readonly basis: 'collected' | 'heartbeat' | 'observed'; readonly day: string; readonly days: number };
}

/** What a plan does to one cluster. Times are integer milliseconds from the start of the plan. */
export interface Timeline {
  /** What is proved about the text of the plan. Absent if it was not checked, and empty if it takes no node out of service and has no mistake. */
  readonly properties?: readonly PropertyResult[];
  readonly plan: string;
  readonly cluster: string;
  readonly planFile: string;
  /** The files that describe the cluster. Only a whole simulation has them. */
  readonly clusterFiles?: readonly string[];
  /** As in its inventory. */
  readonly assumed?: AssumedCluster;
  /** As in its plan. */
  readonly defaults?: readonly string[];
  /** This, `stepNames` and `planText` are added to the final report. */
  readonly inputs?: readonly ClusterInput[];
  readonly stepNames?: readonly StepName[];
  readonly planText?: PlanText;
  readonly nodes: number;
  /** Of kube-proxy, where every node has the same: `none` where something else serves Services. */
  readonly kubeProxyMode?: string;
  readonly steps: readonly TimelineStep[];
  /** Added by `check`; the simulation alone does not know it. */
  readonly coverage?: Coverage;
  /** Likely end of the plan, and its least and most. */
  readonly duration: { readonly least: number; readonly likely: number; readonly most: number };
  readonly window?: { readonly start?: string; readonly duration?: number; readonly zone?: string };
  readonly lanes: readonly Lane[];
  readonly impacts: readonly Impact[];
  /** The outages of the likely scenario that precede the plan. They are not among `impacts`. */
  readonly initialOutages?: readonly Pick<Impact, 'kind' | 'fraction' | 'certainty' | 'cause'>[];
  readonly counterfactuals: readonly Counterfactual[];
  /** What the commands of its steps depend on. */
  readonly site?: Site;
  /** What steps do to pods: for a single drain, or for every step on request. */
  readonly pods?: readonly StepPods[];
  /** Stands in for `pods` in other plans. */
  readonly stoppedWorkloads?: readonly StoppedWorkloads[];
  /** The longest outage of each predicted kind in any scenario of the unchanged plan, in milliseconds; null if it does not end. */
  readonly written?: Readonly<Partial<Record<ImpactKind, number | null>>>;
  readonly pivots: readonly Pivot[];
  readonly assumptions: readonly Assumption[];
  /** How the simulation understood the cluster: what a person should check first. */
  readonly premises: readonly InferredFact[];
  readonly varied: readonly VariedFact[];
  readonly scope: ExploredScope;
  /** What was asked besides: how long services stand on their last copy, safe waits, one more fault, where to stop. */
  readonly answers?: Answers;
  /** Set if the plan makes many kubelets reconnect. */
  readonly fullest?: BusiestApiServer;
  /** The number of etcd members at the end of the likely scenario; absent if etcd is unknown. */
  readonly etcdMembers?: number;
  /** A gate at which the plan waits for ever, in the likely run or, where that passes, in some: what comes after it is never done. */
  readonly stuck?: Stuck;
  /** For each reason why calls of the API fail, the first such call. */
  readonly failedCalls?: readonly Stuck[];
  /** The points at which a run can stop, in the order of the plan. */
  readonly earlyEnds?: readonly EarlyEnd[];
}

/** The steps that a finding is about. */
export const causesOf = (finding: Finding, { steps }: Timeline): readonly ActionStep[] =>
  finding.causes ?? steps.flatMap(({ id, step }) => (finding.steps?.some((own) => own === id || own === step.id) ? step : []));
