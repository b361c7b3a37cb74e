/** The answer to "may I start?", which `lint`, `waves` and `review` share. */
import type { Place } from './place.js';
import type { Extents } from './concern.js';
import type { AcceptedBy } from './decision.js';

/** The headline of each code, from the worst to the best. The codes are part of the JSON output. */
export const HEADLINES = {
  'do-not-start': 'DO NOT START',
  'no-verdict': 'NO VERDICT',
  incomplete: 'INCOMPLETE',
  'start-only-if': 'START ONLY IF',
  'review-first': 'REVIEW FIRST',
  'no-impact-predicted': 'NO IMPACT PREDICTED',
} as const;

export type VerdictCode = keyof typeof HEADLINES;

export const CLEAN = 'no-impact-predicted' satisfies VerdictCode;

/** Replaces the headline of the clean verdict if only acceptances make it clean. */
export const ONLY_ACCEPTED = 'ONLY ACCEPTED RISKS';

/** `lost-work` is that of a Job, `harm` is any other harm, and `step` is the doubt about a step that was not simulated. */
export const RISK_KINDS = ['outage', 'data-loss', 'lost-work', 'harm', 'step', 'doubt'] as const;
export type RiskKind = (typeof RISK_KINDS)[number];

/** A risk that would count without its acceptance. Risks with the same topic are counted once. */
export interface AcceptedRisk extends Extents {
  readonly kind: RiskKind;
  readonly topic: string;
  /** A clause that says what happens. */
  readonly text: string;
  /** For a step that was not simulated: its commands. */
  readonly places?: readonly Place[];
  /** Undefined if the configuration gives its rule the severity `info`. */
  readonly acceptance: AcceptedBy | undefined;
}

export const VERDICT_CODES = Object.keys(HEADLINES) as readonly VerdictCode[];

/** The clauses that speak for each verdict, the most important first. Untrusted text may stand in them. */
export type Grounds = Readonly<Partial<Record<VerdictCode, readonly string[]>>> & {
  readonly accepted?: readonly AcceptedRisk[];
  /** The clause of a milder verdict that names the worst mistake, if no harm is worse. */
  readonly mistake?: string;
};

export interface Verdict {
  /** The worst code that has grounds, or `no-verdict` if an input is invalid. */
  readonly code: VerdictCode;
  readonly grounds: Grounds;
}
