/** Finds the edit that causes a finding, so that all findings of one edit can be shown together. */
import type { ReportedFinding } from '../model/finding.js';
import { memoizePerKey } from '../model/memoize.js';
import type { Place } from '../model/place.js';
import { touchedLines } from '../report/compare/changed-lines.js';
import { kindOf, nameOf } from '../input/read/desired-object.js';
import { offsetsOf } from '../input/read/explain/problem.js';
import { locationOf } from '../source/location.js';
import { changedPlace, changedSubject, isWithin, placeOfRemoval } from './blame.js';
import { changedValues } from './desired/values.js';
import type { RepositoryChange } from './change.js';
import type { ClusterChange } from './clusters.js';
import { breakerOf } from './merge/broken-dependencies.js';

export interface CausingEdit {
  /** Equal for the same line, and for the same deleted file or document. Undefined if another edit may as well be the cause. */
  readonly id: string | undefined;
  /** Undefined for a deletion that leaves no line. */
  readonly place?: Place;
}

/** The changed object that causes a finding. For a broken dependency, that may be the target. */
export const blamedKey = (finding: ReportedFinding, cluster: ClusterChange): string | undefined =>
  breakerOf(finding, cluster) ?? changedSubject(finding, cluster);

function lineOf({ head }: RepositoryChange, place: Place): number {
  const { source } = head.tree.parsed(place.file);
  return locationOf(source, offsetsOf(place) ?? source.locate(place.pointer)).line;
}

const editAt = (change: RepositoryChange, place: Place | undefined): CausingEdit | undefined =>
  place && { id: `${place.file}:${lineOf(change, place)}`, place };

const editedLines = memoizePerKey(({ base, head, changedFiles }: RepositoryChange, file: string): ReadonlySet<number> => {
  const text = changedFiles.has(file) ? head.tree.text(file) : undefined;
  return text === undefined ? new Set() : touchedLines(base.tree.text(file), text);
});

/** A generated object has no lines of its own. */
function isEdited(change: RepositoryChange, place: Place): boolean {
  const lines = editedLines(change, place.file);
  const isGenerated = place.pointer.includes('#') && !offsetsOf(place);
  return lines.size > 0 && !isGenerated && lines.has(lineOf(change, place));
}

/** Whether several fields of an object change, and more than one line of its files. */
function hasSeveralEdits(change: RepositoryChange, { base, head }: ClusterChange, key: string): boolean {
  const old = base.get(key);
  const now = head.get(key);
  if (!old || !now || changedValues(old.value, now.value).length < 2) return false;
  const files = [...new Set([now.place.file, ...now.inputs])];
  return files.reduce((count, file) => count + editedLines(change, file).size, 0) > 1;
}

export function editBehind(
  change: RepositoryChange,
  cluster: ClusterChange,
  key: string,
  evidence: readonly Place[] = [],
): CausingEdit | undefined {
  const deleted = cluster.head.has(key) ? undefined : cluster.base.get(key);
  const { file = '', pointer = '' } = deleted?.place ?? {};
  const isInChangedFile = deleted !== undefined && change.changedFiles.has(file);
  if (isInChangedFile && change.head.tree.kind(file) !== 'file') return { id: `${file} deleted` };
  if (isInChangedFile && !pointer.includes('#')) {
    // A document that is renamed or moved still has a line. One that is removed must not be blamed on another edit of its file.
    const isSuccessor = (other: string): boolean => {
      const now = cluster.base.has(other) ? undefined : cluster.head.get(other);
      return now?.place.file === file && now.place.pointer === pointer && kindOf(now) === kindOf(deleted);
    };
    const successor = cluster.head.get(cluster.changed.find(isSuccessor) ?? '');
    const field = successor && nameOf(successor) === nameOf(deleted) ? 'namespace' : 'name';
    if (successor) return editAt(change, { file, pointer: `${pointer}/metadata/${field}` });
    const hasNoLine = evidence[0]?.file === file && evidence[0].pointer === '';
    return { id: `${file} ${pointer} deleted`, ...(hasNoLine && { place: placeOfRemoval(change, deleted.place) }) };
  }
  if (!hasSeveralEdits(change, cluster, key)) return editAt(change, changedPlace(change, cluster, key, evidence[0]));
  const edited = evidence.find((place) => isWithin(place, cluster.head.get(key)!) && isEdited(change, place));
  if (edited) return editAt(change, edited);
  const place = changedPlace(change, cluster, key, evidence[0]);
  return place && { id: undefined, place };
}

/** Whether one edit changes all of these objects. */
export function shareEdit(change: RepositoryChange, cluster: ClusterChange, keys: readonly string[]): boolean {
  if (keys.length === 1) return true;
  const first = editBehind(change, cluster, keys[0]!)?.id;
  return first !== undefined && keys.every((key) => editBehind(change, cluster, key)?.id === first);
}

/** For a finding that already stands at an edited line of a manifest. */
export function withEditedLine(change: RepositoryChange, finding: ReportedFinding): ReportedFinding {
  const { ownFiles, deployments } = change.head;
  const [{ place }] = finding.evidence;
  const isOfManifest = deployments.used.has(place.file) && !ownFiles.has(place.file);
  return isOfManifest && isEdited(change, place) ? { ...finding, edit: editAt(change, place)!.id! } : finding;
}
