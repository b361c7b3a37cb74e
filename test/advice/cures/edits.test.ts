/** The same cures in other spellings and formats. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { plan } from '../repair/fix-project.js';
import { cure, passes } from './cure.js';
import { long } from '../../long.js';

function addedBy(file: string, text: string) {
  const { isCured, after, added, printed } = cure(file, text);
  assert.ok(isCured && passes(file, after), printed);
  return added.map((line) => line.trim()).join('\n');
}

const script = (...lines: string[]) => ['#!/bin/bash', 'set -e', ...lines, ''].join('\n');
const DRAIN = 'kubectl drain worker-4 --ignore-daemonsets --timeout=5m';
const REBOOT = 'ssh worker-4 sudo reboot || true';
const READY = 'kubectl wait node/worker-4 --for=condition=Ready --timeout=20m';
const UNCORDON = 'kubectl uncordon worker-4';

long(test)('a pause goes before the poll that a script already has', () => {
  const edit = 'ssh "$n" "sudo sed -i \'/- kube-apiserver/a\\    - --v=2\' /etc/kubernetes/manifests/kube-apiserver.yaml"';
  const poll = 'until ssh "$n" curl -fsk https://localhost:6443/readyz; do sleep 2; done';
  assert.is(addedBy('plan.sh', script('for n in cp-1 cp-2 cp-3; do', edit, poll, 'done')), 'sleep 60');
});

test('the gate of a YAML step moves behind the pause', () => {
  const step = '{ action: restart, component: kube-apiserver, role: control-plane, batch: 1, async: true, gate: apiserver-ready }';
  assert.match(addedBy('plan.yaml', plan(`\n    - ${step}`)), /wait: 1m.*action: gate.*apiserver-ready/s);
});

long(test)('a playbook gets a pause and a check after a signal', () => {
  const playbook = '- hosts: servers\n  serial: 1\n  tasks:\n    - command: pkill kube-apiserver\n';
  assert.match(addedBy('site.yml', playbook), /sleep 60.*readyz/s);
});

long(test)('a script keeps its message about a failed drain', () => {
  const text = script(`${DRAIN} || echo failed >&2`, REBOOT, 'sleep 120', READY, UNCORDON);
  assert.is(addedBy('plan.sh', text), `${DRAIN} || { echo failed >&2; exit 1; }`);
});

long(test)('a playbook loses the keyword that ignores a failed drain', () => {
  const local = (command: string) => `    - command: ${command}\n      delegate_to: localhost\n`;
  const tasks = `${local(DRAIN)}      ignore_errors: true\n    - reboot:\n${local(READY)}${local(UNCORDON)}`;
  assert.is(addedBy('site.yml', `- hosts: worker-4\n  tasks:\n${tasks}`), '');
});

long(test)('a YAML plan stops at a failed drain', () => {
  const actions = ['drain, onFailure: continue, flags: { ignoreDaemonsets: true, timeout: 5m }', 'reboot, gate: node-ready', 'uncordon'];
  const steps = actions.map((action) => `\n    - { node: worker-4, action: ${action} }`).join('');
  assert.match(addedBy('plan.yaml', plan(steps)), 'onFailure: stop');
});

test('routine work of a playbook is contained', () => {
  const playbook =
    '- hosts: workers\n  serial: 1\n  tasks:\n    - command: fwupdmgr update -y\n    - service: name=kubelet state=restarted\n';
  assert.match(addedBy('site.yml', playbook), /kubectl drain.*sleep 60.*kubectl wait.*kubectl uncordon/s);
});

long(test)('new lines leave the variables of the script alone', () => {
  assert.match(addedBy('plan.sh', script('deadline=friday', DRAIN, REBOOT, UNCORDON, 'echo "$deadline"')), /^node_deadline=/m);
});

long(test)('no diff has a drain outside a condition and its uncordon within', () => {
  const text = script('ssh worker-4 sudo apt-get -y upgrade', 'if ssh worker-4 test -f /var/run/reboot-required; then', REBOOT, 'fi');
  const { added, after, printed } = cure('plan.sh', `${text}kubectl get node worker-4\n`);
  assert.match(after, /then\nkubectl drain .*\nkubectl uncordon [^\n]*\nfi/s);
  assert.is(added.filter((line) => line.includes('kubectl drain')).length, 1);
  assert.match(printed, 'Edit by hand');
});

test.run();
