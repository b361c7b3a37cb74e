import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { podLines, podRows, podSummary } from '../../../src/report/sections/step-pods.js';
import { paint } from '../../../src/report/text/paint.js';
import { podsOfSteps } from '../../../src/engine/simulate/pods/step-pods.js';
import { pairOf, web } from './small.js';

const test = suite('the pods of a step');

const FLAGS = { ignoreDaemonsets: true, deleteEmptydirData: true, force: true };
const drain = (node = 'worker-1', flags: object = FLAGS) => ({ id: `drain-${node}`, action: 'drain', node, flags });
const single = (name: string, more: object = {}) => ({
  name,
  namespace: 'shop',
  kind: 'Deployment',
  replicas: 1,
  pods: [{ name: `${name}-0`, node: 'worker-1' }],
  ...more,
});

function stepsOf(workloads: object[], steps: Record<string, unknown>[], workers = ['worker-1', 'worker-2']) {
  const nodes = workers.map((name) => ({ name, labels: { 'kubernetes.io/hostname': name } }));
  const { inventory, plan } = pairOf({ workers: nodes, spec: { workloads }, steps });
  return podsOfSteps(inventory, plan);
}
const textsOf = (...args: Parameters<typeof stepsOf>) =>
  stepsOf(...args).map((step) => podRows(step).map(({ pod, text }) => `${pod}: ${text}`));

test('a drain lists what blocks, what is lost and what is Pending before the pods that only move', () => {
  const workloads = [
    web(),
    single('pinned', { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } }),
    single('wiki'),
    single('cache', { mounts: [{ type: 'emptyDir', volume: 'data', paths: ['/data'] }] }),
    single('debug', { kind: 'Pod' }),
    single('guarded', { budget: { name: 'guard', minAvailable: 1 } }),
    single('agent', { kind: 'DaemonSet' }),
  ];
  const [step] = stepsOf(workloads, [drain()]);
  const rows = podRows(step!).map(({ pod, text }) => `${pod}: ${text}`);
  assert.equal(rows.slice(0, 3), [
    'shop/guarded-0: blocked by PodDisruptionBudget shop/guard',
    'shop/cache-0: to worker-2; no Ready replica for 15s; may lose the data in emptyDir data',
    'shop/debug-0: not replaced',
  ]);
  assert.match(rows[3]!, /^shop\/pinned-0: stays Pending: .*node/);
  assert.equal(rows.slice(4), ['shop/wiki-0: to worker-2; no Ready replica for 15s', 'shop/web-1: to worker-2']);
  assert.match(step!.blockers.join(), 'shop/guarded (minAvailable 1) allows no evictions');
  assert.is(podSummary(step!), '6 pods: 3 move, 1 does not become Ready again, 1 is not replaced, 1 is not evicted');
});

test('a pod that waits for its budget says for how long', () => {
  const both = web({ budget: { name: 'web', maxUnavailable: 1 } }, ['worker-1', 'worker-1']);
  const [step] = stepsOf([both], [drain()]);
  assert.equal(step!.blockers, []);
  assert.match(podRows(step!)[0]!.text, /^to worker-2; waits \d+s for PodDisruptionBudget shop\/web$/);
  assert.is(step!.pods[0]!.name, 'web-2');
});

test('a drain that kubectl refuses evicts nothing and blames no budget', () => {
  const workloads = [web({ budget: { name: 'web', maxUnavailable: 1 } }), single('debug', { kind: 'Pod' })];
  const [step] = stepsOf(workloads, [drain('worker-1', { ignoreDaemonsets: true })]);
  assert.equal(
    podRows(step!).map(({ text }) => text),
    ['not evicted', 'not evicted'],
  );
  assert.match(step!.blockers.join(), 'only kubectl drain --force');
});

test('each step has its own pods, including the replacements of earlier steps', () => {
  const steps = [{ ...drain(), wait: '1m' }, { action: 'uncordon', node: 'worker-1' }, drain('worker-2')];
  assert.equal(textsOf([web()], steps)[0], ['shop/web-1: to worker-2']);
  assert.equal(
    stepsOf([web()], steps)[1]!.pods.map(({ name, isReplacement, node, to }) => [name, isReplacement, node, to]),
    [
      ['web-1', true, 'worker-2', 'worker-1'],
      ['web-2', undefined, 'worker-2', 'worker-1'],
    ],
  );
});

test('a reboot restarts pods in place and keeps their emptyDir', () => {
  const cache = single('cache', { mounts: [{ type: 'emptyDir', volume: 'data', paths: ['/data'] }] });
  const [[row]] = textsOf([cache], [{ action: 'reboot', node: 'worker-1', duration: '1m' }]) as [[string]];
  assert.match(row, /^shop\/cache-0: restarts in place; no Ready replica for 1m\d+s$/);
});

test('a pod that fits only its own node returns after the uncordon', () => {
  const pinned = single('pinned', { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } });
  const steps = [
    { ...drain(), wait: '10m' },
    { action: 'uncordon', node: 'worker-1' },
  ];
  assert.equal(textsOf([pinned], steps), [['shop/pinned-0: back to worker-1; no Ready replica for 10m; Pending at first']]);
});

test('equivalent destination nodes of a pod are listed as alternatives, or counted', () => {
  const landing = (count: number) => {
    const { inventory, plan } = pairOf({ workers: [{ name: 'worker', count }], spec: { workloads: [single('wiki')] }, steps: [drain()] });
    return podRows(podsOfSteps(inventory, plan)[0]!)[0]!.text.split(';')[0];
  };
  assert.equal([2, 3, 50].map(landing), ['to worker-2', 'to worker-2 or worker-3', 'to one of 49 nodes']);
});

test('the pod table is limited in width and height, and counts the pods that it omits', () => {
  const many = Array.from({ length: 40 }, (_, i) => single(`app-${i}${i === 0 ? '-long'.repeat(11) : ''}`));
  const lines = paint(podLines(stepsOf(many, [drain()])[0]!, 72, 5), false)
    .trimEnd()
    .split('\n');
  assert.ok(lines.length < 14 && lines.every(({ length }) => length <= 72), lines.join('\n'));
  assert.match(lines.join(' ').replace(/\s+/g, ' '), 'and 35 more pods, 35 of them blocked, lost or without a Ready replica');
});

test('a pod that is still starting when its node reboots is Ready again afterwards', () => {
  const tolerant = single('controller', { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' }, tolerations: [{ operator: 'Exists' }] });
  const steps = [
    { ...drain(), duration: '1s' },
    { id: 'reboot', action: 'reboot', node: 'worker-1', mode: 'graceful', duration: '3m' },
  ];
  const [drained, rebooted] = stepsOf([{ ...tolerant, minStartSeconds: 120 }], steps).map(({ pods }) => pods[0]);
  assert.equal([drained.isLastReady, rebooted.outcome], [true, 'restarted']);
  assert.ok(rebooted.readyAt! > 180_000);
  assert.is(drained.readyAt, rebooted.readyAt);
});

test('a StatefulSet does not replace a pod on an unreachable node', () => {
  const workers = [{ name: 'worker-1', ready: false, kubeletReports: false }, { name: 'worker-2' }];
  const { inventory, plan } = pairOf({ workers, spec: { workloads: [single('db', { kind: 'StatefulSet' })] }, steps: [drain()] });
  const [{ pods }] = podsOfSteps(inventory, plan);
  assert.equal([pods[0].outcome, pods[0].blockedBy], ['stays', 'its unreachable kubelet']);
});

test.run();
