import type { Taint } from '../../../kubernetes/scheduler/framework.js';
import { reasonFromStep } from '../workload/pod-set.js';
import { noExecuteTolerationTime } from '../workload/tolerations.js';
import type { ActionStep } from '../../../model/plan.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { ActionHandler } from './handler.js';
import { OUT_OF_SERVICE_TAINT } from '../workload/volume-attachment.js';
import { textsOf } from './labels.js';

/**
 * `kubectl taint`: `key=value:Effect` sets a taint, and a trailing `-` removes it. NoExecute also deletes the running pods, at once or
 * after their tolerationSeconds, regardless of PodDisruptionBudgets
 * (https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#concepts).
 */
export const taint: ActionHandler = {
  begin: (world, step, batch) => () => {
    for (const { taint: one, on } of taintsOf(step)) {
      if (one.effect === 'PreferNoSchedule') continue;
      world.nodeState.taint(batch, one, on);
      for (const host of on && one.key === OUT_OF_SERVICE_TAINT ? batch.hosts : []) {
        world.nodeState.markOutOfService(host);
        world.recoveredHosts.add(host);
      }
      if (one.effect !== 'NoExecute') continue;
      if (!on) {
        world.nodeState.groupCapacity.restore(batch);
        continue;
      }
      world.nodeState.groupCapacity.drain(batch, 1, step.id, reasonFromStep(step).place);
      const affected = [...world.pods.select(undefined, batch.hosts), ...world.pods.rescheduledOnto(batch)];
      for (const { set, pod } of affected) {
        const toleration = noExecuteTolerationTime(set.facts, one);
        if (toleration === null) continue;
        world.clock.schedule(world.clock.now + toleration, EVENT_RANK.control, () => {
          const still = set.named(pod.name);
          if (still && !still.terminating && still.host === pod.host)
            world.pods.evict({ set, pod: still }, reasonFromStep(step), undefined);
        });
      }
    }
  },
};

/** The taints that a step sets or removes. */
export function taintsOf(step: ActionStep): { readonly taint: Taint; readonly on: boolean }[] {
  return textsOf(step).flatMap((text) => {
    const [, key, value, effect, off] =
      /^([^=:\s-][^=:\s]*?)(?:=([^:\s]*))?(?::(NoSchedule|PreferNoSchedule|NoExecute))?(-)?$/.exec(text) ?? [];
    if (key === undefined) return [];
    const effects = effect !== undefined ? [effect] : off === '-' ? ['NoSchedule', 'NoExecute'] : [];
    return effects.map((one) => ({ taint: { key, ...(value !== undefined && { value }), effect: one }, on: off !== '-' }));
  });
}
