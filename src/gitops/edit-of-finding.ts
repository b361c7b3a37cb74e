/** Finds the edit that causes a finding, so that all findings of one edit can be shown together. */
import type { Finding } from '../model/finding.js';
import type { Place } from '../model/place.js';
import { touchedLines } from '../report/compare/changed-lines.js';
import { offsetsOf } from '../input/read/explain/problem.js';
import { locationOf } from '../source/location.js';
import { changedPlace, changedSubject } from './blame.js';
import type { RepositoryChange } from './change.js';
import type { ClusterChange } from './clusters.js';
import { breakerOf } from './merge/broken-dependencies.js';

export interface CausingEdit {
  /** Equal for the same line, and for the same deleted file or document. */
  readonly id: string;
  /** Undefined for a deletion, which leaves no line. */
  readonly place?: Place;
}

/** The changed object that causes a finding. For a broken dependency, that may be the target. */
export const blamedKey = (finding: Finding, cluster: ClusterChange): string | undefined =>
  breakerOf(finding, cluster) ?? changedSubject(finding, cluster);

function lineOf({ head }: RepositoryChange, place: Place): number {
  const { source } = head.tree.parsed(place.file);
  return locationOf(source, offsetsOf(place) ?? source.locate(place.pointer)).line;
}

export function editBehind(change: RepositoryChange, cluster: ClusterChange, key: string, hint?: Place): CausingEdit | undefined {
  const deleted = cluster.head.has(key) ? undefined : cluster.base.get(key);
  const { file = '', pointer = '' } = deleted?.place ?? {};
  const isWritten = deleted !== undefined && change.changedFiles.has(file) && !pointer.includes('#');
  if (isWritten && change.head.tree.kind(file) !== 'file') return { id: `${file} deleted` };
  // A document that is renamed or moved still has a line. One that is removed must not be blamed on another edit of its file.
  const isSuccessor = (other: string): boolean => {
    const now = cluster.base.has(other) ? undefined : cluster.head.get(other)?.place;
    return now?.file === file && now.pointer === pointer;
  };
  if (isWritten && !cluster.changed.some(isSuccessor)) return { id: `${file} ${pointer} deleted` };
  const place = changedPlace(change, cluster, key, hint);
  return place && { id: `${place.file}:${lineOf(change, place)}`, place };
}

/** Whether one edit changes all of these objects. */
export function shareEdit(change: RepositoryChange, cluster: ClusterChange, keys: readonly string[]): boolean {
  if (keys.length === 1) return true;
  const first = editBehind(change, cluster, keys[0]!)?.id;
  return first !== undefined && keys.every((key) => editBehind(change, cluster, key)?.id === first);
}

/** For a finding that already stands at an edited line of a manifest. */
export function withEditedLine(change: RepositoryChange, finding: Finding): Finding {
  const { base, head, changedFiles } = change;
  const [{ place }] = finding.evidence;
  const text = changedFiles.has(place.file) && !head.ownFiles.has(place.file) ? head.tree.text(place.file) : undefined;
  if (text === undefined || !head.deployments.used.has(place.file)) return finding;
  const line = lineOf(change, place);
  return touchedLines(base.tree.text(place.file), text).has(line) ? { ...finding, edit: `${place.file}:${line}` } : finding;
}
