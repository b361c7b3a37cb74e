import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../../src/check.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { planDocument } from '../../../../src/input/runbooks/open.js';
import { CLUSTER, lintFiles, runbook } from '../helpers.js';
import { catalogueRules } from '../../../engine/judge/rules.js';
import { HOSTS, lintPlaybook, play, readPlaybook, timeline, timelineOf } from './helpers.js';
import { long } from '../../../long.js';

const REBOOT = 'reboot: {}';
const DRAIN = 'command: "kubectl drain {{ inventory_hostname }} --ignore-daemonsets", delegate_to: localhost';
const MARKER = 'stat: path=/run/reboot-required, register: marker';
const GET_NODE = 'command: "kubectl get node {{ inventory_hostname }} --no-headers", register: row';
const ONE_BY_ONE = ['reboot cp-1', 'reboot cp-2', 'reboot cp-3'];
const READY = `'(row.resources[0].status.conditions | selectattr("type", "eq", "Ready") | first).status == "True"'`;

const TIMELINES = {
  'forks limit a play without serial': [play('cluster', REBOOT), ['reboot cp-1 cp-2 cp-3 worker-1 worker-2', 'reboot worker-3 worker-4']],
  'reads a script that the play copies to the host': [
    play('cp-1', 'copy: { src: go.sh, dest: /tmp/ }', 'command: /tmp/go.sh'),
    ['async reboot cp-1'],
    { files: { 'files/go.sh': 'reboot' } },
  ],
  'reads a script that the play renders from a template': [
    play('cp-1', 'template: { src: go.j2, dest: /usr/bin/go.sh }', 'shell: sh /usr/bin/go.sh'),
    ['cordon cp-1'],
    { files: { 'templates/go.j2': '#!/bin/sh\nkubectl cordon {{ inventory_hostname }}' } },
  ],
  'recognizes a k3s installer that is downloaded first': [
    play('cp-1', 'get_url: { url: "https://get.k3s.io", dest: /tmp/i.sh }', 'shell: INSTALL_K3S_VERSION=v1.34.3+k3s1 /tmp/i.sh server'),
    ['run curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.34.3+k3s1 sh -s - server cp-1'],
  ],
  'ignores housekeeping on a host outside the cluster': [
    play('db', 'command: pg_dump shop') + play('cp-1', 'reboot:'),
    ['reboot cp-1'],
    { files: { 'hosts.ini': 'db\ncp-1' } },
  ],
  'finds the roles of a vendored project': [
    '- import_playbook: vendor/playbooks/all.yml',
    ['reboot cp-1'],
    { files: { 'vendor/playbooks/all.yml': '- { hosts: cp-1, roles: [r] }', 'vendor/roles/r/tasks/main.yml': '- reboot:' } },
  ],
  'finds a role in a collection': [
    '- { hosts: cp-1, roles: [acme.ops.r] }',
    ['reboot cp-1'],
    { files: { 'collections/ansible_collections/acme/ops/roles/r/tasks/main.yml': '- reboot:' } },
  ],
  'recognizes the k3s installer with a release channel': [
    play('cp-1', 'shell: /tmp/install.sh, environment: { INSTALL_K3S_CHANNEL: stable }'),
    ['run curl -sfL https://get.k3s.io | INSTALL_K3S_CHANNEL=stable sh - cp-1'],
  ],
  'async_status awaits the task before it': [
    play('cluster', `${DRAIN}, async: 600, poll: 0, register: job`, 'async_status: { jid: x }, register: s, until: s.finished'),
    ['drain cp-1 cp-2 cp-3 worker-1 worker-2 worker-3 worker-4'],
  ],
  'reads forks from ansible.cfg': [play('masters', REBOOT), ONE_BY_ONE, { files: { 'ansible.cfg': '[defaults]\nforks = 1' } }],
  'applies ansible-playbook options given after --': [
    play('all', REBOOT, `${DRAIN}, tags: x`),
    ONE_BY_ONE,
    { args: ['-bf1', '--limit=cp-*', '--skip-tags', 'x'] },
  ],
  'throttle limits one task only': [play('masters', DRAIN, `${REBOOT}, throttle: 1`), ['drain cp-1 cp-2 cp-3', ...ONE_BY_ONE]],
  'a delegated loop reboots its hosts one at a time': [
    play('localhost', `${REBOOT}, delegate_to: "{{ item }}", loop: "{{ groups.masters }}"`),
    ONE_BY_ONE,
  ],
  'matches hosts to nodes by ansible_host address': [
    play('all', REBOOT),
    ['reboot cp-2'],
    { files: { 'hosts.ini': 'beta ansible_host=192.0.2.12' } },
  ],
  'a reboot by command is not awaited': [play('cp-1', 'shell: reboot', 'wait_for_connection: {}'), ['async reboot cp-1', 'host-up']],
  'wait_for on a stopped ssh port is a host-down gate': [
    play('cp-1', 'shell: reboot', 'local_action: wait_for host=cp-1 port=22 state=stopped'),
    ['async reboot cp-1', 'host-down'],
  ],
  'post_reboot_delay runs during the reboot': [play('cp-1', 'reboot: post_reboot_delay=300'), ['reboot cp-1 | 300s']],
  'a kubectl test_command is no gate, because any API server may answer it': [
    play('cp-1', 'reboot: { test_command: kubectl get nodes }'),
    ['reboot cp-1'],
  ],
  'a test_command on the local /readyz is a gate': [
    play('cp-1', 'reboot: { test_command: "curl -fk https://localhost:6443/readyz" }'),
    ['reboot cp-1', 'apiserver-ready'],
  ],
  'until on kubectl output is a node-ready gate': [
    play('worker-1', REBOOT, `${GET_NODE}, until: "' Ready' in row.stdout"`),
    ['reboot worker-1', 'node-ready'],
  ],
  'an until condition that NotReady also satisfies is a wait that ends early': [
    play('worker-1', REBOOT, `${GET_NODE}, until: "'Ready' in row.stdout"`),
    ['reboot worker-1', { command: 'polling loop that ends on a node that is not ready' }],
  ],
  'until on a k8s_info result is a node-ready gate': [
    play('cp-1', REBOOT, `k8s_info: kind=Node name=cp-1, register: row, until: ${READY}`),
    ['reboot cp-1', 'node-ready'],
  ],
  'k8s_info with wait is a node-ready gate': [
    play('cp-1', REBOOT, 'k8s_info: { kind: Node, name: cp-1, wait: yes, wait_condition: { type: Ready } }'),
    ['reboot cp-1', 'node-ready'],
  ],
  'polling /readyz is an apiserver-ready gate': [
    play('cp-1', REBOOT, 'uri: "url=https://localhost:6443/readyz", register: r, until: r.status == 200'),
    ['reboot cp-1', 'apiserver-ready'],
  ],
  'state=started starts a service only if it is stopped': [
    play('cp-1', 'service: "name=kubelet state={{ item }}", loop: [started, stopped, started]'),
    ['stop kubelet cp-1', 'start kubelet cp-1'],
  ],
  'a wait under an unknown condition is skipped': [
    play('cp-1', MARKER, REBOOT, 'pause: seconds=9, when: marker.stat.exists'),
    ['reboot cp-1'],
  ],
  'a wait runs if it has the same unknown condition as the action before it': [
    play('cp-1', MARKER, 'block: [reboot: {}, pause: seconds=9], when: marker.stat.exists'),
    ['reboot cp-1', '9s'],
  ],
  'a wait that depends on a registered change runs after that change': [
    play('cp-1', `${REBOOT}, when: x, register: r`, 'pause: seconds=9, when: r is changed'),
    ['reboot cp-1', '9s'],
  ],
  'a fact set under an unknown condition does not hide a reboot': [
    play('cp-1', 'set_fact: skip=true, when: x', `${REBOOT}, when: not skip | default(false)`),
    ['reboot cp-1'],
  ],
  'a variable that may be undefined does not hide a reboot': [
    play('cp-1', 'set_fact: why=busy, when: x', `${REBOOT}, when: why is undefined`),
    ['reboot cp-1'],
  ],
  'a task that may have been skipped does not hide a reboot': [
    play('cp-1', `${DRAIN}, when: x, register: r`, `${REBOOT}, when: r is skipped`),
    ['drain cp-1', 'reboot cp-1'],
  ],
  '--var sets part of a result': [
    play('cp-1', MARKER, DRAIN, `${REBOOT}, when: marker.stat.exists`),
    ['drain cp-1'],
    { variables: { 'marker.stat.exists': 'false' } },
  ],
  'unset API fields are undefined': [
    play(
      'cp-1',
      'command: kubectl get node cp-1 -o json, register: r',
      `${REBOOT}, when: (r.stdout | from_json).spec.unschedulable is undefined`,
    ),
    ['reboot cp-1'],
  ],
  'loops over the nodes in kubectl output': [
    play(
      'localhost',
      'command: kubectl get nodes -l pool=a -o name, register: r',
      'command: "kubectl cordon {{ item }}", loop: "{{ r.stdout_lines }}"',
    ),
    ['cordon worker-1', 'cordon worker-2'],
  ],
  'kubeadm join with creates is skipped on a node that has joined': [
    play('cp-1', 'command: kubeadm join api creates=/etc/kubernetes/kubelet.conf', REBOOT),
    ['reboot cp-1'],
  ],
  'stopping the sandbox of a static Pod restarts it': [
    play('cp-1', 'shell: crictl pods --name kube-apiserver -q | xargs crictl stopp'),
    ['restart kube-apiserver cp-1'],
  ],
  'reads the file of the script module': [
    play('cp-1', 'script: unit.sh kubelet'),
    ['restart kubelet cp-1'],
    { files: { 'files/unit.sh': 'systemctl restart "$1"' } },
  ],
  'a premortem: comment declares what a task does, or skips it': [
    '- hosts: cp-1\n  tasks:\n    # premortem: { action: reboot }\n    - name: x\n      acme_power:\n    - reboot: # premortem: skip\n',
    ['reboot cp-1'],
  ],
  'a check before a delayed reboot proves nothing': [
    play('cp-1', 'shell: sleep 30 && reboot, async: 1, poll: 0', 'wait_for_connection: delay=10'),
    ['10s', 'async reboot cp-1'],
  ],
  'a connection check after a delayed reboot has begun is a host-up gate': [
    play('cp-1', 'shell: sleep 3 && reboot, async: 1, poll: 0', 'wait_for_connection: delay=60'),
    ['3s', 'async reboot cp-1', '57s', 'host-up'],
  ],
  'a health check with ignore_errors stays a step': [
    play('cp-1', REBOOT, 'command: etcdctl endpoint health --cluster, ignore_errors: yes'),
    ['reboot cp-1', 'etcd-healthy'],
  ],
  'a quoted command continues without indentation': [
    '- hosts: cp-1\n  tasks:\n  - shell: "systemctl restart\n\tkubelet"\n',
    ['restart kubelet cp-1'],
  ],
  'with the free strategy, hosts proceed independently': [
    play('"cp-1:cp-2", strategy: free', `${DRAIN}, when: inventory_hostname == 'cp-1'`, REBOOT),
    ['drain cp-1, reboot cp-1 | reboot cp-2'],
  ],
  'reads an ad-hoc ansible command': ['ansible masters -b -m reboot -f 1', ONE_BY_ONE, { file: 'run.sh' }],
  "follows a script's calls of ansible-playbook": [
    'for n in 1 2 3; do ansible-playbook p.yml -e target=cp-$n; done',
    ONE_BY_ONE,
    { file: 'run.sh', files: { 'p.yml': play('"{{ target }}"', REBOOT) } },
  ],
  'check mode changes nothing': ['ansible masters -C -m reboot', [], { file: 'run.sh' }],
};
for (const [name, [text, expected, options]] of Object.entries(TIMELINES))
  test(name, () => assert.equal(timelineOf(text, options), expected));

