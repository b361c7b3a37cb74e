import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { EKS_LABELS, inventoryOf, NODE_GROUP, planOf, readOn, REPLACED_GROUP, resource } from './plans.js';

const EKS = inventoryOf(EKS_LABELS);
const SELF_MANAGED = inventoryOf({});
const on = (inventory, ...changes) => readOn(inventory, 'tfplan.json', planOf(...changes));
const group = (actions, changes?, more?) => resource('aws_eks_node_group', actions, NODE_GROUP, changes, more);

function assertLines(inventory, cases, problems: string[] = []) {
  for (const [change, line] of cases) {
    const result = on(inventory, change);
    assert.equal([result.line, result.problems.map((problem) => problem.replace(/ \S+/, ''))], [line, problems]);
  }
}

test('a node group is replaced in the order of its actions, and updated as EKS does', () => {
  const scaling = (sizes) => ({ scaling_config: [{ ...NODE_GROUP.scaling_config[0], ...sizes }] });
  assertLines(EKS, [
    [REPLACED_GROUP, 'sequence(add apps-new, remove a b c)'],
    [group('delete create'), 'sequence(remove a b c, add apps)'],
    [group('delete'), 'remove a b c'],
    [group('create', { node_group_name: 'more' }), 'add more'],
    [group('update', { version: '1.34' }), 'upgrade kubelet 1.34 a b c'],
    [group('update', { release_version: '1.33.5-20260101' }), 'replace a b c'],
    [group('update', {}, { change: { after_unknown: { launch_template: [{ version: true }] } } }), 'replace a b c'],
    [group('update', scaling({ desired_size: 1 })), 'remove apps to 1'],
    [group('update', scaling({ max_size: 2 })), 'remove apps to 2'],
    [
      group('update', { labels: { disk: 'fast' }, taint: [{ key: 'k', value: null, effect: 'NO_EXECUTE' }] }),
      'sequence(label a b c tier- disk=fast, taint a b c k:NoExecute)',
    ],
    [group('update', { ...scaling({ max_size: 9 }), tags: { team: 'a' } }), 'run'],
    [group('forget'), 'run'],
    [{ ...group('delete'), mode: 'data' }, 'run'],
  ]);
});

test('a rolling update has the settings of the pool, and a new pool its labels and taints', () => {
  const settings = {
    release_version: 'new',
    force_update_version: true,
  };
  const before = { ...NODE_GROUP, update_config: [{ max_unavailable: 0, max_unavailable_percentage: 50 }] };
  const template = { labels: { tier: 'front' }, taints: [], hasOtherLabels: false };
  assert.equal(on(EKS, resource('aws_eks_node_group', 'update', before, settings)).steps[0].rollout, {
    platform: 'eks',
    maxUnavailable: '50%',
    onDrainTimeout: 'continue',
    template,
  });
  assert.equal(on(EKS, REPLACED_GROUP).steps[0].sequence[0].rollout.creates, {
    ...template,
    size: 3,
    maxSize: 3,
    instanceType: 'm6i.2xlarge',
  });
});

test('GKE recreates nodes for a new configuration, but not for labels', () => {
  const config = { machine_type: 'e2-medium', image_type: 'COS_CONTAINERD', labels: {}, tags: [] };
  const before = { name: 'apps', cluster: 'live', version: '1.33.5-gke.1', node_count: 3, node_config: [config] };
  const pool = (changes) => resource('google_container_node_pool', 'update', before, { node_config: [{ ...config, ...changes }] });
  const cluster = { name: 'live', min_master_version: '1.33', master_version: '1.33.5-gke.1', node_pool: [{ name: 'other' }, before] };
  assertLines(inventoryOf({ 'cloud.google.com/gke-nodepool': 'apps' }), [
    [pool({ machine_type: 'e2-standard-4' }), 'replace a b c'],
    [pool({ labels: { disk: 'fast' }, tags: ['web'] }), 'label a b c disk=fast'],
    [resource('google_container_node_pool', 'delete create', before), 'sequence(remove a b c, add apps)'],
    [
      resource('google_container_cluster', 'update', cluster, {
        min_master_version: '1.34',
        node_pool: [{ name: 'other' }, { ...before, version: '1.34.1-gke.2' }],
      }),
      'upgrade kubelet 1.34.1-gke.2 a b c; upgrade control-plane 1.34',
    ],
  ]);
});

