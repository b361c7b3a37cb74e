/** The public procedures of `public-procedures.yaml`, in a folder that has each repository as OWNER/NAME at its commit. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { load } from 'js-yaml';
import { folderWith } from '../cli/premortem.js';
import type { Ended } from '../cli/resident.js';
import type { Runner } from './judge.js';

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

const readLists = () => load(readFileSync(join(import.meta.dirname, 'public-procedures.yaml'), 'utf8'));

/** Those of both halves that the folder has. */
export function checkedOutIn(folder: string): Pick<Procedure, 'repository' | 'checkout' | 'path'>[] {
  const { development, trial } = readLists();
  const all = [...development, ...trial].map(({ repository, path }) => ({ repository, checkout: resolve(folder, repository), path }));
  return all.filter(({ checkout, path }) => existsSync(join(checkout, path)));
}

export function proceduresIn(folder: string, half: 'development' | 'trial' | 'release', label?: 'sound' | 'harmful'): Procedure[] {
  const lists = readLists();
  const labelled = label && lists[label];
  return lists[half]
    .filter(({ repository }) => !labelled || repository in labelled)
    .map(({ repository, commit, path }) => {
      const checkout = resolve(folder, repository);
      if (!existsSync(join(checkout, path))) throw new Error(`check out ${commit} of https://github.com/${repository} in ${checkout}`);
      return { repository, checkout, path, given: labelled?.[repository], cluster: clusterFor(readFileSync(join(checkout, path), 'utf8')) };
    });
}

/** Runs a command in the checkout, on a cluster whose nodes have the names that the procedure uses. */
export function runOnProcedure({ checkout, path, cluster, given }: Procedure, command: readonly string[], run: Runner): Ended {
  const { names = {}, args = [] } = given ?? {};
  const renamed = (file: string) =>
    Object.entries(names).reduce((text, [ours, theirs]) => text.replaceAll(ours, theirs), readFileSync(file, 'utf8'));
  const { folder, remove } = folderWith(Object.fromEntries(cluster.map((file) => [basename(file), renamed(file)])));
  try {
    return run([...command, path, ...cluster.map((file) => resolve(folder, basename(file))), ...args], { cwd: checkout });
  } finally {
    remove();
  }
}