const PROBLEMS = [
  ['info', /marker\.stat\.exists/, play('cp-1', MARKER, `${REBOOT}, when: marker.stat.exists`)],
  ['info', /only after a failure/, play('cp-1', 'block: [reboot: {}], rescue: [reboot: {}]')],
  ['info', /acme/, play('cp-1', 'acme: {}')],
  ['warning', /--var wave=/, play('masters, serial: "{{ wave }}"', REBOOT)],
  ['warning', /mastres/, play('mastres', REBOOT)],
  ['warning', /wait_timeout/, play('cp-1', 'k8s_drain: name=cp-1')],
  ['warning', /step/, play('cp-1', REBOOT), { args: ['--step'] }],
  ['warning', /no Ansible inventory/, play('masters', REBOOT), { files: { 'hosts.ini': undefined } }],
  ['error', /--var target=/, play('"{{ target }}"', REBOOT)],
  ['error', /--var node=/, play('cp-1', 'command: "kubectl drain {{ node }}"')],
  ['error', /role absent/, play('cp-1, roles: [absent]', REBOOT)],
  ['error', /absent\.yml/, play('cp-1', 'include_tasks: absent.yml')],
  ['error', /ec2_instance/, play('cp-1', 'amazon.aws.ec2_instance: state=restarted')],
];
for (const [severity, pattern, text, options] of PROBLEMS)
  test(`reports ${pattern.source}`, () => {
    const { problems } = readPlaybook(text, options);
    assert.is(problems.find(({ message, advice }) => pattern.test(`${message} ${advice}`))?.severity, severity);
  });

