import type { ProjectOptions } from '../model/options.js';

/** A command's option, used both for parsing and for `--help`. */
export interface Option {
  readonly name: string;
  readonly short?: string;
  /** The placeholder for the value in the help (`FILE`). Absent for a switch. */
  readonly value?: string;
  readonly choices?: readonly string[];
  readonly repeatable?: true;
  /** Repeatable, with each `--output` belonging to the `--format` before it. */
  readonly paired?: true;
  /** Its order among other such options matters, so `Values.ordered` lists it too. */
  readonly ordered?: true;
  readonly help: string;
}

/** What the parser, the help and the completion know of a command. */
export type Definition = Omit<Command, 'load'>;

/** A format and its output file. They default to the command's format and standard output. */
export interface Target {
  readonly format?: string;
  readonly output?: string;
}

/** The options of all commands, absent if not given. */
export interface Values {
  readonly help?: boolean;
  /** Set by `premortem help COMMAND`, which lists every option. */
  readonly fullHelp?: boolean;
  readonly version?: boolean;
  readonly config?: string;
  readonly encoding?: string;
  readonly inventory?: readonly string[];
  readonly run?: readonly string[];
  readonly drill?: readonly string[];
  readonly var?: readonly string[];
  /** What follows `--` after a runbook. */
  readonly args?: readonly string[];
  readonly only?: readonly string[];
  readonly today?: string;
  readonly color?: 'auto' | 'always' | 'never';
  readonly format?: string;
  readonly output?: string;
  /** Replaces `format` and `output` if several were given. */
  readonly targets?: readonly Target[];
  readonly ordered?: readonly (readonly [name: string, value: string])[];
  readonly quiet?: boolean;
  readonly verbose?: boolean;
  readonly 'fail-on'?: ProjectOptions['failOn'];
  readonly 'fail-on-doubt'?: boolean;
  readonly 'assume-cluster'?: boolean;
  readonly 'only-runbooks'?: boolean;
  readonly 'fail-on-unknown'?: boolean;
  readonly 'no-mitigations'?: boolean;
  readonly gitops?: boolean;
  readonly 'allow-remote'?: boolean;
  readonly 'show-diff'?: boolean;
  readonly 'show-uncommitted'?: boolean;
  readonly staged?: boolean;
  readonly uncommitted?: boolean;
  readonly 'render-timeout'?: string;
  readonly 'no-ignores'?: boolean;
  readonly scalable?: readonly string[];
  readonly tolerate?: readonly string[];
  readonly 'changed-since'?: string;
  readonly shard?: string;
  readonly relations?: boolean;
  readonly stats?: boolean;
  readonly at?: readonly string[];
  readonly started?: readonly string[];
  readonly ended?: readonly string[];
  readonly now?: string;
  readonly fault?: readonly string[];
  readonly explore?: string;
  readonly seed?: string;
  readonly cards?: boolean;
  readonly rehearse?: boolean;
  readonly plain?: boolean;
}

/** A subcommand. Its code is loaded only when it runs. */
export interface Command {
  readonly name: string;
  /** The usage line after `premortem`. */
  readonly usage: string;
  readonly summary: string;
  /** Paragraphs below the options in `--help`. */
  readonly details?: string;
  readonly options: readonly Option[];
  /** The names of the options that most runs need. If given, `--help` shows only these. */
  readonly usual?: readonly string[];
  /** Options of other commands that a user may expect here, and what to do instead. */
  readonly refuses?: Readonly<Record<string, string>>;
  /** The number of positional arguments, and their name in error messages. */
  readonly takes: { readonly least: number; readonly most: number; readonly what: string };
  readonly load: () => Promise<{ readonly run: (paths: readonly string[], values: Values) => Promise<number> }>;
}
