/** One of the seeded runs of `npm run lab -- gate`. */
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, folderWith } from '../cli/premortem.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { runSeed } from './gate/scenario.js';

const test = suite('lab: the gate in a generated run');
const reason = missing();
const labTest = requires(test, `a control plane (${reason})`, !reason);

long(labTest)('passes under churn, and then stops for pods that get no network on a rebooted node', async () => {
  const { folder, remove } = folderWith({});
  const results = await runSeed({ seed: 16, kind: 'sandbox-fails', cli: entry, folder: join(folder, 'run') }, () => {}).finally(remove);
  assert.equal([results.churn.verdict, results.fault.verdict], ['right', 'right'], JSON.stringify(results));
});

test.run();
