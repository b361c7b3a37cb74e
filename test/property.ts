/**
 * Property and fuzz tests. A case counts only if it calls `checked()`, and a test fails if too few do. So a precondition, an early
 * return or a generator that drifts cannot leave a test that passes without checking anything.
 */
import * as fc from 'fast-check';
import type { Test } from 'uvu';
import { isLongRun } from './long.js';
import { declaring } from './runner/declare.js';

export interface Sample {
  readonly seed: number;
  /** The number of cases in a long run. */
  readonly cases: number;
  /** How many of the first cases run without `--long`. All, if left out. */
  readonly inCi?: number;
  /** How many of the `cases` must call `checked()`. All, if left out. */
  readonly minChecked?: number;
  /** False reports the first failing case as it is, for properties that are too slow to shrink. */
  readonly shrink?: false;
}

/** What `npm run test:properties` changes: a seed for all tests, and a multiple of their cases. Without a seed, it continues after those of a long run. */
export interface FreshRun {
  readonly seed: number | undefined;
  readonly count: number;
}

type Check<T> = (value: T, checked: () => void) => void;

/** Spaces the ranges of consecutive seeds, so that runs with neighbouring seeds share no cases. */
const SEED_SPACING = 1_000_003;

export function samplers(freshRun?: FreshRun, isLong = isLongRun) {
  const isContinued = freshRun !== undefined && freshRun.seed === undefined;

  /** Call `one` for each of the `cases`, and then `finish`. */
  function counting<T>(sample: Sample, check: Check<T>) {
    const usual = isLong ? sample.cases : (sample.inCi ?? sample.cases);
    const cases = freshRun ? sample.cases * freshRun.count : usual;
    // The share varies with the cases, so a run of other cases asks for half of it.
    const margin = freshRun || cases < sample.cases ? 2 : 1;
    const least = sample.minChecked === undefined ? cases : (sample.minChecked * cases) / sample.cases / margin;
    let checkedCases = 0;
    function one(value: T): void {
      let isChecked = false;
      check(value, () => (isChecked = true));
      if (isChecked) checkedCases++;
    }
    function finish(): void {
      if (checkedCases < Math.max(least, 1)) throw new Error(`only ${checkedCases} of ${cases} cases were checked, and ${least} must be`);
    }
    return { cases, one, finish };
  }

  /** Checks values from a fast-check generator. */
  async function forAll<T>(values: fc.Arbitrary<T>, sample: Sample, check: Check<T>): Promise<void> {
    const { cases, one, finish } = counting(sample, check);
    await fc.assert(fc.property(values, one), {
      seed: freshRun?.seed ?? sample.seed,
      numRuns: cases,
      ...(isContinued && { path: String(sample.cases) }),
      endOnFailure: sample.shrink === false,
      noDefaultPlugins: true,
      plugins: [fc.defaultReporter({ includeErrorInReport: true })],
    });
    finish();
  }

  /** Checks consecutive seeds, for generators that are written with `random`. */
  function forSeeds(sample: Sample, check: Check<number>): void {
    const { cases, one, finish } = counting(sample, check);
    const first =
      freshRun?.seed === undefined ? sample.seed + (isContinued ? sample.cases : 0) : Math.imul(freshRun.seed, SEED_SPACING) >>> 1;
    for (let seed = first; seed < first + cases; seed++)
      try {
        one(seed);
      } catch (error) {
        if (error instanceof Error) error.message = `case ${seed}: ${error.message}`;
        throw error;
      }
    finish();
  }

  return { forAll, forSeeds };
}

/** The runner sets this for `npm run test:properties`. */
const freshRun: FreshRun | undefined = process.env.PREMORTEM_FRESH_RUN ? JSON.parse(process.env.PREMORTEM_FRESH_RUN) : undefined;

/** Registers property tests in a suite. They run in `npm test`, or in `test:programs` if they need one, and with more cases in `npm run test:properties`. */
export const propertyTests =
  <T>(test: Test<T>, programs?: { readonly needs: string; readonly available: boolean }) =>
  (title: string, body: (given: ReturnType<typeof samplers>) => void | Promise<void>) =>
    declaring(test, { groups: [programs ? 'programs' : 'node', 'properties'], missing: programs?.available ? undefined : programs?.needs })(
      title,
      () => body(samplers(freshRun)),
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
