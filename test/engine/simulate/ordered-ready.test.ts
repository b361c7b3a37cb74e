import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { impactsOfKind, simulateSmall, web, WEB_SERVICE } from './small.js';

const test = suite('OrderedReady StatefulSets');

const NODES = ['worker-1', 'worker-2', 'worker-3'];
const drain = (node: string) => ({ id: `drain-${node}`, action: 'drain', node, flags: { ignoreDaemonsets: true } });

/** Three pods that may run anywhere, of which the first is Ready or not. */
const database = (ready: boolean, steps: readonly Record<string, unknown>[], more: Record<string, unknown> = {}) => {
  const pods = NODES.map((node, index) => ({ name: `web-${index}`, node, ip: `10.244.${index + 1}.9`, ready: ready || index > 0 }));
  return simulateSmall({ spec: { workloads: [web({ kind: 'StatefulSet', pods, ...more }, NODES)], services: [WEB_SERVICE] }, steps });
};

test('no pod is recreated while a lower ordinal is not Ready, so sequential drains remove all', () => {
  const others = [drain('worker-3'), { action: 'wait', duration: '5m' }, drain('worker-2')];
  const lost = (...of: Parameters<typeof database>) =>
    impactsOfKind(database(...of), 'service-unreachable').filter(({ to }) => to === null);
  const [gone] = lost(false, others);
  assert.is(gone?.fraction, 1);
  assert.match(gone!.cause.map(({ event }) => event).join('; '), /web-2 is not recreated until web-0 is Ready/);
  assert.equal(lost(true, others), []);
  assert.equal(lost(false, others, { podManagementPolicy: 'Parallel' }), []);
  assert.equal(lost(false, others, { kind: 'Deployment' }), []);
});

test('pods of an OrderedReady StatefulSet that are drained together return in order', () => {
  const together = { id: 'drain', action: 'drain', nodes: NODES, flags: { ignoreDaemonsets: true }, gate: 'pods-ready' };
  const back = (more?: Record<string, unknown>) => database(true, [together, { action: 'wait', duration: '1m' }], more).steps[1]!.from;
  const [ordered, parallel] = [back(), back({ podManagementPolicy: 'Parallel' })];
  // Each takes 15 s to start, the likely time.
  assert.is(ordered - parallel, 30_000);
});

test('many pods return in the order of their ordinals, and only the first waiting ones are listed as causes', () => {
  const pods = Array.from({ length: 30 }, (_, index) => ({ name: `web-${index}`, node: 'worker-1', ip: `10.244.1.${index + 1}` }));
  const steps = [
    { ...drain('worker-1'), gate: 'pods-ready' },
    { action: 'wait', duration: '1m' },
  ];
  const [ordered, parallel] = ['OrderedReady', 'Parallel'].map((podManagementPolicy) =>
    database(true, steps, { pods, replicas: 30, podManagementPolicy }),
  );
  assert.is(ordered.steps[1].from - parallel.steps[1].from, 29 * 15_000);
  const events = ordered.impacts.flatMap(({ cause }) => cause.map(({ event }) => event));
  assert.not.match(events.join('; '), /web-29 is not recreated until web-0 /);
});

test('a rollout replaces the next pod when the new one is Ready, however long termination takes', () => {
  const rolled = database(true, [{ id: 'restart', action: 'rollout', workload: 'shop/StatefulSet/web' }], {
    volumes: [{ type: 'persistentVolumeClaim' }],
  });
  assert.equal(impactsOfKind(rolled, 'workload-no-majority'), []);
  assert.equal(impactsOfKind(rolled, 'service-unreachable'), []);
});

test('a command deletes pods by namespace and name', () => {
  const command = 'kubectl -n shop delete pod web-0 web-1 web-2';
  assert.is(impactsOfKind(database(true, [{ action: 'run', command }]), 'service-unreachable')[0]?.fraction, 1);
});

test.run();
