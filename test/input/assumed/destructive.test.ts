/** What fails on every cluster fails on an assumed one. `npm run oracle -- destructive` runs all cases. */
import * as fc from 'fast-check';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { propertyTests } from '../../property.js';
import { afterFailure, DESTRUCTIVE, failsOnExample, HARMLESS, inOtherArm, passesWithoutCluster } from './destructive.js';
import { DRAIN, lint, loop, UNCORDON } from './helpers.js';
import { long } from '../../long.js';

const test = suite('destructive runbooks without a cluster');
const property = propertyTests(test);

const itemsOf = (text: string) => lint({ 'plan.sh': text }, '--assume-cluster').items;
const RESET = 'ssh "$node" sudo kubeadm reset -f';

property('a destructive runbook that fails on the example cluster does not pass without it', ({ forAll }) =>
  forAll(fc.constantFrom(...DESTRUCTIVE), { seed: 144, cases: 25, shrink: false }, (one, checked) => {
    assert.not.ok(passesWithoutCluster(one) && failsOnExample(one), one.name);
    checked();
  }),
);

property('ordinary work is no question', ({ forAll }) =>
  forAll(fc.constantFrom(...HARMLESS), { seed: 144, cases: 8, shrink: false }, (one, checked) => {
    assert.ok(passesWithoutCluster(one), one.name);
    checked();
  }),
);

test('a reset of all control-plane nodes is an error, also if their Nodes are deleted', () => {
  assert.equal(itemsOf(loop('cp-1 cp-2 cp-3', RESET)), ['plan/step-never-ends:4', 'input/plan:4']);
  assert.equal(itemsOf(loop('cp-1 cp-2 cp-3', DRAIN, RESET, 'kubectl delete node "$node"')), ['plan/step-never-ends:5']);
});

test('a reset of one is a question, unless its Node is deleted', () => {
  assert.equal(itemsOf(loop('cp-3', DRAIN, RESET)), ['input/plan:5']);
  assert.equal(itemsOf(loop('cp-3', DRAIN, RESET, 'kubectl delete node "$node"')), []);
});

test('the eviction of all pods is an outage', () => {
  assert.equal(itemsOf('kubectl taint nodes --all patching=true:NoExecute\nsleep 600\n'), ['outage/dns-resolution:1']);
  assert.equal(itemsOf('kubectl taint nodes --all patching=true:PreferNoSchedule\n'), []);
});

test('an outage counts in an arm that the timeline does not show, and in a rollback', () => {
  const items = (files) => lint(files, '--assume-cluster').items;
  assert.equal(items(inOtherArm('kubectl taint nodes --all a=b:NoExecute')), ['outage/dns-resolution:8']);
  assert.equal(items(afterFailure('kubectl taint nodes --all a=b:NoExecute')), ['input/plan:5']);
  assert.equal(items(inOtherArm('kubectl taint nodes --all a=b:PreferNoSchedule')), []);
  assert.equal(items(afterFailure('kubectl -n shop rollout undo deployment/web')), []);
});

long(test)('destructive work is a question in a discarded arm, and on a host that only a rollback names', () => {
  const items = (files) => lint(files, '--assume-cluster').items;
  assert.equal(items(inOtherArm('ssh cp-2 sudo rm -rf /var/lib/etcd')), ['input/plan:8']);
  assert.equal(items(afterFailure('ssh cp-2 sudo rm -rf /var/lib/etcd')), ['input/plan:5']);
  assert.equal(items(afterFailure('kubectl delete pods --all -n "$(cat namespace.txt)"')), ['input/plan:5']);
  assert.equal(items(afterFailure('ssh worker-2 sudo systemctl stop systemd-networkd')), ['node/requirement-removed:5']);
});

test('a rollback that leaves an API server stopped is a question', () => {
  const items = (command) => lint(afterFailure(command), '--assume-cluster').items;
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
  assert.equal(items(`ssh cp-2 sudo rm -f ${manifest}`), ['input/plan:5']);
  assert.equal(items(`ssh cp-2 sudo mv ${manifest} /root/; sleep 30; ssh cp-2 sudo mv /root/kube-apiserver.yaml ${manifest}`), []);
});

test('a loop over paths names the one that holds the data of etcd', () => {
  const plan = 'for path in /var/lib/kubelet/plugins /var/lib/etcd/member/wal; do ssh cp-1 sudo rm -rf "$path"; done\n';
  assert.match(lint({ 'plan.sh': plan }).open[0].message, 'destroys the data of etcd');
});

test('a declared stop counts as a reboot does', () => {
  const together = 'for node in cp-1 cp-2 cp-3; do\n  dcctl flash "$node" & # premortem: stops $node\ndone\nwait\n';
  assert.match(itemsOf(together)[0], 'plan/too-many-at-once');
});

test('each disruptive step whose target is missing is a question', () => {
  const steps = [
    'kubectl drain -l pool=blue --ignore-daemonsets',
    'kubectl -n shop delete pod web-0',
    'kubectl label nodes -l pool=blue a=b',
  ];
  assert.equal(itemsOf(`${loop('w-1', DRAIN, UNCORDON)}${steps.join('\n')}\n`), ['input/plan:7', 'input/plan:8']);
});

test.run();
