/** The `surge` action: a cordon, and a rolling restart of those of some Deployments that have a pod on the step's nodes. */
import { rolloutPace, startsBeforeStopping } from '../../../kubernetes/rolling-update.js';
import { NO_TIME } from '../../../model/duration.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import type { World } from '../engine/world.js';
import { type PodSet, reasonFromStep, type SelectedPod } from '../workload/pod-set.js';
import type { ActionHandler } from './handler.js';
import { cordon } from './pods.js';

/** Replaces every pod, wherever it runs, as `kubectl rollout restart` does. A workload that cannot surge loses all of its pods at once. */
function restart({ pods }: World, step: ActionStep, set: PodSet, onDone: () => void): void {
  const { kind, strategy } = set.facts;
  const rolled = { ...(kind && { kind }), ...(strategy && { strategy }) };
  const queue = set.pods.flatMap((pod): SelectedPod[] => (pod.terminating ? [] : [{ set, pod }]));
  let remaining = queue.length;
  const reason = reasonFromStep(step);
  const onReady = (): void => (--remaining === 0 ? onDone() : surgeNext());
  function surgeNext(): void {
    const next = queue.shift();
    if (next) pods.surge(next, reason, undefined, onReady);
  }
  if (startsBeforeStopping(rolled, set.replicas)) for (let left = rolloutPace(rolled, set.replicas).surge; left > 0; left--) surgeNext();
  else for (const pod of queue.splice(0)) pods.evict(pod, reason, undefined, undefined, onReady);
}

const namedSets = memoize(({ pods }: World) =>
  memoize((step: ActionStep): ReadonlySet<PodSet> => new Set(step.pods?.flatMap((name) => pods.findSet(name) ?? []))),
);

export const surge: ActionHandler = {
  lasts: () => NO_TIME,
  begin(world, step, batch, execution) {
    cordon.begin(world, step, batch, execution);
    const restarting = new Set(world.pods.presentOn(batch, namedSets(world)(step)));
    function finish(set: PodSet): void {
      restarting.delete(set);
      // Each round of a merged batch has its own surge, so the drain must not find the new pod in a later round.
      if (batch.rounds > 1) world.pods.presentOn(batch, new Set([set]));
    }
    for (const set of new Set(restarting)) restart(world, step, set, () => finish(set));
    return {
      look: () => undefined,
      waitsFor() {
        const [first] = restarting;
        const label = first?.facts.label;
        return first && identified(`new pods of ${label} do not become Ready, so the old pods remain`, 'rollout-stalled', label);
      },
      failedAt: () => undefined,
      place: placeOf(step, 'pods'),
    };
  },
};
