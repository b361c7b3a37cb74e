import { emptyEvictionProblems } from '../../src/input/load/validate/consistency.js';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { scaledToZeroIn, NEVER } from '../../src/engine/judge/facts/scaled-to-zero.js';
import { simulate } from '../../src/advice/mitigations/simulate.js';
import { impactsOfKind, pairOf, web, WEB_SERVICE } from '../engine/simulate/small.js';

/** Whether the simulation and the rules each notice that a step scales `web` to zero. */
function scaleToZero(workload: string, namespace: string | undefined) {
  const { inventory, plan } = pairOf({
    spec: {
      workloads: [web({ namespace }), { name: 'web', namespace: 'other', kind: 'StatefulSet' }],
      services: [{ ...WEB_SERVICE, namespace }],
    },
    steps: [{ id: 'stop', action: 'scale', workload, replicas: 0, duration: '1m' }],
  });
  const timeline = simulate(inventory, plan);
  return {
    simulation: impactsOfKind(timeline, 'service-unreachable').length > 0,
    rules: scaledToZeroIn({ inventory, plan, timeline })(inventory.workloads.find(({ kind }) => kind === 'Deployment')!).idleFrom !== NEVER,
  };
}

for (const reference of ['web', 'shop/web', 'shop/Deployment/web', 'Deployment/web', 'shop/deployment/web', 'Web']) {
  test(`${reference} refers to the workload`, () => {
    assert.equal(scaleToZero(reference, 'shop'), { simulation: true, rules: true });
  });
}

for (const reference of ['default/web', 'default/Deployment/web']) {
  test(`${reference} refers to a workload that declares no namespace`, () => {
    assert.equal(scaleToZero(reference, undefined), { simulation: true, rules: true });
  });
}

for (const reference of ['other/web', 'StatefulSet/web']) {
  test(`${reference} refers to a different workload`, () => {
    assert.equal(scaleToZero(reference, 'shop'), { simulation: false, rules: false });
  });
}

test('evicting from a node without the pods is reported although another namespace has the same workload name', () => {
  const { inventory, plan } = pairOf({
    spec: { workloads: [web({}), { name: 'web', namespace: 'other' }] },
    steps: [{ id: 'move', action: 'evict', pods: ['shop/web'], node: 'worker-1' }],
  });
  const step = { ...plan.steps[0]!, nodes: { names: ['cp-1'] } };
  assert.is(emptyEvictionProblems({ ...plan, steps: [step] }, inventory).length, 1);
});

test.run();
