/** Reads the spec of equal replicas once. A dump lists the pods of a workload one after the other. */
import type { LabelMap } from '../../../model/cluster-object.js';
import type { Cursor } from '../../../model/cursor.js';
import { type Json, recordsOf } from '../../../model/values.js';
import { annotationsBeside } from './admission.js';
import { type PodFacts, readPodFacts } from './pod-facts.js';
import { volumesOf } from './podspec.js';

/** `readPodFacts` for the pods of one document. Replicas share the objects in the result. */
export type ReplicaReader = (spec: Cursor, labels: LabelMap | undefined) => PodFacts;

/** These differ between replicas, if only in the name of the token volume. The fact `volumes` is therefore not shared. */
const OWN_FIELDS: ReadonlySet<string> = new Set(['nodeName', 'hostname', 'volumes']);
const OWN_CONTAINER_FIELDS: ReadonlySet<string> = new Set(['volumeMounts']);

export function createReplicaReader(): ReplicaReader {
  let last: { readonly spec: Json; readonly labels: LabelMap | undefined; readonly facts: PodFacts } | undefined;
  return (spec, labels) => {
    if (last && isSame(labels, last.labels) && isSame(spec.value, last.spec, OWN_FIELDS) && isAdmittedAlike(spec, last))
      return spec.value.volumes === last.spec.volumes ? last.facts : { ...last.facts, volumes: volumesOf(spec) };
    last = { spec: spec.value, labels, facts: readPodFacts(spec, labels) };
    return last.facts;
  };
}

/** Admission also reads a few annotations, and the types of volumes. */
function isAdmittedAlike(spec: Cursor, last: { readonly spec: Json; readonly facts: PodFacts }): boolean {
  const typesIn = ({ volumes }: Json): string => recordsOf(volumes).flatMap(Object.keys).join();
  const hasSameVolumes = spec.value.volumes === last.spec.volumes || typesIn(spec.value) === typesIn(last.spec);
  return hasSameVolumes && isSame(annotationsBeside(spec), last.facts.admission?.metadata.annotations);
}

/** Deep equality, apart from the values of the `ignored` fields of a mapping, or of the mappings in a list. */
function isSame(a: unknown, b: unknown, ignored?: ReadonlySet<string>): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((item, index) => isSame(item, b[index], ignored));
  const keys = Object.keys(a);
  if (Array.isArray(b) || keys.length !== Object.keys(b).length) return false;
  for (const key of keys) {
    if (!Object.hasOwn(b, key)) return false;
    if (ignored?.has(key)) continue;
    const below = ignored === OWN_FIELDS && (key === 'containers' || key === 'initContainers') ? OWN_CONTAINER_FIELDS : undefined;
    if (!isSame((a as Json)[key], (b as Json)[key], below)) return false;
  }
  return true;
}
