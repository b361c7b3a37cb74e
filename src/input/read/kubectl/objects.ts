import { token } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import { evidence } from '../../../model/remarks.js';
import { type CursorDocument, child, children, type Cursor, cursorOf, placeAt, text } from '../../../model/cursor.js';
import { isRecord, type Json } from '../../../model/values.js';
import type { Draft } from './draft.js';

/** An API object of a dump, at the top level or in a list. */
export interface KubeObject {
  readonly kind: string;
  /** Absent on the items of typed lists of older servers. */
  readonly apiVersion: string | undefined;
  readonly cursor: Cursor;
}

export interface NamedObject extends KubeObject {
  readonly name: string;
  readonly metadata: Cursor;
}

/** Where the model's fields for the name of an object are. */
export const NAME_FIELDS = { '': 'metadata/name', name: 'metadata/name', namespace: 'metadata/namespace' } as const;

/** Wraps a reader that needs the name of its objects. An object without one is reported instead. */
export const withName =
  (read: (object: NamedObject, draft: Draft) => void) =>
  ({ kind, apiVersion, cursor }: KubeObject, draft: Draft): void => {
    const metadata = child(cursor, 'metadata');
    const name = text(metadata, 'name');
    if (metadata && name !== undefined) return read({ kind, apiVersion, cursor, name, metadata }, draft);
    cursor.base.remarks.add({
      rule: 'input/schema',
      severity: 'warning',
      key: `nameless ${kind}`,
      ...(text(metadata, 'generateName')
        ? { irrelevant: 'the object has not been created yet' }
        : { doubt: {}, remediation: 'add the name' }),
      message: identified(`a ${kind} without metadata.name is not read`, 'unnamed-object', kind),
      many: (count) => identified(`${count} objects of kind ${kind} without metadata.name are not read`, 'unnamed-objects', count, kind),
      evidence: [evidence(placeAt(cursor), 'no name')],
    });
  };

/** The limit on nested lists. `kubectl get a,b` in a support bundle has two levels. */
const DEPTH = 4;

/** Every object of a document: a single one, a List, a typed list (whose items may lack their kind), a bare array. */
export function objectsOf(document: unknown, base: CursorDocument): KubeObject[] {
  const found: KubeObject[] = [];
  const visit = (value: unknown, pointer: string): void => {
    if (isRecord(value)) collect(cursorOf(value, { ...base, pointer }), undefined, undefined, 0, found);
  };
  if (Array.isArray(document)) document.forEach((item: unknown, index) => visit(item, `${base.pointer}/${index}`));
  else visit(document, base.pointer);
  return found;
}

function collect(cursor: Cursor, listKind: string | undefined, listVersion: string | undefined, depth: number, found: KubeObject[]): void {
  const kind = text(cursor, 'kind') ?? listKind ?? kindByShape(cursor.value);
  const apiVersion = text(cursor, 'apiVersion') ?? (listKind === kind ? listVersion : undefined);
  if (kind === undefined) {
    cursor.base.remarks.add({
      rule: 'input/ignored',
      severity: 'warning',
      key: 'kind',
      doubt: {},
      message: identified('an object without a kind is not read', 'object-without-kind'),
      many: (count) => identified(`${count} objects without a kind are not read`, 'objects-without-kind', count),
      evidence: [evidence(placeAt(cursor), 'not read')],
    });
    return;
  }
  if (kind === 'Table') return collectTable(cursor, depth, found);
  const isList = Array.isArray(cursor.value.items) || (kind.endsWith('List') && !isRecord(cursor.value.spec));
  if (!isList) {
    found.push({ kind, apiVersion, cursor });
    return;
  }
  if (depth >= DEPTH) return;
  reportPage(cursor);
  const itemKind = kind === 'List' || !kind.endsWith('List') ? undefined : kind.slice(0, -'List'.length);
  for (const item of children(cursor, 'items')) collect(item, itemKind, apiVersion, depth + 1, found);
}

/** A paginated list has a `continue` token unless it is the last page. Rancher's support-bundle-kit writes `"null"` for none. */
function reportPage(cursor: Cursor): void {
  const metadata = child(cursor, 'metadata');
  if (!metadata || typeof metadata.value.continue !== 'string' || ['', 'null'].includes(metadata.value.continue)) return;
  cursor.base.remarks.add({
    rule: 'input/ignored',
    severity: 'warning',
    key: 'page',
    doubt: {},
    message: identified('this list is only the first page of several: the other objects are missing', 'partial-list'),
    evidence: [evidence(placeAt(metadata, 'continue'), 'there is more on the server')],
    remediation: 'collect all pages: kubectl get ... -o json does this automatically',
  });
}

/** A server-side Table can be read only if its rows carry whole objects (`includeObject=Object`). */
function collectTable(cursor: Cursor, depth: number, found: KubeObject[]): void {
  const whole: Cursor[] = [];
  for (const row of children(cursor, 'rows')) {
    const object = isRecord(row.value.object) ? child(row, 'object') : undefined;
    if (object && object.value.kind !== 'PartialObjectMetadata') whole.push(object);
  }
  for (const object of whole) collect(object, undefined, undefined, depth + 1, found);
  if (whole.length > 0) return;
  cursor.base.remarks.add({
    rule: 'input/ignored',
    severity: 'warning',
    key: 'table',
    doubt: {},
    message: identified('this is a Table response, which contains display text instead of objects: it is not read', 'table-response'),
    evidence: [evidence(placeAt(cursor, token('kind')), 'a Table, not a list of objects')],
    remediation:
      'collect the objects themselves: kubectl get RESOURCE --all-namespaces -o json (without ?as=Table in a request to the API)',
  });
}

/** Infers a missing kind from the fields of an object. Old support bundles write bare arrays of items. */
function kindByShape(value: Json): string | undefined {
  const { spec, status, data } = value;
  if (isRecord(status) && isRecord(status.nodeInfo)) return 'Node';
  if (isRecord(status) && typeof status.desiredNumberScheduled === 'number') return 'DaemonSet';
  if (isRecord(spec)) {
    if (Array.isArray(spec.containers)) return 'Pod';
    if (spec.minAvailable !== undefined || spec.maxUnavailable !== undefined) return 'PodDisruptionBudget';
    if (isRecord(spec.template))
      return isRecord(spec.strategy) ? 'Deployment' : typeof spec.serviceName === 'string' ? 'StatefulSet' : undefined;
    if (Array.isArray(spec.ports)) return 'Service';
  }
  return isRecord(data) &&
    isRecord(value.metadata) &&
    Object.values(data).some((entry) => typeof entry === 'string') &&
    data.Corefile !== undefined
    ? 'ConfigMap'
    : undefined;
}

/** Whether a bare value of an array could be an API object. */
export const looksLikeObject = (value: unknown): boolean =>
  isRecord(value) && isRecord(value.metadata) && (typeof value.kind === 'string' || kindByShape(value) !== undefined);

/** The group of an apiVersion: `apps` of `apps/v1`, empty for the core `v1`. */
export const groupOf = (apiVersion: string): string => (apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '');
