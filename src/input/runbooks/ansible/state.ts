/** The state of an Ansible run while it is interpreted. */
import type { Severity } from '../../../model/finding.js';
import { showUnknown } from '../../../source/shell.js';
import type { FileSpan, RunbookProblem, RunbookStep } from '../runbook.js';
import { varOption } from '../missing-variables.js';
import type { Advice } from '../shell/state.js';
import type { Shell } from '../shell/shell.js';
import type { Claim } from './claims.js';
import type { Located } from './documents.js';
import type { Environment } from './jinja/evaluate.js';
import type { Mapping } from './jinja/values.js';
import type { Project } from './project.js';
import type { SkippedTask } from './skipped.js';
import type { Failure } from './failures/failure.js';
import type { WorkRisk } from '../../../model/footprint.js';
import type { EnvironmentReads } from './environment-variables.js';

export interface HostState {
  /** From `set_fact` and `register`; already rendered. */
  readonly facts: Map<string, unknown>;
  /** From `include_vars`. */
  readonly included: Set<Mapping>;
  /** How often each of those has been assigned. */
  readonly revisions: Map<string, number>;
  /** The facts that derive from the name or address of the host. */
  readonly identities: Set<string>;
  /** What the unknown conditions say that were assumed to hold. */
  readonly assumed: Map<string, Claim>;
  /** Facts that may not have been set. Commands use their values, but conditions cannot rely on them. */
  readonly tentative: Set<string>;
  /** The shell scripts that `copy` and `template` have put on the host, by path. */
  readonly scripts: Map<string, string>;
  /** Likewise, the manifests that make a controller disrupt nodes. */
  readonly manifests: Map<string, string>;
  /** The version in the package repository of Kubernetes that a task has configured, such as `1.34.x`. */
  repository: string | undefined;
  /** Where the files that tasks have downloaded or copied came from, by path. */
  readonly origins: Map<string, string>;
  /** The name and version of the binary of Kubernetes that was installed last. */
  binary: string | undefined;
  /** The version of the package of a platform's `setupTool` that was installed last. */
  setupToolVersion: string | undefined;
  /** What the latest task with `poll: 0` has started, one list for each iteration. */
  jobs: { readonly at: FileSpan; readonly branches: (readonly RunbookStep[])[] } | undefined;
  /** The possible failures of its steps that later tasks may still affect. */
  failures: Failure[];
  hasReadEtcdVersion: boolean;
  tasksRun: number;
}

/** A task that is no step, and does not look disruptive. */
interface MinorTask {
  readonly name: string;
  readonly at: FileSpan;
  /** By what they change. */
  readonly risks: Map<string, WorkRisk>;
  /** The drains during which it ran. Undefined stands for a node that was not drained. */
  readonly drains: Set<FileSpan | undefined>;
}

/** A task needs a variable that is undefined for its host. */
export interface UnsetUse {
  readonly name: string;
  readonly host: string;
  readonly at: FileSpan;
  /** It reads a field that only the result of a task has. */
  readonly isOfResult: boolean;
  readonly playVariables: readonly Mapping[];
}

export interface Run extends Project {
  readonly shell: Shell;
  /** Opens another shell, whose problems are added to a list. */
  readonly openShell: (context: Project['context'], problems: RunbookProblem[]) => Shell;
  /** The steps of the batches that have ended. */
  readonly completed: RunbookStep[];
  /** All possible failures, the number of tasks that have changed something, and the batch of the latest one. */
  readonly failures: { readonly all: Failure[]; changes: number; lastChanged?: Batch };
  /** What the shell has reported about the current command. */
  readonly shellProblems: RunbookProblem[];
  readonly templates: Environment['templates'];
  readonly host: (name: string) => HostState;
  readonly roleVariables: (folder: string) => { readonly defaults: Mapping; readonly variables: Mapping };
  /** Stopped units, as `node/unit`, and nodes that are powered off. */
  readonly stopped: Set<string>;
  /** Likewise, the units that a task has disabled. */
  readonly disabled: Set<string>;
  /** The nodes by the IDs of their machines. */
  readonly machines: ReadonlyMap<string, string>;
  /** Nodes where `kubeadm reset` has run. */
  readonly reset: Set<string>;
  /** Globs for the groups that `group_by` creates from unknown values, with the hosts that may join and the names that plays have used. */
  readonly unknownGroups: Map<string, { readonly hosts: Set<string>; readonly names: string[] }>;
  /** Groups that `add_host` could not fill, which has been reported. */
  readonly unfilledGroups: Set<string>;
  /** By the name of a fact: the variables of the environment from which it was computed. */
  readonly factSources: Map<string, EnvironmentReads>;
  /** By their position. */
  readonly minorTasks: Map<string, MinorTask>;
  /** The drain of each node that has been neither rebooted nor uncordoned since. */
  readonly drains: Map<string, FileSpan>;
  /** Disruptive tasks, and whether each has run on any host. */
  readonly skippedTasks: Map<string, SkippedTask>;
  /** With `NAME=VALUE` for the variables that would let each pass. */
  readonly failingChecks: Map<string, { readonly at: FileSpan; readonly settings: readonly string[] }>;
  /** Variables that are unknown instead of empty, because the playbook cannot run without them. */
  readonly required: Set<string>;
  /** The first use of each undefined variable, the variables of all plays, and whether a file of variables is missing. */
  readonly unset: { readonly uses: Map<string, UnsetUse>; readonly playVariables: Set<Mapping>; lacksFiles: boolean };
  /** The plays and loops that were skipped, and the settings that would run them. */
  readonly omissions: { readonly at: FileSpan; readonly what: string; readonly settings: readonly string[] }[];
  /** From `--start-at-task`, until that task is reached. */
  startAt: string | undefined;
  hasMatchedHosts: boolean;
  hasEmptyPlay: boolean;
  hasAssumedDns: boolean;
}

