/** A runbook for several platforms is simulated for that of the cluster. */
import type { Inventory } from '../../model/inventory.js';
import type { Passage } from './passages.js';
import { isDisruptiveLine, joinContinued } from './transcript.js';

export interface Platform {
  readonly title: RegExp;
  /** Its command-line tools, for a managed service. */
  readonly command?: RegExp;
  readonly runs: (inventory: Inventory) => boolean;
}

const hasLabel =
  (prefix: string) =>
  ({ nodes }: Inventory): boolean =>
    nodes.some(({ labels = {} }) => Object.keys(labels).some((key) => key.startsWith(prefix)));
const hasVersion =
  (suffix: string) =>
  ({ kubernetesVersion, nodes }: Inventory): boolean =>
    [kubernetesVersion, nodes[0]?.kubeletVersion].some((version) => version?.includes(suffix));

/** "For k3s clusters", but not "Stop k3s". */
const titleFor = (name: string): RegExp =>
  new RegExp(String.raw`^\W*(?:(?:for|on|with|upgrade|upgrading) )?${name}(?: clusters?| upgrade)?\W*$`, 'i');

const PLATFORMS: readonly Platform[] = [
  { title: /\bAKS\b/, command: /^\W*az aks /, runs: hasLabel('kubernetes.azure.com/') },
  { title: /\bEKS\b/, command: /^\W*(?:aws eks|eksctl) /, runs: hasLabel('eks.amazonaws.com/') },
  { title: /\bGKE\b/, command: /^\W*gcloud (?:\w+ )?container /, runs: hasLabel('cloud.google.com/') },
  { title: titleFor('k3s'), runs: hasVersion('+k3s') },
  { title: titleFor('RKE2'), runs: hasVersion('+rke2') },
  // Nothing in an inventory proves kubeadm.
  { title: titleFor('kubeadm'), runs: () => false },
];

export const platformNamed = (title: string): Platform | undefined => PLATFORMS.find((platform) => platform.title.test(title));

const providerOf = (line: string): Platform | undefined => PLATFORMS.find(({ command }) => command?.test(line));

/** The passages with disruptive commands for another provider than the wanted one, the cluster's, or else the first. */
export function forOtherProviders(
  passages: readonly Passage[],
  wanted: string | undefined,
  inventory: Inventory,
): { readonly others: readonly Passage[]; readonly isByChoice: boolean } {
  const providersOf = ({ commands }: Passage): Platform[] =>
    joinContinued(commands)
      .filter(isDisruptiveLine)
      .flatMap(({ text }) => providerOf(text) ?? []);
  const used = [...new Set(passages.flatMap(providersOf))];
  const chosen = used.find(({ title }) => title.test(wanted?.toUpperCase() ?? '')) ?? used.find(({ runs }) => runs(inventory));
  const isForOther = (passage: Passage): boolean => providersOf(passage).length > 0 && !providersOf(passage).includes(chosen ?? used[0]!);
  return { others: passages.filter(isForOther), isByChoice: chosen !== undefined };
}
