import type { Node } from '../../../model/inventory.js';

/** Candidates for a mistyped node name. A name that ends in a number can only refer to a member of a group, not to the group. */
export const candidates = (given: string, nodes: readonly Node[]): string[] => nodes.flatMap((node) => candidate(given, node));

function candidate(given: string, { name, count }: Node): string[] {
  const number = /\d+$/.exec(given)?.[0];
  if (count === undefined || number === undefined) return [name];
  return Number(number) >= 1 && Number(number) <= count ? [`${name}-${Number(number)}`] : [];
}
