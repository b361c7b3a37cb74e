/** `drainable` and `waves` against a real control plane. `answers/run.ts` runs many more clusters. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith } from '../cli/premortem.js';
import { isLongRun, long } from '../long.js';
import { requires } from '../requires.js';
import { compareDrains } from './answers/drains.js';
import { runWavesScript } from './answers/scripts.js';
import { missing } from './controllers/control-plane.js';
import { startCluster } from './differential/cluster.js';

const test = suite('lab: answers');
const withControlPlane = requires(test, 'a control plane', missing() === undefined);

let started: ReturnType<typeof startCluster> | undefined;
const controlPlane = () => (started ??= startCluster());
test.after(async () => (await started)?.stop());

withControlPlane('no node is falsely safe', async () => {
  const { folder, remove } = folderWith({});
  const results = await compareDrains(await controlPlane(), isLongRun ? [1, 2, 3] : [1, 3], folder).finally(remove);
  assert.equal(
    results.filter(({ verdict, quick }) => verdict === 'FALSELY SAFE' || quick === 'FALSELY SAFE'),
    [],
  );
  assert.ok(new Set(results.map(({ answer }) => answer.result)).size > 1, 'several results occur');
});

long(withControlPlane)('the script of waves empties no Service that it did not predict', async () => {
  const plane = await controlPlane();
  const { verdict, served, stderr } = await runWavesScript(plane, 3001);
  assert.equal([verdict, served! > 0], ['right', true], stderr);
  // In this cluster, the scheduler's random choices decide whether every node can be drained.
  const tight = await runWavesScript(plane, 4);
  assert.equal([['right', 'refused'].includes(tight.verdict), tight.served! > 0], [true, true], tight.stderr);
});

test.run();
