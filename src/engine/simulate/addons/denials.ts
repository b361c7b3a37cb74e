/** Evictions that a webhook denies with an error. kubectl only retries status 429 (kubernetes/kubectl `pkg/drain/drain.go`, evictPods). */
import type { Cause } from '../../../model/timeline.js';
import type { Drain } from '../drain/types.js';
import type { SelectedPod } from '../workload/pod-set.js';
import { operatorsOf } from './operators.js';

/** Whether a drain fails on this pod. The drains of platforms are assumed to try again, as Karpenter and the Jobs of controllers do. */
export function isDenied({ world, step, reason }: Drain, { set, pod }: SelectedPod): boolean {
  if (step.repeats === true || !operatorsOf(world)?.denialOf(set, pod)) return false;
  if (!step.unwritten) return true;
  world.assume({
    fact: `whether ${step.id} repeats an eviction that a webhook denies`,
    assumed: 'it does, until its timeout',
    why: 'kubectl gives up at once, but controllers usually try again',
    place: reason.place,
  });
  return false;
}

/** The operator moves the pods later, whatever becomes of the drain. Returns why the drain fails. */
export function denyEvictions({ world, at, reason }: Drain, pods: readonly SelectedPod[]): { addon: string; causes: Cause[] } {
  const operators = operatorsOf(world)!;
  const causes = pods.map(({ set, pod }) => {
    operators.requestMove(set, pod, () => {
      const current = set.named(pod.name);
      if (current?.alive && !current.terminating) world.pods.evict({ set, pod: current }, reason, undefined);
    });
    const { text, place } = operators.denialOf(set, pod)!;
    return { at, code: 'eviction-denied' as const, event: `the eviction of ${pod.name} is not retried: ${text}`, label: text, place };
  });
  return { addon: operators.denialOf(pods[0]!.set, pods[0]!.pod)!.addon, causes };
}
