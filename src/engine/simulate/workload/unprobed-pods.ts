/**
 * Pods without a readiness probe, which are Ready as soon as their containers run
 * (https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#types-of-probe). Whether they listen by then is unknown. While another
 * replica serves, only some requests fail, which is a note. The question is therefore asked only once a workload has no other pod.
 */
import { describeDuration } from '../../../model/duration.js';
import type { Cause } from '../../../model/timeline.js';
import { EVENT_RANK } from '../engine/clock.js';
import { POD_START_TIME } from '../engine/timing.js';
import { describePod } from './pod-names.js';
import type { PodSet, RunningPod, SelectedPod } from './pod-set.js';
import type { RunContext } from './run-context.js';
import { isReadyBeforeServing } from './serving.js';

/** Call when a pod has become an endpoint. */
export type UnprobedPods = (pod: SelectedPod) => void;

const LONGEST = describeDuration(POD_START_TIME.most);

export function watchUnprobedPods({ inventory, clock, choices }: RunContext): UnprobedPods {
  /** By address, for the pods that may not listen yet: when they do at the latest. */
  const deadlines = new Map<PodSet, Map<string, number>>();

  const startsSlowly = ({ facts }: PodSet): boolean =>
    choices.fact({
      key: 'start without a probe',
      options: ['at once', `after ${LONGEST}`],
      what: 'when pods without a readinessProbe begin to listen',
      clauses: [
        'pods without a readinessProbe listen as soon as they are Ready',
        `pods without a readinessProbe take ${LONGEST} to listen`,
      ],
      place: facts.place,
    }) === 1;

  const causeOf = ({ facts }: PodSet, pod: RunningPod): Cause => ({
    at: clock.now,
    code: 'no-readiness-probe',
    event: `${describePod(pod)} is Ready before it listens, because ${facts.label} has no readinessProbe`,
    label: 'has no readinessProbe',
    place: facts.place,
  });

  function check(set: PodSet): void {
    const own = deadlines.get(set)!;
    for (const [address, deadline] of own) if (deadline <= clock.now || !set.isHealthyAt(address)) own.delete(address);
    if (own.size === 0 || set.healthy() > own.size || !startsSlowly(set)) return;
    for (const pod of set.pods.filter(({ address }) => own.has(address) && set.listed().includes(address))) {
      set.removeEndpoint(pod.address, [causeOf(set, pod)]);
      clock.schedule(own.get(pod.address)!, EVENT_RANK.world, () => set.isHealthyAt(pod.address) && set.list(pod.address));
    }
  }

  function watch(set: PodSet): Map<string, number> {
    set.watch(({ alive, terminating }, change) => {
      if (change < 0 && alive && !terminating) clock.schedule(clock.now, EVENT_RANK.network, () => check(set));
    });
    return new Map();
  }

  return ({ set, pod }) => {
    if (!isReadyBeforeServing(inventory, set.facts)) return;
    deadlines.getOrInsertComputed(set, () => watch(set)).set(pod.address, clock.now + POD_START_TIME.most);
    check(set);
  };
}
