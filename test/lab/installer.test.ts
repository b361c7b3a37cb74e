/** A few seeds of `npm run lab -- installer`. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { sampleOf } from '../long.js';
import { requires } from '../requires.js';
import { compareUpgrade, faultsOf } from './installer/compare.js';
import { canIsolate, releases } from './installer/kubeadm.js';

const test = suite('lab: the installer');

const available = releases();

requires(
  test,
  'kubeadm and unshare',
  available.length > 0 && canIsolate(),
)('lint, upgradable and the gate agree with the manifests that kubeadm writes', () => {
  const results = sampleOf([1, 2, 3, 4], 2).map((seed) => compareUpgrade(seed, available));
  for (const result of results) assert.equal(faultsOf(result), [], result.title);
  assert.ok(results.some(({ harmful }) => harmful.length > 0));
});

test.run();
