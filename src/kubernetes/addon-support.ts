/** Whether a release of an add-on supports a Kubernetes version. */
import { versionOfTag } from './image-tags.js';
import { compareMinors, compareVersions, parseVersion, type Version } from './versions.js';
import { type AddonSupport, covers, type Releases, releasesOf } from './versions/addons.js';

export const SUPPORT_STATUSES = ['supported', 'unsupported', 'unknown'] as const;
export const MISMATCHES = ['', 'too-old', 'too-new'] as const;

export interface Support {
  readonly status: (typeof SUPPORT_STATUSES)[number];
  /** Why the release is unsupported; empty otherwise. */
  readonly mismatch: (typeof MISMATCHES)[number];
  /** The Kubernetes versions that it supports, as a phrase; empty if unknown. */
  readonly range: string;
  /** The nearest release that supports the Kubernetes version: older if this one is too new, else newer. Empty if none is known or needed. */
  readonly suitable: string;
  /** What is known to fail, as a clause; empty if nothing is. */
  readonly failure: string;
  /** The last Kubernetes minor without that failure; empty if there is none. */
  readonly failsAfter: string;
  /** Whether the failure affects only an optional feature. */
  readonly partial: boolean;
  /** The other release that `range` and `failure` describe, if the verdict is inferred from its row; otherwise empty. */
  readonly inferredFrom: string;
  /** Whether the source calls the range tested or expected, rather than supported. */
  readonly tested: boolean;
  readonly expected: boolean;
  /** Whether each release is made for one Kubernetes minor, so that the add-on cannot be upgraded ahead of the cluster. */
  readonly lockstep: boolean;
  readonly source: string;
  readonly tableDate: string;
}

const minorOf = ({ major, minor }: Version): string => `${major}.${minor}`;
const isBefore = (a: string, b: string): boolean => compareMinors(parseVersion(a)!, parseVersion(b)!) < 0;
const rowAt = (rows: readonly Releases[], release: Version): Releases | undefined => rows.findLast((row) => covers(row, release));

/** Spells out a same-minor policy for the minors in question, before the rows that can override it. */
function rowsFor({ tables, rows }: AddonSupport, versions: readonly Version[]): readonly Releases[] {
  const table = tables.findLast(({ sameMinorSince }) => sameMinorSince);
  const since = table?.sameMinorSince;
  if (!table || !since) return rows;
  const policy = [since, ...versions.map(minorOf)].filter((minor) => !isBefore(minor, since));
  return [...policy.map((from) => releasesOf({ from, minKubernetes: from, maxKubernetes: from }, table)), ...rows];
}

/** A maximum that was the newest Kubernetes version of its time rules nothing out: projects raise it without a new release. */
const isTooOld = ({ maxKubernetes: max, failure, table: { newestKubernetes: newest } }: Releases, kubernetes: string): boolean =>
  max !== undefined && isBefore(max, kubernetes) && (failure !== undefined || newest === undefined || isBefore(max, newest));

const isTooNew = ({ minKubernetes: min }: Releases, kubernetes: string): boolean => min !== undefined && isBefore(kubernetes, min);

/** The newest Kubernetes version that a row vouches for. A valid table has one of the three. */
const endOf = ({ checkedUpTo, maxKubernetes, table }: Releases): string => (checkedUpTo ?? maxKubernetes ?? table.newestKubernetes)!;

const isChecked = (row: Releases, kubernetes: string): boolean =>
  !isBefore(endOf(row), kubernetes) && !isBefore(kubernetes, row.checkedFrom ?? kubernetes);

function rangeOf(row: Releases): string {
  const { minKubernetes: min, maxKubernetes: max, checkedFrom } = row;
  if (min && !max && !checkedFrom) return `${min} or later`;
  const [oldest, newest] = [checkedFrom ?? min, max ?? endOf(row)];
  if (!oldest) return `up to ${newest}`;
  return oldest === newest ? oldest : `${oldest} to ${newest}`;
}

type Verdict = Pick<Support, 'status' | 'mismatch' | 'range'> & { readonly row: Releases | undefined };

