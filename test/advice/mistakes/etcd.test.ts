/** The order of a restore of etcd, and the departure of a member. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint as lintAlone, oneLine } from '../../input/assumed/helpers.js';
import { onFiles } from '../../maintenance/shop.js';
import { DRAIN, type Files, loop, mistakesOf, READY, REBOOT, run, SERVERS, UNCORDON } from './cluster.js';
import { long, longExcept } from '../../long.js';

const test = suite('mistakes with etcd');

/** The first line is line 2. */
const script = (...lines: string[]) => ({ 'plan.sh': `set -e\n${lines.join('\n')}\n` });
const onServer = (...lines: string[]) => script(...lines.map((line) => `ssh cp-1 sudo ${line}`));
/** The first task is in line 3. */
const play = (...tasks: string[]) => ({
  'plan.yml': ['- hosts: masters', '  tasks:', ...tasks.map((task) => `    - { ${task} }`), ''].join('\n'),
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
  'hosts.ini': '[masters]\ncp-[1:3]\n[workers]\nw-[1:4]\n',
});
const code = (...lines: string[]) => ['```sh', ...lines, '```'].join('\n');
const document = (...blocks: string[]) => ({ 'plan.md': `${blocks.join('\n\n')}\n` });
/** Its first block is in line 11. */
const rollback = (...blocks: string[]) =>
  document('# Upgrade', 'On cp-1:', code('sudo kubeadm upgrade apply v1.34.4'), '## Rollback', ...blocks);

const STOP_KUBELET = 'systemctl stop kubelet';
const START_KUBELET = 'systemctl start kubelet';
const PARK = 'mv /etc/kubernetes/manifests/etcd.yaml /root/';
const UNPARK = 'mv /root/etcd.yaml /etc/kubernetes/manifests/';
const MOVE = 'mv /var/lib/etcd /var/lib/etcd.old';
const RESTORE = 'etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd';
const unit = (name: string, state: string) => `systemd: { name: ${name}, state: ${state} }`;
const RESTORE_TASKS = ['file: { path: /var/lib/etcd, state: absent }', `command: ${RESTORE}`];

const DELETE = 'kubectl delete node cp-3';
const JOIN = 'ssh cp-4 sudo kubeadm join lb:6443 --token a.b --control-plane';
const REMOVE = 'etcdctl member remove 8211f1d0f64f3269';

/** The mistakes and the questions about them that concern etcd, without a cluster. */
const found = (files: Files): string[] =>
  lintAlone(files)
    .open.filter(({ mistake }) => /etcd|old data/.test(mistake?.repair ?? '') && !mistake.repair.startsWith('wait'))
    .map(({ rule, location }) => `${rule}:${location.line}`);

const MISTAKES = {
  'data that is moved while only the kubelet is stopped': [onServer(STOP_KUBELET, MOVE, RESTORE, START_KUBELET), 'plan/wrong-order:3'],
  'data that is moved while containerd is stopped too': [
    onServer(STOP_KUBELET, 'systemctl stop containerd', MOVE, RESTORE),
    'plan/wrong-order:4',
  ],
  'a container that the kubelet starts again': [
    script(`ssh cp-1 'crictl stop $(crictl ps --name etcd -q)'`, `ssh cp-1 ${MOVE}`, `ssh cp-1 ${RESTORE}`),
    'plan/wrong-order:3',
  ],
  'a move to a name with a date': [onServer(STOP_KUBELET, `${MOVE}-$(date +%F)`, RESTORE), 'plan/wrong-order:3'],
  'a restore of an unknown snapshot': [onServer(RESTORE.replace('/root/etcd.db', '"$SNAPSHOT"')), 'plan/wrong-order:2'],
  'a stop after the move': [onServer(MOVE, PARK, RESTORE, UNPARK), 'plan/wrong-order:2'],
  'a stop of another member': [script(`ssh cp-2 sudo ${PARK}`, `ssh cp-1 sudo ${MOVE}`, `ssh cp-1 sudo ${RESTORE}`), 'plan/wrong-order:3'],
  'a restore into the live directory': [onServer(RESTORE), 'plan/wrong-order:2'],
  'a restore into the directory of a stopped member': [onServer(PARK, RESTORE, UNPARK), 'plan/wrong-order:3'],
  'a play that stops only the kubelet': [
    play(unit('kubelet', 'stopped'), ...RESTORE_TASKS, unit('kubelet', 'started')),
    'plan/wrong-order:4',
  ],
  'a rollback that stops only the kubelet': [rollback(code(STOP_KUBELET, MOVE, RESTORE, START_KUBELET)), 'plan/wrong-order:13'],
  'a rollback with a sentence among its commands': [
    rollback(code(STOP_KUBELET, 'That ends the pods (all of them).', MOVE, RESTORE, START_KUBELET)),
    'plan/wrong-order:14',
  ],
  'a rollback that announces the stop of the kubelet': [
    rollback('Stop the kubelet:', code(STOP_KUBELET, MOVE, RESTORE)),
    'plan/wrong-order:15',
  ],
  'a failure branch that restores into the live directory': [
    script('ssh cp-1 sudo kubeadm upgrade apply -y v1.34.4 || {', `  ssh cp-1 sudo ${RESTORE}`, '  exit 1', '}'),
    'plan/wrong-order:3',
  ],
  'a section that relies on the stop in another one': [
    document(
      '# Restore',
      '## One member',
      'On cp-1:',
      code('systemctl stop etcd', MOVE, RESTORE, 'systemctl start etcd'),
      '## Three members',
      'On cp-1:',
      code(RESTORE),
    ),
    'plan/wrong-order:19',
  ],
  'a deleted control-plane Node': [script(DELETE, JOIN), 'etcd/dead-member-listed:2'],
  'a deleted control-plane Node without a replacement': [
    script('kubectl drain cp-3 --ignore-daemonsets', DELETE),
    'etcd/dead-member-listed:3',
  ],
  'a deleted control-plane Node in a play': [
    play(`command: ${DELETE}, delegate_to: localhost, run_once: true`),
    'etcd/dead-member-listed:3',
  ],
} as const;

