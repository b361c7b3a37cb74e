/** Reports a store whose new pods no longer have their data on a volume claim. */
import { type DesiredObject, isWorkload, nameOf, namespaceOf } from '../../input/read/desired-object.js';
import { problem } from '../../input/read/explain/problem.js';
import { workloadsById } from '../../kubernetes/dependencies/objects.js';
import { isAuxiliary, isTemporary, looksLikeData } from '../../kubernetes/pod-data.js';
import { isAtDataPath } from '../../kubernetes/software/data-loss.js';
import { isWithin } from '../../kubernetes/software/embedded-store.js';
import { declaredFact, programsOf } from '../../kubernetes/software/evidence.js';
import type { Finding } from '../../model/finding.js';
import { isEqual, recordsOf, stringOf, textAt, valueAt } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import type { ClusterChange } from '../clusters.js';
import { nameIn, sidesOf } from './sides.js';

interface VolumeMount {
  readonly volume: string;
  readonly path: string;
  /** The field of the volume that names its source, such as `emptyDir`. */
  readonly type: string;
}

const CLAIM = 'persistentVolumeClaim';
/** These hold what the API server has, and nothing that a pod writes (https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/). */
const PROJECTED = ['configMap', 'secret', 'downwardAPI', 'projected'];

const containersOf = ({ value }: DesiredObject) => recordsOf(valueAt(value, 'spec.template.spec.containers'));

/** A claim template takes precedence over a volume of its name, and a volume without a source is an emptyDir (kubernetes/api `types.go`). */
function writableMountsOf(object: DesiredObject): VolumeMount[] {
  const volumes = recordsOf(valueAt(object.value, 'spec.template.spec.volumes'));
  const templates = recordsOf(valueAt(object.value, 'spec.volumeClaimTemplates')).map((claim) => textAt(claim, 'metadata.name'));
  const typeOf = (name: string): string => {
    const fields = Object.entries(volumes.find((one) => one.name === name) ?? {});
    return templates.includes(name) ? CLAIM : (fields.find(([key, source]) => key !== 'name' && source !== null)?.[0] ?? 'emptyDir');
  };
  return containersOf(object)
    .flatMap(({ volumeMounts }) => recordsOf(volumeMounts).filter(({ readOnly }) => readOnly !== true))
    .map(({ name, mountPath }) => ({
      volume: stringOf(name),
      path: stringOf(mountPath).replace(/(?<=.)\/$/, ''),
      type: typeOf(stringOf(name)),
    }))
    .filter(({ type }) => !PROJECTED.includes(type));
}

/** The mounts of claims whose folder no longer lasts. A claim that is only mounted elsewhere may have moved with the data directory. */
function lostMounts(old: DesiredObject, now: DesiredObject): (VolumeMount & { readonly successor: VolumeMount | undefined })[] {
  const before = writableMountsOf(old);
  const after = writableMountsOf(now);
  const isNew = (mount: VolumeMount): boolean => !before.some((one) => isEqual(one, mount));
  return before.flatMap((mount) => {
    const [successor] = after.filter(({ path }) => isWithin(mount.path, path)).toSorted((a, b) => b.path.length - a.path.length);
    const isKept =
      successor?.path === mount.path
        ? !isTemporary(successor)
        : after.some((one) => !isTemporary(one) && (one === successor || isNew(one)));
    return mount.type !== CLAIM || isKept ? [] : { ...mount, successor };
  });
}

/** The earlier version of a workload, also if it gets another kind or name. */
function predecessorOf(key: string, { base, head, changed }: ClusterChange): DesiredObject | undefined {
  const now = head.get(key)!;
  if (base.has(key)) return base.get(key);
  const imagesOf = (object: DesiredObject): unknown[] => containersOf(object).map(({ image }) => image);
  return changed
    .flatMap((other) => (head.has(other) ? [] : base.get(other)!))
    .filter((old) => isWorkload(old) && namespaceOf(old) === namespaceOf(now))
    .find((old) => nameOf(old) === nameOf(now) || isEqual(imagesOf(old), imagesOf(now)));
}

function findingOf(key: string, cluster: ClusterChange): Finding | undefined {
  const now = cluster.head.get(key);
  const old = now && isWorkload(now) && predecessorOf(key, cluster);
  const lost = old ? lostMounts(old, now) : [];
  const inventory = lost.length > 0 && sidesOf(cluster).after.inventory;
  const workload = inventory && workloadsById(inventory).get(key);
  if (!workload) return undefined;
  const declared = declaredFact(inventory, workload, 'losesData')?.answer;
  const programs = programsOf(inventory, workload);
  const store = programs.find((program) => program?.row.keepsData);
  const mount = lost.find(({ volume, path, successor }) => {
    const named = { volume, paths: [path] };
    if (declared !== undefined) return declared === 'yes' && !isAuxiliary(named);
    if (store) return isAtDataPath(named, store) || (!isAuxiliary(named) && writableMountsOf(now!).every(isTemporary));
    // An unknown application that drops the folder too may have moved its data to a database.
    return programs.includes(undefined) && (successor !== undefined || workload.kind === 'StatefulSet') && looksLikeData(named, true);
  });
  if (!mount) return undefined;
  const { volume, path, successor } = mount;
  const instead = successor ? `${successor.type} ${successor.volume}` : 'no volume';
  const text = `${nameIn(cluster, key)} has ${instead} at ${path} in place of a volume claim, so it starts without its data and loses what it writes`;
  const isCertain = store?.sign === 'image' && !store.row.oftenDisposable;
  const place = { file: now!.place.file, pointer: `${now!.place.pointer}/spec/template/spec` };
  return problem(
    'manifest/volume-replaced',
    place,
    identified(text, 'manifest/replaced-volume', key, volume),
    'has no claim',
    isCertain ? 'error' : 'warning',
  );
}

export const replacedVolumes = (cluster: ClusterChange): Finding[] => cluster.changed.flatMap((key) => findingOf(key, cluster) ?? []);
