/**
 * Follows where values come from: a default, the output of a command, or one of several branches.
 * A statement has the sources of what it reads, and those that the statements around it have read so far.
 */
import { contains } from '../../../model/memoize.js';
import { hasUnknown, unknownValue } from '../../../source/shell.js';
import type { FileSpan, Invocation, RunbookProblem } from '../runbook.js';

/** One execution of a condition that is known only at run time, and whose branches leave different states. */
export interface Choice {
  readonly kind: 'choice';
  readonly at: FileSpan;
  /** The same for every execution of the condition. */
  readonly place: string;
  readonly execution: string;
  readonly branches: readonly number[];
  /** By branch: the value that it gives a variable, as a clause. */
  readonly clauses: ReadonlyMap<number, string | undefined>;
}

/** A variable that the environment may set, and the value that the script uses for it. */
export interface EnvironmentSource {
  readonly kind: 'environment';
  readonly name: string;
  readonly value: string;
}

export type Source =
  | Choice
  | EnvironmentSource
  | { readonly kind: 'default'; readonly assignment: string }
  /** A value that only the name of its variable suggests. */
  | { readonly kind: 'assumption'; readonly doubt: RunbookProblem }
  | { readonly kind: 'output'; readonly invocation: Invocation };

type Sources = readonly Source[];
type Stored = string | ReadonlyMap<string, string>;

function union(known: Sources, added: Sources): Sources {
  if (known === added || known.length === 0) return added;
  return added.every((source) => contains(known, source)) ? known : [...new Set([...known, ...added])];
}

const withoutOutputs = (sources: Sources): Sources => sources.filter(({ kind }) => kind !== 'output');
const isUnknown = (value: Stored): boolean => (typeof value === 'string' ? hasUnknown(value) : [...value.values()].some(hasUnknown));

/** The interpreter runs one statement at a time, so all copies of a state share this. */
export class Provenance {
  /** The sources of the current statement. */
  current: Sources = [];
  /** By execution: the choices on which a step or a doubt depends. */
  readonly openChoices = new Map<string, Choice>();
  /** The defaults on which a step depends, each as `NAME=VALUE`. */
  readonly defaults = new Set<string>();
  /** The sources of the statement that has ended last. */
  private last: Sources = [];
  /** The sources of the output that a substitution or a pipe is collecting. */
  private printed: Set<Source> | undefined;
  /** By name and value, so that discarded branches and local variables need no copies. */
  private readonly stored = new Map<string, Map<Stored, Sources>>();

  add(sources: Sources): void {
    this.current = union(this.current, sources);
  }

  sourcesOf(name: string, value: Stored | undefined): Sources {
    return (value !== undefined && this.stored.get(name)?.get(value)) || [];
  }

  /** Call it when a variable or a file is read. */
  recall(name: string, value: Stored | undefined): void {
    this.current = union(this.current, this.sourcesOf(name, value));
  }

  /** Call it when a variable or a file is written. A known value says more than the commands that have printed it. */
  store(name: string, value: Stored, sources = this.current): void {
    const kept = sources.length > 0 && !isUnknown(value) ? withoutOutputs(sources) : sources;
    if (kept.length > 0) this.stored.getOrInsertComputed(name, () => new Map()).set(value, union(this.sourcesOf(name, value), kept));
  }

  notePrinted(): void {
    if (this.printed) for (const source of this.current) this.printed.add(source);
  }

  get isCollecting(): boolean {
    return this.printed !== undefined;
  }

  /** Runs a substitution or a command of a pipeline, whose output the current statement reads. */
  collect<T>(run: () => T): T {
    const outer = this.printed;
    const printed = new Set<Source>();
    this.printed = printed;
    try {
      return run();
    } finally {
      this.printed = outer;
      this.add([...printed]);
    }
  }

  /** Runs a statement. What it reads does not reach the next one. */
  inStatement<T>(run: () => T): T {
    const outer = this.current;
    try {
      return run();
    } finally {
      this.last = this.current;
      this.current = outer;
    }
  }

  /** Call it after a condition. What its commands print is no value in its branches. */
  dropOutputs(): void {
    this.current = withoutOutputs(this.current);
  }

  /** Call it after a condition or a function, whose status is that of its last statement. */
  addLastStatus(): void {
    this.add(withoutOutputs(this.last));
  }

  /** Call it if the current statement adds a step or a doubt. Returns the doubts about the values that it has assumed. */
  use(): RunbookProblem[] {
    for (const source of this.current) {
      if (source.kind === 'choice') this.openChoices.set(source.execution, source);
      if (source.kind === 'default') this.defaults.add(source.assignment);
    }
    return this.current.flatMap((source) => (source.kind === 'assumption' ? source.doubt : []));
  }
}

/** A file has one entry, whatever its content. */
export const fileEntry = (path: string): [name: string, value: string] => [`>${path}`, unknownValue('content')];
