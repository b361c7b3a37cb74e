import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/read/read.js';
import { parseInput } from '../../../src/read/parse.js';
import { jsonQuery } from '../../../src/runbooks/ansible/jinja/json-query.js';
import { documentsOf } from '../../../src/runbooks/documents.js';
import { runbookSteps } from '../../../src/runbooks/interpret.js';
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
  'one action for two distributions': [[when(DEBIAN), when(RED_HAT)], ['reboot cp-1']],
  'one upgrade for two package managers': [
    [when(DEBIAN, 'apt: upgrade=dist'), when(RED_HAT, 'dnf: name=* state=latest')],
    ['run apt-get upgrade -y cp-1'],
  ],
  'a condition and its negation': [[when('x'), when('not x')], ['reboot cp-1']],
  'conditions that may both hold': [
    [when(DEBIAN), when("ansible_os_family != 'RedHat'"), when('y')],
    ['reboot cp-1', 'reboot cp-1', 'reboot cp-1'],
  ],
  'different actions for two distributions': [
    [when(DEBIAN, 'service: name=kubelet state=restarted'), when(RED_HAT)],
    ['restart kubelet cp-1', 'reboot cp-1'],
  ],
  'a wait for a small uptime': [
    [DETACHED, 'command: cut -d. -f1 /proc/uptime, register: up, until: up.stdout | int < 300'],
    ['async reboot cp-1', 'node-rebooted'],
  ],
  'a wait for a large uptime proves nothing': [[DETACHED, 'setup: {}, until: ansible_uptime_seconds > 60'], ['async reboot cp-1']],
  'a wait for a new boot ID': [
    [DETACHED, 'slurp: src=/proc/sys/kernel/random/boot_id, register: now, until: now.content != before.content'],
    ['async reboot cp-1', 'node-rebooted'],
  ],
  'until with json_query': [
    [
      REBOOT,
      `k8s_info: kind=Node name=cp-1, register: r, until: "r.resources | json_query(\\"[].status.conditions[?type=='Ready'].status[] | [0]\\") == 'True'"`,
    ],
    ['reboot cp-1', 'node-ready'],
  ],
  'the default of an environment variable': [
    [`command: "{{ lookup('env', 'KUBECTL') | default('kubectl', true) }} cordon cp-2"`],
    ['cordon cp-2'],
  ],
  'a binary that is downloaded, then copied': [
    [`get_url: { url: "${RELEASE}", dest: /tmp/next }`, 'copy: src=/tmp/next dest=/usr/local/bin/k3s'],
    [INSTALL],
  ],
  'a binary for each architecture': [
    ['', '-arm64'].map((suffix) =>
      when(`arch is search('${suffix}')`, `get_url: { url: "${RELEASE}${suffix}", dest: /usr/local/bin/k3s }`),
    ),
    [INSTALL],
  ],
  'kubectl in an unknown place': [
    ['command: "{{ kubectl_bin }} cordon cp-2"', 'shell: { _raw_params: "{{ bin }}/kubectl cordon cp-3" }'],
    ['cordon cp-2', 'cordon cp-3'],
  ],
  'one package for two package managers': [
    [when(DEBIAN, 'apt: name=kubelet=1.34.3-1.1'), when(RED_HAT, 'dnf: name=kubelet-1.34.3')],
    ['run apt-get install -y kubelet=1.34.3-1.1 cp-1'],
  ],
  'escapes in a condition': [[`${REBOOT}, when: '"a b" is search("a\\\\sb")'`], ['reboot cp-1']],
  'text methods': [
    [`command: "kubectl cordon {{ '%s-%d' | format('cp.a.b'.split('.', 1)[0], [1, 2][::-1][0]) }} {{ 'cp-3.'.rstrip('.') }}"`],
    ['cordon cp-2 cp-3'],
  ],
  'a retried ping': [
    [DETACHED, 'ping: {}, register: r, until: r is succeeded'],
    ['async reboot cp-1', 'host-up'],
  ],
  'the content of a health endpoint': [
    [REBOOT, `uri: { url: "https://localhost:6443/readyz" }, register: r, until: r.content == 'ok'`],
    ['reboot cp-1', 'apiserver-ready'],
  ],
  'a JSON patch': [['k8s_json_patch: { kind: Node, name: cp-2, patch: [{ path: /spec/unschedulable, value: true }] }'], ['cordon cp-2']],
  'a Helm release': [
    ['helm: { name: web, chart_ref: shop/web, release_namespace: shop }'],
    ['run helm upgrade --install web shop/web --namespace=shop cp-1'],
  ],
  'NetworkManager keeps its interfaces up': [['service: name=NetworkManager.service state=restarted', REBOOT], ['reboot cp-1']],
  'a virtual machine with the name of a node': [
    ['proxmox_kvm: "name=worker-1 state={{ item }}", loop: [started, stopped, started]'],
    ['shutdown worker-1', 'async start worker-1'],
  ],
};
for (const [name, [tasks, expected]] of Object.entries(TIMELINES))
  test(name, () => assert.equal(timelineOf(play('cp-1', ...tasks)), expected));

