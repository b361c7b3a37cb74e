import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../../src/model/plan.js';
import { load, pool } from '../../../plugins/pools/helpers.js';
import { EKS_LABELS, inventoryOf, NODE_GROUP, planOf, readOn, resource } from './plans.js';

const EKS = inventoryOf(EKS_LABELS);
const GKE = inventoryOf({ 'cloud.google.com/gke-nodepool': 'apps' });
const AKS = inventoryOf({ 'kubernetes.azure.com/agentpool': 'apps' });
const on = (inventory, ...changes) => readOn(inventory, 'tfplan.json', planOf(...changes));
const eks = (before, after, more?) =>
  resource('aws_eks_node_group', 'update', { ...NODE_GROUP, ...before }, { version: '1.34', ...after }, more);
const gke = (before, after, actions = 'update') =>
  resource('google_container_node_pool', actions, { name: 'apps', ...before }, { version: '1.34', ...after });
const aks = (before, after, more?) =>
  resource(
    'azurerm_kubernetes_cluster_node_pool',
    'update',
    { name: 'apps', kubernetes_cluster_id: '/x/live', ...before },
    { orchestrator_version: '1.34', ...after },
    more,
  );

/** The fields of an API as Terraform stores them. */
const asAttributes = (fields) =>
  Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [
      key.replace(/[A-Z]/g, '_$&').toLowerCase(),
      typeof value === 'object' ? [asAttributes(value)] : value,
    ]),
  );

function rolloutOf(steps, objects?) {
  const { plan, warnings } = load({ nodes: pool('apps', 6) }, steps, objects);
  assert.equal(warnings, []);
  const actions = actionsOf(plan.steps);
  const { pool: own, flags } = actions.find(({ action }) => action === 'drain');
  const pauses = actions.flatMap(({ action, wait, duration }) => (action === 'wait' ? duration : wait)?.likely ?? []);
  return [own.batch, own.surge, flags.timeout, pauses.map((pause) => pause / 1000)];
}

test('a command, a description and a Terraform plan give the same rollout', () => {
  const PROVIDERS = {
    eks: [
      EKS,
      eks,
      'aws eks update-nodegroup-config --nodegroup-name apps',
      (fields) => ({ nodegroup: { nodegroupName: 'apps', ...fields } }),
    ],
    gke: [GKE, gke, 'gcloud container node-pools update apps', (fields) => ({ name: 'apps', selfLink: '/nodePools/apps', ...fields })],
    aks: [AKS, aks, 'az aks nodepool update -n apps', (fields) => ({ name: 'apps', id: '/agentPools/apps', ...fields })],
  };
  const blueGreen = (standardRolloutPolicy, more?) => ({
    upgradeSettings: { strategy: 'BLUE_GREEN', maxUnavailable: 5, blueGreenSettings: { standardRolloutPolicy, ...more } },
  });
  const POLICY = '--enable-blue-green-upgrade --standard-rollout-policy';
  for (const [platform, flags, fields, expected] of [
    ['eks', '--update-config maxUnavailable=2', { updateConfig: { maxUnavailable: 2, maxUnavailablePercentage: 0 } }, [2, 2, '15m', [60]]],
    [
      'eks',
      '--update-config maxUnavailablePercentage=50,updateStrategy=MINIMAL',
      { updateConfig: { maxUnavailablePercentage: 50, updateStrategy: 'MINIMAL' } },
      [3, 0, '15m', [60]],
    ],
    ['gke', '--max-surge-upgrade 0 --max-unavailable-upgrade 2', { upgradeSettings: { maxUnavailable: 2 } }, [2, 0, '1h', []]],
    ['gke', `${POLICY} batch-percent=0.5`, blueGreen({ batchPercentage: 0.5, batchNodeCount: 0 }), [3, 3, '1h', []]],
    [
      'gke',
      `${POLICY} batch-node-count=4,batch-soak-duration=30s --node-pool-soak-duration 600s`,
      blueGreen({ batchNodeCount: 4, batchSoakDuration: '30.0s' }, { nodePoolSoakDuration: '600s' }),
      [4, 4, '1h', [30, 600]],
    ],
    [
      'aks',
      '--max-surge 50% --drain-timeout 5 --node-soak-duration 2',
      { upgradeSettings: { maxSurge: '50%', drainTimeoutInMinutes: 5, nodeSoakDurationInMinutes: 2 } },
      [3, 3, '5m', [120]],
    ],
    ['aks', '--max-surge 0 --max-unavailable 2', { upgradeSettings: { maxSurge: '', maxUnavailable: '2' } }, [2, 0, '30m', []]],
  ]) {
    const [inventory, update, command, describe] = PROVIDERS[platform];
    const upgrade = { action: 'upgrade', to: 'v1.33.5', rollout: { platform } };
    const { rollout } = on(inventory, update(asAttributes(fields), {})).steps[0];
    assert.equal(
      [rolloutOf([`${command} ${String(flags)}`, upgrade]), rolloutOf([upgrade], [describe(fields)]), rolloutOf([{ ...upgrade, rollout }])],
      [expected, expected, expected],
      flags,
    );
  }
});

