/** The packages that a bundle takes code from: their licence notices, and a list for vulnerability scanners. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Metafile } from 'esbuild';

export interface BundledPackage {
  readonly name: string;
  readonly version: string;
  /** The SPDX expression in its package.json. */
  readonly license: string;
  readonly notice: string;
}

const packageFolder = (path: string): string | undefined =>
  /^.*node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(path.replace(/^[\w-]+:/, ''))?.[0];

/** Paths of the metafiles are relative to `root`. */
export function bundledPackages(metafiles: readonly Metafile[], root: string): BundledPackage[] {
  const folders = new Set(metafiles.flatMap(({ inputs }) => Object.keys(inputs).flatMap((path) => packageFolder(path) ?? [])));
  return [...folders].sort().flatMap((folder) => {
    const place = join(root, folder);
    if (!existsSync(join(place, 'package.json'))) return [];
    const { name, version, license } = JSON.parse(readFileSync(join(place, 'package.json'), 'utf8')) as Omit<BundledPackage, 'notice'>;
    const file = readdirSync(place).find((one) => /^licen[cs]e/i.test(one));
    const notice = file === undefined ? license : readFileSync(join(place, file), 'utf8').trim().replaceAll('\r\n', '\n');
    return { name, version, license, notice };
  });
}

/** Packages with the same notice are listed together. */
export function licences(packages: readonly BundledPackage[]): string {
  const texts = new Map<string, string[]>();
  for (const { name, version, notice } of packages) texts.set(notice, [...(texts.get(notice) ?? []), `${name} ${version}`]);
  return [...texts].map(([text, names]) => `${names.join(', ')}\n\n${text}`).join('\n\n----\n\n');
}

/** A CycloneDX document. `npm audit --omit=dev` does not see bundled packages, so scanners need this list. */
export const billOfMaterials = (packages: readonly BundledPackage[], version: string): object => ({
  bomFormat: 'CycloneDX',
  specVersion: '1.5',
  version: 1,
  metadata: { component: { type: 'application', name: 'premortem', version } },
  components: [...new Map(packages.map((one) => [`pkg:npm/${one.name.replace('@', '%40')}@${one.version}`, one]))].map(([purl, one]) => ({
    type: 'library',
    name: one.name,
    version: one.version,
    purl,
    licenses: [{ expression: one.license }],
  })),
});

/** A text as a JavaScript comment that is also safe inside an HTML script element. */
export const comment = (text: string): string => `/*\n${text.replaceAll('*/', '* /').replaceAll(/<(?=[!/])/g, '< ')}\n*/\n`;
