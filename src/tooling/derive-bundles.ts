/**
 * Rewrites `versions/bundles/PLATFORM.yaml` from a git repository of the distribution. Nothing in the repository is built or run.
 *
 *   npm run -s versions:bundles -- PLATFORM REPOSITORY
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BundleSource, Repository } from '../kubernetes/platforms/bundle-source.js';
import { listAt, textAt } from '../model/values.js';
import { bundleSource as k3s } from '../plugins/platforms/k3s/bundle-source.js';
import { bundleSource as rke2 } from '../plugins/platforms/rke2/bundle-source.js';
import { bundleSource as talos } from '../plugins/platforms/talos/bundle-source.js';
import { parseYaml } from '../source/yaml/parse.js';
import { fail } from './fail.js';
import { root } from './paths.js';

const SOURCES = new Map<string, BundleSource>(Object.entries({ k3s, rke2, talos }));

const [platform = '', folder] = process.argv.slice(2);
const source = SOURCES.get(platform);
if (!source || folder === undefined) fail(`usage: npm run versions:bundles -- ${[...SOURCES.keys()].join('|')} REPOSITORY`);

const git = (...args: string[]): string => execFileSync('git', ['-C', folder, ...args], { encoding: 'utf8' }).trim();
const repository: Repository = {
  tags: git('tag').split('\n'),
  read: (revision, ...paths) =>
    spawnSync('git', ['-C', folder, 'grep', '-h', '', revision, '--', ...paths], { encoding: 'utf8', maxBuffer: Infinity }).stdout,
};

const file = join(root, 'versions/bundles', `${platform}.yaml`);
const releases = source.releases(repository).map(({ release, text }) => ({ release: release.replace(/^v/, ''), text }));
if (releases.length === 0) fail(`${folder} has no release of ${platform}`);

const [table] = existsSync(file) ? parseYaml(file, readFileSync(file, 'utf8')).documents : [];
const known = listAt(table, 'spec.releases').map((row) => textAt(row, 'release'));
const missing = known.filter((name) => !releases.some(({ release }) => release === name));
if (missing.length > 0)
  fail(`${folder} lacks ${missing.length} of the table's releases, such as ${missing[0]}: use a current clone with all tags`);

const rows = releases
  .toSorted((a, b) => a.release.localeCompare(b.release, 'en', { numeric: true }))
  .map(({ release, text }) => {
    const versions = Object.entries(source.components).flatMap(([name, pattern]) => {
      const version = new RegExp(`(?:${pattern.source})v?(\\d+\\.\\d+\\.\\d+)`).exec(text)?.[1];
      if (version === undefined) console.error(`${release} names no version of ${name}`);
      return version === undefined ? [] : `${name}: ${version}`;
    });
    return `    - { release: ${release}, components: { ${versions.join(', ')} } }`;
  });

writeFileSync(
  file,
  `# Written by npm run versions:bundles.
apiVersion: premortem.dev/v1alpha1
kind: Bundles
metadata:
  name: ${platform}
spec:
  date: "${git('log', '-1', '--format=%cs')}"
  sources:
    - ${source.url}
  platform: ${platform}
  releases:
${rows.join('\n')}
`,
);
