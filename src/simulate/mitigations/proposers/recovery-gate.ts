import { installationsOf } from '../../../kubernetes/addons/installations.js';
import { samePlace } from '../../../model/place.js';
import type { Action, Step } from '../../../model/plan.js';
import { formatStepIds, HOST_STOPPING_ACTIONS, type Proposer, stepsCausing } from '../mitigation.js';

const DISRUPTIVE: ReadonlySet<Action> = new Set<Action>([...HOST_STOPPING_ACTIONS, 'drain']);

/** Waits after each batch until the add-ons whose data becomes unavailable have recovered. */
export const recoveryGate: Proposer = (context) => {
  const { inventory, plan, impacts } = context;
  const causes = impacts.flatMap(({ kind, cause }) => (kind === 'data-unavailable' ? cause : []));
  if (causes.length === 0) return [];
  const affected = installationsOf(inventory).filter((installation) => causes.some(({ place }) => samePlace(place, installation.place)));
  const gates = affected.map(({ recovery }) => ({ command: recovery.command }));
  const blamed = stepsCausing(context, ['data-unavailable'], DISRUPTIVE);
  const isBlamed = (step: Step): boolean => (step.kind === 'action' ? blamed.includes(step) : step.steps.some(isBlamed));
  // A provider's rollout has no place for a gate.
  const gated = plan.steps.filter((step) => !step.unwritten && isBlamed(step) && !(step.kind === 'action' && step.action === 'drain'));
  if (gated.length === 0) return [];
  const steps = plan.steps.map((step) => (gated.includes(step) ? { ...step, gates: [...step.gates, ...gates] } : step));
  const names = [...new Set(affected.map(({ addon }) => addon))].join(' and ');
  const commands = gates.map(({ command }) => `\`${command}\``).join(' and ');
  const change = `add a gate on the recovery of ${names} after each batch of ${formatStepIds(gated.map(({ id }) => id))}: ${commands}`;
  return [{ change, kind: 'step', inventory, plan: { ...plan, steps } }];
};
