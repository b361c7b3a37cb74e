import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../../cli/premortem.js';
import { clusterText, EKS_LABELS, NODE_GROUP, planOf, REPLACED_GROUP, resource } from './plans.js';
import { long } from '../../../long.js';

const CLUSTER = clusterText(EKS_LABELS);
const SCRIPT = '#!/bin/bash\nterraform apply change.tfplan\n';
const IDLE = JSON.stringify({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'Drill',
  metadata: { name: 'idle' },
  spec: { steps: [{ action: 'wait', duration: '1m' }] },
});

/** The results of the three ways to check a plan. */
function checked(plan, ...flags) {
  const base = { 'base/cluster.json': CLUSTER, 'base/idle.json': IDLE, 'head/cluster.json': CLUSTER, 'head/idle.json': IDLE };
  const { folder, remove } = folderWith({ ...base, 'head/change.tfplan.json': plan, 'head/run.sh': SCRIPT });
  try {
    return [
      ['lint', 'head/change.tfplan.json'],
      ['lint', 'head/run.sh'],
      ['diff', 'base', 'head'],
    ].map((args) => premortem([...args, ...flags], { cwd: folder }));
  } finally {
    remove();
  }
}

long(test)('a replaced node group causes an outage at its address: as the plan, beside a script, and in a diff', () => {
  for (const { status, stdout, stderr } of checked(planOf(REPLACED_GROUP))) {
    assert.equal([status, stderr], [1, '']);
    assert.match(stdout, /connections to shop\/web fail/);
    assert.match(stdout, /change\.tfplan\.json:6:18/);
  }
});

long(test)('a script is warned that Terraform does not wait for an instance refresh', () => {
  const tag = [{ key: 'k8s.io/cluster-autoscaler/node-template/label/kubernetes.io/os', value: 'linux' }];
  const group = (version) => ({ name: 'apps', tag, launch_template: [{ version }], instance_refresh: [{ strategy: 'Rolling' }] });
  const plan = planOf(resource('aws_autoscaling_group', 'update', group('1'), group('2')));
  const { folder, remove } = folderWith({
    'cluster.json': clusterText({ 'kubernetes.io/os': 'linux' }),
    'change.tfplan.json': plan,
    'run.sh': SCRIPT,
  });
  const warns = (file) => premortem(['lint', file, '-f', 'concise'], { cwd: folder }).stdout.includes('Terraform does not wait');
  assert.equal([warns('run.sh'), warns('change.tfplan.json')], [true, false]);
  remove();
});

test('a pool that matches no node does not pass', () => {
  for (const { status, stdout } of checked(planOf(resource('aws_eks_node_group', 'delete', { ...NODE_GROUP, node_group_name: 'other' })))) {
    assert.is(status, 1);
    assert.match(stdout, /no node is in the\s+pool\s+other/);
  }
});

test('no value of the plan reaches a report, even from one line', () => {
  const secrets = {
    user_data: 'hunter-two',
    port: 987654321,
    labels: { 'hunter-key': 'hunter-label' },
    version: '1.34.0-hunter',
    release_version: 'hunter-image',
  };
  const sensitive = { after_sensitive: { labels: true, version: true, release_version: true } };
  const { change, ...rest } = resource('aws_eks_node_group', 'update', { user_data: 'hunter-one', ...NODE_GROUP }, secrets, {
    change: sensitive,
  });
  const plan = JSON.stringify({
    variables: { a: { value: 'hunter-variable' } },
    resource_changes: [{ change, ...rest }],
    terraform_version: '1.9.0',
  });
  for (const [text, format] of [
    [plan, 'pretty'],
    [plan, 'json'],
    [plan, 'markdown'],
    [plan.replace('"hunter-two"', 'hunter-two"'), 'pretty'],
  ])
    for (const { status, stdout, stderr } of checked(text, '-f', format)) {
      assert.not.equal(status, 0);
      assert.match(stdout + stderr, 'change.tfplan.json', `${format}: ${stdout}${stderr}`);
      assert.not.match(stdout + stderr, /hunter|987654321/);
    }
});

test('an invalid plan is reported at its line, with exit status 2', () => {
  const plan = planOf(REPLACED_GROUP);
  for (const [text, expected] of [
    [plan.slice(0, 400), /change\.tfplan\.json:\d+:\d+/],
    [plan.replace('"create"', '"explode"'), /^(?=[^]*change\.actions must be)[^]*change\.tfplan\.json:10:20/],
    [plan.replace('"1.2"', '"2.0"'), /^(?=[^]*only format_version)[^]*change\.tfplan\.json:2:21/],
    [plan.replace('{', '{"errored": true,'), /incomplete/],
  ])
    for (const { status, stdout, stderr } of checked(text)) {
      assert.is(status, 2);
      assert.match(stdout + stderr, expected);
    }
  assert.match(checked('{"format_version": "1.0", "terraform_version": "1.9.0", "values": {}}')[0].stdout, 'may be a Terraform state');
});

long(test)('a plan may be larger than other runbooks', () => {
  const plan = planOf(REPLACED_GROUP, resource('aws_iam_policy', 'no-op', { policy: 'x'.repeat(600_000) }));
  for (const { stdout } of checked(plan)) assert.match(stdout, /connections to shop\/web fail/);
});

test.run();
