import type { Change } from '../advice/repair/change.js';
import type { Finding } from '../model/finding.js';
import type { Inventory } from '../model/inventory.js';
import type { Masked } from '../model/masked.js';
import type { Plan } from '../model/plan.js';
import type { RunbookReading } from '../model/reading.js';
import type { Report } from '../model/report.js';
import type { State as ClusterState } from '../model/state.js';
import type { StepPods } from '../model/step-pods.js';
import type { Sources } from '../report/reporter.js';
import type { Source } from '../source/source.js';
import type { ProgressListener } from './host.js';
import type { Wanted } from '../advice/repair/effect.js';
import type { RowEntry } from '../model/command-row.js';

/** An input file. */
export interface Document {
  readonly source: Source;
  /** Only YAML and JSON can be edited. */
  readonly syntax: 'yaml' | 'json' | 'other';
  /** Generated input, such as a built-in drill. Changes to it are simulated but never written. */
  readonly made?: true;
}

/** A proposed mitigation, with the plan and inventory that result from it. */
export interface ProposedMitigation extends Wanted {
  readonly change: string;
  readonly kind: string;
  readonly cost?: string;
}

/** The configuration that accepted findings are written into. */
export interface Configuration {
  readonly file: string;
  /** Absent if the file does not exist yet. */
  readonly source?: Source;
  /** Rules that cannot be suppressed. */
  readonly locked: readonly string[];
}

/** A cluster that the files describe. */
export interface ReviewedCluster {
  readonly name: string;
  /** The input file whose configuration applies to the cluster. */
  readonly file: string;
  readonly nodes: number;
  /** The input says on which nodes pods run. */
  readonly hasPods: boolean;
  /** The names of the nodes that match a label selector. */
  readonly select: (selector: string) => readonly string[];
}

/** The immutable result for one version of the user's files. */
export interface Subject {
  readonly report: Masked<Report>;
  readonly sources: Sources;
  /** The fingerprint of each finding. */
  readonly names: readonly string[];
  /** The plan and inventory of each timeline. */
  readonly simulated: readonly { readonly plan: Plan; readonly inventory: Inventory }[];
  readonly clusters: readonly ReviewedCluster[];
  /** How each runbook was read. */
  readonly readings: readonly RunbookReading[];
  /** The files that were named as runbooks. */
  readonly runbooks: readonly string[];
  /** The real text of an input or an included file, to compute edits. Never print it. */
  readonly textOf: (file: string) => string | undefined;
  /** Why the words of a `premortem:` comment cannot be read. */
  readonly problemOfComment: (timeline: number, words: string) => string | undefined;
  /** Why a row of `commands` is invalid. */
  readonly problemOfRow: (row: RowEntry) => string | undefined;
  /** The repair of a mistake. Empty if it cannot be written. */
  readonly repairOf: (mistake: Finding) => readonly Change[];
  /** The edits that turn the runbook of a timeline into another plan. Empty if they cannot be written. */
  readonly runbookChanges: (timeline: number, plan: Plan) => readonly Change[];
  readonly documents: ReadonlyMap<string, Document>;
  /** The configuration that applies to an input file. */
  readonly configFor: (file: string) => Configuration;
  /** The path of a file from a folder. */
  readonly pathFrom: (folder: string, file: string) => string;
  /** Every configuration that was read, by file. */
  readonly configs: ReadonlyMap<string, Source>;
  /** The names of the built-in drills. */
  readonly drills: readonly string[];
  /** The date for expiry checks, as `2026-11-24`. */
  readonly today: string;
  /** The cluster at a moment of a timeline's likely run, milliseconds from the start of the plan. */
  readonly stateAt: (timeline: number, at: number) => ClusterState;
  /** What each step of a timeline does to pods. */
  readonly podsOf: (timeline: number) => readonly StepPods[];
  /** The mitigations that are proposed for a timeline. */
  readonly wanted: (timeline: number) => readonly ProposedMitigation[];
  /** Those of them that may meet a condition of the verdict. They are simulated only when they are tried. */
  readonly conditionChanges: (timeline: number) => readonly string[];
  /** The output of `explain` for a rule. */
  readonly explain: (rule: string) => string | undefined;
  /** Searches for fixes, which takes longest, and returns the subject with them. Absent once that is done. */
  readonly search?: (waiting: ProgressListener) => Promise<Subject>;
}

export const indexOf = ({ names }: Subject, name: string): number => names.indexOf(name);
