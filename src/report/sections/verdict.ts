/** Prints the verdict of `engine/decision`, with the counts and the scope of what was checked. */
import { clearingCondition } from '../../engine/decision/conditions.js';
import { verdictOfPlan, verdictOfReport, verdictWithoutPlan } from '../../engine/decision/verdict.js';
import type { AssumedCluster } from '../../model/assumed-cluster.js';
import { countAndNameSteps } from '../../model/coverage.js';
import type { Finding } from '../../model/finding.js';
import { plural } from '../../model/list.js';
import { lacksCluster, type Report } from '../../model/report.js';
import { sumOf } from '../../model/collections.js';
import { arrange } from '../findings/arrangement.js';
import { entriesOf } from '../findings/category.js';
import { type Group, groupsOf } from '../findings/grouping.js';
import { type Headline, headlineOf, headlineParagraphs, headlineText } from '../text/headline.js';
import { type Line, line } from '../text/paint.js';
import { wrap } from '../text/wrap.js';
import { stepCountText } from './coverage.js';
import { pathText, readinessVerdict } from './readiness.js';
import { scenarioCount } from './scope.js';
import { memoize } from '../../model/memoize.js';

/** A verdict as the last lines of a text. */
export const verdictLines = (headline: Headline, columns: number): Line[] =>
  headlineParagraphs(headline)
    .flatMap((text) => wrap(text, columns))
    .map((text) => line(text, headline.grade));

/** The verdict on one plan and cluster. */
export const verdict = (group: Group, report: Report, columns: number, grouped: readonly Finding[] = []): Line[] =>
  verdictLines(verdictOf(group, report, grouped), columns);

/** The verdict of one group as plain text, for formats that have no lines of a width. */
export function sentence(group: Group, report: Report): string {
  const text = headlineText(verdictOf(group, report));
  if (group.timeline?.assumed) return `${group.timeline.plan} on ${group.timeline.assumed.description}: ${text}`;
  if (group.timeline) return `${group.timeline.plan} on ${group.timeline.cluster}: ${text}`;
  return report.timelines.length > 0 ? `Outside the plans: ${text}` : text;
}

/** The verdict on one plan and cluster, in parts. `grouped` findings have no heading and are counted apart. */
export function verdictOf(group: Group, report: Report, grouped: readonly Finding[] = []): Headline {
  const { timeline } = group;
  if (report.readiness) {
    const { more, ...rest } = readinessVerdict(report, report.readiness);
    return { ...rest, more: `: ${pathText(report.readiness)}${more.replace(/^:/, ';')}` };
  }
  const findings = [...group.broken, ...entriesOf(group).map(({ finding }) => finding)];
  const counts = tally([group], report, grouped);
  if (!timeline) return headlineOf(verdictWithoutPlan(report), [[...counts, ...rules(report)].join(', ')]);
  const decided = report.timelines.length === 1 ? verdictOfReport(report) : verdictOfPlan(report, timeline);
  const steps = stepCountText(countAndNameSteps([timeline], report.suppressed));
  if (timeline.assumed)
    return headlineOf(decided, [scopeWithoutCluster(timeline.assumed), ...(report.timelines.length === 1 ? snapshotAdvice(report) : [])]);
  if (decided.code === 'no-impact-predicted') {
    const hasAdvice = [...findings, ...arrange(report, group).causes.map(({ finding }) => finding)].some(
      ({ severity }) => severity === 'warning',
    );
    const advice = hasAdvice ? [`Review the advice: ${counts.join(', ')}`] : [];
    return headlineOf(decided, [[steps, scenarioCount(timeline), ...rules(report)].join('; '), ...limitsOf(group), ...advice]);
  }
  const condition = decided.code === 'do-not-start' ? clearingCondition(findings, timeline) : undefined;
  const exception = condition === undefined ? [] : [`No error is predicted if ${condition}`];
  return headlineOf(decided, [...exception, `${counts.join(', ')}; ${steps} (${scenarioCount(timeline)})`]);
}

