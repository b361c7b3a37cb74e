/** How an action accounts for its step. */
import type { World } from '../../engine/world.js';
import type { ActionStep } from '../../../../model/plan.js';
import type { Batch } from '../../plan/batches.js';
import { placeOf } from '../../../../model/place.js';
import { identified } from '../../../../model/wording.js';
import type { SimulationGap } from '../../../../model/timeline.js';

/** What the simulation cannot apply of a step that is about to begin. Empty if the whole step takes effect. Changes no state. */
export type Account = (world: World, step: ActionStep, batch: Batch) => readonly SimulationGap[];

/** For an action whose every target is validated when the plan is read. */
export const fullyApplied: Account = () => [];

/** A gap at a field of a step. `key` identifies the kind of gap, and `predicate` continues a sentence about the step. */
export const gapAt = (step: ActionStep, field: string, key: string, predicate: string, remediation: string): SimulationGap => ({
  rule: 'input/plan',
  place: placeOf(step, field),
  message: identified(`${step.id} ${predicate}`, `step/${key}`, step.id, field),
  label: 'not simulated',
  remediation,
});

export const asIdle = (gap: SimulationGap): SimulationGap => ({ ...gap, isIdle: true });
