/** Finds the steps that cause problems, and makes a plan wait for them. */
import { actionsWith } from '../../model/actions.js';
import { isOfOnePod } from '../../model/impacts/intervals.js';
import { findNode, isControlPlane } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { ACTIONS, type ActionStep, actionsOf, type Gate, type Step } from '../../model/plan.js';
import { IMPACT_KINDS } from '../../model/impacts/kinds.js';
import { insertedStep, type MitigationContext, stepsCausing } from './mitigation.js';

export const DISRUPTIVE = actionsWith('stopsHost', 'restartsProcess', 'evictsPods', 'targetsWorkload', 'targetsEtcd');
export const RETURNING = actionsWith('hostReturns', 'restartsProcess');

/** No timing or batch size avoids the downtime of a workload's only pod. */
const blamedIds = memoize((context: MitigationContext): ReadonlySet<string> => {
  const impacts = context.impacts.filter((impact) => !isOfOnePod(impact));
  const causes = stepsCausing({ ...context, impacts }, IMPACT_KINDS, new Set(ACTIONS));
  const named = (context.hazards ?? []).flatMap(({ steps = [] }) => steps).map((id) => id.replace(/(#\d+)+$/, ''));
  return new Set([...causes.map(({ id }) => id), ...named]);
});

/** Whether a step, or one inside it, causes a problem that other timing or batches could avoid. */
export const isBlamed = (context: MitigationContext, step: Step): boolean =>
  blamedIds(context).has(step.id) || (step.kind !== 'action' && step.steps.some((inner) => isBlamed(context, inner)));

/** Applies `change` to every step, the inner ones first. Unchanged steps keep their identity. */
export function mapSteps(steps: readonly Step[], change: (step: Step) => Step): readonly Step[] {
  const mapped = steps.map((step) => {
    if (step.kind === 'action') return change(step);
    const inner = mapSteps(step.steps, change);
    return change(inner === step.steps ? step : { ...step, steps: inner });
  });
  return mapped.every((step, index) => step === steps[index]) ? steps : mapped;
}

export function withGates<S extends Step>(step: S, gates: readonly Gate[]): S {
  const missing = gates.filter((gate) => !step.gates.includes(gate));
  return missing.length === 0 ? step : { ...step, gates: [...step.gates, ...missing] };
}

export function touchesControlPlane({ inventory, steps }: MitigationContext, step: Step): boolean {
  const ids = new Set(actionsOf([step]).map(({ id }) => id));
  const reached = steps.flatMap((entry) => (ids.has(entry.step.id) ? entry.parts : [])).map(({ entry }) => entry);
  // The timeline lacks the steps after one that never ends.
  const named = actionsOf([step]).flatMap((action) => action.nodes?.names ?? []);
  const nodes = [...reached, ...named].map((name) => findNode(inventory, name));
  return nodes.some((node) => node !== undefined && isControlPlane(node));
}

/** What shows that the nodes of a step work again. */
export const recoveryGatesOf = (context: MitigationContext, step: ActionStep): Gate[] =>
  touchesControlPlane(context, step) ? ['node-ready', 'etcd-healthy'] : ['node-ready'];

/** A Node is still Ready right after a reboot command returns, so the wait for its new boot ID comes first. */
export function awaitingReboot(step: ActionStep): ActionStep {
  if (step.action !== 'reboot' || !(step.async || step.unawaited)) return step;
  const gates = step.gates.includes('node-rebooted') ? step.gates : ['node-rebooted' as const, ...step.gates];
  return withGates({ ...step, gates }, ['node-ready']);
}

/** Puts steps around an action. If the action has batches, that takes a loop. */
export function inLoopOfItsOwn(step: ActionStep, around: (own: ActionStep) => Step[]): Step[] {
  const { nodes, batch, ...rest } = step;
  if (nodes === undefined || batch === undefined) return around(step);
  return [{ kind: 'each', id: `drained-${step.id}`, at: step.at, gates: [], nodes, batch, steps: around(rest) }];
}

/** Makes the plan wait until what a step stops is back. */
export function withRecoveryGates(context: MitigationContext, step: ActionStep): ActionStep {
  if (!(RETURNING.has(step.action) || step.action === 'start') || step.operation === 'stop' || step.unwritten) return step;
  return withGates(awaitingReboot(step), recoveryGatesOf(context, step));
}

/** Adds a gate. After a command that returns at once, it could pass before the host goes down, so the recovery is awaited first. */
export const withGate = (context: MitigationContext, step: Step, gate: Gate): Step =>
  step.gates.includes(gate) ? step : withGates(step.kind === 'action' && step.async ? withRecoveryGates(context, step) : step, [gate]);

export const startsRollout = ({ async, workload, replicas }: ActionStep): boolean =>
  async === true && workload !== undefined && replicas !== 0;

/** kubectl returns before the new pods are Ready, and the old pods satisfy `kubectl wait`. Only `kubectl rollout status` waits. */
export const awaitingRollout = (step: ActionStep): Step[] => [
  step,
  insertedStep(step, { id: `await-${step.id}`, action: 'gate', gates: ['pods-ready'], pods: [step.workload!] }),
];
