/** A rollback section is not simulated, but it is the rollback procedure of the runbook's upgrades. */
import type { Inventory } from '../../model/inventory.js';
import type { RunbookStep } from '../runbook.js';
import type { Block } from './blocks.js';
import { disruptionsOf } from './disruptions.js';
import { isTitled } from './headings.js';
import { inEnglish } from './languages.js';
import { titleOf } from './sections.js';
import { introducedBy } from './surroundings.js';

export function withRollback(steps: readonly RunbookStep[], blocks: readonly Block[], inventory: Inventory): readonly RunbookStep[] {
  const isProcedure = (block: Block, index: number): boolean =>
    block.kind !== 'code' &&
    isTitled(inEnglish(titleOf(block).slice(0, 100)), 'rollback', 'restore') &&
    (block.text.includes('`') ||
      introducedBy(blocks, index).some(({ kind, items, text }) => kind === 'code' || items.length > 0 || text.length > 30));
  const title = blocks.find((block, index) => index > 0 && isProcedure(block, index));
  const credited = (step: RunbookStep): RunbookStep => {
    if (step.steps) return { ...step, steps: step.steps.map(credited) };
    const upgrades = disruptionsOf([step], inventory).some(({ kind }) => kind === 'upgrade');
    return upgrades ? { ...step, document: { rollback: `see "${titleOf(title!).slice(0, 60)}"`, ...step.document } } : step;
  };
  return title ? steps.map(credited) : steps;
}
