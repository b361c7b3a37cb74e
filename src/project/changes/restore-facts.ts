import { restoreRemovedFacts as recalled } from '../../report/compare/restored-facts.js';
import type { Inventory } from '../../model/inventory.js';
import { firstOf } from '../../model/list.js';
import type { Pair } from '../../model/plan.js';
import { isNative } from '../../input/read/native/kind.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import type { Analysis } from '../analyze.js';

const MAX_NAMED = 5;

/** The pairs whose inventory lost facts, with those facts restored, and the names of the facts. */
export function findRemovedFacts(
  before: Pick<Analysis, 'simulated' | 'inventories'>,
  pairs: readonly Pair[],
): { readonly pairs: readonly Pair[]; readonly facts: readonly string[] } {
  const facts = new Set<string>();
  const found = pairs.flatMap(({ plan, inventory }) => {
    const was = knownBefore(before, { plan, inventory });
    const known = was && recalled(was, inventory);
    if (!known) return [];
    for (const fact of known.facts) facts.add(`${fact} of ${inventory.name}`);
    return [{ plan, inventory: known.inventory }];
  });
  return { pairs: found, facts: [...facts] };
}

/** All pairs, with any removed facts restored. */
export function restoreRemovedFacts(before: Pick<Analysis, 'simulated' | 'inventories'>, pairs: readonly Pair[]): readonly Pair[] {
  return pairs.map((pair) => findRemovedFacts(before, [pair]).pairs[0] ?? pair);
}

export function changedRulesAndDrills(
  before: Pick<Analysis, 'rules' | 'parsed'>,
  after: Pick<Analysis, 'rules' | 'parsed'>,
): readonly string[] {
  const rules = new Map(after.rules.map(({ id, source }) => [id, source?.text]));
  const drills = new Map(after.parsed.map(({ file, source }) => [file, source.text]));
  const isDrill = ({ file, documents, factsOnly }: Analysis['parsed'][number]) =>
    !factsOnly && isUserFile(file) && documents.some((document) => isNative(document, 'Drill'));
  return [
    ...before.rules.filter(({ id, source }) => source && rules.get(id) !== source.text).map(({ id }) => id),
    ...new Set(before.parsed.filter((one) => isDrill(one) && drills.get(one.file) !== one.source.text).map(({ file }) => file)),
  ];
}

/** The verdict's sentence about edited rules and drills. */
export const changedRulesRemarks = (terms: readonly string[]): string[] =>
  terms.length === 0
    ? []
    : [`This change rewrites or removes ${firstOf(terms, MAX_NAMED)}, so it is also checked against the previous version.`];

/** A cluster's previous inventory: that of the same plan, or else in the same file, or else the only one with its name. */
function knownBefore(
  { simulated, inventories }: Pick<Analysis, 'simulated' | 'inventories'>,
  { plan, inventory: { name, at } }: Pair,
): Inventory | undefined {
  const same = simulated.find(({ written, inventory }) => written.name === plan.name && inventory.name === name);
  const named = inventories.filter((one) => one.name === name);
  return same?.inventory ?? named.find((one) => one.at.file === at.file) ?? (named.length === 1 ? named[0] : undefined);
}

export const removedFactsRemark = (facts: readonly string[]): string =>
  `${firstOf(facts, MAX_NAMED)} ${facts.length === 1 ? 'is' : 'are'} no longer specified. Removing facts fixes nothing, so the change is also checked against the previous facts.`;
