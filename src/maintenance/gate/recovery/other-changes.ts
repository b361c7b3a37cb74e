/** The changes that no check has judged: objects that were created or deleted, and every other field. None of them blocks. */
import { firstOf } from '../../../model/list.js';
import { isEqual, isRecord, recordsOf } from '../../../model/values.js';
import type { ListedObject } from '../state.js';
import { type Comparison, type Difference, differenceOf } from './difference.js';
import { treatmentAt, WHOLE_KINDS } from './fields.js';

interface FieldChange {
  readonly path: string;
  readonly from: unknown;
  readonly to: unknown;
}

function collectChanges(kind: string, from: unknown, to: unknown, path: string, changes: FieldChange[]): void {
  if (isEqual(from, to) || treatmentAt(kind, path) !== undefined) return;
  if (![from, to].every((value) => value === undefined || isRecord(value))) return void changes.push({ path, from, to });
  const [earlier, current] = [from ?? {}, to ?? {}] as [Record<string, unknown>, Record<string, unknown>];
  for (const key of Object.keys({ ...earlier, ...current }))
    collectChanges(kind, earlier[key], current[key], path ? `${path}.${key}` : key, changes);
}

/** Only numbers and booleans are quoted: a snapshot that `collect` did not write may hold anything. */
const describe = ({ path, from, to }: FieldChange): string =>
  [from, to].every((value) => typeof value === 'number' || typeof value === 'boolean')
    ? `${path} from ${String(from)} to ${String(to)}`
    : path;

const isManaged = ({ kind, metadata }: ListedObject): boolean =>
  kind === 'VolumeAttachment.storage.k8s.io' || recordsOf(metadata.ownerReferences).length > 0;

const isStatusOnly = ({ place }: ListedObject): boolean => place.pointer.startsWith('/0/health/');

const changed = (object: ListedObject, predicate: string): Difference =>
  differenceOf('object', object, '', predicate, isManaged(object) ? 'controller-managed' : 'listed');

export function otherChanges({ before, now }: Comparison): Difference[] {
  // The nodes that came and went have been reported, and an earlier version of `collect` left finished Jobs out.
  const hasBothLists = ({ kind }: ListedObject): boolean =>
    kind !== 'Node' && before.lists(kind) && now.lists(kind) && (before.has('health') === now.has('health') || kind !== 'Job.batch');
  const updates = now.all.flatMap((object): Difference[] => {
    if (Object.hasOwn(WHOLE_KINDS, object.kind)) return [];
    const earlier = before.find(object);
    if (!earlier) return hasBothLists(object) ? [changed(object, 'was created')] : [];
    if (object.kind !== 'Node' && earlier.metadata.uid !== object.metadata.uid) return [changed(object, 'was deleted and created again')];
    // Of a Job that has finished, only the status is kept.
    if (isStatusOnly(object) !== isStatusOnly(earlier)) return [differenceOf('object', object, '', 'changed its status', 'status-update')];
    const changes: FieldChange[] = [];
    collectChanges(object.kind, earlier.content, object.content, '', changes);
    if (changes.length === 0) return [];
    const settings = changes.filter(({ path }) => !path.startsWith('status.'));
    const predicate = `changed ${firstOf((settings.length > 0 ? settings : changes).map(describe), 3)}`;
    return [settings.length > 0 ? changed(object, predicate) : differenceOf('object', object, '', predicate, 'status-update')];
  });
  const deleted = before.all.filter((object) => !Object.hasOwn(WHOLE_KINDS, object.kind) && hasBothLists(object) && !now.find(object));
  return [...deleted.map((object) => changed(object, 'was deleted')), ...updates];
}
