/**
 * Follows canDeleteInstanceManagerPDB (`controller/instance_manager_controller.go`), ListVolumePDBProtectedHealthyReplicasRO
 * (`datastore/longhorn.go`), shouldEvictReplica (`controller/node_controller.go`) and getDiskCandidates (`scheduler/replica_scheduler.go`).
 */
import { EXCLUDE_LABEL } from '../../../kubernetes/external-load-balancers.js';
import { exactDuration } from '../../../model/duration.js';
import { placeOf } from '../../../model/place.js';
import type { ClusterView, EvictionVerdict, Member, Operator, Outage, DisruptionReason } from '../../../kubernetes/addons/addon.js';
import { TERMINATING } from '../karpenter/karpenter.js';
import { ASSUMED_RESYNC_WAIT_MS } from '../../../kubernetes/addons/members.js';
import type { Storage, Volume } from './storage.js';

/** Stands for the nodes that the plan adds. */
const ADDED_NODE = '';

interface Replica {
  readonly volume: Volume;
  readonly siblings: readonly Replica[];
  node: string;
  /** Its disk was removed with its node. */
  isErased: boolean;
}

/** Tracks where the replicas are in one scenario. The work per change is proportional to the replicas that are out of sync. */
export function simulateReplicas(storage: Storage, view: ClusterView): Operator {
  const { managers, volumes, rebuildDelay } = storage;
  const replicasOf = new Map<Volume, readonly Replica[]>();
  const nodes = [...managers.keys()];
  const onNode = new Map(nodes.map((node) => [node, new Set<Replica>()]));
  for (const volume of volumes) {
    const siblings: Replica[] = [];
    siblings.push(...volume.nodes.map((node) => ({ volume, siblings, node, isErased: false })));
    replicasOf.set(volume, siblings);
    for (const replica of siblings) onNode.get(replica.node)?.add(replica);
  }
  const degraded = new Set<Replica>();
  let nextTarget = 0;

  const managersOn = (node: string): readonly Member[] => managers.get(node) ?? [];
  const isDown = ({ node, isErased }: Replica): boolean =>
    isErased || managersOn(node).some((manager) => view.outOfSync.get(manager) === 'down');
  const isNodeInSync = (node: string): boolean => managersOn(node).every((manager) => !view.outOfSync.has(manager));
  /** A single or detached replica misses no writes. */
  const isInSync = (replica: Replica): boolean =>
    !isDown(replica) && (replica.siblings.length === 1 || !replica.volume.isAttached || isNodeInSync(replica.node));
  /** Only a replica on a schedulable node is protected by a budget of its own. */
  const hasCopyBeyond = (node: string, volume: Volume): boolean =>
    replicasOf.get(volume)!.some((other) => other.node !== node && isInSync(other) && !view.isCordoned(other.node));
  const isInUse = ({ consumers, isAttached }: Volume): boolean => (consumers.length > 0 ? consumers.some(view.isScheduled) : isAttached);

  function targetFor(replica: Replica): string | undefined {
    const { volume, siblings } = replica;
    const others = siblings.filter((other) => other !== replica && !other.isErased).map(({ node }) => node);
    const zoneOf = (node: string): string | undefined => view.labelOf(node, 'topology.kubernetes.io/zone');
    const accepts = (node: string): boolean =>
      (node !== replica.node || replica.isErased) &&
      volume.accepts(node) &&
      (volume.sharesZones || others.every((other) => zoneOf(other) !== zoneOf(node))) &&
      (storage.usesCordonedNodes || !view.isCordoned(node)) &&
      managersOn(node).every((manager) => view.outOfSync.get(manager) !== 'down');
    for (let tried = 0; tried < nodes.length; tried++) {
      const node = nodes[nextTarget++ % nodes.length]!;
      if (!others.includes(node) && accepts(node)) return node;
    }
    if (view.addedNodes().length > 0 || managersOn(replica.node).some(view.hasSurgeNode)) return ADDED_NODE;
    return volume.sharesNodes && volume.sharesZones ? others.find(accepts) : undefined;
  }

  function rebuild(replica: Replica): void {
    const target = replica.volume.canRebuild ? targetFor(replica) : undefined;
    if (target === undefined) return;
    onNode.get(replica.node)?.delete(replica);
    onNode.get(target)?.add(replica);
    replica.node = target;
    replica.isErased = false;
  }

  function holdsDrain(node: string, volume: Volume, drainPolicy: string): boolean {
    if (drainPolicy === 'always-allow') return false;
    if (drainPolicy === 'block-for-eviction') return true;
    return !hasCopyBeyond(node, volume) && (drainPolicy !== 'allow-if-replica-is-stopped' || isInUse(volume));
  }

  function refusalFor(node: string, volume: Volume, drainPolicy: string, isCopying: boolean): DisruptionReason {
    const others = replicasOf.get(volume)!.filter((other) => other.node !== node);
    const isLast = !hasCopyBeyond(node, volume);
    const which = !isLast
      ? 'a replica'
      : others.some(isInSync)
        ? 'a replica, with all others on cordoned nodes,'
        : 'the last healthy replica';
    const isRecovering = isLast && others.some((other) => !view.isCordoned(other.node) && (!isDown(other) || other.isErased));
    return {
      text: `${node} holds ${which} of Longhorn volume ${volume.name} (node-drain-policy: ${drainPolicy})`,
      place: volume.place,
      isTemporary: isCopying || isRecovering,
    };
  }

  function mayEvict(manager: Member): EvictionVerdict {
    if (!view.hasBudget(manager)) return 'budget';
    const node = manager.node!;
    if (storage.needsCordon && view.labelOf(node, EXCLUDE_LABEL) === TERMINATING)
      return {
        text: `Karpenter does not cordon ${node}, so Longhorn keeps its budget without kubernetes-cluster-autoscaler-enabled`,
        place: placeOf(manager.workload),
      };
    const attached = storage.attachedForGood.get(node)?.[0];
    if (attached)
      return {
        text: `Longhorn volume ${attached.name} stays attached to ${node}, because the drain evicts no pod that uses it`,
        place: attached.place,
      };

    const drainPolicy = view.settings.at(-1) ?? storage.drainPolicy;
    const blocking = (): Replica[] =>
      [...onNode.get(node)!].filter(({ isErased, volume }) => !isErased && holdsDrain(node, volume, drainPolicy));
    const evictsReplicas = drainPolicy.startsWith('block-for-eviction');
    const isCopying =
      evictsReplicas && !view.hasElapsed(manager, 'the eviction of Longhorn replicas', exactDuration(ASSUMED_RESYNC_WAIT_MS));
    if (evictsReplicas && !isCopying) blocking().forEach(rebuild);
    const [replica] = blocking();
    if (replica) return refusalFor(node, replica.volume, drainPolicy, isCopying);
    // A failed replica is stopped, but counts like any other.
    const countsFailed = drainPolicy.startsWith('block');
    const failed = countsFailed && storage.failedOn.get(node)?.find((volume) => !hasCopyBeyond(node, volume));
    if (!failed) return 'allow';
    return {
      text: `${node} holds a failed replica of Longhorn volume ${failed.name}, which has no healthy one on a schedulable node`,
      place: failed.place,
    };
  }

  function outageOf(siblings: readonly Replica[]): Outage[] {
    const { volume } = siblings[0]!;
    const isLost = siblings.every(({ isErased }) => isErased);
    if (siblings.some(isInSync) || !siblings.some(isDown) || !(isLost || isInUse(volume))) return [];
    const reason = {
      text: isLost ? 'its last replica is deleted with the node, so the data is lost' : 'no healthy replica is left',
      place: volume.place,
    };
    const members = siblings.flatMap(({ node }) => managersOn(node));
    // A pod that starts together with the instance manager just waits for it.
    if (!isLost && members.some(view.isStarting) && volume.consumers.some(view.isStarting)) return [];
    return [{ kind: 'data-unavailable', target: `Longhorn volume ${volume.name}`, reason, members, isPossible: !siblings.every(isDown) }];
  }

  function isRebuildDue(replica: Replica): boolean {
    const delay = exactDuration(rebuildDelay + ASSUMED_RESYNC_WAIT_MS);
    const isDue = isDown(replica) && view.hasElapsed(managersOn(replica.node)[0]!, 'the rebuild of Longhorn replicas', delay);
    return isDue && replica.volume.isAttached && replica.siblings.some((source) => !isDown(source));
  }

  return {
    mayEvict,
    onDown({ node }) {
      for (const replica of onNode.get(node!)!) degraded.add(replica);
    },
    onNodeRemoved({ node }) {
      for (const replica of onNode.get(node!)!) {
        replica.isErased = true;
        degraded.add(replica);
      }
    },
    update() {
      for (const replica of degraded) {
        if (isRebuildDue(replica)) rebuild(replica);
        if (isInSync(replica)) degraded.delete(replica);
      }
      return [...new Set([...degraded].map(({ siblings }) => siblings))].flatMap(outageOf);
    },
    isRecovered: () => ![...degraded].some(({ volume }) => volume.isAttached),
    obstacleTo: () => storage.neverHealthy && `volume ${storage.neverHealthy.name} cannot get all its replicas`,
  };
}
