/** Relates declared versions to the clusters that manifests are deployed to. */
import type { RenderScope, RepositoryChange } from '../change.js';
import type { ClusterChange } from '../clusters.js';
import type { DeclaredVersion } from './declared.js';
import { SHARED } from '../repository.js';
import { type Bump, coversControlPlane, minorsBetween } from './find.js';

/** The control-plane version that a repository declares for each cluster. */
export type ClusterVersions = ReadonlyMap<ClusterChange, string>;

/** The cluster whose version this is. `all` are the declarations of the same side. */
export function clusterOf(
  declared: DeclaredVersion,
  all: readonly DeclaredVersion[],
  { clusters }: RepositoryChange,
): ClusterChange | undefined {
  const { deployed, cluster, place, tool } = declared;
  if (deployed) return cluster === undefined ? deployed.cluster : undefined;
  const names = [cluster, ...place.file.split('/').slice(0, -1)];
  const isOnly = clusters.length === 1 && all.every((other) => other.tool !== tool || other.cluster === cluster);
  return clusters.find(({ name }) => names.includes(name)) ?? (isOnly ? clusters[0] : undefined);
}

/** A version bump concerns every object of its cluster. If that cluster is not known, it may be any. */
export function scopeOfBumps(bumps: readonly Bump[], all: readonly DeclaredVersion[], change: RepositoryChange): RenderScope {
  const clusters = bumps.map((bump) => bumpedCluster(bump, all, change));
  if (clusters.length === 0 || !clusters.every((cluster) => cluster !== undefined)) return 'all';
  return new Set([SHARED, ...clusters.flatMap(({ targets }) => targets)]);
}

export const bumpedCluster = (bump: Bump, all: readonly DeclaredVersion[], change: RepositoryChange): ClusterChange | undefined =>
  change.clusters.find(({ snapshot }) => snapshot && snapshot === bump.snapshot) ?? clusterOf(bump, all, change);

/** A cluster whose declarations disagree on the minor version has none. */
export function clusterVersions(change: RepositoryChange, all: readonly DeclaredVersion[]): ClusterVersions {
  const controlPlanes = all.filter(coversControlPlane);
  return new Map(
    change.clusters.flatMap((cluster) => {
      const own = controlPlanes.filter((declared) => clusterOf(declared, all, change) === cluster);
      const versions = own.map(({ previous, version }) => previous ?? version);
      const [first] = versions;
      return first !== undefined && versions.every((version) => minorsBetween(first, version) === 0) ? [[cluster, first] as const] : [];
    }),
  );
}
