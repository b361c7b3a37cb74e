import { parseVersion, reachesVersion } from '../versions.js';
import type { AddedTaint, RemovedLabel } from './platform.js';
import { PLATFORMS } from '../../registry/platforms.js';

/** A change with the name of the installer that makes it. Other installers may not. */
type By<T> = T & { readonly by: string };

const REMOVED_LABELS = PLATFORMS.flatMap(({ name, removedLabels = [] }) => removedLabels.map((change) => ({ ...change, by: name })));
const ADDED_TAINTS = PLATFORMS.flatMap(({ name, addedTaints = [] }) => addedTaints.map((change) => ({ ...change, by: name })));

/** The taints that an upgrade adds. Undefined if a version is invalid. */
export const addedBetween = (from: string | undefined, to: string | undefined): readonly By<AddedTaint>[] | undefined =>
  crossed(ADDED_TAINTS, from, to);

/** The labels that an upgrade removes. Undefined if a version is invalid. */
export const removedBetween = (from: string | undefined, to: string | undefined): readonly By<RemovedLabel>[] | undefined =>
  crossed(REMOVED_LABELS, from, to);

function crossed<T extends { readonly version: string }>(
  table: readonly T[],
  from: string | undefined,
  to: string | undefined,
): readonly T[] | undefined {
  const [before, after] = [parseVersion(from ?? ''), parseVersion(to ?? '')];
  if (!before || !after) return undefined;
  return table.filter(({ version }) => {
    const at = parseVersion(version)!;
    return !reachesVersion(before, at) && reachesVersion(after, at);
  });
}
