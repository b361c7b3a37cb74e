import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { claimsOf, contradict, implies } from '../../../../src/input/runbooks/ansible/claims.js';
import { HOSTS, play, readPlaybook, timeline, timelineOf } from './helpers.js';

const REBOOT = 'reboot: {}';
const PROBE = 'stat: path=/run/marker, register: r';
const DRAIN = 'command: "kubectl drain {{ inventory_hostname }}"';
const READY = 'command: "kubectl wait --for=condition=Ready node/{{ inventory_hostname }}"';
const when = (condition, ...tasks) => tasks.map((task) => `${task}, when: "${condition}"`);
const severitiesOf = ({ problems }) => [...new Set(problems.map(({ severity }) => severity))];

const MARKED = "groups.masters | map('extract', hostvars) | selectattr('r.stat.exists') | map(attribute='inventory_hostname') | list";
const SELECTIONS = {
  'a host list that is filtered at run time': [`set_fact: { l: "{{ ${MARKED} | sort }}" }`],
  'a difference of host lists': ['set_fact: { l: "{{ groups.masters | difference(skipped.stdout_lines) }}" }'],
  'a list that a loop extends': [
    'set_fact: { l: "{{ l | default([]) + [item] }}" }, loop: "{{ groups.masters }}", when: "hostvars[item].r.stat.exists"',
  ],
  'a conditional expression': [
    'set_fact: { l: "{{ l | default([]) + ([item] if hostvars[item].r.stat.exists else []) }}" }, loop: "{{ groups.masters }}"',
  ],
  'a list in a Jinja namespace': [
    'set_fact: { l: "{% set ns = namespace(l=[]) %}{% for h in groups.masters if hostvars[h].r.stat.exists %}{% set ns.l = ns.l + [h] %}{% endfor %} {{ ns.l }}" }',
  ],
};
for (const [name, tasks] of Object.entries(SELECTIONS))
  test(`every candidate of ${name} is a target`, () => {
    const choose = play('masters', PROBE) + play('localhost', ...tasks);
    const uses = [
      play(`"{{ hostvars.localhost.l | join(',') }}", serial: 1`, REBOOT),
      play('localhost', `${REBOOT}, delegate_to: "{{ item }}", loop: "{{ l }}", when: l | length > 0`),
      play('localhost', 'add_host: "name={{ item }} groups=chosen", with_items: "{{ l }}"') + play('chosen, serial: 1', REBOOT),
    ];
    for (const use of uses) {
      const read = readPlaybook(choose + use);
      assert.equal([timeline(read.steps), severitiesOf(read)], [['reboot cp-1', 'reboot cp-2', 'reboot cp-3'], ['info']]);
    }
  });

test('the first item and the length of a host list that is filtered at run time stay unknown', () => {
  const choose = play('masters', PROBE);
  assert.equal(severitiesOf(readPlaybook(choose + play(`"{{ ${MARKED} | first }}"`, REBOOT))), ['error']);
  assert.equal(timelineOf(choose + play('cp-1', ...when(`${MARKED} | length < 3`, REBOOT))), ['reboot cp-1']);
});

test('a group_by group with a run-time key has every host that may join it', () => {
  const grouping = play('cp-1:cp-2', PROBE, 'group_by: "key=marked_{{ r.stat.exists }}"');
  assert.equal(timelineOf(grouping + play('marked_True', REBOOT)), ['reboot cp-1 cp-2']);
  assert.equal(timelineOf(grouping + play('"masters:!marked_False"', REBOOT)), ['reboot cp-1 cp-2 cp-3']);
  assert.ok(severitiesOf(readPlaybook(grouping + play('marked_True', REBOOT) + play('marked_False', REBOOT))).includes('warning'));
});

const KUBELET = 'service: name=kubelet state=restarted';
const BRANCHES = {
  'alternative blocks that do the same are simulated once': [
    [...when("os == 'a'", 'apt: upgrade=dist', REBOOT), ...when("os == 'b'", 'dnf: name=* state=latest', REBOOT)],
    ['run apt-get upgrade -y cp-1', 'reboot cp-1'],
  ],
  'of two alternative branches, the one that does more is simulated': [
    [...when('x', REBOOT), ...when('not x', KUBELET, REBOOT)],
    ['restart kubelet cp-1', 'reboot cp-1'],
  ],
  'of two alternative branches, the one without a gate is simulated': [
    [...when('x', REBOOT, READY), ...when('not x', REBOOT)],
    ['reboot cp-1'],
  ],
  'a branch with a drain does not hide a branch that reboots without one': [
    [...when('x', DRAIN, REBOOT), ...when('not x', REBOOT)],
    ['drain cp-1', 'reboot cp-1', 'reboot cp-1'],
  ],
  'conditions on a re-registered result are not treated as opposites': [
    [PROBE, ...when('r.stat.exists', REBOOT), PROBE, ...when('not r.stat.exists', REBOOT)],
    ['reboot cp-1', 'reboot cp-1'],
  ],
  'a wait runs if its condition follows from that of the action before it': [
    [
      PROBE,
      ...when('r.stat.exists and (y or z)', REBOOT),
      ...when('r.stat.exists | default(false) | bool', READY),
      ...when('y', 'pause: seconds=9'),
    ],
    ['reboot cp-1', 'node-ready'],
  ],
};
for (const [name, [tasks, expected]] of Object.entries(BRANCHES))
  test(name, () => assert.equal(timelineOf(play('cp-1', ...tasks)), expected));

