/** The opening of a report of `lint` or `review`. */
import { riskKindOf } from '../../engine/decision/accepted-risks.js';
import type { Place } from '../../model/place.js';
import { statementAt } from '../findings/plan-text.js';
import { textAt } from '../sections/questions.js';
import { propertySentences } from '../../engine/decision/properties.js';
import type { Reason } from '../../engine/decision/reasons.js';
import { allConcernsOfPlan, type Concerns, concernsWithoutPlan } from '../../engine/decision/verdict.js';
import { countAndNameSteps, isAboutStep } from '../../model/coverage.js';
import type { Harm } from '../../model/decision.js';
import { askedPlaces, type Finding, missingFactNames, openConcerns } from '../../model/finding.js';
import { mostCertain } from '../../model/impacts/certainty.js';
import { firstOf, plural } from '../../model/list.js';
import { COMMANDS_FILE } from '../../model/plan.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { CLEAN } from '../../model/verdict.js';
import { findingOfReason, worstFirst } from '../findings/concerns.js';
import { headlineImpacts } from '../findings/description.js';
import type { Group } from '../findings/grouping.js';
import type { Sources } from '../reporter.js';
import { lapseSentences } from '../sections/acceptances.js';
import { planSentence } from '../sections/header.js';
import { trialSentences } from '../sections/trials.js';
import { overallOf, verdictOf } from '../sections/verdict.js';
import { acceptedEntries, type Entry, entryKey, inputEntry, missingFactTexts, type Opening, plainEntries } from './opening.js';
import { declaredEntries, rowEntries, workEntries } from './work.js';
import { firstClauses } from '../text/phrases.js';

const MAX_PLANS = 3;
const MAX_EVENTS = 3;
const MAX_STEPS = 10;

/** The first events that lead to a harm, with the line of the earliest. */
function causeOf({ kind, target }: Harm, finding: Finding, timeline: Timeline | undefined, sources: Sources): string[] {
  const impacts = headlineImpacts(finding, timeline).filter((one) => one.kind === kind && (one.target ?? target) === target);
  const causes = mostCertain(impacts).told[0]?.cause ?? [];
  // The last event of a loss is the loss itself.
  const events = (kind === 'irreversible-loss' ? causes.slice(0, -1) : causes).map(({ event }) => event);
  if (events.length === 0) return [];
  const { file, line } = sources.locate(causes[0]!.place);
  return [`Cause: ${firstClauses([...new Set(events)], MAX_EVENTS)}.`, `See ${file}:${line}.`];
}

/** The commands or tasks at some places, each whole. */
function commandAt(places: readonly Place[], timeline: Timeline | undefined, sources: Sources): string {
  const texts = places.map((place) => {
    const location = sources.locate(place);
    const lines = timeline?.planText?.files.find(({ file }) => file === place.file)?.lines ?? [];
    return lines.length > 0 ? statementAt(location, lines) : textAt(location, sources);
  });
  return [...new Set(texts)].join('\n');
}

function openEntry(reason: Reason, report: Report, timeline: Timeline | undefined, sources: Sources): Entry {
  const { code, text, harm } = reason;
  const finding = findingOfReason(reason, report, timeline);
  const marked = { text, kind: harm ? riskKindOf(harm) : 'harm', isBlocking: code === 'do-not-start' } as const;
  if (!finding) return marked;
  if (code === 'start-only-if') return { text, note: `Reason: ${finding.message}.` };
  const { file, line } = sources.locate(finding.evidence[0].place);
  const concerns = openConcerns(finding).filter(({ target }) => !harm || (target ?? harm.target) === harm.target);
  const causes = harm ? causeOf(harm, finding, timeline, sources) : [];
  const origin = causes.length > 0 ? causes : [`Reported by ${finding.rule} at ${file}:${line}.`];
  const note = [...origin, ...lapseSentences(finding, sources, concerns)].join(' ');
  if (!isAboutStep(finding)) return { ...marked, note, ...(finding.doubt && { kind: 'doubt' }) };
  return { ...marked, note, kind: 'step', command: commandAt(askedPlaces(finding), timeline, sources) };
}

function uncheckedSteps(timeline: Timeline): string[] {
  const { names, notReached } = countAndNameSteps([timeline], []);
  return [
    ...(names.length > 0 ? [`the effect of ${firstOf(names, MAX_STEPS)}`] : []),
    ...(notReached > 0 ? [`${plural(notReached, 'step')} that the simulation did not reach`] : []),
    ...timeline.assumptions.flatMap(({ trusted }) => (trusted ? `the assumption that ${trusted}` : [])),
    ...(timeline.scope.exhaustive ? [] : ['some combinations of unknown facts, because the scenarios were sampled']),
  ];
}

