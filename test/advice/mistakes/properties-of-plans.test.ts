/** Each way to break a property on the simulated path, without a cluster. The mistakes that defeat a procedure are also reported with one. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint as lintAlone, oneLine, run } from '../../input/assumed/helpers.js';
import { onFiles } from '../../maintenance/shop.js';
import { DRAIN, lint, loop, PAUSE, READY, REBOOT, SERVERS, UNCORDON, WORKERS } from './cluster.js';
import { long, longExcept } from '../../long.js';

const test = suite('the properties of a plan');

const script = (...lines: string[]) => ({ 'plan.sh': `set -e\n${lines.join('\n')}\n` });
const onWorkers = (...body: string[]) => ({ 'plan.sh': loop(WORKERS, ...body) });
const onServers = (...body: string[]) => ({ 'plan.sh': loop(SERVERS, ...body) });
/** The first task is in line 4. */
const play = (hosts: string, serial: string, ...tasks: string[]) => ({
  'plan.yml': [`- hosts: ${hosts}`, `  ${serial}`, '  tasks:', ...tasks.map((task) => `    - { ${task} }`), ''].join('\n'),
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
  'hosts.ini': '[masters]\ncp-[1:3]\n[workers]\nw-[1:4]\n',
});
const kubectlTask = (args: string) => `command: "kubectl ${args}", delegate_to: localhost`;
const DRAIN_TASK = kubectlTask('drain {{ inventory_hostname }} --ignore-daemonsets');
const UNCORDON_TASK = kubectlTask('uncordon {{ inventory_hostname }}');
const RESTART_ETCD = 'ssh "$node" sudo systemctl restart etcd';
const ETCD_HEALTH = 'etcdctl endpoint health --cluster';
const KUBELET = ['ssh "$node" sudo apt-get install -y kubelet=1.34.4-1.1', 'ssh "$node" sudo systemctl restart kubelet'];
const KUBELET_TASKS = ['apt: "name=kubelet=1.34.4-1.1"', 'systemd: { name: kubelet, state: restarted }'];

const ON_ANY_CLUSTER = {
  'a play without serial': [play('masters', 'become: true', 'systemd: { name: etcd, state: restarted }'), 'plan/too-many-at-once:1'],
  'a drain after the reboot': [onWorkers(REBOOT, PAUSE, READY, DRAIN, UNCORDON), 'plan/no-drain:7'],
  'a drain of another node': [script('kubectl drain w-1 --ignore-daemonsets', 'ssh w-2 sudo reboot', 'ssh w-1 true'), 'plan/no-drain:2'],
  'an ignored failure of a drain': [onWorkers(`${DRAIN} || true`, REBOOT, PAUSE, READY, UNCORDON), 'drain/failure-ignored:4'],
  'an ignored failure of kubeadm': [
    onWorkers(DRAIN, 'ssh "$node" sudo kubeadm upgrade node || true', ...KUBELET, UNCORDON),
    'plan/failure-ignored:5',
  ],
  'an ignored failure of kubeadm in a play': [
    play('workers', 'serial: 1', DRAIN_TASK, 'command: kubeadm upgrade node, ignore_errors: true', ...KUBELET_TASKS, UNCORDON_TASK),
    'plan/failure-ignored:5',
  ],
  'kubeadm upgrade apply on a worker': [script('ssh w-1 sudo kubeadm upgrade apply -y v1.34.4'), 'plan/wrong-order:2'],
  'no check between members': [onServers(RESTART_ETCD), 'plan/no-wait:4'],
  'only a pause between members': [onServers(RESTART_ETCD, PAUSE), 'plan/no-wait:5'],
  'an ignored check between members': [onServers(RESTART_ETCD, `${ETCD_HEALTH} || true`), 'plan/wrong-wait:5'],
  'an ignored check between members in a play': [
    play('masters', 'serial: 1', 'systemd: { name: etcd, state: restarted }', `command: ${ETCD_HEALTH}, ignore_errors: true`),
    'plan/wrong-wait:5',
  ],
  'an ignored wait for Ready after a restart': [
    onWorkers(DRAIN, 'ssh "$node" sudo systemctl restart containerd', `${READY} || true`, UNCORDON),
    'plan/wrong-wait:6',
  ],
  'Ready as a substring': [
    onWorkers(DRAIN, REBOOT, PAUSE, 'until kubectl get node "$node" | grep -q Ready; do sleep 5; done', UNCORDON),
    'plan/wrong-wait:7',
  ],
  'a wait for another node': [onWorkers(DRAIN, REBOOT, PAUSE, READY.replace('$node', 'cp-1'), UNCORDON), 'plan/wrong-wait:7'],
  'an uncordon before the reboot': [onWorkers(DRAIN, UNCORDON, REBOOT, PAUSE, READY), 'plan/uncordoned-too-early:5'],
  'a node that stays cordoned': [onWorkers(DRAIN, REBOOT, PAUSE, READY), 'plan/not-undone:4'],
  'an uncordon of another node': [
    script('kubectl drain w-1 --ignore-daemonsets', 'ssh w-1 sudo systemctl restart containerd', 'kubectl uncordon w-2'),
    'plan/not-undone:4',
  ],
  'a pipe in the command module': [play('workers', 'serial: 1', 'command: "echo a | tee /etc/motd"'), 'plan/invalid-command:4'],
};

