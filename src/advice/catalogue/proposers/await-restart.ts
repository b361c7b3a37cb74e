import { describeDuration } from '../../../model/duration.js';
import type { Action, Gate } from '../../../model/plan.js';
import { mapSequences, PAUSE, pausedAndChecked } from '../fresh-checks.js';
import { formatStepIds, propose, type Proposer } from '../mitigation.js';
import { isBlamed } from '../recovery.js';

const RESTARTS: ReadonlySet<Action> = new Set<Action>(['restart', 'configure', 'upgrade']);

const CHECKS: ReadonlyMap<string | undefined, Gate> = new Map<string, Gate>([
  ['kube-apiserver', 'apiserver-ready'],
  ['etcd', 'etcd-healthy'],
]);

/** After a command that only triggers a restart, a check can still pass on the old process, so a pause comes first. */
export const awaitRestart: Proposer = (context) => {
  const changed: string[] = [];
  const components = new Set<string>();
  const steps = mapSequences(context.plan.steps, (sequence) =>
    sequence.flatMap((step, index) => {
      if (step.kind !== 'action' || !step.async || !RESTARTS.has(step.action) || step.operation === 'stop') return step;
      const gate = CHECKS.get(step.component);
      const isCause = sequence.some((other) => other.kind === 'action' && other.component === step.component && isBlamed(context, other));
      if (!gate || !isCause) return step;
      const awaited = pausedAndChecked(step, [gate], sequence.slice(index + 1));
      if (awaited.every((one) => one === step)) return step;
      changed.push(step.id);
      components.add(step.component!);
      return awaited;
    }),
  );
  if (changed.length === 0) return [];
  const ready = `${[...components].join(' and ')} ${components.size === 1 ? 'is' : 'are'} ready`;
  const change = `after ${formatStepIds(changed)}, wait ${describeDuration(PAUSE)} and then until ${ready}`;
  return propose(context, { change, kind: 'step', plan: { ...context.plan, steps } });
};
