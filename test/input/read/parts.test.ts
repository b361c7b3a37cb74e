import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { placeOf } from '../../../src/model/place.js';
import { stepsOf } from '../../../src/input/runbooks/plan/steps.js';
import { long } from '../../long.js';

const test = suite('read/plan: compound commands');

const at = { file: 'plan.yaml', pointer: '/0/spec/steps' };
const steps = (command: string, more = {}) => actionsOf(stepsOf([{ id: 'x', action: 'run', command, ...more }], {}, at, at).steps);
const describeSteps = (command: string, more = {}) =>
  steps(command, more).map(({ action, nodes }) => [action, ...(nodes?.names ?? [])].join(' '));

test('a compound command is split into steps, in order', () => {
  const out = ['cordon w-1', 'drain w-1', 'reboot w-1'];
  for (const command of [
    'kubectl cordon w-1 && kubectl drain w-1 && ssh w-1 sudo reboot',
    '# one by one\nset -e\nexport KUBECONFIG=/root/prod\nkubectl cordon w-1\nkubectl drain w-1\nssh w-1 sudo reboot || true\n',
    'NODE=w-1; kubectl cordon ${NODE}; kubectl drain $NODE; ssh $NODE "sudo reboot"',
    'for n in w-1; do kubectl cordon "$n"; kubectl drain $n; ssh $n reboot; done',
  ])
    assert.equal(describeSteps(command), out, command);
  assert.equal(describeSteps('for n in w-{1..2}\ndo\n  kubectl drain $n\ndone'), ['drain w-1', 'drain w-2']);
  assert.equal(describeSteps('kubectl drain $NODE && reboot', { node: 'w-1' }), ['drain w-1', 'reboot w-1']);
  assert.equal(describeSteps("ssh w-1 'systemctl stop kubelet && ./own.sh && reboot'"), ['restart w-1', 'run w-1', 'reboot w-1']);
  assert.equal(describeSteps('kubectl drain w-1 && ./own.sh'), ['drain w-1', 'run'], 'what is not known is said of that part alone');
});

test('control-plane nodes that a loop reboots without waiting go down together', () => {
  for (const command of [
    'for n in cp-1 cp-2 cp-3; do ssh $n sudo reboot; done',
    'ssh cp-1 reboot; ssh cp-2 reboot',
    'ssh w-1 reboot && kubectl uncordon w-1',
  ])
    assert.equal([steps(command)[0].action, steps(command)[0].async], ['reboot', true], command);
});

long(test)('an extremely long command is refused without being parsed', () => {
  const read = (command: string) => stepsOf([{ action: 'run', command }], {}, at, at);
  const { steps: none, problems } = read(`ssh w-1 ${'-o a '.repeat(100_000)}`);
  assert.equal([none.length, problems.map(({ severity }) => severity)], [0, ['error']]);
  for (const text of ['for a in WORDS; do echo $a; done', 'ssh w-1 WORDS', 'WORDS; reboot', 'a#WORDS'])
    assert.equal(read(text.replace('WORDS', 'x '.repeat(4900))).problems, []);
});

test('the steps of a compound command are located at the command, and its gate and wait apply to the last one', () => {
  const parts = steps('kubectl drain w-1 && ssh w-1 reboot', { gate: 'node-ready', wait: '1m' });
  assert.equal(
    parts.map(({ id, gates, wait, at: { pointer } }) => [id, gates, wait?.likely, pointer]),
    [
      ['x/1', [], undefined, '/0/spec/steps/0'],
      ['x/2', ['node-ready'], 60_000, '/0/spec/steps/0'],
    ],
  );
  for (const part of parts) assert.is(placeOf(part, 'nodes').pointer, '/0/spec/steps/0/command');
});

test('conditionals, background jobs and here-documents are interpreted', () => {
  assert.equal(describeSteps('if ./ok.sh; then kubectl drain w-1; fi'), ['run', 'drain w-1']);
  assert.equal(describeSteps('kubectl drain w-1 || kubectl uncordon w-1'), ['drain w-1']);
  assert.equal(describeSteps('ssh w-1 <<EOF\nreboot\nEOF'), ['reboot w-1']);
  assert.equal(describeSteps('cd /etc/kubernetes/manifests && mv etcd.yaml /tmp && kubectl drain w-1', { node: 'cp-1' }), [
    'restart cp-1',
    'drain w-1',
  ]);
  const read = (command) => stepsOf([{ action: 'run', command }], {}, at, at);
  assert.is(read('kubectl drain w-1 & kubectl drain w-2').steps[0].kind, 'parallel');
  assert.match(read('if ./ok.sh; then kubectl drain w-1; fi').problems[0].message, 'known only at run time');
});

test('parts of a command without an effect still count in the step numbering', () => {
  assert.equal(steps("echo 'a; b'; kubectl get nodes | wc -l; kubectl drain w-1").at(-1).id, 'x/3');
});

test('a compound command that is not fully understood stays a single run step', () => {
  for (const command of [
    'for n in $(cat nodes); do kubectl drain $n; done',
    "kubectl drain w-1; echo 'a",
    'kubectl drain w-1 || ssh w-1 reboot',
  ])
    assert.equal(describeSteps(command), ['run'], command);
  assert.equal(
    describeSteps('kubectl drain w-1 && kubectl drain w-2', { duration: '5m' }),
    ['run'],
    'the duration of each part is unknown',
  );
});

test('sudo, absolute paths, environment variables and wrappers do not change how a command is read', () => {
  for (const command of [
    'sudo -n /sbin/reboot',
    'sudo /usr/bin/systemctl reboot',
    'LANG=C nohup reboot &',
    "bash -c 'reboot'",
    'reboot now',
    'telinit 6',
    'reboot || true',
  ])
    assert.equal(describeSteps(command, { node: 'w-1' }), ['reboot w-1'], command);
  for (const command of [
    'KUBECONFIG=/root/prod kubectl drain w-1 2>&1 | tee drain.log',
    'oc adm drain w-1 > /tmp/log',
    'k3s kubectl drain w-1',
    'kubectl drain -l kubernetes.io/hostname=w-1',
  ])
    assert.equal(describeSteps(command), ['drain w-1'], command);
  assert.equal(describeSteps('systemctl -q --no-block restart kubelet', { node: 'w-1' }), ['restart w-1']);
  assert.equal(describeSteps('kubectl taint node/w-1 off=yes:NoExecute'), ['taint w-1']);
  assert.equal(describeSteps('kubectl -n shop delete pod web-1 --grace-period=0 --force'), ['delete']);
  assert.equal(describeSteps('kubectl drain w-1 || true'), ['drain w-1']);
});

test('etcdctl defrag is read as a defrag step for the members that it targets', () => {
  assert.equal(describeSteps('ETCDCTL_API=3 etcdctl defrag --cluster', { node: 'cp-1' }), ['defrag']);
  assert.equal(describeSteps('sudo etcdctl --endpoints=https://127.0.0.1:2379 defrag', { node: 'cp-1' }), ['defrag cp-1']);
  assert.equal(describeSteps('kubectl -n kube-system exec etcd-cp-1 -- etcdctl defrag'), ['defrag cp-1']);
  assert.equal(describeSteps('etcdctl --endpoints=https://10.0.0.2:2379 defrag', { node: 'cp-1' }), ['run cp-1'], 'of another host');
});

test.run();
