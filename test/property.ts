/**
 * Property and fuzz tests. A case counts only if it calls `checked()`, and a test fails if too few do. So a precondition, an early
 * return or a generator that drifts cannot leave a test that passes without checking anything.
 */
import fc from 'fast-check';
import type { Test } from 'uvu';
import { declaring } from './runner/declare.js';

export interface Sample {
  readonly seed: number;
  /** The number of cases in `npm test`. */
  readonly cases: number;
  /** How many of them must call `checked()`. All, if left out. */
  readonly minChecked?: number;
  /** False reports the first failing case as it is, for properties that are too slow to shrink. */
  readonly shrink?: false;
}

/** What `npm run test:properties` changes: a seed for all tests, and a multiple of their cases. Without a seed, it continues after those of `npm test`. */
export interface LongRun {
  readonly seed: number | undefined;
  readonly count: number;
}

type Check<T> = (value: T, checked: () => void) => void;

/** Spaces the ranges of consecutive seeds, so that long runs with neighbouring seeds share no cases. */
const SEED_SPACING = 1_000_003;

export function samplers(longRun?: LongRun) {
  const isContinued = longRun !== undefined && longRun.seed === undefined;

  function counting<T>(sample: Sample, check: Check<T>, run: (one: (value: T) => void, cases: number) => void): void {
    const cases = sample.cases * (longRun?.count ?? 1);
    // The share varies with the seed, so a long run asks for half of it.
    const least = sample.minChecked === undefined ? cases : longRun ? (sample.minChecked * longRun.count) / 2 : sample.minChecked;
    let checkedCases = 0;
    run((value) => {
      let isChecked = false;
      check(value, () => (isChecked = true));
      if (isChecked) checkedCases++;
    }, cases);
    if (checkedCases < Math.max(least, 1)) throw new Error(`only ${checkedCases} of ${cases} cases were checked, and ${least} must be`);
  }

  /** Checks values from a fast-check generator. */
  const forAll = <T>(values: fc.Arbitrary<T>, sample: Sample, check: Check<T>): void =>
    counting(sample, check, (one, numRuns) =>
      fc.assert(fc.property(values, one), {
        seed: longRun?.seed ?? sample.seed,
        numRuns,
        ...(isContinued && { path: String(sample.cases) }),
        includeErrorInReport: true,
        endOnFailure: sample.shrink === false,
      }),
    );

  /** Checks consecutive seeds, for generators that are written with `random`. */
  const forSeeds = (sample: Sample, check: Check<number>): void =>
    counting(sample, check, (one, cases) => {
      const first =
        longRun?.seed === undefined ? sample.seed + (isContinued ? sample.cases : 0) : Math.imul(longRun.seed, SEED_SPACING) >>> 1;
      for (let seed = first; seed < first + cases; seed++)
        try {
          one(seed);
        } catch (error) {
          if (error instanceof Error) error.message = `case ${seed}: ${error.message}`;
          throw error;
        }
    });

  return { forAll, forSeeds };
}

/** The runner sets this for a long run. */
const longRun: LongRun | undefined = process.env.PREMORTEM_LONG_RUN ? JSON.parse(process.env.PREMORTEM_LONG_RUN) : undefined;

/** Registers property tests in a suite. They run in `npm test`, or in `test:programs` if they need one, and with more cases in `npm run test:properties`. */
export const propertyTests =
  <T>(test: Test<T>, programs?: { readonly needs: string; readonly available: boolean }) =>
  (title: string, body: (given: ReturnType<typeof samplers>) => void) =>
    declaring(test, { groups: [programs ? 'programs' : 'node', 'properties'], missing: programs?.available ? undefined : programs?.needs })(
      title,
      () => body(samplers(longRun)),
    );

/** Numbers in [0, 1) from a seed: mulberry32 (Tommy Ettinger, public domain). */
export function random(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** Integers from 0 to `below - 1` from a seed. */
export function randomIntegers(seed: number): (below: number) => number {
  const next = random(seed);
  return (below) => (next() * 2 ** 32) % below;
}
