import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { actionsOf } from '../../../src/model/plan.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { read } from '../../../src/input/load/read.js';
import { catalogueRules as rules } from '../../engine/judge/rules.js';

const json = (file, document) => parseInput({ file, text: JSON.stringify(document, undefined, 1) });
const native = (kind, spec) => json(`${kind}.json`, { apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'test' }, spec });
const TAINT = { key: 'reserved', value: 'db', effect: 'NO_SCHEDULE' };

const PROVIDERS = {
  EKS: {
    own: { 'eks.amazonaws.com/nodegroup': 'apps', 'eks.amazonaws.com/capacityType': 'SPOT' },
    command: 'aws eks update-nodegroup-version --cluster-name c --nodegroup-name apps',
    describe: (labels, isTainted) => ({
      nodegroup: { nodegroupName: 'apps', labels, ...(isTainted && { taints: [TAINT] }), updateConfig: { maxUnavailable: 2 } },
    }),
  },
  GKE: {
    own: { 'cloud.google.com/gke-nodepool': 'apps', 'topology.gke.io/zone': 'a' },
    command: 'gcloud container clusters upgrade c --node-pool apps',
    describe: (labels, isTainted) => ({
      name: 'apps',
      config: { machineType: 'e2-medium', labels, ...(isTainted && { taints: [TAINT] }) },
      upgradeSettings: { maxSurge: 2, strategy: 'SURGE' },
    }),
  },
  AKS: {
    own: { 'kubernetes.azure.com/agentpool': 'apps', agentpool: 'apps', storagetier: 'Premium_LRS' },
    command: 'az aks nodepool upgrade -g g --cluster-name c -n apps --node-image-only',
    describe: (nodeLabels, isTainted) => [
      {
        name: 'apps',
        vmSize: 'D4',
        nodeLabels,
        nodeTaints: isTainted ? ['reserved=db:NoSchedule'] : null,
        upgradeSettings: { maxSurge: '2' },
      },
    ],
  },
};

function filesOf({ own, command }, description, { others = [], steps = [] } = {}) {
  const pool = ['a', 'b', 'c'].map((name, index) => ({
    name,
    providerID: `aws:///zone/i-0${index}`,
    labels: { ...own, disk: 'fast' },
    taints: [{ ...TAINT, effect: 'NoSchedule' }],
  }));
  const db = { name: 'db', namespace: 'shop', kind: 'Deployment', replicas: 1, pods: [{ name: 'db-0', node: 'a' }] };
  const workloads = [{ ...db, nodeSelector: { disk: 'fast' }, tolerations: [{ operator: 'Exists' }] }];
  return [
    native('ClusterInventory', { nodes: [...pool, ...others], workloads }),
    native('ChangePlan', { steps: [{ action: 'run', command }, ...steps] }),
    ...(description ? [json('pool.json', description)] : []),
  ];
}

const LOST = rules.filter(({ id }) => /^node\/\w+-lost$/.test(id));
const lost = (...args) =>
  check(filesOf(...args), LOST, { changes: false })
    .report.findings.filter(({ rule }) => rule.endsWith('-lost'))
    .map(({ severity, message }) => `${severity}: ${message.replace(/^step \S+ /, '')}`);

for (const [name, provider] of Object.entries(PROVIDERS)) {
  test(`${name}: a label or taint that the description of the pool lacks is lost`, () => {
    assert.equal(lost(provider, provider.describe(null, false)), [
      'error: loses the label disk=fast of 3 nodes, which the pool apps does not set: the pods of shop/db stay Pending',
      'warning: loses the taint reserved=db:NoSchedule of 3 nodes, which the pool apps does not set: other pods can be scheduled on the new nodes',
    ]);
    assert.equal(lost(provider, provider.describe({ disk: 'fast' }, true)), []);
    assert.equal(lost(provider, undefined), []);
  });

  test(`${name}: the description gives the batch size of an upgrade`, () => {
    const [{ plan }] = read(filesOf(provider, provider.describe({}, true))).pairs;
    assert.is(actionsOf(plan.steps).find(({ pool }) => pool).pool.batch, 2);
  });
}

const { EKS } = PROVIDERS;
const unlabelled = EKS.describe({}, true);

test('a lost label is a warning if another node has it, or something may set it again', () => {
  assert.match(lost(EKS, unlabelled, { others: [{ name: 'd', labels: { disk: 'fast' } }] })[0], /^warning: loses .* required by shop\/db/);
  assert.match(lost(EKS, { nodegroup: { ...unlabelled.nodegroup, launchTemplate: { id: 'lt-1' } } })[0], /^warning: may lose/);
  const label = { action: 'label', nodes: '*', label: 'disk=fast' };
  const wait = { action: 'run', command: 'aws eks wait nodegroup-active --nodegroup-name apps' };
  assert.match(lost(EKS, unlabelled, { steps: [wait, label] })[0], /^warning: may lose/);
  assert.match(lost(EKS, unlabelled, { steps: [label, wait] })[0], /^error: loses/);
});

test('an instance that is terminated by its ID loses the label too', () =>
  assert.match(
    lost({ ...EKS, command: 'aws ec2 terminate-instances --instance-ids i-00' }, unlabelled)[0],
    /loses the label disk=fast of 1 node,/,
  ));

test('a malformed description is invalid, at its field', () => {
  const { invalid, findings } = read(filesOf(EKS, { nodegroup: { nodegroupName: 'apps', taints: [{ key: 'a', effect: 'NEVER' }] } }));
  assert.equal([invalid, findings[0].evidence[0].place], [true, { file: 'pool.json', pointer: '/0/nodegroup/taints' }]);
});

test('an instance ID in a command is the node with that providerID', () => {
  const vm = '/subscriptions/s/resourceGroups/G/providers/Microsoft.Compute/virtualMachines/vm-7';
  for (const [providerID, command, action] of [
    ['aws:///eu-west-1a/i-0a1', 'aws autoscaling terminate-instance-in-auto-scaling-group --instance-id i-0a1', 'replace n'],
    ['aws:///eu-west-1a/i-0a1', 'aws ec2 reboot-instances --instance-ids i-0a1', 'reboot n'],
    ['aws:///eu-west-1a/i-0a1', 'aws ec2 reboot-instances --instance-ids i-0a2', 'run'],
    ['gce://project/zone/vm-7', 'gcloud compute instances stop projects/project/zones/zone/instances/vm-7', 'shutdown n'],
    [`azure://${vm.toLowerCase()}`, `az vm restart --ids ${vm}`, 'reboot n'],
    ['hcloud://4711', 'hcloud server reboot 4711', 'reboot n'],
    ['azure:///subscriptions/s/virtualMachineScaleSets/a/virtualMachines/3', 'qm reboot 3', 'run'],
  ]) {
    const files = [
      native('ClusterInventory', { nodes: [{ name: 'n', providerID }] }),
      native('ChangePlan', { steps: [{ action: 'run', command }] }),
    ];
    const [step] = actionsOf(read(files).pairs[0].plan.steps);
    assert.is([step.action, ...(step.nodes?.names ?? [])].join(' '), action, command);
  }
});

test.run();
