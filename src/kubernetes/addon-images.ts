/** Matches images with the AddonSupport and ProviderBuilds tables. */
import type { AddonSupport } from './versions/addons.js';
import { BUILT_IN_TABLES, type VersionTables } from './versions/tables.js';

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

/** Whether a repository holds a variant of the add-on that the tables do not describe. */
export const isExcludedFrom = ({ tables }: AddonSupport, repository: string): boolean =>
  tables.some(({ excludedImages = [] }) => excludedImages.some((name) => isRepository(repository, name)));

/** The provider that built an image, if only upstream's table describes the add-on. Otherwise empty. */
export function builderOf(tables: VersionTables, addon: AddonSupport, image: string): string {
  if (addon.tables.some((table) => table.provider || !BUILT_IN_TABLES.of('AddonSupport').includes(table))) return '';
  return tables.of('ProviderBuilds').find(({ imageParts }) => imageParts.some((part) => image.includes(part)))?.provider ?? '';
}
