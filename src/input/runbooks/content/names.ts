/** The names in a text that differ between two snapshots of one cluster. */
import { type Inventory, findNode } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { resolveHost } from '../hosts.js';

const WORD = /[A-Za-z0-9]+(?:[._-]+[A-Za-z0-9]+)*/g;
/** No name of a node has more parts. The project's own limit. */
const MAX_PARTS = 16;

/** A word, or a part of it as in `worker-1-bmc`, that names one node. */
function findNodeIn(word: string, inventory: Inventory): { readonly spelling: string; readonly node: string } | undefined {
  const parts = word.split(/(?<=[._-])/).slice(0, MAX_PARTS);
  for (let length = parts.length; length > 0; length--)
    for (let start = 0; start + length <= parts.length; start++) {
      const spelling = parts
        .slice(start, start + length)
        .join('')
        .replace(/[._-]$/, '');
      const node = resolveHost(inventory, spelling);
      const entry = node === undefined ? undefined : findNode(inventory, node);
      if (entry && (entry.count === undefined || entry.name !== node)) return { spelling, node: node! };
    }
  return undefined;
}

const nodesByWord = memoize((_: Inventory) => new Map<string, ReturnType<typeof findNodeIn>>());
const nodeIn: typeof findNodeIn = (word, inventory) => nodesByWord(inventory).getOrInsertComputed(word, () => findNodeIn(word, inventory));

/** The nodes that a text names, also by an address. */
export const nodesNamedIn = (text: string, inventory: Inventory): string[] =>
  (text.match(WORD) ?? []).flatMap((word) => nodeIn(word, inventory)?.node ?? []);

export function withoutNodeNames(
  text: string,
  inventory: Inventory,
  isKept = (_spelling: string): boolean => false,
  placeholder = '<node>',
): string {
  return text.replaceAll(WORD, (word) => {
    const found = nodeIn(word, inventory);
    return found && !isKept(found.spelling) ? word.replace(found.spelling, placeholder) : word;
  });
}

const workloadsByPod = memoize(({ workloads }: Inventory) => {
  const generating = workloads.filter(({ kind }) => kind !== 'StatefulSet');
  return new Map(generating.flatMap(({ name, pods = [] }) => pods.map((pod) => [pod.name, name] as const)));
});

/** Replaces the generated name of each pod with that of its workload. */
export const withoutPodNames = (text: string, inventory: Inventory): string =>
  text.replaceAll(WORD, (word) => (/-[a-z0-9]{5}$/.test(word) ? (workloadsByPod(inventory).get(word) ?? word) : word));
