import { type MemberSwitches, SWITCHES_BY_OPERATION, type MemberOperation } from './balancer-requests.js';
import type { ClusterEdit, WorkloadEdit } from './cluster-edit.js';
import type { Deadline } from './deadline.js';
import type { Range } from './duration.js';
import type { MaintenanceRequest } from './edits.js';
import type { CommandEffects } from './effects.js';
import type { Inventory } from './inventory.js';
import { memoize } from './memoize.js';
import type { Outline } from './outline.js';
import type { Located, Place } from './place.js';
import type { Procedure } from './procedure.js';
import type { Recovery } from './recovery.js';
import type { NodeTemplate, PoolRollout, RolloutSettings } from './rollout.js';
import type { Toggle } from './toggle.js';
import type { WorkCommand } from './work.js';

export const ACTIONS = [
  'reboot',
  'shutdown',
  'start',
  'replace',
  'add',
  'remove',
  'disconnect',
  'cordon',
  'uncordon',
  'drain',
  'label',
  'taint',
  'evict',
  'delete',
  'restart',
  'upgrade',
  'scale',
  'rollout',
  'surge',
  'apply',
  'configure',
  'lb-member',
  'lb-connections',
  'lb-config',
  'failover',
  'etcd-member',
  'backup',
  'restore',
  'defrag',
  'wait',
  'gate',
  'run',
] as const;
export type Action = (typeof ACTIONS)[number];

export const GATES = [
  'node-ready',
  'etcd-healthy',
  'apiserver-ready',
  'endpoints-in-api',
  'endpoints-on-nodes',
  'lb-member-up',
  'pods-ready',
  'node-not-ready',
  'node-rebooted',
  'host-down',
  'host-up',
  'lb-member-drained',
  'lb-ready',
] as const;
/** A condition that blocks the plan until it is true. A command is not simulated. */
export type Gate = (typeof GATES)[number] | { readonly command: string; readonly expect?: string };

/** As the `apiServer` of a step: that of the step's own node. */
export const OWN_API_SERVER = '$NODE';

/** The nodes that a step targets: by name, or all with a role or labels. */
export interface NodeTarget {
  readonly names: readonly string[];
  readonly role?: string;
  readonly labels?: Readonly<Record<string, string>>;
}

/** The gates and waits between two actions. */
export interface Hold {
  /** The timeline id of the preceding step. */
  readonly after: string;
  readonly gates: readonly Gate[];
  /** They run in sequence. */
  readonly waits: readonly Range[];
}

/** A way in which the simulation of a command may differ from the command. It is reported as a finding. */
export interface Caveat {
  /** The identity of the finding. */
  readonly key: string;
  readonly severity: 'error' | 'warning' | 'info';
  readonly message: string;
  readonly advice: string;
  /** Part of the step's effect is unknown, so it does not count as simulated. */
  readonly incomplete?: true;
  /** It is a question even without a cluster. */
  readonly isDestructive?: true;
  /** The command cannot do what it is meant to, and the advice is its repair. */
  readonly isMistake?: true;
  /** The variables of a runbook that would settle it, each as `NAME=VALUE`. */
  readonly missingVariables?: readonly string[];
}

/** The remediation for a step that is simulated as far as a plan can describe it. */
export const REVIEW_AND_ACCEPT = 'review the change, then suppress this finding with a reason';

interface StepBase extends Located {
  /** The declared id, or else one derived from its position, such as `step-3` or `workers/2`. */
  readonly id: string;
  readonly wait?: Range;
  readonly gates: readonly Gate[];
  readonly rollback?: string;
  readonly caveats?: readonly Caveat[];
  /** Derived from another step, so repairs cannot edit it. */
  readonly unwritten?: true;
}

/** The options of an upgrade command that decide what the installer writes. */
export interface InstallerOptions {
  /** The option that names settings which cannot be read, such as `--patches`. */
  readonly unread?: string | undefined;
  readonly skippedPhases: readonly string[];
  /** The certificates that it renews on a node whose version changes. */
  readonly renews?: readonly string[];
}

/**
 * What a plan does after a step has failed. `skip-node`: it leaves out the further steps on the nodes that failed, and continues with the
 * other nodes. `finish-batch`: likewise, but it stops at the end of the batch of its `each`. `unknown`: it runs steps that are not simulated.
 */
export type OnFailure = 'stop' | 'continue' | 'skip-node' | 'finish-batch' | 'unknown';

export const skipsFailedNodes = ({ onFailure }: ActionStep): boolean => onFailure === 'skip-node' || onFailure === 'finish-batch';