for (const [name, [files, item]] of Object.entries(ON_ANY_CLUSTER))
  longExcept(test, ['an ignored failure of kubeadm in', 'kubeadm upgrade apply', 'an uncordon before', 'an uncordon of', 'a pipe in'])(
    `${name} leads the report, with and without a cluster`,
    () => {
      assert.is(lintAlone(files).items[0], item);
      const [first] = lint(files, '--no-mitigations').findings;
      assert.is(`${first.rule}:${first.location.line}`, item);
    },
  );

const SOUND = {
  'a careful reboot': onWorkers(DRAIN, REBOOT, PAUSE, READY, UNCORDON),
  'a check between members': onServers(RESTART_ETCD, `until ${ETCD_HEALTH}; do sleep 5; done`),
  'an upgrade that stops if kubeadm fails': onWorkers(DRAIN, 'ssh "$node" sudo kubeadm upgrade node', ...KUBELET, PAUSE, READY, UNCORDON),
  'a node that is retired': script('kubectl drain w-1 --ignore-daemonsets', 'ssh w-1 sudo kubeadm reset -f', 'kubectl delete node w-1'),
  'an uncordon of all nodes after the drain of one': script(
    'kubectl drain w-2 --ignore-daemonsets',
    'ssh w-2 sudo systemctl restart containerd',
    'kubectl uncordon w-1',
    'kubectl uncordon w-2',
  ),
  'a machine that is rebooted by its address': script(
    'kubectl drain w-1 --ignore-daemonsets',
    'ssh 10.0.0.21 sudo reboot',
    PAUSE,
    'kubectl wait --for=condition=Ready node/w-1 --timeout=20m',
    'kubectl uncordon w-1',
  ),
};

for (const [name, files] of Object.entries(SOUND))
  test(`${name} has no mistake, and is told what was proved`, () => {
    assert.equal(lintAlone(files).items, []);
    assert.match(oneLine(files), /: (?:(?:all 5|[1-4] of 5) properties|no step is known to take a node)/);
  });

test('a failure of kubeadm counts before a restart of the kubelet, if its package has already started it once', () => {
  const [install, restart] = KUBELET;
  const files = onWorkers(
    DRAIN,
    install.replace('1.34.4-1.1', '1.27.4-00'),
    'ssh "$node" sudo kubeadm upgrade node || true',
    restart,
    UNCORDON,
  );
  assert.ok(lintAlone(files).items.includes('plan/failure-ignored:6'));
});

long(test)('a new cluster on one host does not excuse the reboots of others', () => {
  const files = script('for node in w-1 w-2 w-3; do ssh "$node" sudo reboot; done', 'ssh lab-1 sudo kubeadm init');
  assert.ok(lintAlone(files).items.includes('plan/no-drain:2'));
});

