import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readPair } from '../../../properties/generate.js';
import { madeBy, nodes, simulateOnDump, pod } from '../dumps.js';
import { impactsOfKind, simulateSmall, type Small, web, WEB_SERVICE } from '../small.js';

const test = suite('lifecycle: NotReady nodes');
const crash = (count: number) => ({
  action: 'reboot',
  nodes: Array.from({ length: count }, (_, i) => `a-${i + 1}`),
  mode: 'abrupt',
  duration: '120m',
});
const service = (operation: string, component: string, names: string[], wait = '0s') => ({
  action: 'restart',
  component,
  operation,
  nodes: names,
  duration: '1s',
  wait,
});

/** One pod on a-1, and a healthy zone b. */
const inZones = (zoneA: Record<string, unknown>[], steps: Small['steps'], workload = {}) =>
  simulateSmall({
    workers: [...zoneA.map((group) => ({ name: 'a', zone: 'a', ...group })), { name: 'b', zone: 'b', count: 100 }],
    spec: { workloads: [web(workload, ['a-1'])], services: [WEB_SERVICE] },
    steps,
  });
const worstMinutes = (...args: Parameters<typeof inZones>) => Math.floor(inZones(...args).written!['service-unreachable']! / 60_000);
const evicts = (...args: Parameters<typeof inZones>) => impactsOfKind(inZones(...args), 'pod-eviction').length > 0;

test('evictions stop in a small, partly disrupted zone, but not in one that is fully down', () => {
  assert.equal(
    [2, 3, 4, 5].map((down) => evicts([{ count: 5 }], [crash(down)])),
    [true, false, false, true],
  );
  assert.is(worstMinutes([{ count: 5 }], [crash(4)]), 120);
  assert.not(evicts([{ count: 5 }], [service('stop', 'kubelet', crash(4).nodes, '20m')]));
});

test('a large, partly disrupted zone taints one node every 100 seconds', () => {
  assert.is(worstMinutes([{ count: 63 }], [crash(40)]), 71);
});

test("nodes that are already NotReady count towards their zone's disruption state, unless labelled exclude-disruption", () => {
  const broken = { name: 'broken', count: 2, ready: false };
  assert.not(evicts([{ count: 3 }, broken], [crash(1)]));
  assert.ok(evicts([{ count: 3 }, { ...broken, labels: { 'node.kubernetes.io/exclude-disruption': '' } }], [crash(1)]));
});

test("only the first toleration that matches the node's taint counts", () => {
  const tolerate = (name: string, tolerationSeconds?: number) => ({
    key: `node.kubernetes.io/${name}`,
    operator: 'Exists',
    tolerationSeconds,
  });
  const evicted = (...tolerations: unknown[]) =>
    [crash(1), service('stop', 'containerd', ['a-1'], '20m')].map((step) => evicts([{ count: 5 }], [step], { tolerations }));
  assert.equal(evicted(tolerate('unreachable'), tolerate('not-ready', 30)), [false, true]);
  assert.equal(evicted(tolerate('not-ready')), [true, false]);
  assert.equal(evicted({ operator: 'Exists' }, tolerate('unreachable', 30)), [false, false]);
});

for (const component of ['kubelet', 'k3s', 'containerd'])
  test(`${component} works again on each node where it is started`, () => {
    const stop = service('stop', component, ['a-1', 'a-2'], '1m');
    const timeline = inZones([{ count: 5 }], [stop, service('start', component, ['a-1'], '20m'), service('start', component, ['a-2'])]);
    assert.equal(
      impactsOfKind(timeline, 'service-unreachable').map(({ to }) => to),
      [62_000],
    );
    assert.equal(impactsOfKind(timeline, 'pod-eviction'), []);
    assert.is(impactsOfKind(timeline, 'node-not-ready').at(-1)?.to, 1_263_000);
  });

for (const [stopped, upgraded] of [
  ['k3s', 'k3s'],
  ['kubelet', 'kubernetes'],
] as const)
  test(`an upgrade of ${upgraded} starts the ${stopped} that was stopped for it`, () => {
    const steps = [
      service('stop', stopped, ['cp-1'], '45s'),
      { action: 'upgrade', component: upgraded, node: 'cp-1', to: 'v1.30.5', duration: '30s' },
    ];
    assert.equal(
      impactsOfKind(simulateSmall({ steps }), 'node-not-ready').map(({ to }) => to),
      [76_000],
    );
  });

test('a loop starts the kubelet of one worker before it stops the next', () => {
  const kubelet = { action: 'restart', component: 'kubelet', duration: '5s' };
  const steps = [
    { ...kubelet, operation: 'stop' },
    { ...kubelet, operation: 'start', wait: '60s' },
  ];
  const timeline = simulateSmall({ workers: [{ name: 'a', count: 4 }], steps: [{ each: { role: 'worker', batch: 1 }, steps }] });
  assert.equal(impactsOfKind(timeline, 'node-not-ready'), []);
});

test('starting one kubelet does not start the others', () => {
  const steps = [{ action: 'restart', component: 'kubelet', operation: 'stop' }, service('start', 'kubelet', ['worker-1'])];
  assert.ok(impactsOfKind(simulateSmall({ steps }), 'node-not-ready').some(({ to }) => to === null));
});

test('a NotReady control plane serves if its kubelet reports the API server as Ready', () => {
  const isDown = (nodeStatus: string, podStatus: string) => {
    const ready = (status: string) => ({ conditions: [{ type: 'Ready', status }] });
    const node = {
      ...nodes(['cp'])[0],
      metadata: { name: 'cp', labels: { 'node-role.kubernetes.io/control-plane': '' } },
      status: ready(nodeStatus),
    };
    const metadata = { name: 'kube-apiserver-cp', namespace: 'kube-system', ...madeBy('Node', 'cp') };
    const apiserver = { ...pod('', 'cp', {}, {}), metadata, status: ready(podStatus) };
    const { initialOutages = [] } = simulateOnDump([node, apiserver, ...nodes(['w'])], [{ action: 'cordon', node: 'w' }]);
    return initialOutages.some(({ kind }) => kind === 'api-unavailable');
  };
  assert.equal([isDown('False', 'True'), isDown('False', 'False'), isDown('Unknown', 'True')], [false, true, true]);
});

test('shutdownGracePeriodByPodPriority enables graceful node shutdown', () => {
  const configuration = {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    shutdownGracePeriod: '0s',
    shutdownGracePeriodByPodPriority: [0, 1000].map((priority) => ({ priority, shutdownGracePeriodSeconds: 30 })),
  };
  const plan = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps: [crash(1)] } };
  const { inventory } = readPair({ apiVersion: 'v1', kind: 'List', items: [...nodes(['a-1']), configuration] }, plan);
  assert.is(inventory.nodes[0]!.kubelet?.shutdownGracePeriod, '60s');
});

test.run();
