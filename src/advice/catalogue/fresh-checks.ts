/** Checks that cannot pass on the state from before a step. */
import { hasTrait } from '../../model/actions.js';
import { exactDuration } from '../../model/duration.js';
import type { ActionStep, Gate, Step } from '../../model/plan.js';
import { insertedStep } from './mitigation.js';

/**
 * In milliseconds. It exceeds the 50s for which a Node stays Ready (kubernetes#126287), and the 20s in which a kubelet notices a changed
 * manifest (`fileCheckFrequency`).
 */
export const PAUSE = 60_000;

export const isWaiting = (step: Step): step is ActionStep => step.kind === 'action' && hasTrait(step.action, 'onlyWaits');

export const haveSameNodes = (a: ActionStep, b: ActionStep): boolean => JSON.stringify(a.nodes) === JSON.stringify(b.nodes);

/** Applies `change` to every list of steps that run in order, the inner ones first. */
export function mapSequences(steps: readonly Step[], change: (sequence: readonly Step[]) => readonly Step[]): readonly Step[] {
  const mapInner = (step: Step): Step => {
    if (step.kind === 'action' || step.unwritten) return step;
    return { ...step, steps: step.kind === 'parallel' ? step.steps.map(mapInner) : mapSequences(step.steps, change) };
  };
  return change(steps.map(mapInner));
}

/** The gates that hold the plan between a step and the next action. */
function laterGates(step: ActionStep, following: readonly Step[]): Gate[] {
  const gates: Gate[] = [];
  for (const next of following) {
    if (!isWaiting(next)) break;
    if (next.continueAfter === undefined && haveSameNodes(step, next)) gates.push(...next.gates);
  }
  return gates;
}

/** A wait for something to go down would never end after a pause. */
const mayAwaitStop = (gate: Gate): boolean => typeof gate === 'object' || gate === 'node-not-ready' || gate === 'host-down';

/** The step, a pause, and then its own gates and the wanted ones. A step has its gates before its wait, so they move to a new step. */
export function pausedAndChecked(step: ActionStep, wanted: readonly Gate[], following: readonly Step[]): Step[] {
  const { nodes, batch, ...inner } = step;
  if (nodes && batch !== undefined)
    return [{ kind: 'each', id: `checked-${step.id}`, at: step.at, gates: [], nodes, batch, steps: pausedAndChecked(inner, wanted, []) }];
  const later = laterGates(step, following);
  const missing = wanted.filter((gate) => !later.includes(gate));
  const check = (gates: readonly Gate[]): ActionStep[] =>
    gates.length === 0 ? [] : [insertedStep(step, { id: `check-after-${step.id}`, action: 'gate', gates, ...(nodes && { nodes }) })];
  if (step.wait && step.wait.least >= PAUSE) return [step, ...check(missing)];
  if (later.some(mayAwaitStop)) return [step];
  if (step.gates.some(mayAwaitStop)) return [{ ...step, wait: exactDuration(PAUSE) }, ...check(missing)];
  return [{ ...step, gates: [], wait: exactDuration(PAUSE) }, ...check([...new Set([...step.gates, ...missing])])];
}
