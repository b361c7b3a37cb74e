/** Random edits on a real control plane. `edits/run.ts` runs many more. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { sampleOf } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { startCluster } from './differential/cluster.js';
import { compareEdit } from './edits/compare.js';
import { observeEdits } from './edits/observe.js';

const test = suite('lab: random edits');
const withControlPlane = requires(test, 'a control plane', missing() === undefined);

const SEEDS = sampleOf([2, 6, 33, 38, 40], 2);

withControlPlane('a pull request, an apply and a patch have the same harms, and the cluster shows them', async () => {
  const plane = await startCluster();
  const observations = await observeEdits(plane, SEEDS).finally(plane.stop);
  assert.is(observations.length, SEEDS.length);
  for (const seen of observations) {
    const { verdict, harms, hasSameHarms, hasSameObject } = compareEdit(seen);
    assert.equal([verdict, hasSameHarms, hasSameObject], ['predicted', true, true], `${seen.seed}: ${verdict} ${JSON.stringify(harms)}`);
  }
});

test.run();
