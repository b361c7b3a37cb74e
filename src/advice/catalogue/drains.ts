/** The steps that empty a node before some work, and that give it pods again afterwards. */
import { missingFlags } from '../../model/drain-flags.js';
import type { ActionStep } from '../../model/plan.js';
import type { Impact } from '../../model/timeline.js';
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

/** deleteEmptydirData replaces its former name. */
export function withDrainFlags(drain: ActionStep, added: Readonly<Record<string, unknown>>): ActionStep {
  const flags = { ...drain.flags, ...added };
  if (added.deleteEmptydirData === true) delete flags.deleteLocalData;
  return { ...drain, flags };
}

interface RequiredFlags {
  readonly flags: ReturnType<typeof missingFlags>;
  /** The same as fields of a step. */
  readonly added: Readonly<Record<string, true>>;
  /** All drains need them, because the next one would fail in the same way. */
  readonly lacksOne: (step: ActionStep) => boolean;
}

/** The flags for which kubectl asks when it refuses drains. Only the owner of a pod without a controller may give it up. */
export function requiredFlags(refusals: readonly Impact[]): RequiredFlags {
  const flags = missingFlags(refusals).filter(({ field }) => field !== undefined && field !== 'force');
  return {
    flags,
    added: Object.fromEntries(flags.map(({ field }) => [field, true])),
    lacksOne: ({ action, flags: own = {} }) =>
      action === 'drain' && flags.some(({ field, replaces }) => (replaces === undefined ? own[field!] !== true : own[replaces] === true)),
  };
}
