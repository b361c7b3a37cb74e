/** One drain under real traffic. `traffic/run.ts` runs generated workloads, and judges the length of gaps and the advice too. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith } from '../cli/premortem.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './traffic/programs.js';
import { judgeFolder } from './traffic/results.js';
import { runInSandbox } from './traffic/sandbox.js';
import type { Workload } from './traffic/workloads.js';

const test = suite('lab: real traffic');
const reason = missing();
const withNodes = requires(test, `real nodes (${reason})`, reason === undefined);

const SINGLE: Workload = {
  name: 'single',
  kind: 'Deployment',
  replicas: 1,
  onDrainedNode: 1,
  strategy: 'RollingUpdate',
  probe: { periodSeconds: 2, initialDelaySeconds: 0 },
  startSeconds: 12,
  stopSeconds: 0,
  policy: 'Cluster',
};
/** The sleep is long enough for kube-proxy on a busy machine. */
const WELL_BUILT: Workload = {
  ...SINGLE,
  name: 'well-built',
  replicas: 2,
  budget: { maxUnavailable: 1 },
  startSeconds: 1,
  preStop: { action: 'sleep', seconds: 15 },
};

long(withNodes)('a well-built workload is safe and loses no request, and a single slow replica has the predicted downtime', async () => {
  const { folder, remove } = folderWith({});
  try {
    await runInSandbox('main.ts', { batches: [[WELL_BUILT, SINGLE]], folder, withAdvice: false }, 'ignore');
    const { results, problems } = await judgeFolder(folder);
    const [wellBuilt, single] = results;
    assert.equal(problems, []);

    assert.equal(wellBuilt.harms, []);
    assert.is(wellBuilt.measurement.failed, 0, JSON.stringify(wellBuilt.measurement));
    assert.ok(wellBuilt.measurement.total > 50);

    assert.ok(single.harms.some(({ kind, result }) => kind === 'service-unreachable' && result === 'downtime'));
    assert.ok(single.measurement.gap > SINGLE.startSeconds / 2, JSON.stringify(single.measurement));
    assert.not.ok(single.measurement.stillFailing);
  } finally {
    remove();
  }
});

test.run();
