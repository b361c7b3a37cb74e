import { allConcernsOfPlan } from '../../engine/decision/verdict.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { categoryOf } from '../findings/category.js';
import { findingOfReason, worstFirst } from '../findings/concerns.js';
import { isInputError, type ReportEntry } from '../findings/grouping.js';

/** The entries that a report explains first. */
export interface Leads {
  /** A mistake in the input, which makes the other results unreliable, or else the concern that the verdict names. */
  readonly first: ReportEntry | undefined;
  readonly worstHarm: ReportEntry | undefined;
}

export function leadsOf(entries: readonly ReportEntry[], report: Report, timeline: Timeline | undefined): Leads {
  const reasons = timeline && entries.length > 1 ? worstFirst(allConcernsOfPlan(report, timeline).open) : [];

  function worstOf(candidates: readonly ReportEntry[]): ReportEntry | undefined {
    for (const reason of reasons) {
      const wanted = findingOfReason(reason, report, timeline);
      const own = candidates.find(({ finding }) => finding === wanted);
      const entry = own ?? candidates.find(({ outage }) => outage?.causes.some((cause) => cause === wanted));
      if (entry) return entry;
    }
    return candidates[0];
  }

  const mistake = entries.find(({ finding }) => isInputError(finding) && !finding.doubt);
  const isProse = timeline?.coverage?.isProse && !entries.some(({ finding }) => isInputError(finding));
  const worstHarm = worstOf(entries.filter(({ finding }) => categoryOf(finding) === 'impact'));
  // Prose always leaves doubts, so its report opens with the risks.
  return { first: mistake ?? (isProse ? worstHarm : undefined) ?? worstOf(entries), worstHarm };
}