/** What one task does on the hosts of a batch. */
export interface TaskSteps {
  readonly byHost: ReadonlyMap<string, readonly RunbookStep[]>;
  /** How many hosts run it at a time. */
  readonly width: number;
  readonly at: FileSpan;
}

/** A task that is assumed to run on a host, although its condition is unknown. */
export interface AssumedTask {
  readonly host: string;
  readonly at: FileSpan;
  readonly steps: readonly RunbookStep[];
  readonly claims: readonly Claim[];
  /** The conditions that no earlier task has assumed. */
  readonly fresh: readonly string[];
  /** The settings with which the operator chooses hosts or actions. */
  readonly choices: readonly string[];
}

/** One play on one batch of its hosts. */
export interface Batch {
  readonly run: Run;
  readonly folder: string;
  readonly playHosts: readonly string[];
  readonly hosts: readonly string[];
  readonly variables: Mapping[];
  readonly variableFiles: Map<string, Mapping[]>;
  /** Keyed by the list of groups of a host, which is replaced when the inventory changes. */
  readonly inventoryLayers: WeakMap<readonly string[], readonly Mapping[]>;
  /** Roles whose variables the whole play sees, by folder. */
  readonly publicRoles: Set<string>;
  readonly completedRoles: Set<string>;
  readonly handlers: Map<string, { readonly node: Located; readonly scope: TaskScope }>;
  /** The hosts that have notified each handler or topic, and whether that is certain. */
  readonly notified: Map<string, Map<string, boolean>>;
  readonly ended: Set<string>;
  readonly tasks: TaskSteps[];
  readonly assumed: AssumedTask[];
  readonly isLinear: boolean;
  readonly maxFailPercentage: number;
  /** A host that has failed still runs the handlers that it has notified. */
  readonly forcesHandlers: boolean;
  /** The number of blocks around the current task. */
  openBlocks: number;
  endsPlay: boolean;
}

/** What a task inherits from the plays, roles, blocks and includes around it. Lists are ordered from the outside in. */
export interface TaskScope {
  readonly batch: Batch;
  readonly keywords: Mapping;
  readonly conditions: readonly unknown[];
  readonly tags: readonly unknown[];
  readonly environments: readonly unknown[];
  readonly roles: readonly string[];
  readonly variables: readonly Mapping[];
  /** Of roles and includes; they override facts. */
  readonly parameters: readonly Mapping[];
}

/** A host in a loop iteration or an include. */
export interface Target {
  readonly host: string;
  readonly loopVariables: Mapping;
  /** The unknown conditions on the way here. */
  readonly assumptions: readonly string[];
}

export const targetOf = (host: string): Target => ({ host, loopVariables: {}, assumptions: [] });

export const report = ({ context }: Run, severity: Severity, at: FileSpan, message: string, advice: Advice, guessesHosts?: true): void =>
  context.report({
    at,
    severity,
    message: showUnknown(message),
    ...(guessesHosts && { guessesHosts }),
    ...(typeof advice === 'string' ? { advice } : advice),
  });

/** Advice that asks for variables, each as `NAME=VALUE`. */
export const asking = (missingVariables: readonly string[], wording: (options: string) => string): Advice => ({
  advice: wording(missingVariables.map(varOption).join(' ')),
  missingVariables,
});
