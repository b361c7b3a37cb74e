/** A snapshot is often collected just before the check. It then describes the cluster for both sides. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { link } from '../changes/checkout.js';
import type { SideLocation } from '../changes/load-side.js';
import type { ProjectOptions } from '../../model/options.js';
import { holdsPlan } from './repository.js';
import type { Repository } from '../../gitops/repository.js';

/** Resolves each `--inventory` that neither side contains against the working directory. */
export function withSharedInventory(options: ProjectOptions, sides: readonly SideLocation[]): ProjectOptions {
  const isShared = (path: string): boolean => existsSync(path) && !sides.some(({ folder }) => existsSync(resolve(folder, path)));
  return { ...options, inventory: options.inventory?.map((path) => (isShared(path) ? resolve(path) : path)) };
}

/** Links the head's snapshots into the temporary checkout of a base that has manifests but no snapshot. True if it did. */
export function lendSnapshots(location: SideLocation, base: Repository, head: Repository): boolean {
  if (location.root === undefined || base.snapshots.length > 0 || base.withheld.size === 0) return false;
  const files = head.snapshots.flatMap(({ inventory }) => inventory.files);
  const missing = files.filter((file) => base.tree.kind(file) === 'missing' && !holdsPlan(head.tree.parsed(file)));
  for (const file of missing) link(resolve(head.tree.folder, file), resolve(base.tree.folder, file));
  return missing.length > 0;
}
