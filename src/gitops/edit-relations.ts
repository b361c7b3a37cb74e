/** The builds that an edit makes relevant, beside those that relate to the edited objects themselves. */
import { type DesiredObject, keyOf, namespaceOf } from '../input/read/desired-object.js';
import { movedWorkloads } from './desired/moved-workloads.js';
import type { Relation } from './object-relations.js';

/** Any object in a namespace shows that the namespace exists. */
function ofMoves(before: readonly DesiredObject[], after: readonly DesiredObject[]): Relation[] {
  const without = (objects: readonly DesiredObject[], others: readonly DesiredObject[]): DesiredObject[] => {
    const keys = new Set(others.map(keyOf));
    return objects.filter((object) => !keys.has(keyOf(object)));
  };
  const moves = movedWorkloads(without(before, after), without(after, before));
  return [...new Set(moves.map(({ now }) => namespaceOf(now)))].map((namespace) => (sources) => sources.mentions(namespace));
}

/** Takes the versions of the objects that differ between the sides. */
export const relationsOfEdits = (before: readonly DesiredObject[], after: readonly DesiredObject[]): Relation[] => ofMoves(before, after);
