/** What a toleration must allow for an outage. */
import { hasTrait } from '../../model/actions.js';
import { memoize } from '../../model/memoize.js';
import type { ActionStep } from '../../model/plan.js';
import type { Timeline, TimelineStep, Impact } from '../../model/timeline.js';
import { type Allowance, UNTIL_NODE_RETURNS } from '../../model/toleration.js';
import { folderOf } from '../../source/paths.js';

/** Whether the plan ends with a node drained, so that what waits for that node ends only with a later uncordon. */
export const endsDrained = memoize(
  ({ steps }: Timeline): boolean =>
    steps.findLastIndex(({ action }) => action === 'drain') > steps.findLastIndex(({ action }) => action === 'uncordon'),
);

export const ANY_DOWNTIME: Allowance = { downtime: 'any' };

/** `drainable` and `--run` judge only the next step, and their plans have no file. A whole plan must bring its nodes back itself. */
const awaitsUncordon = memoize((timeline: Timeline): boolean => {
  const losesNode = timeline.steps.some(({ action }) => action === 'shutdown' || hasTrait(action, 'discardsHost'));
  return timeline.planFile.endsWith('>') && endsDrained(timeline) && !losesNode;
});

const stopsWorkload = ({ action, replicas, affects }: ActionStep): boolean =>
  action === 'scale' ? !replicas : action !== 'surge' && Boolean(affects?.workloads?.length);

/** The steps that take a node away. In a plan that also stops a workload itself, an outage need not end with its node. */
const nodeSteps = memoize(({ steps }: Timeline): readonly TimelineStep[] =>
  steps.some(({ step }) => stopsWorkload(step)) ? [] : steps.filter(({ action }) => action === 'drain' || hasTrait(action, 'stopsHost')),
);

const placesOfNodeSteps = memoize((timeline: Timeline) => new Set(nodeSteps(timeline).map(({ step }) => step.at.file + step.at.pointer)));

export const takesNodeAway = (stepId: string, timeline: Timeline): boolean => nodeSteps(timeline).some(({ id }) => id === stepId);

/** Whether the absence of a node causes an impact. A stale watch outlasts the node that caused it. */
export function isCausedByNode({ kind, class: key, cause }: Impact, timeline: Timeline): boolean {
  if (kind === 'irreversible-loss' || 'kubeProxyBackend' in key || 'kubeletBackend' in key) return false;
  const places = placesOfNodeSteps(timeline);
  return cause.some(({ place: { file, pointer } }) => places.has(file + pointer) || places.has(file + folderOf(pointer)));
}

/** The toleration for an outage of this length, in whole seconds so that it can be printed. */
export function allowanceFor(lasts: number | null, isOfNode: boolean, timeline: Timeline): Allowance {
  if (lasts !== null) return { downtime: Math.ceil(lasts / 1000) * 1000, ...(isOfNode && { isOfNode }) };
  return isOfNode && awaitsUncordon(timeline) ? { downtime: UNTIL_NODE_RETURNS } : ANY_DOWNTIME;
}
