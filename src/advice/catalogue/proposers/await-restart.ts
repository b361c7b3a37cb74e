import { restartsStaticPod } from '../../../engine/simulate/control-plane/background-restarts.js';
import { describeDuration } from '../../../model/duration.js';
import { type ActionStep, actionsOf, type Gate } from '../../../model/plan.js';
import { mapSequences, PAUSE, pausedAndChecked } from '../fresh-checks.js';
import { formatStepIds, propose, type Proposer } from '../mitigation.js';
import { isBlamed } from '../recovery.js';

const CHECKS: ReadonlyMap<string | undefined, Gate> = new Map<string, Gate>([
  ['kube-apiserver', 'apiserver-ready'],
  ['etcd', 'etcd-healthy'],
]);

const checksOf = ({ component, affects }: ActionStep): Gate[] =>
  (affects?.components ?? [component]).flatMap((name) => CHECKS.get(name) ?? []);

/** After a command that only triggers a restart, a check can still pass on the old process, so a pause comes first. */
export const awaitRestart: Proposer = (context) => {
  // An outage names the step that stops a component, which need not be the one that starts it.
  const hasOutage = actionsOf(context.plan.steps).some((step) => checksOf(step).length > 0 && isBlamed(context, step));
  if (!hasOutage) return [];
  const changed: string[] = [];
  const steps = mapSequences(context.plan.steps, (sequence) =>
    sequence.flatMap((step, index) => {
      if (step.kind !== 'action' || !step.async || !restartsStaticPod(step)) return step;
      const awaited = pausedAndChecked(step, checksOf(step), sequence.slice(index + 1));
      if (awaited.some((one) => one !== step)) changed.push(step.id);
      return awaited;
    }),
  );
  if (changed.length === 0) return [];
  const change = `after ${formatStepIds(changed)}, wait ${describeDuration(PAUSE)} and then until the static Pod is healthy`;
  return propose(context, { change, kind: 'step', plan: { ...context.plan, steps } });
};
