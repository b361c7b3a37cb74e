/** The public procedures of `public-procedures.yaml`, in a folder that has each repository as OWNER/NAME at its commit. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { load } from 'js-yaml';

export interface Procedure {
  readonly repository: string;
  readonly checkout: string;
  readonly path: string;
  /** The files of the healthy cluster whose platform the procedure names most often. */
  readonly cluster: readonly string[];
  /** What the operator supplies. Present if a label was asked for. */
  readonly given?: { readonly names?: Record<string, string>; readonly args?: readonly string[] };
}

function clusterFor(text: string): string[] {
  const mentions = (platform: string) => text.toLowerCase().split(platform).length;
  const [platform] = ['kubeadm', 'k3s', 'rke2', 'talos'].sort((a, b) => mentions(b) - mentions(a));
  return [platform, 'workloads'].map((name) => join(import.meta.dirname, `../procedures/clusters/${name}.yaml`));
}

export function proceduresIn(folder: string, half: 'development' | 'trial', label?: 'sound' | 'harmful'): Procedure[] {
  const lists = load(readFileSync(join(import.meta.dirname, 'public-procedures.yaml'), 'utf8'));
  const labelled = label && lists[label];
  return lists[half]
    .filter(({ repository }) => !labelled || repository in labelled)
    .map(({ repository, commit, path }) => {
      const checkout = resolve(folder, repository);
      if (!existsSync(join(checkout, path))) throw new Error(`check out ${commit} of https://github.com/${repository} in ${checkout}`);
      return { repository, checkout, path, given: labelled?.[repository], cluster: clusterFor(readFileSync(join(checkout, path), 'utf8')) };
    });
}
