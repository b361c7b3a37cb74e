import { type ClusterState, clusterStateOf } from './state.js';
import type { Parsed } from '../../input/read/fragment.js';
import { Remarks } from '../../model/remarks.js';
import { cursorOf } from '../../model/cursor.js';
import { isSnapshot, snapshotErrors } from '../../input/read/kubectl/snapshot.js';
import { locator } from '../../source/location.js';
import { CommandError, errorWith } from '../../model/command-error.js';

/** A snapshot, for the simulation and for the comparison. */
export interface Observation {
  readonly parsed: Parsed;
  readonly state: ClusterState;
}

/** Throws a CommandError unless the file is a valid snapshot. Another dump does not show whether its lists are complete. */
export function observationOf(parsed: Parsed): Observation {
  const { file, source, documents, problems } = parsed;
  const [snapshot] = documents;
  if (problems.length === 0 && (documents.length !== 1 || !isSnapshot(snapshot)))
    throw new CommandError(`${file} is not a snapshot`, 'create one with premortem collect');
  const errors = isSnapshot(snapshot) ? snapshotErrors(cursorOf(snapshot, { file, pointer: '/0', remarks: new Remarks() })) : [];
  if (!isSnapshot(snapshot) || problems.length + errors.length > 0)
    throw errorWith(`cannot read the snapshot ${file}`, [...problems, ...errors], locator(new Map([[file, source]])));
  return { parsed, state: clusterStateOf(file, snapshot) };
}
