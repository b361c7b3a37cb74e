/** What does not come back with a new pod: a Job that has failed, and data in a pod or on a deleted node. */
import { installationsByWorkload } from '../../../kubernetes/addons/installations.js';
import { runtimeEdgesTo } from '../../../kubernetes/dependencies/dependents.js';
import { serviceId, workloadId } from '../../../kubernetes/dependencies/entity.js';
import { hasNodeLocalData, replicatesItself } from '../../../kubernetes/pod-data.js';
import { type Inventory, isPinnedToNode, type Workload, workloadPath } from '../../../model/inventory.js';
import { memoizePerKey } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { ObjectChanges } from '../dependencies/object-changes.js';
import type { ImpactLedger } from '../engine/ledger.js';
import type { Observer } from '../observe/observer.js';
import type { ServiceFacts } from '../service/service-facts.js';
import { trackJob } from './job-failures.js';
import type { PodSet, RunningPod } from './pod-set.js';
import type { RunContext } from './run-context.js';
import { type DataLoss, dataLossOf, describeLostData } from '../../../kubernetes/software/data-loss.js';
import { workloadOfFacts } from './serving.js';

export interface LossContext extends Pick<RunContext, 'inventory' | 'workloads' | 'machines' | 'choices' | 'assume'> {
  readonly services: readonly ServiceFacts[];
  readonly ledger: ImpactLedger;
  readonly objects: ObjectChanges;
}

export interface PodLoss {
  readonly pod: RunningPod;
  readonly cause: Cause;
  /** The pod object is deleted or has failed. Otherwise its containers restart after a reboot. */
  readonly isDeleted: boolean;
  /** See `PodFailure`. */
  readonly isDisruption: boolean;
}

export interface Losses {
  /** Whether `record` needs to know about the pods of a set. */
  readonly tracks: (set: PodSet) => boolean;
  /** Only the first report of a pod counts. */
  readonly record: (set: PodSet, loss: PodLoss) => void;
  /** A Job that has failed gets no new pods. */
  readonly hasFailed: (set: PodSet) => boolean;
  readonly observe: Observer | undefined;
}

/** Add-ons have their own model of their data, and so have workloads that an operator pins to a node. */
const losesDataWithNode = memoizePerKey(
  (inventory: Inventory, workload: Workload): boolean =>
    workload.kind !== 'DaemonSet' &&
    hasNodeLocalData(workload) === true &&
    !isPinnedToNode(workload) &&
    !installationsByWorkload(inventory).has(workloadPath(workload)),
);

/** Whether the replicas seem to copy data to each other: by their program, a Service for each, or settings that name their own Service. */
export function hasPeers({ inventory, services }: Pick<LossContext, 'inventory' | 'services'>, workload: Workload): boolean {
  const own = services.filter(({ behind }) => behind.includes(workloadPath(workload)));
  const namesItself = ({ service }: ServiceFacts): boolean =>
    service.clusterIP === 'None' && runtimeEdgesTo(inventory, serviceId(service)).some(({ from }) => from === workloadId(workload));
  const selectsSome = ({ selections }: ServiceFacts): boolean => [...(selections?.values() ?? [])].some(({ isStandby }) => !isStandby);
  return replicatesItself(workload) || own.some((service) => selectsSome(service) || namesItself(service));
}

