/** What every runbook format implements: text in, ChangePlan step documents with source positions out. */
import type { Upstream } from '../../model/outline.js';
import type { Severity } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import type { Procedure } from '../../model/procedure.js';
import type { Answer, GuessSummary } from '../../model/reading.js';
import type { SimpleCommand } from '../../source/shell.js';
import type { Comment, Span } from '../../source/source.js';
import type { Input } from '../read/fragment.js';
import type { OnFailure } from '../../model/plan.js';
import type { StepDocument } from '../../model/step-document.js';
import type { Footprint } from '../../model/footprint.js';
import type { CommandRow, RowUse } from '../../model/command-row.js';

export interface FileSpan extends Span {
  readonly file: string;
}

/** What follows if a command or task fails. */
export interface Consequence {
  /** `retry`: it is repeated until it succeeds. */
  readonly kind: OnFailure | 'retry';
  /** Another release of its program stops the runbook instead. */
  readonly mayStop?: boolean;
  /** Whether its script then ends with a failure. */
  readonly fails?: boolean;
  /** For a drain: its nodes are known not to stop afterwards, even if the drains of its handler fail too. */
  readonly sparesNodes?: boolean;
  /** It is repeated some times before the runbook gives up. */
  readonly isRetried?: boolean;
  /** How long a gate holds the runbook over all its attempts. */
  readonly seconds?: number;
  /** A part of those seconds is unknown, so they are only a lower bound. */
  readonly hasUnknownLength?: boolean;
  /** A handler then undoes some steps. */
  readonly cleansUp?: boolean;
  /** No other node follows, so stopping is the same as skipping the node. */
  readonly isAtEnd?: boolean;
  /** It happens in a background job, so the jobs beside it run to their end. */
  readonly isInJob?: boolean;
}

/** A command or task that can fail. Its consequence is known once the runbook has been read to its end. */
export interface FailureSite {
  consequence?: Consequence | undefined;
  /** What is known without a replay, which would add only the deadline. */
  withoutReplay?: Consequence | undefined;
}

/** A symbol, because steps are compared as JSON when loops are folded. */
export const FAILURE: unique symbol = Symbol('failure');

export interface RunbookStep {
  readonly [FAILURE]?: {
    readonly sites: readonly FailureSite[];
    /** The duration after which one attempt of a gate fails. It is also zero if it is unknown, or set by a loop. */
    readonly timeout?: string;
    /** A zero is exact: the gate is checked once. */
    readonly isSingleCheck?: true;
    /** Its deadline is in the document. A script that calls the playbook adds none. */
    readonly isSettled?: true;
  };
  /** That of a group has an empty list of steps. Steps without an `id` get one, and duplicates are numbered. */
  readonly document: StepDocument;
  readonly at: FileSpan;
  /** Fields that were written elsewhere, such as the `batch` of an `each`. */
  readonly fields?: Readonly<Record<string, FileSpan>>;
  /** The steps of a group. */
  readonly steps?: readonly RunbookStep[];
  /** The seconds between the command and its action, as in `shutdown -r +5`. The runbook continues meanwhile. */
  readonly delay?: number;
}

/** What runs only after a failure. */
export interface RecoverySteps {
  /** Its condition, heading or `rescue`. */
  readonly at: FileSpan;
  /** A clause, such as `if curl fails`. */
  readonly condition: string;
  /** What the runbook has done until the failure. */
  readonly before: readonly RunbookStep[];
  readonly steps: readonly RunbookStep[];
  /** What was not understood in it. */
  readonly problems: readonly RunbookProblem[];
  /** Its instructions that have no command. */
  readonly inWords?: readonly FileSpan[];
  readonly invocations: readonly Invocation[];
  readonly loops?: readonly RunbookLoop[];
  /** The runbook goes on afterwards, so the same can happen on every node. */
  readonly continues?: boolean;
  /** It repeats another recovery for the failure of a join, so only the harms that it adds count. */
  readonly isRepetition?: true;
  /** It is no recovery, but the whole runbook as it runs with other branches. `endsEarly`: it then exits with a failure. */
  readonly variant?: { readonly endsEarly: boolean; readonly isOptional?: true };
  /** Equal for recoveries that do the same while the same nodes are drained. */
  readonly key: string;
}

