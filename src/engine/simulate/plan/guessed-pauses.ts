/** Steps that may return at once, and whose estimated duration could pass for a wait. */
import { hasTrait } from '../../../model/actions.js';
import type { Range } from '../../../model/duration.js';
import { declaresStop } from '../../../model/effects.js';
import type { ActionStep } from '../../../model/plan.js';
import { QUICK_COMMAND_DURATION } from '../engine/timing.js';

export function hasGuessedPause(step: ActionStep): boolean {
  const { action, component, duration, operation } = step;
  if (duration !== undefined || step.fault || declaresStop(step)) return false;
  // systemctl returns as soon as the process of the kubelet exists.
  if (hasTrait(action, 'restartsProcess')) return component === 'kubelet' && operation === undefined;
  return action === 'run' || action === 'apply' || action === 'backup';
}

export const hurried = ({ most }: Range): Range => ({ least: QUICK_COMMAND_DURATION.least, likely: QUICK_COMMAND_DURATION.least, most });
