/** Kubelets that are stopped while their nodes stay up. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { ImpactKind } from '../../../src/model/impacts/kinds.js';
import { impactsOfKind, simulateSmall, type Small, web, WEB_SERVICE } from './small.js';

const test = suite('kubelets that are stopped');
const stop = (nodes: readonly string[], duration: string, more: Record<string, unknown> = {}) => ({
  id: 'patch',
  action: 'run',
  command: './patch.sh',
  mode: 'graceful',
  affects: { components: ['kubelet'] },
  nodes,
  duration,
  ...more,
});
const workers = (count: number) => Array.from({ length: count }, (_, index) => ({ name: `worker-${index + 1}` }));
const shop = (on: readonly string[], more: Record<string, unknown> = {}) => ({
  workloads: [web(more, on)],
  services: [WEB_SERVICE],
});
/** From and to in seconds, and how many nodes. */
const impactSpans = (small: Small, kind: ImpactKind) =>
  impactsOfKind(simulateSmall(small), kind).map(({ from, to, nodes }) => [from / 1000, to === null ? null : to / 1000, nodes]);

test('the node of a stopped kubelet goes NotReady after the grace period, and not before', () => {
  const one = (duration: string) => impactSpans({ workers: workers(6), steps: [stop(['worker-1'], duration)] }, 'node-not-ready');
  assert.equal(one('30s'), []);
  assert.equal(one('3m'), [[45, 180, 1]]);
  const group = { workers: [{ name: 'worker', count: 6 }], steps: [stop(['worker-1', 'worker-2'], '3m')] };
  assert.equal(impactSpans(group, 'node-not-ready'), [[45, 180, 2]], 'nodes without a name of their own too');
});

test('before 1.35, restarted kubelets report their pods as not Ready until the next probe', () => {
  const restart = { id: 'config', action: 'restart', component: 'kubelet', duration: '10s' };
  const away = (
    on: readonly string[],
    more: Record<string, unknown>,
    version = 'v1.31.6',
    workers: Record<string, unknown>[] = [{ name: 'worker', count: 6 }],
  ) =>
    impactsOfKind(simulateSmall({ version, workers, spec: shop(on), steps: [{ ...restart, ...more }] }), 'service-unreachable').map(
      ({ from, to, worst, covered }) => [from / 1000, to! / 1000, worst.to! / 1000, covered === true],
    );
  const two = ['worker-1', 'worker-2'];
  assert.equal(away(two, { role: 'worker' }), [[10, 15, 20, false]]);
  assert.equal(away(two, { nodes: ['worker-1'] }), [], 'the other pod serves');
  assert.equal(away(two, { role: 'worker', batch: 1 }), []);
  assert.equal(away(two, {}), [], 'nobody starts all there are at the same moment');
  assert.equal(away(['worker-1'], { nodes: ['worker-1'] }), [[10, 15, 15, true]], 'a pod alone is away for a moment in any plan');
  assert.equal(away(two, { role: 'worker' }, 'v1.35.2'), []);
  assert.equal(away(two, { role: 'worker', action: 'upgrade', to: 'v1.35.2' }, 'v1.34.2'), [], 'the new one remembers');
  // kube-proxy 1.30.4 keeps conntrack entries for deleted pods (kubernetes#127780), but these pods still run.
  const dns = { provider: 'coredns', pods: two.map((node, index) => ({ name: `dns-${index}`, node, ip: `10.0.0.${index + 1}` })) };
  const lookups = impactsOfKind(
    simulateSmall({ version: 'v1.30.4', spec: { dns }, steps: [{ ...restart, role: 'worker' }] }),
    'dns-resolution',
  );
  assert.equal(
    lookups.map(({ pinned }) => pinned),
    [false],
  );
  const legacy = { kubelet: { featureGates: { ChangeContainerStatusOnKubeletRestart: true } } };
  assert.is(away(two, { role: 'worker' }, 'v1.35.2', [{ name: 'worker', count: 6, ...legacy }]).length, 1);
});

test('pods keep running, leave their Service when the node is NotReady, and are replaced when their toleration expires', () => {
  const small = { workers: workers(6), spec: shop(['worker-1']), steps: [stop(['worker-1'], '20m')] };
  const [out, ...more] = impactSpans(small, 'service-unreachable');
  assert.is(out![0], 45, 'no Service fails at once');
  assert.ok(out![1]! > 345 && out![1]! < 420, 'the replacement serves long before the kubelet is back');
  assert.equal(more, []);
  assert.equal(impactSpans(small, 'pod-eviction'), [[345, 1200, 1]]);
  const two = { ...small, spec: shop(['worker-1', 'worker-2']) };
  assert.equal(impactSpans(two, 'service-unreachable'), [], 'the other pod serves');
});

