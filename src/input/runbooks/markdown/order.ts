/** The order of nodes that a runbook states apart from its steps, as in "Workers first" or a list under "Order". */
import { upTo } from '../../../model/collections.js';
import type { Inventory } from '../../../model/inventory.js';
import { contains } from '../../../model/memoize.js';
import type { Block } from './blocks.js';
import { namedTarget, targetOf } from './prose/targets.js';
import { outsideRollback } from './sections.js';
import { pattern } from './words/words.js';

const WORKERS_FIRST =
  /\b(?:workers?|agents?)(?: nodes?)? (?:go |are \w+ )?(?:first|before (?:the )?(?:control|master|server))|\b(?:start|begin)\w* with (?:the |a )?(?:worker|agent)|\b(?:control[- ]planes?|masters?)(?: nodes?)? (?:go(?:es)? )?last\b/i;

const proseOf = (blocks: readonly Block[]): Block[] => outsideRollback(blocks).filter(({ kind }) => kind !== 'code' && kind !== 'comment');

/** The nodes in the first list of names after the word "order". */
export function listedNodes(blocks: readonly Block[], inventory: Inventory): readonly string[] {
  const prose = proseOf(blocks);
  for (const [index, { text, items }] of prose.entries()) {
    const start = text.search(pattern('order'));
    if (start < 0) continue;
    const list = upTo(prose.slice(index + 1, index + 50), (next) => next.kind !== 'table' && next.items.length <= items.length);
    const listed = [text.slice(start), ...list.map((next) => next.text)];
    const nodes = namedTarget(listed.join('\n'), inventory)?.nodes ?? [];
    if (nodes.length > 1) return nodes;
  }
  return [];
}

/** The nodes of the role that goes first, if that is not the control plane. */
export const firstRole = (blocks: readonly Block[], inventory: Inventory): readonly string[] =>
  proseOf(blocks).some(({ text }) => WORKERS_FIRST.test(text.replaceAll('*', ''))) ? targetOf('workers', inventory)!.nodes : [];

/** Nodes that the order does not list keep their position after the others. */
export const inOrder = (nodes: readonly string[], order: readonly string[]): readonly string[] =>
  order.length === 0 ? nodes : [...new Set([...order.filter((node) => contains(nodes, node)), ...nodes])];
