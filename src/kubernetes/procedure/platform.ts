import { registered } from '../../model/registry.js';
import type { Inventory } from '../../model/inventory.js';
import type { Site } from '../../model/site.js';
import { platformNamed, platformOf } from '../platforms/detect.js';
import type { PlatformCommands } from '../platforms/commands.js';

/** A provider needs names that the input lacks, so what is not a kubectl command is left to the operator. */
const MANAGED: PlatformCommands = { name: 'managed', lacksSsh: true, units: 'packages', upgradesAtOnce: true };
const OTHER: PlatformCommands = { name: 'other' };

/** The commands for a cluster. One that shows no installer is taken for the default, unless its version names an unknown distribution. */
export function platformCommandsFor(inventory: Inventory): PlatformCommands {
  if (inventory.controlPlane?.managed) return MANAGED;
  const isDistribution = inventory.nodes.some(({ kubeletVersion }) => kubeletVersion?.includes('+'));
  return (platformOf(inventory) ?? (isDistribution ? undefined : registered('defaultPlatform')))?.commands ?? OTHER;
}

export const isManaged = ({ platform }: Site): boolean => platform === MANAGED.name;

export const platformCommands = (site: Site): PlatformCommands =>
  isManaged(site) ? MANAGED : (platformNamed(site.platform).commands ?? OTHER);
