import type { Suggestions } from '../repair/runbook/suggestions.js';
import type { Assessment } from './assessment.js';
import type { SearchResult } from './search.js';

export interface PlanFix extends Omit<SearchResult<never>, 'version' | 'blocked'> {
  readonly file: string;
  readonly before: Assessment;
  readonly after: Assessment;
  /** A runbook is never written. */
  readonly runbook?: Suggestions;
}
