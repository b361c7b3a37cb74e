/** Plans that delete the network plugin or kube-proxy. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { json, snapshotOf, WORKERS } from '../engine/decision/cluster.js';
import { workload } from '../maintenance/gate/cluster.js';

const test = suite('a plan that removes the network of the nodes');

const agent = (id: string) => workload('DaemonSet', id, WORKERS);
const FLANNEL = agent('kube-flannel/kube-flannel-ds');
const SWITCH_OFF = `kubectl -n kube-system patch ds kube-proxy -p '{"spec":{"template":{"spec":{"nodeSelector":{"proxy":"off"}}}}}'`;
const HARM = 'manifest/network-removed';

/** The exit status, and the rules of the findings about a removal. */
function resultOf(script: string, items = FLANNEL): string {
  const { uid: _, ...metadata } = items[0].metadata;
  const manifest = JSON.stringify({ ...items[0], metadata, status: undefined });
  const files = { 'cluster.json': snapshotOf([items]), 'plan.sh': `set -e\n${script}\n`, 'agent.json': manifest };
  const { status, findings } = json(files, 'lint', '--no-mitigations', 'plan.sh', 'cluster.json');
  const own = findings.filter(({ rule, message }) => rule === HARM || message.includes('or a replacement still works'));
  return [status, ...own.map(({ rule }) => rule)].join(' ');
}

for (const script of [
  'kubectl -n kube-flannel delete daemonset kube-flannel-ds',
  'kubectl delete ds/kube-proxy',
  'kubectl delete namespace kube-flannel',
  'kubectl -n kube-flannel delete all --all',
  'kubectl delete -f agent.json',
  'helm -n kube-flannel uninstall kube-flannel',
  SWITCH_OFF,
])
  test(`${script} is a harm`, () => assert.is(resultOf(script), `1 ${HARM}`));

test('it is a doubt if something else may take over, or if the step deletes the operator', () => {
  const deletion = 'kubectl -n kube-system delete ds kube-proxy';
  assert.is(resultOf(`${deletion}\nkubectl apply -f https://example.com/proxy.yaml`), '1 input/plan');
  assert.is(resultOf('kubectl delete ns kube-flannel', [...FLANNEL, ...agent('kube-system/cilium')]), '1 input/plan');
  const calico = [...agent('calico-system/calico-node'), ...workload('Deployment', 'tigera-operator/tigera-operator', ['worker-1'])];
  assert.is(resultOf('helm uninstall tigera-operator -n tigera-operator', calico), '1 input/plan');
});

test('a DaemonSet that the plan creates again is not removed, and another one may go', () => {
  for (const deletion of ['-f agent.json', '-n kube-flannel ds kube-flannel-ds'])
    assert.match(resultOf(`kubectl delete ${deletion}\nkubectl apply -f agent.json`), /^\d$/);
  assert.is(resultOf('kubectl -n kube-system delete ds logs', [...FLANNEL, ...agent('kube-system/logs')]), '0');
});

test('the assumed cluster lacks these DaemonSets, and their deletion still fails', () => {
  for (const command of [
    'kubectl -n kube-system delete ds/calico-node ds/kube-proxy',
    'ssh cp-1 kubectl -n kube-system delete ds kube-proxy',
    'kubectl delete namespace kube-flannel',
    `${SWITCH_OFF}\nkubectl cordon worker-1\nkubectl uncordon worker-1`,
  ])
    assert.is(json({ 'plan.sh': `set -e\n${command}\n` }, 'lint', '--assume-cluster', 'plan.sh').status, 1, command);
});

test.run();
