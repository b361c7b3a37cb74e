/** The race between the preStop sleep of an evicted pod and the start of its replacement. */
import { describeDuration } from '../../model/duration.js';
import { POD_HANDOVER_MARGIN, POD_START } from '../engine/timing.js';
import { REPLACES_AT_ONCE } from './facts.js';
import type { SelectedPod } from './pod-set.js';
import type { RunContext } from './run-context.js';
import { fallbackTimeOf } from './serving.js';

/**
 * The start time to simulate in place of `time`, where no pod on another node serves. An owner whose sleep covers every start in the dump
 * relies on that sleep, so a slower start is only stated as an assumption. Without that evidence, the replacement is late in every
 * scenario, if only briefly, so that a check of the likely scenario alone does not pass on the strength of an estimate.
 */
export function startBesideSleep({ inventory, assume }: RunContext, { set, pod }: SelectedPod, time: number): number {
  const { facts } = set;
  const { observedStart, minStartSeconds = 0 } = facts;
  const sleep = REPLACES_AT_ONCE.has(facts.kind) && !facts.attachedVolume ? fallbackTimeOf(inventory, facts) : 0;
  if (sleep === 0 || set.pods.some(({ alive, terminating, host }) => alive && !terminating && host !== pod.host)) return time;
  const longest = observedStart ? Math.max(observedStart.longest, POD_START.least) : minStartSeconds * 1000 + POD_START.most;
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