test('a binary that a command moves into place', () =>
  assert.ok(
    timelineOf(play('cp-1', `get_url: { url: "${RELEASE}", dest: /tmp/next }`, 'command: mv /tmp/next /usr/local/bin/k3s')).includes(
      INSTALL,
    ),
  ));

test('reports a check that the variables trip', () => {
  const text = play('cp-1', `assert: { that: "confirm | default('') == 'yes'" }`, REBOOT);
  const count = (variables) => readPlaybook(text, { variables }).problems.length;
  assert.equal([count({}), count({ confirm: 'yes' })], [1, 0]);
});

test('assignments in templates', () => {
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

test('json_query', () => {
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
  'the server folder': ['stat: path=/var/lib/rancher/k3s/server, register: r', 'r.stat.exists'],
  'service facts': ['service_facts: {}', "ansible_facts.services['k3s.service'] is defined"],
  'an exit status': ['command: systemctl is-active k3s, register: r, failed_when: false', 'r.rc == 0'],
};
for (const [name, [probe, isServer]] of Object.entries(ROLE_TESTS))
  test(`k3s servers are told from agents by ${name}`, () =>
    assert.equal(onK3s(probe, restart('k3s', isServer), restart('k3s-agent', `not (${isServer})`)), [
      'restart k3s cp-1',
      'restart k3s-agent worker-1',
    ]));

test('of two k3s units whose failure is ignored, a node restarts its own', () =>
  assert.equal(onK3s('service: "name={{ item }} state=restarted", loop: [k3s, k3s-agent], failed_when: false'), [
    'restart k3s cp-1',
    'restart k3s-agent worker-1',
  ]));

test('a k3s unit with a computed name', () =>
  assert.equal(onK3s('service: "name={{ k3s_unit.stdout }} state=restarted"'), ['restart k3s cp-1', 'restart k3s-agent worker-1']));

test("an answer of a k3s server's own API shows that its etcd member has rejoined", () =>
  assert.equal(onK3s('reboot: { test_command: kubectl get nodes }').slice(0, 3), ['reboot cp-1', 'apiserver-ready', 'etcd-healthy']));

test('a k3s server that polls its own API', () => {
  const poll = 'command: k3s kubectl get --raw=/readyz, register: r, until: r.rc == 0';
  const waitsForEtcd = (task) => onK3s(REBOOT, task).includes('etcd-healthy');
  assert.equal([poll, `${poll}, delegate_to: cp-2`, `${poll}, environment: { KUBECONFIG: /root/vip }`].map(waitsForEtcd), [
    true,
    false,
    false,
  ]);
});

test('a polled script that ends with a check of etcd', () => {
  const script = 'pod=$(find-pod)\\n[ -n \\"$pod\\" ] || exit 1\\nkubectl exec $pod -- etcdctl endpoint health --cluster';
  const waits = (text) => timelineOf(play('cp-1', REBOOT, `shell: "${text}", register: r, until: r.rc == 0`)).includes('etcd-healthy');
  assert.equal([script, `${script} || true`].map(waits), [true, false]);
});

test('a binary that was downloaded earlier is installed at once', () => {
  const tasks = [`get_url: { url: "${RELEASE}", dest: /tmp/next }`, 'copy: src=/tmp/next dest=/usr/local/bin/k3s'];
  assert.is(readPlaybook(play('cp-1', ...tasks)).steps[0].duration, '1s');
});

test('lookups of files', () => {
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

test.run();
