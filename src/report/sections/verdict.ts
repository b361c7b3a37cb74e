import { type Finding, VERSION_DATA } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import type { Pivot, Timeline } from '../../model/timeline.js';
import { factsMissing, changesVerdict } from './unknowns.js';
import { type Group, isUnreadText } from '../findings/grouping.js';
import { type Line, line } from '../text/paint.js';
import { list, plural } from '../../model/list.js';
import { wrap } from '../text/wrap.js';
import { countAndNameSteps, type NamedStepCounts } from '../../model/coverage.js';
import { categoryOf, entriesOf } from '../findings/category.js';
import { headlineImpacts } from '../findings/description.js';
import { pathText, readinessVerdict } from './readiness.js';
import { scenarioCount } from './scope.js';
import { stepCountText } from './coverage.js';

const UNREAD = 'COULD NOT READ';
const NO_IMPACT = 'NO IMPACT PREDICTED, REVIEW THE ADVICE';
const INPUT_WARNINGS = 'CHECK THE INPUT WARNINGS';
const MINOR_IMPACT = 'MINOR IMPACT PREDICTED, REVIEW THE ADVICE';

/** The verdict on one plan and cluster, with its scope. It mentions unread input and missing facts, and never calls a plan safe. */
export function verdict(group: Group, report: Report, columns: number, grouped: readonly Finding[] = []): Line[] {
  const { words, more, grade } = verdictOf(group, report, grouped);
  return wrap(`${words}${more}`, columns).map((text) => line(text, grade));
}

/** The verdict of one group as a plain sentence, for formats that have no lines of a width. */
export function sentence(group: Group, report: Report): string {
  const { words, more } = verdictOf(group, report);
  return `${group.timeline ? `${group.timeline.plan} on ${group.timeline.cluster}: ` : ''}${words}${more}`;
}

/** A verdict in parts: the headline, its severity, and the counts and scope that follow it. */
export interface Verdict {
  readonly words: string;
  readonly grade: 'error' | 'warning' | 'bold';
  readonly more: string;
}

/** The verdict on one plan and cluster, in parts. `grouped` findings have no heading and are counted apart. */
export function verdictOf(group: Group, report: Report, grouped: readonly Finding[] = []): Verdict {
  const { timeline } = group;
  if (report.readiness) {
    const { more, ...rest } = readinessVerdict(report, report.readiness);
    return { ...rest, more: `: ${pathText(report.readiness)}${more.replace(/^:/, ';')}` };
  }
  const steps = countAndNameSteps(timeline ? [timeline] : [], report.suppressed);
  const { words, grade } = markVersionData(markIncomplete(judge(group, report), steps), findingsOf(group));
  // What was looked at: without it the sentence would be no evidence.
  if (timeline && grade === 'bold')
    return { words, grade, more: `: ${[stepCountText(steps), scenarioCount(timeline), ...rules(report)].join('; ')}.` };
  const counts = [...tally(findingsOf(group), grouped), ...(timeline ? [] : rules(report))];
  return { words, grade, more: `: ${counts.join(', ')}${timeline ? `; ${stepCountText(steps)} (${scenarioCount(timeline)}).` : '.'}` };
}

/** The last line over several plans or clusters. */
export function overall(groups: readonly Group[], report: Report, columns: number, grouped: readonly Finding[] = []): Line[] {
  const { words, more, grade } = overallOf(groups, report, grouped);
  return wrap(`${words}${more}`, columns).map((text) => line(text, grade));
}

/** The verdict over several plans or clusters, in parts. */
export function overallOf(groups: readonly Group[], report: Report, grouped: readonly Finding[] = []): Verdict {
  const grades = groups.filter(({ timeline }) => timeline !== undefined).map((group) => judge(group, report));
  const bad = grades.filter(({ grade, words }) => grade === 'error' && words !== UNREAD).length;
  const { summary } = report;
  const words =
    bad > 0
      ? `DO NOT START ${bad} OF ${plural(grades.length, 'PLAN').toUpperCase()} AS WRITTEN`
      : report.invalid
        ? 'NO VERDICT: SOME INPUT COULD NOT BE READ'
        : summary.error > 0
          ? errorVerdict(groups)
          : summary.warning > 0
            ? warningVerdict(groups, report)
            : `NOTHING FOUND IN ${plural(grades.length, 'PLAN').toUpperCase()}`;
  const counts = [...tally(groups.flatMap(findingsOf), grouped), ...rules(report)];
  const grade = bad > 0 || summary.error > 0 || report.invalid ? 'error' : summary.warning > 0 ? 'warning' : 'bold';
  const steps = countAndNameSteps(report.timelines, report.suppressed);
  return {
    ...markVersionData(markIncomplete({ words, grade }, steps), groups.flatMap(findingsOf)),
    more: `: ${counts.join(', ')}; ${stepCountText(steps)}.`,
  };
}