export interface RunbookProblem {
  readonly at: FileSpan;
  /** `error`: something disruptive is not simulated. `warning`: something was not understood. `info`: an assumption. */
  readonly severity: Severity;
  readonly message: string;
  /** What to do about it; printed beside the source line. */
  readonly advice: string;
  /** An assumption that may hide a harm. Every warning and error is a doubt too. */
  readonly isDoubt?: boolean | undefined;
  /** The doubt is only about work on nodes that these drains have emptied. Its worst case may settle it. */
  readonly drains?: readonly FileSpan[];
  /** The steps that run only if the assumed condition holds. */
  readonly branch?: readonly FileSpan[];
  /** The text of the shell condition that selects `branch`. */
  readonly condition?: string;
  /** No other branch drains the nodes that `branch` drains. */
  readonly maySkipDrain?: boolean;
  /** For the note about a recovery. */
  readonly recovery?: RecoverySteps;
  /** The runbook exits here, before its last steps. */
  readonly endsRunbook?: boolean;
  /** It only says that the runbook does not get to some of its commands. */
  readonly isAboutReach?: boolean;
  /** It is at such a command. */
  readonly isUnreached?: boolean;
  /** What it leaves out is prose, or work that takes no node down. */
  readonly hidesNoNodeWork?: boolean;
  /** It is a question even without a cluster. */
  readonly isDestructive?: boolean;
  /** The command reaches another cluster than the steps before it, so a drain or a wait may miss its node. */
  readonly isOnOtherCluster?: boolean;
  /** The command cannot work as it is written. This is the repair, as an imperative. */
  readonly repair?: string;
  /** With `readsAsMeant`, the reader gives the steps of the repaired command. */
  readonly hasEvidentMeaning?: true;
  /** The task is skipped unless the operator sets `missingVariables`. */
  readonly isOptional?: boolean;
  /** The tasks for which it stands, if it merges several. */
  readonly members?: readonly { readonly name: string; readonly at: FileSpan }[];
  /** The `--var` options that would resolve it, each as `NAME=VALUE`. */
  readonly missingVariables?: readonly string[];
  /** It only says that this host is no node. */
  readonly unknownHost?: string;
  /** An Ansible inventory would resolve it. */
  readonly lacksInventory?: boolean;
  /** The hosts or batches of the plan are a guess. */
  readonly guessesHosts?: true;
}

/** A reading that rests on prose. The user confirms or corrects it. */
export interface RunbookGuess extends GuessSummary {
  /** The instruction, heading, row or block. Its text is the key of the answer. */
  readonly at: FileSpan;
  /** It is not asked, but a stored answer applies. */
  readonly isOptional?: boolean;
  /** The `--var` that would settle it. */
  readonly variable?: string | undefined;
}

/** The repository around a runbook. Paths are written like the runbook's own; whatever is outside the repository does not exist. */
export interface RepositoryFiles {
  readonly read: (file: string) => string | undefined;
  /** Reads a file without making it a part of the runbook. */
  readonly peek?: (file: string) => string | undefined;
  /** The first bytes outside a comment that `read` could not decode. */
  readonly undecodable?: (file: string) => { readonly at: number; readonly message: string } | undefined;
  /** A digest of a file that is not text. */
  readonly digest?: (file: string) => string | undefined;
  /** Sorted names in a folder; those of folders end with a slash. */
  readonly list: (folder: string) => readonly string[];
}

export interface TracedCall {
  /** Expanded, and with the variables that are set for it. */
  readonly words: readonly string[];
  readonly host: string | undefined;
}

/** A command that a runbook runs, or a part of it that no plan can express, as a noun phrase. */
export type Traced = { readonly at: FileSpan } & (TracedCall | { readonly obstacle: string });

