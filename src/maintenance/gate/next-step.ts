/** The next step as a plan, and the restarts that have already happened as the steps before it. */
import { subjectOf } from '../../engine/decision/subjects.js';
import { RESYNC_TIME } from '../../kubernetes/addons/members.js';
import type { Harm } from '../../model/decision.js';
import type { EarlierSteps } from '../earlier-steps.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import type { ActionStep, StepProgress } from '../../model/plan.js';
import type { Impact } from '../../model/timeline.js';
import { API_VERSION } from '../../input/read/native/kind.js';
import { DEFAULT_ACTION_DURATIONS } from '../../engine/simulate/engine/timing.js';
import { isOfHost, type Restart } from './restarts.js';

/** The text of a plan that runs the commands, on the node if they need a host, or else drains and reboots the node. */
export function nextStepPlan(node: string | undefined, commands: readonly string[]): string {
  const steps =
    commands.length > 0
      ? commands.map((command) => ({ action: 'run', node, command }))
      : ['drain', 'reboot', 'uncordon'].map((action) => ({ id: action, action, node }));
  const lines = steps.map((step) => `    - ${JSON.stringify(step)}`);
  return [`apiVersion: ${API_VERSION}`, 'kind: ChangePlan', 'metadata: { name: gate }', 'spec:', '  steps:', ...lines, ''].join('\n');
}

/** A restart that is over. `time` is when the gate first saw it, unless `isExact`. */
export interface PastRestart extends Restart {
  readonly time: number;
  readonly isExact: boolean;
  /** The maintenance stopped the API server first, so its connections were closed. */
  readonly isGraceful?: boolean;
}

/**
 * From a host's stop until its return. The states do not show the stop. A late stop leaves connections stale for longest, so this is the
 * shortest plausible time, by the project's own estimate.
 */
const SHORTEST_DOWNTIME = 30_000;

function downtimeOf(restart: PastRestart): number {
  if (!isOfHost(restart)) return DEFAULT_ACTION_DURATIONS.restart.least;
  return restart.isExact ? SHORTEST_DOWNTIME : DEFAULT_ACTION_DURATIONS.reboot.least;
}

/**
 * Whether a restart can leave something behind that no status shows: dead connections to an API server or a load balancer, or a
 * member that is still catching up at `time`. Whatever else the reboot of a worker does shows in the state of its pods.
 */
export function hasAftereffects(
  restart: PastRestart,
  time: number,
  { loadBalancers, virtualIps = [], etcd }: Inventory,
  isServer: boolean,
): boolean {
  const { what, node } = restart;
  if (what === 'pod') return time - restart.time <= RESYNC_TIME.most;
  const hosts = [
    ...(etcd?.members ?? []).map((member) => member.node),
    ...loadBalancers.flatMap((one) => one.hosts ?? []),
    ...loadBalancers.flatMap(({ fronts, members = [] }) => (fronts === 'kube-apiserver' ? members.map((member) => member.node) : [])),
    ...virtualIps.flatMap(({ instances }) => instances.map((one) => one.node)),
  ];
  return !isOfHost(restart) || isServer || hosts.includes(node);
}

function actionOf(restart: Restart): Pick<ActionStep, 'id' | 'action' | 'component' | 'pods' | 'duration'> {
  const { what, node, pod } = restart;
  if (isOfHost(restart)) return { id: `earlier-${what}-of-${node}`, action: 'reboot' };
  if (pod === undefined)
    return { id: `earlier-restart-of-${what}${node === undefined ? '' : `-on-${node}`}`, action: 'restart', component: what };
  const { least } = DEFAULT_ACTION_DURATIONS.restart;
  return {
    id: `earlier-restart-of-${pod.replace('/', '-')}`,
    action: 'evict',
    pods: [pod],
    duration: { least, likely: least, most: least },
  };
}

function stepOf(restart: PastRestart): ActionStep {
  const { node, place } = restart;
  const here = Object.fromEntries(['action', 'mode', 'component', 'duration', 'nodes', 'pods'].map((field) => [field, place]));
  return {
    kind: 'action',
    ...actionOf(restart),
    ...(node !== undefined && { nodes: { names: [node] } }),
    ...(restart.isGraceful && { mode: 'graceful' as const }),
    observed: true,
    unwritten: true,
    gates: [],
    at: { ...place, fields: here },
  };
}

/** The restarts as the steps that precede a plan which begins at `start`, in milliseconds since the epoch. */
export function restartsAsSteps(restarts: readonly PastRestart[], start: number): EarlierSteps | undefined {
  if (restarts.length === 0) return undefined;
  const stops = restarts.map((restart) => restart.time - downtimeOf(restart));
  const origin = Math.min(...stops);
  const past = restarts.map(stepOf);
  const known = new Map(
    past.map(({ id }, index): [string, StepProgress] => {
      const downtime = downtimeOf(restarts[index]!);
      return [id, { from: stops[index]! - origin, lasts: { least: downtime, likely: downtime, most: downtime }, ended: true, over: true }];
    }),
  );
  return { steps: past, known, next: start - origin };
}

/** Whether a harm follows from how healthy workloads are built. A Job may end, a budget may open, and a missing replica may start. */
export function outlastsWaiting(inventory: Inventory, harm: Harm): boolean {
  const workloads = subjectOf(inventory, harm)?.workloads ?? [];
  const isComplete = ({ kind, replicas = 0, pods = [] }: Workload): boolean =>
    (kind === 'Deployment' || kind === 'StatefulSet') && pods.length === replicas && pods.every(({ ready }) => ready !== false);
  const isOfDesign =
    (harm.result === 'downtime' || harm.result === 'data loss') && harm.kind !== 'protected-pod' && harm.kind !== 'pods-pending';
  return isOfDesign && workloads.length > 0 && workloads.every(isComplete);
}

/** Longer than any aftereffect that ends by itself, except for idle timeouts of many hours. */
const HORIZON = 4 * 3_600_000;
const PRECISION = 15_000;

/** When the errors of a plan that starts at `now` may have ended: with their last impact, or once a restarted member has caught up. */
export function likelySafeTime(now: number, impacts: readonly Impact[], past: readonly PastRestart[]): number {
  const ends = past.filter(({ what }) => what === 'pod').map(({ time }) => time + RESYNC_TIME.most);
  return Math.max(now, ...ends, ...impacts.map(({ worst }) => now + (worst.to ?? 0)));
}

/** The earliest safe time after `now`: around the guess, or else by bisection. Undefined if waiting does not help. */
export function earliestSafeTime(now: number, guess: number, isSafeAt: (time: number) => boolean): number | undefined {
  let [unsafe, safe] = [now, Number.POSITIVE_INFINITY];
  const roundUp = (time: number): number => now + Math.ceil((time - now) / PRECISION) * PRECISION;
  function narrow(time: number): void {
    if (time <= unsafe || time >= safe) return;
    if (isSafeAt(time)) safe = time;
    else unsafe = time;
  }
  for (const steps of [0, -1, 1, -2]) narrow(roundUp(guess) + steps * PRECISION);
  narrow(now + HORIZON);
  if (safe === Number.POSITIVE_INFINITY) return undefined;
  while (safe - unsafe > PRECISION) narrow(roundUp((unsafe + safe) / 2));
  return safe;
}
