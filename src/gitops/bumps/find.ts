/** Pairs the declared versions of both sides, and finds the edited line and the snapshot of each one that changed. */
import { touchedLines } from '../../report/compare/changed-lines.js';
import { compareMinors, parseVersion } from '../../kubernetes/versions.js';
import { uniqueBy } from '../../model/collections.js';
import type { Place } from '../../model/place.js';
import { offsets } from '../../input/read/explain/problem.js';
import { lineOf, locationOf, startsOf } from '../../source/location.js';
import { matchesPath } from '../../source/paths.js';
import { changedPlace } from '../blame.js';
import type { RepositoryChange } from '../change.js';
import { type Snapshot, UNNAMED } from '../repository.js';
import { environmentOf, isSnapshotOf, snapshotNames } from '../targets.js';
import type { DeclaredSides, DeclaredVersion } from './declared.js';

export interface Bump extends DeclaredVersion {
  readonly snapshot: Snapshot | undefined;
  readonly clusterName: string;
  /** Set if only the machine image changes. */
  readonly newImage: string | undefined;
}

export const productOf = ({ product = 'Kubernetes' }: DeclaredVersion): string => product;
export const coversControlPlane = ({ scope }: DeclaredVersion): boolean => scope === 'cluster' || scope === 'control-plane';
export const withoutPrefix = (version: string): string => version.replace(/^v/, '');

export const isSameCluster = (a: DeclaredVersion, b: DeclaredVersion): boolean =>
  a.tool === b.tool && a.cluster === b.cluster && a.deployed?.cluster === b.deployed?.cluster;

export function minorsBetween(from: string | undefined, to: string | undefined): number | undefined {
  const [older, newer] = [parseVersion(from ?? ''), parseVersion(to ?? '')];
  return older && newer && compareMinors(newer, older);
}

export function findBumps(change: RepositoryChange, { base, head }: DeclaredSides): Bump[] {
  const bumps = head.flatMap((declared) => {
    if (!declared.deployed && !change.changedFiles.has(declared.place.file)) return [];
    const predecessor = predecessorOf(declared, { base, head });
    const previous = declared.previous ?? predecessor?.version;
    const isBump = previous === undefined ? declared.startsWhenAdded : withoutPrefix(previous) !== withoutPrefix(declared.version);
    const oldImage = declared.image?.previous ?? predecessor?.image?.name;
    const newImage = isBump || oldImage === undefined || oldImage === declared.image?.name ? undefined : declared.image?.name;
    if (!isBump && newImage === undefined) return [];
    const snapshot = snapshotOf({ ...declared, previous }, head, change);
    const edited = newImage === undefined ? declared : { ...declared, version: newImage, place: declared.imagePlace! };
    const clusterName = snapshot?.inventory.name ?? declared.cluster ?? declared.deployed?.cluster.name ?? UNNAMED;
    return [{ ...declared, previous, snapshot, clusterName, newImage, place: editedPlace(edited, change) }];
  });
  // A manifest in a shared folder is listed for every cluster, even if it names only one.
  return uniqueBy(bumps, (bump) => JSON.stringify([bump.clusterName, bump.subject, bump.version, bump.place]));
}

const isSameDeclaration = (a: DeclaredVersion, b: DeclaredVersion): boolean =>
  a.tool === b.tool &&
  a.subject === b.subject &&
  a.deployed?.cluster === b.deployed?.cluster &&
  (a.deployed ? a.deployed.key === b.deployed?.key : a.place.file === b.place.file);

/** The same declaration in the base, else one for the same nodes that was moved or renamed. */
function predecessorOf(declared: DeclaredVersion, { base, head }: DeclaredSides): DeclaredVersion | undefined {
  const isRenamed = (old: DeclaredVersion): boolean =>
    isSameCluster(old, declared) && old.scope === declared.scope && !head.some((other) => isSameDeclaration(old, other));
  return base.find((old) => isSameDeclaration(old, declared)) ?? base.find(isRenamed);
}

/** The snapshot of the cluster that a declaration is for. `all` are the declarations that it competes with. */
export function snapshotOf(
  declared: DeclaredVersion,
  all: readonly DeclaredVersion[],
  { head, settings }: RepositoryChange,
): Snapshot | undefined {
  const { cluster, deployed, place, tool, fits, previous } = declared;
  if (deployed && cluster === undefined) return deployed.cluster.snapshot;
  const configured = settings.clusters.filter(({ paths }) => paths.some((path) => matchesPath(place.file, path))).map(({ name }) => name);
  const folders = place.file.split('/').slice(0, -1).reverse();
  const hasOtherCluster = (other: DeclaredVersion): boolean => other.tool === tool && other.cluster !== cluster;
  const pathDecides = !deployed && !all.some((other) => hasOtherCluster(other) && other.place.file === place.file);
  const names = [...(cluster === undefined ? [] : [cluster]), ...(pathDecides ? [...configured, ...folders] : [])];
  const [named] = names.flatMap((name) => head.snapshots.filter((snapshot) => isSnapshotOf(snapshot, name, settings)));
  if (named || all.some(hasOtherCluster)) return named;
  const [environment] = environmentsIn(names);
  const fitting = head.snapshots.filter(
    (snapshot) =>
      (fits?.(snapshot, previous) ?? true) && environmentsIn(snapshotNames(snapshot)).every((own) => own === (environment ?? own)),
  );
  return fitting.length === 1 ? fitting[0] : undefined;
}

const environmentsIn = (names: readonly string[]): string[] =>
  names.flatMap((name) => name.split(/[-_.]/)).flatMap((word) => environmentOf(word) ?? []);

/** Where a change writes a version in one of `files`: at `expected` if that line is edited, or else on the only edited line with it. */
export function editedVersion(change: RepositoryChange, files: readonly string[], version: string, expected?: Place): Place | undefined {
  for (const file of files.filter((input) => change.changedFiles.has(input))) {
    const { source } = change.head.tree.parsed(file);
    const lines = [...touchedLines(change.base.tree.text(file), source.text)].filter((line) => lineOf(source, line)?.includes(version));
    if (file === expected?.file && lines.includes(locationOf(source, source.locate(expected.pointer)).line)) return expected;
    if (lines.length !== 1) continue;
    const start = source.text.indexOf(version, startsOf(source, lines[0]! + 1)[lines[0]! - 1]);
    return offsets(file, start, start + version.length);
  }
  return undefined;
}

/** The version field itself, unless a patch, a variable or a chart value sets it. */
function editedPlace({ deployed, place, version }: DeclaredVersion, change: RepositoryChange): Place {
  if (!deployed) return place;
  const { cluster, key } = deployed;
  const files = [place.file, ...cluster.head.get(key)!.inputs];
  return editedVersion(change, files, version, place) ?? changedPlace(change, cluster, key, place) ?? place;
}
