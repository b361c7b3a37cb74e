import type { DrainFlagName } from '../../../model/drain-flags.js';
import type { Place } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { World } from '../engine/world.js';
import type { Batch } from '../plan/batches.js';
import type { DisruptionReason } from '../workload/pod-set.js';

/** One execution of a drain step. */
export interface Drain {
  readonly world: World;
  readonly step: ActionStep;
  readonly batch: Batch;
  readonly id: string;
  readonly flags: NonNullable<ActionStep['flags']>;
  readonly at: number;
  readonly reason: DisruptionReason;
}

/** Why kubectl drain refuses to begin, and the flag that it requires. */
export interface DrainRefusal {
  readonly target: string;
  readonly flag: DrainFlagName;
  readonly event: string;
  /** The object that `event` is about; it identifies the refusal in fingerprints. */
  readonly subject: string;
  readonly label: string;
  readonly place: Place;
}
