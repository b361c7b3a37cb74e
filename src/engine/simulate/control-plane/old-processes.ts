/** Hosts and static Pods that still answer, because the plan has only triggered their stop. Their outage is simulated from the start. */
import type { Range } from '../../../model/duration.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { MANIFEST_NOTICE_TIME, REBOOT_NOTICE_TIME } from '../engine/timing.js';
import type { World } from '../engine/world.js';
import type { Batch } from '../plan/batches.js';
import { affectsStaticPod } from './background-restarts.js';

export interface TriggeredStop {
  readonly step: ActionStep;
  /** The id of this execution of the step. */
  readonly id: string;
  readonly batch: Batch;
  readonly from: number;
}

/**
 * For how long a check can reach the old process after a step that does not wait. The kubelet first has to read a changed or removed
 * manifest. Undefined if the stop begins at once, as it does for a reset, or for a stop of the container that states its downtime.
 */
export function noticeTimeOf(step: ActionStep): Range | undefined {
  const { action, mode, operation, duration, survivesBoot } = step;
  if (action === 'reboot') return mode === 'abrupt' ? undefined : REBOOT_NOTICE_TIME;
  if (action !== 'restart' || !affectsStaticPod(step)) return undefined;
  const changesManifest = survivesBoot === true || (operation === undefined && duration === undefined);
  return changesManifest ? MANIFEST_NOTICE_TIME : undefined;
}

function isUnnoticed({ clock, choices }: World, { step, from }: TriggeredStop): boolean {
  const noticeTime = noticeTimeOf(step)!;
  const elapsed = clock.now - from;
  if (elapsed >= noticeTime.most) return false;
  const subject = step.action === 'reboot' ? 'host' : `old ${step.component}`;
  const question = { what: `how long the ${subject} passes health checks after ${step.id}` };
  return elapsed < choices.range(`notice ${step.id}`, noticeTime, question, placeOf(step, 'action'));
}

/** Those of the hosts on which a health check still reaches the old process, and so passes although the restart is yet to come. */
export function hostsWithOldProcess(world: World, hosts: readonly string[]): string[] {
  return [...world.triggeredStops].flatMap((stop) => {
    const own = stop.batch.hosts.filter((host) => hosts.includes(host));
    return own.length > 0 && isUnnoticed(world, stop) ? own : [];
  });
}

/** Whether the hosts that an execution of a step reboots still answer. */
export function isRebootPending(world: World, id: string): boolean {
  const stop = [...world.triggeredStops].find((one) => one.id === id && one.step.action === 'reboot');
  return stop !== undefined && isUnnoticed(world, stop);
}

/** Notes that the plan has seen these hosts go down, or that their step has ended. */
export function forgetTriggeredStop({ triggeredStops }: World, id: string): void {
  for (const stop of triggeredStops) if (stop.id === id) triggeredStops.delete(stop);
}
