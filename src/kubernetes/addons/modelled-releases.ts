/** Whether the simulation of an add-on applies to the release that a cluster runs. */
import type { Inventory, Workload } from '../../model/inventory.js';
import { versionOfTag } from '../image-tags.js';
import { type RunningAddon, runningAddons } from '../installed-addons.js';
import { compareMinors, parseVersion } from '../versions.js';
import type { ModelledReleases } from './addon.js';

/** A release up to this many minor versions after the modelled one is assumed to behave alike. The project's own threshold. */
const MAX_MINORS_AHEAD = 2;

/** Undefined for a tag that is no version. */
function isModelled({ version, since }: ModelledReleases, tag: string): boolean | undefined {
  const running = versionOfTag(tag);
  if (!running) return undefined;
  const modelled = parseVersion(version)!;
  if (running.major > modelled.major) return false;
  const isTooNew = running.major === modelled.major && running.minor > modelled.minor + MAX_MINORS_AHEAD;
  return !isTooNew && compareMinors(running, parseVersion(since)!) >= 0;
}

/**
 * The release that manages a namespace, if the simulation does not apply to it. An operator in that namespace comes before those of others.
 * One modelled release is enough, because a toolbox may keep the image of an earlier one.
 */
export function unmodelledRelease(
  inventory: Inventory,
  releases: ModelledReleases,
  namespace: string | undefined,
): RunningAddon | undefined {
  const all = runningAddons(inventory).filter(({ addon }) => addon.name === releases.table);
  const local = all.filter(({ object }) => (object as Workload).namespace === namespace);
  const running = local.length > 0 ? local : all;
  if (running.some(({ version }) => isModelled(releases, version))) return undefined;
  return running.find(({ version }) => isModelled(releases, version) === false);
}
