import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { load, pool } from './helpers.js';

const test = suite('node pools: settings');
const object = (apiVersion, kind, fields) => ({ apiVersion, kind, metadata: { name: 'a' }, ...fields });
const poolsOf = (nodes, steps, objects = []) =>
  actionsOf(load({ nodes }, steps, objects).plan.steps).flatMap((step) => (step.action === 'replace' ? step.pool : []));
const batches = (...given) => poolsOf(...given).map(({ size, batch, surge }) => `${batch} of ${size}, surge ${surge}`);
const GKE = 'gcloud container clusters upgrade c --node-pool a';
const KOPS = 'kops rolling-update cluster --yes';

test('each pool has its own batch size', () => {
  assert.equal(batches([...pool('a', 11), ...pool('b', 3)], ['az aks upgrade -n c -k 1.33.5']), ['2 of 11, surge 2', '1 of 3, surge 1']);
});

test('surge settings apply only to the pool that the command updated', () => {
  const steps = ['az aks nodepool update -n a --max-surge 0 --max-unavailable 30%', 'az aks upgrade -n c -k 1.33.5'];
  assert.equal(batches([...pool('a', 4), ...pool('b', 4)], steps), ['2 of 4, surge 0', '1 of 4, surge 1']);
});

test('GKE surges one zone at a time, and blue-green has its own batches', () => {
  const nodes = pool('a', 8).map((node, index) => ({ ...node, zone: `z${index % 2}` }));
  const after = (flags) => batches(nodes, [`gcloud container node-pools update a ${flags}`, GKE]);
  assert.equal(after('--max-surge-upgrade 2 --max-unavailable-upgrade 1'), ['3 of 4, surge 2', '3 of 4, surge 2']);
  assert.equal(after('--enable-blue-green-upgrade --standard-rollout-policy=batch-percent=0.5'), ['4 of 8, surge 4']);
});

test('GKE does not wait for Spot surge nodes', () => {
  const labels = { 'cloud.google.com/gke-nodepool': 'a', 'cloud.google.com/gke-spot': 'true' };
  assert.equal(batches(pool('a', 2, { labels }), [GKE]), ['1 of 2, surge 0']);
});

test('kops updates the control plane first, and surges only workers on AWS', () => {
  const nodes = (zone) => [...pool('a', 4, { zone }), ...pool('cp', 1, { zone, roles: ['control-plane'] })];
  assert.equal(batches(nodes('eu-west-1a'), [KOPS]), ['1 of 1, surge 0', '1 of 4, surge 1']);
  assert.equal(batches(nodes('europe-west1-b'), [`${KOPS} --instance-group-roles=Node`]), ['1 of 4, surge 0']);
  const group = object('kops.k8s.io/v1alpha2', 'InstanceGroup', { spec: { rollingUpdate: { maxSurge: '30%', maxUnavailable: '30%' } } });
  assert.is(batches(nodes('eu-west-1a'), [KOPS], [group])[1], '3 of 4, surge 2');
});

test('kops leaves the nodes of a group with drainAndTerminate false running', () => {
  const nodes = [...pool('a', 4), ...pool('b', 2)];
  const setting = (kind, drainAndTerminate) => object('kops.k8s.io/v1alpha2', kind, { spec: { rollingUpdate: { drainAndTerminate } } });
  assert.equal(batches(nodes, [KOPS], [setting('InstanceGroup', false)]), ['1 of 2, surge 0']);
  assert.equal(batches(nodes, [KOPS], [setting('Cluster', false)]), []);
  assert.equal(batches(nodes, [KOPS], [setting('Cluster', false), setting('InstanceGroup', true)]), ['1 of 4, surge 0']);
  assert.equal(batches(nodes, ['kops delete instance a-1 --yes'], [setting('InstanceGroup', false)]), ['1 of 1, surge 0']);
});

test('an eksctl configuration gives the zones and the batch size', () => {
  const managedNodeGroups = [{ name: 'a', updateConfig: { maxUnavailablePercentage: 50 } }];
  const config = object('eksctl.io/v1alpha5', 'ClusterConfig', { availabilityZones: ['x', 'y'], managedNodeGroups });
  const [{ zones, batch, defaultsOf }] = poolsOf(pool('a', 4), ['aws eks update-nodegroup-version --nodegroup-name a'], [config]);
  assert.equal([zones, batch, defaultsOf], [['x', 'y'], 2, undefined]);
});

test('eksctl delete nodegroup drains a self-managed node group, unless --drain=false is given', () => {
  const nodes = pool('a', 2, { labels: { 'alpha.eksctl.io/nodegroup-name': 'a' } });
  const actions = (flags) =>
    actionsOf(load({ nodes }, [`eksctl delete nodegroup --name a ${flags}`]).plan.steps).map(({ action }) => action);
  assert.equal([actions(''), actions('--drain=false')], [['cordon', 'drain', 'remove'], ['remove']]);
});

