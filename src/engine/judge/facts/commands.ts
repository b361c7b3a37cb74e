import { tagsOf } from '../../../model/effects.js';
import type { ActionStep } from '../../../model/plan.js';
import type { World } from '../relation.js';

/** Values taken from the `run` steps of a plan, selected by time in milliseconds. */
export interface Commands {
  /** From steps that have ended by `at`. */
  readonly before: (at: number) => readonly string[];
  /** From steps that start at `at` or later. */
  readonly after: (at: number) => readonly string[];
}

const NONE: readonly string[] = [];

/** The commands of the whole plan, across all phases. */
export const commandsOf = (world: World): Commands => overTime(world, ({ command }) => (command === undefined ? NONE : [command]));

export const effectsOf = (world: World): Commands => overTime(world, tagsOf);

function overTime(world: World, valuesOf: (step: ActionStep) => readonly string[]): Commands {
  const { timeline } = world.whole ?? world;
  const ran = timeline.steps.flatMap(({ step, from, to }) => valuesOf(step).map((value) => ({ value, from, to })));
  if (ran.length === 0) return { before: () => NONE, after: () => NONE };
  return {
    before: (at) => ran.filter(({ to }) => to <= at).map(({ value }) => value),
    after: (at) => ran.filter(({ from }) => from >= at).map(({ value }) => value),
  };
}
