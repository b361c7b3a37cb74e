/**
 * The controller of a workload, after a command has changed its template or its replicas and has returned. Other steps run meanwhile,
 * so it looks at the current pods after each change, as the real one does (kubernetes `pkg/controller/deployment/rolling.go`).
 */
import { memoize } from '../../../model/memoize.js';
import type { ActionStep } from '../../../model/plan.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { World } from '../engine/world.js';
import { type DisruptionReason, type PodSet, reasonFromStep, type RunningPod } from '../workload/pod-set.js';
import { hasStableIdentity } from '../workload/pods.js';
import { paceOf, rolledPods } from './rollout-pace.js';
import { surplusPods } from './scale-down.js';

interface Controller {
  readonly world: World;
  readonly set: PodSet;
  reason: DisruptionReason;
  /** The replicas, without those that the input does not list. */
  wanted: number;
  /** How many pods of a scale-up are yet to be created. */
  missing: number;
  /** The outdated pods for which a new pod has been created, in that order. */
  readonly superseded: Set<string>;
  /** A scale alone replaces no pod. */
  hasRollout?: true;
  restartedAt?: number;
  isActive: boolean;
  isScheduled: boolean;
}

const controllersOf = memoize((_world: World) => new Map<PodSet, Controller>());

const livePods = (set: PodSet): RunningPod[] => set.pods.filter(({ terminating }) => !terminating);
const podCount = ({ pods }: World, set: PodSet): number => livePods(set).length + pods.unscheduled(set);
const outdatedPods = ({ set, hasRollout }: Controller): RunningPod[] =>
  hasRollout ? rolledPods(set, livePods(set)).filter((pod) => set.outdatedFacts(pod)) : [];

/** A StatefulSet reuses the name of a pod, so it waits until that pod is gone. */
function scaleUp(controller: Controller): void {
  const { world, set, reason } = controller;
  if (hasStableIdentity(set) && set.pods.some(({ terminating }) => terminating)) return;
  for (; controller.missing > 0; controller.missing--) {
    const name = hasStableIdentity(set) ? `${set.facts.name}-${controller.wanted - controller.missing}` : undefined;
    world.pods.add(set, reason, name);
  }
}

/** Pods without a node go first. */
function scaleDown({ world, set, reason, wanted }: Controller, candidates: readonly RunningPod[]): void {
  const surplus = candidates.length + world.pods.unscheduled(set) - wanted;
  if (surplus <= 0) return;
  const cancelled = world.pods.cancelUnscheduled(set, surplus);
  for (const pod of surplusPods(world, set, candidates, surplus - cancelled, reason)) world.pods.remove({ set, pod }, reason);
}

/** From the highest ordinal down, each after all pods are Ready (`pkg/controller/statefulset/stateful_set_control.go`). */
function rollStatefulSet({ world, set, reason, wanted }: Controller, outdated: readonly RunningPod[]): void {
  const pod = outdated.at(-1)!;
  const wasUnready = !pod.alive && pod.readyAt === undefined;
  if (set.healthy() + Number(wasUnready) >= wanted) world.pods.evict({ set, pod }, reason, undefined);
}

function rollGradually(controller: Controller, outdated: readonly RunningPod[]): void {
  const { world, set, reason, wanted, superseded } = controller;
  const { pods } = world;
  const { surge, unavailable } = paceOf(world.before, set.facts, wanted);
  let total = podCount(world, set);
  let updated = total - outdated.length;
  for (const pod of outdated.filter(({ name }) => !superseded.has(name))) {
    if (total >= wanted + surge || updated >= wanted) break;
    superseded.add(pod.name);
    pods.startBeside({ set, pod }, reason);
    total++;
    updated++;
  }
  const rank = ({ alive, name }: RunningPod): number => (!alive ? 0 : superseded.has(name) ? 1 : 2);
  for (const pod of outdated.toSorted((one, other) => rank(one) - rank(other))) {
    if (pod.alive && set.healthy() <= wanted - unavailable) break;
    const needsReplacement = !superseded.has(pod.name) && updated < wanted;
    if (needsReplacement) {
      pods.evict({ set, pod }, reason, undefined);
      updated++;
    } else pods.remove({ set, pod }, reason);
  }
}

