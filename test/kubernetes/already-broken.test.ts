import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { alreadyBroken } from '../../src/kubernetes/already-broken.js';
import { readPair } from '../properties/generate.js';
import { nodes } from '../engine/simulate/dumps.js';
import { pairOf } from '../engine/simulate/small.js';

const steps = [{ id: 'wait', action: 'wait', duration: '1m' }];
const pods = (name, ...ready) => ready.map((is, index) => ({ name: `${name}-${index}`, node: 'worker-1', ready: is }));
const workload = (name, replicas, ...ready) => ({ name, namespace: 'shop', kind: 'Deployment', replicas, pods: pods(name, ...ready) });
const messages = (spec, workers?) => alreadyBroken(pairOf({ spec, steps, workers }).inventory).map(({ message }) => message);

test('lists what is broken, worst first', () => {
  const spec = {
    dns: { pods: pods('coredns', false, false) },
    workloads: [
      { ...workload('api', 2, true, false), pods: [...pods('api', true), { name: 'old', node: 'worker-1', ready: false, overdue: true }] },
      workload('web', 1, false),
    ],
    services: [{ name: 'policy', namespace: 'shop', endpoints: pods('policy', false) }],
    webhooks: ['a.example.com', 'b.example.com'].map((name) => ({ name, service: 'shop/policy' })),
  };
  assert.equal(messages(spec, [{ name: 'worker-1' }, { name: 'worker-2', ready: false }]), [
    'DNS lookups fail because DNS has no Ready pod',
    'webhook a.example.com rejects requests because Service shop/policy has no Ready endpoint',
    'node worker-2 is NotReady',
    'shop/web has no Ready pod',
    'shop/api has 1 of 2 pods Ready',
    'pod shop/old is stuck in Terminating',
  ]);
});

test('unknown readiness, unlisted pods, Jobs, rollouts and workloads scaled to zero are not broken', () => {
  const workloads = [
    workload('unknown', 1, undefined),
    workload('selection', 5, true),
    workload('surging', 1, true, false),
    workload('off', 0),
    { ...workload('batch', 1, false), kind: 'Job' },
    { name: 'unlisted', replicas: 3 },
  ];
  const services = [{ name: 'policy', namespace: 'shop', endpoints: pods('policy', false) }];
  assert.equal(
    messages({ workloads, services, webhooks: [{ name: 'a.example.com', service: 'shop/policy', failurePolicy: 'Ignore' }] }),
    [],
  );
});

test('the status of a workload shows pods that were never created', () => {
  const deployment = (name, status) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: 'shop' },
    spec: { replicas: 3 },
    status,
  });
  const items = [
    ...nodes(['worker-1']),
    deployment('over-quota', { observedGeneration: 1 }),
    deployment('short', { observedGeneration: 1, readyReplicas: 2 }),
    deployment('manifest', {}),
  ];
  const plan = {
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ChangePlan',
    metadata: { name: 'p' },
    spec: { inventory: 'inventory.json', steps },
  };
  assert.equal(
    alreadyBroken(readPair({ apiVersion: 'v1', kind: 'List', items }, plan).inventory).map(({ kind, target }) => `${kind} ${target}`),
    ['no-ready-pod shop/over-quota', 'below-replicas shop/short'],
  );
});

test.run();
