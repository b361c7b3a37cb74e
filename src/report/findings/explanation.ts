import type { Timeline } from '../../model/timeline.js';
import { categoryOf } from './category.js';
import { causeChain } from './cause-chain.js';
import { describeFinding, describeOutage, type FindingDescription } from './description.js';
import type { ReportEntry } from './grouping.js';

const MAX_CAUSES = 12;

/** A finding as HTML and Markdown present it. */
export interface Explanation extends FindingDescription {
  readonly why: readonly string[];
}

/** The description of a finding with its causes. Advice is marked as such. */
export function explainEntry({ finding, outage }: ReportEntry, timeline: Timeline | undefined): Explanation {
  if (outage === undefined) {
    const description = describeFinding(finding);
    return { ...description, ...(categoryOf(finding) === 'advice' && { headline: `${description.headline} (advice)` }), why: [] };
  }
  return {
    ...describeOutage(outage, timeline, true),
    why: causeChain(outage, timeline)
      .slice(0, MAX_CAUSES)
      .map(({ text }) => text),
  };
}