const losesQuorum = (text, options = {}) =>
  lintPlaybook(text, options).findings.some(({ rule, severity }) => rule === 'outage/etcd-no-quorum' && severity === 'error');

long(test)('without serial, the control plane reboots at once', () => assert.ok(losesQuorum(play('masters', REBOOT))));

long(test)('serial does not protect the quorum if the reboot is not awaited', () =>
  assert.ok(losesQuorum(play('masters, serial: 1', 'shell: systemctl reboot, async: 30, poll: 0', 'pause: seconds=20'))),
);

long(test)('serial and a gate keep the quorum', () => {
  const text = play('masters, serial: 1', REBOOT, 'command: etcdctl endpoint health --cluster, register: r, until: r is succeeded');
  assert.equal(
    timelineOf(text),
    ONE_BY_ONE.flatMap((line) => [line, 'etcd-healthy']),
  );
  assert.not(losesQuorum(text));
});

test('an import sets a percentage, and group_vars override a role default', () => {
  const files = {
    'workers.yml': '- { hosts: "cluster:!masters", serial: "{{ wave | default(0) }}", roles: [patch] }',
    'group_vars/workers.yml': 'rest: 45\ntoken: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  00',
    'roles/patch/defaults/main.yml': 'rest: 5\nrest: 6',
    'roles/patch/vars/main.yml': '---\n# empty',
    'roles/patch/tasks/main.yml': '- include_tasks: cycle.yml',
    'roles/patch/tasks/cycle.yml':
      '- k8s_drain: { name: "{{ inventory_hostname }}", delete_options: { force: yes } }\n- pause: seconds={{ rest }}',
  };
  const { steps } = readPlaybook('- { import_playbook: workers.yml, vars: { wave: 40% } }', { files });
  assert.equal(
    timeline(steps),
    [1, 2, 3, 4].flatMap((n) => [`drain worker-${n}`, '45s']),
  );
  assert.equal(steps[0].steps[0].flags, { force: true });
});

