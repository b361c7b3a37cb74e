/** The ways in which a drain does not protect the step that it is meant for. */
import { distributionOn } from '../../../kubernetes/platforms/components.js';
import { parseVersion } from '../../../kubernetes/versions.js';
import { hasTrait } from '../../../model/actions.js';
import { declaresStop } from '../../../model/effects.js';
import { type Inventory, findNode, isControlPlane } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { samePlace } from '../../../model/place.js';
import type { ActionStep, Plan } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { notReadyDelay } from '../../simulate/nodes/eviction-policy.js';
import { nodeSetOf, stepsOnSameNodes, partsOf } from './targets.js';

const positionsIn = memoize((steps: readonly TimelineStep[]) => new Map(steps.map(({ id }, index) => [id, index])));

/** The steps after a drain on any of its nodes, in order, up to their next drain. */
function stepsAfter(drain: TimelineStep, steps: readonly TimelineStep[], inventory: Inventory): TimelineStep[] {
  const positionOf = ({ id }: TimelineStep): number => positionsIn(steps).get(id)!;
  const nodes = nodeSetOf(drain, inventory);
  const later = stepsOnSameNodes(steps, drain, inventory)
    .filter((other) => positionOf(other) > positionOf(drain) && partsOf(other, inventory).some((part) => nodes.hasSome(part)))
    .sort((a, b) => positionOf(a) - positionOf(b));
  const next = later.findIndex(({ action }) => action === 'drain');
  return next < 0 ? later : later.slice(0, next);
}

/** Whether a step stops all pods of its nodes. */
export const stopsPods = ({ step }: Pick<TimelineStep, 'step'>): boolean =>
  !step.fault &&
  (hasTrait(step.action, 'stopsHost') || step.stopsContainers === true || (declaresStop(step) && !step.affects?.components?.length));

/** The service of a distribution, such as k3s, contains the kubelet. An upgrade without a component is of all that a node runs. */
export const upgradesKubelet = ({ action, component }: ActionStep): boolean =>
  action === 'upgrade' && (component === undefined || component === 'kubelet' || distributionOn(component) !== undefined);

/** A patch of the kubelet leaves pods running, but a new minor version requires a drain (https://kubernetes.io/releases/version-skew-policy/). */
function needsEmptyNode(execution: TimelineStep, inventory: Inventory): boolean {
  if (stopsPods(execution)) return true;
  if (!upgradesKubelet(execution.step)) return false;
  const { to = '' } = execution.step;
  const versions = execution.parts.map(({ entry }) => findNode(inventory, entry)?.kubeletVersion ?? inventory.kubernetesVersion ?? '');
  return versions.some((version) => parseVersion(version)?.minor !== parseVersion(to)?.minor);
}

/** Without a timeout, no budget can fail a drain. A control-plane node takes no workloads unless the input shows some there. */
export function hasNothingToFailOn(
  { step, nodes, nodeCount }: Pick<TimelineStep, 'step' | 'nodes' | 'nodeCount'>,
  inventory: Inventory,
): boolean {
  const isServer = (name: string): boolean => [findNode(inventory, name)].some((node) => node && isControlPlane(node));
  if (step.flags?.['timeout'] !== undefined || nodes.length < nodeCount || !nodes.every(isServer)) return false;
  if (inventory.nodes.every(isControlPlane)) return false;
  const groups = [...inventory.workloads.filter(({ kind }) => kind !== 'DaemonSet'), ...(inventory.dns ? [inventory.dns] : [])];
  return groups.every(({ pods }) => pods?.every(({ node }) => node !== undefined && !nodes.includes(node)));
}

/** The step that relies on a drain, and runs even if the drain fails. The policy of a platform is not up to the plan. */
export function runsDespiteFailure(drain: TimelineStep, steps: readonly TimelineStep[], inventory: Inventory): TimelineStep | undefined {
  const { onFailure, repeats, unwritten, pool, controller } = drain.step;
  // A controller drains while the plan goes on.
  if (controller !== undefined && repeats && !pool)
    return stepsAfter(drain, steps, inventory).find((one) => one.from < drain.to && needsEmptyNode(one, inventory));
  if (onFailure !== 'continue' || repeats || unwritten || pool || hasNothingToFailOn(drain, inventory)) return undefined;
  return stepsAfter(drain, steps, inventory).find((one) => needsEmptyNode(one, inventory));
}

/** The simulation gives a prompt no time, but a person decides how long it lasts. */
const precedesPrompt = ({ at }: ActionStep, { outline }: Plan): boolean =>
  outline?.omitted.some(({ kind, after }) => kind === 'wait' && after && samePlace(after, at)) === true;

/** An uncordon after which the scheduler can use a drained node that is about to stop, or that has stopped and is still Ready. */
export function earlyUncordon(
  drain: TimelineStep,
  steps: readonly TimelineStep[],
  inventory: Inventory,
  plan: Plan,
): TimelineStep | undefined {
  const later = stepsAfter(drain, steps, inventory);
  const stops = later.some(stopsPods) ? later.filter(stopsPods) : later.filter((one) => needsEmptyNode(one, inventory));
  return later.find((uncordon, index) => {
    if (uncordon.action !== 'uncordon' || uncordon.step.unwritten) return false;
    const stop = stops.find((one) => partsOf(one, inventory).some((part) => nodeSetOf(uncordon, inventory).hasSome(part)));
    if (!stop) return false;
    const isNoticed = uncordon.from >= Math.min(stop.to, stop.from + notReadyDelay(inventory));
    return later.indexOf(stop) > index || !(isNoticed || precedesPrompt(stop.step, plan));
  });
}
