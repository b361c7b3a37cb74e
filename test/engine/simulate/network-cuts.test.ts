/** The action `disconnect`, mostly beside a reboot of the same length. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { podsOfSteps } from '../../../src/engine/simulate/pods/step-pods.js';
import type { ImpactKind } from '../../../src/model/impacts/kinds.js';
import { impactsOfKind, pairOf, simulateSmall, type Small, web, WEB_SERVICE } from './small.js';
import { span } from './timeline.js';
import { long } from '../../long.js';

const test = suite('network cuts');
const cut = (nodes: unknown, duration: string, more = {}) => ({ action: 'disconnect', nodes, duration, ...more });
const reboot = (nodes: unknown, duration: string) => ({ action: 'reboot', mode: 'abrupt', nodes, duration });
const single = (more = {}) => ({ workloads: [web(more, ['worker-1'])], services: [WEB_SERVICE] });
const impacts = (kind: ImpactKind, small: Small) => impactsOfKind(simulateSmall(small), kind);
const spans = (kind: ImpactKind, small: Small) => impacts(kind, small).map(span);
const gaps = (small: Small) => simulateSmall(small).steps.flatMap((step) => step.gaps ?? []).length;
const ETCD = { etcd: { topology: 'stacked' } };
const OLD = { version: 'v1.18.6', balancer: { serviceDownAction: 'none' } };

test('a pod answers as soon as a short cut ends, and after a longer one when its kubelet reports it', () => {
  const outage = (duration: string) => spans('service-unreachable', { spec: single(), steps: [cut('worker-1', duration)] });
  assert.equal(outage('10s'), [[0, 10]]);
  assert.equal(outage('2m'), [[0, 145]]);
});

test('a cut of nearly the grace period may make a node NotReady, and one of nearly the toleration may evict', () => {
  const certainties = (kind: ImpactKind, durations: string[]) =>
    durations.map((duration) => impacts(kind, { spec: single(), steps: [cut('worker-1', duration)] })[0]?.certainty);
  assert.equal(certainties('node-not-ready', ['10s', '30s', '40s', '1m']), [undefined, 'possible', 'likely', 'certain']);
  assert.equal(certainties('pod-eviction', ['4m', '330s', '6m']), [undefined, 'possible', 'certain']);
});

test('a Deployment replaces an evicted pod during the cut, a StatefulSet after it, and nothing replaces a bare pod', () => {
  const end = (kind: string) => spans('service-unreachable', { spec: single({ kind }), steps: [cut('worker-1', '10m')] }).at(-1)![1];
  assert.is(end('Deployment'), 360);
  assert.ok(end('StatefulSet')! > 625);
  assert.is(end('Pod'), null);
});

test('a store keeps the data in its memory unless its pod is evicted', () => {
  const losses = (step) => impacts('irreversible-loss', { spec: single({ images: ['redis:7'], volumes: [] }), steps: [step] }).length;
  assert.equal([cut('worker-1', '2m'), reboot('worker-1', '2m'), cut('worker-1', '10m')].map(losses), [0, 1, 1]);
  const { inventory, plan } = pairOf({ spec: single(), steps: [cut('worker-1', '2m')] });
  assert.is(podsOfSteps(inventory, plan)[0].pods[0].outcome, 'reconnected');
});

test('the cut of a drained node has no impact', () => {
  const steps = [{ action: 'drain', node: 'worker-1', gate: 'pods-ready' }, cut('worker-1', '10m')];
  assert.equal(
    simulateSmall({ spec: { workloads: [web()], services: [WEB_SERVICE] }, steps }).impacts.filter(({ covered }) => !covered),
    [],
  );
});

test('a drained control-plane node is not reported while its API server recovers', () => {
  const steps = [{ action: 'drain', node: 'cp-1' }, cut('cp-1', '8m'), { action: 'uncordon', node: 'cp-1' }];
  assert.equal(spans('node-not-ready', { version: 'v1.34.3', spec: ETCD, steps }), []);
});

test('labels select a rack, and the wait between batches is no part of a cut', () => {
  const workers = ['a', 'b'].map((rack) => ({ name: rack, count: 20, labels: { rack } }));
  const counts = (step) => impacts('node-not-ready', { workers, steps: [step] }).map(({ nodes }) => nodes);
  assert.equal(counts(cut({ labels: { rack: 'a' } }, '2m')), [20]);
  assert.equal(counts(cut({ labels: { rack: 'a' } }, '10s', { batch: 2, wait: '10m' })), []);
});

long(test)('etcd loses its quorum with two of three members, and then nothing is evicted', () => {
  assert.equal(spans('etcd-no-quorum', { spec: ETCD, steps: [cut('cp-1', '1m')] }), []);
  assert.equal(spans('etcd-no-quorum', { spec: ETCD, steps: [cut(['cp-1', 'cp-2'], '1m')] }), [[0, 60]]);
  const all = { spec: { ...ETCD, ...single() }, steps: [cut(['cp-1', 'cp-2', 'worker-1'], '10m')] };
  assert.equal(spans('pod-eviction', all), []);
  assert.equal(spans('service-unreachable', all), [[0, 600]]);
});

long(test)('after a long loss of etcd, the API servers return only after their back-off', () => {
  const last = (duration: string) =>
    impacts('api-unavailable', { spec: ETCD, steps: [cut(['cp-1', 'cp-2'], duration)] }).findLast(
      ({ fraction, certainty }) => fraction === 1 && certainty !== 'possible',
    )!;
  assert.is(last('1m').to, 60_000);
  assert.ok(last('6m').to! >= 385_000 && last('6m').worst.to! >= 660_000);
});

test('the watch of an old kube-proxy resumes after a short cut, and stays dead after a long one', () => {
  const end = (duration: string) => Math.round(spans('service-routing-stale', { ...OLD, steps: [cut('cp-1', duration)] }).at(-1)![1]!);
  assert.equal([end('10s'), end('5m')], [13, 1800]);
});

test('a cut does not restart kube-proxy, and starts no host', () => {
  const steps = [reboot('cp-1', '3m')];
  const stale = (more) => impacts('service-routing-stale', { ...OLD, steps: [...steps, ...more] }).map(({ nodes, to }) => [nodes, to]);
  assert.equal(stale([cut('worker', '10s')]), stale([]));
  const off = [{ action: 'shutdown', nodes: ['cp-1', 'cp-2'], mode: 'abrupt' }, cut('cp-1', '1m')];
  assert.equal(spans('etcd-no-quorum', { spec: ETCD, steps: off }), [[0, null]]);
});

test('an old kubelet may stay NotReady after its own link was down', () => {
  const isEndless = (version: string, duration: string) =>
    impacts('node-not-ready', { version, steps: [cut('worker-1', duration)] }).some(({ to }) => to === null);
  assert.equal([isEndless('v1.18.6', '1m'), isEndless('v1.18.6', '10s'), isEndless('v1.30.4', '1m')], [true, false, false]);
});

long(test)('a cut that overlaps another stop on its host is a gap', () => {
  const beside = (node: string) => gaps({ steps: [{ parallel: [cut('cp-1', '1m'), reboot(node, '3m')] }] });
  assert.equal([beside('cp-1'), beside('worker-1')], [1, 0]);
  const stop = { action: 'run', node: 'cp-1', command: 'systemctl stop kubelet' };
  assert.equal(
    ['cp-1', 'cp-2'].map((node) => gaps({ steps: [stop, cut(node, '1m')] })),
    [1, 0],
  );
});

test('a long cut of the only control-plane node is a gap', () => {
  const spec = { nodes: [{ name: 'cp-1', roles: ['control-plane'] }, { name: 'worker-1' }], loadBalancers: [] };
  assert.equal(
    ['10s', '1m'].map((duration) => gaps({ spec, steps: [cut('cp-1', duration)] })),
    [0, 1],
  );
});

test('a cut needs a duration', () => {
  assert.throws(() => pairOf({ steps: [{ action: 'disconnect', node: 'cp-1' }] }), /duration/);
});

test.run();