long(test)('a kubeadm upgrade upgrades the control plane and the kubelet', () => {
  const upgrade = (version) =>
    play(
      'masters, serial: 1',
      'command: kubeadm upgrade apply -y v1.34.3, when: inventory_hostname == groups.masters | first',
      'command: kubeadm upgrade node, when: "inventory_hostname in groups.masters[1:]"',
    ) + play('worker-1', DRAIN, `apt: name=kubelet=${version}-1.1`, 'systemd: name=kubelet state=restarted');
  const cluster = parseInput({ file: 'cluster.yaml', text: CLUSTER.replaceAll('roles:', 'kubeletVersion: v1.34.2, roles:') });
  const skews = (version) =>
    check([runbook('site.yml', upgrade(version), { files: { 'hosts.ini': HOSTS } }), cluster], catalogueRules, {
      changes: false,
    }).report.findings.some(({ rule }) => rule.endsWith('/newer-than-apiserver'));
  assert.equal([skews('1.34.3'), skews('1.35.0')], [false, true]);
});

long(test)('the example loses the quorum until it has serial', () => {
  const example = (name) => readFileSync(new URL(`../../../../examples/runbooks/ansible/${name}`, import.meta.url), 'utf8');
  const text = example('reboot.yml');
  const files = { 'hosts.ini': example('hosts.ini') };
  assert.equal([losesQuorum(text, { files }), losesQuorum(text.replace('# serial', 'serial'), { files })], [true, false]);
});

test('state=restarted starts a service that was stopped', () => {
  const staysDown = (states) =>
    lintPlaybook(play('workers', `service: "name=kubelet state={{ item }}", loop: [${states}]`)).findings.some(
      ({ rule, severity }) => rule === 'outage/node-not-ready' && severity === 'error',
    );
  assert.equal([staysDown('stopped'), staysDown('stopped, restarted')], [true, false]);
});