export function createLosses(context: LossContext): Losses {
  const { inventory, workloads, machines, ledger, objects } = context;
  const trackers = new Map<PodSet, (loss: PodLoss) => void>();
  const reported = new Set<string>();
  const failed = new Set<PodSet>();
  /** Losses that count once their workload wants pods again. One that is removed on purpose loses nothing. */
  const awaitingPods = new Map<PodSet, () => void>();
  const onNodes = new Map<PodSet, Workload>();
  let seenMachines = machines.version;

  /** Most data may be a cache, so its loss is only possible. Peers keep their data as long as one of them runs. */
  function trackData(set: PodSet, workload: Workload, data: DataLoss): (loss: PodLoss) => void {
    const { emptyDir } = data;
    const { key, label, pods } = set.facts;
    const lost = new Map<unknown, Cause>();
    let wasEmpty = false;
    return ({ pod, cause, isDeleted }) => {
      if ((emptyDir && !isDeleted) || !pod.inventoryEntry || lost.has(pod.inventoryEntry)) return;
      lost.set(pod.inventoryEntry, cause);
      wasEmpty ||= !set.pods.some(({ name, alive, terminating }) => name !== pod.name && alive && !terminating);
      if (lost.size < pods.length || (!wasEmpty && hasPeers(context, workload))) return;
      const path = emptyDir?.paths?.[0];
      const where =
        emptyDir?.type === 'emptyDir' ? `emptyDir ${emptyDir.volume}${path === undefined ? '' : ` (${path})`}` : describeLostData(data);
      const isCertain = wasEmpty && data.isCertain === true;
      const event = `${label} ${isCertain ? 'loses' : 'may lose'} its data${wasEmpty ? '' : ' unless its replicas copy it'}: the plan ${isDeleted ? 'deletes' : 'restarts'} ${pods.length === 1 ? 'its only pod' : 'each of its pods'}, and with it ${where}`;
      const causes = [
        ...lost.values(),
        { at: cause.at, event, label: 'deleted with its pod', place: placeOf(workload, emptyDir ? 'mounts' : 'images') },
      ];
      const entry = { class: { loss: emptyDir ? 'emptyDir' : 'container' }, target: label, exposure: !isCertain, causes };
      awaitingPods.set(set, () => ledger.state('irreversible-loss', `emptyDir ${key}`, entry));
    };
  }

  function observeNodes(set: PodSet, workload: Workload): void {
    const { key, label, pods } = set.facts;
    const stops = pods.map(({ node }) => ({ node: node ?? '', stop: machines.get(node ?? '')?.stop }));
    if (!stops.every(({ stop }) => stop?.gone)) return;
    onNodes.delete(set);
    if (objects.hasDeletedClaims()) return;
    const causes = stops.map(({ node, stop }): Cause => ({ at: stop!.at, event: `${node} is deleted`, nodes: [node], place: stop!.place }));
    const event = `${label} loses its data${pods.length > 1 ? ' unless it is copied between the steps' : ''}: the plan deletes every node that holds it`;
    const at = Math.max(...causes.map((cause) => cause.at));
    causes.push({ at, event, label: 'bound to its node', place: placeOf(workload, 'volumes'), hazard: 'workload/data-left-behind' });
    ledger.state('irreversible-loss', `nodes of ${key}`, { class: { loss: 'node' }, target: label, causes });
  }

  for (const set of workloads.sets) {
    const workload = workloadOfFacts(inventory, set.facts);
    if (!workload) continue;
    if (losesDataWithNode(inventory, workload)) onNodes.set(set, workload);
    const data = dataLossOf(inventory, workload);
    if (data.answer === 'yes') trackers.set(set, trackData(set, workload, data));
    if (workload.kind !== 'Job') continue;
    const fails = trackJob(context, set, workload, workload.job ?? {});
    trackers.set(set, (loss) => {
      if (set.replicas > 0 && !failed.has(set) && fails(loss)) failed.add(set);
    });
  }

  function observe(): void {
    for (const [set, report] of awaitingPods) if (set.replicas > 0 && awaitingPods.delete(set)) report();
    if (seenMachines === machines.version) return;
    seenMachines = machines.version;
    if (onNodes.size > 0 && machines.removed().length > 0) for (const [set, workload] of onNodes) observeNodes(set, workload);
  }

  return {
    tracks: (set) => trackers.has(set),
    record(set, loss) {
      const id = `${set.facts.key} ${loss.pod.name} ${loss.pod.address}`;
      if (!reported.has(id) && reported.add(id)) trackers.get(set)?.(loss);
    },
    hasFailed: (set) => failed.has(set),
    observe: trackers.size + onNodes.size > 0 ? observe : undefined,
  };
}
