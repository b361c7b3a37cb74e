import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { cluster, fix, plan, workload } from './fix-project.js';
import { long } from '../../long.js';

const test = suite('fix: order and inserted steps');
const shop = cluster([workload('web', [1, 2], { budget: { minAvailable: 1 } })], 2);
const steps = (...lines: string[]) => plan(lines.map((line) => `\n    - ${line}`).join(''));
const actionsIn = (text: string) =>
  [...text.matchAll(/action: ([\w-]+)(?:.*?node: ([\w-]+))?/g)].map((match) => match.slice(1).join(' ').trim());

long(test)('steps for the same nodes become one loop, with the cordon and the wait between them', () => {
  const all = (action: string) => `{ action: ${action}, nodes: [w-1, w-2] }`;
  const { status, text } = fix(
    steps(...['cordon', 'drain', 'shutdown'].map(all), '{ action: wait, duration: 3m }', ...['start', 'uncordon'].map(all)),
    shop,
  );
  assert.is(status, 0);
  assert.equal(actionsIn(text), ['cordon', 'drain', 'shutdown', 'wait', 'start', 'uncordon']);
  assert.equal(text.match(/nodes: .*/g), ['nodes: [w-1, w-2], batch: 1 }']);
});

long(test)('steps that alternate between nodes are sorted by node', () => {
  const each = (action: string) => ['w-1', 'w-2'].map((node) => `{ action: ${action}, node: ${node} }`);
  const { status, text } = fix(steps(...['drain', 'reboot', 'uncordon'].flatMap(each)), shop);
  assert.is(status, 0);
  assert.equal(actionsIn(text), ['drain w-1', 'reboot w-1', 'uncordon w-1', 'drain w-2', 'reboot w-2', 'uncordon w-2']);
});

long(test)('new workers are added before the old ones are drained and removed', () => {
  const { status, text } = fix(steps('{ action: remove, nodes: [w-1, w-2] }', '{ action: add, nodes: [new-1, new-2] }'), shop);
  assert.equal([status, actionsIn(text)], [0, ['add', 'drain', 'remove']]);
});

long(test)('fix does not restart a host that the plan powers off just to pass', () => {
  const { status, text } = fix(steps('{ action: shutdown, node: cp-1 }', '{ action: shutdown, node: cp-2 }'));
  assert.is(status, 1);
  assert.not.match(text, 'action: start');
});

test('etcd members are removed before their nodes, also after the step that blocks the plan', () => {
  const swap = (index: number) => [`{ action: remove, node: cp-${index} }`, `{ action: add, node: new-${index}, role: control-plane }`];
  const { text, status } = fix(steps(...[1, 2].flatMap(swap)));
  assert.equal(
    actionsIn(text).filter((action) => /^(?:etcd-member|remove)/.test(action)),
    [1, 2].flatMap((index) => [`etcd-member cp-${index}`, `remove cp-${index}`]),
  );
  assert.is(status, 0);
});

long(test)('a skipped minor version is inserted, as long as the kubelets stay supported', () => {
  const upgrade = (to: string) => fix(steps(`{ action: upgrade, component: control-plane, to: ${to} }`));
  assert.equal(upgrade('v1.35.0').text.match(/to: v[\d.]+/g), ['to: v1.34', 'to: v1.35.0']);
  assert.equal(upgrade('v1.37.0').text.match(/to: v[\d.]+/g), ['to: v1.37.0']);
});

test('a pool is drained before its provider deletes it regardless of budgets', () => {
  const inventory = JSON.parse(cluster([workload('web', [1, 2], { budget: { minAvailable: 1 } })]));
  for (const node of inventory.spec.nodes.slice(3)) node.labels = { 'cloud.google.com/gke-nodepool': node.name < 'w-3' ? 'old' : 'new' };
  const { status, text } = fix(
    steps('{ action: run, command: gcloud container node-pools delete old --quiet }'),
    JSON.stringify(inventory),
  );
  assert.equal([status, actionsIn(text)], [0, ['cordon', 'drain', 'run']]);
});

long(test)('a trailing comma and a YAML anchor do not prevent fix from editing a plan', () => {
  assert.match(fix(steps('{ action: reboot, nodes: [cp-1, cp-2], }')).text, 'batch: 1, gate: [node-ready, etcd-healthy], }');
  const anchored = fix(steps('&reboot { action: reboot, nodes: [w-1, w-2], duration: 9m }'), shop);
  assert.is(anchored.status, 0);
  assert.match(anchored.text, /action: drain.*- &reboot \{ action: reboot/s);
});

test('fix asks for a manual edit if the loop is inside a command', () => {
  const { status, printed } = fix(steps('{ action: run, command: "for n in cp-1 cp-2; do ssh $n sudo reboot & done; wait" }'));
  assert.is(status, 1);
  assert.match(printed, /Edit by hand:\s+- process one node at a time/);
});

long(test)('fix merges consecutive loops over the same nodes in a plan, and gives instructions for a script', () => {
  const loop = (action: string) => `{ each: { nodes: [w-1, w-2] }, steps: [{ action: ${action} }] }`;
  const { status, text } = fix(steps(...['drain', 'reboot', 'uncordon'].map(loop)), shop);
  assert.equal([status, text.match(/each:/g)?.length, actionsIn(text)], [0, 1, ['drain', 'reboot', 'uncordon']]);
  const script = ['drain', 'uncordon'].map((verb) => `for n in w-1 w-2; do\n  kubectl ${verb} $n\ndone\n`).join('');
  assert.match(
    fix(`#!/bin/bash\n${script}`, shop, 'roll.sh').printed.replace(/\s+/g, ' '),
    /roll.sh:3: put the steps from here to \S+roll.sh:6 into one loop/,
  );
});

long(test)('a node is drained before the command that stops its kubelet', () => {
  const [example, inventory] = ['plan.yaml', 'inventory.yaml'].map((file) => readFileSync(`examples/master-reboot/${file}`, 'utf8'));
  const stop = '{ action: run, node: master-1, command: systemctl stop kubelet, affects: { components: [kube-apiserver] } }';
  const text = example!
    .replace(/ {2}inventory:.*\n/, '')
    .replace(/steps:.*/s, `steps:\n    - ${stop}\n    - { action: reboot, node: master-1, duration: 9m }\n`);
  assert.equal(actionsIn(fix(text, JSON.stringify(load(inventory!))).text).slice(0, 2), ['drain master-1', 'run master-1']);
});

test.run();
