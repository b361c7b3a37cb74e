/** Blocked drains against the real `kubectl drain`. `answers/run.ts` runs many more nodes. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith } from '../cli/premortem.js';
import { isLongRun } from '../long.js';
import { requires } from '../requires.js';
import { compareBlocked } from './answers/blocked.js';
import { missing } from './controllers/control-plane.js';

const test = suite('lab: blocked drains');
const withControlPlane = requires(test, 'a control plane', missing() === undefined);

withControlPlane('a node with unusual pods is blocked exactly when kubectl fails to drain it', async () => {
  const { folder, remove } = folderWith({});
  try {
    const seeds = isLongRun ? Array.from({ length: 16 }, (_, index) => index + 1) : [1, 4, 6, 9];
    const results = await compareBlocked(seeds, folder);
    assert.equal(
      results.filter(({ verdict }) => verdict.startsWith('FALSE')),
      [],
    );
    for (const expected of ['right: blocked', 'right: drained'])
      assert.ok(
        results.some(({ verdict }) => verdict === expected),
        expected,
      );
  } finally {
    remove();
  }
});

test.run();
