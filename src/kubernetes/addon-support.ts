import type { Workload } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { compareMinors, parseVersion, reachesVersion, type Version } from './versions.js';
import { ADDON_TABLE, type AddonSupport } from './versions/addons.js';

export const SUPPORT_STATUSES = ['supported', 'unsupported', 'unknown'] as const;

interface Release {
  readonly first: Version;
  readonly last: Version;
  readonly oldest: string;
  /** Empty if the source names none. */
  readonly newest: string;
}

export const releasesOf = memoize(({ releases }: AddonSupport): readonly Release[] =>
  releases.split(',').map((entry) => {
    const [release = '', oldest = '', newest = ''] = entry.trim().split(/: |-/);
    const [first = '', last = first] = release.split('..');
    return { first: parseVersion(first)!, last: parseVersion(last)!, oldest, newest };
  }),
);

/** The tag of a workload's image from a repository: empty if it has none, undefined if there is no such image. */
export function imageTag({ images = [] }: Workload, repository: RegExp): string | undefined {
  for (const image of images) {
    const [name = '', tag = ''] = image.split('@')[0]!.split(/:(?=[^/]*$)/);
    if (repository.test(name)) return tag;
  }
  return undefined;
}

/** Ignores suffixes such as `-distroless`. */
export const versionOfTag = (tag = ''): Version | undefined => parseVersion(/^v?\d+\.\d+(?:\.\d+)?/.exec(tag)?.[0] ?? '');

/** Whether a release supports a Kubernetes version. Whatever the table does not cover is unknown. */
export function supportOf(
  addon: AddonSupport,
  tag: string,
  kubernetes: string,
): { status: (typeof SUPPORT_STATUSES)[number]; range: string } {
  const version = versionOfTag(tag);
  const cluster = parseVersion(kubernetes);
  const release =
    version && releasesOf(addon).findLast(({ first, last }) => reachesVersion(version, first) && compareMinors(version, last) <= 0);
  if (!release || !cluster) return { status: 'unknown', range: '' };
  const { oldest, newest } = release;
  const range = newest ? `${oldest} to ${newest}` : `${oldest} or later`;
  const distanceTo = (minor: string): number => compareMinors(cluster, parseVersion(minor)!);
  if (distanceTo(ADDON_TABLE.kubernetes) > 0) return { status: 'unknown', range };
  return { status: distanceTo(oldest) < 0 || (newest && distanceTo(newest) > 0) ? 'unsupported' : 'supported', range };
}
