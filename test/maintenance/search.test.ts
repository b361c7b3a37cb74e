import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { compareWithExhaustive } from './exhaustive.js';

const test = suite('waves: the search');

test('the search finds the fewest waves for four random clusters', () => {
  const results = [1, 2, 3, 4].map((seed) => compareWithExhaustive(seed, [4, 5]));
  assert.equal(
    results.map(({ found }) => found),
    results.map(({ fewest }) => fewest),
  );
  assert.ok(results.some(({ nodes, found }) => found < nodes));
});

test('known failure: the limits on budgets and replicas rule out an order that the simulation accepts', () => {
  assert.equal(compareWithExhaustive(11, [4, 5]), { nodes: 4, found: 3, fewest: 2 });
  assert.is(compareWithExhaustive(11, [4, 5], true).fewest, 3);
});

test.run();
