/** The names of platforms, their programs and their files, for readers that look for them in text. */
import type { PlatformCommands } from './commands.js';
import type { Platform } from './platform.js';
import { PLATFORMS } from '../../registry/platforms.js';

/** Collects the distinct values of one property from the definitions of all platforms. */
export const fromPlatforms = <T>(trait: (platform: Platform) => T | readonly T[] | undefined): T[] => [
  ...new Set(PLATFORMS.flatMap((platform) => trait(platform) ?? [])),
];
export const platformsWith = (trait: (platform: Platform) => unknown): string[] => PLATFORMS.filter(trait).map(({ name }) => name);

/** The names of a distribution's systemd units, if it has one for servers and one for agents. */
export function unitsOf(platform: Platform | undefined): Exclude<PlatformCommands['units'], string> {
  const units = platform?.commands?.units;
  return units === 'packages' ? undefined : units;
}

export const PROVIDER_NAMES = platformsWith(({ isManaged }) => isManaged);
export const OS_NAMES = platformsWith(({ signs }) => signs?.osImage);
export const DISTRIBUTION_NAMES = platformsWith(({ services }) => services);
export const SYSTEMD_DISTRIBUTIONS = platformsWith(unitsOf);
export const SERVER_UNITS = fromPlatforms((platform) => unitsOf(platform)?.server);
export const AGENT_UNITS = fromPlatforms((platform) => unitsOf(platform)?.agent);

export const SETUP_TOOLS = fromPlatforms(({ setupTool }) => setupTool?.program);
export const SETUP_API_GROUPS = fromPlatforms(({ setupTool }) => setupTool?.group);
export const NODE_UPGRADE_COMMANDS = fromPlatforms(({ setupTool }) => setupTool?.upgradeOthers);
/** The OS packages whose version number is the Kubernetes version, such as kubeadm and kubelet. */
export const KUBELET_PACKAGES = [...SETUP_TOOLS, 'kubelet'];
/** The programs and packages that make a host a node. */
export const NODE_PROGRAMS = [...SETUP_TOOLS, ...DISTRIBUTION_NAMES];
export const NODE_API_CLIENTS = fromPlatforms(({ commands }) => commands?.nodeApi?.program);
export const PLATFORM_FOLDERS = fromPlatforms(({ folders }) => folders);
export const SNAP_PLATFORMS = platformsWith(({ isSnap }) => isSnap);

export const UPGRADE_CONTROLLERS = fromPlatforms(({ controller }) => (controller?.onlyUpgrades ? controller : undefined));
/** The API groups of upgrade Plans. Unrelated projects also have a kind named Plan. */
export const UPGRADE_PLAN_GROUPS = fromPlatforms(({ controller }) => (controller?.kinds.includes('Plan') ? controller.group : undefined));
export const UNIT_ALIASES: ReadonlyMap<string, string> = new Map(fromPlatforms(({ unitAliases = {} }) => Object.entries(unitAliases)));

export const kubectlSubcommandsOf = (program: string): readonly string[] | undefined =>
  PLATFORMS.find(({ name }) => name === program)?.kubectlSubcommands;
