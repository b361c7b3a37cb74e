/** The scope of an upgrade step, by its component and nodes. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { RELATIONS } from '../../../src/engine/judge/relations.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { worldOf } from './world.js';
import { long } from '../../long.js';

const test = suite('judge/upgrade-scope');

const HEAD = 'apiVersion: premortem.dev/v1alpha1\nmetadata: { name: a }\n';
const documents = (step: string) => `${HEAD}kind: ClusterInventory
spec:
  kubernetesVersion: v1.33.4
  nodes:
    - { name: s, count: 3, roles: [control-plane], kubeletVersion: v1.33.4, kubeProxyVersion: v1.33.4 }
    - { name: a, count: 2, kubeletVersion: v1.33.4, kubeProxyVersion: v1.33.4 }
---
${HEAD}kind: ChangePlan
spec: { steps: [{ id: u, action: upgrade, to: v1.34.2, ${step} }] }
`;
const upgrade = RELATIONS.find(({ name }) => name === 'upgrade')!;
const reached = (step: string) => {
  const { component, reaches } = upgrade.rows(worldOf(documents(step)))[0]!.values as { component: string; reaches: readonly string[] };
  return `${component}: ${reaches.join(' ')}`;
};

const CENTRAL = 'kube-apiserver kube-controller-manager kube-scheduler';

test('upgrading the component k3s, RKE2 or Kubernetes upgrades the whole cluster', () => {
  for (const component of ['cluster', 'kubernetes', 'k3s', 'k3s-server', 'rke2', 'rke2-server'])
    assert.is(reached(`component: ${component}, nodes: [s-1]`), `cluster: ${CENTRAL} kubelet kube-proxy`, component);
});

test('a cluster upgrade on workers leaves the control plane alone', () => {
  for (const step of ['nodes: [a-1]', 'nodes: [a]', 'component: k3s, nodes: [a]', 'component: kubernetes, nodes: [a-1, a-2]'])
    assert.is(reached(step), 'kubelet: kubelet kube-proxy', step);
  assert.is(reached('component: k3s-agent'), 'k3s-agent: kubelet kube-proxy');
  assert.is(reached('nodes: [s-1, a]'), `cluster: ${CENTRAL} kubelet kube-proxy`);
});

long(test)('an unknown component is reported with a suggestion', () => {
  const messagesFor = (component: string) =>
    check([parseInput({ file: 'c.yaml', text: documents(`component: ${component}`) })], [])
      .report.findings.filter(({ rule }) => rule === 'input/plan')
      .map(({ message }) => message);
  assert.equal(messagesFor('calicoo'), [
    'u upgrades calicoo, which is not a known component: it is simulated as if nothing stopped; did you mean "calico"?',
  ]);
  assert.equal(messagesFor('calico'), ['u upgrades calico, which is not simulated: only its known risks are checked']);
  for (const known of ['containerd', 'control-plane', 'etcd', 'k3s']) assert.equal(messagesFor(known), [], known);
});

test.run();
