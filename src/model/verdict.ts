/** The answer to "may I start?", which `lint`, `waves` and `review` share. */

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

export const VERDICT_CODES = Object.keys(HEADLINES) as readonly VerdictCode[];

/** The clauses that speak for each verdict, the most important first. Untrusted text may stand in them. */
export type Grounds = Readonly<Partial<Record<VerdictCode, readonly string[]>>>;

export interface Verdict {
  /** The worst code that has grounds. */
  readonly code: VerdictCode;
  readonly grounds: Grounds;
}
