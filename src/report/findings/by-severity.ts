import { type Finding, SEVERITIES } from '../../model/finding.js';
import type { Timeline } from '../../model/timeline.js';
import type { Report } from '../../model/report.js';
import { feltRank } from '../../model/impacts/audience.js';
import { leadImpacts } from './description.js';
import { groupsOf, isInputError, isUnreadText } from './grouping.js';

/** The findings that count separately, worst first: input errors, then by severity, outages before other findings, the most widely felt, the larger. */
export function worstFirst(report: Report): Finding[] {
  const order = new Map(report.findings.map((finding, i) => [finding, i]));
  const size = new Map(report.findings.map((finding) => [finding, sizeOf(finding, report.timelines)]));
  return groupsOf(report)
    .flatMap(({ outages, unknown, broken, others }) => [
      ...outages.map(({ finding }) => finding),
      ...new Set(outages.flatMap(({ severeCauses }) => severeCauses)),
      ...broken,
      ...others,
      ...unknown,
    ])
    .sort(
      (a, b) =>
        Number(isInputError(b)) - Number(isInputError(a)) ||
        SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) ||
        Number(isUnreadText(a)) - Number(isUnreadText(b)) ||
        Number(!a.rule.startsWith('outage/')) - Number(!b.rule.startsWith('outage/')) ||
        compareSizes(size.get(a)!, size.get(b)!) ||
        order.get(a)! - order.get(b)!,
    );
}

/** Who feels it, the number of endless impacts, and nodes times milliseconds of the others. */
type Size = readonly [felt: number, endless: number, extent: number];

function sizeOf(finding: Finding, timelines: readonly Timeline[]): Size {
  const { plan, cluster, impacts = [] } = finding;
  const timeline = timelines.find((one) => one.plan === plan && one.cluster === cluster);
  const hit = impacts.flatMap((index) => timeline?.impacts[index] ?? []);
  const ended = hit.map(({ from, to, nodes }) => (to === null ? 0 : (to - from) * Math.max(1, nodes)));
  return [feltRank(leadImpacts(finding, timeline)), hit.filter(({ to }) => to === null).length, ended.reduce((sum, one) => sum + one, 0)];
}

const compareSizes = (a: Size, b: Size): number => a[0] - b[0] || b[1] - a[1] || b[2] - a[2];
