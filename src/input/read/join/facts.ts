import type * as model from '../../../model/inventory.js';
import type { Basis, Located, Origin, Place } from '../../../model/place.js';
import { contradiction, type InputSource, same } from '../merge.js';
import type { Fragment, Given } from '../fragment.js';
import type { Remarks } from '../../../model/remarks.js';

/** The fragments of one cluster, and the collectors for the problems and inferences that arise from joining them. */
export interface Cluster {
  readonly fragments: readonly Fragment[];
  readonly remarks: Remarks;
  readonly beliefs: model.InferredFact[];
}

/** A fact that fragments state, and whether a person wrote it. */
export interface Stated<T> extends Given<T> {
  readonly written: boolean;
}

type GivenField = { [K in keyof Fragment]-?: NonNullable<Fragment[K]> extends Given<unknown> ? K : never }[keyof Fragment];
type ValueOf<K extends GivenField> = NonNullable<Fragment[K]> extends Given<infer T> ? T : never;

/** All statements of a fact in order of precedence: handwritten, observed, only configured, default. */
export function statements<K extends GivenField>(cluster: Cluster, field: K): Stated<ValueOf<K>>[] {
  const found = cluster.fragments.flatMap((fragment) => {
    const given = fragment[field] as Given<ValueOf<K>> | undefined;
    return given ? [{ ...given, written: fragment.authority === 'written' }] : [];
  });
  return ranked(found);
}

/** The value that each fragment has for an object of which a cluster has only one, such as its DNS. */
export const sourcesOf = <T extends Located>({ fragments }: Cluster, valueOf: (fragment: Fragment) => T | undefined): InputSource<T>[] =>
  fragments.flatMap((fragment) => {
    const value = valueOf(fragment);
    return value ? [{ value, written: fragment.authority === 'written' }] : [];
  });

export const ranked = <T>(found: readonly Stated<T>[]): Stated<T>[] => [...found].sort((a, b) => rank(a) - rank(b));

const rank = (fact: Stated<unknown>): number => (fact.written ? 0 : fact.basis === 'default' ? 3 : fact.intended ? 2 : 1);

/** Returns the first statement, and reports those that contradict it. A default contradicts nothing. */
export function resolveFact<T>(kind: string, field: string, found: readonly Stated<T>[], remarks: Remarks): Stated<T> | undefined {
  const [first, ...rest] = found;
  for (const other of rest) {
    if (other.basis === 'default' || same(first!.value, other.value, field)) continue;
    contradiction({ kind, name: '' }, field, first!, other, remarks);
  }
  return first;
}

/** An origin that marks a field as inferred, from `place` if that is given. */
export const withInferred = (at: Origin, field: string, place?: Place): Origin => ({
  ...at,
  ...(place && { fields: { ...at.fields, [field]: place } }),
  basis: { ...at.basis, [field]: 'joined' },
});

type FieldOrigins = Pick<Origin, 'fields' | 'basis'>;
const shared = new WeakMap<object, WeakMap<object, FieldOrigins>>();

/** Adds facts from other inputs to a node, and keeps those that it has. Equivalent nodes share the origins in `at`. */
export function withFacts(node: model.Node, facts: Readonly<Record<string, Given<unknown>>>): model.Node {
  const added = Object.keys(facts).filter((field) => node[field as keyof model.Node] === undefined);
  if (added.length === 0) return node;
  const result: Record<string, unknown> = { ...node };
  for (const field of added) result[field] = facts[field]!.value;
  const canShare = node.at.fields !== undefined && node.at.basis === undefined && added.length === Object.keys(facts).length;
  const known = canShare ? shared.get(node.at.fields!)?.get(facts) : undefined;
  const where = known ?? fieldOrigins(node.at, added, facts);
  if (canShare && !known) {
    const byFacts = shared.get(node.at.fields!) ?? new WeakMap<object, FieldOrigins>();
    shared.set(node.at.fields!, byFacts.set(facts, where));
  }
  result.at = { ...node.at, ...where };
  return result as unknown as model.Node;
}

function fieldOrigins(at: Origin, added: readonly string[], facts: Readonly<Record<string, Given<unknown>>>): FieldOrigins {
  const fields: Record<string, string | Place> = { ...at.fields };
  const basis: Record<string, Basis> = { ...at.basis };
  for (const field of added) {
    fields[field] = facts[field]!.place;
    basis[field] = facts[field]!.basis ?? 'joined';
    for (const [path, place] of Object.entries(facts[field]!.below ?? {})) fields[`${field}/${path}`] = place;
  }
  return { fields, basis };
}

type ListField = { [K in keyof Fragment]-?: NonNullable<Fragment[K]> extends readonly unknown[] ? K : never }[keyof Fragment];

/** The items of a list field of all fragments, in input order. */
export function listed<K extends ListField>({ fragments }: Cluster, field: K): readonly NonNullable<Fragment[K]>[number][] {
  const lists = fragments
    .map((fragment) => (fragment[field] ?? []) as NonNullable<Fragment[K]>[number][])
    .filter(({ length }) => length > 0);
  // A dump is usually the only source, and its lists are long.
  return lists.length === 1 ? lists[0]! : lists.flat();
}
