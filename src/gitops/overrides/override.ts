/** A setting that is laid over manifests or a chart, and that its tool ignores without a word if it fits nothing. */
import type { Place } from '../../model/place.js';

export interface Override {
  /** What it is, such as `patch for` or `value`. */
  readonly kind: string;
  /** What it sets or aims at. With `kind`, it pairs the two sides of a change. */
  readonly name: string;
  /** Tells apart overrides of the same name in one deployment. */
  readonly file?: string;
  /** Overrides of one group share a finding. */
  readonly group?: string;
  /** Whether it is no mistake for it to have no effect. */
  readonly isExempt?: boolean;
  /** Where it is written. Undefined if that is not known. */
  readonly locate: () => Place | undefined;
  /** What its effect depends on. If that changes, it is examined although it left no trace on either side. */
  readonly basis?: () => string;
  /** All that decides whether it matches, if that is known without rendering. While this stays the same, it is not examined. */
  readonly matchedBy?: () => string;
}

/** `true` if it has an effect, else the reason why it has none. */
export type Effect = true | string;

/** The overrides of one run of kustomize, helm or Flux's substitution. Nothing is computed until a function is called. */
export interface OverrideSet {
  /** Identical (`===`) for runs with the same input. */
  readonly run: unknown;
  readonly place: Place;
  readonly overrides: () => readonly Override[];
  /** Whether it evidently reaches the output. One render answers this for all overrides. */
  readonly leavesTrace: (override: Override) => boolean;
  /** Finds out by further renders. Those that cannot be decided are left out. */
  readonly examine: (overrides: readonly Override[], isNew: (override: Override) => boolean) => ReadonlyMap<Override, Effect>;
}

/** The renders that one call of `examine` may take. The project's own limit. */
export const MAX_RENDERS = 24;