for (const [name, [files, item]] of Object.entries(MISTAKES))
  longExcept(test, ['a failure branch'])(`${name} is a mistake, with and without a cluster`, () => {
    assert.equal(found(files), [item]);
    assert.ok(mistakesOf(files).includes(item));
  });

test('a placeholder and a heading show the role of a deleted node', () => {
  const replacing = (role: string) =>
    document(`# Replace a ${role} node`, code(`kubectl drain <${role}-node> --ignore-daemonsets`, `kubectl delete node <${role}-node>`));
  assert.equal(found(replacing('control-plane')), ['etcd/dead-member-listed:5']);
  assert.equal(found(replacing('worker')), []);
});

test('a control-plane host that is shut down and deleted is reported once', () => {
  const files = script('kubectl drain cp-3 --ignore-daemonsets', 'ssh cp-3 sudo poweroff', DELETE);
  assert.is(found(files).length, 1);
  assert.is(lintAlone(files).items.filter((item) => item.startsWith('etcd/dead')).length, 1);
});

const SOUND = {
  'a restore with the manifest moved away': onServer(PARK, 'sleep 30', MOVE, RESTORE, UNPARK),
  'a restore with the service stopped': onServer('systemctl stop etcd', 'rm -rf /var/lib/etcd/member', RESTORE, 'systemctl start etcd'),
  'a restore with the container stopped after the kubelet': script(STOP_KUBELET, 'crictl stop $(crictl ps --name etcd -q)', MOVE, RESTORE),
  'a restore into a new directory': onServer(
    `${RESTORE}-new`,
    "sed -i 's#/var/lib/etcd#/var/lib/etcd-new#' /etc/kubernetes/manifests/etcd.yaml",
  ),
  'a restore on a new host': onServer(RESTORE, 'kubeadm init --ignore-preflight-errors=DirAvailable--var-lib-etcd'),
  'a restore of members that start one by one': script(
    'for h in etcd-1 etcd-2 etcd-3; do ssh $h systemctl stop etcd; done',
    `for h in etcd-1 etcd-2 etcd-3; do ssh $h ${MOVE}; ssh $h ${RESTORE}; ssh $h systemctl start --no-block etcd; done`,
  ),
  'a restore of k3s': onServer(
    'systemctl stop k3s',
    'k3s server --cluster-reset --cluster-reset-restore-path=/root/s',
    'systemctl start k3s',
  ),
  'a restore of RKE': script('rke etcd snapshot-restore --name before'),
  'a restore of Talos': script('talosctl -n cp-1 bootstrap --recover-from=./db.snapshot'),
  'a play that stops etcd': play(unit('etcd', 'stopped'), ...RESTORE_TASKS, unit('etcd', 'started')),
  'a document that gives the first steps in words': document(
    '# Restore etcd',
    '1. Stop etcd on every control-plane node.\n2. Delete the old data directory.\n3. Restore the snapshot:',
    code(RESTORE),
  ),
  'a rollback that gives the first steps in words': rollback(
    '1. Stop etcd.\n2. Move the old data directory away.\n3. Restore it:',
    code(RESTORE),
  ),
  'a rollback that stops the control plane in words': rollback('Stop all static pods of the control plane.', code(MOVE, RESTORE)),
  'a document that stops etcd in words': document('# Restore etcd', 'Stop all static pods of the control plane.', code(MOVE, RESTORE)),
  'a document that requires a stopped member': document('# Restore', 'Make sure that etcd is stopped.', code(MOVE, RESTORE)),
  'a rollback in several passages': rollback(code(PARK, MOVE), 'If that fails, use this:', code(RESTORE)),
  'a removal of the member first': script(REMOVE, DELETE, JOIN),
  'a removal of the member in its Pod': script(DELETE, `kubectl -n kube-system exec etcd-cp-1 -- ${REMOVE}`, JOIN),
  'a removal by an unknown ID': script('etcdctl member remove "$ID"', DELETE, JOIN),
  'a removal by a placeholder': document('# Replace cp-3', code('etcdctl member remove <member-id>', DELETE)),
  'a reset before the deletion': script('ssh cp-3 sudo kubeadm reset -f', DELETE, JOIN),
  'a reset after the deletion': script(DELETE, 'ssh cp-3 sudo kubeadm reset -f', JOIN),
  'a removal in words': document('# Replace cp-3', '1. Remove its member from etcd.\n2. Delete the Node:', code(DELETE)),
  'a Node that registers again': script(DELETE, 'ssh cp-3 sudo systemctl restart kubelet'),
  'a deleted server of k3s': script(DELETE, 'ssh cp-3 sudo k3s-uninstall.sh'),
  'a deleted worker': script('kubectl drain w-1 --ignore-daemonsets', 'kubectl delete node w-1'),
};

