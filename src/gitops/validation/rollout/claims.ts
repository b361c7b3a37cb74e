/** Whether the new pods of a workload can get their claims (https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes). */
import { workloadsById } from '../../../kubernetes/dependencies/objects.js';
import { amountOf } from '../../../kubernetes/quantity.js';
import { rolloutPace } from '../../../kubernetes/rolling-update.js';
import { HOSTNAME } from '../../../kubernetes/scheduler/topology.js';
import type { Finding } from '../../../model/finding.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import { isEqual, type Json, listAt, recordAt, textAt, textsAt, valueAt, valuesAt } from '../../../model/values.js';
import { identified } from '../../../model/wording.js';
import { problem } from '../../../input/read/explain/problem.js';
import type { ClusterChange } from '../../clusters.js';
import { type DesiredObject, isWorkload, kindOf, namespaceOf, objectKey } from '../../../input/read/desired-object.js';
import { RolloutScheduler } from '../../../kubernetes/scheduler/rollout-scheduler.js';
import { placeIn } from '../../merge/manifest-needs.js';
import { sidesOf } from '../../merge/sides.js';
import { observedObjects } from '../../merge/volumes.js';
import type { Side } from '../surroundings.js';

const RULE = 'manifest/volume-conflict';

interface Conflict {
  readonly claim: string;
  /** `replicas`: several pods of the workload run at a time. `surge`: one more does during a rolling update. `shared`: another workload has it. */
  readonly cause: 'replicas' | 'surge' | 'shared';
  readonly text: string;
  readonly isCertain: boolean;
  /** The position of the volume in the pod. */
  readonly index: number;
}

/** Drivers whose volumes any node can mount, and those whose volumes draw all pods to one node. The project's own lists. */
const SHARED_FILES = /nfs|efs|smb|cephfs|file|fsx|fuse|s3/i;
const ON_ONE_NODE = /local|hostpath|lvm|zfs|no-provisioner/i;

const claimsOf = (object: DesiredObject): (string | undefined)[] =>
  listAt(object.value, 'spec.template.spec.volumes').map((volume) => {
    const name = textAt(volume, 'persistentVolumeClaim.claimName');
    return name && objectKey('PersistentVolumeClaim', namespaceOf(object), name);
  });

const find = (cluster: ClusterChange, side: Side, key: string): Json | undefined =>
  (cluster[side].get(key) ?? observedObjects(cluster).get(key))?.value;

/** The words that tell what stores a claim: its class, the provisioner of that, and the source of its volume. */
function storageOf(cluster: ClusterChange, side: Side, key: string): string {
  const spec = { ...recordAt(observedObjects(cluster).get(key)?.value, 'spec'), ...recordAt(find(cluster, side, key), 'spec') };
  const [volume, name] = [
    recordAt(find(cluster, side, `PersistentVolume ${textAt(spec, 'volumeName')}`), 'spec'),
    textAt(spec, 'storageClassName'),
  ];
  return [
    name,
    textAt(find(cluster, side, `StorageClass ${name}`), 'provisioner'),
    textAt(volume, 'csi.driver'),
    ...Object.keys(volume),
  ].join(' ');
}

/** Asks the scheduler if there is a snapshot. */
function staysOnOneNode(object: DesiredObject, workload: Workload, inventory: Inventory): boolean {
  const pod = recordAt(object.value, 'spec.template.spec');
  const attracts = listAt(pod, 'affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution');
  const terms = valuesAt(pod, 'affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.matchExpressions');
  const namesHost = terms.some(
    (term) => textAt(term, 'key') === HOSTNAME && textAt(term, 'operator') === 'In' && listAt(term, 'values').length === 1,
  );
  if (pod.nodeName || workload.nodeSelector?.[HOSTNAME] || namesHost || attracts.some((term) => textAt(term, 'topologyKey') === HOSTNAME))
    return true;
  return inventory.nodes.length > 0 && new RolloutScheduler(inventory, new Set(), []).begin(workload, false).eligible.length <= 1;
}

