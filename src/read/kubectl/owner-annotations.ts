/** The annotations by which the owner of a workload says what matters. */
import { provisioners } from '../../kubernetes/addons/installations.js';
import type { ClusterObject } from '../../model/cluster-object.js';
import { milliseconds } from '../../model/duration.js';
import type { OwnerMarks } from '../../model/inventory.js';
import { lazy } from '../../model/memoize.js';
import { token } from '../../model/place.js';
import { ALLOWANCE_FORMS, parseAllowance, TOLERATE_ANNOTATION } from '../../model/toleration.js';
import { isRecord, type Json, recordAt, stringOf } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import { evidence } from '../../model/remarks.js';
import { type FieldMap, REDACTED, whole } from '../../kubernetes/kept-fields.js';
import { type Cursor, placeAt } from '../../model/cursor.js';

/** Both are described in the FAQ of the cluster autoscaler, under "What types of pods can prevent CA from removing a node?". */
const SAFE_TO_EVICT = 'cluster-autoscaler.kubernetes.io/safe-to-evict';
const SAFE_VOLUMES = `${SAFE_TO_EVICT}-local-volumes`;

/** The name of a volume is a DNS label. */
const volumesIn = (value: unknown): string[] =>
  stringOf(value)
    .split(',')
    .map((name) => name.trim())
    .filter((name) => /^[a-z0-9-]{1,63}$/.test(name));

/** What a snapshot keeps of these annotations. */
export const ownerMarks = lazy(
  (): FieldMap => ({
    ...whole([SAFE_TO_EVICT, ...provisioners().map(({ annotation }) => annotation)].join(' ')),
    [SAFE_VOLUMES]: (value) => volumesIn(value).join(','),
    [TOLERATE_ANNOTATION]: (value) => (parseAllowance(stringOf(value)) ? value : REDACTED),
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

/** The value of `premortem.dev/tolerate` on an object or its pod template, and its pointer below the object. */
export function tolerateAnnotationOf(object: Json): { readonly value: unknown; readonly pointer: string } | undefined {
  for (const path of PLACES) {
    const value = recordAt(object, path)[TOLERATE_ANNOTATION];
    if (value !== undefined) return { value, pointer: `/${path.replaceAll('.', '/')}/${token(TOLERATE_ANNOTATION)}` };
  }
  return undefined;
}

/** An invalid annotation tolerates nothing, and so also keeps that of the namespace from applying. */
export function toleranceOf(object: Json): ClusterObject['tolerates'] {
  const annotation = tolerateAnnotationOf(object);
  return annotation && { allowance: parseAllowance(stringOf(annotation.value)) ?? {}, pointer: annotation.pointer };
}

export function reportInvalidTolerance({ id, tolerates }: ClusterObject, cursor: Cursor): void {
  if (!tolerates || Object.keys(tolerates.allowance).length > 0) return;
  cursor.base.remarks.add({
    rule: 'input/ignored',
    severity: 'warning',
    key: TOLERATE_ANNOTATION,
    message: identified(`${TOLERATE_ANNOTATION} of ${id} tolerates nothing: it must be ${ALLOWANCE_FORMS}`, 'toleration/invalid', id),
    evidence: [evidence(placeAt(cursor, tolerates.pointer.slice(1)), 'not understood')],
  });
}
