/** What the readers of justfiles and Taskfiles need from the shell interpreter. They are loaded on demand, so they do not import it. */
import type { TextSpan, Source, Span } from '../../../source/source.js';
import type { FileSpan, RunbookContext } from '../runbook.js';
import type { Spend } from '../text/evaluation.js';

/** Text for one shell process. */
export interface Command {
  readonly pieces: readonly TextSpan[];
  /** Maps a span of the template to its file. */
  readonly locate: (span: Span) => FileSpan;
  readonly directory: string;
  readonly environment: ReadonlyMap<string, string>;
  /** Shell options, such as `errexit`. */
  readonly options: readonly string[];
  readonly args?: readonly string[];
  readonly ignoresFailure?: boolean;
  /** Nothing runs after it, so a person who typed the call can wait for its result. */
  readonly isLast?: boolean;
}

export interface Host {
  readonly context: RunbookContext;
  /** The call of the task runner. */
  readonly at: FileSpan;
  readonly directory: string;
  readonly spend: Spend;
  /** Counts a text against the limits. */
  readonly bounded: (text: string) => string;
  /** A variable of the caller's environment, or from `--var`. */
  readonly inherited: (name: string) => string | undefined;
  /** Call it when a recipe uses a value of its own for a variable that the environment may set. */
  readonly noteDefault: (name: string, value: string) => void;
  /** Call it when a recipe compares two values. True if the environment is assumed to give one of them another value. */
  readonly noteCompared: (left: string, right: string) => boolean;
  /** What stands for a variable that nothing sets. */
  readonly unset: (name: string) => string;
  /** Takes an unknown value from `--var`, or else names it after the variable. */
  readonly named: (name: string, value: string) => string;
  readonly absolutePath: (path: string) => string;
  readonly pathIn: (folder: string, path: string) => string;
  /** Undefined if the text is not one valid document. */
  readonly parseYaml: (file: string, text: string) => { readonly source: Source; readonly value: unknown } | undefined;
  /** Whether text that depends on an unknown condition could hold a command of its own, so that no unknown word can stand for it. */
  readonly mayHideCommand: (text: string) => boolean;
  readonly note: (at: FileSpan, message: string, advice: string) => void;
  /** After a command that is certain to fail, the following ones are not run. */
  readonly run: (command: Command) => void;
  /** Runs commands that end at their first failure, after which the caller goes on. */
  readonly ignoringFailure: (run: () => void) => void;
  /** Whether a command succeeds; undefined if that is known only at run time. */
  readonly test: (command: Command) => boolean | undefined;
  /** What a command prints, without the final newline. */
  readonly output: (command: Command) => string;
  /** Runs branches that start together, and waits for all of them. */
  readonly parallel: (branches: readonly (() => void)[]) => void;
  /** Runs the iterations of a loop one after another. */
  readonly loop: (iterations: readonly (() => void)[]) => void;
  /** Abandons the whole call, which stays unrecognized. The message may contain unknown values, for which `--var` is advised. */
  readonly refuse: (at: FileSpan, message: string) => never;
}

/** Runs a call with these arguments. False if its file or recipe is not in the repository. */
export type Runner = (args: readonly string[], host: Host) => boolean;
