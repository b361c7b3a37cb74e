import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ask, onFiles, shop, workload } from '../../maintenance/shop.js';
import { clusterText, EKS_LABELS, NODE_GROUP, planOf, resource } from '../../input/runbooks/terraform/plans.js';

const clusterOf = (labels) => shop(4, [workload('web', [1, 2, 3])], { node: { labels } });
const textOf = (files, ...args) => onFiles(files, ...args, ...Object.keys(files)).stdout.replace(/\s+/g, ' ');
const AKS = { 'kubernetes.azure.com/agentpool': 'apps' };
const GKE = { 'cloud.google.com/gke-nodepool': 'apps' };

test('waves offers only the settings that an AKS pool accepts', () => {
  function offersFor(labels) {
    const [{ surge, unavailable }] = ask(clusterOf({ ...AKS, ...labels }), 'waves').pools;
    return [surge, unavailable].map((batch) => batch.arguments?.replace(/[1-9]/, 'N') ?? /\w+ pool/.exec(batch.refusal)[0]);
  }
  assert.equal(offersFor({ 'kubernetes.azure.com/mode': 'user' }), ['--max-surge N', '--max-surge 0 --max-unavailable N']);
  assert.equal(offersFor({ 'kubernetes.azure.com/mode': 'system' }), ['--max-surge N', 'system pool']);
  assert.equal(offersFor({ 'kubernetes.azure.com/scalesetpriority': 'spot' }), ['Spot pool', 'Spot pool']);
});

test('waves offers a blue-green pool the size of its batches', () => {
  const described = JSON.stringify({ name: 'apps', selfLink: '/nodePools/apps', upgradeSettings: { strategy: 'BLUE_GREEN' } });
  const text = textOf({ 'cluster.json': clusterOf(GKE), 'pool.json': described }, 'waves');
  assert.match(text, /\(--standard-rollout-policy batch-node-count=2\).*\(--enable-surge-upgrade --max-surge-upgrade 0/);
});

test('waves offers an Autopilot pool no setting', () => {
  const { pools, complete } = ask(clusterOf(GKE).replaceAll('"w-', '"gk3-'), 'waves');
  assert.equal([pools[0].surge.arguments, pools[0].unavailable.arguments, complete], [undefined, undefined, true]);
});

test('waves is not complete for a pool with a setting that is not simulated', () => {
  const described = JSON.stringify({ name: 'apps', id: '/agentPools/apps', upgradeStrategy: 'BlueGreen' });
  const { pools, complete } = JSON.parse(textOf({ 'cluster.json': clusterOf(AKS), 'pool.json': described }, 'waves', '-f', 'json'));
  assert.equal([pools[0].warnings, complete], [['the pool apps is simulated without upgradeStrategy'], false]);
});

test('waves offers Karpenter a disruption budget, and reboots only with --in-place', () => {
  const cluster = clusterOf({ 'karpenter.sh/nodepool': 'apps' });
  const { waves, pools, complete } = ask(cluster, 'waves');
  assert.equal([waves, complete, pools[0].surge.nodes, pools[0].unavailable.arguments], [[], true, 2, undefined]);
  assert.match(pools[0].surge.arguments, '{ nodes: "2", reasons: [Drifted] } in spec.disruption.budgets');
  assert.ok(ask(cluster, 'waves', '--in-place').waves.length > 0);
});

const REPLACED = planOf(resource('aws_eks_node_group', 'delete create', NODE_GROUP, {}, { change: { replace_paths: [['subnet_ids']] } }));

test('the report on a pool that is deleted first names the attribute, and advises a second pool', () => {
  const text = textOf({ 'plan.json': REPLACED, 'cluster.json': clusterText(EKS_LABELS) }, 'lint');
  assert.match(text, /Create a second pool first.*the change of subnet_ids forces the replacement/);
});

test('a plan with the lines of the wrapper names the wrapper', () => {
  for (const plan of [`[command]/bin/terraform show\n${REPLACED}`, `${REPLACED}\n::debug::Terraform exited with code 0.`])
    assert.match(textOf({ 'plan.json': plan, 'cluster.json': clusterText(EKS_LABELS) }, 'lint'), 'terraform_wrapper: false');
});

test('a pool that has shrunk rolls only its remaining nodes', () => {
  const before = { name: 'apps', node_count: 3, version: '1.33.4' };
  const plan = planOf(resource('google_container_node_pool', 'update', before, { node_count: 2, version: '1.33.5' }));
  const { timelines } = JSON.parse(textOf({ 'plan.json': plan, 'cluster.json': clusterText(GKE) }, 'lint', '-f', 'json'));
  assert.equal(
    timelines[0].steps.flatMap(({ action, nodes }) => (action === 'replace' ? nodes : [])),
    ['b', 'c'],
  );
});

test('an unknown upgrade is incomplete, and neither the report nor the script invents steps for it', () => {
  const files = { 'run.sh': '#!/bin/bash\nacme kubernetes upgrades start live\n', 'cluster.json': shop(1, [workload('web', [1, 1])]) };
  const report = textOf(files, 'lint');
  assert.match(report, /What does it change\?.*INCOMPLETE: .*is not simulated/);
  assert.not.match(report, 'shop/web');
  const script = textOf(files, 'fix', '--emit', 'shell', '--fail-on', 'never');
  assert.match(script, 'acme kubernetes upgrades start live');
  assert.not.match(script, /kubectl drain|reboot/);
});

test.run();
