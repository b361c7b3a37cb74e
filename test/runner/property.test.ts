import { rejects } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { samplers } from '../property.js';

const test = suite('the helper of property tests');
const { forAll, forSeeds } = samplers();

function seedsOf(freshRun) {
  const seen = [];
  samplers(freshRun).forSeeds({ seed: 10, cases: 2 }, (seed, checked) => {
    seen.push(seed);
    checked();
  });
  return seen;
}

test('a property test fails if too few of its cases call checked()', async () => {
  const skipOdd = (value, checked) => {
    if (value % 2 === 1) return;
    checked();
    checked();
  };
  assert.throws(() => forSeeds({ seed: 0, cases: 10 }, skipOdd), /only 5 of 10 cases were checked, and 10 must be/);
  assert.throws(() => forSeeds({ seed: 0, cases: 10, minChecked: 6 }, skipOdd), /only 5 of 10/);
  forSeeds({ seed: 0, cases: 10, minChecked: 5 }, skipOdd);
  await rejects(() => forAll(fc.constant(1), { seed: 0, cases: 10, minChecked: 0 }, skipOdd), /only 0 of 10/);
});

test('reports the failing case', async () => {
  const failFromSeven = (value) => {
    if (value >= 7) throw new Error('too large');
  };
  await rejects(() => forAll(fc.nat(), { seed: 1, cases: 50 }, failFromSeven), /Counterexample: \[7\]/);
  assert.throws(() => forSeeds({ seed: 1, cases: 50 }, failFromSeven), /^case 7: /);
});

test('a fresh run continues after the usual cases, or draws new ones from its seed', async () => {
  assert.equal(seedsOf(undefined), [10, 11]);
  assert.equal(seedsOf({ count: 2 }), [12, 13, 14, 15]);
  const valuesOf = async (freshRun, cases) => {
    const seen = [];
    await samplers(freshRun).forAll(fc.nat(), { seed: 1, cases }, (value, checked) => checked(seen.push(value)));
    return seen;
  };
  assert.equal([...(await valuesOf(undefined, 3)), ...(await valuesOf({ count: 1 }, 3))], await valuesOf(undefined, 6));
  assert.is(new Set([...seedsOf({ count: 2 }), ...seedsOf({ seed: 1, count: 2 }), ...seedsOf({ seed: 2, count: 2 })]).size, 12);
});

test('only a long run has the cases behind those of CI', () => {
  const seen = (isLong) => {
    const seeds = [];
    samplers(undefined, isLong).forSeeds({ seed: 10, cases: 4, inCi: 2 }, (seed, checked) => checked(seeds.push(seed)));
    return seeds;
  };
  assert.equal(seen(false), [10, 11]);
  assert.equal(seen(true), [10, 11, 12, 13]);
});

test('no test calls fast-check except through the property helper', () => {
  const folder = join(import.meta.dirname, '..');
  const users = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name))
    .filter((name) => /\bfc\.(assert|check|property|asyncProperty)\(/.test(readFileSync(join(folder, name), 'utf8')));
  assert.equal(users, ['property.ts']);
});

test.run();