type Lists = Pick<Opening, 'conditions' | 'open' | 'accepted' | 'notChecked'>;

function listsOf({ open, accepted }: Concerns, report: Report, timeline: Timeline | undefined, sources: Sources): Lists {
  const sorted = worstFirst(open);
  const entries = (reasons: readonly Reason[]): Entry[] => reasons.map((reason) => openEntry(reason, report, timeline, sources));
  return {
    conditions: entries(sorted.filter(({ code }) => code === 'start-only-if')),
    open: entries(sorted.filter(({ code }) => code !== 'start-only-if' && code !== CLEAN)),
    accepted: acceptedEntries(accepted, (places) => commandAt(places, timeline, sources)),
    notChecked: plainEntries(timeline ? uncheckedSteps(timeline) : []),
  };
}

/** Each distinct entry once. With several plans, it begins with those that have it. */
function mergedEntries(all: readonly { readonly plan?: string | undefined; readonly entries: readonly Entry[] }[]): Entry[] {
  const labelled = all.flatMap(({ plan, entries }) => entries.map((entry) => ({ plan, entry })));
  return [...Map.groupBy(labelled, ({ entry }) => entryKey(entry)).values()].map((same) => {
    const { entry } = same[0]!;
    const plans = [...new Set(same.flatMap(({ plan }) => plan ?? []))];
    return plans.length > 0 ? { ...entry, text: `${firstOf(plans, MAX_PLANS)}: ${entry.text}` } : entry;
  });
}

function inputsOf({ planFile, planText, inputs = [], assumed }: Timeline): Entry[] {
  const files = (planText?.files ?? []).map(({ file, digest, isMasked }, index) => {
    const name = file.endsWith(COMMANDS_FILE) ? 'the commands of --run' : file;
    return `${name}: ${index === 0 ? 'the plan' : 'part of the plan'} (sha256 ${digest}${isMasked ? ', with credentials masked' : ''})`;
  });
  const cluster = assumed ? [`assumed: ${assumed.description}`] : [];
  return [...plainEntries([...(files.length > 0 ? files : [`${planFile}: the plan`]), ...cluster]), ...inputs.map(inputEntry)];
}

/** The opening for some groups of a report that has readable names. */
export function openingOfReport(report: Report, groups: readonly Group[], sources: Sources): Opening {
  const timelines = groups.flatMap(({ timeline }) => timeline ?? []);
  const only = groups.length === 1 ? groups[0] : undefined;
  const ofPlans = timelines.map((timeline) => ({
    plan: only ? undefined : `${timeline.plan} on ${timeline.cluster}`,
    lists: listsOf(allConcernsOfPlan(report, timeline), report, timeline, sources),
  }));
  // `upgradable` has a verdict of its own, which needs no plan.
  const outside = { ...concernsWithoutPlan(report), ...(report.readiness && { open: [] }) };
  const all = [...ofPlans, { plan: undefined, lists: listsOf(outside, report, undefined, sources) }];
  const merged = (key: keyof Lists): Entry[] => mergedEntries(all.map(({ plan, lists }) => ({ plan, entries: lists[key] })));
  const ofEachPlan = (entriesOf: (timeline: Timeline) => Entry[]): Entry[] =>
    mergedEntries(timelines.map((timeline, index) => ({ plan: ofPlans[index]!.plan, entries: entriesOf(timeline) })));
  const findings = groups.flatMap(({ unknown, others }) => [...unknown, ...others]);
  const skipped = findings.filter(({ rule, severity }) => rule === 'input/ignored' && severity === 'info').map(({ message }) => message);
  return {
    headline: only ? verdictOf(only, report) : overallOf(groups, report),
    subject: only?.timeline && planSentence(only.timeline),
    trials: trialSentences(report),
    work: ofEachPlan(workEntries),
    properties: ofEachPlan((timeline) => plainEntries(propertySentences(timeline))),
    defaults: timelines.flatMap(({ defaults = [] }) => plainEntries(defaults)),
    declared: timelines.flatMap(declaredEntries),
    described: timelines.flatMap(rowEntries),
    conditions: merged('conditions'),
    open: merged('open'),
    accepted: merged('accepted'),
    inputs: timelines.flatMap(inputsOf),
    notChecked: [...merged('notChecked'), ...plainEntries([...skipped, ...missingFactTexts(missingFactNames(findings))])],
  };
}
