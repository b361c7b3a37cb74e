/** What a run leaves if it stops before its last step. */
import type { EarlyEnd } from '../../../../model/deadline.js';
import { isControlPlane, namesOfNode } from '../../../../model/inventory.js';
import { list } from '../../../../model/list.js';
import { memoize } from '../../../../model/memoize.js';
import type { Timeline, TimelineStep } from '../../../../model/timeline.js';
import { omit } from '../../../../model/values.js';
import type { World } from '../../relation.js';
import { nodesOf } from '../targets.js';
import { upgradedComponents } from '../upgrades.js';
import { leftoversOf } from './compare.js';
import { groupsOf, type Leftover, type LeftoverGroup, stateOf } from './leftover.js';

/** The API servers that have a new version, if others do not. */
function halfUpgraded({ inventory }: World, steps: readonly TimelineStep[]): Leftover[] {
  const servers = inventory.nodes.filter(isControlPlane).flatMap(namesOfNode);
  const upgrades = steps.filter((one) => one.action === 'upgrade' && upgradedComponents(one, inventory).includes('kube-apiserver'));
  const places = servers.filter((name) => upgrades.some((one) => nodesOf(one, inventory).includes(name)));
  if (places.length === 0 || places.length === servers.length) return [];
  return [{ kind: 'half-upgraded', execution: upgrades.at(-1)!, subject: 'the control plane', places, loss: 'consistency' }];
}

/** What a handler does is not simulated, so nothing is claimed about the nodes of the failed step, nor about a loss. */
function withoutRestored(leftover: Leftover, restored: readonly string[] | undefined): Leftover[] {
  if (!restored || leftover.kind === 'half-upgraded') return [leftover];
  const places = leftover.places.filter((name) => !restored.includes(name));
  return places.length === 0 ? [] : [{ ...leftover, places, loss: undefined }];
}

const leftoversAt = memoize((world: World) =>
  memoize(({ steps, restored }: EarlyEnd): LeftoverGroup[] => {
    const stopped: World = { ...world, timeline: { ...omit(world.timeline, ['stuck']), steps } };
    const all = [...leftoversOf(stopped), ...halfUpgraded(world, steps)];
    return groupsOf(all.flatMap((leftover) => withoutRestored(leftover, restored)));
  }),
);

/** The comparison of the end with the start, for a run that stops there. */
export const leftAt = (world: World, end: EarlyEnd): readonly LeftoverGroup[] => leftoversAt(world.whole ?? world)(end);

const cordonedAt = (world: World, end: EarlyEnd): string[] =>
  leftAt(world, end)
    .flatMap(({ last, hosts }) => (last.kind === 'cordoned' ? hosts : []))
    .toSorted();

/** The timeline, with the nodes that each stop leaves cordoned. */
export function withCordonedNodes(world: World): Timeline {
  const earlyEnds = world.timeline.earlyEnds?.map((end) => ({ ...end, cordoned: cordonedAt(world, end) }));
  return earlyEnds ? { ...world.timeline, earlyEnds } : world.timeline;
}

/** The object of "leaves". Empty if the run leaves nothing out of service. */
export const describeLeft = (world: World, end: EarlyEnd): string => list(leftAt(world, end).map(stateOf));

/** The stops at the steps of this phase of the plan. */
export const earlyEndsIn = ({ timeline, whole }: World): readonly EarlyEnd[] => {
  const { earlyEnds = [], steps } = timeline;
  const isIn = (some: readonly TimelineStep[], end: EarlyEnd): boolean => some.some(({ step }) => step.id === end.step);
  // The likely run may never reach the step. Its stop then belongs to the first phase.
  const isFirstPhase = steps[0] === (whole?.timeline ?? timeline).steps[0];
  return earlyEnds.filter((end) => isIn(steps, end) || (isFirstPhase && !isIn(whole?.timeline.steps ?? steps, end)));
};