function reconcile(controller: Controller): void {
  const { world, set, reason } = controller;
  scaleUp(controller);
  const outdated = outdatedPods(controller);
  const isKept = (pod: RunningPod): boolean => hasStableIdentity(set) || outdated.length === 0 || !set.outdatedFacts(pod);
  scaleDown(controller, livePods(set).filter(isKept));
  const remaining = outdatedPods(controller);
  controller.isActive = remaining.length > 0 || controller.missing > 0;
  if (remaining.length === 0) return;
  if (hasStableIdentity(set)) return rollStatefulSet(controller, remaining);
  if (set.facts.strategy?.type !== 'Recreate') return rollGradually(controller, remaining);
  const selected = remaining.map((pod) => ({ set, pod }));
  world.pods.recreate(selected, reason, undefined);
}

function scheduleReconcile(controller: Controller): void {
  if (!controller.isActive || controller.isScheduled) return;
  const { clock, pods } = controller.world;
  controller.isScheduled = true;
  clock.schedule(clock.now, EVENT_RANK.control, () =>
    pods.whenControllersRun(() => {
      controller.isScheduled = false;
      reconcile(controller);
    }),
  );
}

function controllerFor(world: World, set: PodSet, step: ActionStep): Controller {
  const reason = reasonFromStep(step);
  const controller = controllersOf(world).getOrInsertComputed(set, () => {
    const created: Controller = { world, set, reason, wanted: 0, missing: 0, superseded: new Set(), isActive: false, isScheduled: false };
    set.watch(() => scheduleReconcile(created));
    return created;
  });
  if (!controller.isActive) controller.wanted = Math.min(set.replicas, podCount(world, set));
  controller.reason = reason;
  controller.isActive = true;
  return controller;
}

/** Other rollouts stand for an edit, a rollback or a Helm release. */
export const isRestart = ({ unwritten, command, operation }: ActionStep): boolean =>
  !unwritten && command === undefined && operation !== 'undo';

/** Replaces the pods that lack the current template. A restart makes a new template itself. */
export function startRollout(world: World, set: PodSet, step: ActionStep): void {
  if (!step.followsEdit) set.restart(step.id);
  const controller = controllerFor(world, set, step);
  if (isRestart(step)) controller.restartedAt = world.clock.now;
  controller.hasRollout = true;
  controller.superseded.clear();
  world.pods.retryUnscheduled(set);
  world.pods.whenControllersRun(() => reconcile(controller));
}

export function startScaling(world: World, set: PodSet, step: ActionStep, replicas: number): void {
  const controller = controllerFor(world, set, step);
  const existing = Math.min(controller.wanted - controller.missing, podCount(world, set));
  set.scale(replicas);
  controller.wanted = replicas;
  controller.missing = Math.max(0, replicas - existing);
  world.pods.whenControllersRun(() => reconcile(controller));
}

/** Whether `kubectl rollout status` still waits for a change that a command has started. A paused rollout never ends. */
export function isRollingOut(world: World, set: PodSet): boolean {
  if (set.facts.paused && (set.hasPausedTemplate || livePods(set).some((pod) => set.outdatedFacts(pod)))) return true;
  const controller = controllersOf(world).get(set);
  return controller !== undefined && (controller.isActive || world.pods.unscheduled(set) > 0);
}

/** The annotation that a restart sets has whole seconds. */
const RESTART_RESOLUTION = 1000;

/** Why `kubectl rollout restart` fails now (kubectl `pkg/cmd/rollout/rollout_restart.go`, `pkg/polymorphichelpers/objectrestarter.go`). */
export function restartRefusal(world: World, set: PodSet): 'is paused' | 'was restarted within the last second' | undefined {
  if (set.facts.paused) return 'is paused';
  const { restartedAt = -Infinity } = controllersOf(world).get(set) ?? {};
  return world.clock.now - restartedAt < RESTART_RESOLUTION ? 'was restarted within the last second' : undefined;
}
