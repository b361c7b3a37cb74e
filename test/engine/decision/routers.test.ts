/** How routers other than kube-proxy treat terminating and new pods. Their objects are given as `collect` stores them. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { configMaps } from '../../../src/input/collect/resources.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { object, service } from '../../kubernetes/dependencies/objects.js';
import { findingsOf, workload as placed } from '../../kubernetes/dependencies/simulated.js';
import { type Item, workload } from '../../maintenance/gate/cluster.js';
import { resourceOf } from '../../maintenance/gate/compare.js';
import { drainable, filesOf, run, snapshotOf, WORKERS } from './cluster.js';
import { served } from './serving.js';
import { long } from '../../long.js';

const test = suite('decision: routers');

const collected = (item: Item): Item => trimObject(item, item.kind === 'ConfigMap' ? configMaps() : resourceOf(item)!);
const rowOf = (items: Item[], ...others: Item[]) => drainable(filesOf([items, others.map(collected)]), 'worker-1');
const sleeper = () => served([1], { sleep: 15 });
const binding = (targetType: string, name = 'web', group = 'elbv2.k8s.aws') =>
  object(`${group}/v1`, 'TargetGroupBinding', 'web', { spec: { targetType, serviceRef: { name, port: 80 } } });
const route = (apiVersion: string, kind: string) => (name: string) =>
  object(apiVersion, kind, 'web', { spec: { routes: [{ match: 'hunter2', services: [{ name, port: 80, headers: 'hunter2' }] }] } });

for (const routeTo of [
  route('projectcontour.io/v1', 'HTTPProxy'),
  route('traefik.io/v1alpha1', 'IngressRoute'),
  (name: string) => binding('ip', name),
])
  test(`a terminating pod does not bridge the gap behind the kind ${routeTo('web').kind}`, () => {
    assert.equal([rowOf(sleeper(), routeTo('web')).result, rowOf(sleeper(), routeTo('other')).result], ['downtime', 'safe']);
    assert.not.match(JSON.stringify(collected(routeTo('web'))), 'hunter2');
  });

test('routes that could not be listed may lead to any Service', () => {
  const name = 'httpproxies.projectcontour.io';
  const spec = { group: 'projectcontour.io', names: { kind: 'HTTPProxy' } };
  const items = [...sleeper(), object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', name, { spec })];
  const resultIf = (status: string) => drainable({ 'cluster.json': snapshotOf([items], { [name]: status }) }, 'worker-1').result;
  assert.equal(['forbidden', 'empty'].map(resultIf), ['downtime', 'safe']);
});

test('Cilium falls back on a terminating pod if its version and settings allow that', () => {
  const resultWith = (tag: string, settings = {}) => {
    const agent = workload('DaemonSet', 'kube-system/cilium', WORKERS, { 'k8s-app': 'cilium' }, `quay.io/cilium/cilium:${tag}`);
    const data = { 'kube-proxy-replacement': 'true', ...settings };
    return rowOf([...sleeper(), ...agent], object('v1', 'ConfigMap', 'cilium-config', { data }, { namespace: 'kube-system' })).result;
  };
  assert.equal(
    [
      resultWith('v1.18.2'),
      resultWith('v1.12.4'),
      resultWith('latest'),
      resultWith('v1.16.1', { 'enable-k8s-terminating-endpoint': 'false' }),
    ],
    ['safe', 'downtime', 'downtime', 'downtime'],
  );
});

const pair = (...workers: number[]) => served(workers, { sleep: 5, budget: { maxUnavailable: 1 } });
const labelled = (group: string) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name: 'shop', labels: { [`${group}/pod-readiness-gate-inject`]: 'enabled' } },
});
const ALB = object(
  'networking.k8s.io/v1',
  'Ingress',
  'web',
  { spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } } },
  { annotations: { 'alb.ingress.kubernetes.io/target-type': 'ip' } },
);
const NLB = object(
  'v1',
  'Service',
  'public',
  { spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }] } },
  { annotations: { 'service.beta.kubernetes.io/aws-load-balancer-nlb-target-type': 'ip' } },
);

long(test)('without a readiness gate, a budget does not protect the last healthy target', () => {
  for (const others of [[binding('ip')], [ALB], [NLB], [binding('ip', 'web', 'eks.amazonaws.com'), labelled('elbv2.k8s.aws')]]) {
    const { result, possible, harms } = rowOf(pair(1, 1), ...others);
    assert.equal([result, possible], ['downtime', true]);
    assert.match(harms[0].message, 'readiness gate');
  }
});

test('a pod is a new target after a network cut only if it has left the endpoints', () => {
  const items = [...placed('Deployment', 'web', ['w-1']), service('web'), binding('ip')];
  const isNew = (duration: string) => findingsOf(items, { action: 'disconnect', node: 'w-1', duration }).includes('readiness gate');
  assert.equal(['10s', '2m'].map(isNew), [false, true]);
});

test('the missing gate is a note while an older target serves', () => {
  const { result, harms } = rowOf(pair(1, 2), binding('ip'));
  assert.is(result, 'safe');
  assert.match(harms[0].message, 'no readiness gate');
});

test('pods that get a gate, and nodes as targets, are safe', () => {
  const gated = pair(1, 1);
  for (const { kind, spec } of gated) if (kind === 'Pod') spec.readinessGates = [{ conditionType: 'target-health.elbv2.k8s.aws/web' }];
  assert.is(rowOf(gated, binding('ip'), labelled('example.com')).result, 'downtime', 'the next pod gets no gate');
  for (const row of [
    rowOf(gated, binding('ip')),
    rowOf(pair(1, 1), ALB, labelled('elbv2.k8s.aws')),
    rowOf(pair(1, 1), ALB, binding('instance')),
  ]) {
    assert.is(row.result, 'safe');
    assert.not.match(JSON.stringify(row.harms), 'readiness gate');
  }
});

test('a rolling restart is advised only with a gate', () => {
  const adviceFor = (...others: Item[]) => run(filesOf([sleeper(), others]), 'drainable', 'worker-1', 'cluster.json').stdout;
  assert.not.match(adviceFor(binding('ip')), 'rollout restart');
  assert.match(adviceFor(binding('ip'), labelled('elbv2.k8s.aws')), 'rollout restart');
});

test.run();
