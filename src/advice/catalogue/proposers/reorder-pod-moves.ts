import { actionsWith, hasTrait } from '../../../model/actions.js';
import type { Action, ParallelStep, Step } from '../../../model/plan.js';
import { formatStepIds, predicts, propose, type Proposer } from '../mitigation.js';

/** Moves pods before the first stop, while all watches are still current. */
export const movePodsFirst: Proposer = (situation) => {
  const { plan } = situation;
  const { steps } = plan;
  if (!predicts(situation, 'dns-resolution')) return [];
  const isMove = (step: Step): boolean => step.kind === 'action' && hasTrait(step.action, 'targetsPods');
  const firstStop = steps.findIndex((step) => !isMove(step));
  const later = steps.filter((step, index) => isMove(step) && index > firstStop);
  if (firstStop < 0 || later.length === 0) return [];
  return propose(situation, {
    change: `run ${formatStepIds(later.map((step) => step.id))} before ${steps[firstStop]!.id}`,
    kind: 'order',
    plan: { ...plan, steps: [...steps.slice(0, firstStop), ...later, ...steps.slice(firstStop).filter((step) => !isMove(step))] },
  });
};

const MOVES = new Set<Action>([...actionsWith('targetsPods'), 'rollout']);
const isMoving = (step: Step): boolean => step.kind === 'action' && MOVES.has(step.action);

/** Takes pod moves out of parallel groups, and runs them first. */
export const movePodsSeparately: Proposer = (situation) => {
  const { plan } = situation;
  if (!predicts(situation, 'dns-resolution')) return [];
  const mixed = plan.steps.filter(
    (step): step is ParallelStep => step.kind === 'parallel' && step.steps.some(isMoving) && !step.steps.every(isMoving),
  );
  if (mixed.length === 0) return [];
  const moved = mixed.flatMap(({ steps }) => steps.filter(isMoving));
  const steps = plan.steps.flatMap((step): readonly Step[] =>
    step.kind === 'parallel' && mixed.includes(step)
      ? [...step.steps.filter(isMoving), { ...step, steps: step.steps.filter((one) => !isMoving(one)) }]
      : [step],
  );
  const change = `run ${formatStepIds(moved.map(({ id }) => id))} before the parallel steps`;
  return propose(situation, { change, kind: 'order', plan: { ...plan, steps } });
};
