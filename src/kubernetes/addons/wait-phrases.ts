/** The words with which a comment says what a line waits for, as in `# premortem: waits for the pods and Ceph`. */
import type { Inventory } from '../../model/inventory.js';
import { list } from '../../model/list.js';
import type { Gate } from '../../model/plan.js';
import { fromAddons, installationsOf } from './installations.js';

/** Those with a node may be followed by `of NODE`. */
const PHRASES: readonly { readonly words: string; readonly gates: readonly Gate[]; readonly hasNode?: true }[] = [
  { words: 'the reboot', gates: ['node-rebooted', 'node-ready'], hasNode: true },
  { words: 'the Ready condition', gates: ['node-ready'], hasNode: true },
  { words: 'the API server', gates: ['apiserver-ready'], hasNode: true },
  { words: 'etcd', gates: ['etcd-healthy'] },
  { words: 'the pods', gates: ['pods-ready'] },
];

const normalized = (words: string): string => words.toLowerCase().replace(/^the +/, '');

/** An add-on has the name of its operator, and that of the software: Rook-Ceph is also Ceph. */
const namesOf = (addon: string): string[] => [addon, ...addon.split('-')].map(normalized);

const addonsOf = (inventory: Inventory | undefined): string[] => [
  ...new Set(inventory ? installationsOf(inventory).map(({ addon }) => addon) : []),
];

export const knownPhrases = (inventory: Inventory | undefined): string[] => [...PHRASES.map(({ words }) => words), ...addonsOf(inventory)];

/** Undefined if the phrase is unknown, or names an add-on that the cluster lacks. Without a cluster, an add-on has no gates. */
export function gatesOfPhrase(phrase: string, inventory: Inventory | undefined): { gates: readonly Gate[]; hasNode?: true } | undefined {
  const known = PHRASES.find(({ words }) => normalized(words) === normalized(phrase));
  if (known) return known;
  if (!inventory) return fromAddons(({ name }) => namesOf(name)).includes(normalized(phrase)) ? { gates: [] } : undefined;
  const named = installationsOf(inventory).filter(({ addon }) => namesOf(addon).includes(normalized(phrase)));
  return named.length === 0 ? undefined : { gates: named.map(({ recovery }) => ({ command: recovery.command })) };
}

/** Undefined unless phrases stand for all of the gates. */
export function phraseOfGates(gates: readonly Gate[], inventory: Inventory): string | undefined {
  const addonOf = (command: string): string | undefined =>
    installationsOf(inventory).find(({ recovery }) => recovery.command === command)?.addon;
  const isOfReboot = gates.includes('node-rebooted');
  const phrases = gates.map((gate) => {
    if (typeof gate === 'object') return addonOf(gate.command);
    const own = gate === 'node-ready' && isOfReboot ? 'node-rebooted' : gate;
    return PHRASES.find((phrase) => phrase.gates[0] === own)?.words;
  });
  return phrases.length > 0 && phrases.every((phrase) => phrase !== undefined) ? list([...new Set(phrases)]) : undefined;
}
