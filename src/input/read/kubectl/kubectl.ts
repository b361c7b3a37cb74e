import { registered } from '../../../model/registry.js';
import { lazy } from '../../../model/memoize.js';
import { isEqual, isRecord, textAt } from '../../../model/values.js';
import type { Place } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import type { Adapter, Parsed, Reading } from '../fragment.js';
import { evidence, Remarks, some } from '../../../model/remarks.js';
import { noteApiUses } from './api-uses.js';
import { child, quietCursor, type CursorDocument, type Cursor, cursorOf, placeAt } from '../../../model/cursor.js';
import { type Draft, fragmentsOf, newDraft } from './draft.js';
import { isMemberList, readMemberList } from './etcd-members.js';
import { builtInKinds } from './kinds.js';
import { isConfigz, readConfigz } from './kubelet-config.js';
import { groupOf, type KubeObject, looksLikeObject, objectsOf } from './objects.js';
import { reportInvalidAnnotations } from './owner-annotations.js';
import { clusterObjectOf, hasDetails, podObjectOf } from './references/object.js';
import { isSnapshot, readSnapshot, snapshotErrors } from './snapshot.js';
import { isVersion, readVersion } from './version.js';
import { keepResource, withWholeResources } from './resources.js';
import { containerFactsOf, withAdmitted } from './references/containers.js';

/** The documents that are no API objects. */
const otherDocuments = lazy(() => [
  { accepts: isVersion, read: readVersion },
  ...registered('platformReader').flatMap(({ document }) => document ?? []),
  { accepts: isConfigz, read: readConfigz },
  { accepts: isMemberList, read: readMemberList },
]);

/**
 * Kubernetes API objects as kubectl, the API server and support bundles print them, and the configuration documents of kubeadm, kubelet,
 * kube-proxy and clients.
 */
export const kubectl: Adapter = {
  accepts: (document) => {
    if (Array.isArray(document)) return looksLikeObject(document[0]);
    if (isSnapshot(document)) return true;
    if (!isRecord(document)) return false;
    if (otherDocuments().some(({ accepts }) => accepts(document))) return true;
    const { apiVersion, kind, items } = document;
    if (typeof apiVersion === 'string' && apiVersion.startsWith('premortem.')) return false;
    if (typeof kind === 'string' && (typeof apiVersion === 'string' || (kind.endsWith('List') && items !== undefined))) return true;
    return kind === undefined && (looksLikeObject(document) || (Array.isArray(items) && looksLikeObject(items[0])));
  },
  read: (document, index, parsed) =>
    withWholeResources(readDocument(document, { file: parsed.file, pointer: `/${index}` }, parsed), parsed),
};

/** Returns whether more than the object's name was read. */
function keepClusterObject({ kind, apiVersion = 'v1', cursor }: KubeObject, draft: Draft): boolean {
  if (kind === 'Pod') return false;
  const group = groupOf(apiVersion);
  const object = clusterObjectOf(cursor.value, group, kind, () => placeAt(cursor));
  if (object) draft.objects.push(object);
  if (object) reportInvalidAnnotations(object, cursor);
  return hasDetails(group, kind);
}

/** Collects the objects of a document for the dependency graph. Lets pods stand for the owners that the document lacks. */
function keepOwnersOfPods({ objects, firstPods }: Draft): void {
  if (firstPods.size === 0) return;
  for (const [index, object] of objects.entries()) {
    const pod = firstPods.get(object.id)?.cursor.value;
    const spec = pod && child(quietCursor(pod), 'spec');
    if (spec) objects[index] = withAdmitted(object, containerFactsOf(spec));
  }
  for (const { id } of objects) firstPods.delete(id);
  for (const { owner, cursor } of firstPods.values()) {
    const object = podObjectOf(cursor.value, owner, placeAt(cursor));
    objects.push(object);
    reportInvalidAnnotations(object, cursor);
  }
}

const isBudgetList = (value: unknown): boolean => textAt(value, 'kind') === 'PodDisruptionBudgetList';
const isEmptyBudgetList = (value: unknown): boolean => isBudgetList(value) && isRecord(value) && isEqual(value.items, []);

/** The `List` of kubectl does not say what was requested, so only its items can. The API server's own list has the kind in its name. */
function isListOfBudgets(document: unknown, { budgets }: Draft): boolean {
  if (isBudgetList(document)) return true;
  const items = isRecord(document) ? document.items : document;
  return Array.isArray(items) && (budgets.length > 0 || items.some(isEmptyBudgetList));
}

