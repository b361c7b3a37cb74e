/** A written inventory overrides the live cluster, so a maintenance must not read from it what the maintenance itself changes. */
import { isRecord, type Json, recordOf } from '../../../model/values.js';
import type { Parsed } from '../fragment.js';
import { isNative } from './kind.js';

/** By the field of the inventory's spec, the fields of its entries that the API shows as they are now. */
const CHANGING_FIELDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['nodes', ['ready', 'unschedulable', 'kubeletVersion', 'kernelVersion']],
  ['workloads', ['pods', 'replicas', 'budget']],
  ['dns', ['pods', 'replicas', 'budget']],
  ['services', ['endpoints']],
]);

function without(value: unknown, fields: readonly string[]): unknown {
  if (Array.isArray(value)) return value.map((item) => without(item, fields));
  return isRecord(value) ? Object.fromEntries(Object.entries(value).filter(([field]) => !fields.includes(field))) : value;
}

function lastingSpec({ kubernetesVersion: _version, ...spec }: Json): Json {
  return Object.fromEntries(Object.entries(spec).map(([field, value]) => [field, without(value, CHANGING_FIELDS.get(field) ?? [])]));
}

/** The file without the placement of pods, the states of nodes and the versions in its ClusterInventory documents. */
export const withLastingFacts = (parsed: Parsed): Parsed => ({
  ...parsed,
  documents: parsed.documents.map((document) => {
    const { spec } = recordOf(document);
    return isNative(document, 'ClusterInventory') && isRecord(spec) ? { ...recordOf(document), spec: lastingSpec(spec) } : document;
  }),
});
