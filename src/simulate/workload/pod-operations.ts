import { cached } from '../../model/cached.js';
import { hasVolumeAffinity } from '../scheduler/volumes.js';
import { type DisruptionReason, reasonFromStep } from './disruption-reason.js';
import { REPLACES_AT_ONCE } from './facts.js';
import { startBesideSleep } from './handover.js';
import type { LifecycleParts } from './lifecycle-parts.js';
import type { PodOperations } from './pod-lifecycle.js';
import { replacementPodName } from './pod-names.js';
import type { PodSet, RunningPod, SelectedPod } from './pod-set.js';
import { hasStableIdentity, isBarePod, startTimeOf, wasTerminating } from './pods.js';
import { multiAttachError, reattachTime } from './volume-attachment.js';

/** Whether the input lists the replacements of a set's terminating pods. */
const hasAllReplicas = ({ facts }: PodSet): boolean => facts.pods.filter(({ terminating }) => !terminating).length >= facts.replicas;

export function createPodOperations(parts: LifecycleParts): PodOperations {
  const { inventory, population, clock, choices, placement, queue, starts, create, terminations } = parts;
  /** Removed pods whose volumes a later scale-up reuses, oldest first. */
  const retained = new Map<PodSet, RunningPod[]>();

  function remove({ set, pod }: SelectedPod, reason: DisruptionReason, onGone?: () => void): void {
    if (!onGone && hasVolumeAffinity(inventory, set.facts)) cached(retained, set, (): RunningPod[] => []).push(pod);
    terminations.terminate({ set, pod }, reason, onGone);
  }

  function replace({ set, pod }: SelectedPod, reason: DisruptionReason, time: number | undefined, onReady?: () => void): void {
    const startTime = time ?? startTimeOf(choices, set, pod, reason);
    create({ set, replaced: pod, reason, startTime, name: replacementPodName(pod.name), onReady });
  }

  return {
    remove,
    evict({ set, pod }, reason, time, onGone, onReady) {
      const startTime =
        time ?? startBesideSleep(parts, { set, pod }, startTimeOf(choices, set, pod, reason)) + reattachTime(set.facts, choices);
      const name = hasStableIdentity(set) ? pod.name : replacementPodName(pod.name);
      const createReplacement = (): void => create({ set, replaced: pod, reason, startTime, name, onReady });
      const isReplaced = wasTerminating(pod) && REPLACES_AT_ONCE.has(set.kind) && hasAllReplicas(set);
      if (hasStableIdentity(set) || (set.facts.attachedVolume && !isBarePod(set) && !isReplaced))
        return remove({ set, pod }, reason, () => {
          createReplacement();
          onGone?.();
        });
      remove({ set, pod }, reason, onGone);
      if (isReplaced) onReady?.();
      else if (!isBarePod(set)) createReplacement();
    },
    surge({ set, pod }, reason, time, onReady) {
      const error = population.total > 1 ? multiAttachError(set.facts, choices, clock.now) : undefined;
      const stopOld = (): void => {
        remove({ set, pod: set.named(pod.name) ?? pod }, reason);
        onReady?.();
      };
      if (!error) return replace({ set, pod }, reason, time, stopOld);
      starts.pending.add(set);
      set.wait(pod.name, error);
    },
    recreate(pods, reason, time) {
      let remaining = pods.length;
      const onGone = (): void => {
        if (--remaining === 0) for (const pod of pods) replace(pod, reason, time);
      };
      for (const pod of pods) remove(pod, reason, onGone);
    },
    start(set, step, readyAt) {
      const startTime = Math.max(0, readyAt - clock.now);
      create({
        set,
        replaced: retained.get(set)?.shift(),
        reason: reasonFromStep(step),
        startTime,
        name: `${step.id} ${starts.nextNumber()}`,
      });
    },
    unseal: starts.unseal,
    releaseVolumes() {
      retained.clear();
      placement.releaseVolumes();
      queue.retryAll();
    },
  };
}