test('AKS cycles a pool through a temporary one, although the plan shows an update', () => {
  const aks = inventoryOf({ 'kubernetes.azure.com/agentpool': 'apps' });
  const before = { name: 'apps', vm_size: 'D2', node_count: 3, temporary_name_for_rotation: 'tmp' };
  const cycle = 'sequence(add tmp, remove a b c, add apps, remove tmp)';
  const pool = (changes) => resource('azurerm_kubernetes_cluster_node_pool', 'update', before, changes);
  assertLines(
    aks,
    [
      [pool({ vm_size: 'D4' }), cycle],
      [
        resource(
          'azurerm_kubernetes_cluster',
          'update',
          { name: 'live', default_node_pool: [before] },
          { default_node_pool: [{ ...before, vm_size: 'D4' }] },
        ),
        cycle,
      ],
    ],
    [
      "warning: is simulated with a drain, but the provider's documentation says that cycling a pool does not drain its nodes",
      'info: is cycled through a temporary pool: the change of vm_size forces the replacement',
    ],
  );
  assert.is(on(aks, pool({ max_pods: 50 })).line, cycle);
  assert.match(
    on(aks, pool({ vm_size: 'D4', temporary_name_for_rotation: null })).problems[0],
    /^error: .* has no temporary_name_for_rotation/,
  );
});

test('a machine is found by its ID, name or address, and is not drained', () => {
  const instance = (actions, changes?) => resource('aws_instance', actions, { id: 'i-01', instance_type: 'm5.large' }, changes);
  assertLines(SELF_MANAGED, [
    [instance('delete create'), 'replace b abrupt'],
    [instance('create delete'), 'sequence(add b-new, remove b abrupt)'],
    [instance('delete'), 'remove b abrupt'],
    [instance('update', { instance_type: 'm5.xlarge' }), 'reboot b'],
    [instance('update', { tags: { team: 'a' } }), 'run'],
  ]);
  assertLines(
    inventoryOf({}, (index) => ({ providerID: ['hcloud://41', 'gce://p/z/vm-1', undefined][index], internalIP: `192.0.2.${index}` })),
    [
      [resource('hcloud_server', 'delete', { id: '41' }), 'remove a abrupt'],
      [resource('google_compute_instance', 'update', { name: 'vm-1' }, { machine_type: 'e2-small' }), 'reboot b'],
      [resource('proxmox_vm_qemu', 'delete create', { default_ipv4_address: '192.0.2.2' }), 'replace c abrupt'],
    ],
  );
});

const TAG = { key: 'k8s.io/cluster-autoscaler/node-template/label/pool', value: 'apps' };
const GROUP = { name: 'workers', desired_capacity: 3, max_size: 3, tag: [TAG], launch_template: [{ version: '1' }] };
const scalingGroup = (actions, changes?, before: object = GROUP) => resource('aws_autoscaling_group', actions, before, changes);
const policy = (min) => ({ instance_maintenance_policy: [{ min_healthy_percentage: min, max_healthy_percentage: min < 0 ? -1 : 100 }] });
const mixed = (onDemand, version) => ({
  mixed_instances_policy: [
    {
      instances_distribution: [{ on_demand_percentage_above_base_capacity: onDemand }],
      launch_template: [{ launch_template_specification: [{ version }] }],
    },
  ],
});

