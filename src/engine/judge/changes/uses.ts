/** Applies the test of a published change to a cluster. */
import type { BreakingChangeRow } from '../../../generated/documents.js';
import { uniqueBy } from '../../../model/collections.js';
import { memoize } from '../../../model/memoize.js';
import type { Place } from '../../../model/place.js';
import { conjunctsOf } from '../cel/condition.js';
import { MAX_STEPS } from '../cel/evaluate.js';
import type { Unknown } from '../cel/value.js';
import { join } from '../join.js';
import type { Bound, Relation } from '../relation.js';
import parseTest from './parse-test.js';
import { subjectNamed } from './subjects.js';
import type { Subject, UpgradedCluster } from './subjects/subject.js';

export interface AffectedObject {
  readonly name: string;
  readonly place: Place;
  readonly nouns: Subject['nouns'];
}

export interface Uses {
  readonly objects: readonly AffectedObject[];
  /** What the input does not show, so that further objects may be affected. */
  readonly lacking: readonly string[];
}

/** A test ranges over every image of a cluster, so it gets more steps than a rule. */
const STEPS = 20 * MAX_STEPS;

const conditionOf = memoize(({ for: names, when }: BreakingChangeRow) => {
  const parsed = parseTest(names!, when!);
  if ('message' in parsed) throw new Error(`a published change was not validated: ${parsed.message}`);
  return conjunctsOf(parsed.syntax);
});

const rowsBySubject = memoize((_: UpgradedCluster) => new Map<Relation, readonly Bound[]>());

const reasonsOf = ({ unknown, unusable, errors }: Unknown): string[] => [
  ...unknown.map(({ fact }) => fact),
  ...[...unusable.map(({ text }) => text), ...errors].map((text) => `the result of a test (${text})`),
];

/** For a row that has a test. */
export function usesOf(change: BreakingChangeRow, cluster: UpgradedCluster): Uses {
  const subjects = change.for!.map((name) => subjectNamed(name)!);
  const { name: first, nouns } = subjects[0]!;
  const rowsOf = (relation: Relation): readonly Bound[] =>
    rowsBySubject(cluster).getOrInsertComputed(relation, () => (relation as Subject).rows(cluster).map((row) => ({ relation, row })));
  const budget = { left: STEPS, inventory: cluster.inventory };
  const objects: AffectedObject[] = [];
  const lacking = new Set<string>();
  const bindings = subjects.map((relation) => ({ name: relation.name, relation }));
  join(bindings, conditionOf(change), rowsOf, budget, ({ rows, unknown }) => {
    const { of, place, facts } = rows[first]!.row;
    if (unknown) for (const reason of reasonsOf(unknown)) lacking.add(reason);
    else if (of !== undefined) objects.push({ name: of, place, nouns });
    // The test holds whatever the objects are that the input lacks.
    else lacking.add(Object.values(facts!)[0]!);
  });
  if (budget.left < 0) lacking.add('the result of a test (it takes too many steps)');
  return { objects: uniqueBy(objects, ({ name }) => name), lacking: [...lacking] };
}
