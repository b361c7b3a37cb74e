/** `drainable` and `waves` against a real control plane. `answers/run.ts` runs many more clusters. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith } from '../cli/premortem.js';
import { requires } from '../requires.js';
import { compareDrains } from './answers/drains.js';
import { runWavesScript } from './answers/scripts.js';
import { missing } from './controllers/control-plane.js';
import { startCluster } from './differential/cluster.js';

const test = suite('lab: answers');
const withControlPlane = requires(test, 'a control plane', missing() === undefined);

withControlPlane('no node is falsely safe, and the script of waves empties no Service that it did not predict', async () => {
  const plane = await startCluster();
  const { folder, remove } = folderWith({});
  try {
    const results = await compareDrains(plane, [1, 2, 3], folder);
    assert.equal(
      results.filter(({ verdict, quick }) => verdict === 'FALSELY SAFE' || quick === 'FALSELY SAFE'),
      [],
    );
    assert.ok(new Set(results.map(({ answer }) => answer.result)).size > 1, 'several results occur');
    const { verdict, served, stderr } = await runWavesScript(plane, 3001);
    assert.equal([verdict, served! > 0], ['right', true], stderr);
    // In this cluster, the scheduler's random choices decide whether every node can be drained.
    const tight = await runWavesScript(plane, 4);
    assert.equal([['right', 'refused'].includes(tight.verdict), tight.served! > 0], [true, true], tight.stderr);
  } finally {
    plane.stop();
    remove();
  }
});

test.run();
