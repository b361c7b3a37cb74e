import type { RunbookEdit } from '../../model/mistake.js';
import type { Instruction } from '../repair/runbook/suggestions.js';
import type { Assessment } from './assessment.js';
import type { Candidate } from './candidate.js';
import type { SearchResult } from './search.js';

type Search = SearchResult<never>;

export type DescribedEdit = Pick<Candidate, 'kind' | 'description' | 'caveat'>;

/** The counts are absent if nothing was searched. */
export interface PlanFix
  extends Pick<Search, 'withheld' | 'unwritable' | 'cures' | 'prerequisites'>,
    Partial<Pick<Search, 'candidates' | 'verified'>> {
  readonly file: string;
  readonly edits: readonly DescribedEdit[];
  readonly before: Assessment;
  readonly after: Assessment;
  /** The edits of a runbook that were only simulated as steps. */
  readonly instructions?: readonly Instruction[];
  /** The verified edits of a runbook that are not written, because they bring in something that it lacks. */
  readonly suggestions?: readonly RunbookEdit[];
}
