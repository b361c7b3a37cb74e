import { hasTrait } from '../../../model/actions.js';
import { distributionOn, isDocker, isRuntime } from '../../../kubernetes/platforms/components.js';
import type { ActionStep } from '../../../model/plan.js';
import { DEFAULT_ACTION_DURATIONS } from '../engine/timing.js';

/** Whether a step restarts kubelets, which briefly removes their pods from Services. */
export const restartsKubelets = ({ action, component, operation }: ActionStep): boolean =>
  hasTrait(action, 'restartsProcess') && operation !== 'stop' && (component === 'kubelet' || distributionOn(component) !== undefined);

/** Whether a step disrupts nodes or their pods. That includes stopping a kubelet or runtime long enough for the node to become NotReady. */
export const disruptsNodesOrPods = ({ action, component, operation, duration, affects }: ActionStep): boolean =>
  affects?.nodes !== undefined ||
  hasTrait(action, 'affectsNodePods') ||
  (hasTrait(action, 'restartsProcess') && isDocker(component)) ||
  (action === 'restart' &&
    (component === 'kubelet' || isRuntime(component) || distributionOn(component) !== undefined) &&
    (operation === 'stop' || (duration !== undefined && duration.most > DEFAULT_ACTION_DURATIONS.restart.most)));
