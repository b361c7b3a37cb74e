/** The versions of an assumed cluster: current ones, or those from which the runbook's upgrade can start. */
import { compareVersions, parseVersion, type Version } from '../../../kubernetes/versions.js';
import { newestPatch, releasesOf } from '../../../kubernetes/versions/releases.js';
import { BUILT_IN_TABLES } from '../../../kubernetes/versions/tables.js';
import { DELETE_LOCAL_DATA_REMOVED_IN } from '../../../model/drain-flags.js';
import type { Outline } from './outline.js';

/** The newest release whose notes the version tables cover. */
export function currentVersions(): Outline['versions'] {
  const { minor, patch } = releasesOf(BUILT_IN_TABLES).kubernetes.findLast(({ notesUpTo }) => notesUpTo === undefined)!;
  return { controlPlane: `${minor}.${patch}`, workers: `${minor}.${patch}` };
}

function previousMinor({ major, minor }: Version): string {
  const first = `${major}.${minor - 1}.0`;
  return newestPatch(BUILT_IN_TABLES, 'kubernetes', first) ?? first;
}

/** If the runbook upgrades only workers, the control plane has been upgraded before. `targets` are the versions that it upgrades to. */
export function versionsBefore(targets: readonly string[], upgradesControlPlane: boolean): Outline['versions'] {
  const parsed = targets.flatMap((target) => parseVersion(target) ?? []);
  const [first] = parsed.filter(({ major, minor }) => major === 1 && minor > 0).toSorted(compareVersions);
  if (!first) return currentVersions();
  const workers = previousMinor(first);
  return { controlPlane: upgradesControlPlane ? workers : `${first.major}.${first.minor}.${first.patch}`, workers };
}

/** The newest version whose kubectl, within its skew of one minor version, certainly has --delete-local-data. */
export const versionsWithOldFlags = (): Outline['versions'] => versionsBefore([`1.${DELETE_LOCAL_DATA_REMOVED_IN - 1}.0`], true);
