/** What `waves` forecasts for pods that move twice or already crash, and for the load balancer of a cloud. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { outlastsWaiting } from '../../src/maintenance/gate/next-step.js';
import { app, filesOf, json, run } from '../engine/decision/cluster.js';
import { unready } from './gate/cluster.js';
import { long } from '../long.js';

const test = suite('waves: the forecast');

const forecast = (files, ...args) => json(files, 'waves', 'cluster.json', '--reboot', ...args);

long(test)('a single pod may be stopped once more by each later wave', () => {
  const files = filesOf([1, 2, 3, 4].map((number) => app(`shop/solo-${number}`, [number])));
  const { waves, repeats } = forecast(files, '--max-wave', '1');
  const expected = waves.slice(0, 3).map(({ nodes }, index) => ({ target: `shop/solo-${nodes[0].at(-1)}`, times: 4 - index }));
  assert.equal(
    repeats.toSorted((a, b) => b.times - a.times),
    expected,
  );
  assert.equal(forecast(files, 'worker-1').repeats, []);
});

test('a StatefulSet that was crashing before leaves no node out', () => {
  const items = app('test/broken', [1, 2, 3], { kind: 'StatefulSet', service: false });
  for (const pod of items.slice(1)) unready(pod, 'CrashLoopBackOff');
  const { status, waves } = forecast(filesOf([items]));
  assert.equal([status, waves.flatMap(({ nodes }) => nodes).length], [0, 4]);
});

test('waiting can cure a missing replica or a budget, but not a single replica', () => {
  const workloadOf = (replicas) => ({ kind: 'Deployment', namespace: 'shop', name: 'web', replicas, pods: [{ name: 'web-0' }] });
  const outlasts = (replicas, result) =>
    outlastsWaiting({ workloads: [workloadOf(replicas)], services: [] }, { result, kind: 'no-ready-pod', target: 'shop/web' });
  assert.equal([outlasts(1, 'downtime'), outlasts(2, 'downtime'), outlasts(1, 'blocked')], [true, false, false]);
});

function inCloud(externalTrafficPolicy) {
  const items = app('shop/web', [3, 4], { budget: { maxUnavailable: 1 } });
  Object.assign(items.find(({ kind }) => kind === 'Service').spec, { type: 'LoadBalancer', externalTrafficPolicy });
  const cluster = JSON.parse(filesOf([items])['cluster.json']);
  for (const { kind, spec, metadata } of cluster.items) if (kind === 'Node') spec.providerID = `aws:///a/${metadata.name}`;
  return { 'cluster.json': JSON.stringify(cluster) };
}

test('with --prepare, a node leaves a cloud load balancer unless the Service may then have no target', () => {
  const labels = (files, ...args) =>
    run(files, 'waves', 'worker-1', 'cluster.json', '--reboot', '--emit', 'plan', ...args).stdout.match(/load-balancers(?:=premortem|-)/g);
  assert.equal(labels(inCloud('Cluster'), '--prepare'), ['load-balancers=premortem', 'load-balancers-']);
  assert.equal([labels(inCloud('Cluster')), labels(inCloud('Local'), '--prepare')], [null, null]);
  assert.match(run(inCloud('Cluster'), 'waves', 'worker-1', 'cluster.json', '--reboot').stdout, /balancer|from\s+outside/);
});

test.run();
