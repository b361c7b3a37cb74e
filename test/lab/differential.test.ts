/** Random clusters, drained on a real control plane. `differential/run.ts` runs many more. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { startCluster } from './differential/cluster.js';
import { observeDependencies } from './differential/dependencies.js';
import { generateCase } from './differential/generate.js';
import { observe } from './differential/observe.js';
import { compare, simulateDrains } from './differential/predict.js';

const test = suite('lab: random drains');
const withControlPlane = requires(test, 'a control plane', missing() === undefined);

const SEEDS = [1, 2, 3, 5, 7, 20, 27, 28];

long(withControlPlane)('drains finish, block or leave pods Pending as predicted', async () => {
  const plane = await startCluster();
  const observations = await observe(plane, SEEDS.map(generateCase)).finally(plane.stop);
  assert.equal([...new Set(observations.map(({ outcome }) => outcome))].sort(), ['blocks', 'finishes', 'pending']);
  for (const seen of observations) assert.match(compare(seen).verdict, /^exact|^reported as possible/, `${seen.id}: ${seen.outcome}`);
});

withControlPlane('Services lose their endpoints, Jobs fail and pods stay missing as predicted', async () => {
  const plane = await startCluster();
  const observations = await observeDependencies(plane).finally(plane.stop);
  assert.is(new Set(observations.map(({ isBroken }) => isBroken)).size, 2, 'both outcomes occur');
  for (const { id, items, node, kind, isBroken } of observations) {
    const isPredicted = simulateDrains(items, [node]).impacts.some((impact) => impact.kind === kind && !impact.covered);
    assert.is(isPredicted, isBroken, id);
  }
});

test.run();
