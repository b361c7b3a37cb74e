import { headlineIndices } from '../../advice/mitigations/effect.js';
import { sumOf } from '../../model/collections.js';
import { kindHas, KINDS } from '../../model/impacts/kinds.js';
import { isBackground } from '../../model/impacts/audience.js';
import { approximateDuration } from '../../model/duration.js';
import type { ReportedFinding } from '../../model/finding.js';
import { affectsOnlyReusedPorts } from '../../model/impacts/reused-ports.js';
import { mergeIntervals, worstAround } from '../../model/impacts/intervals.js';
import { mostCertain, restsOnAssumption } from '../../model/impacts/certainty.js';
import type { Impact, Timeline } from '../../model/timeline.js';
import { outcomesDiffer } from '../sections/unknowns.js';
import type { OutageWithCauses } from './grouping.js';
import { fixesOf, fixSentence } from './verified-fixes.js';
import { firstOf } from '../../model/list.js';
import { amount, clock, conditions, endOf, interval, lookupsThatFail, onTheClock, portion } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';

/** The text of a finding, shared by all formats. */
export interface FindingDescription {
  readonly headline: string;
  readonly sure?: string;
  readonly notes: readonly string[];
  /** The fixes that were simulated, each with its own label. */
  readonly simulated?: readonly string[];
  /** The rules' advice, if there are none. */
  readonly fixes: readonly string[];
}

/** Describes a predicted outage. If `doubts` is set, unknown facts have their own section; otherwise they are named here. */
export function describeOutage(
  { finding, causes, severeCauses }: OutageWithCauses,
  timeline: Timeline | undefined,
  doubts: boolean,
): FindingDescription {
  const impacts = leadImpacts(finding, timeline);
  const sure = certainty(impacts, timeline, doubts);
  const simulated = fixesOf(finding, timeline).map(fixSentence);
  return {
    headline: withCount(finding),
    ...(sure !== undefined && { sure }),
    notes: [
      ...notes(impacts, timeline),
      ...severeCauses.map((cause) => `also reported as ${SEVERITY_NOUNS[cause.severity]}: ${withCount(cause)} [${cause.rule}]`),
    ],
    simulated,
    fixes: simulated.length > 0 ? [] : generalAdvice({ finding, causes, severeCauses }, timeline),
  };
}

/** Advice for an outage that no mitigation prevents. The rule's own text is dropped if it does not fit. */
export function generalAdvice({ finding, causes }: OutageWithCauses, timeline: Timeline | undefined): string[] {
  const impacts = leadImpacts(finding, timeline);
  if (impacts.length > 0 && impacts.every((one) => one.covered && isBackground(one))) return [];
  return impacts.length > 0 && impacts.every(affectsOnlyReusedPorts) ? remedies(causes) : remedies([finding, ...causes]);
}

/** Whether an outage needs only a headline: it is merely possible, and brief or covered by retries. */
export function isMinor({ finding, causes }: OutageWithCauses, timeline: Timeline | undefined): boolean {
  const impacts = headlineImpacts(finding, timeline);
  const minor = impacts.length > 0 && impacts.every(({ certainty: own, covered }) => own === 'possible' && covered === true);
  return minor && finding.severity === 'info' && causes.length === 0;
}

const SEVERITY_NOUNS = { error: 'an error', warning: 'a warning', info: 'a note' } as const;

export function describeFinding(finding: ReportedFinding): FindingDescription {
  return { headline: withCount(finding), notes: (finding.similar ?? []).map((message) => `also: ${message}`), fixes: remedies([finding]) };
}

/** All impacts of a finding, including those that led to it. */
export const impactsOf = (finding: ReportedFinding, timeline: Timeline | undefined): readonly Impact[] =>
  (finding.impacts ?? []).flatMap((index) => timeline?.impacts[index] ?? []);

/** The impacts in a finding's headline, without those that led to it and without flows that reuse a source port. */
export function headlineImpacts(finding: ReportedFinding, timeline: Timeline | undefined): readonly Impact[] {
  return timeline ? headlineIndices(finding, timeline).map((index) => timeline.impacts[index]!) : [];
}

/** The headline's impacts whose times its message gives. The others are only mentioned. */
export function leadImpacts(finding: ReportedFinding, timeline: Timeline | undefined): readonly Impact[] {
  return headlineImpacts(finding.leadImpacts ? { ...finding, impacts: finding.leadImpacts } : finding, timeline);
}

function remedies(findings: readonly ReportedFinding[]): string[] {
  return [...new Set(findings.flatMap(({ remediation }) => remediation?.trim() ?? []))].map((text) => text.replace(/\s+/g, ' '));
}

