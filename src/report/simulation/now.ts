import { describeDuration } from '../../model/duration.js';
import { firstOf, list, plural } from '../../model/list.js';
import type { Hold } from '../../model/plan.js';
import type { Impact, Timeline, TimelineStep } from '../../model/timeline.js';
import { describeGate } from '../sections/plan-summary.js';
import { titled } from '../text/frame.js';
import type { Line } from '../text/paint.js';
import { describeBlockedPlan } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';
import { type ActiveImpact, activeImpacts, impactRows } from './active-impacts.js';
import type { Assessment } from './assessment.js';
import { hazardsBy } from './hazards.js';
import { clockTimes, describeWithCertainty, similarityOf, type Times } from './impact-text.js';
import { nextStepRows } from './next-step.js';
import type { Row } from './rows.js';

/**
 * The progress of a plan: the current time in milliseconds from its start, the assumptions about unreported step times, and what delays
 * each step execution.
 */
export interface Present {
  readonly now: number;
  readonly began?: string;
  readonly holds: ReadonlyMap<string, Hold>;
}

const plannedSteps = ({ steps }: Timeline): TimelineStep[] => steps.filter(({ step }) => !step.fault).sort((a, b) => a.from - b.from);

/** The current time, and the steps that are under way. */
export function nowTitle(timeline: Timeline, now: number, columns: number): Line[] {
  const into = now < 0 ? `${describeDuration(-now)} before the plan begins` : `${formatOffset(now)} into the plan`;
  const time = timeline.window?.start === undefined ? formatOffset(now) : `${clockTimes(timeline.window, now).at(now)} (${into})`;
  return titled(`NOW ${time}`, describeProgress(timeline, now), columns);
}

function describeProgress(timeline: Timeline, now: number): string {
  const steps = plannedSteps(timeline);
  const running = steps.filter(({ from, to }) => from <= now && now < to);
  if (running.length > 0)
    return `in progress: ${firstOf(
      running.map(({ id }) => id),
      4,
    )}`;
  const last = steps.filter(({ to }) => to <= now).sort((a, b) => b.to - a.to)[0];
  const next = steps.find(({ from }) => from > now);
  if (next) return last ? `${last.id} has ended; next is ${next.id}` : `nothing has started; first is ${next.id}`;
  return timeline.stuck ? `the plan waits at ${timeline.stuck.step}` : 'every step has ended';
}

/** What is broken and when it recovers, what the steps so far will still break, whether the next step is safe, and what to do. */
export function nowRows(assessment: Assessment, { now, began, holds }: Present, mostTargets: number): Row[] {
  const { timeline, hazards, standingOf, compare } = assessment;
  const { impacts, stuck } = timeline;
  const times = clockTimes(timeline.window, now);
  const steps = plannedSteps(timeline);
  const next = steps.find(({ from }) => from > now);
  const active = activeImpacts(assessment, now, mostTargets);
  const isActive = ({ kind, target }: Impact): boolean =>
    active.some(({ parts }) => parts.some((one) => one.kind === kind && one.target === target && one.certainty !== 'possible'));
  const imminent = impacts
    .filter((one) => one.from > now && one.from < (next?.from ?? Infinity) && standingOf(one) !== 'minor' && !isActive(one))
    .sort(compare);
  const incurred = hazardsBy(hazards, timeline, now);
  const failures = timeline.steps.filter(({ step }) => step.fault);
  const unfailed = failures.filter(({ from }) => from > now).flatMap(({ nodes }) => nodes);
  const [verdict, todo] = nextStepRows(assessment, { now, next, active, imminent, incurred, times });
  return [
    { head: 'assumed', texts: began === undefined ? [] : [began] },
    { head: '--fault', texts: failures.map((failure) => describeFailure(failure, steps, now, times)) },
    ...impactRows(assessment, now, times, mostTargets),
    {
      head: 'coming',
      texts: [...Map.groupBy(imminent, similarityOf).values()].map((own) => describeWithCertainty(own, timeline.nodes, times, mostTargets)),
      priority: 6,
      isEssential: true,
    },
    { head: 'recovers', texts: describeRecovery(active, times), priority: 2 },
    { head: 'waits', texts: next === undefined ? [] : describeWait(next, holds.get(next.id), steps, times) },
    { head: 'blocked', texts: stuck ? [describeBlockedPlan(stuck, times.at(stuck.since))] : [] },
    verdict,
    unfailed.length > 0 ? { head: 'do', texts: [`run without --fault to see what to do now: ${list(unfailed)} has not failed yet`] } : todo,
    { head: 'plan ends', texts: describePlanEnd(timeline, now, times), priority: 4 },
  ];
}

function describeFailure({ nodes, from }: TimelineStep, steps: readonly TimelineStep[], now: number, { at, ahead }: Times): string {
  const step = steps.find((one) => one.from === from);
  const when = from > now ? `fails permanently at ${ahead(from)}` : `failed permanently at ${at(from)}`;
  return `${list(nodes)} ${when}${step ? `, as ${step.id} ${from > now ? 'begins' : 'began'}` : ''}`;
}

/** What must happen before the next step begins. */
function describeWait({ id, from }: TimelineStep, hold: Hold | undefined, steps: readonly TimelineStep[], { ahead }: Times): string[] {
  if (!hold || hold.gates.length + hold.waits.length === 0) return [];
  const simulated = steps.flatMap(({ simulatedChecks = [] }) => simulatedChecks);
  const gates = hold.gates.map((gate) => describeGate(gate, simulated));
  const waits = hold.waits.map(({ likely }) => describeDuration(likely));
  const when =
    gates.length === 0
      ? `${list(waits)} after ${hold.after} has ${steps.find((one) => one.id === hold.after)?.step.async ? 'begun' : 'ended'}`
      : `when ${list(gates)}${waits.length === 0 ? '' : `, and ${list(waits)} after that`}`;
  return [`${id} begins ${when}: likely at ${ahead(from)}`];
}

/** When the last of several outages ends. A single one states its own end. */
function describeRecovery(active: readonly ActiveImpact[], { ahead }: Times): string[] {
  const ends = active.filter(({ impact }) => impact.certainty !== 'possible').map(({ impact }) => impact.to);
  const finite = ends.filter((end) => end !== null);
  const endless = ends.length - finite.length;
  if (endless > 0 && finite.length === 0) return ['not without intervention'];
  if (ends.length < 2) return [];
  return [`by ${ahead(Math.max(...finite))}${endless > 0 ? `; ${plural(endless, 'impact')} only after intervention` : ''}`];
}

function describePlanEnd({ duration: { likely }, window, stuck }: Timeline, now: number, { at, ahead }: Times): string[] {
  if (stuck || likely <= now) return [];
  if (window?.duration === undefined) return [`likely at ${ahead(likely)}`];
  return [`likely at ${ahead(likely)}, ${likely > window.duration ? 'after' : 'before'} the window closes at ${at(window.duration)}`];
}
