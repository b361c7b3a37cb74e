/** How long a new pod takes from scheduling to readiness, in milliseconds: as its workload's pods did, or else by the default range. */
import { approximateDuration } from '../../../model/duration.js';
import type { InferredFact } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import type { ScenarioChoices } from '../engine/choices.js';
import { durationQuestion } from '../engine/questions.js';
import { POD_START_TIME } from '../engine/timing.js';
import type { WorkloadFacts } from './facts.js';

const delayOf = ({ minStartSeconds = 0 }: WorkloadFacts): number => minStartSeconds * 1000;

/** Whether some pod took longer than the default range allows. */
const exceedsDefault = (facts: WorkloadFacts): boolean => (facts.observedStart?.longest ?? 0) > delayOf(facts) + POD_START_TIME.most;

export const startsSlowly = (facts: WorkloadFacts): boolean => delayOf(facts) >= POD_START_TIME.most || exceedsDefault(facts);

/**
 * `pickDefault` chooses from `POD_START_TIME`. An observed time replaces its likely value, and extends it if it is longer. It never lowers the
 * maximum, because the next node may have to pull the image.
 */
export function startTimeFor(choices: ScenarioChoices, facts: WorkloadFacts, pickDefault: () => number): number {
  const { observedStart: observed, key, label } = facts;
  const delay = delayOf(facts);
  if (!observed) return delay + pickDefault();
  // Timestamps have whole seconds, so a quick start may read as none, which would hide its gap.
  const median = Math.max(observed.median, POD_START_TIME.least);
  const least = Math.min(delay + POD_START_TIME.least, median);
  if (exceedsDefault(facts)) {
    const range = { least: Math.min(Math.max(least, observed.warmUp), median), likely: median, most: observed.longest };
    return choices.range(`start of ${key}`, range, durationQuestion(`pods of ${label}`, 'take', ' to start'), observed.place);
  }
  // Quick workloads share one unknown, whose three values stand for their own.
  const time = pickDefault();
  const [end, ownEnd] = time < POD_START_TIME.likely ? [POD_START_TIME.least, least] : [POD_START_TIME.most, delay + POD_START_TIME.most];
  return Math.round(median + ((ownEnd - median) * (time - POD_START_TIME.likely)) / (end - POD_START_TIME.likely));
}

/** After a reboot, the image is on the node. */
export const restartTimeOf = ({ observedStart }: WorkloadFacts): number => Math.max(POD_START_TIME.likely, observedStart?.warmUp ?? 0);

const MAX_NAMED = 3;

/** Names the workloads that are down while their only pod starts, for a time that no input shows. */
export function describeAssumedStarts(workloads: readonly WorkloadFacts[]): InferredFact[] {
  const assumed = workloads.filter(
    ({ kind, pods, observedStart }) =>
      !observedStart && new Set(pods.map(({ node }) => node)).size === 1 && !['DaemonSet', 'Job', 'Pod'].includes(kind ?? ''),
  );
  const names = firstOf(
    assumed.map(({ label }) => label),
    MAX_NAMED,
  );
  const text = `pod start times are assumed (${approximateDuration(POD_START_TIME.likely)} by default) where the input has none: ${names}`;
  return assumed.length === 0 ? [] : [{ text, places: assumed.slice(0, MAX_NAMED).map(({ place }) => place), about: 'start-times' }];
}

/** Says which start times come from the dump, the slowest first. */
export function describeStartTimes(workloads: readonly WorkloadFacts[]): InferredFact[] {
  const observed = workloads
    .flatMap(({ kind, label, observedStart }) => (observedStart && kind !== 'DaemonSet' ? { label, ...observedStart } : []))
    .sort((a, b) => b.median - a.median);
  if (observed.length === 0) return [];
  const times = observed.map(({ label, median }) => `${label} ${approximateDuration(median)}`);
  const text = `pod start times (scheduled to Ready) are those in the dump: ${firstOf(times, MAX_NAMED)}`;
  return [{ text, places: observed.slice(0, MAX_NAMED).map(({ place }) => place), about: 'start-times' }];
}
