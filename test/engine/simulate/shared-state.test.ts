import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { serialPlan } from '../../../src/maintenance/waves/trials.js';
import { simulateRun } from '../../../src/engine/simulate/engine/run.js';
import { inventoryOf, inventoryText, randomInventory } from '../../maintenance/clusters.js';

const namesOf = ({ nodes }) => nodes.map(({ name }) => name);
const reboot = (inventory, nodes, bias) =>
  simulateRun(inventory, serialPlan(inventory, { commands: [], reboots: true }, nodes), { picks: new Map(), bias });

/** Enough pods that the workload has an index by node. */
function largeWorkload() {
  const nodes = ['a', 'b', 'c'].map((name) => ({ name, roles: ['worker'] }));
  const pods = Array.from({ length: 40 }, (_, index) => ({ name: `web-${index}`, node: 'a' }));
  const workloads = [{ name: 'web', kind: 'Deployment', replicas: 40, labels: { app: 'web' }, pods }];
  return inventoryOf(inventoryText({ nodes, workloads, services: [{ name: 'web', selector: { app: 'web' } }] }));
}

test('a run gives the same result after other runs on its inventory as on a new copy', () => {
  const clusters = [largeWorkload, ...Array.from({ length: 20 }, (_, seed) => () => randomInventory(seed))];
  const withOutages = clusters.filter((create, index) => {
    const [used, fresh] = [create(), create()];
    reboot(used, namesOf(used).reverse(), 'most');
    const [actual, expected] = [used, fresh].map((inventory) => reboot(inventory, namesOf(inventory), 'likely'));
    assert.equal([actual.intervals, actual.end, actual.events], [expected.intervals, expected.end, expected.events], `cluster ${index}`);
    return expected.intervals.length > 0;
  });
  assert.ok(withOutages.includes(largeWorkload) && withOutages.length > 10);
});

test.run();
