import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { impactsOfKind, web } from '../../engine/simulate/small.js';
import { impactKinds, pool, run, timeline } from './helpers.js';
import { long } from '../../long.js';

const test = suite('node pools: simulated rollouts');
const MINUTE = 60_000;
const eks = (name) => `aws eks update-nodegroup-version --nodegroup-name ${name}`;
const eksWait = (name) => `aws eks wait nodegroup-active --cluster-name $CLUSTER --nodegroup-name ${name}`;
const aks = (name) => `az aks nodepool upgrade -n ${name} --node-image-only`;
const cluster = (fields = {}, placement = ['a-1', 'a-2']) => ({
  nodes: [...pool('a', 2), ...pool('b', 2)],
  workloads: [web(fields, placement)],
});
const losesWeb = (spec, ...steps) => impactKinds(spec, steps).includes('service-unreachable');
const stalls = (spec, ...steps) =>
  impactsOfKind(timeline(spec, steps), 'drain-blocked').some(({ worst }) => (worst.to ?? Infinity) - worst.from >= 15 * MINUTE);
const blocked = cluster({ budget: { minAvailable: 1 } }, ['a-1']);
const budgeted = cluster({ budget: { minAvailable: 1 } });
const full = {
  nodes: pool('a', 2, { allocatable: { cpu: '2', memory: '8Gi' } }),
  workloads: [web({ requests: { cpu: '900m' }, budget: { maxUnavailable: 1 } }, ['a-1', 'a-1', 'a-2', 'a-2'])],
};

long(test)('waiting for a terminated instance waits neither for its replacement nor for a rollout', () => {
  const [terminate, wait] = ['terminate-instances', 'wait instance-terminated'].map(
    (verb) => (id) => `aws ec2 ${verb} --instance-ids ${id}`,
  );
  const managed = { ...cluster(), nodes: pool('a', 2).map((node) => ({ ...node, labels: { 'eks.amazonaws.com/nodegroup': 'a' } })) };
  assert.ok(losesWeb(managed, terminate('a-1'), wait('a-1'), terminate('a-2')));
  const spread = cluster({}, ['a-1', 'b-1']);
  assert.ok(losesWeb(spread, eks('a'), wait('a-2'), eks('b')));
  assert.not.ok(losesWeb(spread, eks('a'), eksWait('a'), eks('b')));
});

test('surge nodes take the pods of a full pool', () => {
  assert.not.ok(stalls(full, eks('a')));
  const minimal = 'aws eks update-nodegroup-config --nodegroup-name a --update-config updateStrategy=MINIMAL';
  assert.ok(stalls(full, minimal, eks('a')));
});

long(test)('after a pool upgrade, later steps see the pods on the new nodes, and no surge capacity', () => {
  assert.ok(losesWeb(cluster(), aks('a'), { action: 'drain', nodes: ['a-1', 'a-2'] }));
  assert.ok(stalls(full, aks('a'), { action: 'drain', node: 'a-1' }));
});

test('a surge node takes a pod with a zonal volume, but not one with a local volume', () => {
  const nodes = pool('a', 2).map((node) => ({ ...node, zone: node.name }));
  const withVolume = (type) => ({ nodes, workloads: [web({ kind: 'StatefulSet', volumes: [{ type }] }, ['a-1', 'a-2'])] });
  assert.equal(impactKinds(withVolume('zonal'), [eks('a')]), []);
  assert.ok(losesWeb(withVolume('local'), eks('a')));
});

test('a larger surge drains more nodes at once', () => {
  assert.not.ok(losesWeb(cluster(), aks('a')));
  assert.ok(losesWeb(cluster(), `${aks('a')} --max-surge 100%`));
});

for (const [command, minutes, continues] of [
  [eks('a'), 15, false],
  [`${eks('a')} --force`, 15, true],
  ['aws eks delete-nodegroup --nodegroup-name a', 5, true],
  ['eksctl upgrade nodegroup a --force-upgrade', 15, true],
  ['eksctl delete nodegroup --name a', 25, false],
  [`${aks('a')} --drain-timeout 7`, 7, false],
  ['az aks nodepool delete -n a', 30, false],
  ['gcloud container clusters upgrade c --node-pool a', 60, true],
  ['kops rolling-update cluster --instance-group a --yes', 15, false],
  ['kops rolling-update cluster --instance-group a --yes --drain-timeout 2m --fail-on-drain-error=false', 2, true],
])
  test(`${command} ${continues ? 'stops the node' : 'fails'} after a drain is blocked for ${minutes} minutes`, () => {
    const result = timeline(blocked, [command]);
    const { from, to } = impactsOfKind(result, 'drain-blocked')[0].worst;
    assert.is(to - from, minutes * MINUTE);
    assert.is(impactsOfKind(result, 'service-unreachable').length > 0, continues);
  });

