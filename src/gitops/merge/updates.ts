/** The effect of creating or changing one object. */
import { graphOf } from '../../kubernetes/dependencies/graph.js';
import { firstOf } from '../../model/list.js';
import type { MergeAction } from '../../model/merge.js';
import type { Place } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import { type FieldPath, fieldNames } from '../desired/changed-fields.js';
import { changedImmutableField, type ImmutableField } from '../desired/immutable-fields.js';
import { type DesiredObject, isWorkload, kindOf } from '../../input/read/desired-object.js';
import { refusalOf } from '../validation/admission.js';
import { listAt, numberAt, textAt, valueAt } from '../../model/values.js';
import { problem } from '../../input/read/explain/problem.js';
import type { ClusterChange } from '../clusters.js';
import { noiseOf } from '../diff/noise.js';
import { replacedKey, withoutDigest } from '../generated-names.js';
import { updateMethod } from '../policies.js';
import { isSynced } from './forced-syncs.js';
import { LISTED, type Outcome } from './outcome.js';
import { dataFindings, describeData } from './removals.js';
import { hasNewTemplate, type Restart, restartOf, restartOutcome } from './restarts.js';
import { generatedChanges, shortName, sidesOf, storedChanges } from './sides.js';
import { affectedData, observedObjects } from './volumes.js';
import { isIdleHook, isSyncHook } from '../hooks.js';

export type Update = Outcome & { readonly restart?: Restart };

/** `key` is an object of the head that is changed, or applied again. Undefined if the cluster stays as it is, or if that is unknown. */
export function updateOutcome(cluster: ClusterChange, key: string): Update | undefined {
  const [old, now] = [cluster.base.get(key), cluster.head.get(key)!];
  const plain = (action: MergeAction, ...details: string[]): Outcome => ({
    effect: { action, object: shortName(key), details },
    findings: [],
  });
  const mistake = refusalOf(cluster, 'head', key);
  if (mistake) return plain('reject', mistake);
  if (cluster.maybeOld.has(key)) return undefined;
  const isOfApplication = now.delivery.deployer.kind === 'Application';
  if (isOfApplication && isIdleHook(now.value)) return plain('skip', 'a hook that a successful sync does not apply');
  // A hook does not put its Application out of sync: `CompareAppState` in argoproj/argo-cd `controller/state.go`.
  const hook = isOfApplication && isSyncHook(now.value) ? ['a hook, which is created with the next sync'] : [];
  const replaced = replacedKey(cluster, key);
  if (replaced !== undefined) {
    const details = [
      ...describeChanges(cluster.base.get(replaced)!, now, generatedChanges(cluster, key)),
      ...describeReaders(cluster, key),
    ];
    return { effect: { action: 'update', object: withoutDigest(key), details: [...details, 'its name gets a new hash'] }, findings: [] };
  }
  if (!old)
    return observedObjects(cluster).has(key) ? plain('update', 'it exists already and is now managed here') : plain('create', ...hook);
  const method = updateMethod(old, now);
  const fields = storedChanges(cluster, key);
  const changes = describeChanges(old, now, fields);
  if (method === 'force-replace' && isSynced(cluster, key))
    return recreation(cluster, key, 'of Force=true and Replace=true', now.place, changes);
  // An object that was refused before may not exist.
  const wasRefused = refusalOf(cluster, 'base', key) !== undefined;
  if (fields.length === 0) return wasRefused ? plain('update', 'it is no longer rejected') : undefined;
  if (method === 'never') return plain('skip', 'changed, but its deployer does not update it');
  if (kindOf(old) !== kindOf(now)) return plain('replace', `it takes the place of the ${kindOf(old)} of the same name`);
  const immutable = wasRefused ? undefined : changedImmutableField(old, now, observedObjects(cluster).get(key));
  if (immutable && method !== 'recreate') return refusal(cluster, key, immutable);
  if (immutable && hook.length > 0 && kindOf(now) === 'Job') return plain('replace', ...hook, ...changes);
  if (immutable) return recreation(cluster, key, reasonOf(immutable), placeOfField(now, immutable), []);
  const restart = restartOf(cluster, key, false);
  if (restart) return { ...restartOutcome(restart, cluster, changes), restart };
  if (isWorkload(now) && hasNewTemplate(old, now))
    return plain('restart', 'its pods are replaced in the steps of its strategy', ...changes);
  if (fields.every(noiseOf)) return { effect: { ...plain('update', ...changes).effect, incidental: true }, findings: [] };
  return plain('update', ...changes, ...hook, ...describeReaders(cluster, key));
}

const reasonOf = ({ path, reason = 'is immutable' }: ImmutableField): string => `${path} ${reason}`;
const placeOfField = ({ place }: DesiredObject, { path }: ImmutableField): DesiredObject['place'] => ({
  file: place.file,
  pointer: `${place.pointer}/${path.replaceAll('.', '/')}`,
});

