import type { Rule } from '../../engine/judge/rule/rule.js';
import type { Finding } from '../../model/finding.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Unjudged } from '../unjudged.js';

/** Maintenance that merging a change starts. It is added to the head only, so all of its findings are new. */
export interface DerivedPlans {
  /** Generated ChangePlans, with the files of their snapshot as `inventory`, and the manifests that they apply. */
  readonly inputs: readonly Parsed[];
  /** Errors in the changed files that make the input invalid. */
  readonly problems: readonly Finding[];
  readonly findings: (rules: readonly Rule[]) => Finding[];
  /** The changed files that this accounts for, as reports may quote them. */
  readonly sources: readonly Parsed[];
  /** Those of the sources that were judged only in part. */
  readonly unjudged: readonly Unjudged[];
  /** Sentences for the verdict. */
  readonly remarks: readonly string[];
  /** Moves a finding of a generated plan to the edited line. */
  readonly relocate: (finding: Finding) => Finding;
}
