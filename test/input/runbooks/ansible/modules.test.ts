import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { runbookSteps } from '../../../../src/input/runbooks/interpret.js';
import { CLUSTER, runbook } from '../helpers.js';
import { play, readPlaybook, timelineOf } from './helpers.js';

const PLAN = `apiVersion: upgrade.cattle.io/v1
kind: Plan
metadata: { name: agents }
spec:
  concurrency: 1
  nodeSelector: { matchLabels: { pool: a } }
  upgrade: { image: rancher/k3s-upgrade }
  version: "{{ release }}"
`;
const files = { 'templates/plan.j2': PLAN, 'host_vars/worker-1.yml': 'vmid: 201\nmac: "02:00:00:00:00:01"\n' };
const options = { files, variables: { release: 'v1.34.3+k3s1' } };
const UPGRADES = ['upgrade k3s-agent worker-1', 'upgrade k3s-agent worker-2'];
const REPOSITORY = 'apt_repository: { repo: "deb https://pkgs.k8s.io/core:/stable:/v1.35/deb/ /" }';
const RELEASE = 'environment: { INSTALL_K3S_VERSION: v1.34.3+k3s1 }';
const INSTALLATION = 'run curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.34.3+k3s1 sh -s - agent worker-1';

const TIMELINES = {
  'applies an upgrade Plan from the template option of the k8s module': [['k8s: { template: plan.j2 }'], UPGRADES],
  'applies an upgrade Plan from a template lookup': [[`k8s: { definition: "{{ lookup('template', 'plan.j2') | from_yaml }}" }`], UPGRADES],
  'applies an upgrade Plan written to the k3s manifests directory': [
    ['template: src=plan.j2 dest=/var/lib/rancher/k3s/server/manifests/a.yaml'],
    UPGRADES,
  ],
  'applies an upgrade Plan rendered into a temporary directory': [
    [
      'tempfile: state=directory, register: t',
      'template: "src=plan.j2 dest={{ t.path }}/a.yml"',
      'command: "kubectl apply -f {{ t.path }}/a.yml"',
    ],
    UPGRADES,
  ],
  'an upgrade Plan that is written but not applied has no effect': [['template: src=plan.j2 dest=/tmp/a.yml'], []],
  'a taint in a k8s Node definition is a taint step': [
    ['k8s: { kind: Node, name: cp-2, definition: { spec: { taints: [{ key: a, effect: NoExecute }] } } }'],
    ['taint cp-2'],
  ],
  'a label in a k8s Node definition is a label step': [
    ['k8s: { kind: Node, name: cp-2, definition: { metadata: { labels: { a: b } } } }'],
    ['label cp-2'],
  ],
  'a restartedAt annotation in a k8s definition is a rollout': [
    [
      'k8s: { kind: Deployment, name: web, namespace: shop, definition: { spec: { template: { metadata: { annotations: { restartedAt: x } } } } } }',
    ],
    ['async rollout'],
  ],
  'deleting a Longhorn Node does not delete the Kubernetes Node': [
    ['k8s: { api_version: longhorn.io/v1beta2, kind: Node, name: cp-2, state: absent }'],
    ['run kubectl delete node.longhorn.io cp-2 worker-1'],
  ],
  'starting reboot.target is a reboot': [['systemd: name=reboot.target state=started'], ['async reboot worker-1']],
  'dnf security updates are a package upgrade': [['dnf: security=true state=latest'], ['run dnf upgrade -y worker-1']],
  'a reboot_command that powers off is a shutdown': [['reboot: { reboot_command: shutdown -h now }'], ['shutdown worker-1']],
  'apt with upgrade=False upgrades nothing': [['apt: upgrade=False update_cache=yes'], []],
  'kubectl that is delegated to a random host still runs': [
    ['command: kubectl -n shop delete service web, delegate_to: "{{ groups.masters | random }}"'],
    ['run kubectl -n shop delete service web'],
  ],
  'state=latest for a computed list of packages is a package upgrade': [
    ['apt: "name={{ pending }} state=latest"'],
    ['run apt-get upgrade -y worker-1'],
  ],
  'the latest kubelet gets its minor version from the package repository': [
    [REPOSITORY, 'apt: name=kubelet state=latest'],
    ['run apt-get install -y kubelet=1.35.x worker-1'],
  ],
  'an unknown virtual machine ID in a script refers to the current host': [
    ['shell: "ID={{ vmid }}; qm shutdown $ID; qm start $ID"'],
    ['shutdown worker-1', 'async start worker-1'],
  ],
  'Wake-on-LAN starts the host': [
    ['shutdown: {}', 'wakeonlan: "mac={{ mac }}"'],
    ['shutdown worker-1', 'async start worker-1'],
  ],
  'json_query selects nodes from a k8s_info result': [
    [
      'k8s_info: { kind: Node, label_selectors: [pool=b] }, register: r',
      `command: "kubectl drain {{ item }}", loop: "{{ r | json_query('resources[*].metadata.name') }}"`,
    ],
    ['drain worker-3', 'drain worker-4'],
  ],
  'recognizes a downloaded k3s installer that runs with arguments and chdir': [
    ['get_url: url=https://get.k3s.io dest=/tmp/i.sh', `command: ./i.sh agent chdir=/tmp, ${RELEASE}`],
    [INSTALLATION],
  ],
  'recognizes a k3s installer that is passed on standard input': [
    ['uri: url=https://get.k3s.io, register: i', `shell: { cmd: sh -s - agent, stdin: "{{ i.content }}" }, ${RELEASE}`],
    [INSTALLATION],
  ],
  'recognizes kubectl by the output of which': [
    ['command: which kubectl, register: k', 'command: "{{ k.stdout }} delete pod -n shop web-a"'],
    ['delete'],
  ],
  'crictl stop restarts every static Pod that its filter matches': [
    [`shell: "crictl ps | grep -E 'kube-apiserver|etcd' | awk '{print $1}' | xargs crictl stop", delegate_to: cp-1`],
    ['restart kube-apiserver cp-1 | restart etcd cp-1'],
  ],
  'crictl stop finds a static Pod through a command substitution': [
    ['shell: "crictl stop $(crictl ps --name etcd -q)", delegate_to: cp-1'],
    ['restart etcd cp-1'],
  ],
  'supports extended loop variables': [
    ['command: "kubectl drain {{ item }}", loop: [cp-2, cp-3], loop_control: { extended: true }, when: ansible_loop.last'],
    ['drain cp-3'],
  ],
};
for (const [name, [tasks, expected]] of Object.entries(TIMELINES))
  test(name, () => assert.equal(timelineOf(play('worker-1', ...tasks), options), expected));

