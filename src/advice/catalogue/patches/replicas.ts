/** More replicas, for a workload that is known to run as several pods. */
import { dataEmptyDirOf, sharesVolume } from '../../../kubernetes/pod-data.js';
import { rolloutPace, startsBeforeStopping } from '../../../kubernetes/rolling-update.js';
import { canRunTwice, POD_AUTOSCALERS } from '../../../kubernetes/scalability.js';
import { isDns } from '../../../model/inventory.js';
import { numberAt, textAt, valuesAt } from '../../../model/values.js';
import type { InputObject } from './objects.js';
import { kubectlOn, patchCommand, patchOf, type Refusal, rolloutStatus, type Step, type Target, TIMEOUT } from './step.js';

const autoscalerOf = ({ objects, object }: Target): InputObject | undefined =>
  objects
    .inNamespace(POD_AUTOSCALERS.kind, object.namespace)
    .find(
      ({ value }) => textAt(value, 'spec.scaleTargetRef.kind') === object.kind && textAt(value, 'spec.scaleTargetRef.name') === object.name,
    );

const isKnownToScale = ({ inventory, workload }: Target): boolean =>
  canRunTwice(workload, inventory) || (inventory.dns !== undefined && isDns(workload, inventory.dns));

function obstacleOf(target: Target, autoscaler: InputObject | undefined, replicas: number): string | undefined {
  const { workload, noRoom } = target;
  const [autoscalerOwner] = valuesAt(autoscaler?.value, 'metadata.ownerReferences.kind');
  if (workload.managedBy !== undefined) return `its ${workload.managedBy} sets the number of replicas`;
  if (autoscalerOwner !== undefined) return `its ${String(autoscalerOwner)} sets the number of replicas`;
  if (autoscaler && (numberAt(autoscaler.value, 'spec.maxReplicas') ?? replicas) < replicas)
    return `HorizontalPodAutoscaler ${autoscaler.name} allows no further replica`;
  if (sharesVolume(workload) || dataEmptyDirOf(workload))
    return 'it keeps data in a volume, which a further replica would lack or compete for';
  if (!isKnownToScale(target) && (workload.scalable === false || !startsBeforeStopping(workload, 1)))
    return 'nothing shows that two of its pods may run at once';
  if (!isKnownToScale(target) && workload.hostPorts?.length) return 'clients of its host port would not reach a replica on another node';
  return noRoom;
}

export function addReplicas(target: Target, replicas: number): Step | Refusal {
  const { workload, object } = target;
  const autoscaler = autoscalerOf(target);
  const reason = obstacleOf(target, autoscaler, replicas);
  if (reason !== undefined) return { reason };
  const caveats = isKnownToScale(target)
    ? []
    : ['Two of its pods already run during each release. Its owner must confirm that two may run for good.'];
  // `rollout status` would return before an autoscaler has acted, and needs a workload that rolls out.
  const untilReady = `${kubectlOn('wait', object)} --for=jsonpath='{.status.readyReplicas}'=${replicas} ${TIMEOUT}`;
  if (autoscaler) {
    const patch = patchOf(autoscaler, { spec: { minReplicas: replicas } });
    const summary = [`set minReplicas of HorizontalPodAutoscaler ${autoscaler.name} to ${replicas}`];
    return { summary, patch, commands: [patchCommand(patch), untilReady], caveats };
  }
  const wait = rolloutPace(workload, replicas).pods === replicas ? rolloutStatus(object) : untilReady;
  return {
    summary: [`scale to ${replicas} replicas`],
    patch: patchOf(object, { spec: { replicas } }),
    commands: [`${kubectlOn('scale', object)} --replicas=${replicas}`, wait],
    caveats,
  };
}
