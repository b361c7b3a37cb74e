/** Looks up what the release of a distribution contains. */
import type { BundleRow } from '../../generated/documents.js';
import { memoizePerKey } from '../../model/memoize.js';
import { compareMinors, compareVersions, parseVersion } from '../versions.js';
import type { VersionTables } from './tables.js';

export interface Bundle extends BundleRow {
  /** False if the tables lack the release, and this is the nearest one. */
  readonly isKnown: boolean;
  /** False also if the version can mean several releases. */
  readonly isExact: boolean;
}

const buildOf = (release: string): number => Number(/[-+].*?(\d+)$/.exec(release)?.[1]);

/** A release without a build number equals every build of its version. */
export const compareReleases = (a: string, b: string): number =>
  compareVersions(parseVersion(a)!, parseVersion(b)!) || buildOf(a) - buildOf(b) || 0;

/** The releases of a platform, oldest first. */
export const bundlesOf = memoizePerKey((tables: VersionTables, platform: string): readonly BundleRow[] => {
  const rows = tables.of('Bundles').flatMap((spec) => (spec.platform === platform ? spec.releases : []));
  const byRelease = new Map(rows.map((row) => [row.release.replace(/^v/, ''), row]));
  return [...byRelease.values()].sort((a, b) => compareReleases(a.release, b.release));
});

/**
 * `prefer` decides among the releases that a version without a patch or build number may mean. For a release that the tables lack, the
 * nearest earlier one stands in, or else the first of its minor version.
 */
export function findBundle(tables: VersionTables, platform: string, release: string, prefer: 'oldest' | 'newest'): Bundle | undefined {
  const version = parseVersion(release);
  if (!version) return undefined;
  const rows = bundlesOf(tables, platform);
  const ofMinor = rows.filter((row) => compareMinors(parseVersion(row.release)!, version) === 0);
  const matching = /^v?\d+\.\d+$/.test(release) ? ofMinor : ofMinor.filter((row) => compareReleases(row.release, release) === 0);
  const isEarlier = (row: BundleRow): boolean => compareReleases(row.release, release) < 0;
  const row = matching.at(prefer === 'oldest' ? 0 : -1) ?? ofMinor.findLast(isEarlier) ?? ofMinor[0] ?? rows.findLast(isEarlier);
  return row && { ...row, isKnown: matching.length > 0, isExact: matching.length === 1 };
}