test('a manifest that disrupts nodes and cannot be simulated is an error', () => {
  const problemOf = (task) => readPlaybook(play('cp-1', task), { files }).problems[0];
  assert.match(problemOf('k8s: { template: plan.j2 }').advice, '--var release=');
  assert.is(problemOf('k8s: { kind: MachineDeployment, name: a, definition: { spec: { paused: false } } }').severity, 'error');
});

test('etcd --version prints the version from the cluster data', () => {
  const text = play('cp-1', 'command: etcd --version, register: v', `reboot: {}, when: "'3.5.' in v.stdout"`);
  const rebootsAt = (version) => {
    const cluster = parseInput({ file: 'c.yaml', text: CLUSTER.replace('topology: stacked', `topology: stacked, version: ${version}`) });
    const parsed = runbook('site.yml', text);
    return runbookSteps(parsed, parsed.runbook, read([cluster]).inventories[0]).steps.length;
  };
  assert.equal(['3.5.26', '3.6.5'].map(rebootsAt), [1, 0]);
});

test('kubeadm applies the version that was installed', () => {
  const lastOf = (...tasks) => timelineOf(play('cp-1', 'apt: name=kubeadm=1.35.0-1.1', ...tasks)).at(-1);
  const json = [
    'command: kubeadm version -o json, register: v',
    'command: "kubeadm upgrade apply {{ (v.stdout | from_json).clientVersion.gitVersion }}"',
  ];
  for (const tasks of [json, ['shell: kubeadm upgrade apply $(kubeadm version -o short)']])
    assert.is(lastOf(...tasks), 'run kubeadm upgrade apply v1.35.0 cp-1');
});

test('a missing script that a role calls stays a run step', () => {
  const role = { 'roles/r/tasks/main.yml': '- command: /opt/patch.sh\n' };
  assert.equal(timelineOf('- { hosts: cp-1, roles: [r] }\n', { files: role }), ['run /opt/patch.sh cp-1']);
  const wrapper = { 'roles/r/tasks/main.yml': '- command: calicoctl.sh version\n' };
  assert.equal(timelineOf('- { hosts: cp-1, roles: [r] }\n', { files: wrapper }), []);
});

test('an upgrade of all packages in a role stays a run step, however it is written', () => {
  for (const command of [
    'DEBIAN_FRONTEND=noninteractive apt-get -y dist-upgrade',
    '/usr/bin/dnf -y update',
    'aptitude safe-upgrade',
    'pacman -Syu',
  ]) {
    const role = { 'roles/r/tasks/main.yml': `- shell: ${command}\n` };
    assert.equal(timelineOf('- { hosts: cp-1, roles: [r] }\n', { files: role }), [`run ${command} cp-1`]);
  }
});

const EXPRESSIONS = [
  "'%s-%d' % ('cp', 2)",
  "'cp-2-a'.rsplit('-', 1)[0]",
  "'cp-2.a'.partition('.')[0]",
  "'acp-2b'.removeprefix('a').removesuffix('b')",
  "'cp-2.a' | splitext | first",
  "'2' | regex_replace('(.)', 'cp-\\\\g<1>')",
  "'2' | regex_replace('.+', 'cp-\\\\g<0>')",
  "['cp-10', 'cp-2'] | version_sort | first",
  "['cp-1', 'cp-2'] | symmetric_difference(['cp-1']) | first",
  "(['cp-2'] | product([1]) | first)[0]",
  "([{'n': ['cp-2']}] | subelements('n'))[0][1]",
  "({'cp-3': 1, 'cp-2': 1} | dictsort)[0][0]",
  "dict([['a', 'cp-2']]).a",
  "['cp-1', 'cp-3', 'cp-2'][::2] | last",
  "groups.masters[lookup('index_of', ['a', 'b'], 'eq', 'b')]",
  "'cp-2' if 4 is divisibleby 2 and 'a' is in ['a'] and 'b' is not in ['a'] and ['a'] is subset(['a', 'b']) and [0, 1] is any else 'x'",
];
for (const expression of EXPRESSIONS)
  test(`evaluates ${expression}`, () =>
    assert.equal(timelineOf(play('cp-1', `command: "kubectl drain {{ ${expression} }}"`)), ['drain cp-2']));

test('k8s_taint adds or removes a taint as kubectl does', () => {
  const stepsOf = (task) => readPlaybook(play('localhost', task)).steps;
  for (const [state, suffix] of [
    ['present', ''],
    ['absent', '-'],
  ]) {
    const steps = stepsOf(`k8s_taint: { name: cp-2, state: ${state}, taints: [{ key: a, value: b, effect: NoExecute }] }`);
    assert.equal(steps, stepsOf(`command: "kubectl taint node cp-2 a=b:NoExecute${suffix}"`));
    assert.is(steps[0].action, 'taint');
  }
});

test.run();