test('an Auto Scaling group terminates instances without a drain, and refreshes them only if it is told to', () => {
  const next = { launch_template: [{ version: '2' }] };
  const refresh = (preferences) => ({ ...next, instance_refresh: [{ strategy: 'Rolling', preferences }] });
  assertLines(inventoryOf({ pool: 'apps' }), [
    [scalingGroup('update', next), 'run'],
    [scalingGroup('update', refresh([])), 'replace a b c abrupt by 1'],
    [scalingGroup('update', refresh([{ min_healthy_percentage: 0 }])), 'replace a b c abrupt by 3'],
    [scalingGroup('update', { ...refresh([]), ...policy(0) }), 'replace a b c abrupt by 3'],
    [scalingGroup('update', { ...refresh([]), ...policy(-1) }), 'replace a b c abrupt by 1'],
    [scalingGroup('update', { ...refresh([{ min_healthy_percentage: 90 }]), ...policy(0) }), 'replace a b c abrupt by 1'],
    [scalingGroup('update', mixed(100, '2'), { ...GROUP, ...mixed(100, '1') }), 'run'],
    [scalingGroup('update', { ...refresh([]), ...mixed(50, '1') }), 'replace a b c abrupt by 1'],
    [scalingGroup('update', { desired_capacity: 0 }), 'remove a b c abrupt'],
    [scalingGroup('delete create', { desired_capacity: 1 }), 'sequence(remove a b c abrupt, add aws_autoscaling_group-main-1)'],
  ]);
  const guessed = on(SELF_MANAGED, scalingGroup('delete', {}, { ...GROUP, tag: [] }));
  assert.equal(
    [guessed.line, guessed.problems],
    ['remove a b c abrupt', ['warning: aws_autoscaling_group.main is assumed to have the nodes a, b and c']],
  );
});

test('what matches no node, or may hold nodes and is not understood, is an error', () => {
  for (const [change, message] of [
    [resource('aws_eks_node_group', 'delete', { ...NODE_GROUP, node_group_name: 'other' }), /is deleted, but no node is in the pool other/],
    [group('delete', {}, { change: { before_sensitive: { node_group_name: true } } }), /does not show the name/],
    [group('update', { warm_pool: [{ size: 1 }] }), /changes warm_pool, which may disrupt nodes/],
    [group('update', {}, { change: { after_unknown: { labels: true } } }), /changes labels/],
    [resource('aws_instance', 'delete create', { id: 'i-09', tags: { Name: 'a' }, private_dns: 'a' }), /no node has its ID/],
    [scalingGroup('delete'), /neither its name nor its tags/],
    [resource('aws_eks_cluster', 'delete create', { name: 'live' }), /deletes the cluster/],
    [resource('azapi_resource', 'delete', { type: 'Microsoft.ContainerService/managedClusters/agentPools@2024-09-01' }), /may hold nodes/],
    [resource('kubectl_manifest', 'delete', { kind: 'NodePool' }), /may hold nodes/],
    ...[
      'digitalocean_kubernetes_node_pool',
      'azurerm_linux_virtual_machine_scale_set',
      'google_compute_region_instance_group_manager',
      'aws_cloudformation_stack',
      'linode_lke_cluster',
      'aws_eks_fargate_profile',
    ].map((type) => [resource(type, 'update', { size: 1 }, { size: 2 }), /may hold nodes/]),
  ]) {
    const { line, problems } = on(EKS, change);
    assert.is(line, 'run');
    assert.match(problems.join(), /^error: /);
    assert.match(problems.join(), message);
  }
});

test('an update that may replace nodes, or that is not known to be harmless, is an error', () => {
  const update = (type, before, changes) => resource(type, 'update', before, changes);
  const dnsCache = (enabled) => ({ addons_config: [{ dns_cache_config: [{ enabled }] }] });
  const integration = (enabled) => ({ api_server_access_profile: [{ virtual_network_integration_enabled: enabled }] });
  const aks = inventoryOf({ 'kubernetes.azure.com/agentpool': 'apps' });
  for (const [change, message] of [
    [scalingGroup('update', mixed(50, '1'), { ...GROUP, ...mixed(100, '1') }), /changes mixed_instances_policy.instances_distribution/],
    [scalingGroup('update', mixed(50, '1')), /changes mixed_instances_policy,/],
    [update('google_container_cluster', dnsCache(false), dnsCache(true)), /changes addons_config.dns_cache_config/],
    [update('azurerm_kubernetes_cluster', integration(false), integration(true)), /changes api_server_access_profile/],
    ...['node_os_upgrade_channel', 'custom_ca_trust_certificates_base64', 'kubelet_identity'].map((name) => [
      update('azurerm_kubernetes_cluster', {}, { [name]: 'new' }),
      `changes ${name}`,
    ]),
    [update('azurerm_kubernetes_cluster_node_pool', { name: 'apps' }, { scale_down_mode: 'Delete' }), /changes scale_down_mode/],
    [update('libvirt_domain', { id: 'i-00' }, { description: 'new' }), /changes description/],
    [update('aws_cloudformation_stack', {}, { tags: { team: 'a' } }), /may hold nodes/],
  ]) {
    const [problem] = on(aks, change).problems;
    assert.match(problem, /^error: /);
    assert.match(problem, message);
  }
  assertLines(
    aks,
    ['aws_s3_bucket', 'azurerm_linux_virtual_machine', 'google_compute_instance'].map((type) => [update(type, {}, { tags: ['a'] }), 'run']),
  );
});