/** Why the update may never reach the API server in this form. */
function whyUncertain({ base, head, ambiguous }: ClusterChange, key: string): string | undefined {
  const { deployer } = head.get(key)!.delivery;
  if (ambiguous.includes(key)) return 'its other declaration is the one that is applied';
  if (valueAt(deployer.object?.value, 'spec.ignoreDifferences')) return `${shortName(deployer.id)} ignores the field`;
  if (key.startsWith('Pod ')) return deployer.kind === 'folder' ? 'the Pod was deleted after it finished' : undefined;
  if (!key.startsWith('Job ')) return undefined;
  if (deployer.charts.length > 0) return 'the chart names the Job after the revision of the release';
  const expires = valueAt(base.get(key)!.value, 'spec.ttlSecondsAfterFinished') !== undefined;
  return expires || deployer.kind === 'folder' ? 'the Job was deleted after it finished' : undefined;
}

function refusal(cluster: ClusterChange, key: string, field: ImmutableField): Outcome {
  const object = cluster.head.get(key)!;
  const { deployer } = object.delivery;
  const doubt = whyUncertain(cluster, key);
  const blocked = deployer.kind === 'Kustomization' ? `, which also blocks the rest of ${shortName(deployer.id)}` : '';
  const reason = `${reasonOf(field)}${doubt === undefined ? blocked : `, unless ${doubt}`}`;
  const message = identified(`the API server rejects the update of ${key}: ${reason}`, 'rejected-update', key);
  const finding = problem('manifest/rejected', placeOfField(object, field), message, 'cannot be changed', doubt ? 'warning' : 'error');
  return { effect: { action: 'reject', object: key, details: [reason] }, findings: [{ ...finding, references: [field.source] }] };
}

function recreation(cluster: ClusterChange, key: string, reason: string, place: Place, changes: readonly string[]): Outcome {
  const details = [`deleted and created again, because ${reason}`];
  const restart = restartOf(cluster, key, true);
  const { effect, findings } = restart ? restartOutcome(restart, cluster, []) : { effect: { details: [] }, findings: [] };
  const data = affectedData([key], cluster);
  return {
    effect: {
      ...effect,
      action: 'replace',
      object: shortName(key),
      details: [...details, ...effect.details, ...(data ? [describeData(data)] : []), ...changes],
      ...(data && { data: data.outcome }),
    },
    findings: [...findings, ...dataFindings(key, data, place)],
  };
}

const imagesOf = ({ value }: DesiredObject): Map<unknown, string | undefined> =>
  new Map(listAt(value, 'spec.template.spec.containers').map((one) => [textAt(one, 'name'), textAt(one, 'image')]));

/** `web:1.2` for `example.com/web:1.2@sha256:...`, and the start of the digest if there is no tag. */
const shortImage = (image: string): string =>
  image
    .replace(/^.*\//, '')
    .replace(/(:[^@]+)@.*/, '$1')
    .replace(/(@sha256:.{12}).*/, '$1');

function describeChanges(old: DesiredObject, now: DesiredObject, paths: readonly FieldPath[]): string[] {
  const described = new Map<string, string>();
  if (isWorkload(now)) {
    const [before, after] = [old, now].map(({ value }) => numberAt(value, 'spec.replicas'));
    if (before !== undefined && after !== undefined) described.set('spec.replicas', `replicas ${before} to ${after}`);
    const previous = imagesOf(old);
    for (const [name, image = ''] of imagesOf(now)) {
      const [from, to] = [shortImage(previous.get(name) ?? ''), shortImage(image)];
      if (from !== '' && from !== to) described.set(`containers[${String(name)}].image`, `image ${from} to ${to}`);
    }
  }
  // In a pod template, a label or a checksum may be the only reason for a restart.
  const noise = paths.flatMap((path) => (paths.every(noiseOf) || path[0] !== 'metadata' ? (noiseOf(path) ?? []) : []));
  const fields = fieldNames(paths.filter((path) => !noiseOf(path)));
  const others = [...fields.filter((field) => !described.has(field)), ...new Set(noise)];
  return [...new Set(fields.flatMap((field) => described.get(field) ?? [])), ...(others.length > 0 ? [firstOf(others, LISTED)] : [])];
}

function describeReaders(cluster: ClusterChange, key: string): string[] {
  const { inventory } = sidesOf(cluster).after;
  if (!inventory || !/^(?:ConfigMap|Secret) /.test(key)) return [];
  const edges = graphOf(inventory).neededBy.get(key) ?? [];
  const readers = [...new Set(edges.filter(({ type }) => type === 'reference').map(({ from }) => from))];
  return readers.length === 0 ? [] : [`read by ${firstOf(readers, LISTED)}`];
}
