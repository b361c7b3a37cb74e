import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { defectStatus } from '../../../kubernetes/versions.js';
import { FIXES } from '../../../kubernetes/versions/defects.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { Batch } from '../plan/batches.js';
import { READINESS_REPROBE } from '../engine/timing.js';
import type { World } from '../engine/world.js';
import { durationQuestion } from '../engine/questions.js';

/** The feature gate that restores the old behaviour from 1.35 on. */
const GATE = 'ChangeContainerStatusOnKubeletRestart';

/** A step on all nodes is assumed to roll over them, which leaves each workload some Ready pods. */
const isEverywhere = ({ nodes }: ActionStep, { count }: Batch): boolean =>
  count === 0 || (nodes?.names.length === 0 && nodes.role === undefined && Object.keys(nodes.labels ?? {}).length === 0);

/**
 * A restarted kubelet reports its pods as not Ready until their next readiness probe, which removes them from their Services
 * (kubernetes#100277). This only matters if it affects all Ready pods of a workload at once.
 */
export function resetPodReadiness(world: World, step: ActionStep, batch: Batch): void {
  if (isEverywhere(step, batch)) return;
  const { workloads, clock, choices, population } = world;
  const resetsReadiness = (host: string): boolean => {
    const node = population.hosts.get(host)?.node;
    const version = (step.action === 'upgrade' ? step.to : undefined) ?? node?.kubeletVersion ?? world.before.kubernetesVersion;
    return defectStatus(FIXES.readinessForgotten, version) !== 'fixed' || node?.kubelet?.featureGates?.[GATE] === true;
  };
  const restarted = new Set(batch.hosts.filter(resetsReadiness));
  for (const set of new Set([...restarted].flatMap(workloads.on))) {
    const listed = set.listed();
    const own = set.pods.filter(({ host, alive, terminating }) => host !== undefined && restarted.has(host) && alive && !terminating);
    if (listed.length === 0 || !listed.every((address) => own.some((pod) => pod.address === address))) continue;
    // No plan avoids this for a single replica, so its delay is not explored.
    const delay =
      own.length === 1
        ? READINESS_REPROBE.likely
        : choices.range(
            'probed again',
            READINESS_REPROBE,
            durationQuestion('pods', 'take', ' to become Ready after a kubelet restart'),
            placeOf(step, 'component'),
          );
    if (delay === 0) continue;
    const cause = {
      at: clock.now,
      code: 'readiness-reset' as const,
      event: `${step.id} restarts the kubelet${restarted.size === 1 ? '' : 's'} of every pod of ${set.facts.label}: the pods are not Ready until their next readiness probe`,
      label: 'pods are not Ready until their next readiness probe',
      place: placeOf(step, 'component'),
    };
    for (const [index, { address }] of own.entries()) set.removeEndpoint(address, index === 0 ? [cause] : []);
    clock.schedule(clock.now + delay, EVENT_RANK.control, () => {
      for (const { name, address } of own) {
        const now = set.named(name);
        if (now?.alive && !now.terminating && now.address === address) set.list(address);
      }
    });
  }
}
