/** Finds add-ons in a cluster. Mirrors and vendors rename images, so labels, Helm releases and CRDs count too. */
import type { Inventory, Workload } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import type { Located } from '../model/place.js';
import { builderOf, isExcludedFrom, isImageOf } from './addon-images.js';
import { type Support, supportOf } from './addon-support.js';
import { type Application, applicationOf } from './application-labels.js';
import { workloadId } from './dependencies/entity.js';
import { objectsOfKind } from './dependencies/objects.js';
import { splitImage, versionOfTag } from './image-tags.js';
import { compareMinors } from './versions.js';
import { type AddonSupport, addonsDefining, addonsIn, addonsNamed, releaseOfChart } from './versions/addons.js';
import { versionTablesOf } from './versions/tables.js';

/** What reveals an add-on, from the most reliable sign on. */
export const ADDON_SIGNS = ['image', 'labels', 'Helm release', 'CRDs'] as const;

export interface RunningAddon {
  readonly addon: AddonSupport;
  /** Empty if unknown. */
  readonly version: string;
  readonly foundBy: (typeof ADDON_SIGNS)[number];
  /** The provider whose build has no table; empty for any other build. */
  readonly builtBy: string;
  /** The workload, or else the object that has the sign. */
  readonly object: Located;
}

/** Some charts put their own version in the label for the application's. */
function statedVersion(addon: AddonSupport, { name, version, chart, chartVersion }: Application): string {
  const isOwn = (text = ''): boolean => addon.tables.some(({ components }) => components?.includes(text));
  const isOfChart = version?.replace(/^v/, '') === chartVersion?.replace(/^v/, '');
  if (version && !isOfChart && (isOwn(name) || isOwn(chart))) return version;
  return (isOwn(chart) && releaseOfChart(addon, chartVersion!)) || '';
}

/** A label keeps its value when the image is overridden, so a version that every tag contradicts is unknown. */
function confirmVersion(stated: string, { images = [] }: Workload): string {
  const version = versionOfTag(stated);
  if (!version) return stated;
  const tags = images.map((image) => splitImage(image).tag).filter((tag) => versionOfTag(tag));
  const agreeing = tags.find((tag) => compareMinors(versionOfTag(tag)!, version) === 0);
  return agreeing ?? (tags.length > 0 && tags.length === images.length ? '' : stated);
}

/** A Job runs an add-on's image as a command-line tool, or is left over from an earlier release. */
const isJob = ({ kind }: Workload): boolean => kind === 'Job' || kind === 'CronJob';

function findByImage(inventory: Inventory): RunningAddon[] {
  const tables = versionTablesOf(inventory);
  const addons = addonsIn(tables);
  // A repository that matches a name contains its last part, and most contain none.
  const lastParts = addons.flatMap((addon) => addon.tables.flatMap(({ images }) => images.map((name) => name.split('/').at(-1)!)));
  const addonsOf = (repository: string): AddonSupport[] =>
    lastParts.some((part) => repository.includes(part)) ? addons.filter((addon) => isImageOf(addon, repository)) : [];
  const byRepository = new Map<string, readonly AddonSupport[]>();
  return inventory.workloads.flatMap((workload) => {
    const found = new Map<AddonSupport, RunningAddon>();
    for (const image of workload.images ?? []) {
      const { repository, tag } = splitImage(image);
      for (const addon of byRepository.getOrInsertComputed(repository, () => addonsOf(repository))) {
        const application = applicationOf(inventory, workload);
        const isScheduledAddon = workload.kind === 'CronJob' && addonsNamed(tables, application.name ?? workload.name).includes(addon);
        if (found.has(addon) || (isJob(workload) && !isScheduledAddon)) continue;
        const version = tag || statedVersion(addon, application);
        found.set(addon, { addon, version, foundBy: 'image', builtBy: builderOf(tables, addon, image), object: workload });
      }
    }
    return [...found.values()];
  });
}