const errorVerdict = (groups: readonly Group[]): string =>
  groups.flatMap(findingsOf).every((finding) => finding.severity !== 'error' || isUnreadText(finding)) ? UNREAD : 'FIX THE ERRORS FIRST';

/** A plan with unrecognized steps or unconfirmed guesses is never reported as clean. */
function markIncomplete({ words, grade }: Omit<Verdict, 'more'>, { unrecognized, unconfirmed }: NamedStepCounts): Omit<Verdict, 'more'> {
  if (words === UNREAD || (unrecognized === 0 && !unconfirmed)) return { words, grade };
  const mark = unrecognized > 0 ? 'INCOMPLETE' : 'UNCONFIRMED';
  if (grade === 'error') return { words: `${words} (${mark})`, grade };
  const reassuring = grade === 'bold' || words === NO_IMPACT || words === MINOR_IMPACT;
  return { words: reassuring ? mark : `${mark}, ${words}`, grade: 'warning' };
}

/** An upgrade that the version data does not fully cover is never reported as clean. */
function markVersionData({ words, grade }: Omit<Verdict, 'more'>, findings: readonly Finding[]): Omit<Verdict, 'more'> {
  const gaps = findings.filter(({ rule }) => rule === VERSION_DATA);
  const gap = gaps.find(({ severity }) => severity !== 'info') ?? gaps[0];
  if (!gap || words === UNREAD) return { words, grade };
  const mark = gap.evidence[0].label.toUpperCase();
  if (grade === 'error') return { words: `${words} (${mark})`, grade };
  const isOnlyWarning = findings.every(({ rule, severity }) => rule === VERSION_DATA || severity === 'info');
  const reassuring = grade === 'bold' || words === NO_IMPACT || words === MINOR_IMPACT || (words === INPUT_WARNINGS && isOnlyWarning);
  return { words: reassuring ? mark : `${mark}, ${words}`, grade: 'warning' };
}

/** Why nothing is found of what a timeline predicts. */
function whyUnreported({ plan, cluster }: Timeline, { suppressed }: Report): string {
  const apart = suppressed.filter(
    ({ finding }) => finding.rule.startsWith('outage/') && finding.plan === plan && finding.cluster === cluster,
  );
  if (apart.length === 0) return 'no rule reports them';
  return apart.every(({ suppression }) => suppression.disabled) ? 'their rules are disabled' : 'their findings are suppressed';
}

function judge(group: Group, report: Report): { words: string; grade: 'error' | 'warning' | 'bold' } {
  const { timeline, outages, unknown } = group;
  const own = findingsOf(group);
  const errors = own.filter(({ severity }) => severity === 'error');
  // What was only sampled names no condition under which one may start.
  const decisive = (timeline?.pivots ?? []).filter(({ values, sampled }) => changesVerdict(values) && !sampled);
  const unread = report.invalid ? ', and some input could not be read' : '';
  if (errors.length > 0 && errors.every(isUnreadText) && !report.invalid) return { words: UNREAD, grade: 'error' };
  if (timeline === undefined) return unsimulated(own, report);
  if (errors.length > 0 && errors.every((error) => group.broken.includes(error)))
    return { words: `DO NOT START, THE CLUSTER IS ALREADY BROKEN${unread}`, grade: 'error' };
  const onlyOutages = errors.every(({ rule }) => rule.startsWith('outage/'));
  const condition = onlyOutages ? conditionOf(decisive, errors.length > 0 ? ' or ' : ' and ') : undefined;
  if (errors.length > 0)
    return {
      words: `DO NOT START AS WRITTEN${condition === undefined ? dependsOn(decisive) : ` unless ${condition}`}${unread}`,
      grade: 'error',
    };
  if (report.invalid) return { words: 'NO VERDICT: SOME INPUT COULD NOT BE READ', grade: 'error' };
  if (condition !== undefined) return { words: `START ONLY IF ${condition}`, grade: 'warning' };
  if (own.some(({ severity }) => severity === 'warning')) return { words: warningVerdict([group], report), grade: 'warning' };
  // Impacts without a finding: their rule is switched off or suppressed. What was predicted is not called nothing.
  if (outages.length === 0 && timeline.impacts.some(({ covered }) => !covered))
    return { words: `START ONLY IF THE PREDICTED IMPACTS ARE ACCEPTED, ${whyUnreported(timeline, report)}`, grade: 'warning' };
  const missing = factsMissing(timeline, unknown);
  const but = missing === 0 ? '' : `, BUT ${plural(missing, 'FACT').toUpperCase()} ${missing === 1 ? 'IS' : 'ARE'} MISSING`;
  return {
    words: `${own.length > 0 ? 'NO ERROR OR WARNING FOUND' : 'NOTHING FOUND'}${report.summary.suppressed > 0 ? ' THAT IS NOT SUPPRESSED' : ''}${but}`,
    grade: 'bold',
  };
}

