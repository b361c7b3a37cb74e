/** Mistakes in what a runbook calls or includes, and those behind a command that cannot work. Each has a careful twin. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint as lintAlone, oneLine } from '../../input/assumed/helpers.js';
import { clusterWith, lint } from './cluster.js';
import { long } from '../../long.js';

const test = suite('called playbooks and invalid tasks');

const INVENTORY = { 'ansible.cfg': '[defaults]\ninventory = hosts.ini\n', 'hosts.ini': '[masters]\ncp-[1:3]\n[workers]\nw-[1:4]\n' };
/** The first task is in line 4. */
const play = (hosts: string, serial: string, ...tasks: string[]) =>
  [`- hosts: ${hosts}`, `  ${serial}`, '  tasks:', ...tasks.map((task) => `    - { ${task} }`), ''].join('\n');
const playbook = (...plays: string[]) => ({ 'plan.yml': plays.join(''), ...INVENTORY });
const kubectl = (args: string) => `command: "kubectl ${args}", delegate_to: localhost`;
const DRAIN = kubectl('drain {{ inventory_hostname }} --ignore-daemonsets');
const UNCORDON = kubectl('uncordon {{ inventory_hostname }}');
const READY = kubectl('wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=10m');
const RESTART = 'service: { name: kubelet, state: restarted }';
const PAUSE = 'pause: { seconds: 90 }';
const AT_ONCE = 'become: true';

const placesOf = (findings): string[] =>
  findings
    .filter(({ mistake, severity }) => mistake && !mistake.question && severity !== 'info')
    .map(({ rule, location }) => `${rule} ${location.file}:${location.line}`)
    .sort();
const mistakesOf = (files) => placesOf(lintAlone(files).open);

const packages = (version: string) => `apt: { name: ["containerd.io=1.6.20-1", "kubelet=${version}", "kubeadm=${version}"] }`;
const installsFirst = (version: string) => ({
  'plan.sh': [
    'set -e',
    'ansible-playbook packages.yml',
    'ssh cp-1 sudo kubeadm upgrade apply -y v1.26.3',
    'for node in cp-2 cp-3 w-1 w-2 w-3 w-4; do ssh "$node" sudo kubeadm upgrade node; done',
    '',
  ].join('\n'),
  'packages.yml': play('all', AT_ONCE, packages(version)),
  ...INVENTORY,
});

for (const version of ['1.26.3-00', '{{ version }}-00'])
  test(`the package kubelet=${version} is an upgrade as soon as it is installed`, () => {
    assert.equal(
      mistakesOf(installsFirst(version)).filter((one) => !one.includes('no-wait')),
      ['plan/no-drain packages.yml:4', 'plan/too-many-at-once packages.yml:1', 'plan/wrong-order packages.yml:4'],
    );
  });

long(test)('a package that restarts nothing may be installed in advance', () => {
  assert.not.match(mistakesOf(installsFirst('1.26.3-1.1')).join(), 'packages.yml');
});

long(test)('such a package is no mistake on a drained node', () => {
  const tasks = [DRAIN, 'command: kubeadm upgrade node', packages('1.26.3-00'), RESTART, PAUSE, READY, UNCORDON];
  assert.equal(mistakesOf(playbook(play('workers', 'serial: 1', ...tasks))), []);
});

test('the installation of a new cluster is no maintenance', () => {
  const prepare = (...more: string[]) => play('all', AT_ONCE, packages('1.26.3-00'), ...more);
  const init = play('cp-1', AT_ONCE, 'command: kubeadm init');
  assert.equal(mistakesOf(playbook(prepare())), []);
  assert.equal(mistakesOf(playbook(prepare(RESTART, 'reboot: {}'), init)), []);
  assert.ok(mistakesOf(playbook(play('workers', AT_ONCE, DRAIN), prepare('reboot: {}'), init)).length > 0);
});

const INSTALL = 'command: "apt-get update && apt-get install -y kubelet=1.34.4-1.1"';

long(test)('an invalid command keeps its step for the checker', () => {
  const upgrade = (command: string) =>
    playbook(play('workers', 'serial: 1', DRAIN, `command: kubeadm ${command}`, INSTALL, RESTART, READY, UNCORDON));
  assert.equal(mistakesOf(upgrade('version')), ['plan/invalid-command plan.yml:6', 'plan/wrong-order plan.yml:6']);
  assert.match(oneLine(upgrade('version')), 'once the invalid commands are repaired, this step upgrades the kubelet');
  assert.equal(mistakesOf(upgrade('upgrade node')), ['plan/invalid-command plan.yml:6']);
});

long(test)('an invalid drain protects nothing', () => {
  const drain = kubectl('version && kubectl drain {{ inventory_hostname }} --ignore-daemonsets');
  const files = playbook(play('workers', 'serial: 1', drain, 'reboot: {}', READY, UNCORDON));
  for (const found of [mistakesOf(files), placesOf(lint(files, '--no-mitigations').findings)])
    assert.ok(found.includes('plan/no-drain plan.yml:5'), found.join());
});

long(test)('the command module joins lines, and takes a semicolon for text', () => {
  const found = (text: string) =>
    mistakesOf(playbook(play('workers', 'serial: 1', DRAIN, `command: ${JSON.stringify(text)}`, PAUSE, READY, UNCORDON)));
  for (const text of ['systemctl daemon-reload\nsystemctl restart kubelet', 'systemctl daemon-reload; systemctl restart kubelet'])
    assert.equal(found(text), ['plan/invalid-command plan.yml:5']);
  for (const text of ['systemctl restart\nkubelet', 'sh -c "sync; sync"', 'find /tmp/old -exec rm {} \\; -print'])
    assert.equal(found(text), []);
});