/** Whether later steps on its nodes run only once it has evicted all their pods. */
export const emptiesNode = ({ action, onFailure, repeats, flags }: ActionStep): boolean =>
  action === 'drain' && flags?.['podSelector'] === undefined && (repeats === true || (onFailure !== 'continue' && onFailure !== 'unknown'));

/** Whether a failure ends the plan, at once or after its batch. */
export const endsPlan = (onFailure: unknown): boolean => onFailure === 'stop' || onFailure === 'finish-batch';

/** An action and its target. Fields have their names from the document, and are absent unless the step or `defaults` sets them. */
export interface ActionStep extends StepBase {
  readonly kind: 'action';
  readonly action: Action;
  /** A failure, which mitigations cannot change: an injected one, or `unplanned` in a document. */
  readonly fault?: true;
  /** Of a shutdown: later steps delete its Node objects. */
  readonly retires?: true;
  /** Of a removal: it only deletes the Node object, or its platform takes the node out of the load balancers first. */
  readonly deregisters?: true;
  /** It ended before the cluster was observed, so the inventory already shows what it did to pods. */
  readonly observed?: true;
  readonly nodes?: NodeTarget;
  /** `add`: the role that the nodes join with. */
  readonly role?: string;
  /** `add`: the operating system of the new nodes. */
  readonly osImage?: string;
  /** `add`: the API endpoint (host:port) that the join command is given, and the address that the new API server advertises. */
  readonly join?: { readonly endpoint?: string; readonly address?: string };
  readonly newNodes?: NodeTemplate;
  /** `add`: the new control-plane nodes that are not in the inventory. */
  readonly servers?: readonly string[];
  /** The number of nodes at once. Defaults to all. */
  readonly batch?: number;
  readonly maxUnavailable?: number | string;
  /** The platform that carries out the step. `input/load/plan/node-pools.ts` replaces such a step with what the platform does. */
  readonly rollout?: RolloutSettings;
  /** The name of the controller in the cluster that carries out the step. */
  readonly controller?: string;
  /** If absent, both modes are explored. */
  readonly mode?: 'graceful' | 'abrupt';
  readonly duration?: Range;
  /** The time from the stop until the host's kernel answers again. For an upgrade, the downtime of the API server or etcd member. */
  readonly downtime?: Range;
  /** Pod names, or workloads by name (`coredns`) or as namespace/Kind/name. */
  readonly pods?: readonly string[];
  readonly replacement?: { readonly node?: string; readonly ip?: string };
  readonly component?: string;
  readonly to?: string;
  readonly workload?: string;
  readonly replicas?: number;
  readonly manifest?: string;
  /** `configure`: new values by path below the inventory's spec. List items are addressed by name. */
  readonly set?: Readonly<Record<string, unknown>>;
  /** `run`, `apply`: what the step changes in Kubernetes objects as it begins. */
  readonly edit?: ClusterEdit;
  /** `run`, `apply`: the request in its manifests, until an add-on replaces the step. */
  readonly maintenance?: MaintenanceRequest;
  /** The ids of the objects that `edit` names. */
  readonly editedObjects?: readonly string[];
  /** `rollout`: a controller replaces only the pods whose template an edit has changed. */
  readonly followsEdit?: true;
  readonly loadBalancer?: string;
  /** The host of the load balancer that receives the change, or `ACTIVE_INSTANCE`. Without it, all instances do. */
  readonly instance?: string;
  readonly member?: string;
  /** `lb-member`: the switches that the step sets, instead of those of its operation. */
  readonly switches?: MemberSwitches;
  /**
   * `lb-member`: enable, disable, force-offline or remove. `etcd-member`: add, remove or replace. `label`, `taint`: the label or taint.
   * `restart`: stop or start, if a command does only that. `lb-config`: sync, save or upgrade.
   */
  readonly operation?: string;
  readonly flags?: Readonly<Record<string, unknown>>;
  /** Without it, a failed drain is explored both ways, and a failed call of the API is repeated until it succeeds. */
  readonly onFailure?: OnFailure;
  /** `drain`: the pods of these workloads, as namespace/name, are deleted without an eviction. */
  readonly forcedWorkloads?: readonly string[];
  /** `drain`: it is run again until it succeeds. */
  readonly repeats?: boolean;
  /** `drain`: Ansible's k8s_drain carries it out. Its limits are in milliseconds. */
  readonly module?: { readonly retriesFor: number; readonly waitTimeout?: number };
  /** `drain`: advice that lacks --delete-emptydir-data until the volumes are given up. Its effect is simulated with that flag. */
  readonly awaitsConsent?: true;
  readonly pool?: PoolRollout;
  /** `reboot`: its command returns only when the host's etcd member has rejoined. */
  readonly awaitsEtcdMember?: true;
  /** `reboot`: Talos recreates its EPHEMERAL partition. */
  readonly wipesEphemeral?: true;
  /** `reboot`: the release of the operating system that the node boots into. */
  readonly osRelease?: string;
  /** `reboot`: the image that installs that release. Empty for the default image of the command. */
  readonly installerImage?: string;
  /** `upgrade`: the program whose command the step stands for. */
  readonly installer?: string;
  readonly installerOptions?: InstallerOptions;
  /** The platform of its rollout moves the etcd member to the new machine. The inventory need not show that platform. */
  readonly keepsEtcdMember?: true;
  /** `upgrade`: an earlier step has installed the version, and this one only restarts the component. */
  readonly onlyRestarts?: true;
  /** `restart`: the containers of the nodes stop with the component. */
  readonly stopsContainers?: true;
  /** `restart`: the stop has removed the manifest of a static Pod, so a boot does not end it. */
  readonly survivesBoot?: true;
  /** `restart`: the components, including its own, that its command acts on at the same time. They start in the reverse order. */
  readonly together?: readonly string[];
  /** `restart`: what its command also turns off or on. */
  readonly toggles?: readonly Toggle[];
  /**
   * A controller may set back the step's edit or replica count before a later step relies on it. Both cases are explored.
   * `isLikely`: in the likely scenario it does.
   */
  readonly revert?: { readonly by: string; readonly replicas?: number | undefined; readonly isLikely: boolean };
  /** The background sequences that must end before the step starts. */
  readonly awaits?: readonly string[];
  /** The plan continues with the step's gates and wait as soon as the action has started. */
  readonly async?: boolean;
  /** The milliseconds until the action starts. They count against the limit of a wait for it, and are not part of the timeline. */
  readonly delay?: number;
  /** Its `pods-ready` gate holds before a rollout has ended: when all replicas are Ready, or when a Deployment is Available. */
  readonly until?: 'ready' | 'available';
  /** `gate`: the plan continues after this many milliseconds even if the gate does not hold. */
  readonly continueAfter?: number;
  readonly deadlines?: readonly Deadline[];
  /** If it fails, a handler undoes the earlier steps on its nodes. */
  readonly cleansUp?: boolean;
  /** The node whose API server gets its request, or `OWN_API_SERVER`. */
  readonly apiServer?: string;
  /** `reboot`: a command that returns at once, in a plan that does not say whether the operator waits. Both cases are explored. */
  readonly unawaited?: true;
  /** `rollout`: no node has cached the images of the new pods. `earlier`: they are those of an earlier revision. */
  readonly newImages?: true | 'earlier';
  /** `run`: replaces "is not simulated" in the finding, if other steps simulate a part of the command. */
  readonly unknownPart?: string;
  /** `run`, and the command that causes a `restart` or `rollout`. */
  readonly command?: string;
  readonly effects?: CommandEffects;
  /** `run`: what the command sets, in the terms of each add-on. */
  readonly addonSettings?: readonly { readonly installation: string; readonly value: string }[];
  readonly affects?: {
    readonly nodes?: readonly string[];
    readonly components?: readonly string[];
    readonly workloads?: readonly string[];
  };
}