test('equivalent and opposite when conditions are recognized however they are written', () => {
  const holds = (relation, a, b) => claimsOf(a).some((claim) => claimsOf(b).some((other) => relation(claim, other)));
  const opposites = [
    ["'a' in r.stdout", "'a' not in r.stdout"],
    ['r.rc == 0', 'not (r.rc == 0)'],
    ['l | length > 0', 'l | length == 0'],
    ['r is changed', 'r.changed == false'],
    ['v != target', 'v == target'],
  ];
  for (const [a, b] of opposites) assert.equal([holds(contradict, a, b), holds(implies, a, b)], [true, false], a);
  assert.not(holds(contradict, 'a or b', 'not a'));
  assert.not(holds(contradict, 'not (a and b)', 'a'));
  assert.ok(holds(implies, "os == 'a'", "os in ['a', 'b']"));
});

test('a host outside the cluster is left out with a warning', () => {
  const read = (groups) => readPlaybook(play('"cp-1:box", serial: 1', REBOOT), { files: { 'hosts.ini': `${HOSTS}${groups}\nbox\n` } });
  assert.equal([timeline(read('[storage]').steps), severitiesOf(read('[storage]'))], [['reboot cp-1'], ['warning']]);
  assert.equal(timeline(read('[k8s_workers]').steps), ['reboot cp-1', 'reboot box']);
});

test('a node name that is looked up at run time is taken to be the current host', () => {
  const lookup = 'slurp: src=/etc/hostname, register: file';
  const drain = 'command: "kubectl drain {{ file.content | b64decode }}"';
  assert.equal(timelineOf(play('cp-2', lookup, drain)), ['drain cp-2']);
  assert.equal(timelineOf(play('cp-2', 'command: "kubectl drain {{ victim }}"')), []);
  const delegated = readPlaybook(play('worker-1', 'command: "kubectl drain {{ name_in_cluster }}", delegate_to: cp-1'));
  assert.equal([timeline(delegated.steps), severitiesOf(delegated)], [['drain worker-1'], ['warning']]);
});

test('recognizes commands with unknown program paths and unknown drain options', () =>
  assert.equal(
    timelineOf(play('cp-1', 'command: "{{ cli }} drain cp-2 --timeout={{ limit }}s"', 'command: "{{ bin }}/kubeadm upgrade node"')),
    ['drain cp-2', 'run kubeadm upgrade node cp-1'],
  ));

test('commands use the default of a prompt, but a confirmation is unknown', () => {
  const prompts = 'cp-1, vars_prompt: [{ name: node, default: cp-2 }, { name: sure, default: "no" }]';
  assert.equal(timelineOf(play(prompts, ...when("sure == 'yes'", 'command: "kubectl cordon {{ node }}"'))), ['cordon cp-2']);
});

const GET = 'command: kubectl get node cp-1 --no-headers, register: n';
const POLLS = {
  'checks of version and readiness': `${GET}, until: "' Ready' in n.stdout and wanted_version in n.stdout"`,
  'a filter for a version': 'shell: kubectl get node cp-1 | grep -w Ready | grep v1.35.1, register: n, until: n.rc == 0',
  failed_when: `${GET}, failed_when: "'NotReady' in n.stdout", retries: 30`,
  'the wait of the k8s module': 'k8s: { kind: Node, name: cp-1, wait: true, wait_condition: { type: Ready } }',
};
for (const [name, poll] of Object.entries(POLLS))
  test(`a poll with ${name} is a gate`, () =>
    assert.equal(timelineOf(play('cp-1', 'apt: name=kubelet=1.35.1-1.1', KUBELET, poll)).slice(2), ['node-ready']));

test("the package version comes from the search pattern, or from a --var for the task's output", () => {
  const installed = (search, variables) =>
    timelineOf(play('cp-1', `shell: "${search}", register: found`, 'apt: "name=kubelet={{ found.stdout }}"'), { variables }).at(-1);
  assert.is(installed("apt-cache madison kubelet | grep 1.35.2 | awk '{print $3}'", {}), 'run apt-get install -y kubelet=1.35.2 cp-1');
  assert.is(installed('cat /srv/wanted', { found: '1.35.3' }), 'run apt-get install -y kubelet=1.35.3 cp-1');
});

