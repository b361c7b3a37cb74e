import { controllerOf, type WorkController, workloadsOfController } from '../../../kubernetes/work-controllers.js';
import { isOpaque } from '../../../model/effects.js';
import { placeOf } from '../../../model/place.js';
import type { Action } from '../../../model/plan.js';
import { qualifiedName } from '../../../model/resource.js';
import { instantOf } from '../../../model/time-zone.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { writtenStepKey } from '../../../input/runbooks/plan/gaps.js';
import { isRunningAt } from '../facts/running-workloads.js';
import { relation, type World } from '../relation.js';

const STATES = ['running', 'not-ready', 'absent', 'locked'] as const;

/** The actions that may let a pod start, in a way that is not simulated for a pod that is not Ready in the input. */
const MAY_REPAIR: ReadonlySet<Action> = new Set<Action>(['add', 'start', 'label', 'taint']);

const mayInstall = ({ step }: TimelineStep): boolean => step.action === 'apply' || step.edit !== undefined || isOpaque(step);

/** Whether a snapshot has every workload, and no earlier step can have installed the controller. */
function provesAbsence({ inventory }: World, controller: WorkController, earlier: readonly TimelineStep[]): boolean {
  return !controller.mayRunElsewhere && inventory.listedKinds?.has('Deployment') === true && !earlier.some(mayInstall);
}

export const controller = relation({
  name: 'controller',
  what: 'The controller that carries out a step, in the state that it has when the step begins.',
  example: 'controller.state == "locked"',
  fields: {
    step: { type: 'string', what: "the step's id" },
    name: { type: 'string', what: 'its workload as namespace/name, or its name alone if the input lacks the workload' },
    state: { type: 'string', what: 'whether it can do the work; running unless the input shows otherwise', words: STATES },
    mayBeRepaired: { type: 'bool', what: 'whether an earlier step may have changed that state in a way that is not simulated' },
    lock: { type: 'string', what: 'what holds it, as a clause; empty if nothing does' },
  },
  rows(own) {
    const world = own.whole ?? own;
    const { inventory, timeline } = world;
    const delegated = timeline.steps.filter(({ step }) => controllerOf(step));
    return [...Map.groupBy(delegated, ({ step }) => writtenStepKey(step)).values()].flatMap((executions) => {
      const execution = executions[0]!;
      const { id, step } = execution;
      if (!own.timeline.steps.includes(execution)) return [];
      const definition = controllerOf(step)!;
      const workloads = workloadsOfController(inventory, definition);
      const [workload] = workloads;
      // A command that a user's cluster has no controller for is an ordinary command.
      if (!workload && step.controller === undefined) return [];
      const earlier = timeline.steps.slice(0, timeline.steps.indexOf(execution));
      const nodes = executions.flatMap((one) => one.nodes);
      const lock = definition.lockOn?.(
        inventory,
        nodes,
        earlier.map((one) => one.step),
        instantOf(timeline.window?.start ?? '', timeline.window?.zone) ?? instantOf(world.today ?? '') ?? Number.NaN,
      );
      function stateOf(): (typeof STATES)[number] {
        if (workload && !workloads.some((one) => isRunningAt(world, one, execution, earlier))) return 'not-ready';
        if (!workload && provesAbsence(world, definition, earlier)) return 'absent';
        return lock ? 'locked' : 'running';
      }
      const name = workload ? qualifiedName(workload) : definition.name;
      const place = placeOf(step, 'action');
      const ofOthers = earlier.filter((one) => one.step.controller !== definition.name);
      const mayBeRepaired = ofOthers.some((one) => mayInstall(one) || MAY_REPAIR.has(one.action));
      return {
        values: { step: id, name, state: stateOf(), mayBeRepaired, lock: lock?.text ?? '' },
        place,
        places: { name: workload ? placeOf(workload) : place, lock: lock?.place ?? place },
        of: name,
        steps: [id],
      };
    });
  },
});