/** A built-in drill has no file that a user could open. */
const isBuiltIn = (planFile: string): boolean => planFile.startsWith('drill:');

/** ` (during PLAN on CLUSTER)`. The plan is named if the finding's location does not identify it, the cluster if there are several. */
export function during({ plan, cluster, evidence: [{ place }] }: ReportedFinding, timelines: readonly Timeline[]): string {
  const own = plan === undefined ? [] : timelines.filter((one) => one.plan === plan);
  const isThere = own.length === 0 || own.some(({ planFile }) => planFile === place.file);
  const plans = new Set(timelines.map((one) => one.plan)).size;
  const when = !isThere && (plans > 1 || own.some(({ planFile }) => isBuiltIn(planFile))) ? `during ${plan}` : undefined;
  const on = cluster !== undefined && severalClusters(timelines) ? `on ${cluster}` : undefined;
  const context = [when, on].filter((word) => word !== undefined);
  return context.length === 0 ? '' : ` (${context.join(' ')})`;
}

/** Whether a run is about more than one cluster. */
export const severalClusters = (timelines: readonly Timeline[]): boolean => new Set(timelines.map(({ cluster }) => cluster)).size > 1;

/** The message, with the number of locations if there are several. */
export const withCount = (finding: ReportedFinding): string =>
  !finding.similar && (finding.count ?? 1) > 1 ? `${finding.message} (in ${finding.count} places)` : withSimilarCount(finding);

/** The message, with the number of findings that it stands for. */
export const withSimilarCount = ({ message, similar }: ReportedFinding): string =>
  similar ? `${message} (and ${similar.length} more with the same cause)` : message;

/** How sure the headline is, with the condition on which it rests. */
function certainty(impacts: readonly Impact[], timeline: Timeline | undefined, doubts: boolean): string | undefined {
  const { certainty: sure, told } = mostCertain(impacts);
  if (sure === undefined) return undefined;
  const pivots = (timeline?.pivots ?? []).filter(outcomesDiffer);
  const facts =
    pivots.length === 0
      ? ''
      : doubts
        ? '; see UNKNOWN FACTS'
        : `; depends on ${firstOf(
            pivots.map(({ fact }) => fact),
            MAX_NAMES,
          )} (not provided)`;
  if (sure === 'certain') return timeline?.scope.exhaustive === false ? 'certain: in all sampled scenarios' : 'certain: in every scenario';
  if (restsOnAssumption(told)) return `possible: it rests on an assumed fact${facts}`;
  if (sure === 'likely') return `likely: with default values and typical durations${facts}`;
  const when = worstCaseImpact(impacts)?.worst.when;
  if (when === undefined) return `possible: the plan does not rule it out${facts}`;
  const several = impacts.some(({ worst: other }) => other.when !== when);
  return `possible: ${several ? 'for example ' : ''}when ${conditions(worstCaseImpact(impacts)!.worst)}${facts}`;
}

function notes(impacts: readonly Impact[], timeline: Timeline | undefined): string[] {
  // The headline covers only the most certain impacts. The others appear in the worst case.
  const { told: sure } = mostCertain(impacts);
  return [
    affectedNodeNames(impacts),
    owners(impacts),
    clockTimes(sure, timeline?.window),
    fewer(sure, timeline?.nodes),
    beyond(sure, timeline?.window?.duration),
    worst(impacts, timeline?.window),
    retried(impacts),
  ].filter((text) => text !== undefined);
}

/** The most names that are listed before the rest is counted. */
const MAX_NAMES = 6;

/** The nodes by name, where they are known. */
export function affectedNodeNames(impacts: readonly Impact[]): string | undefined {
  const names = [...new Set(impacts.flatMap(({ names: own }) => own ?? []))];
  return names.length === 0 ? undefined : `nodes: ${firstOf(names, MAX_NAMES)}`;
}

/** Whose pods run on them. */
export function owners(impacts: readonly Impact[]): string | undefined {
  const hit = [...new Set(impacts.flatMap(({ owners: own }) => own ?? []))];
  return hit.length === 0 ? undefined : `workloads on these nodes: ${firstOf(hit, MAX_NAMES)}`;
}

function clockTimes(impacts: readonly Impact[], window: Timeline['window']): string | undefined {
  if (window?.start === undefined || impacts.length === 0) return undefined;
  const from = clock(window, Math.min(...impacts.map((impact) => impact.from)));
  const end = lastEnd(impacts);
  if (end === null) return from === undefined ? undefined : `clock time: from ${from} onward`;
  const to = clock(window, end);
  return from === undefined || to === undefined ? undefined : `clock time: ${from === to ? from : `${from} until ${to}`}`;
}

