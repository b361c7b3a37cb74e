import type { Plan, Step } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { EVENT_RANK } from '../engine/clock.js';
import { type StepBatch, stepBatchesOf, hasNodes } from './executions.js';
import { type Batch, EMPTY_BATCH } from './batches.js';
import type { World } from '../engine/world.js';
import { type ActionRunner, createActionRunner } from './action-runner.js';
import { type PlanBlocker, createBlockers } from './blockers.js';
import { createStops, type Stops } from './stops.js';

export interface PlanExecution extends Pick<ActionRunner, 'running' | 'failedCalls'> {
  readonly steps: readonly TimelineStep[];
  readonly stops: Stops;
  readonly blocker: () => PlanBlocker | undefined;
  /** Advances ongoing actions and tests gates. Called after each step of the clock. */
  readonly update: () => void;
  readonly done: () => boolean;
}

/** Tracks the sequences that continue while the plan goes on. */
interface BackgroundSteps {
  /** Returns the function to call when the sequence ends. */
  readonly start: (id: string) => () => void;
  /** Calls `then` as soon as none of these sequences is running. */
  readonly after: (ids: readonly string[], then: () => void) => void;
  readonly isIdle: () => boolean;
}

function createBackgroundSteps(): BackgroundSteps {
  const running = new Set<{ readonly id: string; readonly waiters: (() => void)[] }>();

  function start(id: string): () => void {
    const waiters: (() => void)[] = [];
    const entry = { id, waiters };
    running.add(entry);
    return () => {
      running.delete(entry);
      for (const waiter of waiters) waiter();
    };
  }

  function after(ids: readonly string[], then: () => void): void {
    const entry = [...running].find(({ id }) => ids.includes(id));
    if (entry) entry.waiters.push(() => after(ids, then));
    else then();
  }

  return { start, after, isIdle: () => running.size === 0 };
}

/**
 * Starts a plan, which the world's clock then drives. Each step begins when the previous one has ended, its gates hold and its wait has
 * passed, unless `course` overrides that.
 */
export function executeSteps(world: World, plan: Plan): PlanExecution {
  const { steps, course } = plan;
  const { clock, population } = world;
  let finished = false;
  const finish = (): void => void (finished = true);
  const executions: TimelineStep[] = [];
  const stops = createStops(world, executions);
  const blockers = createBlockers(world, course, stops, finish);
  const actions = createActionRunner(world, plan, { executions, blockers, stops });
  const background = createBackgroundSteps();

  const sequence = (list: readonly Step[], batch: Batch, suffix: string, done: () => void): void =>
    inSeries(list, (step, next) => begin(step, batch, suffix, next), done);

  function begin(step: Step, batch: Batch, suffix: string, done: () => void): void {
    const id = step.id + suffix;
    if (step.kind === 'parallel') {
      const ended = () => blockers.afterStep(step, EMPTY_BATCH, id, 1, done);
      let left = step.steps.length;
      if (left === 0) ended();
      for (const inner of step.steps) begin(inner, batch, suffix, () => --left === 0 && ended());
    } else if (step.kind === 'sequence' && step.background) {
      sequence(step.steps, batch, suffix, background.start(step.id));
      done();
    } else if (step.kind === 'sequence') {
      sequence(step.steps, batch, suffix, () => blockers.afterStep(step, batch, id, Math.max(1, batch.rounds), done));
    } else if (step.kind === 'each') {
      const each = (own: StepBatch, next: () => void) =>
        sequence(step.steps, own.batch, own.suffix, () =>
          actions.afterBatch(step.steps, () => blockers.afterStep(step, own.batch, step.id + own.suffix, own.batch.rounds, next)),
        );
      inSeries(stepBatchesOf(world.inventory(), population, step, suffix, course?.apart), each, done);
    } else if (step.awaits) {
      background.after(step.awaits, () => actions.run(step, EMPTY_BATCH, id, done));
    } else {
      const batches = hasNodes(step) ? stepBatchesOf(world.inventory(), population, step, suffix, course?.apart) : [{ batch, suffix }];
      if (batches.length === 0) actions.run(step, EMPTY_BATCH, id, done);
      else inSeries(batches, (own, next) => actions.run(step, own.batch, step.id + own.suffix, next), done);
    }
  }

  const { now = [], becomes, next: present = 0 } = course ?? {};
  if (becomes) clock.schedule(present, EVENT_RANK.plan, () => world.reconfigure(becomes, new Map()));
  if (now.length > 0) clock.schedule(present, EVENT_RANK.plan, () => sequence(now, EMPTY_BATCH, '', () => {}));
  sequence(steps, EMPTY_BATCH, '', () => actions.afterBatch(steps, finish));
  return {
    steps: executions,
    stops,
    running: actions.running,
    failedCalls: actions.failedCalls,
    blocker: blockers.first,
    done: () => finished && (background.isIdle() || course?.until !== undefined),
    update() {
      if (blockers.isEmpty() && actions.ongoing.size === 0) return;
      // Ongoing actions, such as drains, change the world after the observers have run.
      clock.markChanged();
      for (const action of actions.ongoing) action.look();
      blockers.update();
    },
  };
}

function inSeries<T>(items: readonly T[], run: (item: T, next: () => void) => void, done: () => void, index = 0): void {
  if (index === items.length) done();
  else run(items[index]!, () => inSeries(items, run, done, index + 1));
}
