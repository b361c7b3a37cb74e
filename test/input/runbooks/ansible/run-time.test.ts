import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { jsonQuery } from '../../../../src/input/runbooks/ansible/jinja/json-query.js';
import { documentsOf } from '../../../../src/input/runbooks/documents.js';
import { runbookSteps } from '../../../../src/input/runbooks/interpret.js';
import { CLUSTER, runbook } from '../helpers.js';
import { HOSTS, play, readPlaybook, timeline, timelineOf } from './helpers.js';

const REBOOT = 'reboot: {}';
const DETACHED = 'shell: reboot, async: 1, poll: 0';
const when = (condition, task = REBOOT) => `${task}, when: "${condition}"`;
const DEBIAN = "ansible_os_family == 'Debian'";
const RED_HAT = "ansible_facts['os_family'] in ['RedHat', 'Suse']";
const RELEASE = 'https://github.com/k3s-io/k3s/releases/download/v1.34.3%2Bk3s1/k3s';
const INSTALL = 'run curl -sfL https://get.k3s.io | INSTALL_K3S_SKIP_START=true INSTALL_K3S_VERSION=v1.34.3+k3s1 sh - cp-1';

const TIMELINES = {
  'the same action for two Linux distributions is one step': [[when(DEBIAN), when(RED_HAT)], ['reboot cp-1']],
  'the same upgrade for two package managers is one step': [
    [when(DEBIAN, 'apt: upgrade=dist'), when(RED_HAT, 'dnf: name=* state=latest')],
    ['run apt-get upgrade -y cp-1'],
  ],
  'the same action under a condition and its negation is one step': [[when('x'), when('not x')], ['reboot cp-1']],
  'actions under conditions that may all hold are separate steps': [
    [when(DEBIAN), when("ansible_os_family != 'RedHat'"), when('y')],
    ['reboot cp-1', 'reboot cp-1', 'reboot cp-1'],
  ],
  'different actions for two Linux distributions are both simulated': [
    [when(DEBIAN, 'service: name=kubelet state=restarted'), when(RED_HAT)],
    ['restart kubelet cp-1', 'reboot cp-1'],
  ],
  'waiting for a low uptime is a node-rebooted gate': [
    [DETACHED, 'command: cut -d. -f1 /proc/uptime, register: up, until: up.stdout | int < 300'],
    ['async reboot cp-1', 'node-rebooted'],
  ],
  'waiting for a high uptime is no gate': [[DETACHED, 'setup: {}, until: ansible_uptime_seconds > 60'], ['async reboot cp-1']],
  'waiting for a new boot ID is a node-rebooted gate': [
    [DETACHED, 'slurp: src=/proc/sys/kernel/random/boot_id, register: now, until: now.content != before.content'],
    ['async reboot cp-1', 'node-rebooted'],
  ],
  'until with json_query is a node-ready gate': [
    [
      REBOOT,
      `k8s_info: kind=Node name=cp-1, register: r, until: "r.resources | json_query(\\"[].status.conditions[?type=='Ready'].status[] | [0]\\") == 'True'"`,
    ],
    ['reboot cp-1', 'node-ready'],
  ],
  'an environment lookup uses its default': [
    [`command: "{{ lookup('env', 'KUBECTL') | default('kubectl', true) }} cordon cp-2"`],
    ['cordon cp-2'],
  ],
  'a k3s binary that is downloaded and then copied is an installation': [
    [`get_url: { url: "${RELEASE}", dest: /tmp/next }`, 'copy: src=/tmp/next dest=/usr/local/bin/k3s'],
    [INSTALL],
  ],
  'downloads of the k3s binary for each architecture are one installation': [
    ['', '-arm64'].map((suffix) =>
      when(`arch is search('${suffix}')`, `get_url: { url: "${RELEASE}${suffix}", dest: /usr/local/bin/k3s }`),
    ),
    [INSTALL],
  ],
  'recognizes kubectl at an unknown path': [
    ['command: "{{ kubectl_bin }} cordon cp-2"', 'shell: { _raw_params: "{{ bin }}/kubectl cordon cp-3" }'],
    ['cordon cp-2', 'cordon cp-3'],
  ],
  'installing one package with two package managers is one step': [
    [when(DEBIAN, 'apt: name=kubelet=1.34.3-1.1'), when(RED_HAT, 'dnf: name=kubelet-1.34.3')],
    ['run apt-get install -y kubelet=1.34.3-1.1 cp-1'],
  ],
  'evaluates backslash escapes in a condition': [[`${REBOOT}, when: '"a b" is search("a\\\\sb")'`], ['reboot cp-1']],
  'evaluates string methods in templates': [
    [`command: "kubectl cordon {{ '%s-%d' | format('cp.a.b'.split('.', 1)[0], [1, 2][::-1][0]) }} {{ 'cp-3.'.rstrip('.') }}"`],
    ['cordon cp-2 cp-3'],
  ],
  'a retried ping is a host-up gate': [
    [DETACHED, 'ping: {}, register: r, until: r is succeeded'],
    ['async reboot cp-1', 'host-up'],
  ],
  'polling the content of /readyz is an apiserver-ready gate': [
    [REBOOT, `uri: { url: "https://localhost:6443/readyz" }, register: r, until: r.content == 'ok'`],
    ['reboot cp-1', 'apiserver-ready'],
  ],
  'a JSON patch of spec.unschedulable is a cordon': [
    ['k8s_json_patch: { kind: Node, name: cp-2, patch: [{ path: /spec/unschedulable, value: true }] }'],
    ['cordon cp-2'],
  ],
  'the helm module is read as helm upgrade --install': [
    ['helm: { name: web, chart_ref: shop/web, release_namespace: shop }'],
    ['run helm upgrade --install web shop/web --namespace=shop cp-1'],
  ],
  'restarting NetworkManager is no disruption': [['service: name=NetworkManager.service state=restarted', REBOOT], ['reboot cp-1']],
  'matches a virtual machine to the node with its name': [
    ['proxmox_kvm: "name=worker-1 state={{ item }}", loop: [started, stopped, started]'],
    ['shutdown worker-1', 'async start worker-1'],
  ],
};
for (const [name, [tasks, expected]] of Object.entries(TIMELINES))
  test(name, () => assert.equal(timelineOf(play('cp-1', ...tasks)), expected));

