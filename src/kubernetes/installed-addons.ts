/** Finds add-ons in a cluster by their images. */
import { cached } from '../model/cached.js';
import type { Inventory, Workload } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { type Support, supportOf } from './addon-support.js';
import { splitImage } from './image-tags.js';
import { type AddonSupport, addonsIn } from './versions/addons.js';
import { versionTablesOf } from './versions/tables.js';

/**
 * Whether a repository ends in the parts of `name`. Mirrors without nested paths join the parts with hyphens, as in
 * `rancher/mirrored-calico-node`, and some images have an architecture at the end.
 */
export function isRepository(repository: string, name: string): boolean {
  const path = `/${repository.replace(/-(?:amd64|arm64|arm)$/, '')}`;
  if (path.endsWith(`/${name}`) || repository.endsWith(`/${name}`) || repository === name) return true;
  const last = path.slice(path.lastIndexOf('/') + 1);
  return (name.includes('/') || last.startsWith('mirrored-')) && `-${last}`.endsWith(`-${name.replaceAll('/', '-')}`);
}

/** Whether the tag of an image from this repository is the add-on's version. */
export const isImageOf = ({ tables }: AddonSupport, repository: string): boolean =>
  tables.reduce((isEarlier, { images, excludedImages = [] }) => {
    const isAmong = (names: readonly string[]): boolean => names.some((name) => isRepository(repository, name));
    return (isEarlier || isAmong(images)) && !isAmong(excludedImages);
  }, false);

export interface RunningAddon {
  readonly addon: AddonSupport;
  /** The tag of its image; empty if there is none. */
  readonly version: string;
  readonly workload: Workload;
}

/** A Job runs an add-on's image as a command-line tool, or is left over from an earlier release. */
const isJob = ({ kind }: Workload): boolean => kind === 'Job' || kind === 'CronJob';

/** Each workload that runs an add-on, in the order of the inventory. */
export const runningAddons = memoize((inventory: Inventory): readonly RunningAddon[] => {
  const addons = addonsIn(versionTablesOf(inventory));
  // A repository that matches a name contains its last part, and most contain none.
  const lastParts = addons.flatMap(({ tables }) => tables.flatMap(({ images }) => images.map((name) => name.split('/').at(-1)!)));
  const addonsOf = (repository: string): AddonSupport[] =>
    lastParts.some((part) => repository.includes(part)) ? addons.filter((addon) => isImageOf(addon, repository)) : [];
  const byRepository = new Map<string, readonly AddonSupport[]>();
  return inventory.workloads.flatMap((workload) => {
    const found = new Map<AddonSupport, RunningAddon>();
    for (const { repository, tag } of isJob(workload) ? [] : (workload.images ?? []).map(splitImage))
      for (const addon of cached(byRepository, repository, () => addonsOf(repository)))
        if (!found.has(addon)) found.set(addon, { addon, version: tag, workload });
    return [...found.values()];
  });
});

/** The first workload with each version of an add-on. */
export function versionsOf(inventory: Inventory, addon: AddonSupport): RunningAddon[] {
  const all = runningAddons(inventory).filter((running) => running.addon === addon);
  const first = new Map(all.toReversed().map((running) => [running.version, running]));
  return all.filter((running) => first.get(running.version) === running);
}

export interface InstalledAddon extends Support {
  readonly name: string;
  readonly version: string;
  readonly workload: Workload;
  readonly retired: AddonSupport['retired'];
}

/** Each installed add-on that has a table, by name and once for each running version, with its support for a Kubernetes version. */
export const installedAddons = (inventory: Inventory, kubernetes: string): InstalledAddon[] =>
  addonsIn(versionTablesOf(inventory)).flatMap((addon) =>
    versionsOf(inventory, addon).map(({ version, workload }) => ({
      name: addon.name,
      version,
      workload,
      retired: addon.retired,
      ...supportOf(addon, version, kubernetes),
    })),
  );
