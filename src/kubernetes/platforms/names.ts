/** The names of platforms, their programs and their files, for readers that look for them in text. */
import { lazy } from '../../model/memoize.js';
import { registered } from '../../model/registry.js';
import type { PlatformCommands } from './commands.js';
import type { Platform } from './platform.js';

/** Collects the distinct values of one property from the definitions of all platforms. */
export const fromPlatforms = <T>(trait: (platform: Platform) => T | readonly T[] | undefined): T[] => [
  ...new Set(registered('platforms').flatMap((platform) => trait(platform) ?? [])),
];
export const platformsWith = (trait: (platform: Platform) => unknown): string[] =>
  registered('platforms')
    .filter(trait)
    .map(({ name }) => name);

/** The names of a distribution's systemd units, if it has one for servers and one for agents. */
export function unitsOf(platform: Platform | undefined): Exclude<PlatformCommands['units'], string> {
  const units = platform?.commands?.units;
  return units === 'packages' ? undefined : units;
}

export const providerNames = lazy(() => platformsWith(({ isManaged }) => isManaged));
export const osNames = lazy(() => platformsWith(({ signs }) => signs?.osImage));
export const distributionNames = lazy(() => platformsWith(({ services }) => services));
export const systemdDistributions = lazy(() => platformsWith(unitsOf));
export const serverUnits = lazy(() => fromPlatforms((platform) => unitsOf(platform)?.server));
export const agentUnits = lazy(() => fromPlatforms((platform) => unitsOf(platform)?.agent));

export const setupTools = lazy(() => fromPlatforms(({ setupTool }) => setupTool?.program));
export const setupApiGroups = lazy(() => fromPlatforms(({ setupTool }) => setupTool?.group));
export const nodeUpgradeCommands = lazy(() => fromPlatforms(({ setupTool }) => setupTool?.upgradeOthers));
/** The OS packages whose version number is the Kubernetes version, such as kubeadm and kubelet. */
export const kubeletPackages = lazy(() => [...setupTools(), 'kubelet']);
/** The programs and packages that make a host a node. */
export const nodePrograms = lazy(() => [...setupTools(), ...distributionNames()]);
export const nodeApiClients = lazy(() => fromPlatforms(({ commands }) => commands?.nodeApi?.program));
export const platformFolders = lazy(() => fromPlatforms(({ folders }) => folders));
export const snapPlatforms = lazy(() => platformsWith(({ isSnap }) => isSnap));

export const upgradeControllers = lazy(() => fromPlatforms(({ controller }) => (controller?.onlyUpgrades ? controller : undefined)));
/** The API groups of upgrade Plans. Unrelated projects also have a kind named Plan. */
export const upgradePlanGroups = lazy(() =>
  fromPlatforms(({ controller }) => (controller?.kinds.includes('Plan') ? controller.group : undefined)),
);
export const componentByUnitAlias = lazy(
  (): ReadonlyMap<string, string> => new Map(fromPlatforms(({ unitAliases = {} }) => Object.entries(unitAliases))),
);

export const kubectlSubcommandsOf = (program: string): readonly string[] | undefined =>
  registered('platforms').find(({ name }) => name === program)?.kubectlSubcommands;
