import { KINDS } from '../../model/impacts/kinds.js';
import { list } from '../../model/list.js';
import type { Impact, TimelineStep } from '../../model/timeline.js';
import { fixesOf } from '../findings/verified-fixes.js';
import { nounOf } from '../text/phrases.js';
import type { ActiveImpact } from './active-impacts.js';
import type { Assessment } from './assessment.js';
import { describeHazard, type Hazard, isCausedByStep } from './hazards.js';
import type { Times } from './impact-text.js';
import type { Row } from './rows.js';
import { blamedFor } from './triggers.js';

/** What is known at the current time. */
export interface Moment {
  readonly now: number;
  readonly next: TimelineStep | undefined;
  readonly active: readonly ActiveImpact[];
  /** Impacts that begin before the next step does. */
  readonly imminent: readonly Impact[];
  /** The errors of steps that have begun. */
  readonly incurred: readonly Hazard[];
  readonly times: Times;
}

/** What the steps that have not begun will do. */
interface Outlook {
  readonly impacts: readonly Impact[];
  readonly outages: readonly Impact[];
  /** The first step that causes an outage. */
  readonly harmful: TimelineStep | undefined;
  /** The first step with errors that the timeline does not show. */
  readonly flawed: TimelineStep | undefined;
}

/** Whether the remaining steps are safe, and what to do now. */
export function nextStepRows(assessment: Assessment, moment: Moment): readonly [verdict: Row, todo: Row] {
  const { timeline, hazards, standingOf, compare } = assessment;
  const { now, next } = moment;
  const ahead = timeline.steps.filter(({ from, step }) => from > now && !step.fault).sort((a, b) => a.from - b.from);
  const impacts = next ? timeline.impacts.filter(({ from, covered }) => !covered && from >= next.from).sort(compare) : [];
  const outages = impacts.filter((impact) => standingOf(impact) === 'outage');
  const outlook: Outlook = {
    impacts,
    outages,
    harmful: next && firstHarmfulStep(outages, next, timeline.steps),
    flawed: ahead.find(({ id }) => hazards.some((hazard) => isCausedByStep(hazard, id))),
  };
  const { flawed } = outlook;
  const errors = hazards.flatMap((one) =>
    flawed && isCausedByStep(one, flawed.id) ? `not safe at ${flawed.id}: ${describeHazard(one)}` : [],
  );
  const simulated = next && (impacts.length > 0 || errors.length === 0) ? [describeOutlook(assessment, moment, next, outlook)] : [];
  return [
    { head: 'next', texts: outages.length > 0 ? [...simulated, ...errors] : [...errors, ...simulated], priority: 9, isEssential: true },
    { head: 'do', texts: [...new Set(todo(assessment, moment, outlook))], style: 'bold' },
  ];
}

function describeOutlook({ standingOf, coverage }: Assessment, moment: Moment, next: TimelineStep, outlook: Outlook): string {
  const { impacts, outages, harmful } = outlook;
  const { active, imminent, incurred } = moment;
  const nouns = (some: readonly Impact[]): string[] => [...new Set(some.map(nounOf))];
  const added = outages.filter(
    ({ kind, target, from }) =>
      !active.some(
        ({ impact, parts }) => from <= (impact.to ?? Infinity) && parts.some((one) => one.kind === kind && one.target === target),
      ),
  );
  const harm = list([...nouns(added), ...(added.length < outages.length ? ['the current outage gets worse'] : [])]);
  if (harmful === next) return `not safe: from ${next.id} on, ${harm}`;
  if (harmful) return `${next.id} adds no outage; not safe from ${harmful.id} on: ${harm}`;
  const risks = impacts.filter((impact) => standingOf(impact) === 'risk');
  if (risks.length > 0) return `${next.id} adds no certain impact; possible: ${list(nouns(risks))}`;
  if (impacts.length > 0) return `only accepted or minor impact from ${next.id} on: ${list(nouns(impacts))}`;
  if (active.length > 0) return `${next.id} adds no impact; the current outage continues`;
  const isClear = coverage.unrecognized === 0 && !coverage.unconfirmed && imminent.length + incurred.length === 0;
  return isClear ? `safe: nothing breaks from ${next.id} on` : `no further impact is predicted from ${next.id} on`;
}