/** A command or task that produces an unknown value. */
export interface ValueOrigin {
  /** Its resolved words and its input. */
  readonly text: string;
  /** Identifies the place of a command, and the calls that lead there. */
  readonly site?: string;
  /** The number of loops around it. */
  readonly loops?: number;
}

/** One execution of a command or task. Its functions are called only if its effect turns out to be unknown. */
export interface Invocation {
  readonly at: FileSpan;
  readonly hosts: readonly string[];
  /** Its resolved words and arguments, its environment and its input. */
  readonly texts: () => readonly string[];
  /** What produces the unknown values among these. */
  readonly origins?: () => readonly ValueOrigin[];
  /** This command as the origin of a later one. */
  readonly asOrigin?: () => ValueOrigin;
  /** Where the files that it names may be, apart from the folder of `at`. */
  readonly folders: readonly string[];
  /** The working directory of a command. */
  readonly directory?: string;
  /** A shell command, its input, and the files that the script has written so far. */
  readonly shell?: {
    readonly command: SimpleCommand;
    readonly input: string | undefined;
    readonly written: ReadonlyMap<string, string>;
    /** The files that its redirections empty. */
    readonly replaced?: readonly string[];
    /** It calls a function, whose commands are invocations of their own. */
    readonly callsFunction?: boolean;
  };
  /** The module of a task. */
  readonly module?: string;
  /** What that module touches, and on which host. Its reader adds to the list. */
  readonly footprints?: { readonly footprint: Footprint; readonly host: string | undefined }[];
  /** The path that it copies a file to. */
  readonly destination?: string | undefined;
  /** The values of the variables that a template refers to. */
  readonly variablesIn?: (template: string) => readonly string[];
  /** Set by a reader that knows these facts without a step. */
  readonly batch?: { readonly size: number; readonly drain: FileSpan | undefined };
}

/** A loop or a play, with the steps of all its iterations. */
export interface RunbookLoop {
  readonly upstream?: Upstream | undefined;
  readonly at: FileSpan;
  /** Of a play: its `serial`, or else its `hosts`. */
  readonly batchAt?: FileSpan;
  readonly steps: readonly RunbookStep[];
}

export type HostRole = 'control-plane' | 'worker' | 'etcd' | 'balancer';

/** A host as a runbook or its Ansible inventory lists it. */
export interface ListedHost {
  readonly name: string;
  readonly address?: string | undefined;
  readonly role?: HostRole | undefined;
}

/**
 * `written`: the text exists, whether or not it runs. `loop`: a whole `while` or `until`. `acts`: it gave a step, which the plan may lack.
 * `unexplained`: a task that is no step, and about which nothing is known. `call`: it runs a function, a script or an include.
 */
export type LineRole = 'written' | 'loop' | 'acts' | 'unexplained' | 'unreached' | 'harmless' | 'query' | 'call' | 'declaration';

/**
 * A command or task in the text to which a `premortem:` comment is attached. Nothing is known about an `unknown` one. A `suspect` has a
 * disruptive name. Only the footprint of an `unsimulated` one is known.
 */
export interface CoveredWork {
  readonly kind: 'unknown' | 'suspect' | 'unsimulated' | 'simulated';
  /** The same for all executions of the command. */
  readonly key: string;
  readonly document?: StepDocument;
  /** It calls a tool for clouds or clusters. */
  readonly isTool?: boolean;
}

/** A value of the environment that would change a condition. An unknown value stands for any that the runbook does not name. */
export interface EnvironmentSetting {
  readonly name: string;
  readonly value: string;
  /** The condition. */
  readonly at: FileSpan;
  /** It may only be a limit, such as a timeout, so it counts only if other commands run. */
  readonly isBound: boolean;
}

/** The rows of `commands` that apply to a runbook. All readings of its text add the places at which they use one. */
export interface Vocabulary {
  readonly rows: readonly CommandRow[];
  readonly uses: Map<string, RowUse>;
}

