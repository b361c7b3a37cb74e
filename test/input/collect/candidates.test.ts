/** The words of a pod that may be addresses, which replicas share. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { candidatesOf } from '../../../src/input/collect/references.js';

const test = suite('collect: the candidates of pods');

function podOn(nodeName: string, token: string, database = 'db.shop.svc', annotations = {}) {
  const name = `kube-api-access-${token}`;
  const containers = [{ name: 'web', env: [{ name: 'DB_URL', value: `postgres://${database}:5432` }], volumeMounts: [{ name }] }];
  return { metadata: { name: `web-${token}`, annotations }, spec: { nodeName, containers, volumes: [{ name }] } };
}
const hostsOf = (pod) => candidatesOf(pod, 'Pod').map(({ host }) => host);

test('replicas on different nodes share one list', () => {
  assert.is(candidatesOf(podOn('worker-1', 'x7k2p'), 'Pod'), candidatesOf(podOn('worker-2', 'b4n8q'), 'Pod'));
});

test('a pod with another variable or annotation has its own candidates', () => {
  assert.equal(hostsOf(podOn('worker-1', 'x7k2p')), ['db.shop.svc']);
  assert.equal(hostsOf(podOn('worker-1', 'x7k2p', 'old.shop.svc')), ['old.shop.svc']);
  const annotations = { 'example.com/collector': 'http://traces.ops.svc:4317' };
  assert.equal(hostsOf(podOn('worker-1', 'x7k2p', undefined, annotations)), ['db.shop.svc', 'traces.ops.svc']);
});

test.run();
