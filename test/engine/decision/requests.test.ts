/** Which requests fail while pods are replaced. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Item } from '../../maintenance/gate/cluster.js';
import { drainable, drainCommand, filesOf, json, run } from './cluster.js';
import { served } from './serving.js';
import { long } from '../../long.js';

const test = suite('decision: requests');

const rowOf = (items: Item[], ...args: string[]) => drainable(filesOf([items]), 'worker-1', ...args);
const messages = (items: Item[]) => rowOf(items).harms.map(({ message }: Item) => message);
const BUDGET = { budget: { maxUnavailable: 1 } };

test('a preStop sleep that covers the start keeps the only replica reachable, with a note', () => {
  const { result, harms, drain } = rowOf(served([1], { sleep: 15 }));
  assert.is(result, 'safe');
  assert.match(harms[0].message, 'relies on its terminating pod, so requests fail if the replacement takes over 15s to start');
  assert.is(drain.pods[0].servesFor, 15);
});

long(test)('waves names a replica that relies on its terminating pod, and --prepare surges it', () => {
  const waves = (...args: string[]) => run(filesOf([served([1], { sleep: 15 })]), 'waves', 'worker-1', 'cluster.json', ...args).stdout;
  assert.match(waves(), 'Note: shop/web relies on its terminating pod');
  assert.match(waves('--prepare'), 'The steps before each drain avoid the disruption of shop/web');
  assert.not.match(waves('--prepare'), 'relies on');
});

test('a shorter sleep only delays the gap', () => {
  const [harm] = rowOf(served([1], { sleep: 5, start: 20 })).harms;
  assert.equal([harm.result, harm.seconds], ['downtime', 15]);
});

test('a sleep without a margin for the endpoint update may leave a gap', () => {
  const { result, possible } = rowOf(served([1], { sleep: 10, start: 10 }));
  assert.equal([result, possible], ['downtime', true]);
});

long(test)('an estimated start is no evidence that a sleep is long enough, also for the likely scenario of waves', () => {
  const items = served([1], { sleep: 30 });
  items[1].status.containerStatuses[0].restartCount = 1;
  assert.is(rowOf(items).result, 'downtime');
  assert.is(json(filesOf([items]), 'waves', 'worker-1', 'cluster.json').waves[0].result, 'downtime');
});

test('the grace period cuts a sleep short', () => {
  assert.is(rowOf(served([1], { sleep: 60, start: 20, spec: { terminationGracePeriodSeconds: 10 } })).harms[0].seconds, 10);
});

long(test)('the gap of a StatefulSet begins when its sleep ends', () => {
  const seconds = (sleep: number) => rowOf(served([1], { kind: 'StatefulSet', sleep, start: 10 })).harms[0].seconds;
  assert.is(seconds(20), seconds(5));
});

const INGRESS = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'Ingress',
  metadata: { name: 'web', namespace: 'shop' },
  spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
};
const SLEEPER = { name: 'logs', image: 'logs:1', lifecycle: { preStop: { sleep: { seconds: 15 } } } };
for (const [why, items] of Object.entries({
  'an Ingress routes to it': [...served([1], { sleep: 15 }), INGRESS],
  'its Service is headless': served([1], { sleep: 15, exposed: { clusterIP: 'None' } }),
  'its Service has a load balancer': served([1], { sleep: 15, exposed: { type: 'LoadBalancer' } }),
  'its replacement has no probe': served([1], { sleep: 15, probe: false }),
  'only a sidecar sleeps': served([1], { sidecar: SLEEPER }),
}))
  test(`a terminating pod does not bridge the gap if ${why}`, () => assert.is(rowOf(items).result, 'downtime'));

test('kube-proxy before 1.26 does not use terminating pods', () => {
  const files = filesOf([served([1], { sleep: 15 })]);
  assert.is(drainable({ 'cluster.json': files['cluster.json'].replaceAll('v1.34.0', 'v1.25.0') }, 'worker-1').result, 'downtime');
});

test('without a probe, some requests may fail although another replica serves', () => {
  const { result, harms } = rowOf(served([1, 2], { ...BUDGET, probe: false }));
  assert.is(result, 'safe');
  assert.equal([harms[0].kind, harms[0].target], ['failed-requests', 'shop/web']);
  assert.match(harms[0].message, 'readinessProbe');
});

test('the probe of a sidecar does not show that the server listens', () => {
  const sidecar = { name: 'proxy', image: 'proxy:1', readinessProbe: { httpGet: { port: 15021 } } };
  assert.match(messages(served([1, 2], { probe: false, sidecar }))[0], 'readinessProbe');
  assert.equal(messages(served([1, 2], { sidecar: { name: 'logs', image: 'logs:1' } })), []);
});

long(test)('the probe of the main container counts if the port of a sidecar follows its own in the Service', () => {
  const sidecar = { name: 'reloader', image: 'reloader:1', ports: [{ containerPort: 8099 }] };
  const withPortAt = (index) =>
    served([1, 2], { sidecar }).map((item) =>
      item.kind === 'Service'
        ? { ...item, spec: { ...item.spec, ports: item.spec.ports.toSpliced(index, 0, { name: 'reload', port: 8099 }) } }
        : item,
    );
  assert.equal(messages(withPortAt(1)), []);
  assert.match(messages(withPortAt(0))[0], 'readinessProbe');
});

test('a budget protects two replicas on one node only if they have a probe', () => {
  assert.is(rowOf(served([1, 1], BUDGET)).result, 'safe');
  const { result, possible } = rowOf(served([1, 1], { ...BUDGET, probe: false }));
  assert.equal([result, possible], ['downtime', true]);
});

test('without a probe, the length of a gap is unknown, and a short toleration does not accept it', () => {
  const items = served([1], { probe: false });
  const [harm] = rowOf(items).harms;
  assert.equal(
    [harm.atLeast, harm.message],
    [true, 'shop/web may be unreachable for at least 3s, until a new pod listens, and no readinessProbe shows when'],
  );
  assert.is(rowOf(items, '--tolerate', '30s').status, 1);
  assert.is(rowOf(items, '--tolerate', harm.tolerate).status, 0);
});

long(test)('lint reports two drains in a row if only Ready separates them', () => {
  const rulesOf = (items: Item[]) =>
    json(filesOf([items]), 'lint', 'cluster.json', '--run', drainCommand('worker-1'), '--run', drainCommand('worker-2'))
      .findings.map(({ rule }: Item) => rule)
      .filter((rule: string) => rule === 'outage/service-unreachable');
  assert.equal(rulesOf(served([1, 2], BUDGET)), []);
  assert.equal(rulesOf(served([1, 2], { ...BUDGET, probe: false })), ['outage/service-unreachable']);
});

long(test)('waves pauses for pods without a probe, and does not rely on their budget', () => {
  const planOf = (items: Item[]) =>
    run(filesOf([items]), 'waves', 'cluster.json', '--run', 'true', '--max-wave', '4', '--emit', 'plan').stdout;
  assert.not.match(planOf(served([1, 2], BUDGET)), /action: gate.*wait: 1m/);
  const unprobed = served([1, 2], { ...BUDGET, probe: false });
  assert.match(planOf(unprobed), /action: gate.*wait: 1m/);
  const { result, waves } = json(filesOf([unprobed]), 'waves', 'cluster.json', '--run', 'true', '--max-wave', '4');
  assert.is(result, 'safe');
  assert.ok(waves.slice(1).every(({ nodes, drainedInTurnFor }: Item) => nodes.length === 1 || drainedInTurnFor.includes('shop/web')));
});

for (const exposed of [{ internalTrafficPolicy: 'Local' }, { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }]) {
  const policy = Object.keys(exposed).at(-1)!;
  test(`${policy}: Local loses requests of its own`, () => {
    const { result, harms } = rowOf(served([1, 2], { ...BUDGET, exposed }));
    assert.is(result, 'safe');
    assert.ok(harms.some(({ kind, message }: Item) => kind === 'failed-requests' && message.endsWith(`(${policy}: Local)`)));
  });
}

test('missing preStop sleeps are one note for the cluster, about the workloads that the drain evicts', () => {
  const apps = [served([1, 2]), served([1, 3], {}, 'shop/api'), served([1, 2], { sleep: 5 }, 'shop/cart'), served([2, 3], {}, 'shop/far')];
  const { status, notes, nodes } = json(filesOf(apps), 'drainable', 'worker-1', 'cluster.json');
  assert.equal([status, nodes[0].harms], [0, []]);
  assert.equal(notes, [{ kind: 'no-prestop-sleep', workloads: ['shop/api', 'shop/web'] }]);
});

test.run();