export function readDocument(document: unknown, at: Place, wanted?: Pick<Parsed, 'ruleKinds' | 'versionTables'>): Reading {
  const draft = newDraft(new Remarks(), wanted);
  const base: CursorDocument = { ...at, remarks: draft.remarks };
  if (isSnapshot(document)) return readSnapshotDocument(cursorOf(document, base), draft);
  const other = isRecord(document) && otherDocuments().find(({ accepts }) => accepts(document));
  if (other) other.read(cursorOf(document, base), draft);
  else for (const object of objectsOf(document, base)) readObject(object, draft);
  draft.listsBudgets = isListOfBudgets(document, draft);
  keepOwnersOfPods(draft);
  reportUnread(draft);
  return { fragments: fragmentsOf(draft, at), plans: [], problems: [], invalid: false };
}

function readSnapshotDocument(snapshot: Cursor, draft: Draft): Reading {
  const problems = snapshotErrors(snapshot);
  if (problems.length > 0) return { fragments: [], plans: [], problems, invalid: true };
  for (const object of objectsOf(snapshot.value, snapshot.base)) readObject(object, draft);
  keepOwnersOfPods(draft);
  const facts = readSnapshot(snapshot, draft);
  reportUnread(draft);
  const at = { ...placeAt(snapshot), fields: { 'spec/requestedApis': 'requestedApis' } };
  const [first, ...others] = fragmentsOf(draft, at);
  return { fragments: [{ ...facts, ...first! }, ...others], plans: [], problems: [], invalid: false };
}

const readersByKind = lazy(() =>
  Map.groupBy(
    builtInKinds().filter(({ read }) => read),
    ({ kind }) => kind,
  ),
);

function readObject(object: KubeObject, draft: Draft): void {
  const { kind, apiVersion, cursor } = object;
  const isInGraph = keepClusterObject(object, draft);
  const kept = keepResource(object, draft) || isInGraph;
  const usesRemovedApi = noteApiUses(object, draft);
  const group = apiVersion === undefined ? undefined : groupOf(apiVersion);
  const readers = readersByKind().get(kind) ?? [];
  const matching = readers.find((one) => group === undefined || group === one.group || group === one.formerGroup);
  if (matching) return matching.read!(object, draft);
  const [reader] = readers;
  if (!reader || group !== '') return usesRemovedApi || kept ? undefined : unread(kind, object, draft);
  const name = textAt(cursor.value, 'metadata.name') ?? kind;
  draft.remarks.add({
    rule: 'input/schema',
    severity: 'warning',
    key: `group of ${kind}`,
    irrelevant: 'the object cannot exist in a cluster',
    subject: name,
    message: identified(
      `apiVersion ${apiVersion} has no ${kind} (it is in ${reader.group}): the API server rejects ${name}, so it is ignored`,
      'object-in-wrong-group',
      apiVersion,
      kind,
      reader.group,
      name,
    ),
    many: (count, names) =>
      identified(
        `apiVersion ${apiVersion} has no ${kind} (it is in ${reader.group}): the API server rejects ${count} objects (${names}), so they are ignored`,
        'objects-in-wrong-group',
        apiVersion,
        kind,
        reader.group,
        count,
        names,
      ),
    evidence: [evidence(placeAt(cursor, 'apiVersion'), `not ${reader.group}/...`)],
  });
  // Reads the object into a discarded draft, so that its other problems are reported too.
  reader.read!(object, newDraft(draft.remarks));
}

/** Kinds that are not reported as unread: their content does not affect a maintenance. */
const IRRELEVANT_KINDS = new Set(
  'ServiceAccount Role RoleBinding ClusterRole ClusterRoleBinding Event Lease Secret PriorityClass RuntimeClass ControllerRevision'.split(
    ' ',
  ),
);

function unread(kind: string, { cursor }: KubeObject, draft: Draft): void {
  if (IRRELEVANT_KINDS.has(kind)) return;
  const known = draft.unread.get(kind);
  if (known) known.count++;
  else draft.unread.set(kind, { count: 1, place: placeAt(cursor, 'kind') });
}

function reportUnread(draft: Draft): void {
  if (draft.unread.size === 0) return;
  const kinds = [...draft.unread].map(([kind, { count }]) => (count > 1 ? `${count} ${kind}` : kind));
  const [first, ...rest] = [...draft.unread.values()].map(({ place }) => evidence(place, 'not read'));
  draft.remarks.add({
    rule: 'input/ignored',
    severity: 'info',
    key: 'unread',
    irrelevant: 'no rule or model uses these kinds',
    message: identified(`kinds that no rule uses are not read: ${some(kinds)}`, 'unused-kinds', some(kinds)),
    evidence: [first!, ...rest.slice(0, 3)],
  });
}
