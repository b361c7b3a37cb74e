/** The one type behind ignores, comments, disabled rules, baselines, tolerations, options and annotations. */
import type { Concern, Extent } from '../../../model/concern.js';
import type { ReportedFinding } from '../../../model/finding.js';
import type { Place } from '../../../model/place.js';
import type { Suppression } from '../../../model/suppression.js';
import type { Toleration } from '../../../model/toleration.js';

/** What one entry says about one finding. Without `target` and `places`, it is about the whole finding. */
export interface Acceptance {
  /** A suppression hides what it accepts, and a toleration leaves a note. */
  readonly source: Suppression | Toleration;
  readonly target?: string | undefined;
  readonly places?: readonly Place[];
  /** Clauses that say why the entry does not apply, although it was meant for the finding. */
  readonly lapses?: readonly string[];
  /** What it also accepts although no report has shown that, as a noun phrase. */
  readonly excess?: string | undefined;
  /** The size of harm that it allows. Defaults to any. */
  readonly grants?: (concern: Concern) => Extent;
  /** It is bound to no content, so it does not satisfy `review-first`. */
  readonly isUnbound?: boolean;
}

export const LATER_CHANGES = 'later changes';

/** Reads one spelling. Earlier acceptances take precedence. */
export type AcceptanceReader = (finding: ReportedFinding) => readonly Acceptance[];

export const isSuppression = (source: Acceptance['source']): source is Suppression => 'rules' in source;

export const hasExpired = ({ until }: Acceptance['source'], today: string): boolean => until !== undefined && until < today;