function conflictsOf(cluster: ClusterChange, side: Side, key: string): Conflict[] {
  const object = cluster[side].get(key);
  const { inventory } = sidesOf(cluster)[side === 'base' ? 'before' : 'after'];
  const workload = inventory && workloadsById(inventory).get(key);
  if (!object || !workload || workload.replicas === 0) return [];
  const isDaemonSet = workload.kind === 'DaemonSet';
  const { surge, unavailable } = rolloutPace(workload, 1);
  const hasSeveral = isDaemonSet || (workload.replicas ?? 1) > 1;
  const cause = hasSeveral ? 'replicas' : surge > 0 && unavailable === 0 && kindOf(object) === 'Deployment' ? 'surge' : undefined;
  const isApart = isDaemonSet || workload.spreading === 'required' || (workload.hostPorts?.length ?? 0) > 0;
  return claimsOf(object).flatMap((claim, index): Conflict[] => {
    const modes = claim === undefined ? [] : textsAt(find(cluster, side, claim), 'spec.accessModes');
    if (claim === undefined || modes.length !== 1 || !modes[0]!.startsWith('ReadWriteOnce')) return [];
    const isForOnePod = modes[0] === 'ReadWriteOncePod';
    const lead = `${claim} is ${modes[0]}, so`;
    const other =
      isForOnePod &&
      [...cluster[side]].find(
        ([own, one]) => own !== key && isWorkload(one) && valueAt(one.value, 'spec.replicas') !== 0 && claimsOf(one).includes(claim),
      );
    if (other)
      return [{ claim, index, cause: 'shared', isCertain: true, text: `${lead} the pods of ${key} and ${other[0]} cannot both start` }];
    const storage = storageOf(cluster, side, claim);
    const isHarmless = (): boolean =>
      SHARED_FILES.test(storage) || (!isApart && ON_ONE_NODE.test(storage)) || staysOnOneNode(object, workload, inventory);
    if (!cause || (!isForOnePod && isHarmless())) return [];
    const where = isForOnePod || isApart ? '' : ' on another node';
    const text =
      cause === 'replicas'
        ? `${lead} further pods of ${key} cannot start${where}`
        : `${lead} the rolling update of ${key} stalls: the new pod cannot start${where} while the old one runs`;
    return [{ claim, index, cause, text, isCertain: isForOnePod || (isApart && /\./.test(storage)) }];
  });
}

/** A claim that names its volume stays Pending unless that has its access modes and its size. */
function unboundClaim(cluster: ClusterChange, key: string): Finding[] {
  const claim = cluster.head.get(key);
  const volumeKey = `PersistentVolume ${textAt(claim?.value, 'spec.volumeName')}`;
  const volume = cluster.head.get(volumeKey)?.value;
  if (!claim || !volume || cluster.base.has(key) || observedObjects(cluster).has(key)) return [];
  const lacking = textsAt(claim.value, 'spec.accessModes').find(
    (mode) => !mode.includes('$') && !textsAt(volume, 'spec.accessModes').some((own) => own === mode || own.includes('$')),
  );
  const [wanted = 0, size = Infinity] = [
    valueAt(claim.value, 'spec.resources.requests.storage'),
    valueAt(volume, 'spec.capacity.storage'),
  ].map((one) => amountOf('storage', one));
  if (lacking === undefined && wanted <= size) return [];
  const text = `${key} stays Pending: ${volumeKey} ${lacking === undefined ? 'is smaller than its request' : `lacks the access mode ${lacking}`}`;
  return [problem(RULE, placeIn(claim, ['spec', 'volumeName']), identified(text, 'manifest/unbound-claim', key), 'cannot be bound')];
}

/** The conflicts that a change introduces, and the certain ones that its rollouts run into. */
export function claimConflicts(cluster: ClusterChange): Finding[] {
  const changed = new Set(cluster.changed);
  const users = [...cluster.head].filter(
    ([key, object]) => isWorkload(object) && claimsOf(object).some((claim) => claim && (changed.has(key) || changed.has(claim))),
  );
  const conflicts = users.flatMap(([key, object]) => {
    const earlier = conflictsOf(cluster, 'base', key);
    const rollsOut = !isEqual(valueAt(cluster.base.get(key)?.value, 'spec.template'), valueAt(object.value, 'spec.template'));
    return conflictsOf(cluster, 'head', key).flatMap(({ claim, cause, text, isCertain, index }) => {
      const stallsNow = cause === 'surge' && rollsOut && cluster.base.has(key);
      const isOld = earlier.some((one) => one.claim === claim && one.cause === cause && one.isCertain === isCertain);
      if (isOld && !(stallsNow && isCertain)) return [];
      const place = placeIn(object, ['spec', 'template', 'spec', 'volumes', index]);
      const severity = isCertain && (cause !== 'surge' || stallsNow) ? 'error' : 'warning';
      return [problem(RULE, place, identified(text, 'manifest/claim-conflict', key, claim, cause), 'cannot be shared', severity)];
    });
  });
  return [
    ...conflicts,
    ...cluster.changed.filter((key) => key.startsWith('PersistentVolumeClaim ')).flatMap((key) => unboundClaim(cluster, key)),
  ];
}