test('a short stop on one worker at a time leaves the nodes Ready', () => {
  const text = play('workers, serial: 1', 'service: "name=k3s-agent state={{ item }}", loop: [stopped, started]', 'pause: seconds=60');
  assert.not(lintPlaybook(text).findings.some(({ rule, severity }) => rule === 'outage/node-not-ready' && severity === 'error'));
});

long(test)('a run step calls a playbook', () => {
  const { files } = runbook('site.yml', play('masters', MARKER, `${REBOOT}, when: marker.stat.exists`), {
    files: { 'hosts.ini': HOSTS },
  }).runbook;
  const text = JSON.stringify(planDocument('plan.json', [{ action: 'run', command: 'ansible-playbook site.yml' }]));
  const { findings } = lintFiles({ ...parseInput({ file: 'plan.json', text }), repository: files });
  assert.ok(findings.some(({ rule }) => rule === 'outage/etcd-no-quorum'));
  assert.ok(findings.some(({ message }) => message.includes('marker.stat.exists')));
});

test('a saved k3s installer gets its version from the environment', () => {
  const environment = 'environment: { INSTALL_K3S_VERSION: v1.34.3+k3s1, INSTALL_K3S_SKIP_START: "true", K3S_TOKEN: secret }';
  const { command, duration } = readPlaybook(play('cp-1', `command: /opt/k3s-install.sh, ${environment}`)).steps.at(-1);
  assert.is(command, 'curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.34.3+k3s1 INSTALL_K3S_SKIP_START=true sh -');
  assert.is(duration.likely, '15s');
});

test('a gate whose failure is ignored lets the play continue after its retries', () => {
  const check = 'uri: { url: "https://localhost:6443/readyz" }, register: r, until: r.status == 200, retries: 4, delay: 10';
  const limitOf = (task) => readPlaybook(play('cp-1', REBOOT, task)).steps.at(-1).continueAfter;
  assert.equal([limitOf(`${check}, ignore_errors: true`), limitOf(check)], ['40s', undefined]);
});

test('reports a reboot that is skipped on every host, and one in a cron job', () => {
  const problems = (...tasks) => readPlaybook(play('masters', ...tasks)).problems.map(({ severity, message }) => `${severity}: ${message}`);
  const optional = `${REBOOT}, when: "wanted | default(false)"`;
  assert.equal(problems(DRAIN, optional), ['info: this task is skipped on every host']);
  assert.equal(problems('command: kubectl cordon cp-1', optional), ['warning: this task is skipped on every host']);
  assert.equal(problems(`${REBOOT}, when: inventory_hostname == "cp-2"`), []);
  for (const upgrade of ['apt: upgrade=dist', 'dnf: { name: "*", state: latest }'])
    assert.equal(problems('command: kubectl cordon cp-1', `${upgrade}, when: "wanted | default(false)"`), [
      'warning: this task is skipped on every host',
    ]);
  assert.equal(problems('docker_container: name=kubelet restart=true'), [
    'error: the module docker_container looks disruptive and is not simulated',
  ]);
  const asList = 'command: { argv: [kubectl, drain, cp-1] }, when: "wanted | default(false)"';
  assert.equal(problems(asList, REBOOT), ['info: this task is skipped on every host']);
  assert.equal(problems('cron: { name: x, job: /sbin/reboot }'), ['error: the module cron looks disruptive and is not simulated']);
});

test('an installer keeps its arguments and its role if the version is in the environment of the task', () => {
  const commandOf = (task, settings = '') =>
    readPlaybook(play('worker-1', `${task}, environment: { INSTALL_K3S_VERSION: v1.34.3+k3s1${settings} }`)).steps.at(-1).command;
  for (const task of ['shell: curl -sfL https://get.k3s.io | sh -s - agent', 'command: /opt/k3s-install.sh agent'])
    assert.match(commandOf(task), /\+k3s1 sh -s - agent$/, task);
  assert.match(commandOf('shell: curl -sfL https://get.k3s.io | sh -s -- agent --node-name a'), /sh -s - agent --node-name a$/);
  assert.match(commandOf('command: /opt/k3s-install.sh', ', K3S_URL: "https://cp-1:6443"'), ' K3S_URL=');
  assert.match(commandOf('command: /opt/k3s-install.sh', ', INSTALL_K3S_EXEC: agent'), ' INSTALL_K3S_EXEC=agent ');
});

test.run();