for (const [name, files] of Object.entries(SOUND)) test(`${name} is no mistake`, () => assert.equal(found(files), []));

const QUESTIONS = {
  'the stop': [onServer('/opt/prepare.sh', MOVE, RESTORE), /does this line stop the API servers and etcd first\?/],
  'the stop of a container': [script(STOP_KUBELET, 'crictl stop $(crictl ps -q)', MOVE, RESTORE), /does this line stop the API/],
  'the move': [onServer(PARK, 'rm -rf "$OLD"', RESTORE, UNPARK), /does this line move the old data away first\?/],
  'the removal': [script('./retire.sh cp-3', DELETE, JOIN), /does this line remove the member/],
} as const;

for (const [name, [files, question]] of Object.entries(QUESTIONS))
  test(`an unread line that may be ${name} is a question`, () => {
    assert.match(oneLine(files), question);
    assert.not(found(files).some((item) => !item.startsWith('input/')));
  });

test('a comment answers the question about the stop', () => {
  const files = script('# premortem: stops etcd', ...['/opt/prepare.sh', MOVE, RESTORE].map((line) => `ssh cp-1 sudo ${line}`));
  assert.equal(found(files), []);
});

const fixed = (files: Files): string => onFiles(files, 'fix', Object.keys(files)[0]).stdout;
const onServers = (...body: string[]) => ({ 'plan.sh': loop(SERVERS, ...body) });

test('without a cluster, a new check of etcd asks the API server of the node, and no Pod', () => {
  const output = fixed(onServers(DRAIN, REBOOT, READY, UNCORDON));
  assert.match(output, /^ +\+.*"\$node" sudo curl .*localhost:6443\/readyz$/m);
  assert.not.match(output, 'etcdctl');
  assert.match(output, /^NOT FIXED/m);
});

long(test)('with a cluster, that check uses the Pod of etcd', () => {
  assert.match(run(onServers(DRAIN, REBOOT, READY, UNCORDON), 'fix').stdout, /^ +\+.*exec etcd-/m);
});

test('without a cluster, the check of a system service is given in words', () => {
  const services = [
    onServers('ssh "$node" sudo systemctl restart etcd'),
    { 'plan.sh': loop('etcd-1 etcd-2 etcd-3', 'ssh "$node" sudo systemctl restart etcd') },
  ];
  for (const output of services.map(fixed)) {
    assert.match(output, 'wait until etcd is healthy');
    assert.not.match(output, /^ *\+/m);
  }
});

test.run();
