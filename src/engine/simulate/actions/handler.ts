import type { Range } from '../../../model/duration.js';
import type { Place } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { Wording } from '../../../model/wording.js';
import type { Batch } from '../plan/batches.js';
import type { World } from '../engine/world.js';

/** An action that lasts at least its duration, and then until a condition holds. */
export interface OngoingAction {
  /** Makes progress. Called after each step of the clock. */
  readonly look: () => void;
  /** What it is waiting for, as a clause. Undefined once it has finished. */
  readonly waitsFor: () => Wording | undefined;
  /** When it failed with an error that stops the plan. */
  readonly failedAt: () => number | undefined;
  /** The nodes on which it has failed, if the plan continues. */
  readonly failedNodes?: () => readonly string[];
  readonly place: Place;
}

/** One execution of an action: its minimum duration in milliseconds, and its id in the timeline. */
export interface ActionExecution {
  readonly duration: number;
  readonly id: string;
  /** Of merged batches: the duration of one, without the wait after it. */
  readonly once?: number;
}

/** Simulates an action. `begin` returns a function to call at its end, or an action that is still in progress. */
export interface ActionHandler {
  readonly begin: (world: World, step: ActionStep, batch: Batch, execution: ActionExecution) => (() => void) | OngoingAction | undefined;
  /** The minimum duration if the plan gives none and the inventory implies one. */
  readonly lasts?: (world: World, step: ActionStep, batch: Batch) => Range | undefined;
}
