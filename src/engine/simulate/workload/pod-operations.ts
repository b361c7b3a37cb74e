import { increment } from '../../../kubernetes/scheduler/pod-counts.js';
import { describeDuration } from '../../../model/duration.js';
import { POD_HANDOVER_MARGIN, POD_START_TIME } from '../engine/timing.js';
import { hasVolumeAffinity } from '../scheduler/volumes.js';
import { REPLACES_AT_ONCE } from './facts.js';
import type { LifecycleParts } from './lifecycle-parts.js';
import type { PodOperations } from './pod-lifecycle.js';
import { replacementPodName, surgePodName } from './pod-names.js';
import { type DisruptionReason, type PodSet, reasonFromStep, type RunningPod, type SelectedPod } from './pod-set.js';
import { hasStableIdentity, isBarePod, startTimeOf, wasTerminating } from './pods.js';
import type { RunContext } from './run-context.js';
import { fallbackTimeOf } from './serving.js';
import { multiAttachError, reattachTime } from './volume-attachment.js';

/** Whether the input lists the replacements of a set's terminating pods. */
const hasAllReplicas = ({ facts }: PodSet): boolean => facts.pods.filter(({ terminating }) => !terminating).length >= facts.replicas;

/**
 * The race between the preStop sleep of an evicted pod and the start of its replacement.
 * The start time to simulate in place of `time`, where no pod on another node serves. An owner whose sleep covers every start in the dump
 * relies on that sleep, so a slower start is only stated as an assumption. Without that evidence, the replacement is late in every
 * scenario, if only briefly, so that a check of the likely scenario alone does not pass on the strength of an estimate.
 */
function startBesideSleep({ inventory, assume }: RunContext, { set, pod }: SelectedPod, time: number): number {
  const facts = set.outdatedFacts(pod) ?? set.facts;
  const { observedStart, minStartSeconds = 0 } = facts;
  const sleep = REPLACES_AT_ONCE.has(facts.kind) && !facts.attachedVolume ? fallbackTimeOf(inventory, facts) : 0;
  if (sleep === 0 || set.pods.some(({ alive, terminating, host }) => alive && !terminating && host !== pod.host)) return time;
  const longest = observedStart ? Math.max(observedStart.longest, POD_START_TIME.least) : minStartSeconds * 1000 + POD_START_TIME.most;
  if (longest + POD_HANDOVER_MARGIN > sleep) return Math.max(time, sleep + POD_HANDOVER_MARGIN);
  if (observedStart)
    assume({
      fact: `how long new pods of ${facts.label} take to start`,
      assumed: `less than their preStop sleep of ${describeDuration(sleep)}`,
      why: 'those in the dump did; a node that must pull the image may take longer',
      place: observedStart.place,
    });
  return Math.min(time, sleep - POD_HANDOVER_MARGIN);
}

export function createPodOperations(parts: LifecycleParts): PodOperations {
  const { inventory, population, clock, choices, placement, queue, starts, create, terminations, writes } = parts;
  /** Removed pods whose volumes a later scale-up reuses, oldest first. */
  const retained = new Map<PodSet, RunningPod[]>();

  function remove({ set, pod }: SelectedPod, reason: DisruptionReason, onGone?: () => void): void {
    if (!onGone && hasVolumeAffinity(inventory, set.facts)) retained.getOrInsertComputed(set, (): RunningPod[] => []).push(pod);
    terminations.terminate({ set, pod }, reason, onGone);
  }

  function replace({ set, pod }: SelectedPod, reason: DisruptionReason, time: number | undefined, onReady?: () => void): void {
    const startTime = time ?? startTimeOf(choices, set, pod, reason);
    create({ set, replaced: pod, reason, startTime, name: replacementPodName(pod.name), onReady });
  }

  /** Counts pods as wanted until the old ones are gone. Call the result before creating them. */
  function promise(set: PodSet, count: number): () => void {
    increment(starts.unscheduled, set, count);
    return () => void increment(starts.unscheduled, set, -count);
  }

  /** A pod that cannot attach the volume of the running one never starts. */
  function blocksSurge({ set, pod }: SelectedPod): boolean {
    const error = population.total > 1 ? multiAttachError(set.facts, choices, clock.now) : undefined;
    if (!error) return false;
    starts.pending.add(set);
    increment(starts.unscheduled, set, 1);
    set.wait(pod.name, error);
    return true;
  }

  const unscheduled = (set: PodSet): number => Math.max(0, starts.unscheduled.get(set) ?? 0);

  return {
    remove,
    unscheduled,
    retryUnscheduled: queue.requeue,
    whenControllersRun: writes.when,
    cancelUnscheduled(set, count) {
      const cancelled = Math.min(count, unscheduled(set));
      increment(starts.unscheduled, set, -cancelled);
      increment(starts.cancelled, set, cancelled);
      queue.requeue(set);
      return cancelled;
    },
    startBeside({ set, pod }, reason) {
      if (blocksSurge({ set, pod })) return;
      const name = surgePodName(pod.name, starts.nextNumber());
      create({ set, replaced: pod, reason, startTime: startTimeOf(choices, set, pod, reason), name });
    },
    add(set, reason, name = `${reason.id} ${starts.nextNumber()}`) {
      create({ set, replaced: retained.get(set)?.shift(), reason, startTime: startTimeOf(choices, set, { name }, reason), name });
    },
    evict({ set, pod }, reason, time, onGone, onReady) {
      const startTime =
        time ?? startBesideSleep(parts, { set, pod }, startTimeOf(choices, set, pod, reason)) + reattachTime(set.facts, choices);
      const name = hasStableIdentity(set) ? pod.name : replacementPodName(pod.name);
      const createReplacement = (): void => create({ set, replaced: pod, reason, startTime, name, onReady });
      const isReplaced = wasTerminating(pod) && REPLACES_AT_ONCE.has(set.kind) && hasAllReplicas(set);
      if (hasStableIdentity(set) || (set.facts.attachedVolume && !isBarePod(set) && !isReplaced)) {
        const fulfil = promise(set, 1);
        return remove({ set, pod }, reason, () => {
          fulfil();
          createReplacement();
          onGone?.();
        });
      }
      remove({ set, pod }, reason, onGone);
      if (isReplaced) onReady?.();
      else if (!isBarePod(set)) createReplacement();
    },
    surge({ set, pod }, reason, time, onReady) {
      const stopOld = (): void => {
        const old = set.named(pod.name);
        if (!set.outdatedFacts(pod) || old?.terminating === false) remove({ set, pod: old ?? pod }, reason);
        onReady?.();
      };
      if (!blocksSurge({ set, pod })) replace({ set, pod }, reason, time, stopOld);
    },
    recreate(pods, reason, time) {
      let remaining = pods.length;
      const fulfil = promise(pods[0]!.set, pods.length);
      const onGone = (): void => {
        if (--remaining > 0) return;
        fulfil();
        for (const pod of pods) replace(pod, reason, time);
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
