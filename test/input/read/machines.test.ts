/** Replacing nodes whose machines Cluster API manages. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { impactsOfKind, pairOf, simulateSmall, web } from '../../engine/simulate/small.js';

const test = suite('read/plan: replacing machines');
const spec = {
  controlPlane: { keeper: 'KubeadmControlPlane' },
  workloads: [web()],
  services: [{ name: 'web', namespace: 'shop', selector: { app: 'web' } }],
};
const workers = ['worker-1', 'worker-2', 'worker-3'].map((name) => ({ name }));
const replace = { action: 'replace', node: 'worker-1', duration: '5m' };
const read = (steps: readonly Record<string, unknown>[], more: Record<string, unknown> = spec) =>
  actionsOf(pairOf({ spec: more, workers, steps }).plan.steps).map(({ action, mode }) => (mode ? `${action} ${mode}` : action));

test('a replace step drains its nodes first, unless the plan already does or the stop is abrupt', () => {
  assert.equal(read([replace]), ['drain', 'replace']);
  assert.equal(read([replace], {}), ['replace']);
  assert.equal(read([{ ...replace, mode: 'abrupt' }]), ['replace abrupt']);
  assert.equal(read([{ action: 'drain', node: 'worker-1' }, replace]), ['drain', 'replace']);
  assert.equal(read([{ action: 'drain', node: 'worker-2' }, replace]), ['drain', 'drain', 'replace']);
  assert.equal(read([{ each: { role: 'worker' }, steps: [{ action: 'replace', duration: '5m' }] }]), ['drain', 'replace']);
  const rolled = pairOf({
    spec,
    workers,
    steps: [{ id: 'roll', action: 'replace', nodes: ['worker-1', 'worker-2'], batch: 1, duration: '5m' }],
  });
  assert.equal(
    rolled.plan.steps.map((step) => [step.kind, step.id, actionsOf([step]).map(({ id }) => id)]),
    [['each', 'roll', ['roll/drain', 'roll/replace']]],
  );
});

test('the implicit drain of a replace step keeps a replicated Service reachable', () => {
  const steps = [replace];
  assert.is(impactsOfKind(simulateSmall({ spec: { ...spec, controlPlane: {} }, workers, steps }), 'service-unreachable').length, 1);
  assert.equal(simulateSmall({ spec, workers, steps }).impacts, []);
});

test.run();
