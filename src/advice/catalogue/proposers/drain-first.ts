import { actionsWith } from '../../../model/actions.js';
import { type Action, type ActionStep, actionsOf, type Step } from '../../../model/plan.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import { kindHas } from '../../../model/impacts/kinds.js';
import { drainBefore, mayStopKubelet, uncordonAfter } from '../drains.js';
import { inLoopOfItsOwn, withRecoveryGates } from '../recovery.js';
import { isDnsDaemonSet } from './move-dns.js';
import {
  affectedNodes,
  DRAIN_FLAGS,
  formatStepIds,
  HOST_STOPPING_ACTIONS,
  insertedStep,
  type MitigationContext,
  propose,
  type Proposer,
  replaceSteps,
  stepsCausing,
} from '../mitigation.js';
import { declaresStop } from '../../../model/effects.js';

/** A drain respects PodDisruptionBudgets, and removes pods from their Services before the node stops. */
export const drainFirst: Proposer = (situation) => {
  const stopping = (...kinds: readonly ImpactKind[]) => stepsCausing(situation, kinds, TAKES_DOWN).filter(stopsNodes);
  const blamed = stopping('pod-eviction', 'service-unreachable', 'workload-below-budget');
  const underDns = stopping('dns-resolution').filter((step) => hasDns(situation, step));
  const steps = actionsOf(situation.plan.steps).filter(
    (step) => (blamed.includes(step) || underDns.includes(step)) && !isDrainedBefore(situation, step),
  );
  if (steps.length === 0) return [];
  const plan = replaceSteps(situation.plan, steps, (step) => drained(situation, step));
  const waits = steps.some((step) => awaited(situation, step) !== step) ? ', and wait until each is Ready again' : '';
  return propose(situation, {
    change: `drain the nodes before ${formatStepIds(steps.map(({ id }) => id))}${waits}`,
    kind: 'step',
    plan: { ...plan, steps: drainedWhileKubeletRuns(plan.steps, new Set(actionsOf(situation.plan.steps))) },
    cost: DELETES_DATA,
  });
};

/** The cost of an inserted drain. */
export const DELETES_DATA = 'deletes emptyDir data';

/** A node whose reboot command returns at once must not be uncordoned before it is back. */
const awaited = (context: MitigationContext, step: ActionStep): ActionStep => (step.async ? withRecoveryGates(context, step) : step);

const stopsNodeComponent = (step: Step | undefined): boolean => step?.kind === 'action' && mayStopKubelet(step);

/** An inserted drain goes before a step that may stop the kubelet. */
function drainedWhileKubeletRuns(steps: readonly Step[], written: ReadonlySet<Step>): readonly Step[] {
  const sorted = steps.map((step) => (step.kind === 'action' ? step : { ...step, steps: drainedWhileKubeletRuns(step.steps, written) }));
  for (const [index, step] of sorted.entries())
    if (step.kind === 'action' && step.action === 'drain' && !written.has(step) && stopsNodeComponent(sorted[index - 1]))
      sorted.splice(index - 1, 2, step, sorted[index - 1]!);
  return sorted;
}

/** Some providers delete a node pool without regard to budgets. */
export const drainPoolFirst: Proposer = (context) => {
  const { plan, impacts } = context;
  const index = plan.steps.findIndex((step) => step.kind === 'action' && step.action === 'drain' && step.pool?.respectBudgets === false);
  const deletion = plan.steps[index];
  if (deletion?.kind !== 'action' || !deletion.nodes || !deletion.pool) return [];
  if (!impacts.some(({ kind, covered }) => !covered && kindHas(kind, 'needsReadyPods'))) return [];
  const { nodes, pool } = deletion;
  const inserted = [
    insertedStep(deletion, { id: `cordon-before-${pool.id}`, action: 'cordon', nodes }),
    insertedStep(deletion, { id: `drain-before-${pool.id}`, action: 'drain', nodes, flags: DRAIN_FLAGS, batch: 1, gates: ['pods-ready'] }),
  ];
  return propose(context, {
    change: `cordon the pool and drain its nodes one at a time before ${pool.id}`,
    kind: 'step',
    plan: { ...plan, steps: plan.steps.toSpliced(index, 0, ...inserted) },
    cost: DELETES_DATA,
  });
};

const TAKES_DOWN: ReadonlySet<Action> = new Set<Action>([...HOST_STOPPING_ACTIONS, 'run']);

/** A command stops nodes if it has a `mode`, and names nodes and no component. */
const stopsNodes = (step: ActionStep): boolean =>
  step.action !== 'run' || (declaresStop(step) && !step.affects?.components?.length && Boolean(step.affects?.nodes?.length));

/** Drains before the step, batch by batch, and uncordons afterwards if the nodes return. */
function drained(context: MitigationContext, step: ActionStep): Step[] {
  const back = step.action === 'reboot' || step.action === 'disconnect' || step.action === 'run';
  const isOpened = back && !isUncordonedAfter(context, step);
  return inLoopOfItsOwn(step, (own) => [drainBefore(own), awaited(context, own), ...(isOpened ? [uncordonAfter(own)] : [])]);
}

/** Whether a DNS pod is still on the step's nodes. */
function hasDns(situation: MitigationContext, step: ActionStep): boolean {
  const hosts = new Set(situation.inventory.dns?.pods?.map(({ node }) => node));
  return (
    !isDnsDaemonSet(situation.inventory) &&
    situation.steps.some((entry) => entry.step === step && affectedNodes(entry).some((node) => hosts.has(node))) &&
    !wasCleared(situation, step, MOVES, (node) => hosts.has(node))
  );
}

const DRAINS: ReadonlySet<Action> = new Set<Action>(['drain']);
const MOVES = actionsWith('evictsPods');

/** Whether an earlier step drains the nodes of this one. */
export const isDrainedBefore = (context: MitigationContext, step: ActionStep): boolean => wasCleared(context, step, DRAINS, () => true);

/** Whether the plan uncordons each batch of a step before it turns to other nodes. */
export function isUncordonedAfter({ steps }: MitigationContext, step: ActionStep): boolean {
  return steps.every((entry, index) => {
    if (entry.step.id !== step.id) return true;
    const batch = entry.nodes.join();
    const next = steps.slice(index).find(({ action, nodes }) => action === 'uncordon' || (nodes.length > 0 && nodes.join() !== batch));
    return next?.nodes.join() === batch;
  });
}

/** Whether an earlier step has already moved the pods off all relevant nodes of this one. */
function wasCleared(
  { steps }: MitigationContext,
  step: ActionStep,
  actions: ReadonlySet<Action>,
  matters: (node: string) => boolean,
): boolean {
  const isMoved = (node: string, until: number): boolean =>
    steps.some(({ action, from, nodes }) => actions.has(action) && from <= until && nodes.includes(node));
  return steps.some((entry) => {
    const nodes = entry.step.id === step.id ? affectedNodes(entry).filter(matters) : [];
    return nodes.length > 0 && nodes.every((node) => isMoved(node, entry.from));
  });
}