test('pool operations respect PodDisruptionBudgets unless the command bypasses them', () => {
  const deletion = 'gcloud container node-pools delete a';
  assert.ok(losesWeb(budgeted, deletion));
  assert.not.ok(losesWeb(budgeted, 'gcloud container node-pools update a --respect-pdb-during-node-pool-deletion', deletion));
  assert.not.ok(losesWeb(budgeted, 'kubectl drain a-1 a-2 --ignore-daemonsets', deletion));
  assert.ok(losesWeb(budgeted, 'az aks nodepool delete -n a --ignore-pod-disruption-budget true'));
  assert.not.ok(losesWeb(budgeted, 'az aks nodepool delete -n a --ignore-pod-disruption-budget false'));
  assert.ok(losesWeb(budgeted, 'az aks update -n c --enable-force-upgrade', `${aks('a')} --max-surge 2`));
  assert.ok(losesWeb(budgeted, 'eksctl drain nodegroup --name a --parallel 2 --disable-eviction'));
  assert.ok(losesWeb(budgeted, 'kops rolling-update cluster --instance-group a --yes --cloudonly'));
});

long(test)('upgrades of two pools overlap unless the plan waits for the first', () => {
  const spread = cluster({}, ['a-1', 'b-1']);
  assert.ok(losesWeb(spread, eks('a'), eks('b')));
  assert.ok(losesWeb(spread, eks('a'), eksWait('b'), eks('b')));
  assert.ok(losesWeb(spread, `${aks('a')} --no-wait`, aks('b')));
  assert.ok(losesWeb(spread, { parallel: [run(aks('a')), run(aks('b'))] }));
  assert.not.ok(losesWeb(spread, eks('a'), eksWait('a'), eks('b')));
  assert.not.ok(losesWeb(spread, { ...run(eks('a')), async: false }, eks('b')));
  assert.ok(losesWeb(spread, `for g in a b; do ${eks('$g')}; done`));
  assert.not.ok(losesWeb(spread, `for g in a b; do ${eks('$g')}; ${eksWait('$g')}; done`));
});

long(test)('a new pool takes pods only when its nodes are Ready', () => {
  const spec = { ...budgeted, nodes: pool('a', 2) };
  const [create, remove] = ['aws eks create-nodegroup --nodegroup-name new', 'aws eks delete-nodegroup --nodegroup-name a'];
  assert.ok(losesWeb(spec, create, remove));
  assert.not.ok(losesWeb(spec, create, eksWait('new'), remove));
});

test('Cluster API keeps a single control-plane node available by surging', () => {
  const spec = {
    nodes: [...pool('cp', 1, { roles: ['control-plane'] }), ...pool('a', 1)],
    controlPlane: { keeper: 'KubeadmControlPlane' },
    etcd: { topology: 'stacked' },
  };
  const replace = (maxSurge) =>
    impactKinds(spec, [{ action: 'replace', role: 'control-plane', rollout: { platform: 'cluster-api', maxSurge } }]);
  assert.equal(replace(1), []);
  assert.ok(replace(0).includes('api-unavailable'));
});

test('Talos honours --stage and --wait=false only in legacy upgrades', () => {
  const talos = (version) => ({ ...cluster(), nodes: pool('a', 4, { osImage: `Talos (${version})` }) });
  const upgrades = ['a-1', 'a-2'].map((node) => `talosctl upgrade -n ${node} --wait=false`);
  assert.ok(losesWeb(talos('v1.12.0'), ...upgrades));
  assert.not.ok(losesWeb(talos('v1.13.0'), ...upgrades));
  const firstAction = (flags) => timeline(talos('v1.13.0'), [`talosctl upgrade -n a-1 ${flags}`]).steps[0].action;
  assert.equal([firstAction('--stage'), firstAction('--stage --legacy')], ['drain', 'reboot']);
});

test('a pod that starts more slowly than a node is replaced needs a budget', () => {
  assert.ok(losesWeb(cluster({ minStartSeconds: 900 }), aks('a')));
  assert.equal(impactKinds(cluster({ minStartSeconds: 900, budget: { minAvailable: 1 } }), [aks('a')]), []);
});

long(test)('kops upgrades a control plane without losing quorum', () => {
  const spec = {
    nodes: [...pool('cp', 3, { roles: ['control-plane'] }), ...pool('a', 2)],
    controlPlane: { installer: 'kops' },
    etcd: { topology: 'stacked' },
  };
  const roll = 'kops rolling-update cluster --yes';
  assert.equal(impactKinds(spec, ['kops upgrade cluster --kubernetes-version 1.34.1 --yes', roll]), impactKinds(spec, [roll]));
  assert.not.ok(impactKinds(spec, [roll]).includes('etcd-no-quorum'));
});

test('an AKS surge node may be in another zone, unless there is one for each zone', () => {
  const waits = (zones: string[], command: string, fields: object = { volumes: [{ type: 'zonal' }] }) => {
    const nodes = pool('a', 3).map((node, index) => ({ ...node, zone: zones[index] }));
    const spec = { nodes, workloads: [web({ kind: 'StatefulSet', ...fields }, ['a-3'])] };
    return timeline(spec, [command]).impacts.some(({ cause }) => cause.some(({ code }) => code === 'unschedulable'));
  };
  const three = ['z1', 'z2', 'z3'];
  assert.ok(waits(three, aks('a')));
  assert.ok(waits(three, aks('a'), { nodeSelector: { 'topology.kubernetes.io/zone': 'z3' } }));
  assert.not.ok(waits(three, aks('a'), {}), 'the pod can run in any zone');
  assert.not.ok(waits(['z1', 'z3', 'z3'], aks('a')), 'its zone has another node');
  assert.not.ok(waits(['z3', 'z3', 'z3'], aks('a')));
  assert.not.ok(waits(three, `${aks('a')} --max-surge 3`));
  assert.not.ok(waits(three, eks('a')));
});

test.run();
