/** The checker follows the simulated path of every format. Its faults do not depend on the format, or on knowing the work. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint as lintAlone } from '../../input/assumed/helpers.js';
import { lint } from './cluster.js';

const test = suite('the simulated path');

const page = (commands: string[], ...prose: string[]) => ({
  'plan.md': ['# Patch the workers', '```bash', ...commands, '```', ...prose, ''].join('\n'),
});
const mistakesIn = (files: Record<string, string>) =>
  lintAlone(files)
    .open.filter(({ mistake }) => mistake && !mistake.isQuestion && !mistake.question)
    .map(({ rule }) => rule);

const drain = (node: string) => `kubectl drain ${node} --ignore-daemonsets`;
const upgrade = (node: string) => [
  `ssh ${node} sudo kubeadm upgrade node`,
  `ssh ${node} sudo apt-get install -y kubelet=1.35.2-1.1`,
  `ssh ${node} sudo systemctl restart kubelet`,
];

for (const work of ['ssh worker-1 sudo reboot', 'ilorest reboot --url worker-1-ilo'])
  test(`a page that uncordons before "${work}" has that mistake`, () =>
    assert.equal(mistakesIn(page([drain('worker-1'), 'kubectl uncordon worker-1', work])), ['plan/uncordoned-too-early']));

test('nodes that are drained together and never uncordoned stay cordoned', () => {
  const commands = [drain('worker-1'), drain('worker-2'), ...upgrade('worker-1'), ...upgrade('worker-2')];
  assert.equal(mistakesIn(page(commands)), ['plan/not-undone', 'plan/not-undone']);
  assert.equal(mistakesIn(page([...commands, 'kubectl uncordon worker-1 worker-2'])), []);
});

test('an unknown command of a page may be the uncordon only if its words suggest that', () => {
  const endingWith = (command: string) => mistakesIn(page([drain('worker-1'), ...upgrade('worker-1'), command]));
  assert.equal(endingWith('cmdbctl update worker-1'), ['plan/not-undone']);
  assert.equal(endingWith('fleetctl enable worker-1'), []);
  assert.equal(endingWith('./finish.sh worker-1'), []);
});

test('a node that is drained and deleted needs no second drain before its host stops', () =>
  assert.equal(mistakesIn(page([drain('worker-1'), 'kubectl delete node worker-1', 'ssh worker-1 sudo poweroff'])), []));

test('kubeadm upgrade node on a worker is no upgrade of the control plane', () => {
  const body = [
    drain('"$node"'),
    ...upgrade('"$node"'),
    'sleep 60',
    'kubectl wait --for=condition=Ready "node/$node"',
    'kubectl uncordon "$node"',
  ];
  const script = ['set -e', 'for node in $(kubectl get nodes -o name | cut -d/ -f2); do', ...body, 'done', ''].join('\n');
  assert.not(mistakesIn({ 'plan.sh': script }).includes('plan/wrong-order'));
});

test('a recipe that upgrades kubelets in a loop needs a check, as a script does', () => {
  const recipeWith = (...checks: string[]) => {
    const body = [drain('$$node'), ...upgrade('$$node'), ...checks, 'kubectl uncordon $$node'];
    return { Makefile: `roll:\n\tset -e; for node in worker-1 worker-2; do ${body.join('; ')}; done\n` };
  };
  const rulesWith = (...checks: string[]) => lintAlone(recipeWith(...checks), '--', 'roll').open.map(({ rule }) => rule);
  const READY = 'kubectl wait --for=condition=Ready node/$$node';
  assert.equal(rulesWith(), ['plan/no-wait']);
  assert.equal(rulesWith(READY), ['plan/wrong-wait']);
  assert.equal(rulesWith('sleep 60', READY), []);
});

test('an uncordon is too early for a kubelet that is only installed, for an address, and although another drain follows', () => {
  const idle = [drain('worker-1'), 'kubectl uncordon worker-1'];
  const early = ['plan/uncordoned-too-early'];
  assert.equal(mistakesIn(page([...idle, 'ssh worker-1 sudo apt-get install -y kubelet=1.35.2-1.1'])), early);
  assert.equal(mistakesIn(page([...idle, 'ssh 10.0.0.21 sudo reboot'])), early);
  assert.equal(mistakesIn(page([...idle, 'ssh worker-1 sudo systemctl restart kubelet', ...idle])), early);
});

test('a drain is that of another node, also if its own node is changed before the other one stops', () => {
  const { open } = lintAlone(page([drain('worker-2'), 'ssh worker-2 sudo apt-get install -y intel-microcode', 'ssh worker-1 sudo reboot']));
  assert.match(open.find(({ rule }) => rule === 'plan/no-drain').message, 'drains worker-2 and not worker-1');
});

test('a failed drain is not made up for by deleting the node', () => {
  const body = [`${drain('$node')} || true`, 'kubectl delete node $node', 'ssh $node sudo poweroff'];
  const script = ['set -e', 'for node in w1 w2 w3; do', ...body, 'done', ''].join('\n');
  assert.ok(mistakesIn({ 'plan.sh': script }).includes('drain/failure-ignored'));
});

test('a reboot of all nodes after a clean-up of their kubelets is no teardown', () => {
  const tasks = `[{ shell: 'systemctl stop kubelet; rm -rf /var/lib/kubelet/*' }, { reboot: {} }]`;
  assert.ok(mistakesIn({ 'plan.yml': `- { hosts: all, tasks: ${tasks} }\n` }).includes('plan/too-many-at-once'));
});

test('nothing is proved about a YAML plan whose commands name two contexts', () => {
  const call = (context: string, args: string) => ({ action: 'run', command: `kubectl --context ${context} ${args}` });
  const steps = [call('a', 'drain w-1 --ignore-daemonsets'), { action: 'reboot', node: 'w-1' }, call('b', 'uncordon w-1')];
  const plan = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps } };
  const { properties } = lint({ 'plan.yaml': JSON.stringify(plan) }).timelines[0];
  assert.equal([...new Set(properties.map(({ result }) => result))], ['undecided']);
});

test('a teardown of every node is no maintenance, but that of some nodes is', () => {
  const wiping = (hosts: string) => ({
    'plan.yml': [
      `- { hosts: ${hosts}, tasks: [{ shell: 'systemctl disable --now kubelet; rm -rf /etc/kubernetes' }] }`,
      '- { hosts: all, tasks: [{ reboot: {} }] }',
      '',
    ].join('\n'),
    'inventory.ini': '[masters]\ncp-1\ncp-2\ncp-3\n[workers]\nworker-1\nworker-2\nworker-3\n',
  });
  assert.equal(mistakesIn(wiping('all')), []);
  assert.is(lintAlone(wiping('all')).status, 1);
  assert.ok(mistakesIn(wiping('worker-1')).includes('plan/too-many-at-once'));
});

test.run();
