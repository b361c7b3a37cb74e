import type { Timeline } from '../model/timeline.js';
import type { Change } from '../advice/repair/change.js';
import type { Subject } from './subject.js';
import type { NodeRow } from '../model/staging.js';
import type { Answer, Question, Answers } from './cluster/questions.js';
import type { Trial } from '../advice/repair/repair.js';
import type { PageFormat } from '../report/reporters.js';

/** Receives progress messages of long work, and can cancel it. */
export interface ProgressListener {
  readonly report: (far: string) => void;
  /** After an abort, the work reports nothing more and may reject with any error. */
  readonly signal: AbortSignal;
}

/** Files that were read but not yet simulated. */
export interface Files {
  /** Why the input is invalid, if it is. */
  readonly wrong?: string;
  /** The likely scenario alone, without rules; undefined if the plan is absent or too large to simulate at once. */
  readonly likely: (plan: string, cluster: string) => Timeline | undefined;
  /** Simulates all scenarios and applies the rules in the background, without the search for fixes. */
  readonly simulate: (waiting: ProgressListener) => Promise<Subject>;
}

/** Files whose reading is a part of their simulation, and so runs in the background too. */
export type UnreadFiles = Pick<Files, 'simulate'>;

/** Changes that are applied in memory, and their summaries for the report. */
export type Unsaved = Pick<Trial, 'names' | 'changes'>;

/** The result of `premortem fix`. */
export interface FixOffer {
  readonly summary: readonly string[];
  readonly changes: readonly Change[];
}

/** The file access, simulation and clipboard that a review needs. */
export interface ReviewHost {
  /** The files as read at the start. Throws if the command line is invalid. */
  readonly open: () => Files;
  /** Reads the files again, or says why the configuration can no longer be read. */
  readonly read: (unsaved?: Unsaved) => UnreadFiles | { readonly why: string };
  /** The files as they were read, with other unsaved changes. */
  readonly withUnsaved: (unsaved: Unsaved) => UnreadFiles | { readonly why: string };
  /** Lets the screen be drawn, and waiting keys be handled. */
  readonly pause: () => Promise<void>;
  /** The files with a trial applied in memory. Their report names it. */
  readonly withChanges: (trial: Trial) => Files;
  /** Runs the search of `premortem fix` on the files as they were read. */
  readonly fix: (waiting: ProgressListener) => Promise<FixOffer>;
  /** Answers as `drainable`, `fix` and `waves` do, on the files as they were read. `onRows` gets the nodes as they are decided. */
  readonly ask: (question: Question, signal: AbortSignal, onRows: (rows: readonly NodeRow[]) => void) => Promise<Answer>;
  /** Replaces files that are unchanged on disk. Returns the reason for a refusal. */
  readonly write: (changes: readonly Change[]) => string | undefined;
  /** The text of a file (undefined if it does not exist), or why it cannot be read. */
  readonly text: (file: string) => { readonly text: string | undefined } | { readonly why: string };
  /** Copies to the terminal's clipboard, if it has one. */
  readonly copy: (text: string) => void;
  /** Renders a report in one of lint's formats. A ticket covers only the timeline with the given index. */
  readonly print: (subject: Subject, format: string, timeline?: number) => Promise<string>;
  /** Renders waves as the command does, with the staged choices that they assume. */
  readonly printWaves: (waves: Answers['waves'], format: PageFormat, trials: readonly string[]) => Promise<string>;
}
