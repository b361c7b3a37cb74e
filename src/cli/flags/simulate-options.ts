import { approximateDuration } from '../../model/duration.js';
import { findNode, type Inventory } from '../../model/inventory.js';
import { firstOf } from '../../model/list.js';
import { everyStep, type Plan } from '../../model/plan.js';
import type { Live } from '../../report/simulation/live.js';
import type { Present } from '../../report/simulation/now.js';
import { anchorToProgress, type AssumedProgress, type ReportedProgress } from '../../engine/simulate/plan/progress.js';
import { anchorAsPlanned } from '../../engine/simulate/plan/as-planned.js';
import { withFault } from '../../engine/simulate/plan/fault.js';
import {
  waitConditionsOf,
  leafExecutions,
  likelyDurationOf,
  type StepExecution,
  timeBefore,
} from '../../engine/simulate/plan/executions.js';
import { lazy } from '../../model/memoize.js';
import { createReplay } from '../../engine/simulate/engine/state.js';
import {
  type OrderConflict,
  findOrderConflict,
  progressFromEvents,
  eventSubjectOf,
  type ReportedEvent,
} from '../../engine/simulate/plan/progress-events.js';
import { didYouMean } from '../../source/nearest.js';
import { quoted } from '../../model/command-error.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { optionOf, parseTimeOffset, type PlanRelativeTimes, sincePlanStart, parseStepTime } from './times.js';

export interface SimulateOptions {
  /** The plan with the reported times and host failures applied. Throws a CommandError if they do not fit it. */
  readonly adapt: (plan: Plan, inventory: Inventory) => Plan;
  /** What is printed besides its timeline. */
  readonly live: (plan: Plan, inventory: Inventory) => Live;
  readonly runs: number | undefined;
}

/** A plan that was tied to the clock. */
interface Tied {
  readonly moves: readonly StepExecution[];
  readonly happened: ReportedProgress;
  readonly assumed: readonly AssumedProgress[];
}

/** Reads the options of `simulate` that are about a running or a disturbed change; throws a CommandError where one cannot be read. */
export function parseSimulateOptions(values: Values): SimulateOptions {
  const words = [
    ...(values.started ?? []).map((text) => parseStepTime('started', text)),
    ...(values.ended ?? []).map((text) => parseStepTime('ended', text)),
  ];
  for (const [index, { step, what }] of words.entries()) {
    if (values.now === undefined) throw new CommandError(`--${optionOf(what)} needs --now`, 'for example --now 02:27');
    if (words.findIndex((one) => one.step === step && one.what === what) < index)
      throw new CommandError(`--${optionOf(what)} names ${quoted(step)} twice`);
  }
  const points = (values.at ?? []).map((text) => parseTimeOffset('at', text));
  const faults = (values.fault ?? []).map((text) => {
    const [, host, step] = /^(.+?)@(.+)$/.exec(text) ?? [];
    if (host === undefined || step === undefined)
      throw new CommandError(`--fault cannot be ${quoted(text)}`, 'a host and a step: master-1@reboot-master-3');
    return { host, step };
  });
  const runs = values.explore === undefined ? undefined : Number(values.explore);
  if (runs !== undefined && !(Number.isSafeInteger(runs) && runs > 0))
    throw new CommandError(`--explore cannot be ${quoted(values.explore!)}`, 'a number of runs, 1 or more');
  /** What was taken as given of each plan that was tied to the clock. */
  const tied = new Map<Plan, Present>();

  function tie(plan: Plan, inventory: Inventory, now: string): Plan {
    const steps = words.map(({ step }) => step);
    const subject = eventSubjectOf(inventory, plan, steps);
    const { executions } = subject;
    const stepTimes = words.map(({ step, what, time }) => {
      const all = subject.of(step);
      const one = what === 'began' ? all[0] : all.at(-1);
      if (!one) throw unknownStep(optionOf(what), step, plan);
      const before = timeBefore(executions, one.id) ?? 0;
      return {
        step,
        what,
        time,
        before: before + (what === 'began' ? 0 : likelyDurationOf(one)),
        first: what === 'began' && leafExecutions(executions)[0] === one,
      };
    });
    const since = sincePlanStart(plan.window, stepTimes, now);
    const late = since.words.find(({ at }) => at > since.now);
    if (late)
      throw new CommandError(
        `--${optionOf(late.what)}: ${quoted(late.step)} cannot ${late.what === 'began' ? 'begin' : 'end'} after --now`,
      );
    const happened = progressFromEvents(subject, since.words, since.now);
    const conflict = findOrderConflict(executions, happened);
    if (conflict) throw impossible(conflict, plan);
    const { plan: made, assumed } =
      words.length === 0
        ? { plan: anchorAsPlanned(inventory, subject.plan, since.now), assumed: [] }
        : anchorToProgress(inventory, subject.plan, happened);
    const adapted = { ...made, window: shifted(plan, since) };
    tied.set(adapted, {
      now: since.now,
      holds: waitConditionsOf(executions),
      ...beginning(plan, words, since, { moves: executions, happened, assumed }),
    });
    return adapted;
  }

  return {
    runs,
    adapt(plan, inventory) {
      let adapted = plan;
      for (const fault of faults) {
        if (!findNode(inventory, fault.host)) throw unknownNode(fault.host, inventory);
        const faulty = withFault(inventory, adapted, fault);
        if (!faulty) throw unknownStep('fault', fault.step, plan);
        adapted = faulty;
      }
      return values.now === undefined ? adapted : tie(adapted, inventory, values.now);
    },
    live(plan, inventory) {
      const present = tied.get(plan);
      const replay = lazy(() => createReplay(inventory, plan));
      const states = points.map((at) => replay().stateAt(at));
      return {
        states: present ? [replay().stateAt(present.now), ...states] : states,
        cards: values.cards ?? false,
        rehearse: values.rehearse ?? false,
        verbose: values.verbose ?? false,
        ...(present && { present }),
      };
    },
  };
}