test('EKS and GKE roll with the old settings, and AKS with the new ones', () => {
  const amountOf = (inventory, update, block) =>
    on(inventory, update({ [block]: [{ max_unavailable: 3 }] }, { [block]: [{ max_unavailable: 1 }] })).steps[0].rollout.maxUnavailable;
  assert.equal(
    [amountOf(EKS, eks, 'update_config'), amountOf(GKE, gke, 'upgrade_settings'), amountOf(AKS, aks, 'upgrade_settings')],
    [3, 3, 1],
  );
});

test('the changes of a pool follow the order of its provider', () => {
  const relabelled = on(EKS, eks({}, { labels: { tier: 'back' }, scaling_config: [{ desired_size: 2, max_size: 3 }] }));
  assert.is(relabelled.line, 'sequence(upgrade kubelet 1.34 a b c, label a b c tier=back, remove apps to 2)');
  assert.equal(relabelled.steps[0].sequence[0].rollout.template.labels, { tier: 'front' });
  const config = { machine_type: 'large', disk_type: 'pd-ssd', labels: { tier: 'back' }, image_type: 'UBUNTU' };
  assert.is(
    on(GKE, gke({ node_config: [{}] }, { node_config: [config], node_count: 2 })).line,
    'sequence(replace a b c, label a b c tier=back, replace a b c, remove apps to 2, upgrade kubelet 1.34 a b c)',
  );
});

test('the forced upgrade of an AKS cluster reaches its own pools until the override ends', () => {
  function respectsBudgets(name, override) {
    const cluster = resource('azurerm_kubernetes_cluster', 'no-op', {
      name,
      upgrade_override: [{ force_upgrade_enabled: true, ...override }],
    });
    const plan = JSON.stringify({ resource_changes: [cluster, aks({}, {})], timestamp: '2026-06-01T00:00:00Z' });
    return readOn(AKS, 'p.json', plan).steps[0].rollout.respectBudgets ?? true;
  }
  assert.is(respectsBudgets('live', {}), false);
  assert.is(respectsBudgets('live', { effective_until: '2026-06-02T00:00:00Z' }), false);
  assert.is(respectsBudgets('live', { effective_until: '2026-05-31T00:00:00Z' }), true);
  assert.is(respectsBudgets('live', { force_upgrade_enabled: false }), true);
  assert.is(respectsBudgets('other', {}), true);
});

test('an AKS Spot pool is not drained, refuses a batch size, and gives its new nodes a taint', () => {
  const nodes = pool('a', 2, { labels: { 'kubernetes.azure.com/agentpool': 'a', 'kubernetes.azure.com/scalesetpriority': 'spot' } });
  const { plan, warnings } = load({ nodes }, ['az aks nodepool upgrade -n a --max-surge 2']);
  assert.equal(
    actionsOf(plan.steps).map(({ action }) => action),
    ['replace', 'upgrade'],
  );
  assert.match(warnings.join(), 'the settings for the pool a are refused');
  assert.is(on(AKS, aks({ priority: 'Spot' }, {})).steps[0].rollout.drain, false);
  const created = on(AKS, resource('azurerm_kubernetes_cluster_node_pool', 'create', { name: 'more', priority: 'Spot' }));
  assert.is(created.steps[0].rollout.creates.taints[0].value, 'spot');
});