test('kubeadm prints the version that was installed', () => {
  const tasks = ['apt: name=kubeadm=1.35.2-1.1', 'command: kubeadm version -o short, register: v'];
  const apply = when("v.stdout != 'v1.35.2'", 'command: "kubeadm upgrade apply {{ v.stdout }}"');
  assert.is(timelineOf(play('cp-1', ...tasks, ...apply)).at(-1), 'run kubeadm upgrade apply v1.35.2 cp-1');
});

test('an installer that is saved under any name keeps its environment', () => {
  const tasks = ['get_url: url=https://get.k3s.io dest=/tmp/get', 'command: /tmp/get, environment: { INSTALL_K3S_VERSION: v1.35.1+k3s1 }'];
  assert.match(timelineOf(play('cp-1', ...tasks)).join(), 'INSTALL_K3S_VERSION=v1.35.1+k3s1');
});

test('reads a k8s definition given as a YAML string', () =>
  assert.equal(timelineOf(play('cp-1', 'k8s: { definition: "{ kind: Node, metadata: { name: cp-2 }, spec: { unschedulable: true } }" }')), [
    'cordon cp-2',
  ]));

test('finds an inventory in a folder of any name, and the variables of a derived group', () => {
  const text = play('workers', 'command: "kubectl cordon {{ spare }}", run_once: true');
  const inventories = [{ 'config/lab-inventory.ini': `${HOSTS}[all:vars]\nspare=cp-3\n` }, { 'group_vars/tag_k8s.yml': 'spare: cp-3\n' }];
  for (const files of inventories) assert.equal(timelineOf(text, { files: { 'hosts.ini': undefined, ...files } }), ['cordon cp-3']);
});

const RESULTS = {
  'output that depends on a file is unknown': [
    ['shell: "[ -f /run/fresh ] && echo ok", register: r, failed_when: false', ...when("r.stdout != 'ok'", REBOOT)],
    ['reboot cp-1'],
  ],
  'a gate after an action is assumed to pass': [
    [REBOOT, `${READY}, register: r, ignore_errors: true`, ...when('r is failed', KUBELET)],
    ['reboot cp-1', 'node-ready'],
  ],
  'a node is assumed to exist and to run its kubelet': [
    [
      'command: kubectl get node cp-1, register: n, failed_when: false',
      'command: systemctl is-active kubelet, register: k, failed_when: false',
      ...when("n.rc != 0 or k.stdout != 'active'", KUBELET),
      REBOOT,
    ],
    ['reboot cp-1'],
  ],
  'the rescue block of a needs-restarting check is assumed to run': [
    ['block: [{ command: needs-restarting -r }], rescue: [{ reboot: {} }]'],
    ['reboot cp-1'],
  ],
};
for (const [name, [tasks, expected]] of Object.entries(RESULTS))
  test(name, () => assert.equal(timelineOf(play('cp-1', ...tasks)), expected));

const NODE_LISTS = {
  'the pipe lookup': `loop: "{{ lookup('pipe', 'kubectl get node cp-2 -o name').splitlines() }}"`,
  'the lines lookup': 'with_lines: kubectl get node cp-2 -o name',
  'the k8s lookup': `loop: "{{ query('kubernetes.core.k8s', kind='Node', resource_name='cp-2') | map(attribute='metadata.name') }}"`,
};
for (const [name, loop] of Object.entries(NODE_LISTS))
  test(`${name} is answered from the cluster data`, () =>
    assert.equal(timelineOf(play('localhost', `command: "kubectl cordon {{ item }}", ${loop}`)), ['cordon cp-2']));

test('a node query that filters on an unknown field may return every node', () => {
  const query = `shell: "kubectl get nodes -o json | jq -r '.items[] | select(.metadata.annotations.stale) | .metadata.name'", register: n`;
  const steps = timelineOf(play('localhost', query, `${REBOOT}, delegate_to: "{{ item }}", loop: "{{ n.stdout_lines }}"`));
  assert.ok(['reboot cp-1', 'reboot worker-4'].every((step) => steps.includes(step)));
});

for (const [probe, isControlPlane] of [
  ['stat: path=/etc/kubernetes/admin.conf', 'r.stat.exists'],
  ['shell: "kubectl get node {{ inventory_hostname }} | grep control-plane", failed_when: false', 'r.rc == 0'],
])
  test(`control plane nodes are distinguished from workers by ${isControlPlane}`, () =>
    assert.equal(timelineOf(play('cp-1:worker-1', `${probe}, register: r`, ...when(isControlPlane, REBOOT))), ['reboot cp-1']));

test.run();
