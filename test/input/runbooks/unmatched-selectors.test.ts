/** A selector that matches nothing in the cluster never passes for one that does. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainCommand, type Files, filesOf, json } from '../../engine/decision/cluster.js';
import { filesOf as clusterFiles } from '../../procedures/files.js';
import { long } from '../../long.js';

const test = suite('unmatched selectors');

const script = (...lines: string[]): Files => ({ 'plan.sh': ['#!/bin/bash', 'set -e', ...lines, ''].join('\n') });

function doubtsOf(plan: Files, cluster: Files): string {
  const { findings } = json({ ...plan, ...cluster }, 'lint', ...Object.keys(plan), ...Object.keys(cluster));
  return findings
    .filter(({ rule, severity }) => rule === 'input/plan' && severity !== 'info')
    .map(({ message, label, remediation }) => [message, label, remediation].join(' '))
    .join('\n');
}

for (const [installer, role, isSet] of [
  ['kubeadm', 'control-plane', true],
  ['kubeadm', 'master', false],
  ['kubeadm', 'controlplane', false],
  ['kubeadm', 'etcd', false],
  ['rke2', 'control-plane', true],
  ['rke2', 'etcd', true],
  ['rke2', 'controlplane', false],
] as const)
  test(`the servers of ${installer} ${isSet ? 'have' : 'are not assumed to have'} the role label ${role}`, () => {
    const label = `node-role.kubernetes.io/${role}`;
    const plan = script(
      `for node in $(kubectl get nodes -l ${label} -o name); do`,
      drainCommand('"$node"'),
      'kubectl uncordon "$node"',
      'done',
    );
    assert.is(doubtsOf(plan, clusterFiles(installer)).includes(`no node has the label ${label}`), !isSet);
  });

const SNAPSHOT = filesOf([app('shop/web', [1, 2], { budget: { maxUnavailable: 1 } })]);
const UNMATCHED = /matches no pod/;
const wait = (selector: string, namespace = 'shop'): string =>
  `kubectl -n ${namespace} wait pod -l ${selector} --for=condition=Ready --timeout=5m`;
const afterDrain = (...lines: string[]): string =>
  doubtsOf(script(drainCommand('worker-1'), 'kubectl uncordon worker-1', ...lines), SNAPSHOT);

long(test)('a wait for pods that a snapshot lacks is a doubt', () => {
  for (const line of [wait('app=wbe'), wait('app=web', 'shpo'), wait('app=web,tier'), `${wait('app=wbe')} || true`])
    assert.match(afterDrain(line), UNMATCHED, line);
});

test('so is such a gate or step of a YAML plan', () => {
  for (const step of [
    { action: 'run', command: wait('app=wbe') },
    { action: 'cordon', node: 'worker-1', gate: { command: wait('app=wbe') } },
  ]) {
    const plan = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps: [step] } };
    assert.match(doubtsOf({ 'plan.yaml': JSON.stringify(plan) }, SNAPSHOT), UNMATCHED);
  }
});

long(test)('pods that exist, that a step may create, or that the input may lack are no doubt', () => {
  for (const lines of [
    [wait('app=web')],
    [wait('component=kube-apiserver', 'kube-system')],
    [wait('"app=$(cat /run/app)"')],
    ['kubectl -n shop wait pod -l app=old --for=delete'],
    ['kubectl -n shop run probe --image=probe --labels=app=probe', wait('app=probe')],
    ['helm -n shop upgrade --install probe charts/probe', wait('app=probe')],
    ['./deploy.sh', wait('app=probe')],
  ])
    assert.not.match(afterDrain(...lines), UNMATCHED, lines.join());
  assert.not.match(doubtsOf(script(drainCommand('worker-1'), wait('app=unlisted')), clusterFiles('kubeadm')), UNMATCHED);
});

test.run();
