import { findNode, type Inventory, type Node } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';

export interface NamedNode {
  readonly name: string;
  readonly node: Node;
}

/** Every node, with groups expanded into their members. */
export const nodesOf = memoize(({ nodes }: Inventory): readonly NamedNode[] =>
  nodes.flatMap((node) =>
    node.count === undefined
      ? { name: node.name, node }
      : Array.from({ length: node.count }, (_, i) => ({ name: `${node.name}-${i + 1}`, node })),
  ),
);

/** Without an address, the name leads to the same node. */
export const addressOf = (name: string, node: Node): string => (node.count === undefined && node.internalIP) || name;

const shortName = (host: string): string => (/^[\d.]+$/.test(host) ? host : host.split('.')[0]!);

/** Addresses and alternative spellings. An ambiguous one maps to undefined. */
const aliasesOf = memoize((inventory: Inventory) => {
  const aliases = new Map<string, string | undefined>();
  for (const { name, node } of nodesOf(inventory))
    for (const alias of new Set([name.toLowerCase(), shortName(name.toLowerCase()), node.internalIP]))
      if (alias !== undefined) aliases.set(alias, aliases.has(alias) ? undefined : name);
  return aliases;
});

/** The node behind an ssh destination: a name, a fully qualified name or an address, with or without a user. */
export function resolveHost(inventory: Inventory | undefined, destination: string): string | undefined {
  if (!inventory) return undefined;
  const host = destination.slice(destination.lastIndexOf('@') + 1);
  if (findNode(inventory, host)) return host;
  const aliases = aliasesOf(inventory);
  const byShortName = aliases.get(shortName(host.toLowerCase()));
  // Two names in different domains are different hosts.
  return aliases.get(host.toLowerCase()) ?? (byShortName?.includes('.') ? undefined : byShortName);
}