const findingsOf = (group: Group): Finding[] => [...group.broken, ...entriesOf(group).map(({ finding }) => finding)];

/** The verdict when warnings are the most severe findings. It separates predicted impact from advice. */
function warningVerdict(groups: readonly Group[], { suppressed }: Report): string {
  const warningsOf = (group: Group) => findingsOf(group).filter(({ severity }) => severity === 'warning');
  const impacts = groups.flatMap((group) => warningsOf(group).flatMap((finding) => headlineImpacts(finding, group.timeline)));
  if (impacts.some(({ certainty }) => certainty !== 'possible')) return 'IMPACT PREDICTED, START ONLY IF IT IS ACCEPTABLE';
  const categories = new Set(groups.flatMap(warningsOf).map(categoryOf));
  if (categories.has('impact')) return 'IMPACT POSSIBLE, REVIEW IT BEFORE YOU START';
  if (categories.has('input')) return INPUT_WARNINGS;
  const unreported = groups.some(({ outages, timeline }) => outages.length === 0 && timeline?.impacts.some(({ covered }) => !covered));
  if (unreported || suppressed.some(({ finding }) => categoryOf(finding) === 'impact'))
    return 'PREDICTED IMPACT IS SUPPRESSED, REVIEW THE ADVICE';
  return groups.some(({ outages }) => outages.length > 0) ? MINOR_IMPACT : NO_IMPACT;
}

const NOTHING_IN_SCOPE: Readonly<Record<NonNullable<Report['scope']>, string>> = {
  manifests: 'NO ERROR OR WARNING FOUND IN THE MANIFESTS',
  'changed manifests': 'NO NEW ERROR OR WARNING FOUND IN THE MANIFESTS',
  'changed plans': 'NO CHANGED PLAN WAS FOUND',
};

function unsimulated(findings: readonly Finding[], { invalid, timelines, scope }: Report): Omit<Verdict, 'more'> {
  const errors = findings.filter(({ severity }) => severity === 'error');
  if (timelines.length > 0)
    return {
      words: `FINDINGS OUTSIDE THE PLANS${invalid ? ', and some input could not be read' : ''}`,
      grade: errors.length > 0 || invalid ? 'error' : 'warning',
    };
  if (invalid) return { words: 'NO VERDICT: the input is invalid, so nothing was simulated', grade: 'error' };
  if (scope && errors.length > 0) return { words: 'FIX THE ERRORS FIRST', grade: 'error' };
  if (scope && findings.some(({ severity }) => severity === 'warning')) return { words: 'REVIEW THE WARNINGS', grade: 'warning' };
  if (scope) return { words: NOTHING_IN_SCOPE[scope], grade: 'bold' };
  const next = errors.length > 0 ? '' : ', none was found (try premortem drainable or premortem waves, or use --run or --drill)';
  return { words: `NO PLAN WAS SIMULATED${next}`, grade: errors.length > 0 ? 'error' : 'warning' };
}

/**
 * What would have to be true: the answers without an error. One such answer clears a predicted error (`or`); to keep one away, every fact
 * must have one (`and`).
 */
function conditionOf(decisive: readonly Pivot[], join: ' or ' | ' and '): string | undefined {
  const parts = decisive.map(({ fact, values, assumedClause, negation = assumedClause ? undefined : `${fact} is not` }) => {
    const [bad, good] = [values.filter(({ error }) => error), values.filter(({ error }) => !error)];
    const either = (some: Pivot['values']) => some.map(({ value }) => value).join(' or ');
    // If most values are fine, naming the bad ones is shorter.
    if (negation !== undefined && good.length > bad.length) return `${negation} ${either(bad)}`;
    return assumedClause ? good.map(({ clause }) => clause).join(' or ') : `${fact} is ${either(good)}`;
  });
  return parts.length === 0 ? undefined : parts.join(join);
}

const dependsOn = (decisive: readonly Pivot[]): string =>
  decisive.length === 0 ? '' : `, the predicted outage depends on ${list(decisive.slice(0, 2).map(({ fact }) => fact))}`;

function tally(findings: readonly Finding[], grouped: readonly Finding[]): string[] {
  return (['error', 'warning'] as const).flatMap((severity) => {
    const count = (some: readonly Finding[]) => some.filter((finding) => finding.severity === severity).length;
    const [total, similar] = [count(findings), count(grouped)];
    if (total === 0 && severity === 'warning') return [];
    return `${plural(total - similar, severity)}${similar > 0 ? ` (+${similar} similar)` : ''}`;
  });
}

function rules({ summary }: Report): string[] {
  const { decided, unknown } = summary.rules;
  return decided + unknown === 0
    ? []
    : [unknown > 0 ? `${unknown} of ${plural(decided + unknown, 'rule')} need more data` : `${plural(decided, 'rule')} checked`];
}