test('a k3s binary that mv puts into place is an installation', () =>
  assert.ok(
    timelineOf(play('cp-1', `get_url: { url: "${RELEASE}", dest: /tmp/next }`, 'command: mv /tmp/next /usr/local/bin/k3s')).includes(
      INSTALL,
    ),
  ));

test("reports a check that fails with the playbook's own variables", () => {
  const text = play('cp-1', `assert: { that: "confirm | default('') == 'yes'" }`, REBOOT);
  const count = (variables) => readPlaybook(text, { variables }).problems.length;
  assert.equal([count({}), count({ confirm: 'yes' })], [1, 0]);
});

test('evaluates set statements in templates', () => {
  const cordoned = (template) =>
    timelineOf(play('cp-1', `set_fact: { nodes: "${template}" }`, 'command: "kubectl cordon {{ item }}", loop: "{{ nodes }}"'));
  const collect = (condition) =>
    `{% set l = [] %}{% for h in groups.masters %}{% if ${condition} %}{% set _ = l.append(h) %}{% endif %}{% endfor %}{{ l }}`;
  assert.equal(cordoned(collect("h != 'cp-2'")), ['cordon cp-1', 'cordon cp-3']);
  assert.equal(cordoned(collect('h != unknown')), ['cordon cp-1', 'cordon cp-2', 'cordon cp-3']);
  assert.equal(cordoned('{% set ns = namespace(l=[]) %}{% for h in groups.masters %}{% set ns.l = [h] %}{% endfor %}{{ ns.l }}'), [
    'cordon cp-3',
  ]);
  assert.equal(cordoned("{% set l = ['cp-1'] %}{% if true %}{% set l = ['cp-2'] %}{% endif %}{{ l }}"), ['cordon cp-2']);
  assert.equal(cordoned("{% set l = ['cp-1'] %}{% for h in groups.masters %}{% set l = [h] %}{% endfor %}{{ l }}"), ['cordon cp-1']);
  assert.equal(cordoned("{% set _ = groups.masters.append('x') %}{{ groups.masters }}"), []);
});

test('evaluates json_query expressions', () => {
  const data = {
    items: [
      { id: 'a', tags: ['x', 'y'] },
      { id: 'b', tags: ['z'], 'is.up': true },
    ],
  };
  const queries = {
    'items[*].id': ['a', 'b'],
    'items[].tags[]': ['x', 'y', 'z'],
    'items[*].tags[0]': ['x', 'z'],
    'items[?id==\'b\']."is.up" | [0]': true,
    'items[?id!=`a`].id': ['b'],
    absent: null,
    'length(items)': undefined,
  };
  for (const [query, expected] of Object.entries(queries)) assert.equal(jsonQuery(data, query), expected, query);
});

const [k3s] = read([parseInput({ file: 'cluster.yaml', text: CLUSTER.replace('v1.34.2', 'v1.34.2+k3s1') })]).inventories;

function onK3s(...tasks) {
  const parsed = runbook('site.yml', play('"cp-1:worker-1", serial: 1', ...tasks), { files: { 'hosts.ini': HOSTS } });
  return timeline(documentsOf(runbookSteps(parsed, parsed.runbook, k3s).steps));
}