test('values and flags that are not understood are reported', () => {
  const { warnings } = load({ nodes: pool('a', 2) }, ['az aks nodepool upgrade -n a --max-surge many --new-flag']);
  assert.match(warnings[0], /--max-surge.*--new-flag/);
});

test('a pool without nodes is reported', () => {
  assert.match(load({ nodes: pool('a', 2) }, [`${KOPS} --instance-group a,typo`]).warnings[0], 'typo');
});

test('an upgrade step without nodes upgrades every node of the pools', () => {
  assert.equal(batches(pool('a', 2), [{ action: 'upgrade', to: 'v1.33.5', rollout: { platform: 'aks' } }]), ['1 of 2, surge 1']);
});

test('a MachineHealthCheck applies to a stopped node only if it watches the Ready condition', () => {
  const check = (type) =>
    object('cluster.x-k8s.io/v1beta1', 'MachineHealthCheck', {
      spec: { unhealthyConditions: [{ type, status: 'Unknown', timeout: '10s' }] },
    });
  const count = (type) => load({ nodes: pool('a', 1) }, ['sleep 1'], [check(type)]).inventory.healthChecks?.length ?? 0;
  assert.equal([count('Ready'), count('Terminating')], [1, 0]);
});

const applyPlan = (spec, node = {}) =>
  load(
    { nodes: pool('a', 2, node) },
    ['kubectl apply -f objects.yaml'],
    [object('upgrade.cattle.io/v1', 'Plan', { spec: { version: 'v1.33.5+k3s1', upgrade: { image: 'rancher/k3s-upgrade' }, ...spec } })],
  );

test('the deadline of an upgrade Job ends its drain', () => {
  const timeout = (spec) => actionsOf(applyPlan(spec).plan.steps)[0].flags.timeout;
  assert.is(timeout({ drain: {} }), '900s');
  assert.is(timeout({ drain: { timeout: '1h' }, jobActiveDeadlineSecs: 120 }), '120s');
  assert.is(timeout({ drain: {}, jobActiveDeadlineSecs: 0 }), undefined);
});

test('the drain of an upgrade Job takes the options of its Plan, and other fields are reported', () => {
  const flags = (drain) => actionsOf(applyPlan({ drain }).plan.steps)[0].flags;
  const matchExpressions = [
    { key: 'app', operator: 'NotIn', values: ['a', 'b'] },
    { key: 'keep', operator: 'DoesNotExist' },
  ];
  assert.is(flags({ podSelector: { matchLabels: { tier: 'web' }, matchExpressions } }).podSelector, 'tier in (web),app notin (a,b),!keep');
  assert.is(flags({ timeout: 60 }).timeout, '1s');
  assert.equal(applyPlan({ drain: { podSelector: { matchExpressions } }, serviceAccountName: 'a' }).warnings, []);
  assert.match(applyPlan({ drain: { evictAll: true } }).warnings[0], 'spec.drain.evictAll');
});

test('an upgrade Job needs a toleration for each taint', () => {
  const tainted = { taints: [{ key: 'CriticalAddonsOnly', effect: 'NoExecute' }] };
  const upgrades = ({ plan }) => actionsOf(plan.steps).some(({ action }) => action === 'upgrade');
  assert.equal(applyPlan({ nodeSelector: { matchExpressions: [] } }).warnings, []);
  assert.not.ok(upgrades(applyPlan({}, tainted)));
  assert.match(applyPlan({}, tainted).warnings[0], 'CriticalAddonsOnly');
  assert.ok(upgrades(applyPlan({ tolerations: [{ operator: 'Exists' }] }, tainted)));
});

test('other provider commands that disrupt nodes are simulated', () => {
  const actions = (command) =>
    actionsOf(load({ nodes: pool('a', 2) }, [command]).plan.steps).map(({ action, operation }) => operation ?? action);
  const taint = `aws eks update-nodegroup-config --nodegroup-name a --taints 'addOrUpdateTaints=[{key=k,value=v,effect=NO_EXECUTE}]'`;
  assert.equal(actions(taint), ['k=v:NoExecute']);
  assert.equal(actions('kops delete instance a-1 --yes'), ['drain', 'replace']);
  const upgraded = load({ nodes: pool('a', 2) }, ['kops upgrade cluster --kubernetes-version 1.34.1 --yes', KOPS]).plan.steps;
  assert.is(actionsOf(upgraded).at(-1).to, '1.34.1');
  assert.equal(batches(pool('a', 2), ['gcloud container clusters upgrade c']), ['1 of 2, surge 1']);
});

test.run();