long(test)('a dynamic include does not take the keywords of its tasks', () => {
  const found = (task: string) =>
    mistakesOf({ ...playbook(play('workers', 'serial: 1', task)), 'node.yml': `- { ${DRAIN} }\n- { ${UNCORDON} }\n` });
  assert.equal(found('include_tasks: node.yml, become: true'), ['plan/invalid-command plan.yml:4']);
  assert.equal(found('include_tasks: { file: node.yml, apply: { become: true } }, with_items: [1], tags: [a]'), []);
  assert.equal(found('import_tasks: node.yml, become: true'), []);
});

const page = (...lines: string[]) => ({
  'docs/patch.md': ['# Patch the worker', '', '```shell', ...lines, '```', ''].join('\n'),
  'bin/patch.sh': 'set -e\nssh worker-1 sudo reboot\n',
});

test('a snippet of MkDocs is read as a call of its script', () => {
  for (const lines of [['--8<-- "bin/patch.sh"'], ['--8<--', 'bin/patch.sh', '--8<--']])
    assert.ok(mistakesOf(page(...lines)).includes('plan/no-drain bin/patch.sh:2'));
  assert.not.match(mistakesOf(page('kubectl cordon worker-2', ';--8<-- "bin/patch.sh"')).join(), 'patch.sh');
});

test('a snippet that is missing, or only a part of a script, is not passed over', () => {
  for (const path of ['bin/other.sh', 'bin/patch.sh:1:1']) {
    const { status, findings } = lint(page(`--8<-- "${path}"`), '--no-mitigations');
    assert.is(status, 1);
    assert.ok(findings.some(({ rule, severity, location }) => rule === 'input/plan' && severity !== 'info' && location.line === 4));
  }
});

const kubespray = (args: string) => ({ 'plan.sh': `set -e\ncd kubespray\nansible-playbook -i hosts.ini -e kube_version=1.34.4 ${args}\n` });
const UNSAFE = 'cluster.yml -e upgrade_cluster_setup=true';
const OF_UNSAFE = ['plan/no-drain plan.sh:3', 'plan/too-many-at-once plan.sh:3'];

long(test)("Kubespray's unsafe upgrade drains nothing, takes whole groups, and upgrades workers first", () => {
  const expected = [...OF_UNSAFE, 'plan/wrong-order plan.sh:3'];
  assert.equal(mistakesOf(kubespray(UNSAFE)), expected);
  assert.equal(mistakesOf(kubespray(`cluster.yml -e '{"upgrade_cluster_setup": true}'`)), expected);
  assert.match(oneLine(kubespray(UNSAFE)), "Fix: run Kubespray's upgrade-cluster.yml instead of cluster.yml.");
  assert.equal(mistakesOf(kubespray('upgrade-cluster.yml')), []);
  assert.ok(mistakesOf(kubespray('upgrade-cluster.yml -e \'{"drain_nodes": false}\'')).includes('plan/no-drain plan.sh:3'));
});

long(test)('the order of the calls of a built-in model is still checked', () => {
  const calls = (first: string, second: string) =>
    kubespray(`upgrade-cluster.yml -l ${first}\nansible-playbook -i hosts.ini -e kube_version=1.34.4 upgrade-cluster.yml -l ${second}`);
  assert.equal(mistakesOf(calls('kube_node:!kube_control_plane', 'kube_control_plane')), ['plan/wrong-order plan.sh:3']);
  assert.equal(mistakesOf(calls('kube_control_plane', 'kube_node:!kube_control_plane')), []);
});

test('cluster.yml without the variable stays unread', () => {
  assert.equal(lintAlone(kubespray('cluster.yml')).items, ['input/plan:3']);
});

long(test)('a simulation still reports the harms of a built-in model', () => {
  const { findings } = lint({ ...kubespray(UNSAFE), 'cluster.json': clusterWith([], 'v1.33.3') }, '--no-mitigations');
  assert.ok(findings.some(({ rule }) => rule === 'kubelet/newer-than-apiserver'));
});

test('quotes from a variable reach --limit', () => {
  const files = { 'plan.sh': `set -e\nLIMIT='--limit "kube_node"'\nansible-playbook -e kube_version=1.34.4 ${UNSAFE} $LIMIT\n` };
  assert.equal(mistakesOf(files), ['plan/invalid-command plan.sh:3', ...OF_UNSAFE]);
});

const UPGRADE = ['command: kubeadm upgrade node', 'apt: name=kubelet=1.34.4-1.1', RESTART];

long(test)('a playbook stops at a failure of kubeadm, even if the script that calls it goes on', () => {
  const mistakesWith = (...tasks: string[]) =>
    mistakesOf({
      'plan.sh': 'ansible-playbook plan.yml\nssh cp-1 sudo apt-get update\n',
      ...playbook(play('workers', 'serial: 1', DRAIN, ...tasks, UNCORDON)),
    }).filter((mistake) => mistake.startsWith('plan/failure-ignored'));
  assert.equal(mistakesWith(...UPGRADE), []);
  assert.equal(mistakesWith(...UPGRADE.with(0, `${UPGRADE[0]}, ignore_errors: true`)), ['plan/failure-ignored plan.yml:5']);
});

test('a missing file of variables cannot be the missing wait', () => {
  const files = playbook(play('workers', 'serial: 1', 'include_vars: missing.yml', DRAIN, 'reboot: {}', UNCORDON));
  assert.equal(mistakesOf(files), ['plan/no-wait plan.yml:6']);
});

test.run();
