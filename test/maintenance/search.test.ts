import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { compareWithExhaustive } from './exhaustive.js';

const test = suite('waves: the search');

test('no order has fewer waves, by exhaustive search', () => {
  const results = [1, 2, 3, 4].map((seed) => compareWithExhaustive(seed, [4, 5]));
  assert.equal(
    results.map(({ found }) => found),
    results.map(({ fewest }) => fewest),
  );
  assert.ok(results.some(({ nodes, found }) => found < nodes));
});

test.run();
