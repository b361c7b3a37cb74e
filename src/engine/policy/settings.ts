/** The settings of a run, after the configuration files have been merged. */
import type { Place } from '../../model/place.js';
import type { ConfigDocument } from '../../generated/documents.js';
import type { Finding, Severity } from '../../model/finding.js';
import type { Suppression } from '../../model/suppression.js';
import type { Toleration } from '../../model/toleration.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Declaration } from '../../model/declaration.js';
import type { Baseline } from './baseline.js';
import type { GitOpsSettings } from '../../model/options.js';
import type { CommandRow } from '../../model/command-row.js';

/** An entry of `plans:`. */
export interface ConfiguredPlan {
  /** A file or a glob, relative to the working directory. */
  readonly path: string;
  readonly vars: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  readonly place: Place;
}

/** The threshold where none is set. It is `review-first`, except that a doubt about manifests and the lack of a plan or cluster pass. */
export const DEFAULT_THRESHOLD = 'default';

export type FailOn = NonNullable<ConfigDocument['failOn']> | typeof DEFAULT_THRESHOLD;

/** A value of a configuration with its location. */
export interface Entry<T = string> {
  readonly value: T;
  readonly place: Place;
}

/** A severity that a configuration gives to a rule. */
export interface Graded {
  readonly rule: string;
  readonly severity: Severity;
}

/** A rule that cannot be suppressed. Only the files in `builtOn` can set its severity, and `failOn` is their threshold. */
export interface Lock {
  readonly rule: string;
  readonly builtOn: ReadonlySet<string>;
  readonly failOn: FailOn;
}

/** The settings for one document, with paths relative to the working directory. Later entries are nearer to the document and win. */
export interface Settings {
  readonly rules: readonly string[];
  /** Folders with test cases of custom rules, which are not linted as input. */
  readonly cases: readonly string[];
  readonly disable: readonly Entry[];
  readonly severity: readonly Entry<Graded>[];
  readonly ignores: readonly Suppression[];
  readonly tolerations: readonly Toleration[];
  readonly declarations?: readonly Declaration[];
  readonly commands?: readonly CommandRow[];
  readonly locked: readonly Entry<Lock>[];
  /** Built-in drills, or files relative to `folder`. `home` is the checkout to read them from, if not the working tree. */
  readonly drills: readonly (Entry & { readonly folder: string; readonly home?: string })[];
  readonly failOn: FailOn;
  readonly failOnDoubt?: boolean;
  readonly assumeCluster?: boolean;
  /** Runbooks to read as plans. */
  readonly plans?: readonly ConfiguredPlan[];
  /** A configuration has `plans`, so no other runbook is looked for. */
  readonly listsPlans?: boolean;
  /** Inventories for plans that name none. Defaults to the files next to the plan. */
  readonly inventory?: readonly Entry[];
  /** The user's version tables. */
  readonly versions?: readonly Entry[];
  /** The configured baseline file. `baselinePath` applies the default. */
  readonly baseline: Entry | undefined;
  readonly staleFactsAfter: number;
  readonly gitops?: GitOpsSettings;
  readonly file?: string;
}

/** The settings of every document of a run. */
export interface Configuration {
  /** The settings of a document, by its path. */
  readonly of: (file: string) => Settings;
  /** A path as the settings spell it: relative to the working directory. */
  readonly pathOf: (file: string) => string;
  /** The path of a file from a folder. */
  readonly pathFrom: (folder: string, file: string) => string;
  /** Reads the baselines that these settings use. */
  readonly loadBaselines: (all: readonly Settings[]) => Baselines;
  /** The distinct settings returned so far. */
  readonly all: () => readonly Settings[];
  /** The `overrides` patterns that match none of these documents. */
  readonly idle: (files: readonly string[]) => readonly Entry[];
  /** Errors in the configurations read so far. */
  readonly problems: () => readonly Finding[];
  /** The parsed configurations, for showing source lines. */
  readonly parsed: () => readonly Parsed[];
}

/** The baselines of a run by file, with their errors. */
export interface Baselines {
  readonly by: ReadonlyMap<string, Baseline>;
  /** The file of the baseline for some settings, whether or not it exists. */
  readonly pathOf: (settings: Settings) => string;
  readonly parsed: readonly Parsed[];
  readonly problems: readonly Finding[];
}
