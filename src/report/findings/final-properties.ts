/** Brings the results of the properties in line with the findings that a report shows, and words their positions. */
import { settledResults } from '../../advice/mistakes/properties.js';
import type { Pair } from '../../model/plan.js';
import type { PropertyResult } from '../../model/procedure.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import type { Sources } from '../reporter.js';
import { positionOf } from './repair-lines.js';

/** `pairs` has the plan and the cluster of each timeline. */
export function withFinalProperties(report: Report, pairs: readonly Pair[], sources: Sources): Report {
  const open = report.findings.filter(({ mistake }) => mistake);
  const accepted = report.suppressed.flatMap(({ finding }) => (finding.mistake ? finding : []));
  function settled(timeline: Timeline, index: number): Timeline {
    if (!timeline.properties) return timeline;
    const pair = pairs[index]!;
    const positioned = (one: PropertyResult): PropertyResult =>
      one.result === 'holds' ? one : { ...one, position: positionOf(one, pair, sources) };
    return { ...timeline, properties: settledResults(pair, timeline.properties, open, accepted).map(positioned) };
  }
  return { ...report, timelines: report.timelines.map(settled) };
}
