/** What the assumed cluster takes from a runbook. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { onFiles } from '../../maintenance/shop.js';
import { ALL_WORKERS, DRAIN, lint, loop, NOT_READY, oneLine, READY, REBOOT, UNCORDON } from './helpers.js';
import { ansibleCase } from '../../pairs/paths/ansible.js';
import { long } from '../../long.js';

const test = suite('the assumed cluster');

const script = (...lines: string[]) => ({ 'plan.sh': `set -e\n${lines.join('\n')}\n` });
const nodesOf = ({ report }) => [...new Set(report.timelines[0].steps.flatMap(({ nodes = [] }) => nodes))];

test('it has three control-plane nodes and three workers by default', () => {
  const result = lint({ 'plan.sh': loop(ALL_WORKERS, DRAIN, REBOOT, NOT_READY, READY, UNCORDON) });
  assert.is(result.cluster, 'a typical cluster of 3 control-plane nodes and 3 workers');
  assert.equal(result.items, []);
  assert.is(nodesOf(result).length, 3);
});

test('the names in a runbook give its hosts and their roles', () => {
  const result = lint({ 'plan.sh': loop('k8s-master-a k8s-master-b', REBOOT, READY) });
  assert.match(result.cluster, '3 control-plane nodes and 3 workers (hosts from the plan)');
  assert.match(result.open[0].mistake.harms.join(), 'two control-plane nodes can be down together');
  assert.match(lint({ 'plan.sh': loop('w1 w2 w3 w4 w5', DRAIN, UNCORDON) }).cluster, '5 workers');
});

const PLAYBOOK = {
  'plan.yml': '- hosts: control_plane\n  tasks:\n    - reboot:\n',
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
  'hosts.ini': '[control_plane]\nalpha\nbeta\ngamma\n[workers]\ndelta\nepsilon\n[databases]\nzeta\n',
};

test('an Ansible inventory gives them by its groups', () => {
  const { cluster, items, status } = lint(PLAYBOOK);
  assert.is(cluster, 'a typical cluster of 3 control-plane nodes and 2 workers (hosts from hosts.ini)');
  assert.equal([status, items], [1, ['plan/too-many-at-once:1', 'plan/no-wait:3']]);
});

test('a host of another group is no node, so its reboot needs no drain', () => {
  const { open } = lint({ ...PLAYBOOK, 'plan.yml': PLAYBOOK['plan.yml'].replace('control_plane', 'databases') });
  assert.not.ok(open.some(({ mistake }) => mistake));
});

test('a prompt after a reboot in the background holds the uncordon back', () => {
  const [drain, uncordon] = ['drain --ignore-daemonsets', 'uncordon'].map((verb) => `command: kubectl ${verb} {{ inventory_hostname }}`);
  const reboot = '{ shell: sleep 2 && reboot, async: 1, poll: 0 }';
  const isEarly = (...tasks: string[]) =>
    lint({ 'plan.yml': `- hosts: workers\n  serial: 1\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}` }).items.some((item) =>
      item.startsWith('plan/uncordoned-too-early'),
    );
  assert.equal([isEarly(drain, reboot, 'pause:', uncordon), isEarly(drain, uncordon, reboot, 'pause:')], [false, true]);
});

test('a wait for a node that only an optional task names is no mistake', () => {
  const { entry, files } = ansibleCase(13);
  assert.match(files[entry], /never.*worker-1/s);
  assert.not.ok(lint({ [entry]: files[entry], ...files }).open.some(({ mistake }) => mistake));
});

test('the commands give the distribution', () => {
  const commands = {
    k3s: 'ssh agent-1 sudo systemctl restart k3s-agent',
    RKE2: 'ssh agent-1 sudo systemctl restart rke2-agent',
    Talos: 'talosctl -n worker-1 reboot',
    kubeadm: 'ssh cp-1 sudo kubeadm certs renew all',
    EKS: 'aws eks update-nodegroup-version --cluster-name a --nodegroup-name b',
  };
  for (const [title, command] of Object.entries(commands)) assert.match(lint(script(command)).cluster, `a typical ${title} cluster`);
});

test('an upgrade starts from the minor version before its target', () => {
  const upgrade = (version: string) => script(`ssh cp-1 sudo kubeadm upgrade apply -y ${version}`);
  for (const version of ['v1.29.4', 'v1.34.1']) assert.equal(lint(upgrade(version)).items, []);
  assert.match(lint(upgrade('v1.34.1')).cluster, '3 control-plane nodes');
});

long(test)('a script that is given its node is linted for one, and --var overrules that', () => {
  const files = script('kubectl cordon "$NODE"', 'ssh "$NODE" sudo reboot');
  const result = lint(files);
  assert.match(result.cluster, 'nodes are filled in for $NODE');
  assert.equal(result.items, ['plan/no-drain:2', 'plan/not-undone:2']);
  assert.equal(nodesOf(lint(files, '--var', 'NODE=worker-7')), ['worker-7']);
});

test('only the variables that stand for nodes get one', () => {
  const filledIn = (...lines: string[]) => /filled in for (.*)\)/.exec(lint(script(...lines)).cluster)?.[1];
  const drain = 'kubectl drain --timeout="$NODE_TIMEOUT" --ignore-daemonsets "$node"';
  assert.is(filledIn('node=$1', drain, REBOOT, UNCORDON), '$node');
  assert.is(filledIn(DRAIN, 'for unit in $UNITS; do ssh "$node" sudo systemctl restart "$unit"; done', UNCORDON), '$node');
  assert.is(filledIn('node=$1', 'address=$2', DRAIN, 'ssh "$address" sudo reboot', UNCORDON), '$node and $address');
});

test('a script that ends unless its first host is a node shows its other hosts too', () => {
  const { cluster } = lint(
    script(
      'ssh cp-1 sudo kubeadm upgrade plan',
      'kubectl get nodes | grep -q cp-1 || exit 1',
      'for n in w1 w2 w3 w4; do kubectl cordon $n; done',
    ),
  );
  assert.match(cluster, '4 workers');
});

test('a host that a playbook joins unless it is a node is a new one, so its reboot needs no drain', () => {
  const join = '{ command: "kubeadm join 10.0.0.1:6443 --token a.b", args: { creates: /etc/kubernetes/kubelet.conf } }';
  const { open } = lint({ ...PLAYBOOK, 'plan.yml': `- hosts: workers\n  tasks:\n    - reboot:\n    - ${join}\n` });
  assert.not.ok(open.some(({ rule }) => rule === 'plan/no-drain'));
});

test('the nodes have the prefix and the domain that stand around a placeholder', () => {
  for (const name of ['<worker>.lab.example', 'k8s-<worker>']) {
    const lines = [DRAIN, REBOOT, NOT_READY, READY, UNCORDON].map((line) => line.replace(/"(node\/)?\$node"/, `$1${name}`));
    const runbook = (own: string[]) => ({ 'plan.md': `On each worker, one at a time:\n\n\`\`\`sh\n${own.join('\n')}\n\`\`\`\n` });
    assert.equal(lint(runbook(lines)).items, [], name);
    assert.equal(lint(runbook(lines.slice(1, -1))).items, ['plan/no-drain:4'], name);
  }
});

test('it has the workloads that the runbook names, and a component that it lacks is a question', () => {
  const restarts = ['deploy/web', '-n db sts/pg', '-n logs ds/agent'].map((name) => `kubectl rollout restart ${name}`);
  assert.equal(lint(script(...restarts)).items, []);
  const files = script('kubectl -n kube-system rollout restart ds/cilium');
  assert.equal(lint(files).items, ['input/plan:2']);
  assert.match(oneLine(files), 'the assumed cluster does not have what it acts on');
});

long(test)('a machine that is stopped between the drain and the uncordon of a name is that node', () => {
  for (const stop of ['ssh 10.0.0.21 sudo reboot', 'ssh pve qm reboot 104']) {
    const result = lint(script('kubectl drain worker-1 --ignore-daemonsets || true', stop, 'kubectl uncordon worker-1'));
    assert.equal([nodesOf(result), result.items[0]], [['worker-1'], 'drain/failure-ignored:2'], stop);
  }
});

test('a machine that may be a drained node under another name does not lack its drain', () => {
  const playbook = {
    'plan.yml':
      '- hosts: masters\n  tasks:\n    - command: kubectl drain node1 --ignore-daemonsets\n- hosts: workers\n  tasks:\n    - reboot:\n- hosts: masters\n  tasks:\n    - command: kubectl uncordon node1\n',
    'ansible.cfg': PLAYBOOK['ansible.cfg'],
    'hosts.ini': '[masters]\n10.0.0.1\n[workers]\n10.0.0.2\n',
  };
  const { items, status } = lint(playbook, '--assume-cluster');
  assert.equal([status, items], [1, ['input/plan:3']]);
});

long(test)('the upgrade of a worker needs that of the control plane before it, unless the runbook leaves the control plane alone', () => {
  const worker = [
    'kubectl drain worker-1 --ignore-daemonsets',
    'ssh worker-1 sudo kubeadm upgrade node',
    'ssh worker-1 sudo apt-get install -y kubelet=1.33.2-1.1',
    'ssh worker-1 sudo systemctl restart kubelet',
    'kubectl uncordon worker-1',
  ];
  const server = 'ssh cp-1 sudo kubeadm upgrade apply -y v1.33.2';
  assert.equal(lint(script(...worker)).items, []);
  assert.equal(lint(script(server, ...worker)).items, []);
  assert.equal(lint(script(...worker, server)).items, ['plan/wrong-order:5']);
  assert.equal(lint(script(server, ...worker.toSpliced(1, 1))).items, ['plan/wrong-order:4']);
});

test('a list in a variable gives its role to addresses', () => {
  const { cluster, items } = lint(script('MASTERS="10.0.0.1 10.0.0.2 10.0.0.3"', 'for host in $MASTERS; do ssh "$host" sudo reboot; done'));
  assert.match(cluster, '3 control-plane nodes and 3 workers (hosts from the plan)');
  assert.equal(items, ['plan/no-wait:3']);
});

test('the sentences of a runbook name hosts, but a static Pod is none', () => {
  const text = 'Do this on worker-1, worker-2, worker-3 and worker-4, one at a time. Watch etcd-master-1.\n';
  const { cluster } = lint({ 'plan.md': `${text}\n\`\`\`sh\nkubectl drain <node> --ignore-daemonsets\nkubectl uncordon <node>\n\`\`\`\n` });
  assert.match(cluster, '3 control-plane nodes and 4 workers');
});

test('an Ansible inventory may have balancers, external etcd, and other names for its nodes', () => {
  const hosts = '[masters]\nm1 node_name=alpha ansible_host=10.0.0.1\n[etcd]\ne1\ne2\ne3\n[haproxy]\nlb1\nlb2\n[workers]\nw1\n';
  const on = (group: string) => lint({ ...PLAYBOOK, 'plan.yml': PLAYBOOK['plan.yml'].replace('control_plane', group), 'hosts.ini': hosts });
  assert.match(
    on('etcd')
      .open.flatMap(({ mistake }) => mistake?.harms ?? [])
      .join(),
    'the API server is unavailable',
  );
  assert.match(
    on('haproxy')
      .open.flatMap(({ mistake }) => mistake?.harms ?? [])
      .join(),
    'API',
  );
  assert.equal(nodesOf(on('masters')), ['alpha']);
});

long(test)('a drain that a repair adds does not delete emptyDir data, which the real pods may have', () => {
  for (const before of [[], ['kubectl cordon "$node"']]) {
    const { stdout } = onFiles({ 'plan.sh': loop(ALL_WORKERS, ...before, REBOOT, NOT_READY, READY, UNCORDON) }, 'lint', 'plan.sh');
    assert.match(stdout, /\+ +kubectl drain .*--ignore-daemonsets/);
    assert.not.match(stdout, '--delete-emptydir-data');
  }
});

test.run();