long(test)('an upgrade of all packages is one of the kubelet only after its hold was released', () => {
  const upgrade = ['ssh w-1 sudo apt-get -y dist-upgrade', 'ssh w-1 sudo systemctl restart kubelet'];
  const drain = 'kubectl drain w-1 --ignore-daemonsets';
  const itemsAfter = (line: string) => lintAlone(script(drain, line, ...upgrade, 'kubectl uncordon w-1')).items;
  assert.equal(itemsAfter('ssh w-1 sudo apt-mark unhold kubelet kubeadm'), ['plan/wrong-order:4']);
  assert.equal(itemsAfter('ssh w-1 sudo apt-mark hold kubelet kubeadm'), []);
});

long(test)('a login by address between the drain and the uncordon of a node is one on that node', () => {
  const lines = (options: string) => [
    'kubectl drain worker-1 --ignore-daemonsets',
    'ssh root@10.0.0.21',
    `curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.35.0+k3s1 ${options}sh -`,
    'exit',
    'kubectl uncordon worker-1',
  ];
  const itemsWith = (options: string) => lintAlone({ 'plan.md': ['# Upgrade', '```bash', ...lines(options), '```', ''].join('\n') }).items;
  assert.equal(itemsWith(''), ['plan/invalid-command:5']);
  assert.equal(itemsWith('K3S_URL=https://api.example:6443 '), []);
});

test('a mistake in a branch that the default arguments skip is reported with its condition', () => {
  const files = play('masters', 'vars: { restart: false }', 'systemd: { name: etcd, state: restarted }, when: restart');
  assert.match(lintAlone(files).open[0].message, /^with restart=true, this play has no serial/);
});

test('an unknown command that is followed by a wait for its node is the work', () => {
  const files = onWorkers('./maintain.sh "$node"', PAUSE, READY);
  assert.equal(lintAlone(files).items, ['plan/no-drain:4']);
  assert.match(oneLine(files), 'line 4 works on a node that is not drained');
});

long(test)('the verdict names the worst mistake, and not an earlier doubt', () => {
  const files = onWorkers('ssh "$node" sudo /opt/report.sh', REBOOT, PAUSE, READY);
  assert.match(oneLine(files), /DO NOT START: line 5 stops a node that is not drained/);
});

test('stopped DNS is reported without a cluster', () => {
  const files = script('kubectl -n kube-system scale deployment coredns --replicas=0');
  assert.equal(lintAlone(files).items, ['outage/dns-resolution:2']);
});

test('a bold line above a command is no step', () => {
  const text = ['**Reboot the node**', 'Use this command.', '```sh\nkubectl drain w-1 --ignore-daemonsets\nssh w-1 sudo reboot\n```'];
  const { stdout } = run({ 'plan.md': `# Patch\n\n${text.join('\n\n')}\n` }, '-f', 'json');
  assert.not.match(stdout, 'plan/no-drain');
});

test('the k3s installer without its URL is a mistake on an agent', () => {
  const install = 'ssh 10.0.0.21 "curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.34.4+k3s1 sh -"';
  const files = script('kubectl drain worker-1 --ignore-daemonsets', install, 'kubectl uncordon worker-1');
  assert.equal(lintAlone(files).items, ['plan/invalid-command:3']);
});

test('import needs no cluster, and says which names are invented', () => {
  const { status, stdout } = onFiles(script('kubectl drain "$NODE" --ignore-daemonsets'), 'import', 'plan.sh');
  assert.is(status, 0);
  assert.match(stdout, /for a typical cluster .*\n# The names with "assumed-" are invented/);
  assert.match(stdout, 'action: drain');
});

long(test)('a wait that passes at once is a mistake also at the end of the plan', () => {
  assert.ok(lintAlone({ 'plan.sh': loop('w-1', REBOOT, READY) }).items.includes('plan/wrong-wait:5'));
});

test.run();
