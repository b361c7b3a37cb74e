/** The steps that empty a node before some work, and that give it pods again afterwards. */
import type { ActionStep } from '../../model/plan.js';
import { DRAIN_FLAGS, insertedStep } from './mitigation.js';

/** Empty for the nodes of the enclosing loop. */
function targetOf({ nodes, affects }: ActionStep): Pick<ActionStep, 'nodes'> {
  const target = nodes ?? (affects?.nodes?.length ? { names: affects.nodes } : undefined);
  return target ? { nodes: target } : {};
}

export const drainBefore = (step: ActionStep, flags: ActionStep['flags'] = DRAIN_FLAGS): ActionStep =>
  insertedStep(step, { id: `drain-before-${step.id}`, action: 'drain', ...targetOf(step), flags, onFailure: 'stop' });

export const uncordonAfter = (step: ActionStep): ActionStep =>
  insertedStep(step, { id: `uncordon-after-${step.id}`, action: 'uncordon', ...targetOf(step) });

/** A command that stops kube-apiserver may stop the kubelet for that. No pod terminates afterwards, so a drain must come first. */
export const mayStopKubelet = ({ action, operation, component, affects }: ActionStep): boolean =>
  (action === 'restart' && operation === 'stop' && component === 'kubelet') ||
  (affects?.components ?? []).some((name) => name === 'kubelet' || name === 'kube-apiserver');
