/** What a path knows about the variables on which its branches depend. */
import type { Arm } from '../../model/procedure.js';

/** The listed values, or all others. */
export interface Possible {
  readonly listed: readonly string[];
  readonly isExcluded: boolean;
}

/** A variable that is absent may have any value. */
export type Values = ReadonlyMap<string, Possible>;

const ANY: Possible = { listed: [], isExcluded: true };

export const exactly = (value: string): Possible => ({ listed: [value], isExcluded: false });

export const allows = ({ listed, isExcluded }: Possible = ANY, value: string): boolean => listed.includes(value) !== isExcluded;

const complement = ({ listed, isExcluded }: Possible): Possible => ({ listed, isExcluded: !isExcluded });

const isEmpty = ({ listed, isExcluded }: Possible): boolean => !isExcluded && listed.length === 0;

function intersection(a: Possible, b: Possible): Possible {
  if (!a.isExcluded) return { listed: a.listed.filter((value) => allows(b, value)), isExcluded: false };
  if (!b.isExcluded) return intersection(b, a);
  return { listed: [...new Set([...a.listed, ...b.listed])], isExcluded: true };
}

const union = (a: Possible, b: Possible): Possible => complement(intersection(complement(a), complement(b)));

/** Whether every value of `inner` is one of `outer`. */
export const includes = (outer: Possible, inner: Possible = ANY): boolean => isEmpty(intersection(inner, complement(outer)));

const isSame = (a: Possible = ANY, b: Possible = ANY): boolean => a === b || (includes(a, b) && includes(b, a));

export function withValue(values: Values, name: string, possible: Possible | undefined): Values {
  if (isSame(values.get(name), possible)) return values;
  const changed = new Map(values);
  if (possible) changed.set(name, possible);
  else changed.delete(name);
  return changed;
}

/** What holds on both of two paths. */
export function joinValues(a: Values, b: Values): Values {
  if (a === b) return a;
  const joined = new Map<string, Possible>();
  for (const [name, own] of a) {
    const other = b.get(name);
    const possible = other === own ? own : union(own, other ?? ANY);
    if (!possible.isExcluded || possible.listed.length > 0) joined.set(name, possible);
  }
  return joined;
}

export const coversValues = (outer: Values, inner: Values): boolean => [...outer].every(([name, own]) => includes(own, inner.get(name)));

/** Whether every combination of `inner` is one of some `outer`. */
export function coverTogether([first, ...others]: readonly Values[], inner: Values): boolean {
  if (!first) return false;
  return [...first].every(([name, own]) => {
    const outside = intersection(inner.get(name) ?? ANY, complement(own));
    return isEmpty(outside) || coverTogether(others, withValue(inner, name, outside));
  });
}

/** Whether their join allows nothing that neither allows. */
function joinExactly(a: Values, b: Values): boolean {
  if (a === b) return true;
  const differing = [...a.keys()].filter((name) => !isSame(a.get(name), b.get(name)));
  for (const name of b.keys()) if (!a.has(name)) differing.push(name);
  const covers = (outer: Values, inner: Values): boolean => differing.every((name) => includes(outer.get(name) ?? ANY, inner.get(name)));
  return differing.length < 2 || covers(a, b) || covers(b, a);
}

/** So many combinations of values are kept apart for one state, such as those of a dry run and of an option. The project's own limit. */
const MAX_COMBINATIONS = 4;

/** The values of the paths that reach one state. */
export function combinationsOf(all: readonly Values[]): Values[] {
  const kept: Values[] = [];
  for (const values of all) {
    const index = kept.findIndex((other) => joinExactly(other, values));
    if (index < 0) kept.push(values);
    else kept[index] = joinValues(kept[index]!, values);
  }
  if (kept.length > 1 && kept.length < all.length) return combinationsOf(kept);
  return kept.length > MAX_COMBINATIONS ? [kept.reduce(joinValues)] : kept;
}

/** The values with which a branch takes this arm. Undefined if it never does. */
export function valuesInArm(possible: Possible = ANY, arm: Arm, arms: readonly Arm[]): Possible | undefined {
  const others: Possible = { listed: arms.flatMap(({ value }) => value ?? []), isExcluded: true };
  const narrowed = intersection(possible, arm.value === undefined ? others : exactly(arm.value));
  return isEmpty(narrowed) ? undefined : narrowed;
}
