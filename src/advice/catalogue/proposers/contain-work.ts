/** Limits unknown work on a host to one drained node at a time. */
import { type Action, type ActionStep, actionsOf, type Step } from '../../../model/plan.js';
import { haveSameNodes, isWaiting, mapSequences, pausedAndChecked } from '../fresh-checks.js';
import { DRAIN_FLAGS, formatStepIds, insertedStep, type MitigationContext, propose, type Proposer } from '../mitigation.js';
import { recoveryGatesOf, withRecoveryGates } from '../recovery.js';
import { DELETES_DATA, isDrainedBefore, isUncordonedAfter } from './drain-first.js';

const HOST_WORK: ReadonlySet<Action> = new Set<Action>(['run', 'restart', 'configure', 'upgrade', 'reboot']);

const isHostWork = (step: Step): step is ActionStep => step.kind === 'action' && HOST_WORK.has(step.action);

const isDrain = (step: Step): step is ActionStep => step.kind === 'action' && step.action === 'drain';

function continuesWork(first: ActionStep, step: Step): boolean {
  if (step.kind !== 'action') return false;
  const isOnHost = HOST_WORK.has(step.action) || step.action === 'drain';
  return isOnHost ? haveSameNodes(first, step) : isWaiting(step);
}

/** Splits a sequence so that consecutive work on the same nodes, with its waits and drains, is one part. */
function visitsOf(sequence: readonly Step[]): Step[][] {
  const visits: Step[][] = [];
  for (const step of sequence) {
    const first = visits.at(-1)?.[0];
    const continues = first && isHostWork(first) && continuesWork(first, step);
    if (continues) visits.at(-1)!.push(step);
    else visits.push([step]);
  }
  return visits;
}

function withReadyCheck(context: MitigationContext, visit: readonly Step[]): Step[] {
  const last = visit.findLast(isHostWork)!;
  const index = visit.indexOf(last);
  if (last.action === 'reboot') return visit.with(index, withRecoveryGates(context, last));
  return visit.toSpliced(index, 1, ...pausedAndChecked(last, recoveryGatesOf(context, last), visit.slice(index + 1)));
}

function withDrain(context: MitigationContext, visit: readonly Step[], work: ActionStep): Step[] {
  const late = visit.find(isDrain);
  if (late) return [late, ...visit.filter((step) => step !== late)];
  const nodes = work.nodes && { nodes: work.nodes };
  const drain = insertedStep(visit[0]!, { id: `drain-before-${work.id}`, action: 'drain', ...nodes, flags: DRAIN_FLAGS });
  const uncordon = insertedStep(visit.findLast(isHostWork)!, { id: `uncordon-after-${work.id}`, action: 'uncordon', ...nodes });
  return [drain, ...visit, ...(isUncordonedAfter(context, work) ? [] : [uncordon])];
}

/** Drains the node before work that is not simulated, and checks afterwards that it is still Ready. */
export const containWork: Proposer = (context) => {
  const isOnOneNode = (step: ActionStep): boolean =>
    step.batch === undefined && context.steps.every((entry) => entry.step.id !== step.id || entry.nodeCount === 1);
  const doubted = new Set(context.hazards?.flatMap(({ doubt }) => doubt?.hostWork ?? []));
  const unknown = actionsOf(context.plan.steps)
    .filter((step) => doubted.has(step.id) && isHostWork(step))
    .filter((step) => isDrainedBefore(context, step) || isOnOneNode(step));
  if (unknown.length === 0) return [];
  const contained = (visit: readonly Step[]): readonly Step[] => {
    const work = unknown.find((step) => visit.includes(step));
    if (!work) return visit;
    const checked = withReadyCheck(context, visit);
    return isDrainedBefore(context, work) ? checked : withDrain(context, checked, work);
  };
  const steps = mapSequences(context.plan.steps, (sequence) => visitsOf(sequence).flatMap(contained));
  const plan = { ...context.plan, steps };
  const ids = formatStepIds(unknown.map(({ id }) => id));
  if (unknown.every((step) => isDrainedBefore(context, step)))
    return propose(context, { change: `stop after ${ids} unless the node is still Ready`, kind: 'step', plan });
  const change = `drain each node before ${ids}, and stop afterwards unless it is still Ready`;
  return propose(context, { change, kind: 'step', plan, cost: DELETES_DATA });
};