/** Steps that run concurrently. It ends when the last one does. */
export interface ParallelStep extends StepBase {
  readonly kind: 'parallel';
  readonly steps: readonly Step[];
}

/** Repeats its steps for each batch of the matching nodes, in sequence. */
export interface EachStep extends StepBase {
  readonly kind: 'each';
  readonly nodes: NodeTarget;
  readonly batch: number;
  readonly maxUnavailable?: number | string;
  readonly steps: readonly Step[];
}

/** Steps that run in order, usually as one branch of a `parallel` step. */
export interface SequenceStep extends StepBase {
  readonly kind: 'sequence';
  /** The plan continues as soon as the sequence has started. */
  readonly background?: true;
  readonly steps: readonly Step[];
}

export type Step = ActionStep | ParallelStep | SequenceStep | EachStep;

/** The command of a `run` step, which the reader may have replaced by steps that say less. */
export interface WrittenCommand {
  readonly text: string;
  /** It runs on the operator's machine, and not on the step's nodes. */
  readonly isLocal: boolean;
  /** The plan states its effect under `affects`. */
  readonly isDeclared?: boolean;
  /** Set for a command that is run as it was typed: whether it reboots its node. */
  readonly reboot?: WorkCommand['reboot'];
  /** The step as it is written, if its command was read as several. */
  readonly whole?: ActionStep;
}

/** The command of a `run` step of a ChangePlan. A generated script runs this text, whichever steps it was read as. */
export interface TypedCommand extends Pick<WrittenCommand, 'text' | 'isDeclared' | 'whole'> {
  /** The step, or a loop around it, has nodes. */
  readonly hasNodes: boolean;
  readonly place: Place;
}

