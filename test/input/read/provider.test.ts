/** Upgrade commands of cloud providers are read as steps. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { readPair } from '../../properties/generate.js';

const test = suite('read/plan: commands of providers');
const head = (kind: string, spec: object) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'x' }, spec });
const POOLS = { 'kubernetes.azure.com/agentpool': 'a', 'eks.amazonaws.com/nodegroup': 'a', 'cloud.google.com/gke-nodepool': 'a' };
const nodes = [
  { name: 'a-1', labels: POOLS },
  { name: 'b-1', labels: {} },
].map((node) => ({ ...node, kubeletVersion: 'v1.31.4' }));
const inventory = head('ClusterInventory', { kubernetesVersion: 'v1.31.4', controlPlane: { managed: true }, nodes });
const read = (command: string) => {
  const { plan } = readPair(inventory, head('ChangePlan', { inventory: 'inventory.json', steps: [{ id: 's', action: 'run', command }] }));
  return plan.steps
    .flatMap((step) => (step.kind === 'sequence' ? step.steps : [step]))
    .map((step) => [
      step.kind === 'each' ? step.nodes.names.join() || Object.values(step.nodes.labels ?? {}).join() : undefined,
      ...actionsOf([step]).flatMap(({ action, component, to }) =>
        action === 'upgrade' || action === 'run' ? [action, component, to] : [action],
      ),
    ]);
};

test('the nodes of a pool are drained and replaced on every platform', () => {
  for (const command of [
    'az aks nodepool upgrade -g rg --cluster-name c -n a -k 1.32.2',
    'az aks nodepool upgrade --resource-group rg --cluster-name c --name a --kubernetes-version 1.32.2 --no-wait',
    'aws eks update-nodegroup-version --cluster-name c --nodegroup-name a --kubernetes-version 1.32.2',
    'eksctl upgrade nodegroup --cluster=c --name=a --kubernetes-version=1.32.2',
    'gcloud container clusters upgrade c --node-pool=a --cluster-version "1.32.2" --region europe-west1',
  ])
    assert.equal(read(command), [['a', 'drain', 'replace', 'upgrade', 'kubelet', '1.32.2']], command);
  assert.equal(read('az aks nodepool upgrade -g rg --cluster-name c -n a --node-image-only'), [
    ['a', 'drain', 'replace', 'upgrade', 'kubelet', undefined],
  ]);
});

test('the control plane is upgraded alone, or before every pool', () => {
  for (const command of [
    'az aks upgrade -g rg -n c --control-plane-only -k 1.32.2',
    'aws eks update-cluster-version --name c --kubernetes-version 1.32.2',
    'eksctl upgrade cluster --name c --version 1.32.2 --approve',
    'gcloud container clusters upgrade c --master --cluster-version 1.32.2',
  ])
    assert.equal(read(command), [[undefined, 'upgrade', 'control-plane', '1.32.2']], command);
  const whole = read('az aks upgrade -g rg -n c --kubernetes-version 1.32.2 --yes');
  assert.equal(whole[0], [undefined, 'upgrade', 'control-plane', '1.32.2']);
  assert.equal(whole[1]!.slice(1), ['drain', 'replace', 'upgrade', 'cluster', '1.32.2']);
  assert.equal(
    read('az aks upgrade -g rg -n c --node-image-only --yes').map((step) => step.slice(1)),
    [['drain', 'replace', 'upgrade', 'kubelet', undefined]],
  );
});

test('a new pool takes pods, and one that is deleted is drained first', () => {
  const nodes = (command: string) => {
    const steps = [{ id: 's', action: 'run', command }];
    const { plan } = readPair(inventory, head('ChangePlan', { inventory: 'inventory.json', steps }));
    return actionsOf(plan.steps).map((step) => [step.action, step.nodes?.names.join() || Object.values(step.nodes?.labels ?? {}).join()]);
  };
  for (const command of [
    'eksctl create nodegroup --cluster c --name new --nodes 2',
    'aws eks create-nodegroup --cluster-name c --nodegroup-name new --scaling-config minSize=1,maxSize=5,desiredSize=2',
    'az aks nodepool add -g rg --cluster-name c -n new --node-count 2',
    'gcloud container node-pools create new --cluster c --num-nodes=2',
  ])
    assert.equal(nodes(command), [['add', 'new-1,new-2']], command);
  for (const command of [
    'eksctl delete nodegroup --cluster c --name a',
    'az aks nodepool delete -g rg --cluster-name c -n a',
    'gcloud container node-pools delete a --cluster c',
  ])
    assert.equal(
      nodes(command),
      [
        ['drain', 'a'],
        ['remove', 'a'],
      ],
      command,
    );
});

test('kubectl drain cordons all of its nodes first, then drains them one at a time', () => {
  const steps = [{ id: 's', action: 'run', command: 'kubectl drain a-1 b-1 --ignore-daemonsets' }];
  const { plan } = readPair(inventory, head('ChangePlan', { inventory: 'inventory.json', steps }));
  assert.equal(
    actionsOf(plan.steps).map(({ action, batch }) => [action, batch]),
    [
      ['cordon', undefined],
      ['drain', 1],
    ],
  );
});

test('kops drains and replaces the machines one at a time', () => {
  const kops = head('ClusterInventory', {
    kubernetesVersion: 'v1.31.4',
    controlPlane: { installer: 'kops' },
    nodes: [
      { name: 'cp', roles: ['control-plane'], kubeletVersion: 'v1.31.4' },
      { name: 'w', kubeletVersion: 'v1.31.4', labels: { 'kops.k8s.io/instancegroup': 'nodes-a' } },
    ],
  });
  const steps = (command: string) =>
    readPair(kops, head('ChangePlan', { inventory: 'inventory.json', steps: [{ id: 's', action: 'run', command }] })).plan.steps.map(
      (step) => [
        step.kind === 'each' && (step.nodes.names.join() || Object.values(step.nodes.labels ?? {}).join()),
        actionsOf([step]).map(({ action, gates }) => [action, ...gates].join(' ')),
      ],
    );
  const turn = ['drain', 'replace node-ready apiserver-ready etcd-healthy'];
  assert.equal(steps('kops rolling-update cluster --name c --yes'), [['cp,w', turn]]);
  assert.equal(steps('kops rolling-update cluster c -y --instance-group nodes-a'), [['nodes-a', turn]]);
  assert.equal(steps('kops rolling-update cluster c -y --instance-group nodes-a,nodes-b'), [['w', turn]]);
  for (const command of ['kops rolling-update cluster c', 'kops rolling-update cluster c --yes --instance-group-roles bastion'])
    assert.equal(steps(command), [[false, ['run']]], command);
});

test('GKE continues after a drain times out, and other providers stop', () => {
  const drains = (label: string) => {
    const steps = [{ id: 's', action: 'upgrade', component: 'kubelet', role: 'worker', to: 'v1.32.2' }];
    const pool = head('ClusterInventory', { controlPlane: { managed: true }, nodes: [{ name: 'a-1', labels: { [label]: 'a' } }] });
    const { plan } = readPair(pool, head('ChangePlan', { inventory: 'inventory.json', steps }));
    return actionsOf(plan.steps).map(({ action, flags, onFailure }) => [action, flags?.['timeout'], onFailure === 'continue' || undefined]);
  };
  assert.equal(drains('cloud.google.com/gke-nodepool')[0], ['drain', '1h', true]);
  assert.equal(drains('eks.amazonaws.com/nodegroup')[0], ['drain', '15m', undefined]);
});

test('a provider command that is a dry run or query, or names no pool, stays a run step', () => {
  for (const command of [
    'eksctl upgrade cluster --name c --version 1.32.2',
    'az aks nodepool upgrade -g rg --cluster-name c',
    'az aks nodepool get-upgrades -g rg --cluster-name c --nodepool-name a',
  ])
    assert.equal(read(command)[0]!.slice(0, 2), [undefined, 'run'], command);
});

test.run();
