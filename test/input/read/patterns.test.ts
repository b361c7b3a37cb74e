import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { applySet } from '../../../src/model/configure.js';
import { matchesWildcard } from '../../../src/model/pattern.js';
import { actionsOf } from '../../../src/model/plan.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

const INVENTORY = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: prod }
spec:
  nodes:
    - { name: cp-a, roles: [control-plane] }
    - { name: cp-b, roles: [control-plane] }
    - { name: worker, count: 12, kubeProxyMode: ipvs }
`;

const planOf = (step: string) => `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec: { steps: [${step}] }
`;
const reading = (step: string) =>
  read([parseInput({ file: 'inventory.yaml', text: INVENTORY }), parseInput({ file: 'plan.yaml', text: planOf(step) })]).pairs[0]!;

test('a pattern must match the whole name', () => {
  for (const [name, pattern] of [
    ['worker-1', 'worker-*'],
    ['worker-1', '*'],
    ['ip-10-0-1-7.ec2.internal', 'ip-*-7.*'],
    ['cp-a', 'cp-a'],
  ] as const)
    assert.ok(matchesWildcard(name, pattern), `${name} ${pattern}`);
  for (const [name, pattern] of [
    ['my-worker-1', 'worker-*'],
    ['aba', 'ab*ba'],
    ['worker-1', 'worker-*-*'],
  ] as const)
    assert.not(matchesWildcard(name, pattern), `${name} ${pattern}`);
});

test("a node pattern selects a whole group by the group's name, or single members by theirs", () => {
  const names = (step: string) => actionsOf(reading(step).plan.steps).map(({ nodes, affects }) => nodes?.names ?? affects?.nodes);
  assert.equal(names('{ action: reboot, nodes: cp-* }'), [['cp-a', 'cp-b']]);
  assert.equal(names('{ action: drain, node: worker-* }'), [['worker']]);
  assert.equal(names('{ action: drain, nodes: [worker-1*, worker-1, cp-a] }'), [
    ['worker-1', 'worker-10', 'worker-11', 'worker-12', 'cp-a'],
  ]);
  assert.equal(names('{ action: run, command: x, affects: { nodes: [cp-*] } }'), [['cp-a', 'cp-b']]);
  assert.equal(names('{ each: { nodes: cp-* }, steps: [{ action: reboot }] }'), [undefined]);
});

test("on a managed platform, an upgrade step drains and replaces the nodes within the provider's drain timeout", () => {
  const carriedOut = (node: string, step: string) => {
    const [inventory, plan] = [INVENTORY.replace(/ {4}- [^]*$/, `    - { name: pool, count: 3, ${node} }\n`), planOf(step)];
    const { pairs } = read([parseInput({ file: 'inventory.yaml', text: inventory }), parseInput({ file: 'plan.yaml', text: plan })]);
    return actionsOf(pairs[0]!.plan.steps).map(({ id, action, flags }) => [id, action, flags?.timeout]);
  };
  const upgrade = '{ id: up, action: upgrade, component: kubelet, role: worker, to: v1.33.5 }';
  const eks = 'kubeletVersion: v1.32.9-eks-113cf36, labels: { eks.amazonaws.com/nodegroup: a }';
  assert.equal(carriedOut(eks, upgrade), [
    ['up/drain', 'drain', '15m'],
    ['up/replace', 'replace', undefined],
    ['up/upgrade', 'upgrade', undefined],
  ]);
  const each = (steps: string) => `{ each: { role: worker }, steps: [${steps}] }`;
  assert.equal(
    carriedOut(eks, each('{ id: up, action: upgrade, to: v1.33.5 }')).map(([id]) => id),
    ['up/drain', 'up/replace', 'up/upgrade'],
  );
  const withOwnDrain = each('{ id: d, action: drain }, { id: up, action: upgrade, to: v1.33.5 }');
  assert.equal(
    carriedOut(eks, withOwnDrain).map(([id]) => id),
    ['d', 'up'],
    'as the plan has it',
  );
  assert.equal(carriedOut('kubeletVersion: v1.32.9', upgrade), [['up', 'upgrade', undefined]], 'by hand it is done in place');
  assert.equal(carriedOut(eks, '{ id: up, action: upgrade, component: control-plane, to: v1.33.5 }'), [['up', 'upgrade', undefined]]);
});

test('a setting applies to every item that its pattern matches', () => {
  const { inventory } = reading('{ action: wait, duration: 1s }');
  const set = (path: string) => {
    const after = applySet(inventory, { [path]: 'nftables' }, { file: 'plan.yaml', pointer: '' });
    return [after.inventory.nodes.map(({ kubeProxyMode }) => kubeProxyMode ?? ''), after.problems.map(({ message }) => message)];
  };
  assert.equal(set('nodes/*/kubeProxyMode'), [['nftables', 'nftables', 'nftables'], []]);
  assert.equal(set('nodes/worker-*/kubeProxyMode'), [['', '', 'nftables'], []]);
  assert.equal(set('nodes/node-*/kubeProxyMode'), [['', '', 'ipvs'], ['there is no "node-*" in nodes']]);
});

test.run();