function scopeWithoutCluster({ unreadLines = 0 }: AssumedCluster): string {
  const unread = `. ${plural(unreadLines, 'further line')} ${unreadLines === 1 ? 'was' : 'were'} not understood (--verbose)`;
  return `No cluster was given, so only the procedure was checked${unreadLines > 0 ? unread : ''}`;
}

/** The last sentence of a report with an assumed cluster. */
function snapshotAdvice(report: Report): string[] {
  if (!report.timelines.some(({ assumed }) => assumed)) return [];
  const advice = 'Add a snapshot to check your workloads, budgets and versions: `premortem collect -o snapshot.json`';
  const lacksOnlyCluster = lacksCluster(report) && verdictOfReport(report).code === 'no-verdict';
  return [...(lacksOnlyCluster ? ['Pass --assume-cluster to accept this check alone'] : []), advice];
}

/** What a clean verdict could not check, because the input says nothing about it. */
function limitsOf({ timeline, unknown }: Group): string[] {
  const trusted = timeline?.assumptions.flatMap((assumption) => assumption.trusted ?? []) ?? [];
  const lacksWorkloads = unknown.some(({ missing }) => missing?.fact === 'workloads');
  return [
    ...(lacksWorkloads ? ['The input has no workloads, so none was checked'] : []),
    ...(trusted.length > 0 ? [`This assumes that ${trusted.join(', and that ')}`] : []),
  ];
}

/** The last line over several plans or clusters. */
export const overall = (groups: readonly Group[], report: Report, columns: number, grouped: readonly Finding[] = []): Line[] =>
  verdictLines(overallOf(groups, report, grouped), columns);

/** The verdict over several plans or clusters, in parts. */
export function overallOf(groups: readonly Group[], report: Report, grouped: readonly Finding[] = []): Headline {
  const { timelines, suppressed } = report;
  const worst = verdictOfReport(report);
  const affected = timelines.filter((timeline) => verdictOfPlan(report, timeline).code === worst.code).length;
  const share = affected > 0 ? [`${affected} of ${plural(timelines.length, 'plan')} ${affected === 1 ? 'has' : 'have'} this verdict`] : [];
  const counts = [...tally(groups, report, grouped), ...rules(report)];
  return headlineOf(worst, [
    ...share,
    `${counts.join(', ')}; ${stepCountText(countAndNameSteps(timelines, suppressed))}`,
    ...snapshotAdvice(report),
  ]);
}

/** The headline and the steps, for outputs that have only part of a line. */
export const briefVerdict = memoize((report: Report): string => {
  const { words } = headlineOf(verdictOfReport(report));
  return `${words}: ${stepCountText(countAndNameSteps(report.timelines, report.suppressed))}`;
});

/** The headings by severity, and the lengths of the two lists. */
function tally(groups: readonly Group[], report: Report, grouped: readonly Finding[]): string[] {
  const all = groups.map((group) => ({ ...group, ...arrange(report, group) }));
  const findings = all.flatMap(({ broken, causes, entries }) => [...broken, ...[...causes, ...entries].map(({ finding }) => finding)]);
  const headings = (['error', 'warning'] as const).flatMap((severity) => {
    const count = (some: readonly Finding[]) => some.filter((finding) => finding.severity === severity).length;
    const total = count(findings);
    const unheaded = count(grouped);
    if (total === 0 && severity === 'warning') return [];
    return `${plural(total - unheaded, severity)}${unheaded > 0 ? ` (+${unheaded} similar)` : ''}`;
  });
  const standing = sumOf(all, (one) => one.standing.length);
  const questions = sumOf(all, (one) => one.questions.length);
  return [
    ...headings,
    ...(standing > 0 ? [plural(standing, 'standing risk')] : []),
    ...(questions > 0 ? [plural(questions, 'question')] : []),
  ];
}

/** The counts that end the report of `lint`, such as `1 error, 2 questions`. */
export const describeCounts = (report: Report): string => tally(groupsOf(report), report, []).join(', ');

function rules({ summary }: Report): string[] {
  const { decided, unknown } = summary.rules;
  return decided + unknown === 0
    ? []
    : [unknown > 0 ? `${unknown} of ${plural(decided + unknown, 'rule')} need more data` : `${plural(decided, 'rule')} checked`];
}
