import { cached } from '../../model/cached.js';
import type { Dimension } from '../engine/choices.js';

/** The option of each dimension. An absent dimension takes its likely option. */
export type OptionVector = ReadonlyMap<string, number>;

/** Dimensions whose options are to be run in every combination. */
export type CoverageTarget = readonly Dimension[];

/** Targets with more combinations are skipped. */
export const MAX_COMBINATIONS = 4096;

export const countCombinations = (target: CoverageTarget): number => target.reduce((product, { options }) => product * options.length, 1);

export const optionInVector = (vector: OptionVector, { key, likely }: Dimension): number => vector.get(key) ?? likely;

/** Maps a target to the index of the combination that each existing vector covers. */
export type CoverageIndex = (target: CoverageTarget) => readonly number[];

/** Looks up each dimension in the vectors once, however many targets contain it. */
export function indexCoverage(vectors: readonly OptionVector[]): CoverageIndex {
  const columns = new Map<string, readonly number[]>();
  const columnOf = (dimension: Dimension) =>
    cached(columns, dimension.key, () => vectors.map((vector) => optionInVector(vector, dimension)));
  return (target) => {
    const indexes = vectors.map(() => 0);
    for (const dimension of target) {
      const column = columnOf(dimension);
      const count = dimension.options.length;
      for (let at = 0; at < indexes.length; at++) indexes[at] = indexes[at]! * count + column[at]!;
    }
    return indexes;
  };
}

function combinationIndex(target: CoverageTarget, vector: OptionVector): number {
  let index = 0;
  for (const dimension of target) index = index * dimension.options.length + optionInVector(vector, dimension);
  return index;
}

/**
 * Greedily builds at most `maxVectors` vectors that, with the existing ones, cover all targets. Disjoint targets share vectors, so about as
 * many are needed as the largest target has combinations. `shuffle` decides what is left out at that limit.
 */
export function buildCoveringArray(
  targets: readonly CoverageTarget[],
  existing: CoverageIndex,
  maxVectors: number,
  shuffle?: <T>(list: readonly T[]) => T[],
): OptionVector[] {
  const wanted = targets
    .filter((target) => countCombinations(target) <= MAX_COMBINATIONS)
    .map((target) => {
      const all = Array.from({ length: countCombinations(target) }, (_, index) => index);
      const missing = new Set(shuffle ? shuffle(all) : all);
      for (const index of existing(target)) missing.delete(index);
      return { target, missing };
    })
    .filter(({ missing }) => missing.size > 0)
    .sort((a, b) => b.missing.size - a.missing.size);
  let open = shuffle ? shuffle(wanted) : wanted;
  const newVectors: OptionVector[] = [];
  while (newVectors.length < maxVectors && open.length > 0) {
    const vector = new Map<string, number>();
    for (const { target, missing } of open) placeFirstCompatible(target, missing, vector);
    for (const { target, missing } of open) missing.delete(combinationIndex(target, vector));
    open = open.filter(({ missing }) => missing.size > 0);
    newVectors.push(vector);
  }
  return newVectors;
}

export const isTargetCovered = (target: CoverageTarget, existing: CoverageIndex): boolean =>
  new Set(existing(target)).size === countCombinations(target);

/** Writes into a vector the first of some combinations that does not conflict with the options there. */
function placeFirstCompatible(target: CoverageTarget, indexes: Iterable<number>, vector: Map<string, number>): void {
  if (target.every(({ key }) => vector.has(key))) return;
  let stride = countCombinations(target);
  const digits = target.map(({ key, options: { length } }) => ({ key, length, stride: (stride /= length), taken: vector.get(key) }));
  const fixed = digits.filter(({ taken }) => taken !== undefined);
  const optionIn = (index: number, digit: (typeof digits)[number]): number => Math.floor(index / digit.stride) % digit.length;
  for (const index of indexes) {
    if (fixed.some((digit) => optionIn(index, digit) !== digit.taken)) continue;
    for (const digit of digits) vector.set(digit.key, optionIn(index, digit));
    return;
  }
}