/** A release has the maximum of newer releases and the minimum of older ones, unless its own row contradicts them. */
function judge(rows: readonly Releases[], release: Version, kubernetes: string): Verdict {
  const own = rowAt(rows, release);
  const range = own ? rangeOf(own) : '';
  if (own && isTooOld(own, kubernetes)) return { status: 'unsupported', mismatch: 'too-old', range, row: own };
  if (own && isTooNew(own, kubernetes)) return { status: 'unsupported', mismatch: 'too-new', range, row: own };
  const ascending = rows.toSorted((a, b) => compareVersions(a.first, b.first));
  const isOverruled = (row: Releases): boolean => !!own && isBefore(row.maxKubernetes!, own.maxKubernetes ?? endOf(own));
  const newer = ascending.find((row) => compareVersions(row.first, release) > 0 && isTooOld(row, kubernetes) && !isOverruled(row));
  if (newer) return { status: 'unsupported', mismatch: 'too-old', range: `${newer.maxKubernetes} at most`, row: newer };
  const older = ascending.findLast((row) => compareVersions(row.first, release) < 0 && isTooNew(row, kubernetes));
  if (older && !(own?.minKubernetes ?? own?.checkedFrom))
    return { status: 'unsupported', mismatch: 'too-new', range: `${older.minKubernetes} at least`, row: older };
  return { status: own && isChecked(own, kubernetes) ? 'supported' : 'unknown', mismatch: '', range, row: own };
}

function suitableRelease(rows: readonly Releases[], release: Version, kubernetes: string, direction: 1 | -1): string {
  const nearest = rows
    .flatMap(({ from, to }) => (to ? [from, to] : from))
    .map((text) => parseVersion(text)!)
    .filter((candidate) => direction * compareVersions(candidate, release) > 0)
    .sort((a, b) => direction * compareVersions(a, b))
    .find((candidate) => judge(rows, candidate, kubernetes).status === 'supported');
  if (!nearest) return '';
  // A bare minor stands for all its patches, which a later row may rule out.
  const holdsForPatches = judge(rows, { ...nearest, patch: Number.MAX_SAFE_INTEGER }, kubernetes).status === 'supported';
  return holdsForPatches ? nearest.text : `${minorOf(nearest)}.${nearest.patch}`;
}

function releaseOfTag({ tables }: AddonSupport, tag: string): Version | undefined {
  const prefix = tables.map(({ tagPrefix }) => tagPrefix).findLast((text) => text !== undefined && tag.startsWith(text)) ?? '';
  return versionOfTag(tag.slice(prefix.length));
}

const NO_FAILURE = { failure: '', failsAfter: '', partial: false };
const failureOf = (
  { failure, maxKubernetes, failsAfter = maxKubernetes!, partial = false }: Releases,
  kubernetes: string,
): typeof NO_FAILURE => (failure && isBefore(failsAfter, kubernetes) ? { failure, failsAfter, partial } : NO_FAILURE);

/** What is too old stays so for later Kubernetes versions and for older releases, and likewise what is too new. The rest is unknown. */
export function supportOf(addon: AddonSupport, tag: string, kubernetesVersion: string): Support {
  const [release, cluster] = [releaseOfTag(addon, tag), parseVersion(kubernetesVersion)];
  const about = ({ tested = false, expected = false, sameMinorSince, sources, date }: Releases['table']) => ({
    tested: tested || expected,
    expected,
    lockstep: sameMinorSince !== undefined,
    source: sources[0]!,
    tableDate: date,
  });
  const last = addon.tables.at(-1)!;
  if (!release || !cluster)
    return { status: 'unknown', mismatch: '', range: '', suitable: '', inferredFrom: '', ...NO_FAILURE, ...about(last) };
  const [rows, kubernetes] = [rowsFor(addon, [release, cluster]), minorOf(cluster)];
  const { row, ...verdict } = judge(rows, release, kubernetes);
  const suitable =
    verdict.status === 'supported' ? '' : suitableRelease(rows, release, kubernetes, verdict.mismatch === 'too-new' ? -1 : 1);
  const inferredFrom = row && row !== rowAt(rows, release) ? row.from : '';
  const failure = verdict.mismatch === 'too-old' ? failureOf(row!, kubernetes) : NO_FAILURE;
  return { ...verdict, suitable, inferredFrom, ...failure, ...about(row?.table ?? last) };
}