/** The assumptions about times that were not reported. */
function beginning(
  { window }: Plan,
  words: readonly ReportedEvent[],
  { twice, now }: PlanRelativeTimes,
  { moves, happened, assumed }: Tied,
): Pick<Present, 'began'> {
  const assumptions = [
    ...(words.length === 0
      ? [
          `the plan ${now < 0 ? 'begins' : 'began'} ${window?.start === undefined ? 'now' : 'at window.start'}: no step has a start time (--started STEP=TIME)`,
        ]
      : unreportedStarts(moves, happened)),
    ...assumed.map(goesOn),
    ...twice,
  ];
  return assumptions.length === 0 ? {} : { began: assumptions.join('; ') };
}

/** The steps without a reported start that precede the last reported one. */
function unreportedStarts(moves: readonly StepExecution[], { began, ended, startedGroups }: ReportedProgress): string[] {
  const all = leafExecutions(moves);
  const isReported = ({ id }: StepExecution) => began.has(id) || ended.has(id);
  const missing = all
    .slice(0, Math.max(0, all.findLastIndex(isReported)))
    .filter((move) => !isReported(move) && !startedGroups.has(move.id));
  if (missing.length === 0) return [];
  const ids = missing.map(({ id }) => id);
  const few = ids.length > 3 ? firstOf(ids, 3) : ids.join(', ');
  return [`no start time for ${few} (--started STEP=TIME): estimated from the likely step durations`];
}

/** The assumption about the last started step, if its end was not reported. */
function goesOn({ id, how, taken, likely }: AssumedProgress): string {
  const hint = `(--ended ${id}=TIME)`;
  switch (how) {
    case 'under way':
      return `${id} is still running after ${approximateDuration(taken)}, although ${approximateDuration(likely)} ${likely === 60_000 ? 'was' : 'were'} expected: it has no end time ${hint}`;
    case 'ended':
      return `${id} ended after ${approximateDuration(likely)}, and the plan is waiting: it has no end time ${hint}`;
    case 'as planned':
      return `after ${id}, the rest of the step runs as planned: its progress is unknown (--started STEP#2=TIME, or STEP@NODE=TIME)`;
  }
}

/** The window by the plan's real beginning: what had passed of it by then is gone. */
function shifted({ window, at }: Plan, { start, late }: PlanRelativeTimes): NonNullable<Plan['window']> {
  return { at, ...window, start, ...(window?.duration !== undefined && { duration: Math.max(0, window.duration - late) }) };
}

function unknownNode(host: string, { name, nodes }: Inventory): CommandError {
  const names = nodes.map((node) => node.name);
  return new CommandError(`--fault: ${name} has no node ${quoted(host)}${didYouMean(host, names)}`);
}

function unknownStep(option: string, step: string, plan: Plan): CommandError {
  const ids = everyStep(plan.steps).map(({ id }) => id);
  return new CommandError(`--${option}: ${plan.name} has no step ${quoted(step)}${didYouMean(step, ids)}`);
}

function impossible({ earlier, later }: OrderConflict, { name }: Plan): CommandError {
  const option = optionOf(later.what);
  if (earlier.step === later.step) return new CommandError(`--${option}: ${quoted(later.step)} cannot end before it starts`);
  return new CommandError(
    `--${option}: ${quoted(later.step)} comes after ${quoted(earlier.step)} in ${name}, but by these times it ${later.what} before that step ${earlier.what}`,
  );
}
