import type { Inventory } from '../../../model/inventory.js';
import type { Assumption } from '../../../model/timeline.js';
import type { ControllerWrites } from '../control-plane/controller-writes.js';
import type { Dependencies } from '../dependencies/dependencies.js';
import type { Needs } from '../dependencies/needs.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { Clock } from '../engine/clock.js';
import type { NodeLabels } from '../nodes/labels.js';
import type { Lifecycle } from '../nodes/lifecycle-controller.js';
import type { Machines } from '../nodes/machines.js';
import type { Population } from '../nodes/population.js';
import type { Losses } from './losses.js';
import type { Workloads } from './pod-set.js';

/** What a pod needs from others, and what is lost with it. */
export interface PodEffects {
  readonly dependencies: Dependencies;
  readonly needs: Needs;
  readonly losses: Losses;
  readonly labels: NodeLabels;
}

/** The parts of a run that pods and the scheduler depend on. */
export interface RunContext extends PodEffects {
  readonly workloads: Workloads;
  readonly inventory: Inventory;
  readonly population: Population;
  readonly machines: Machines;
  readonly clock: Clock;
  readonly choices: ScenarioChoices;
  readonly writes: ControllerWrites;
  readonly lifecycle: Lifecycle;
  readonly assume: (assumption: Omit<Assumption, 'explored'>) => void;
}