test('the deletion of a GKE pool follows its drain configuration and its deletion policy', () => {
  const deleted = (before) => on(GKE, gke(before, {}, 'delete'));
  assert.is(deleted({ node_drain_config: [{ respect_pdb_during_node_pool_deletion: true }] }).steps[0].rollout.respectBudgets, true);
  assert.equal([deleted({ deletion_policy: 'ABANDON' }).line, deleted({ deletion_policy: 'DELETE' }).line], ['run', 'remove a b c']);
  const prevented = deleted({ deletion_policy: 'PREVENT' });
  assert.is(prevented.line, 'run');
  assert.match(JSON.stringify(prevented.problems), /error.*fails to apply, because deletion_policy/);
});

test('a setting that is hidden or not simulated is reported', () => {
  const refresh = {
    launch_template: [{ version: '2' }],
    instance_refresh: [{ preferences: [{ checkpoint_delay: '600', standby_instances: 'Ignore' }] }],
  };
  for (const [inventory, change, name] of [
    [GKE, gke({ upgrade_settings: [{ strategy: 'SHORT_LIVED' }] }, {}), 'upgrade_settings.strategy'],
    [GKE, gke({ node_drain_config: [{ pdb_timeout_duration: '60s' }] }, {}, 'delete'), 'node_drain_config.pdb_timeout_duration'],
    [AKS, aks({}, {}, { change: { after_unknown: { upgrade_settings: [{ max_surge: true }] } } }), 'upgrade_settings.max_surge'],
    [
      inventoryOf({ pool: 'apps' }),
      resource('aws_autoscaling_group', 'update', { name: 'apps' }, refresh),
      'instance_refresh.preferences.checkpoint_delay',
    ],
  ])
    assert.match(on(inventory, change).problems.join(), `is simulated without ${String(name)}, which`);
  const described = { name: 'a', id: '/agentPools/a', upgradeStrategy: 'BlueGreen' };
  assert.match(load({ nodes: pool('a', 2) }, ['az aks nodepool upgrade -n a'], [described]).warnings.join(), 'without upgradeStrategy');
});

test('a replacement names what forces it, but no key of a map', () => {
  const replaced = (paths) => resource('aws_instance', 'delete create', { id: 'i-00' }, {}, { change: { replace_paths: paths } });
  assert.match(on(EKS, replaced([['ami'], ['disk', 0, 'tags', 'private']])).problems[0], ': the change of ami and disk.tags forces');
  assert.match(on(EKS, { ...replaced([]), action_reason: 'replace_by_request' }).problems[0], ': the option -replace forces');
});

test('a resource that stops a machine is simulated, and others that act on a machine are reported', () => {
  const state = (values) => on(EKS, resource('aws_ec2_instance_state', 'create', { instance_id: 'i-01', ...values }));
  assert.equal(
    [{ state: 'stopped' }, { state: 'stopped', force: true }, { state: 'running' }].map((values) => state(values).line),
    ['shutdown b', 'shutdown b abrupt', 'run'],
  );
  assert.match(state({}).problems[0], /^error: .* changes state/);
  assert.match(state({ state: 'stopped', instance_id: 'i-09' }).problems[0], /^error: .* no node has the ID/);
  assert.is(on(EKS, resource('google_compute_instance', 'update', { id: 'i-00' }, { desired_status: 'TERMINATED' })).line, 'shutdown a');
  assert.match(on(EKS, resource('acme_patch', 'create', { targets: [{ ids: ['i-02'] }] })).problems[0], 'acme_patch are not simulated');
  const invoking = JSON.stringify({ resource_changes: [], action_invocations: [{ address: 'action.stop.a', type: 'stop' }] });
  assert.match(readOn(EKS, 'p.json', invoking).problems[0], 'action.stop are not simulated');
});

test.run();
