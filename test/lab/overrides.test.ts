import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { sampleOf } from '../long.js';
import { requiresPrograms } from '../requires.js';
import { compareOverrides } from './overrides/compare.js';

const test = suite('lab: overrides');

requiresPrograms(
  test,
  'kustomize',
  'helm',
)('the reported overrides are those that kustomize and helm render the same without', () => {
  const results = sampleOf([0, 2, 8065, 1], 2).map(compareOverrides);
  for (const { reported, expected } of results) assert.equal(reported, expected);
  assert.ok(results.some(({ expected }) => expected.length > 0));
});

test.run();
