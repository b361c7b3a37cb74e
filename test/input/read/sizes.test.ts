/** Batch sizes: how many nodes are processed at a time. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { simulateSmall } from '../../engine/simulate/small.js';

const test = suite('read/plan: batches');

/** The sizes of the rounds in which the reboots of a plan go over 12 workers and 3 of the control plane. */
const rounds = (step: Record<string, unknown>) => {
  const { steps } = simulateSmall({ workers: [{ name: 'worker', count: 12 }], steps: [step] });
  return steps
    .filter(({ action }) => action === 'reboot')
    .flatMap(({ rounds: times = 1, nodeCount }) => Array.from({ length: times }, () => nodeCount / times));
};
const reboot = { action: 'reboot', mode: 'graceful', duration: '1m' };
const each = (more: Record<string, unknown>) => rounds({ each: { role: 'worker', ...more }, steps: [reboot] });
const alone = (more: Record<string, unknown>) => rounds({ ...reboot, role: 'worker', ...more });

test('maxUnavailable sets how many nodes are processed at a time, and batch can lower it', () => {
  assert.equal(each({ maxUnavailable: 4 }), [4, 4, 4]);
  assert.equal(each({ maxUnavailable: '50%' }), [6, 6]);
  assert.equal(each({ maxUnavailable: '30%' }), [3, 3, 3, 3], 'rounded down');
  assert.is(each({ maxUnavailable: '5%' }).length, 12, 'one at least');
  assert.equal(each({ maxUnavailable: 4, batch: 6 }), [4, 4, 4]);
  assert.equal(each({ maxUnavailable: 6, batch: 4 }), [4, 4, 4]);
  assert.is(each({}).length, 12);
  assert.equal([alone({}), alone({ maxUnavailable: 6 }), alone({ maxUnavailable: '100%' })], [[12], [6, 6], [12]]);
});

test.run();