export interface RunbookContext {
  readonly vocabulary: Vocabulary;
  /** The values that the environment is assumed to have in this reading. Readers note those that are worth another. */
  readonly environment?: { readonly values: ReadonlyMap<string, string>; readonly note: (setting: EnvironmentSetting) => void } | undefined;
  /** Readers add each loop and play, so that a finding can point at its hosts. */
  readonly loops: RunbookLoop[];
  /** Readers add each command and task, so that an acceptance can be bound to what is really run. */
  readonly invocations: Invocation[];
  /** The instructions of a document that have no command. */
  readonly inWords: FileSpan[];
  /** Readers add the defaults on which a step depends, each as `NAME=VALUE`. */
  readonly defaults: Set<string>;
  /** The same for the branches that are simulated apart from the plan. */
  readonly otherInvocations: Invocation[];
  /** Set while a translation of the runbook is checked. */
  readonly trace?: ((entry: Traced) => void) | undefined;
  /** Set while the text of a `premortem:` comment is read on a copy. */
  readonly noteWork?: ((work: CoveredWork) => void) | undefined;
  /** Set while a cluster is assumed for the runbook. Readers pass the Ansible inventories that they find. */
  readonly listHosts?: ((file: string, hosts: readonly ListedHost[]) => void) | undefined;
  /** The reading only shows which hosts the runbook names, so what follows a failure does not matter. */
  readonly isTrial?: true | undefined;
  /** Invalid commands are read as if they were repaired. Such a reading is only checked for mistakes. */
  readonly readsAsMeant?: true | undefined;
  /** Absent for the commands of a ChangePlan that is not yet paired with a cluster. */
  readonly inventory: Inventory | undefined;
  readonly files: RepositoryFiles;
  /** From `--var`. */
  readonly variables: ReadonlyMap<string, string>;
  /** What follows `--`: the arguments of a script, or the options of ansible-playbook. */
  readonly args: readonly string[];
  /** Values that were used as credentials. Readers add to it, and reports mask them. */
  readonly secrets: Set<string>;
  /** The node of each Ansible host that has another name. The reader adds to it, and `fix` names nodes with it. */
  readonly aliases: Map<string, string>;
  /** Equal problems are reported once. */
  readonly report: (problem: RunbookProblem) => void;
  /** Records a guess, and returns the user's answer if there is one. The first guess for a span counts. */
  readonly guess: (guess: RunbookGuess) => Answer | undefined;
  /** Records disruptive text that is left out for a definite reason, such as a `premortem: skip` comment. */
  readonly skip: (at: FileSpan, reason: string) => void;
  /** Records a command that was interpreted, whether or not it became a step. */
  readonly interpreted: (at: FileSpan) => void;
  /** Records what a command or task is, for the reading of its line. */
  readonly noteRole: (at: FileSpan, role: LineRole) => void;
  /** Counts work against the limit on operations. Call it in every loop that the input controls. */
  readonly spend: (at: FileSpan, operations?: number) => void;
  /** Runs an include or a call under the limit on nesting. */
  readonly nested: <T>(at: FileSpan, read: () => T) => T;
}

export interface RunbookReader {
  readonly format: string;
  /** The format is written for people, so what cannot be read is reported apart from the risks. */
  readonly isProse?: true;
  /** The file means nothing without its real cluster, so none is assumed. */
  readonly needsCluster?: true;
  /** The file holds several procedures, of which the arguments select one. */
  readonly needsArguments?: true;
  /** Whether a file that the user named is of this format. Must be cheap, and false for cluster data. */
  readonly accepts: (input: Input) => boolean;
  /** Called once for each cluster. May throw `RunbookError`. */
  readonly read: (input: Input, context: RunbookContext) => readonly RunbookStep[];
  /** All paths of the text. The context has no cluster, and nothing that is reported to it counts. May throw `RunbookError`. */
  readonly readProcedure?: (input: Input, context: RunbookContext) => Procedure;
  /** The comments that may suppress findings. */
  readonly comments?: (input: Input) => readonly Comment[];
}

/** Invalid syntax or an exceeded limit: the runbook is not simulated, and the exit status is 2. */
export class RunbookError extends Error {
  readonly at: FileSpan;

  constructor(at: FileSpan, message: string) {
    super(message);
    this.at = at;
  }
}