function beyond(impacts: readonly Impact[], closes: number | undefined): string | undefined {
  if (closes === undefined || impacts.length === 0) return undefined;
  const end = lastEnd(impacts);
  if (end === null) return `continues after the window closes at ${formatOffset(closes)}`;
  return end > closes ? `continues for ${approximateDuration(end - closes)} after the window closes at ${formatOffset(closes)}` : undefined;
}

/** When the last impact ends; null if one never does. */
export const lastEnd = (impacts: readonly Impact[]): number | null =>
  impacts.some(({ to }) => to === null) ? null : Math.max(...impacts.map(({ to }) => to ?? 0));

const lengthOf = ({ from, to }: { from: number; to: number | null }): number => (to === null ? Infinity : to - from);

function worstCaseImpact(impacts: readonly Impact[]): Impact | undefined {
  return impacts.toSorted((a, b) => lengthOf(b.worst) - lengthOf(a.worst) || b.worst.fraction - a.worst.fraction)[0];
}

/** When at most half of the nodes remain affected, if that holds for at least half of the outage. */
function fewer(impacts: readonly Impact[], total = Number.POSITIVE_INFINITY): string | undefined {
  const end = lastEnd(impacts);
  if (end === null || !impacts.every(({ kind }) => kindHas(kind, 'variesByNode'))) return undefined;
  const from = Math.min(...impacts.map((impact) => impact.from));
  const hit = (own: readonly Impact[]): number => {
    const classes = new Map(own.map((impact) => [JSON.stringify(impact.class), impact.nodes]));
    const sum = sumOf(classes.values(), (nodes) => nodes);
    return Math.min(total, sum);
  };
  const all = hit(impacts);
  const since = impacts
    .flatMap(({ to }) => to ?? [])
    .toSorted((a, b) => a - b)
    .find((time) => hit(impacts.filter(({ to }) => to! > time)) <= all / 2);
  if (since === undefined || since >= end || end - since < (end - from) / 2) return undefined;
  const left = impacts.filter(({ to }) => to! > since);
  const isExact = left.every(({ exact }) => exact);
  return `after ${formatOffset(since)} only ${amount(hit(left), isExact)} of these nodes`;
}

/** The most severe worst case, if it is longer or deeper than the headline's outages. */
function worst(impacts: readonly Impact[], window: Timeline['window']): string | undefined {
  const { told: sure } = mostCertain(impacts);
  const first = Math.min(...sure.map(({ from }) => from));
  const last = lastEnd(sure) ?? Infinity;
  const deepest = Math.max(...sure.map(({ fraction }) => fraction));
  const longest = Math.max(...mergeIntervals(sure).map(lengthOf));
  // What only comes at another time, as the steps before it take longer, is no worse.
  const worstImpact = worstCaseImpact(
    impacts.filter(({ worst: { from, to, fraction } }) => {
      const end = to ?? Infinity;
      return fraction > deepest || end - from > longest || (from < first && end >= first) || (end > last && from <= last);
    }),
  );
  if (worstImpact === undefined) return undefined;
  const { when } = worstImpact.worst;
  const { from, to: end, fraction } = worstAround(impacts, worstImpact);
  // An outage that starts earlier on some nodes still lasts as long as in the headline on the others.
  const around = mergeIntervals(sure).find(
    (one) => one.from > from && end !== null && one.from <= end && (one.to === null || one.to > end),
  );
  const to = around ? around.to : end;
  const share = fraction > 0 ? `, ${portion(fraction, KINDS[worstImpact.kind].share)}` : '';
  // A possible outage already states its condition.
  const hasCondition = mostCertain(impacts).certainty === 'possible' && worstCaseImpact(impacts)?.worst.when === when;
  const why =
    when !== undefined ? `: when ${conditions(worstImpact.worst)}` : worstImpact.certainty === 'possible' ? ': cannot be ruled out' : '';
  return `worst case ${interval(from, to, endOf(worstImpact))}${onTheClock(window, from, to)}${share}${hasCondition ? '' : why}`;
}

/** The share of lookups that still fail after retries. The headline counts first attempts. */
function retried(impacts: readonly Impact[]): string | undefined {
  const worstImpact = impacts.filter(({ afterRetries }) => afterRetries !== undefined).toSorted((a, b) => b.fraction - a.fraction)[0];
  if (!worstImpact) return undefined;
  const words = / first lookups, (.+) after retries$/.exec(lookupsThatFail(worstImpact.fraction, worstImpact.afterRetries));
  return words === null ? undefined : `with retries ${words[1]} lookups still fail`;
}
