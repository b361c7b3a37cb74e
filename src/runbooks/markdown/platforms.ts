/** A runbook for several platforms is simulated for that of the cluster. */
import type { Inventory } from '../../model/inventory.js';
import { regex, regexWith } from '../../model/regex.js';
import { distributionOf, platformOf, providerOf } from '../../platforms/detect.js';
import type { Platform } from '../../platforms/platform.js';
import { PLATFORMS } from '../../platforms/registry.js';
import type { Passage } from './passages.js';
import { isDisruptiveLine, joinContinued } from './transcript.js';

/** "For k3s clusters", but not "Stop k3s". A managed service may be named anywhere. */
const titlePattern = ({ title, isManaged }: Platform): RegExp =>
  isManaged ? regex`\b${title}\b` : regexWith('i')`^\W*(?:(?:for|on|with|upgrade|upgrading) )?${title}(?: clusters?| upgrade)?\W*$`;

const PROVIDERS = new Map(PLATFORMS.flatMap((one) => (one.clusterCommand ? [[one, regex`^\W*${one.clusterCommand}`] as const] : [])));
/** A cluster runs only one of these, whereas it may have a controller such as Cluster API as well. */
const EXCLUSIVE = [...PROVIDERS.keys(), ...PLATFORMS.filter(({ services, setupTool }) => services ?? setupTool)];
const TITLES = new Map(EXCLUSIVE.map((platform) => [platform, titlePattern(platform)]));

export const platformOfTitle = (title: string): Platform | undefined => EXCLUSIVE.find((platform) => TITLES.get(platform)!.test(title));
const providerOfCommand = (line: string): Platform | undefined => [...PROVIDERS].find(([, command]) => command.test(line))?.[0];

export const runsPlatform = (inventory: Inventory, platform: Platform): boolean =>
  platform.isManaged
    ? inventory.nodes.some((node) => providerOf(node)?.provider === platform)
    : (distributionOf(inventory) ?? platformOf(inventory)) === platform;

/** The passages with disruptive commands for another provider than the wanted one, the cluster's, or else the first. */
export function forOtherProviders(
  passages: readonly Passage[],
  wanted: string | undefined,
  inventory: Inventory,
): { readonly others: readonly Passage[]; readonly isByChoice: boolean } {
  const providersOf = ({ commands }: Passage): Platform[] =>
    joinContinued(commands)
      .filter(isDisruptiveLine)
      .flatMap(({ text }) => providerOfCommand(text) ?? []);
  const used = [...new Set(passages.flatMap(providersOf))];
  const chosen = used.find((one) => TITLES.get(one)!.test(wanted?.toUpperCase() ?? '')) ?? used.find((one) => runsPlatform(inventory, one));
  const isForOther = (passage: Passage): boolean => providersOf(passage).length > 0 && !providersOf(passage).includes(chosen ?? used[0]!);
  return { others: passages.filter(isForOther), isByChoice: chosen !== undefined };
}
