import { kindsWith } from '../../../model/impacts/kinds.js';
import { actionsOf, type Step } from '../../../model/plan.js';
import { isWaiting, mapSequences } from '../fresh-checks.js';
import { formatNames, predicts, propose, type Proposer } from '../mitigation.js';
import { awaitingRollout, startsRollout } from '../recovery.js';

const awaitsRollout = (step: Step): boolean => step.kind === 'action' && step.gates.includes('pods-ready') && step.until === undefined;

export const awaitRollout: Proposer = (context) => {
  const started = actionsOf(context.plan.steps).filter(startsRollout);
  if (started.length === 0 || !kindsWith('needsReadyPods').some((kind) => predicts(context, kind))) return [];
  const affected = new Set(context.impacts.map(({ target }) => target?.split('/').at(-1)));
  const suspects = started.filter(({ workload }) => affected.has(workload!.split('/').at(-1)));
  const changed: string[] = [];
  const steps = mapSequences(context.plan.steps, (sequence) =>
    sequence.flatMap((step, index) => {
      if (step.kind !== 'action' || !startsRollout(step) || (suspects.length > 0 && !suspects.includes(step))) return step;
      const next = sequence.findIndex((later, position) => position > index && !isWaiting(later));
      if (next < 0 || sequence.slice(index, next).some(awaitsRollout)) return step;
      changed.push(step.workload!);
      return awaitingRollout(step);
    }),
  );
  if (changed.length === 0) return [];
  const change = `wait for the new pods of ${formatNames(changed, 'workloads')} with kubectl rollout status`;
  return propose(context, { change, kind: 'step', plan: { ...context.plan, steps } });
};
