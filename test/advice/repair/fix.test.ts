import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { cluster, fix, lint, plan, workload } from './fix-project.js';
import { long } from '../../long.js';

const test = suite('fix');

const REBOOT = 'action: reboot, mode: graceful, duration: 3m';
const roll = (each: string) => `
    - id: roll
      each: { ${each} } # the pool
      steps:
        - { action: drain, flags: { ignoreDaemonsets: true } }
        - { ${REBOOT}, gate: node-ready }
        - { action: uncordon }`;
const PAIRS = cluster([workload('web', [1, 2]), workload('cart', [3, 4])]);
const GUARDED = cluster([workload('web', [1, 2, 3], { budget: { maxUnavailable: 1 } })], 8);

long(test)('parallel control-plane reboots become a gated sequence', () => {
  const steps = (kind: string, gate: string) =>
    `\n    - ${kind}: # both\n        - { ${REBOOT}, node: cp-1${gate} }\n        - { ${REBOOT}, node: cp-2${gate} }`;
  assert.is(fix(plan(steps('parallel', ''))).text, plan(steps('sequence', ', gate: [node-ready, etcd-healthy]')));
});

long(test)('fix keeps the text of existing gates in every YAML notation', () => {
  for (const gate of [
    ' { command: "probe --token=hunter2" } # mine',
    '\n        - command: probe --token=hunter2 # mine',
    '\n        command: probe --token=hunter2 # mine',
  ]) {
    const { text, status, printed } = fix(
      plan(`\n    - action: reboot\n      nodes: [cp-1, cp-2]\n      mode: graceful\n      duration: 3m\n      gate:${gate}`).replaceAll(
        '\n',
        '\r\n',
      ),
    );
    assert.is(status, 1, 'the probe remains a doubt');
    assert.match(text, /etcd-healthy/);
    assert.match(text, /hunter2.*# mine/);
    assert.not.match(text, /[^\r]\n/);
    assert.not.match(printed, 'hunter2');
  }
});

test("fix puts the nodes of a workload's replicas into different batches", () => {
  const budget = { maxUnavailable: 1 };
  const inventory = JSON.parse(cluster([workload('web', [1, 2], { budget }), workload('cart', [3, 4], { budget })]));
  inventory.spec.services = [];
  const { text, status } = fix(
    plan(`\n    - each: { role: worker, batch: 4 } # the pool\n      steps: [{ ${REBOOT} }]`),
    JSON.stringify(inventory),
  );
  assert.is(status, 0);
  assert.match(text, 'each: { nodes: [w-1, w-3, w-2, w-4], batch: 2 } # the pool');
});

test('fix enlarges batches only as far as the window requires', () => {
  const serial = roll('role: worker, batch: 1');
  assert.equal(fix(plan(serial), GUARDED).changes, []);
  const { text, printed } = fix(plan(serial, '20m'), GUARDED);
  assert.match(text, 'role: worker, batch: 2');
  assert.match(printed, 'fits in 20m');
});

test('fix enlarges batches neither without pod data nor beyond maxUnavailable, and states the needed window', () => {
  for (const { changes, printed } of [
    fix(plan(roll('role: worker'), '5m')),
    fix(plan(roll('role: worker, maxUnavailable: 1'), '5m'), GUARDED),
  ]) {
    assert.equal(changes, []);
    assert.match(printed, /does not fit in 5m\. The plan needs \d+m/);
  }
});

long(test)('a step that moves into a loop keeps its comments, and JSON stays JSON', () => {
  const written = plan(
    '\n    # new kernel\n    - action: reboot\n      role: worker\n      batch: 1 # slowly\n      mode: abrupt # no ACPI\n      duration: 8m',
  );
  const { text, status } = fix(written, PAIRS);
  assert.is(status, 0);
  assert.match(text, /action: drain.*# new kernel\n {8}- action: reboot.*# slowly.*mode: abrupt # no ACPI.*action: uncordon/s);
  assert.equal(JSON.parse(fix(JSON.stringify(load(written), undefined, 2), PAIRS, 'plan.json').text), load(text));
});

long(test)('the control plane is upgraded before the kubelets', () => {
  const kubelets = '\n    - { action: upgrade, component: kubelet, node: w-1, to: v1.34.1, duration: 1m }';
  const servers =
    '\n    - { action: upgrade, component: control-plane, role: control-plane, batch: 1, to: v1.34.1, duration: 3m, gate: etcd-healthy }';
  const withoutDrain = fix(plan(kubelets + servers)).text.replaceAll(/\n.*action: (?:drain|uncordon).*/g, '');
  assert.is(withoutDrain, plan(servers + kubelets));
});

long(test)('a budget that blocks a drain is a prerequisite, and the rest is still fixed', () => {
  const inventory = cluster([workload('web', [1, 2], { budget: { name: 'web-pdb', maxUnavailable: 0 } })]);
  const { text, status, printed } = fix(plan(`\n    - { ${REBOOT}, nodes: [cp-1, cp-2] }${roll('nodes: [w-1]')}`), inventory);
  assert.is(status, 1);
  assert.match(printed, `kubectl -n shop patch pdb web-pdb --type=merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'`);
  assert.equal(
    lint(text, inventory)
      .findings.filter(({ rule, severity }) => severity === 'error' && rule.startsWith('outage/'))
      .map(({ rule }) => rule),
    ['outage/drain-blocked'],
  );
});

test('a budget that blocks every drain does not veto a missing one, and is a prerequisite', () => {
  const { text, status, plans } = fix(
    plan(`\n    - { ${REBOOT}, node: w-1 }`),
    cluster([workload('web', [1, 2], { budget: { maxUnavailable: 0 } })]),
  );
  assert.equal([text.includes('action: drain'), status], [true, 1]);
  assert.match(plans[0]!.prerequisites[0]!.description, /shop\/web/);
});

long(test)('two plans in one file are both fixed', () => {
  const one = plan(`\n    - { ${REBOOT}, nodes: [cp-1, cp-2] }`);
  const { text, status } = fix(`${one}---\n${one.replace('patch', 'again')}`);
  assert.is(status, 0);
  assert.is(text.match(/batch: 1/g)?.length, 2);
});

long(test)('for a playbook, fix adds serial and suggests a wait', () => {
  const { changes, proposed, status } = fix('- hosts: masters\n  tasks:\n    - reboot:\n', cluster(), 'site.yml', {
    'hosts.ini': '[masters]\ncp-1\ncp-2\n',
  });
  assert.equal([changes.map(({ after }) => after), status], [['- hosts: masters\n  serial: 1\n  tasks:\n    - reboot:\n'], 1]);
  assert.match(
    proposed[0]!.after,
    /ansible.builtin.command: >-\n +kubectl -n kube-system exec etcd-\{\{ inventory_hostname \}\} -- etcdctl /,
  );
});

long(test)('fix suggests wait loops for a script, or gives instructions where lines cannot be inserted', () => {
  const script = (separator: string) => `#!/bin/sh\nfor n in cp-1 cp-2; do\n  ssh "ops@$n" sudo reboot${separator}done\n`;
  assert.match(fix(script('\n'), cluster(), 'roll.sh').printed, /sudo reboot\n +\+ {3}deadline=.*\n +\+ {3}until kubectl get node "\$n"/);
  const { changes, plans } = fix(script('; '), cluster(), 'roll.sh');
  assert.equal(changes, []);
  assert.match(plans[0]!.instructions![0]!.text, /roll.sh:3: .*etcd is healthy/);
});

test.run();
