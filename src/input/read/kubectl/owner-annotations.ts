/** The annotations by which the owner of a workload says what matters. */
import { provisioners } from '../../../kubernetes/addons/installations.js';
import type { ClusterObject } from '../../../model/cluster-object.js';
import { milliseconds } from '../../../model/duration.js';
import type { OwnerMarks } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { token } from '../../../model/place.js';
import { ALLOWANCE_FORMS, parseAllowance, TOLERATE_ANNOTATION } from '../../../model/toleration.js';
import { isRecord, type Json, recordAt, stringOf } from '../../../model/values.js';
import { identified } from '../../../model/wording.js';
import { evidence } from '../../../model/remarks.js';
import { type FieldMap, REDACTED, whole } from '../../../kubernetes/kept-fields.js';
import { type Cursor, placeAt } from '../../../model/cursor.js';
import { DECLARING_ANNOTATIONS, type Declared } from '../../../model/declaration.js';

/** Both are described in the FAQ of the cluster autoscaler, under "What types of pods can prevent CA from removing a node?". */
const SAFE_TO_EVICT = 'cluster-autoscaler.kubernetes.io/safe-to-evict';
const SAFE_VOLUMES = `${SAFE_TO_EVICT}-local-volumes`;

/** The name of a volume is a DNS label. */
const volumesIn = (value: unknown): string[] =>
  stringOf(value)
    .split(',')
    .map((name) => name.trim())
    .filter((name) => /^[a-z0-9-]{1,63}$/.test(name));

const isBoolean = (value: unknown): boolean => ['true', 'false', true, false].includes(value as string);

/** What a snapshot keeps of these annotations. */
export const ownerMarks = lazy(
  (): FieldMap => ({
    ...whole([SAFE_TO_EVICT, ...provisioners().map(({ annotation }) => annotation)].join(' ')),
    [SAFE_VOLUMES]: (value) => volumesIn(value).join(','),
    [TOLERATE_ANNOTATION]: (value) => (parseAllowance(stringOf(value)) ? value : REDACTED),
    ...Object.fromEntries(
      Object.values(DECLARING_ANNOTATIONS).map((key) => [key, (value: unknown) => (isBoolean(value) ? value : REDACTED)]),
    ),
  }),
);

/** A provisioner also takes a duration after the pod's start. The pod's age during the plan is unknown, so the protection is taken to last. */
const isProtecting = (value: unknown): boolean => value === 'true' || Boolean(milliseconds(stringOf(value)));

export function marksOfPod({ annotations }: Json): OwnerMarks | undefined {
  if (!isRecord(annotations)) return undefined;
  const [safe, volumes] = [annotations[SAFE_TO_EVICT], volumesIn(annotations[SAFE_VOLUMES])];
  const describe = (key: string): string => `${key}=${stringOf(annotations[key])}`;
  const protections = [
    ...provisioners().flatMap(({ annotation }) => (isProtecting(annotations[annotation]) ? annotation : [])),
    ...(safe === 'false' ? [SAFE_TO_EVICT] : []),
  ];
  if (protections.length > 0) return { protectedBy: protections.map(describe).join(' and ') };
  if (safe === 'true') return { disposable: { annotation: describe(SAFE_TO_EVICT) } };
  return volumes.length > 0 ? { disposable: { annotation: `${SAFE_VOLUMES}=${volumes.join(',')}`, volumes } } : undefined;
}

const PLACES = ['metadata.annotations', 'spec.template.metadata.annotations'];

/** The value of an annotation on an object or its pod template, and its pointer below the object. */
function annotationOf(object: Json, key: string): { readonly value: unknown; readonly pointer: string } | undefined {
  for (const path of PLACES) {
    const value = recordAt(object, path)[key];
    if (value !== undefined) return { value, pointer: `/${path.replaceAll('.', '/')}/${token(key)}` };
  }
  return undefined;
}

/** An invalid annotation tolerates nothing, and so also keeps that of the namespace from applying. */
export function toleranceOf(object: Json): ClusterObject['tolerates'] {
  const annotation = annotationOf(object, TOLERATE_ANNOTATION);
  return annotation && { allowance: parseAllowance(stringOf(annotation.value)) ?? {}, pointer: annotation.pointer };
}

/** An invalid value counts as the cautious answer. */
export function declarationsOf(object: Json): Declared | undefined {
  const [scalable, losesData] = [DECLARING_ANNOTATIONS.scalable, DECLARING_ANNOTATIONS.losesData].map((key) => annotationOf(object, key));
  const is = ({ value }: { readonly value: unknown }, wanted: boolean): boolean => value === wanted || value === String(wanted);
  return (
    (scalable ?? losesData) && { ...(scalable && { scalable: is(scalable, true) }), ...(losesData && { losesData: !is(losesData, false) }) }
  );
}

export function reportInvalidAnnotations({ id, tolerates, declared }: ClusterObject, cursor: Cursor): void {
  const report = (key: string, pointer: string, problem: string, identity: `${string}/${string}`): void =>
    cursor.base.remarks.add({
      rule: 'input/ignored',
      severity: 'warning',
      key,
      irrelevant: 'the more cautious value is used',
      message: identified(`${key} of ${id} ${problem}`, identity, id),
      evidence: [evidence(placeAt(cursor, pointer.slice(1)), 'not understood')],
    });
  if (tolerates && Object.keys(tolerates.allowance).length === 0)
    report(TOLERATE_ANNOTATION, tolerates.pointer, `tolerates nothing: it must be ${ALLOWANCE_FORMS}`, 'toleration/invalid');
  for (const [fact, assumed] of Object.entries(declared ?? {})) {
    const key = DECLARING_ANNOTATIONS[fact as keyof Declared];
    const { value, pointer } = annotationOf(cursor.value, key)!;
    if (!isBoolean(value)) report(key, pointer, `must be "true" or "false", and counts as "${assumed}"`, `declaration/${fact}`);
  }
}
