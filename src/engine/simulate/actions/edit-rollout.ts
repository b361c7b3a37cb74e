/** The rolling update that follows an edit. Other steps run meanwhile and its new pods may not fit, so it proceeds by events. */
import { rolloutPace } from '../../../kubernetes/rolling-update.js';
import type { ActionStep } from '../../../model/plan.js';
import { definedFields } from '../../../model/values.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { World } from '../engine/world.js';
import { type SelectedPod, reasonFromStep, type RunningPod } from '../workload/pod-set.js';

/** Replaces `size` pods at a time, and the next one when a replacement is Ready. */
export function rollOutEdit(
  world: World,
  step: ActionStep,
  outdated: readonly SelectedPod[],
  { size, surges }: { size: number; surges: boolean },
): void {
  const { pods, clock } = world;
  const { set } = outdated[0]!;
  const reason = reasonFromStep(step);
  const remaining = outdated.map(({ pod }) => pod);
  const { unavailable } = rolloutPace(definedFields({ kind: set.kind, strategy: set.facts.strategy }), set.replicas);
  const isRunning = ({ name, address }: RunningPod): boolean => set.named(name)?.address === address && !set.named(name)!.terminating;

  /** A Deployment stops an old pod without waiting for its replacement, as far as `maxUnavailable` allows. */
  function makeRoom(pod: RunningPod): void {
    const isStalled = pods.unschedulable().some((waiting) => waiting.set === set);
    if (isStalled && isRunning(pod) && set.healthy() > set.replicas - unavailable) pods.remove({ set, pod }, reason);
  }

  function replaceNext(): void {
    let pod = remaining.pop();
    while (pod && !isRunning(pod)) pod = remaining.pop();
    if (!pod) return;
    if (!surges) return pods.evict({ set, pod }, reason, undefined, undefined, replaceNext);
    pods.surge({ set, pod }, reason, undefined, replaceNext);
    clock.schedule(clock.now + 1, EVENT_RANK.control, () => makeRoom(pod));
  }

  for (let started = 0; started < size; started++) replaceNext();
}
