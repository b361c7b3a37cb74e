import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { CLUSTER } from '../helpers.js';
import { on, resolved } from './exact-readings.js';

const RKE2 = CLUSTER.replace('v1.34.2', 'v1.34.2+rke2r1');
const install = (settings = '') => `curl -sfL https://get.rke2.io | INSTALL_RKE2_TYPE=agent ${settings} sh -`;
const NEWER = install('INSTALL_RKE2_VERSION=v1.35.1+rke2r1');
const SAME = install('INSTALL_RKE2_VERSION=v1.34.2+rke2r1');
const RESTART = 'systemctl restart rke2-agent';
const UNKNOWN = 'the target version is unknown';

const upgradesIn = ({ steps }) => steps.flatMap(({ action, to, nodes }) => (action === 'upgrade' ? `${nodes.names} ${to}` : []));

for (const [doubt, ...commands] of [
  [UNKNOWN, install(), RESTART],
  [UNKNOWN, install('INSTALL_RKE2_CHANNEL=latest'), 'reboot'],
  [UNKNOWN, 'curl -sfL https://get.k3s.io | K3S_URL=https://cp-1:6443 sh -'],
  [UNKNOWN, 'dnf install -y rke2-agent', RESTART],
  [UNKNOWN, 'snap refresh microk8s'],
  [UNKNOWN, 'snap refresh microk8s --channel=latest/stable'],
  ['INSTALL_RKE2_COMMIT', install('INSTALL_RKE2_COMMIT=abc INSTALL_RKE2_VERSION=v1.34.2+rke2r1'), RESTART],
  ['no later step is simulated as its start', NEWER],
])
  test(`${commands.join('; ')} is a doubt`, () => assert.match(resolved(on('worker-1', ...commands), RKE2).doubts, doubt));

for (const [doubt, ...commands] of [
  [UNKNOWN, 'apt-get install -y kubelet', 'systemctl restart kubelet'],
  [UNKNOWN, 'apt-get install -y kubelet=1.*', 'systemctl restart kubelet'],
  [UNKNOWN, 'dnf upgrade -y kubelet', 'reboot'],
  [UNKNOWN, 'curl -Lo /usr/bin/kubelet https://dl.k8s.io/release/stable/bin/linux/amd64/kubelet', 'systemctl restart kubelet'],
  ['installs v1.35.1, but no later step', 'apt-get install -y kubelet=1.35.1-1.1'],
  ['installs v1.35.1, but no later step', 'apt-get install -y kubelet=1.35.1-1.1 linux-image-generic', 'reboot'],
])
  test(`${commands.join('; ')} is a doubt`, () => assert.match(resolved(on('worker-1', ...commands)).doubts, doubt));

test('a package manager that leaves the kubelet alone, or keeps its minor version, gets no doubt about a version', () => {
  for (const command of [
    'dnf upgrade -y -x kubelet',
    'apt-mark hold kubelet',
    'apt-get upgrade -y',
    'apt-get install -y kubelet=1.34.3-1.1',
  ])
    assert.not.match(resolved(on('worker-1', command)).doubts, 'version', command);
});

test('a restart or a reboot starts the version that is installed on its own host', () => {
  for (const start of [RESTART, 'reboot']) {
    const result = resolved([...on('worker-1', NEWER), ...on('worker-2', SAME), ...on('worker-1', start), ...on('worker-3', start)], RKE2);
    assert.equal(upgradesIn(result), ['worker-1 v1.35.1+rke2r1'], start);
    assert.is(result.doubts, '');
  }
});

test('a new node with another minor version is a doubt', () => {
  assert.match(resolved(on('worker-9', NEWER, RESTART), RKE2).doubts, 'the node joins with v1.35.1');
  assert.not.match(resolved(on('worker-9', SAME, RESTART), RKE2).doubts, 'the node joins');
});

const MANAGED = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: shop }
spec:
  kubernetesVersion: v1.34.2
  controlPlane: { managed: true }
  nodes: [{ name: node, count: 3, kubeletVersion: v1.34.2, labels: { eks.amazonaws.com/nodegroup: a } }]
`;

for (const command of [
  'eksctl upgrade cluster --name shop --approve',
  'gcloud container clusters upgrade shop --master --cluster-version latest',
  'az aks upgrade -g shop -n shop --yes',
])
  test(`${command} is a doubt`, () => assert.match(resolved([command], MANAGED).doubts, UNKNOWN));

test('a pool without a version is a doubt only if the control plane has another minor version', () => {
  const pool = 'aws eks update-nodegroup-version --cluster-name shop --nodegroup-name a';
  assert.is(resolved([pool], MANAGED).doubts, '');
  assert.match(resolved(['eksctl upgrade cluster --name shop --version 1.35 --approve', pool], MANAGED).doubts, UNKNOWN);
});

test('a full upgrade is a doubt while the kubelet is not held', () => {
  const doubtsOf = (...commands) => resolved(on('worker-1', ...commands)).doubts;
  assert.match(doubtsOf('apt-mark unhold kubeadm kubelet', 'apt-get -y upgrade'), UNKNOWN);
  assert.match(doubtsOf('dnf -y upgrade --disableexcludes=kubernetes'), UNKNOWN);
  assert.not.match(doubtsOf('apt-mark unhold kubelet', 'apt-mark hold kubelet', 'apt-get -y upgrade'), UNKNOWN);
});

test.run();
