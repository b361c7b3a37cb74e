/** What `waves` does to each node between its drain and its uncordon, and the precautions around that. */
import type { Workload } from './inventory.js';

/** The options that add a command to the work. `--run` leaves the place to the reading of the command. */
export const WORK_OPTIONS = ['run', 'run-on-node', 'run-locally', 'reboot-with'] as const;
export const REBOOT_ANSWERS = { always: 'certain', maybe: 'possible', never: 'never' } as const;

/** What the user says about one command. */
export interface WorkStatement {
  readonly text: string;
  readonly option: (typeof WORK_OPTIONS)[number];
  /** The value of the `--reboots` that follows the command. */
  readonly reboots?: keyof typeof REBOOT_ANSWERS | undefined;
}

/** Only `text` ever runs. The other fields come from the statement, and from reading the text where the statement is silent. */
export interface WorkCommand extends WorkStatement {
  /** The command is not understood, and the user's statement stands for its effect. */
  readonly isVouched: boolean;
  /** A statement of the place and the reboot would make it so. */
  readonly canBeVouched: boolean;
  /** Why no script may run the command as it is stated, and what to do. */
  readonly refusal?: { readonly problem: string; readonly hint: string } | undefined;
  /** `node`: as root on the node. `local`: on the operator's machine. `mixed`: it has parts for both, so no script can run it. */
  readonly place: 'node' | 'local' | 'mixed';
  /** Whether the command reboots its node. `unknown`: it calls an unrecognized program. `shutdown`: a later command must start the node. */
  readonly reboot: 'certain' | 'possible' | 'unknown' | 'never' | 'shutdown';
  /** The command does nothing but reboot, so the nodes of a wave run it together. */
  readonly onlyReboots: boolean;
  /** How a local command reaches its node, with `%s` for the name of the node. */
  readonly ssh?: { readonly command: readonly string[]; readonly target: string } | undefined;
}

/** The commands come first, then the upgrade, and then the reboot. */
export interface Work {
  readonly commands: readonly WorkCommand[];
  /** The version of Kubernetes to install. */
  readonly upgradesTo?: string | undefined;
  readonly reboots: boolean;
  /** The user's commands that take `$NODE` out of all its load balancers, and put it back. They run on the operator's machine. */
  readonly balancerCommands?: { readonly leave: string; readonly join: string } | undefined;
  /** The user's own loop may take each step on all nodes of a wave at once. The script drains them in turn. */
  readonly isSimultaneous?: boolean;
  /** How many commands may run on the operator's machine at once. One by default. */
  readonly localJobs?: number | undefined;
  /** The version of the steps that the calling script knows. The latest by default. */
  readonly stepsVersion?: number | undefined;
}

/** Version 5 adds the steps that remember the members of load balancers, and version 6 `await-pod-statuses`. */
export const STEPS_VERSION = 6;
export const OLDEST_STEPS_VERSION = 4;

/** Whether the script can note how it found the member of a load balancer. */
export const remembersMembers = ({ stepsVersion = STEPS_VERSION }: Work): boolean => stepsVersion >= 5;

/** Whether the script can tell the status of a pod from one that was reported before a reboot. */
export const remembersContainers = ({ stepsVersion = STEPS_VERSION }: Work): boolean => stepsVersion >= 6;

/** All text of the user that the script runs. */
export const typedCommands = ({ commands, balancerCommands }: Work): string[] => [
  ...commands.map(({ text }) => text),
  ...(balancerCommands ? [balancerCommands.leave, balancerCommands.join] : []),
];

export const countParts = ({ commands, upgradesTo, reboots }: Work): number =>
  commands.length + Number(upgradesTo !== undefined) + Number(reboots);

/** Whether a command is known to take its host down, at least under some condition. */
export const stopsHost = ({ reboot }: Pick<WorkCommand, 'reboot'>): boolean => reboot !== 'never' && reboot !== 'unknown';

/** A rolling restart that starts the new pod first, a wait for a Job, a switchover of a database, or the deletion of a pod without a controller. */
export type RemedyKind = 'surge' | 'job' | 'switchover' | 'deletion';

export interface Remedy {
  readonly kind: RemedyKind;
  readonly workload: Workload;
}

/** The steps around the work that depend on the cluster. */
export interface Precautions {
  /** These precede each drain. */
  readonly remedies?: readonly Remedy[];
  /** The workloads whose evicted pods must be Ready before the work on the only control-plane node, as namespace/Kind/name. */
  readonly awaitedOnServer?: readonly string[];
  /** Each API server is stopped gracefully before its host goes down. */
  readonly stopsApiServer?: boolean;
  /** Each node is out of the load balancers for outside requests from before its drain until it serves again. */
  readonly leavesBalancers?: boolean;
  /** The same for the load balancers of the API whose members the script can change by itself. */
  readonly leavesApiBalancers?: boolean;
  /** Each node has the label that excludes it from the load balancers of LoadBalancer Services. */
  readonly leavesCloudBalancers?: boolean;
  /** The installations of add-ons whose own check must pass after each wave, as namespace/name. */
  readonly recoveries?: readonly string[];
}

export type NodeMaintenance = Work & Precautions;

/** The workloads that get a remedy before a drain: all, none, or those with these names, as namespace/name. */
export type Prepared = boolean | readonly string[];
