import type { ApiUse } from '../../../model/inventory.js';
import { removedApisByResource } from '../../../kubernetes/versions/removals.js';
import { BUILT_IN_TABLES } from '../../../kubernetes/versions/tables.js';
import { memoizeRecent } from '../../../model/memoize.js';
import { lazyRegex } from '../../../model/regex.js';
import { systemdDistributions, setupTools } from '../../../kubernetes/platforms/names.js';
import { child, type Cursor, placeAt } from '../../../model/cursor.js';
import { fieldOf, isRecord, type Json, jsonOrUndefined, recordsOf, stringOf, valueAt } from '../../../model/values.js';
import type { Draft } from './draft.js';
import type { KubeObject } from './objects.js';

/** The last applied manifest: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/ */
const APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** Field managers that are upgraded with the control plane, or that use the server's preferred version, like `kubectl edit` and `scale`. */
const currentManagersPattern = lazyRegex`^(?:kube-(?:apiserver|controller-manager|scheduler|proxy)|kubelet|${setupTools}|cloud-controller-manager|hyperkube|${systemdDistributions}|api-priority-and-fairness-config-.*|kubectl-(?!create$|replace$|client-side-apply$).*)$`;

/**
 * Records an object's uses of API versions that some release removes, and returns whether there were any. A server prints objects in the
 * requested version, so the `apiVersion` of a manifest counts, but not that of a dump.
 */
export function noteApiUses({ kind, apiVersion, cursor }: KubeObject, draft: Pick<Draft, 'apiUses' | 'versionTables'>): boolean {
  const resource = resourceOf(kind);
  const removed = removedApisByResource(draft.versionTables ?? BUILT_IN_TABLES).get(resource);
  if (!removed) return false;
  const metadata = child(cursor, 'metadata');
  if (!metadata) return false;
  const { name, namespace } = metadata.value;
  const before = draft.apiUses.length;
  const note = (version: string, how: ApiUse['how'], by?: string) => {
    const api = `${version}/${resource}`;
    if (!removed.some((one) => one.name === api)) return;
    const object = `${kind} ${typeof namespace === 'string' ? `${namespace}/` : ''}${typeof name === 'string' ? name : '(no name)'}`;
    const place = how === 'manifest' ? placeAt(cursor, 'apiVersion') : placeAt(metadata, 'name');
    draft.apiUses.push({ api, how, object, ...(by !== undefined && { by }), at: { ...place, fields: { '': place } } });
  };
  if (!isLive(metadata.value)) {
    if (apiVersion !== undefined) note(apiVersion, 'manifest');
    return draft.apiUses.length > before;
  }
  const applied = appliedVersion(metadata.value.annotations, kind);
  if (applied !== undefined) note(applied, 'applied');
  for (const [by, version] of writersOf(metadata.value.managedFields)) {
    if (!(applied !== undefined && by.startsWith('kubectl'))) note(version, 'written', by);
  }
  const isLastVersion = removed.some((one) => one.withoutSuccessor && one.name === `${apiVersion}/${resource}`);
  if (apiVersion !== undefined && isLastVersion && !permitsAll(cursor)) note(apiVersion, 'kept');
  return draft.apiUses.length > before;
}

/** As group/version/resource, if some release removes it. */
export function removableApi(apiVersion: string, kind: string, { versionTables }: Pick<Draft, 'versionTables'>): string | undefined {
  const resource = resourceOf(kind);
  const removed = removedApisByResource(versionTables ?? BUILT_IN_TABLES).get(resource);
  return removed?.find(({ name }) => name === `${apiVersion}/${resource}`)?.name;
}

/** Only a server fills these in. */
const isLive = ({ uid, resourceVersion, creationTimestamp }: Json): boolean =>
  uid != null || resourceVersion != null || creationTimestamp != null;

/** The plural resource name of a kind. A cluster has a few hundred kinds, and the limit bounds the memory for other input. */
export const resourceOf = memoizeRecent((kind) => pluralOf(kind.toLowerCase()), 10_000);

/** As in `ingresses`, `policies` and `gateways`. A kind such as `ResourceClaimParameters` is plural already. */
function pluralOf(word: string): string {
  if (/[^aisu]s$/.test(word)) return word;
  if (/(?:[sxz]|[cs]h)$/.test(word)) return `${word}es`;
  return /[^aeiou]y$/.test(word) ? `${word.slice(0, -1)}ies` : `${word}s`;
}

/** The `apiVersion` of the last applied manifest. */
function appliedVersion(annotations: unknown, kind: string): string | undefined {
  const text = fieldOf(annotations, APPLIED);
  if (typeof text !== 'string') return undefined;
  const manifest = jsonOrUndefined(text);
  return isRecord(manifest) && manifest.kind === kind && typeof manifest.apiVersion === 'string' ? manifest.apiVersion : undefined;
}

/**
 * The object's field managers, each with the last API version that it used. Older entries stay while they own a field
 * (https://kubernetes.io/docs/reference/using-api/server-side-apply/).
 */
function writersOf(entries: unknown): ReadonlyMap<string, string> {
  const last = new Map<string, { readonly time: string; readonly version: string }>();
  for (const entry of recordsOf(entries)) {
    if (typeof entry.manager !== 'string' || typeof entry.apiVersion !== 'string') continue;
    if (currentManagersPattern().test(entry.manager)) continue;
    const time = stringOf(entry.time);
    const known = last.get(entry.manager);
    if (!known || time >= known.time) last.set(entry.manager, { time, version: entry.apiVersion });
  }
  return new Map([...last].map(([manager, { version }]) => [manager, version]));
}

/** A policy that forbids nothing, as EKS (`eks.privileged`) and RKE2 install by default. Its removal has no effect. */
const permitsAll = (cursor: Cursor): boolean => valueAt(cursor.value, 'spec.privileged') === true;