const restart = (unit, condition) => when(condition, `service: name=${unit} state=restarted`);
const ROLE_TESTS = {
  'a unit file': ['stat: path=/etc/systemd/system/k3s.service, register: r', 'r.stat.exists'],
  'the server directory': ['stat: path=/var/lib/rancher/k3s/server, register: r', 'r.stat.exists'],
  'service facts': ['service_facts: {}', "ansible_facts.services['k3s.service'] is defined"],
  'an exit status': ['command: systemctl is-active k3s, register: r, failed_when: false', 'r.rc == 0'],
};
for (const [name, [probe, isServer]] of Object.entries(ROLE_TESTS))
  test(`k3s servers are distinguished from agents by ${name}`, () =>
    assert.equal(onK3s(probe, restart('k3s', isServer), restart('k3s-agent', `not (${isServer})`)), [
      'restart k3s cp-1',
      'restart k3s-agent worker-1',
    ]));

test('when both k3s units are restarted and failures are ignored, each node restarts its own unit', () =>
  assert.equal(onK3s('service: "name={{ item }} state=restarted", loop: [k3s, k3s-agent], failed_when: false'), [
    'restart k3s cp-1',
    'restart k3s-agent worker-1',
  ]));

test("a k3s unit with a computed name is resolved by the node's role", () =>
  assert.equal(onK3s('service: "name={{ k3s_unit.stdout }} state=restarted"'), ['restart k3s cp-1', 'restart k3s-agent worker-1']));

test("a response from a k3s server's own API shows that its etcd member has rejoined", () =>
  assert.equal(onK3s('reboot: { test_command: kubectl get nodes }').slice(0, 3), ['reboot cp-1', 'apiserver-ready', 'etcd-healthy']));

test("polling a k3s server's API is an etcd gate only if it is the server's own API", () => {
  const poll = 'command: k3s kubectl get --raw=/readyz, register: r, until: r.rc == 0';
  const waitsForEtcd = (task) => onK3s(REBOOT, task).includes('etcd-healthy');
  assert.equal([poll, `${poll}, delegate_to: cp-2`, `${poll}, environment: { KUBECONFIG: /root/vip }`].map(waitsForEtcd), [
    true,
    false,
    false,
  ]);
});

test('a polled script that ends with an etcd health check is a gate, unless its failure is ignored', () => {
  const script = 'pod=$(find-pod)\\n[ -n \\"$pod\\" ] || exit 1\\nkubectl exec $pod -- etcdctl endpoint health --cluster';
  const waits = (text) => timelineOf(play('cp-1', REBOOT, `shell: "${text}", register: r, until: r.rc == 0`)).includes('etcd-healthy');
  assert.equal([script, `${script} || true`].map(waits), [true, false]);
});

test('installing a binary that was downloaded earlier takes one second', () => {
  const tasks = [`get_url: { url: "${RELEASE}", dest: /tmp/next }`, 'copy: src=/tmp/next dest=/usr/local/bin/k3s'];
  assert.is(readPlaybook(play('cp-1', ...tasks)).steps[0].duration, '1s');
});

test('evaluates file and fileglob lookups', () => {
  const files = {
    'steps/a.yml': '- command: kubectl cordon {{ lookup("file", "next") }}',
    'steps/b.yml': '- reboot:',
    'files/next': 'cp-2\n',
  };
  assert.equal(timelineOf(play('cp-1', 'include_tasks: "{{ item }}", with_fileglob: "steps/*.yml"'), { files }), [
    'cordon cp-2',
    'reboot cp-1',
  ]);
});

test('an include with a wholly unknown name reads no file', () =>
  assert.match(readPlaybook(play('cp-1', 'include_tasks: "{{ a }}{{ b }}"')).problems[0].message, /task file/));

test('two branches of kubeadm upgrade that differ only in confirming flags are one upgrade', () => {
  const upgrade = (condition, flags) => when(condition, `command: kubeadm upgrade apply v1.34.3 ${flags}`);
  const stepsOf = (...tasks) => timelineOf(play('cp-1', ...tasks));
  assert.is(stepsOf(upgrade(DEBIAN, '-y'), upgrade(RED_HAT, '--yes --force')).length, 1);
  assert.is(stepsOf(upgrade(DEBIAN, '-y'), upgrade(RED_HAT, '-y --etcd-upgrade=false')).length, 2);
});

test('the service facts show Docker as running only if it is the container runtime', () => {
  const text = play('worker-1', 'service_facts: {}', when("ansible_facts.services['docker.service'].state == 'running'"));
  const stepsWith = (container_manager) => timelineOf(text, { variables: { container_manager } });
  assert.equal(['docker', 'containerd'].map(stepsWith), [['reboot worker-1'], []]);
});

test('first_found includes the first file that exists, and tries every path for a file before the next file', () => {
  const files = { 'b/first.yml': '- reboot: {}\n', 'a/second.yml': '- service: name=kubelet state=restarted\n' };
  const including = (terms) => timelineOf(play('worker-1', `include_tasks: "{{ lookup('first_found', ${terms}) }}"`), { files });
  assert.equal(including("['missing.yml', 'b/first.yml', 'a/second.yml']"), ['reboot worker-1']);
  assert.equal(including("{'files': ['first.yml', 'second.yml'], 'paths': ['a', 'b']}"), ['reboot worker-1']);
});

test.run();