function findByLabels(inventory: Inventory, workload: Workload): RunningAddon[] {
  const tables = versionTablesOf(inventory);
  const application = applicationOf(inventory, workload);
  const named = [application.name, application.chart, application.partOf].map((name = '') => addonsNamed(tables, name));
  return (named.find((addons) => addons.length > 0) ?? []).map((addon) => ({
    addon,
    version: confirmVersion(statedVersion(addon, application), workload),
    foundBy: 'labels',
    builtBy: builderOf(tables, addon, workload.images?.[0] ?? ''),
    object: workload,
  }));
}

/** The names of Helm releases and CRDs give no version. */
function findByNames(inventory: Inventory): RunningAddon[] {
  const { workloads, objects, helmReleases = [] } = inventory;
  const tables = versionTablesOf(inventory);
  const found = (addons: readonly AddonSupport[], foundBy: RunningAddon['foundBy'], object: Located): RunningAddon[] =>
    addons.map((addon) => ({ addon, version: '', foundBy, builtBy: '', object }));
  const ofRelease = (name: string, object: Located): RunningAddon[] =>
    found(addonsNamed(tables, name.split('/').at(-1)!), 'Helm release', object);
  return [
    ...workloads.flatMap((workload) => {
      const release = objects?.get(workloadId(workload))?.references.find(({ target }) => target.startsWith('Release '));
      return release ? ofRelease(release.target, workload) : [];
    }),
    ...helmReleases.flatMap(({ name }) => ofRelease(name, inventory)),
    ...objectsOfKind(inventory, 'CustomResourceDefinition').flatMap((crd) => found(addonsDefining(tables, crd.name), 'CRDs', crd)),
  ];
}

/**
 * The signs of each add-on, in the order of the inventory. The labels of an add-on are also on its helpers, which have other versions. So labels
 * count only in a namespace without the add-on's image, and a sign without a version only if the add-on has no better one.
 */
export const runningAddons = memoize((inventory: Inventory): readonly RunningAddon[] => {
  const byImage = findByImage(inventory);
  const installationOf = ({ addon, object }: RunningAddon): string => `${addon.name} ${(object as Workload).namespace}`;
  const installations = new Set(byImage.map(installationOf));
  const repositories = [...new Set(inventory.workloads.flatMap(({ images = [] }) => images))].map((image) => splitImage(image).repository);
  const runsVariant = memoize((addon: AddonSupport) => repositories.some((repository) => isExcludedFrom(addon, repository)));
  const byLabels = inventory.workloads.flatMap((workload) => (isJob(workload) ? [] : findByLabels(inventory, workload)));
  const others = [...byLabels, ...findByNames(inventory)].filter(
    (one) => !installations.has(installationOf(one)) && !runsVariant(one.addon),
  );
  const reliable = [...byImage, ...others.filter(({ version }) => version !== '')];
  const known = new Set(reliable.map(({ addon }) => addon));
  return [...reliable, ...others.filter(({ addon }) => !known.has(addon))];
});

/** The first sign of each version of an add-on. */
export function versionsOf(inventory: Inventory, addon: AddonSupport): RunningAddon[] {
  const all = runningAddons(inventory).filter((running) => running.addon === addon);
  return [...Map.groupBy(all, ({ version }) => version).values()].map(([first]) => first!);
}

export interface InstalledAddon extends Support, Pick<RunningAddon, 'version' | 'builtBy'> {
  readonly name: string;
}

/** Each installed add-on that has a table, by name and once for each running version, with its support for a Kubernetes version. */
export const installedAddons = (inventory: Inventory, kubernetes: string): InstalledAddon[] =>
  addonsIn(versionTablesOf(inventory)).flatMap((addon) =>
    versionsOf(inventory, addon).map(({ version, builtBy }) => ({
      name: addon.name,
      version,
      builtBy,
      ...supportOf(addon, version, kubernetes),
    })),
  );
