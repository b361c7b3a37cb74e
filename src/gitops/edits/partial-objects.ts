/** A snapshot holds only a part of each object. What it has dropped is taken from the manifest, so that it never counts as a change. */
import { configMaps, collectedResources } from '../../input/collect/resources.js';
import { trimObject } from '../../input/collect/trim.js';
import { apiGroupOf, kindOf } from '../../input/read/desired-object.js';
import { podSpecFields } from '../../input/read/kubectl/allow-lists/pod-spec.js';
import { factsDroppedFrom, POD_FACT_NAMES } from '../../input/read/kubectl/pod-facts.js';
import { pickFields } from '../../kubernetes/kept-fields.js';
import { type Json, valueAt, isRecord, recordAt, isEqual, isList, recordOf } from '../../model/values.js';
import { childrenOf } from '../desired/changed-fields.js';

/** What the `collect` that wrote a snapshot would have kept of a manifest. */
function keptPart(manifest: Json, snapshot: Json): Json {
  const object = { value: manifest };
  const resource = [configMaps(), ...collectedResources()].find(
    ({ kind, group }) => kind === kindOf(object) && group === apiGroupOf(object),
  );
  const kept = (resource && trimObject(manifest, resource)) ?? {};
  const dropped = factsDroppedFrom(snapshot);
  const pod = valueAt(manifest, 'spec.template.spec');
  if (dropped.length === 0 || !isRecord(pod)) return kept;
  const spec = pickFields(pod, podSpecFields(POD_FACT_NAMES.filter((name) => !dropped.includes(name))));
  return { ...kept, spec: { ...recordAt(kept, 'spec'), template: { ...recordAt(kept, 'spec.template'), spec } } };
}

function complete(observed: unknown, manifest: unknown, kept: unknown): unknown {
  if (isEqual(observed, kept)) return manifest;
  // The mapping that holds the dropped fields may be kept without them.
  if (observed === undefined && isEqual(kept, {})) return manifest;
  const [own, declared, visible] = [observed, manifest, kept].map(childrenOf);
  if (!own || !declared) return observed;
  const keys = [...new Set([...declared.keys(), ...own.keys()])];
  const entries = keys.map((key) => [key, complete(own.get(key), declared.get(key), visible?.get(key))] as const);
  const present = entries.filter(([, value]) => value !== undefined);
  return isList(observed) ? present.map(([, value]) => value) : Object.fromEntries(present);
}

/** The object of a snapshot, with the fields of a manifest that the snapshot cannot show. */
export const completedBy = (observed: Json, manifest: Json, snapshot: Json): Json =>
  recordOf(complete(observed, manifest, keptPart(manifest, snapshot)));
