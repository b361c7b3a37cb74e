import { restartsStaticPod } from '../../../engine/simulate/control-plane/background-restarts.js';
import { actionsWith } from '../../../model/actions.js';
import { isOfOnePod } from '../../../model/impacts/intervals.js';
import { kindHas } from '../../../model/impacts/kinds.js';
import type { Action, ActionStep, Step } from '../../../model/plan.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import {
  formatStepIds,
  type MitigationCandidate,
  type MitigationContext,
  type Proposer,
  propose,
  stepLabel,
  stepsCausing,
} from '../mitigation.js';
import { isBlamed, mapSteps, withGates, withRecoveryGates } from '../recovery.js';

/** Actions whose nodes or pods recover some time after they end. */
const COME_BACK = new Set<Action>([...actionsWith('hostReturns', 'restartsProcess'), 'drain']);

/** The outages that come from nodes being down together. */
const OVERLAPS: readonly ImpactKind[] = [
  'service-unreachable',
  'workload-below-budget',
  'workload-no-majority',
  'data-unavailable',
  'etcd-no-quorum',
  'api-unavailable',
  'dns-resolution',
  'pods-pending',
];

/** Checks the simulated steps, because a role or label may select a single node. */
const isSeveral = (step: ActionStep, { steps }: MitigationContext): boolean =>
  step.nodes !== undefined &&
  (step.batch ?? Number.POSITIVE_INFINITY) > 1 &&
  steps.some((entry) => entry.step.id === step.id && entry.nodeCount > 1);

function serialized(context: MitigationContext, causes: readonly ActionStep[], awaitsPods: boolean): MitigationCandidate[] {
  const changed: string[] = [];
  const isCause = (step: Step): boolean => (step.kind === 'action' ? causes.includes(step) : step.steps.some(isCause));
  const gated = (step: Step): Step => {
    const [recovered] = mapSteps([step], (inner) => (inner.kind === 'action' ? withRecoveryGates(context, inner) : inner));
    return withGates(recovered!, awaitsPods ? ['pods-ready'] : []);
  };
  const serialize = (step: Step): Step => {
    if (!isCause(step)) return step;
    if (step.kind === 'action') {
      const overlaps = step.async === true && !restartsStaticPod(step) && !step.gates.includes('node-ready') && context.steps.length > 1;
      if (!overlaps && !isSeveral(step, context)) return step;
      changed.push(step.id);
      return gated(isSeveral(step, context) ? { ...step, batch: 1 } : step);
    }
    if (step.kind === 'each' && step.batch > 1) {
      changed.push(stepLabel(step));
      return gated({ ...step, batch: 1 });
    }
    const blamed = step.steps.filter(isCause);
    if (step.kind !== 'parallel' || blamed.length < 2) return { ...step, steps: step.steps.map(serialize) };
    changed.push(...blamed.map(stepLabel));
    return { ...step, kind: 'sequence', steps: step.steps.map((branch) => (isCause(branch) ? gated(serialize(branch)) : branch)) };
  };
  const steps = context.plan.steps.map(serialize);
  if (changed.length === 0) return [];
  return propose(context, {
    change: `process one node at a time in ${formatStepIds(changed)}, and wait until it ${awaitsPods ? 'and its pods are' : 'is'} Ready`,
    kind: 'order',
    plan: { ...context.plan, steps },
    serializes: true,
  });
}

/** Serializes the steps, batches and parallel groups that stop several nodes, and waits for each node; if that matters, for its pods too. */
export const oneByOne: Proposer = (context) => {
  const impacts = context.impacts.filter((impact) => !impact.covered && !isOfOnePod(impact));
  const causes = stepsCausing({ ...context, impacts }, OVERLAPS, COME_BACK);
  const needsPods = impacts.some(({ kind }) => kindHas(kind, 'needsReadyPods'));
  return [...(needsPods ? serialized(context, causes, true) : []), ...serialized(context, causes, false)];
};

/** For the steps that rules report: waits until what they stop is back. */
export const awaitRecovery: Proposer = (context) => {
  if (!context.hazards?.length) return [];
  const changed: string[] = [];
  const steps = mapSteps(context.plan.steps, (step) => {
    const next = step.kind === 'action' && isBlamed(context, step) ? withRecoveryGates(context, step) : step;
    if (next !== step) changed.push(step.id);
    return next;
  });
  const change = `wait until the nodes have recovered after ${formatStepIds(changed)}`;
  return changed.length === 0 ? [] : propose(context, { change, kind: 'step', plan: { ...context.plan, steps } });
};