/** A change plan or drill. */
export interface Plan extends Located {
  readonly kind: 'ChangePlan' | 'Drill';
  readonly name: string;
  /** Paths or globs of inventories, relative to the plan's own file. */
  readonly inventory: readonly string[];
  readonly window?: { readonly start?: string; readonly duration?: number; readonly zone?: string } & Located;
  readonly steps: readonly Step[];
  /** By step id. The ids of the steps that are derived from one start with its id and a slash. */
  readonly commands?: ReadonlyMap<string, WrittenCommand>;
  /** By step id, like `commands`. */
  readonly typed?: ReadonlyMap<string, TypedCommand>;
  readonly course?: PlanProgress;
  /** In the likely scenario, its commands of unknown length return at once. */
  readonly isHurried?: true;
  /** It was read from a Markdown runbook or a step table. */
  readonly isProse?: true;
  /** Its script exits before its last steps, which an error reports. */
  readonly endsEarly?: true;
  /** The defaults of its script on which a step depends, each as `NAME=VALUE`. */
  readonly defaults?: readonly string[];
  /** The commands of its runbook that run on a host which is no node. */
  readonly otherHosts?: readonly { readonly host: string; readonly at: Place }[];
  readonly recoveries?: readonly Recovery[];
  /** Only a runbook has one. */
  readonly outline?: Outline;
  /** All paths of a runbook whose reader gives them. */
  readonly procedure?: Procedure;
}

/**
 * Recorded progress and what-if changes, applied on top of a plan's steps. Never part of a document. Step executions are named by their
 * timeline ids, such as `reboot`, or `reboot#2` for a second batch.
 */
export interface PlanProgress {
  /** Batches that are simulated separately instead of being merged with equivalent ones. */
  readonly apart?: readonly string[];
  /** The recorded progress of step executions. */
  readonly known?: ReadonlyMap<string, StepProgress>;
  /** No further step starts before this time, in milliseconds since the start of the plan. */
  readonly next?: number;
  /** Actions that run at `next`, before any other step. */
  readonly now?: readonly ActionStep[];
  /** The inventory from `next` on. */
  readonly becomes?: Inventory;
  /** Extra waits after step executions, in milliseconds. */
  readonly waits?: ReadonlyMap<string, number>;
  /** Hosts that fail as a step execution begins. */
  readonly lost?: readonly { readonly at: string; readonly step: ActionStep }[];
  /** The plan stops after this step execution. */
  readonly until?: string;
}

/** The recorded progress of a step execution. Times are milliseconds since the start of the plan. */
export interface StepProgress {
  readonly from?: number;
  /** Its actual or expected duration. */
  readonly lasts?: Range;
  /** It has ended, even if the simulation predicts otherwise. */
  readonly ended?: true;
  /** The next step has started, so its gates have passed and its wait is over. */
  readonly over?: true;
  /** It was skipped. */
  readonly never?: true;
}

/** The file and the name of the generated plan that holds the commands of `--run`. */
export const COMMANDS_FILE = '<run>';
export const COMMANDS_PLAN = 'command-line';

/** Whether a plan is only the next few commands of a procedure, so that its end is not the end of the maintenance. */
export const isExcerpt = ({ at }: Plan): boolean => at.file.endsWith(COMMANDS_FILE);

/** Whether nobody carries a plan out, because each of its steps is a failure. */
export const isOnlyFailures = ({ steps }: Plan): boolean => steps.length > 0 && actionsOf(steps).every(({ fault }) => fault);

/** Every action step of a plan, in order, those inside `parallel` and `each` included. */
export function actionsOf(steps: readonly Step[]): ActionStep[] {
  return steps.flatMap((step) => (step.kind === 'action' ? [step] : actionsOf(step.steps)));
}

/** What the steps change in workloads, in order. */
export const workloadEditsOf = memoize((steps: readonly Step[]): readonly WorkloadEdit[] =>
  actionsOf(steps).flatMap(({ edit }) => edit?.workloads ?? []),
);

/** All steps in pre-order, including nested ones. */
export function everyStep(steps: readonly Step[]): Step[] {
  return steps.flatMap((step) => (step.kind === 'action' ? [step] : [step, ...everyStep(step.steps)]));
}

/** The switches that an `lb-member` step sets. */
export const switchesOfStep = ({ switches, operation = 'enable' }: ActionStep): MemberSwitches =>
  switches ?? SWITCHES_BY_OPERATION[operation as MemberOperation];

export interface Pair {
  readonly plan: Plan;
  readonly inventory: Inventory;
}
