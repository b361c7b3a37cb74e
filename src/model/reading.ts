/** How the lines of a runbook were read, and what the user said about the guesses among them. */
import type { Place } from './place.js';
import type { EffectKind } from './question.js';
import type { RowUse } from './command-row.js';

/** What the user said about a guess. `run` makes a step of text that was set aside. */
export type Answer =
  | { readonly kind: 'confirm' | 'skip' | 'run' }
  | {
      readonly kind: 'correct';
      /** The name of a plan action. A field that is absent stays as guessed. */
      readonly action?: string;
      readonly nodes?: readonly string[];
      /** How many nodes at a time. */
      readonly batch?: number | 'all';
    };

/** A reading that rests on prose, as short table cells: `reboot`, `cp-1, cp-2`, `one at a time`. */
export interface GuessSummary {
  readonly action: string;
  readonly nodes?: string;
  readonly pace?: string;
  /** What the guess rests on, or what the text was taken for: `instruction in words`, `sample output`. */
  readonly reason: string;
  /** The text is disruptive, but was not taken for a step. */
  readonly setAside?: boolean;
}

export interface Guess extends GuessSummary {
  /** Names the guess in the answers file. It depends on the text, not on its position. */
  readonly key: string;
  readonly place: Place;
  /** The ids of the steps whose action, nodes or pace come from it. */
  readonly steps: readonly string[];
  readonly answer?: Answer;
  /** The `--var` that would settle it. */
  readonly variable?: string;
}

/**
 * What a line was taken for. `harmless`: it changes nothing that the cluster relies on. `call`: it runs other lines, which have their own
 * readings. `declaration`: a comment or an answer says what it is. `text`: prose or sample output. `unreached`: the plan never runs it.
 */
export type Reading = 'step' | 'query' | 'harmless' | 'call' | 'declaration' | 'question' | 'text' | 'unreached';

/** Text that spans several lines counts at its first one. */
export interface LineReading {
  readonly file: string;
  readonly line: number;
  readonly status: 'read' | 'guessed' | 'skipped' | 'not understood';
  readonly reason?: string;
  readonly reading: Reading;
  /** The actions of its steps. A question or a declaration may have some too. */
  readonly actions?: readonly string[];
  /** The ids of its steps in the timeline, and their nodes. */
  readonly steps?: readonly string[];
  readonly nodes?: readonly string[];
  /** If it is not part of the simulated path: when it runs, as a clause. */
  readonly condition?: string;
  /** What a comment can say about its unknown commands. */
  readonly statable?: {
    readonly effects: readonly EffectKind[];
    /** Empty for a task that is no step. */
    readonly programs: readonly string[];
  };
}

type Position = Pick<LineReading, 'file' | 'line'>;

export const lineKey = ({ file, line }: Position): string => `${line}:${file}`;

export const byPosition = (a: Position, b: Position): number => (a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1);

/** The reading of one runbook for one cluster. */
export interface RunbookReading {
  readonly file: string;
  readonly cluster: string;
  readonly guesses: readonly Guess[];
  readonly lines: readonly LineReading[];
  /** Where a row of `commands` was used, on any path. */
  readonly rows: readonly RowUse[];
  /** The answers file, and its text if it exists. */
  readonly answers: { readonly file: string; readonly text: string | undefined };
}

export const GUESS_RULE = 'input/guess';
