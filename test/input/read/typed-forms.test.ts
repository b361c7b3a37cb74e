/** Unambiguous spellings are accepted; ambiguous ones are explained. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { readConfig } from '../../../src/input/read/config.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('read: spellings in native documents');

const head = (kind: string) => `apiVersion: premortem.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: c }\nspec:\n`;
function readWith(steps: string, action = 'Reject') {
  const inventory = `${head('ClusterInventory')}  kubernetesVersion: 1.30
  nodes: [{ name: cp, count: 3, roles: Control-Plane }]
  etcd: { topology: Stacked, version: 3.5 }
  loadBalancers:
    - { name: api, vendor: F5, fronts: kube-apiserver, members: [CP-1, cp-2, cp-3], serviceDownAction: ${action}, monitor: None }
`;
  const plan = `${head('ChangePlan')}  steps: [${steps}]\n`;
  const { pairs, findings } = read([parseInput({ file: 'i.yaml', text: inventory }), parseInput({ file: 'p.yaml', text: plan })]);
  const messages = findings.map(({ severity, message }) => `${severity}: ${message}`);
  return { inventory: pairs[0]?.inventory, steps: actionsOf(pairs[0]?.plan.steps ?? []), messages };
}
const wait = (duration: string) => `{ action: Wait, duration: ${duration} }`;

test('normalizes the enums, versions, lists and node names of an inventory', () => {
  const { inventory, messages } = readWith(wait('1m'));
  assert.equal(messages, []);
  const { vendor, serviceDownAction, members } = inventory!.loadBalancers[0]!;
  assert.equal([vendor, serviceDownAction, members![0]!.node], ['f5-bigip', 'reset', 'cp-1']);
  assert.equal([inventory!.kubernetesVersion, inventory!.nodes[0]!.roles], ['1.30', ['control-plane']]);
});

test('serviceDownAction "Node" is read as none, with a note', () => {
  const { inventory, messages } = readWith(wait('1m'), 'Node');
  assert.is(inventory!.loadBalancers[0]!.serviceDownAction, 'none');
  assert.match(messages.join(), /^info: "Node" is read as none/);
  assert.equal(readWith(wait('1m'), 'None').messages, []);
});

test('accepts alternative spellings of durations', () => {
  const { steps } = readWith(['3 min', '1m 30s', '1.5 Hours', '1 day', '0'].map(wait).join());
  assert.equal(
    steps.map(({ duration }) => duration!.likely / 1000),
    [180, 90, 5400, 86_400, 0],
  );
  assert.is(readWith(Array(500).fill(wait('3 min')).join()).steps.length, 500);
});

test('normalizes the fields of steps', () => {
  const [step] = readWith('{ action: Upgrade, component: Kubelet, to: 1.30, role: Master, mode: Graceful, gate: NodeReady }').steps;
  assert.equal(
    [step!.component, step!.to, step!.nodes!.role, step!.mode, step!.gates],
    ['kubelet', '1.30', 'master', 'graceful', ['node-ready']],
  );
});

test('normalizes the node names and configured values of a plan', () => {
  const { steps, messages } = readWith(
    '{ action: Reboot, node: CP-2 }, { action: run, command: ./a, affects: { nodes: Cp-3 } }, { action: configure, set: { loadBalancers/api/serviceDownAction: None } }',
  );
  assert.equal(messages, []);
  assert.equal([steps[0]!.nodes!.names, steps[1]!.affects!.nodes, Object.values(steps[2]!.set!)], [['cp-2'], ['cp-3'], ['none']]);
  assert.match(readWith('{ action: reboot, node: CP-4 }').messages.join(), 'there is no node CP-4');
});

test('the configuration accepts any letter case in enums, and a single value for a list', () => {
  const text = 'failOn: Warning\ndisable: dns/*\n';
  const { config, findings } = readConfig(parseInput({ file: 'c.yaml', text }));
  assert.equal([findings, config.failOn, config.disable], [[], 'warning', ['dns/*']]);
});

test('ambiguous values are refused with the cause', () => {
  for (const [step, cause] of [
    [wait('90'), 'has no unit'],
    [wait('3M'), 'minutes or months'],
    [wait('"1:30"'), 'write 1h30m or 1m30s'],
    [wait('3-5 min'), 'is a range'],
    ['{ action: run, command: ./a, affects: { nodes: "cp-1, cp-2" } }', 'one item or several'],
  ] as const) {
    const { steps, messages } = readWith(step);
    assert.equal(steps, []);
    assert.match(messages.join(), cause);
  }
});

test.run();