test('with most workers NotReady no pod is evicted, and Services have no endpoints until the kubelets are back', () => {
  const all = workers(6).map(({ name }) => name);
  const small = { workers: workers(6), spec: shop(['worker-1', 'worker-2']), steps: [stop(all, '20m')] };
  assert.equal(impactSpans(small, 'node-not-ready'), [[45, 1200, 6]]);
  assert.equal(
    impactSpans(small, 'service-unreachable').map(([from, to]) => [from, to]),
    [[45, 1200]],
  );
  assert.equal(impactSpans(small, 'pod-eviction'), []);
});

test('a kubelet that one step stops is down until another step starts it or its host', () => {
  const service = (verb: string) => ({
    id: verb,
    action: 'run',
    command: `systemctl ${verb} kubelet`,
    nodes: ['worker-1', 'worker-2'],
    duration: '10s',
  });
  const wait = { id: 'work', action: 'wait', duration: '8m' };
  const small = { workers: workers(6), spec: shop(['worker-1', 'worker-2']) };
  const away = (steps: readonly Record<string, unknown>[], kind: ImpactKind) => impactSpans({ ...small, steps }, kind);
  assert.equal(away([service('stop'), wait, service('start')], 'node-not-ready'), [[45, 500, 2]]);
  assert.is(away([service('stop'), wait, service('start')], 'service-unreachable')[0]![0], 45, 'its pods leave their Service');
  assert.equal(away([service('stop'), wait], 'node-not-ready'), [[45, null, 2]]);
  const reboot = { id: 'reboot', action: 'reboot', nodes: ['worker-1', 'worker-2'], mode: 'graceful', duration: '3m' };
  assert.equal(away([service('stop'), reboot, wait], 'node-not-ready'), []);
});

test('a StatefulSet waits for the kubelet to confirm that the old pod has terminated', () => {
  const small = { workers: workers(6), spec: shop(['worker-1'], { kind: 'StatefulSet' }), steps: [stop(['worker-1'], '20m')] };
  const outages = impactSpans(small, 'service-unreachable');
  assert.is(outages[0]![0], 45);
  assert.ok(outages.at(-1)![1]! > 1200);
});

test('a restart has no impact, unless its declared duration is unusually long', () => {
  const restart = (duration: string) =>
    impactSpans(
      { workers: workers(6), steps: [{ id: 'again', action: 'restart', component: 'kubelet', nodes: ['worker-1'], duration }] },
      'node-not-ready',
    );
  assert.equal(restart('1m'), []);
  assert.equal(restart('10m'), [[45, 600, 1]]);
  const steps = [{ id: 'again', action: 'restart', component: 'kubelet', nodes: ['worker-1'], duration: '10m' }];
  assert.is(impactSpans({ workers: workers(6), spec: shop(['worker-1']), steps }, 'service-unreachable')[0]?.[0], 45, 'with its pods');
});

test('a restart on several nodes is likely to be rolling, but may keep all of them down', () => {
  const steps = [{ id: 'again', action: 'restart', component: 'kubelet', nodes: ['worker-1', 'worker-2'], duration: '10m' }];
  const certainties = (more: Record<string, unknown>) =>
    impactsOfKind(simulateSmall({ workers: workers(6), steps: [{ ...steps[0]!, ...more }] }), 'node-not-ready').map(
      ({ certainty }) => certainty,
    );
  assert.equal(certainties({}), ['possible']);
  assert.equal(certainties({ batch: 2 }), ['certain']);
});

test('without its container runtime, a node keeps its containers and reports NotReady after half a minute', () => {
  const own = (component: string, duration: string) => {
    const steps = [{ id: 'cri', action: 'restart', component, node: 'worker-1', duration }];
    return { steps, workers: workers(3), spec: shop(['worker-1', 'worker-2']) };
  };
  assert.equal(impactSpans(own('containerd', '30s'), 'node-not-ready'), []);
  assert.equal(impactSpans(own('containerd', '3m'), 'node-not-ready'), [[35, 180, 1]]);
  const [lost] = impactsOfKind(simulateSmall(own('cri-o', '10m')), 'service-unreachable');
  assert.equal([lost?.from, lost?.fraction], [undefined, undefined], 'the other pod answers');
  assert.match(
    impactsOfKind(simulateSmall(own('cri-o', '10m')), 'node-not-ready')[0]!.cause[0]!.event,
    /cri-o on a node: containers keep running, .* exec probes fail/,
  );
});

test.run();
