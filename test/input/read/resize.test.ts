import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { collectedResources } from '../../../src/input/collect/resources.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { capacityOf } from '../../../src/engine/simulate/scheduler/state/node-capacity.js';
import { load, pool } from '../../plugins/pools/helpers.js';

const test = suite('pods that are resized in place');
const POD = collectedResources().find(({ kind }) => kind === 'Pod');
const container = (cpu, name = 'app') => ({ name, resources: { requests: { cpu } } });
const actual = (cpu, allocated = cpu, name = 'app') => ({ ...container(cpu, name), allocatedResources: { cpu: allocated } });
const pending = (reason) => ({ conditions: [{ type: 'PodResizePending', status: 'True', reason }] });

const pod = (cpu, status, spec = {}, name = 'db-0') => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'shop', ownerReferences: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', controller: true }] },
  spec: { nodeName: 'a-1', containers: [container(cpu)], ...spec },
  status: { phase: 'Running', ...status },
});
const owner = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'db', namespace: 'shop' },
  spec: { replicas: 1, template: { spec: { containers: [container('2')] } } },
  status: { replicas: 1 },
};

/** In cores, after the pods have gone through `collect`. */
function measure(...pods) {
  const objects = [owner, ...pods.map((one) => trimObject(one, POD))];
  const { inventory } = load({ nodes: pool('a', 1, { allocatable: { cpu: '10' } }) }, ['kubectl cordon a-1'], objects);
  return { used: 10 - capacityOf(inventory, inventory.nodes[0], 'a-1').free.cpu / 1000, replacement: inventory.workloads[0].requests.cpu };
}

for (const [title, desired, status, used] of [
  ['shrinking', '1', { containerStatuses: [actual('2', '1')] }, 2],
  ['deferred', '6', { containerStatuses: [actual('2')], ...pending('Deferred') }, 6],
  ['allocated and then reverted', '2', { containerStatuses: [actual('2', '4')] }, 4],
  ['infeasible', '16', { containerStatuses: [actual('2')], ...pending('Infeasible') }, 2],
  ['infeasible in status.resize', '16', { containerStatuses: [actual('2')], resize: 'Infeasible' }, 2],
  ['without resources in the status', '2', { containerStatuses: [{ name: 'app' }] }, 2],
] as const)
  test(`${title}: the node counts ${used} cores, and a replacement follows the template`, () => {
    assert.equal(measure(pod(desired, status)), { used, replacement: 2 });
  });

test('a sidecar is matched by name, and stays part of a replacement', () => {
  const initContainers = [{ ...container('1', 'proxy'), restartPolicy: 'Always' }];
  const status = { containerStatuses: [actual('2')], initContainerStatuses: [actual('3', '1', 'proxy')] };
  assert.equal(measure(pod('2', status, { initContainers })), { used: 5, replacement: 3 });
});

test('the pod-level status includes the overhead', () => {
  const spec = { resources: { requests: { cpu: '3' } }, overhead: { cpu: '1' } };
  assert.is(measure(pod('2', { resources: { requests: { cpu: '6' } } }, spec)).used, 6);
});

test('each replica counts with its own requests', () => {
  const [resized, other] = [pod('2', { containerStatuses: [actual('5')] }), pod('2', {}, {}, 'db-1')];
  assert.equal(measure(resized, other), { used: 7, replacement: 2 });
  assert.equal(measure(other, resized), { used: 7, replacement: 2 });
});

test.run();
