/** Proposes gates that make the next step wait. */
import { installationsOf } from '../../../kubernetes/addons/installations.js';
import { actionsWith } from '../../../model/actions.js';
import { conditionOf } from '../../../model/gate-words.js';
import { isOfOnePod } from '../../../model/impacts/intervals.js';
import { kindsWith } from '../../../model/impacts/kinds.js';
import { samePlace } from '../../../model/place.js';
import { type Action, ACTIONS, actionsOf, everyStep, type GATES, type Step } from '../../../model/plan.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import {
  formatStepIds,
  HOST_STOPPING_ACTIONS,
  type MitigationCandidate,
  type MitigationContext,
  predicts,
  propose,
  type Proposer,
  rewriteSteps,
  stepLabel,
  stepsCausing,
  stepsCausingStaleWatches,
  stepsWithSuccessor,
} from '../mitigation.js';
import { DISRUPTIVE, mapSteps, RETURNING, touchesControlPlane, withGate } from '../recovery.js';

/** Adds a gate to the suitable steps that cause one of these outages, unless nothing follows them. */
function gate(
  context: MitigationContext,
  name: (typeof GATES)[number],
  prevents: readonly ImpactKind[],
  suits: (step: Step) => boolean,
): MitigationCandidate[] {
  const impacts = context.impacts.filter((impact) => !isOfOnePod(impact));
  const causes = stepsCausing({ ...context, impacts }, prevents, new Set(ACTIONS));
  const followed = new Set(stepsWithSuccessor(causes, context).map(({ id }) => id));
  const changed: Step[] = [];
  const steps = mapSteps(context.plan.steps, (step) => {
    // `oneByOne` handles a command that returns at once.
    const overlaps = step.kind === 'action' && step.async && RETURNING.has(step.action) && !step.gates.includes('node-ready');
    const isWanted = !step.unwritten && !overlaps && actionsOf([step]).some(({ id }) => followed.has(id)) && suits(step);
    const next = isWanted ? withGate(context, step, name) : step;
    if (next !== step) changed.push(step);
    return next;
  });
  if (changed.length === 0) return [];
  const where = `${changed.every(({ kind }) => kind === 'each') ? 'each batch of ' : ''}${formatStepIds(changed.map(stepLabel))}`;
  const wait = context.plan.outline ? `wait until ${conditionOf(name)}` : `add gate: ${name}`;
  return propose(context, { change: `${wait} after ${where}`, kind: 'step', plan: { ...context.plan, steps } });
}

const RETURNS = actionsWith('hostReturns');

/** An etcd member must be back in the quorum before the next one stops. */
export const etcdGate: Proposer = (context) =>
  gate(context, 'etcd-healthy', ['etcd-no-quorum'], (step) => step.kind === 'action' && RETURNS.has(step.action));

/** An API server must serve, and its load balancer must know that, before the next one stops. */
export const apiServerGates: Proposer = (context) => {
  if (etcdGate(context).length > 0) return [];
  const restartsServer = (step: Step): boolean =>
    step.kind === 'action' && RETURNING.has(step.action) && touchesControlPlane(context, step);
  const impacts = context.impacts.filter(({ worst }) => worst.fraction === 1);
  return (['apiserver-ready', 'lb-member-up'] as const)
    .filter((name) => name === 'apiserver-ready' || context.inventory.loadBalancers.length > 0)
    .flatMap((name) => gate({ ...context, impacts }, name, ['api-unavailable'], restartsServer));
};

/** Waits for the pods of each batch, because a workload that tolerates losing one batch may not tolerate two. */
export const podsGate: Proposer = (context) => {
  // In a loop, pods may be unable to start before its last step uncordons the node.
  const inLoop = new Set<Step>(actionsOf(everyStep(context.plan.steps).filter(({ kind }) => kind === 'each')));
  const movesPods = (step: Step): boolean =>
    step.kind === 'each' || (step.kind === 'action' && DISRUPTIVE.has(step.action) && !inLoop.has(step));
  // Ready pods are of no use to a node that receives no endpoint updates.
  const impacts = context.impacts.filter((impact) => impact.class['kubeProxyBackend'] === undefined);
  return gate({ ...context, impacts }, 'pods-ready', kindsWith('needsReadyPods'), movesPods);
};

/** An obvious gate that does not help: current endpoints in the API say nothing about the rules on the nodes. */
export const endpointsGate: Proposer = (situation) => {
  const steps = stepsWithSuccessor(stepsCausingStaleWatches(situation), situation);
  if (steps.length === 0 || !predicts(situation, 'dns-resolution')) return [];
  const plan = {
    ...situation.plan,
    steps: rewriteSteps(situation.plan.steps, (step) => [{ ...step, gates: [...new Set([...step.gates, 'endpoints-in-api' as const])] }]),
  };
  return propose(situation, { change: 'waiting after every step until the Endpoints in the API are up to date', kind: 'step', plan });
};

const NEEDS_RECOVERY: ReadonlySet<Action> = new Set<Action>([...HOST_STOPPING_ACTIONS, 'drain']);

/** Waits after each batch until the add-ons whose data becomes unavailable have recovered. */
export const recoveryGate: Proposer = (context) => {
  const { inventory, plan, impacts } = context;
  const causes = impacts.flatMap(({ kind, cause }) => (kind === 'data-unavailable' ? cause : []));
  if (causes.length === 0) return [];
  const affected = installationsOf(inventory).filter((installation) => causes.some(({ place }) => samePlace(place, installation.place)));
  const gates = affected.map(({ recovery }) => ({ command: recovery.command }));
  const blamed = stepsCausing(context, ['data-unavailable'], NEEDS_RECOVERY);
  const isBlamed = (step: Step): boolean => (step.kind === 'action' ? blamed.includes(step) : step.steps.some(isBlamed));
  // A provider's rollout has no place for a gate.
  const gated = plan.steps.filter((step) => !step.unwritten && isBlamed(step) && !(step.kind === 'action' && step.action === 'drain'));
  if (gated.length === 0) return [];
  const steps = plan.steps.map((step) => (gated.includes(step) ? { ...step, gates: [...step.gates, ...gates] } : step));
  const names = [...new Set(affected.map(({ addon }) => addon))].join(' and ');
  const commands = gates.map(({ command }) => `\`${command}\``).join(' and ');
  const change = `${plan.outline ? 'wait for' : 'add a gate on'} the recovery of ${names} after each batch of ${formatStepIds(gated.map(({ id }) => id))}: ${commands}`;
  return [{ change, kind: 'step', inventory, plan: { ...plan, steps } }];
};
