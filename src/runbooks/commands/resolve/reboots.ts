import { everyStep, type Plan, type Step } from '../../../model/plan.js';
import { rewriteActions } from './rewrite.js';

/** `sleep`, or `kubectl wait` for a node. */
function isWaitingCommand(step: Step | undefined): boolean {
  if (step?.kind !== 'action' || step.at.fields?.['action'] !== 'command') return false;
  return step.action === 'wait' || (step.action === 'gate' && (step.gates[0] === 'node-ready' || step.gates[0] === 'node-not-ready'));
}

/** A reboot command returns at once. If the next command waits, that is all the waiting that the plan does. */
export function withScriptedReboots(plan: Plan): Plan {
  const groups = everyStep(plan.steps).filter((step) => step.kind === 'each' || step.kind === 'sequence');
  const scripted = new Set([plan, ...groups].flatMap(({ steps }) => steps.filter((_, index) => isWaitingCommand(steps[index + 1]))));
  return rewriteActions(plan, (step) => {
    const { unawaited, ...rest } = step;
    // The next command does not run between the batches of a step.
    const hasBatches = step.batch !== undefined || step.maxUnavailable !== undefined;
    return unawaited && scripted.has(step) && !hasBatches ? [{ ...rest, async: true }] : undefined;
  });
}