test('other changes are one warning', () =>
  assert.equal(
    on(EKS, resource('aws_db_instance', 'delete', {}), resource('helm_release', 'create', {}), resource('aws_iam_role', 'create', {}))
      .problems,
    ['warning: the changes to aws_db_instance and helm_release are not simulated'],
  ));

test('the control plane comes first, and resources are concurrent unless one update depends on another', () => {
  const instance = (index, actions) =>
    resource('aws_instance', actions, { id: `i-0${index}` }, { instance_type: 'large' }, { name: `n${index}` });
  const resources = [{ address: 'aws_instance.n0', depends_on: ['aws_instance.n1'] }];
  const lineOf = (...changes) =>
    readOn(EKS, 'p.json', JSON.stringify({ resource_changes: changes, prior_state: { values: { root_module: { resources } } } })).line;
  const cluster = resource('aws_eks_cluster', 'update', { name: 'live', version: '1.33' }, { version: '1.34' });
  assert.is(
    lineOf(...[0, 1, 2].map((index) => instance(index, 'update')), cluster),
    'upgrade control-plane 1.34; parallel(reboot c, sequence(reboot b, reboot a))',
  );
  assert.is(lineOf(instance(0, 'delete create'), instance(1, 'delete create')), 'parallel(replace a abrupt, replace b abrupt)');
});

test('of several clusters with the same pool, only the one that the input names is simulated', () => {
  const inCluster = (name) => resource('aws_eks_node_group', 'delete', { ...NODE_GROUP, cluster_name: name }, {}, { name });
  const named = on(EKS, inCluster('live'), inCluster('test'));
  assert.is(named.line, 'remove a b c');
  assert.match(named.problems.join(), /^warning: aws_eks_node_group.test is deleted in the cluster test/);
  assert.match(on(EKS, inCluster('east'), inCluster('west')).problems[0], /^error: .* unknown which of east or west/);
});

test('a script applies the plan that is named like its saved plan, or else the only one', () => {
  const [deletes, upgrades] = [planOf(group('delete')), planOf(group('update', { version: '1.34' }))];
  const both = { 'eks/a.tfplan.json': deletes, 'eks/b.json': upgrades };
  const script = (text, files) => readOn(EKS, 'run.sh', `#!/bin/bash\n${text}\n`, files);
  assert.equal(script('terraform -chdir=eks apply a.tfplan', both).problems, []);
  assert.is(
    script('cd eks; tofu apply -lock-timeout 5m b.out; tofu apply a.tfplan', both).line,
    'upgrade kubelet 1.34 a b c; remove a b c',
  );
  assert.equal(script('terraform apply -auto-approve', { 'x.json': deletes }).problems, [
    'warning: this is assumed to apply the plan in x.json',
  ]);
  assert.is(script('terraform apply; terraform apply', { 'x.json': deletes }).line, 'remove a b c; run');
  assert.is(script('terraform apply -target=aws_eks_node_group.main', { 'x.json': deletes }).line, 'remove a b c');
  assert.is(script('cd eks; terraform apply', both).line, 'run');
  for (const flags of ['-target=module.vpc', '-destroy', '-replace=aws_instance.a', '-var cluster_version=1.34'])
    assert.is(script(`terraform apply ${flags}`, { 'x.json': deletes }).line, 'run', flags);
});

test.run();
