/** Simulates a plan after restarts that have already happened, whose aftereffects no status shows. */
import { type JudgedPair, judgePair, type Options } from '../check.js';
import { judge } from '../engine/judge/judge.js';
import type { Rule } from '../engine/judge/rule/rule.js';
import { samePlace } from '../model/place.js';
import type { ActionStep, Pair, Plan, Step, StepProgress } from '../model/plan.js';
import type { Impact, Timeline } from '../model/timeline.js';
import { coverageOf } from '../input/runbooks/plan/unrecognized.js';
import type { SimulationTask } from '../engine/simulate/explore/work.js';
import { gapFindings } from '../input/runbooks/plan/gaps.js';

export interface EarlierSteps {
  readonly steps: readonly ActionStep[];
  /** The times of each step by its id, and the start of the plan, in milliseconds from the first step. */
  readonly known: ReadonlyMap<string, StepProgress>;
  readonly next: number;
}

/** The rules see only the plan and what it takes part in, with times from its start. */
export function* judgeAfter(
  { steps: past, known, next }: EarlierSteps,
  { plan, inventory }: Pair,
  rules: readonly Rule[],
  options: Options,
): SimulationTask<JudgedPair> {
  const earlier: Step = { kind: 'parallel', id: 'earlier', steps: past, gates: [], at: past[0]!.at, unwritten: true };
  const simulate = (steps: readonly Step[]): SimulationTask<JudgedPair> =>
    judgePair({ plan: { ...plan, steps: [earlier, ...steps], course: { known, next } }, inventory }, [], options);
  const { timeline: whole } = yield* simulate(plan.steps);
  // What the restarts alone would cause is left out: the observed state shows whether it happened. A chain of causes may omit the plan's
  // part in an impact, so in doubt the restarts are simulated alone.
  const citesPlan = ({ cause }: Impact): boolean => cause.some(({ place }) => place.file === plan.at.file);
  const citesPast = ({ cause }: Impact): boolean => cause.some(({ place }) => past.some(({ at }) => samePlace(at, place)));
  const later = whole.impacts.filter((impact) => citesPlan(impact) || impact.worst.from >= next);
  const isInDoubt = (impact: Impact): boolean => citesPast(impact) && !citesPlan(impact);
  const alone = later.some(isInDoubt) ? (yield* simulate([])).timeline.impacts : [];
  const impacts = later.filter((one) => !isInDoubt(one) || !alone.some(({ kind, target }) => kind === one.kind && target === one.target));
  const timeline = fromStart({ ...whole, impacts }, next, plan);
  const judged = judge(rules, { inventory, plan, timeline, ...(options.today !== undefined && { today: options.today }) });
  const gaps = gapFindings(timeline.steps).map((finding) => ({ ...finding, plan: plan.name, cluster: inventory.name }));
  return { plan, timeline, judged: { ...judged, findings: [...gaps, ...judged.findings] } };
}

/** The timeline without the restarts' steps, and with times from `start`. */
function fromStart(timeline: Timeline, start: number, plan: Plan): Timeline {
  const shift = (time: number): number => Math.max(0, time - start);
  const span = ({ from, to }: Pick<Impact, 'from' | 'to'>): Pick<Impact, 'from' | 'to'> => ({ from: shift(from), to: to && shift(to) });
  const steps = timeline.steps
    .filter(({ step }) => !step.observed)
    .map((step) => ({ ...step, from: shift(step.from), to: shift(step.to) }));
  const { duration, stuck, failedCalls, earlyEnds, fullest } = timeline;
  return {
    ...timeline,
    steps,
    coverage: coverageOf(plan, steps),
    duration: { least: shift(duration.least), likely: shift(duration.likely), most: shift(duration.most) },
    impacts: timeline.impacts.map((impact) => ({
      ...impact,
      ...span(impact),
      worst: { ...impact.worst, ...span(impact.worst) },
      cause: impact.cause.map((cause) => ({ ...cause, at: shift(cause.at) })),
    })),
    ...(stuck && { stuck: { ...stuck, since: shift(stuck.since) } }),
    ...(failedCalls && { failedCalls: failedCalls.map((call) => ({ ...call, since: shift(call.since) })) }),
    ...(earlyEnds && { earlyEnds: earlyEnds.map((end) => ({ ...end, at: shift(end.at) })) }),
    ...(fullest && { fullest: { ...fullest, at: shift(fullest.at) } }),
  };
}
