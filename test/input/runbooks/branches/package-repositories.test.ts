/** Packages of another minor version need their repository. The cluster is at 1.35. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { lintPlan } from '../../../pairs/judge.js';
import { entriesFor, planOf, script, statusWith } from './plans.js';
import { long } from '../../../long.js';

const questionsOf = (text, file) =>
  lintPlan(planOf(text, [], file))
    .concerns.filter(({ message }) => message.includes('may not find'))
    .map(({ message, location }) => `${location.line}: ${message}`);
const on = (node, ...commands) => commands.map((command) => `ssh ${node} ${JSON.stringify(command)}`);
const asked = (...lines) => questionsOf(script(...lines.flat())).join();

const LIST = '/etc/apt/sources.list.d/kubernetes.list';
const SOURCE = 'deb https://pkgs.k8s.io/core:/stable:/v1.36/deb/ /';
const SWITCH = `sudo sed -i s/v1.35/v1.36/ ${LIST}`;
const UPDATE = 'sudo apt-get -q update';
const INSTALL = 'sudo apt-get install -y kubeadm=1.36.3-1.1';
const DNF = 'sudo dnf install -y kubeadm-1.36.3';

const ENABLED = {
  sed: [SWITCH, UPDATE, INSTALL],
  tee: [`echo '${SOURCE}' | sudo tee ${LIST}`, UPDATE, INSTALL],
  'a redirection': [`echo '${SOURCE}' >${LIST}`, UPDATE, INSTALL],
  'add-apt-repository': [`sudo add-apt-repository -y '${SOURCE}'`, INSTALL],
  'one line': [[SWITCH, UPDATE, INSTALL].join(' && ')],
  'a file of dnf': ['sudo sed -i s/v1.35/v1.36/ /etc/yum.repos.d/kubernetes.repo', DNF],
  'a flag of dnf': [`${DNF} --enablerepo=kubernetes-1.36`],
  'the same minor version': [INSTALL.replace('1.36.3', '1.35.7')],
};
for (const [name, commands] of Object.entries(ENABLED))
  test(`no question with ${name}`, () => assert.is(asked(on('cp-1', ...commands)), ''));

const NOT_ENABLED = {
  'no change': on('cp-1', UPDATE, INSTALL),
  dnf: on('cp-1', DNF),
  'another repository': on('cp-1', 'sudo cp /tmp/docker.list /etc/apt/sources.list.d/docker.list', UPDATE, INSTALL),
  'a copy of unknown content': on('cp-1', `sudo cp /tmp/kubernetes.list ${LIST}`, UPDATE, INSTALL),
  'a backup': on('cp-1', `sudo cp ${LIST} ${LIST}.before-1.36`, UPDATE, INSTALL),
  'a change of the mode': on('cp-1', `sudo chmod 644 ${LIST}`, UPDATE, INSTALL),
  'a later change': on('cp-1', INSTALL, SWITCH, UPDATE),
  'a query': on('cp-1', `grep v1.36 ${LIST} || true`, UPDATE, INSTALL),
  'another node': [...on('cp-2', SWITCH, UPDATE, INSTALL), ...on('cp-1', UPDATE, INSTALL)],
  'the machine that runs the script': [SWITCH, UPDATE, ...on('cp-1', INSTALL)],
};
for (const [name, lines] of Object.entries(NOT_ENABLED))
  test(`a question with ${name}`, () =>
    assert.match(
      asked(lines),
      /^\d: this command may not find kubeadm 1.36, because no earlier step on cp-1 is known to enable the package repository of v1.36$/,
    ));

test('a substitution that leaves another version is a mistake', () => {
  for (const edit of ['s/v1.34/v1.35/', 's/v1.36/v1.35/']) {
    const { concerns } = lintPlan(planOf(script(...on('cp-1', `sudo sed -i ${edit} ${LIST}`, UPDATE, INSTALL))));
    assert.match(concerns.find(({ rule }) => rule === 'plan/invalid-command').message, 'sets the package repository to v1.35');
  }
});

test('apt must read the lists of the new repository', () => {
  assert.match(asked(on('cp-1', UPDATE, SWITCH, INSTALL)), /^5: .* updates the package lists after the change of the repository$/);
});

const playbook = (...tasks) => `- hosts: cp-1\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`;
const APT = 'apt: { name: kubeadm=1.36.3-1.1, update_cache: true }';

long(test)('a playbook gets the same question, unless a task enables the repository', () => {
  assert.match(questionsOf(playbook(APT), 'plan.yml').join(), /^3: this command may not find kubeadm 1.36/);
  assert.is(questionsOf(playbook(`template: { src: kubernetes.list.j2, dest: ${LIST} }`, APT), 'plan.yml').length, 1);
  for (const task of [
    `apt_repository: { repo: "${SOURCE}" }`,
    'apt_repository: { repo: "deb https://mirror.example/kubernetes/v1.36/ /" }',
    `replace: { path: ${LIST}, regexp: v1.35, replace: v1.36 }`,
    `shell: ${SWITCH}`,
  ])
    assert.equal(questionsOf(playbook(task, APT), 'plan.yml'), [], task);
});

test('an entry accepts the question', () => {
  const text = script(...on('cp-1', UPDATE, INSTALL));
  assert.is(statusWith(entriesFor(planOf(text)), text), 0);
});

test.run();
