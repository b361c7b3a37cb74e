import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { FILTERS } from '../../../src/kubernetes/scheduler/run-filters.js';
import { MAX_REPLICAS } from '../../../src/input/load/validate/size-limits.js';
import { readPair } from '../../properties/generate.js';
import { simulateLazily } from './unaided.js';
import { long } from '../../long.js';

const test = suite('one scheduling path');

const document = (kind: string, spec: object) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'shop' }, spec });
const read = (cluster: object, steps: object[]) =>
  readPair(
    document('ClusterInventory', { kubernetesVersion: 'v1.34.3', ...cluster }),
    document('ChangePlan', { inventory: 'inventory.json', steps }),
  );
const simulate = (cluster: object, steps: object[]) => {
  const { inventory, plan } = read(cluster, steps);
  return simulateLazily(inventory, plan);
};
const kinds = (cluster: object, steps: object[]) => simulate(cluster, steps).impacts.map(({ kind }) => kind);

const server = (more = {}) => ({ name: 'cp-1', roles: ['control-plane'], ...more });
const workers = (count: number) => Array.from({ length: count }, (_, index) => ({ name: `w-${index + 1}`, roles: ['worker'] }));
const podsOn = (name: string, ...nodes: string[]) => nodes.map((node, index) => ({ name: `${name}-${index}`, node }));
const web = (...nodes: string[]) => ({ name: 'web', namespace: 'shop', kind: 'Deployment', pods: podsOn('web', ...nodes) });
const dns = (more = {}) => ({ provider: 'coredns', lameduck: '5s', pods: podsOn('coredns', 'w-1', 'w-2'), ...more });
const drain = (...nodes: string[]) => ({ action: 'drain', nodes, duration: '3m', flags: { ignoreDaemonsets: true } });

const CLUSTERS = {
  'a plain Deployment': { nodes: [server(), ...workers(2)], workloads: [web('w-1', 'w-2')] },
  'DNS pods': { nodes: [server(), ...workers(2)], dns: dns() },
  'group nodes': { nodes: [server(), { name: 'w', count: 50, roles: ['worker'] }], workloads: [web('w-1', 'w-2')] },
};

for (const [name, cluster] of Object.entries(CLUSTERS))
  test(`a filter that rejects every node stops ${name}`, () => {
    assert.not(kinds(cluster, [drain('w-1')]).includes('pods-pending'));
    FILTERS.push({ kind: 'static', prepare: () => () => ['node(s) were rejected'] });
    try {
      const pending = simulate(cluster, [drain('w-1')]).impacts.find(({ kind }) => kind === 'pods-pending');
      assert.is(pending?.certainty, 'certain');
      assert.match(pending.cause.map(({ event }) => event).join(), 'node(s) were rejected');
    } finally {
      FILTERS.pop();
    }
  });

const drainBoth = [drain('w-1'), { action: 'uncordon', nodes: ['w-1'] }, drain('w-2')];

long(test)('a DNS replacement goes to an untainted control-plane node instead of joining the other replica', () => {
  const cluster = (taints: object[]) => ({ nodes: [server({ taints }), ...workers(2)], dns: dns({ tolerations: [] }) });
  assert.not(kinds(cluster([]), drainBoth).includes('dns-resolution'));
  assert.ok(kinds(cluster([{ key: 'dedicated', effect: 'NoSchedule' }]), drainBoth).includes('dns-resolution'));
});

test('a DNS replacement goes to an empty worker instead of joining the other replica', () => {
  assert.not(kinds({ nodes: [server(), ...workers(6)], dns: dns({ tolerations: [] }) }, drainBoth).includes('dns-resolution'));
});

long(test)('if it is unknown whether DNS pods tolerate the control plane, they may share the last worker', () => {
  const outage = simulate({ nodes: [server(), ...workers(2)], dns: dns() }, drainBoth).impacts.find(
    ({ kind }) => kind === 'dns-resolution',
  );
  assert.is(outage?.certainty, 'possible');
});

const scale = (replicas: number) => ({ action: 'scale', workload: 'coredns', replicas });

long(test)('the number of scenarios does not grow with the number of DNS replicas', () => {
  const runs = (replicas: number) => simulate(CLUSTERS['DNS pods'], [scale(replicas), drain('w-1')]).scope.runs;
  assert.ok(runs(20) > 0);
  assert.is(runs(100), runs(20));
});

test('a replica count above the limit is an error, in a step and in the inventory', () => {
  const cluster = CLUSTERS['DNS pods'];
  const error = /cannot be simulated with 100,000,000 replicas: the limit is 150,000/;
  assert.is(read(cluster, [scale(MAX_REPLICAS)]).plan.steps.length, 1);
  assert.throws(() => read(cluster, [scale(1e8)]), error);
  assert.throws(() => read({ ...cluster, workloads: [{ name: 'web', replicas: 1e8 }] }, [drain('w-1')]), error);
  assert.throws(() => read({ ...cluster, dns: dns({ replicas: 1e8 }) }, [drain('w-1')]), error);
});

test.run();
