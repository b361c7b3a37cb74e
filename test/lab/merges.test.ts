/** The stated effect of generated merges against a real control plane. Skipped where the programs are missing. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { hasRenderers } from '../gitops/pull-request.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { comparePair, startPlane } from './merges/compare.js';

const test = suite('lab: merges');
const reason = missing() ?? (hasRenderers ? undefined : 'kustomize or helm is missing');
const withCluster = requires(test, `a control plane (${reason})`, !reason);

withCluster('what is created, changed, deleted and restarted is what diff states, for each way of deploying', async () => {
  const plane = await startPlane();
  try {
    const results = [];
    for (const seed of [6, 7, 8, 9, 10]) results.push(await comparePair(plane, seed));
    assert.equal(
      results.flatMap(({ differences }) => differences),
      [],
    );
    const observed = new Set(results.flatMap((result) => result.observed));
    for (const action of ['create', 'update', 'delete', 'none']) assert.ok(observed.has(action), action);
  } finally {
    plane.stop();
  }
});

test.run();
