/** What a plan is waiting for when a deadline expires, and how its duration is known. */
import { ASSUMED_REBOOT_DURATION } from '../../../kubernetes/reboot-duration.js';
import { DEFAULT_PROGRESS_DEADLINE } from '../../../kubernetes/rolling-update.js';
import type { Awaited } from '../../../model/deadline.js';
import { describeDuration, describeDurationRange, type Range } from '../../../model/duration.js';
import { conditionOf } from '../../../model/gate-words.js';
import type { ActionStep, Gate } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { APISERVER_START_TIME, DEFAULT_ACTION_DURATIONS, POD_START_TIME } from '../engine/timing.js';
import type { World } from '../engine/world.js';

/** A wait that has lasted longer than its deadline. Times are in milliseconds. */
export interface LongWait {
  readonly step: ActionStep;
  readonly gate: Gate;
  readonly limit: number;
  readonly lasted: number;
  /** The action that was still under way when the deadline expired. */
  readonly running: TimelineStep | undefined;
}

const STATE_REBOOT = 'If your hosts return sooner, add rebootDuration with the real time to a ClusterInventory.';
const STATE_DURATION = 'If that step is quicker, give it a duration, which a runbook does in a premortem: comment.';

const describeRange = ({ least, most }: Range): string => describeDurationRange(describeDuration(least), describeDuration(most));

/** `untilSsh`: the wait ends when the host answers, which it does some time before its Node is Ready. */
export function awaitedAction({ before }: World, { step, from, to }: TimelineStep, untilSsh: boolean): Awaited {
  const isReboot = step.action === 'reboot';
  const subject = isReboot ? 'a reboot' : `the ${step.action}${step.component ? ` of ${step.component}` : ''}`;
  if (untilSsh && step.downtime)
    return { clause: `the host is down for ${describeRange(step.downtime)}`, isShown: true, isStated: true, longest: step.downtime.most };
  const stated = step.duration ?? (isReboot ? before.rebootDuration : undefined);
  if (stated) return { clause: `${subject} takes ${describeRange(stated)}`, isShown: !untilSsh, isStated: true, longest: stated.most };
  return {
    clause: `${subject} is assumed to take at least ${describeDuration(isReboot ? ASSUMED_REBOOT_DURATION.least : to - from)}`,
    isShown: false,
    isStated: false,
    howToState: isReboot ? STATE_REBOOT : STATE_DURATION,
    longest: Math.max(to - from, DEFAULT_ACTION_DURATIONS[step.action].most),
  };
}

export const awaitedServerStart = (host: string): Awaited => ({
  clause: `kube-apiserver on ${host} can take ${describeDuration(APISERVER_START_TIME.most)} to start after its node returns`,
  isShown: false,
  isStated: false,
  longest: APISERVER_START_TIME.most,
});

export const awaitedReconnection: Awaited = {
  clause: `kube-apiserver can take ${describeDuration(APISERVER_START_TIME.most)} to serve again after etcd returns`,
  isShown: false,
  isStated: false,
  longest: APISERVER_START_TIME.most,
};

function awaitedNotReady({ before, grace }: World): Awaited {
  const isShown = before.controlPlane?.controllerManager?.flags?.['node-monitor-grace-period'] !== undefined;
  const stays = isShown ? 'stays' : 'is assumed to stay';
  return {
    clause: `a Node ${stays} Ready for about ${describeDuration(grace)} after its host goes down`,
    isShown,
    isStated: false,
    ...(!isShown && {
      howToState:
        'If your cluster is quicker, add node-monitor-grace-period to controlPlane.controllerManager.flags in a ClusterInventory.',
    }),
    longest: grace,
  };
}

/** The initial delay of a probe holds for every new pod. */
function awaitedPods({ pods, workloads }: World, { step, limit, lasted }: LongWait): Awaited {
  const named = step.action === 'gate' ? step.pods?.flatMap((name) => pods.findSet(name) ?? []) : undefined;
  const sets = named ?? workloads.sets;
  const longest = Math.max(lasted, ...sets.map(({ facts }) => facts.observedStart?.longest ?? 0)) + POD_START_TIME.most;
  const slow = named?.find(({ facts }) => (facts.minStartSeconds ?? 0) * 1000 > limit)?.facts;
  if (slow) {
    const clause = `a new pod of ${slow.label} is not Ready for at least ${describeDuration(slow.minStartSeconds! * 1000)}`;
    const isProgressDeadline = slow.kind === 'Deployment' && limit === (slow.progressDeadlineSeconds ?? DEFAULT_PROGRESS_DEADLINE) * 1000;
    const setBy = isProgressDeadline ? { setBy: `progressDeadlineSeconds of ${slow.label}` } : {};
    return { clause, isShown: true, isStated: false, longest, ...setBy };
  }
  return {
    clause: `the pods are assumed to need at least ${describeDuration(lasted)} to become Ready`,
    isShown: false,
    isStated: false,
    howToState: 'If they start sooner, lint with a snapshot, which shows their start times.',
    longest,
  };
}

/** The same for an action that starts only after a delay. */
export function afterDelay(awaited: Awaited, delay: number, limit: number): Awaited {
  if (delay === 0) return awaited;
  const start = `the host stops only after a delay of ${describeDuration(delay)}`;
  const longest = delay + awaited.longest;
  return delay >= limit
    ? { clause: start, isShown: true, isStated: true, longest }
    : { ...awaited, clause: `${start}, and ${awaited.clause}`, longest };
}

export function awaitedBy(world: World, wait: LongWait): Awaited {
  const { gate, lasted, running } = wait;
  if (gate === 'node-not-ready') return awaitedNotReady(world);
  if (running) return awaitedAction(world, running, gate === 'host-up');
  if (gate === 'pods-ready') return awaitedPods(world, wait);
  const clause = `it is assumed to take at least ${describeDuration(lasted)} until ${conditionOf(gate)}`;
  return { clause, isShown: false, isStated: false, longest: lasted };
}
