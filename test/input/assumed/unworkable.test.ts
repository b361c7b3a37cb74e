/** Steps that cannot work on any cluster: refused versions, repositories of another version, and variables that no play sets. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { type Files, lint } from './helpers.js';

const test = suite('steps that cannot work');

const invalidIn = (files: Files): number[] =>
  lint(files, '--assume-cluster')
    .open.filter(({ rule }) => rule === 'plan/invalid-command')
    .map(({ location }) => location.line)
    .toSorted((a, b) => a - b);
const numbered = (first: number, { length }: readonly unknown[]): number[] => Array.from({ length }, (_, index) => first + index);

const script = (...commands: string[]) => ({ 'plan.sh': commands.map((command) => `ssh cp-1 ${JSON.stringify(command)}\n`).join('') });
const document = (...commands: string[]) => ({ 'plan.md': `On cp-1:\n\n\`\`\`sh\n${commands.join('\n')}\n\`\`\`\n` });
const play = (header: string, ...tasks: string[]) =>
  `- { hosts: ${header}, tasks: [\n${tasks.map((task) => `  { ${task} },\n`).join('')}  ] }\n`;
const playbook = (...plays: string[]) => ({ 'plan.yml': plays.join(''), 'hosts.ini': '[masters]\ncp-1\n[workers]\nworker-1\n' });

const apt = (version: string) => `apt-get install -y 'kubeadm${version}'`;
const dnf = (version: string) => `dnf install -y 'kubeadm${version}'`;
const apply = (version: string) => `kubeadm upgrade apply -y '${version}'`;

test('a version that apt, dnf or kubeadm refuses', () => {
  const refused = [
    ...['=1.34-*', '=1.34', '=1.34.3', '=v1.34.3-1.1', '=1.34.3-00', '-1.34.3'].map(apt),
    ...['-1.34', '-1.34-*', '-v1.34.3', '=1.34.3'].map(dnf),
    ...['v1.34', '1.34.*', 'vv1.34.3', '1.34.3-00', 'v1.34.3-1.1'].map(apply),
  ];
  for (const command of refused) assert.equal(invalidIn(script(command)), [1], command);
  assert.equal(invalidIn(document(apt('=1.34-*'), apply('v1.34'))), [4, 5]);
});

test('a version that they accept, a placeholder and a second attempt', () => {
  const accepted = [
    ...['=1.34.3-1.1', '=1.34.3-*', '=1.34.3*', '=1.34.*', '=1.34*', '=1.34.x-*', '=1.27.3-00'].map(apt),
    ...['-1.34.3', '-1.34.3-*', '-1.34.*', '-1.34.3-150500.1.1'].map(dnf),
    ...['v1.34.3', '1.34.3', 'v1.34.x'].map(apply),
    `${apt('=1.34.2')} || ${apt('=1.34.2-*')}`,
  ];
  assert.equal(invalidIn(script(...accepted)), []);
});

test('a module is judged by its own package manager', () => {
  const refused = ['apt: { name: [curl, "kubelet={{ v }}"] }', 'dnf: name=kubeadm=1.34.2', 'package: { name: kubectl-1.33 }'];
  assert.equal(invalidIn(playbook(play('masters, vars: { v: 1.34.3 }', ...refused))), numbered(2, refused));
  const accepted = ['package: name=kubelet-1.34.3', 'apt: deb=/tmp/kubelet_1.34.3-1.1_amd64.deb', 'apt: name=kubelet=1.33 state=absent'];
  assert.equal(invalidIn(playbook(play('masters', ...accepted))), []);
});

test('a binary that a task downloads is no package', () => {
  const download = 'get_url: { url: "https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubelet", dest: /usr/bin/kubelet }';
  assert.equal(invalidIn(playbook(play('masters', download, 'service: name=kubelet state=restarted'))), []);
  assert.equal(invalidIn(playbook(play('masters', `command: ${apt('=1.34.3')}`))), [2]);
});

const LIST = '/etc/apt/sources.list.d/kubernetes.list';
const source = (minor: string) => `deb https://pkgs.k8s.io/core:/stable:/v${minor}/deb/ /`;
const write = (minor: string) => `echo '${source(minor)}' | tee ${LIST}`;
const INSTALL = apt('=1.34.3-1.1');

test('a repository that the file sets to another minor version than its package', () => {
  assert.equal(invalidIn(script(write('1.33'), INSTALL)), [2]);
  assert.equal(invalidIn(script(`sed -i s/v1.32/v1.33/ ${LIST}`, INSTALL)), [2]);
  assert.equal(invalidIn(document(write('1.33'), INSTALL)), [5]);
  const tasks = (minor: string) =>
    playbook(play('masters', `apt_repository: { repo: "${source(minor)}" }`, 'apt: name=kubeadm=1.34.3-1.1'));
  assert.equal(invalidIn(tasks('1.33')), [3]);
  assert.equal(invalidIn(tasks('1.34')), []);
});

test('a repository that a later step may correct, or that is only removed', () => {
  for (const change of [write('1.34'), `sed -i s/v1.33/v1.34/ ${LIST}`, `cp /tmp/new.list ${LIST}`])
    assert.equal(invalidIn(script(write('1.33'), change, INSTALL)), [], change);
  assert.equal(invalidIn(script(`sed -i '/v1.33/d' ${LIST}`, INSTALL)), []);
});

const DRAIN = 'command: "kubectl drain worker-1 --ignore-daemonsets"';
const use = (expression: string) => `command: "/opt/tool {{ ${expression} }}"`;
const REGISTER = 'command: cat /etc/release, register: wanted';

test('a variable that is set only for other hosts, in another play or under another name', () => {
  const after = (first: string, task: string) => invalidIn(playbook(first, play('workers', task, DRAIN)));
  assert.equal(after(play('masters', REGISTER), use('wanted.stdout')), [5]);
  assert.equal(after(play('masters', REGISTER), 'reboot: {}, when: wanted.rc == 0'), [5]);
  assert.equal(after(play('masters', 'set_fact: { wanted: a }'), use('wanted')), [5]);
  assert.equal(after(play('workers, vars: { wanted: a }', REGISTER.replace('wanted', 'r')), use('wanted')), [5]);
  assert.equal(after(play('workers', REGISTER), use('release.stdout')), [5]);
  assert.equal(invalidIn(playbook(play('workers, vars: { kube_release: a }', use('kube_relase'), DRAIN))), [2]);
});

test('a variable that may come from elsewhere, or whose absence the playbook expects', () => {
  const others = [
    use('wanted.stdout | default(1)'),
    use("hostvars['cp-1'].wanted.stdout"),
    `${use('wanted.stdout')}, when: flag`,
    use('extra'),
  ];
  for (const task of others) assert.equal(invalidIn(playbook(play('masters', REGISTER), play('workers', task, DRAIN))), [], task);
  const { 'plan.yml': text } = playbook(play('masters', 'set_fact: { wanted: a }'), play('workers', use('wanted'), DRAIN));
  assert.equal(invalidIn({ 'plan.yml': text }), []);
});

test.run();
