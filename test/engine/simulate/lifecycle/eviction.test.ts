import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { sleepSeconds } from '../../../../src/input/read/kubectl/pre-stop.js';
import { budget, madeBy, nodes, simulateOnDump, pod } from '../dumps.js';
import { impactsOfKind, simulateSmall, web } from '../small.js';

const test = suite('lifecycle: evictions and drains');
const drain = (flags = {}) => ({ action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true, ...flags } });
const kubelet = (operation: string, node: string) => ({ action: 'restart', component: 'kubelet', operation, node, duration: '1s' });
const NODES = nodes(['worker-1', 'worker-2']);
const db = (spec = {}) => pod('db-0', 'worker-1', { app: 'db' }, madeBy('StatefulSet'), spec);

test('maxUnavailable 28% of 25 pods is exactly 7', () => {
  const blocked = (notReady: number) => {
    const pods = Array.from({ length: 25 }, (_, i) => ({
      name: `web-${i}`,
      node: i === 24 ? 'worker-1' : 'worker-2',
      ready: i >= notReady,
    }));
    const workloads = [web({ replicas: 25, pods, budget: { maxUnavailable: '28%' } })];
    return impactsOfKind(simulateSmall({ spec: { workloads }, steps: [drain()] }), 'drain-blocked').length;
  };
  assert.equal([blocked(6), blocked(7)], [0, 1]);
});

test('a PodDisruptionBudget without minAvailable or maxUnavailable blocks the drain', () => {
  const [blocked] = impactsOfKind(simulateOnDump([...NODES, db(), budget('db', { app: 'db' }, {})], [drain()]), 'drain-blocked');
  assert.is(blocked?.to, null);
  assert.match(blocked!.cause.at(-1)!.event, 'neither minAvailable nor maxUnavailable');
});

test('two budgets over one pod make its eviction fail if it is running, but not if it is Pending', () => {
  const budgets = ['a', 'b'].map((name) => budget(name, { app: 'db' }, { minAvailable: 0 }));
  const pending = { ...db(), status: { phase: 'Pending', conditions: [{ type: 'Ready', status: 'False' }] } };
  assert.equal(
    [db(), pending].map((one) => impactsOfKind(simulateOnDump([...NODES, one, ...budgets], [drain()]), 'drain-failed').length),
    [1, 0],
  );
});

test('a running pod on a NotReady node is not healthy for its budget', () => {
  const steps = [{ ...kubelet('stop', 'worker-2'), wait: '1m' }, drain({ timeout: '1m' })];
  assert.is(
    impactsOfKind(simulateSmall({ spec: { workloads: [web({ budget: { minAvailable: 1 } })] }, steps }), 'drain-blocked').length,
    1,
  );
});

test('a drain cannot finish while the kubelet is stopped', () => {
  const steps = [kubelet('stop', 'worker-1'), drain({ timeout: '2m' })];
  const [failed] = impactsOfKind(simulateSmall({ spec: { workloads: [web()] }, steps }), 'drain-failed');
  assert.equal([failed?.from, failed?.target], [121_000, 'shop/web']);
});

test('--delete-local-data fails from kubectl 1.31, and the mitigation renames it', () => {
  const on = (minor: number) => simulateSmall({ version: `v1.${minor}.0`, steps: [drain({ deleteLocalData: true })] });
  assert.equal(
    [29, 30, 31, 32].map((minor) => impactsOfKind(on(minor), 'drain-failed')[0]?.certainty),
    [undefined, 'possible', 'likely', 'certain'],
  );
  assert.ok(on(32).counterfactuals.some(({ change }) => change.includes('--delete-emptydir-data')));
});

test('DaemonSet pods outside --pod-selector need no flag', () => {
  const spec = { workloads: [web({ kind: 'DaemonSet' })] };
  const failed = (podSelector: string) =>
    impactsOfKind(simulateSmall({ spec, steps: [drain({ ignoreDaemonsets: false, podSelector })] }), 'drain-failed').length;
  assert.equal([failed('app=web'), failed('app=db')], [1, 0]);
});

test("a plan's duration ranges from the preStop sleep to the grace period", () => {
  const seconds = (preStop: unknown, flags = {}) => {
    const slow = db({ terminationGracePeriodSeconds: 3600, containers: [{ name: 'main', lifecycle: { preStop } }] });
    const { least, likely, most } = simulateOnDump([...NODES, slow], [{ ...drain(flags), duration: '1s' }]).duration;
    return [least, likely, most].map((time) => time / 1000);
  };
  assert.equal(seconds(undefined), [1, 2, 3600]);
  assert.equal(seconds({ sleep: { seconds: 600 } }), [601, 602, 3600]);
  assert.equal(seconds({ exec: { command: ['/bin/sh', '-c', 'sleep 10m && stop'] } }), [601, 602, 3600]);
  assert.equal(seconds({ sleep: { seconds: 600 } }, { gracePeriod: 20 }), [20, 20, 20]);
});

test('a conditional or background sleep in a preStop hook adds no minimum duration', () => {
  for (const script of ['while busy; do sleep 5; done', 'sleep 5 & stop', 'sleep $DELAY']) assert.is(sleepSeconds(['sh', '-c', script]), 0);
});

test('a grace period that is not simulated in full is listed as an assumption', () => {
  const { assumptions } = simulateSmall({ spec: { workloads: [web({ terminationGracePeriodSeconds: 604_800 })] }, steps: [drain()] });
  assert.ok(assumptions.some(({ fact }) => fact === 'how long pods of shop/web take to terminate'));
});

test.run();