/** The first upcoming step that causes one of these impacts. */
function firstHarmfulStep(coming: readonly Impact[], next: TimelineStep, steps: readonly TimelineStep[]): TimelineStep | undefined {
  const brings = (impact: Impact) =>
    [...blamedFor(impact, steps).keys()].filter(({ from }) => from >= next.from).sort((a, b) => b.from - a.from)[0] ??
    steps.findLast(({ from }) => from >= next.from && from <= impact.from) ??
    next;
  return coming.map(brings).sort((a, b) => a.from - b.from)[0];
}

/** What to do now: repair what will not recover, postpone what would make it worse, or continue. */
function todo({ timeline, standingOf, findingOf, compare }: Assessment, moment: Moment, { outages, harmful, flawed }: Outlook): string[] {
  const { impacts, answers, steps, stuck } = timeline;
  const { now, next, active, imminent, incurred, times } = moment;
  const broken = active.filter(({ impact }) => impact.certainty !== 'possible');
  const recoveries = (some: readonly ActiveImpact[]) =>
    some.flatMap(({ impact }) => (impact.to === null ? (KINDS[impact.kind].recovery?.action ?? []) : []));
  const isOutage = (impact: Impact): boolean => standingOf(impact) === 'outage';
  const unfinished = [...broken.filter(({ standing }) => standing === 'outage').map(({ impact }) => impact), ...imminent.filter(isOutage)];
  const hurting = impacts.filter((impact) => isOutage(impact) && (impact.to === null || impact.to > now)).sort(compare);
  const findings = new Set(hurting.flatMap((impact) => findingOf(impact) ?? []));
  const fixes = [...findings].map((finding) => fixesOf(finding, timeline)).find(({ length }) => length > 0) ?? [];
  const immediate = fixes.find(({ mitigation }) => mitigation.atOnce);
  const repairs = immediate ? [immediate.text] : recoveries(broken);
  // A possible impact needs repair only if it is observed.
  const perhaps = recoveries(active.filter((one) => !broken.includes(one)));
  const errors = incurred.length > 0 ? ['stop the plan until the error is fixed'] : [];
  const held =
    stuck && repairs.length === 0 ? [`fix what blocks the plan at ${stuck.step}, or stop there: it will not continue by itself`] : [];
  if (next === undefined) {
    const last = [...errors, ...repairs, ...held, ...perhaps];
    return last.length > 0 ? last : [broken.length + unfinished.length > 0 ? 'nothing more: monitor until it recovers' : 'nothing more'];
  }
  const gap = answers?.waits.gaps.find(({ before, now: planned, least }) => before === (harmful ?? next).id && least > planned);
  const ended = steps.find(({ id }) => id === gap?.after)?.to;
  const later = gap && ended !== undefined ? times.ahead(ended + gap.least) : undefined;
  const ends = unfinished.flatMap(({ to }) => to ?? []);
  const proceed = (): string[] => {
    if (harmful && immediate) return [`do not start ${harmful.id} before that`];
    const isOutwaited = later !== undefined && answers!.waits.removes.some((kind) => kind === outages[0]?.kind);
    const helps = [...fixes.map(({ text }) => text), ...(isOutwaited ? [`delaying it until ${later}`] : [])];
    if (harmful) return [`do not start ${harmful.id} as written${helps.length > 0 ? `; what would help: ${helps.join(', or ')}` : ''}`];
    if (ends.length > 0) return [`start ${next.id} after ${times.ahead(Math.max(...ends))}, when the cluster has recovered`];
    if (unfinished.length > 0) return [`do not start ${next.id} before the cluster has recovered`];
    if (later !== undefined) return [`start ${next.id} no sooner than ${later}: this avoids the possible impact`];
    return repairs.length + errors.length > 0 || flawed ? [] : [`continue with ${next.id} as planned`];
  };
  return [...errors, ...repairs, ...(flawed ? [`do not start ${flawed.id} until that is fixed`] : []), ...proceed(), ...held, ...perhaps];
}
