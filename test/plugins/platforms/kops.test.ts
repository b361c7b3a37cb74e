import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { platformOf } from '../../../src/kubernetes/platforms/detect.js';
import { versions } from '../../../src/plugins/platforms/kops/versions.js';
import { load, pool, timeline } from '../pools/helpers.js';
import { long } from '../../long.js';

const test = suite('kops');
const cluster = (labels) => ({
  nodes: [...pool('cp', 3, { roles: ['control-plane'], labels }), ...pool('a', 2, { labels: {} })],
  etcd: { topology: 'stacked' },
});
const labelled = cluster({ 'kops.k8s.io/instancegroup': 'control-plane' });
const REPLACE = { action: 'replace', role: 'control-plane', batch: 1, gate: 'etcd-healthy' };
const leavesDeadMember = (spec, step) => JSON.stringify(timeline(spec, [step])).includes('until it is removed');

test('the label of instance groups shows kops, unless an installer is declared', () => {
  assert.is(platformOf(labelled).name, 'kops');
  assert.is(platformOf({ ...labelled, controlPlane: { installer: 'kubeadm' } }).name, 'kubeadm');
});

long(test)('a replaced control-plane node keeps its etcd member', () => {
  assert.ok(leavesDeadMember(cluster({}), REPLACE));
  assert.not.ok(leavesDeadMember(labelled, REPLACE));
  assert.not.ok(leavesDeadMember(cluster({}), 'kops rolling-update cluster --yes'));
});

test('kops update cluster replaces no node, and a flag that deletes resources is reported', () => {
  assert.equal(timeline(labelled, ['kops update cluster --yes --admin']).impacts, []);
  assert.match(load(labelled, ['kops update cluster --yes --prune']).warnings.join(), /--prune is not modelled/);
});

test('a version change drains no worker with drainAndTerminate false', () => {
  const document = (kind, drainAndTerminate, others = []) => ({
    group: 'kops.k8s.io',
    kind,
    value: {
      apiVersion: 'kops.k8s.io/v1alpha2',
      kind,
      metadata: { name: 'c', labels: { 'kops.k8s.io/cluster': 'c' } },
      spec: { rollingUpdate: { drainAndTerminate } },
    },
    others: () => others,
  });
  const drains = (own, ...groups) =>
    versions.files[0](
      document(
        'Cluster',
        own,
        groups.map((setting) => document('InstanceGroup', setting)),
      ),
    )[0].drainsWorkers;
  assert.equal([drains(undefined), drains(false), drains(false, false, true), drains(true, false)], [true, false, true, false]);
});

test('a version change rolls each instance group with its own settings, and the control plane without a surge', () => {
  const document = (kind, name, rollingUpdate, others = []) => ({
    group: 'kops.k8s.io',
    kind,
    value: {
      apiVersion: 'kops.k8s.io/v1alpha2',
      kind,
      metadata: { name, labels: { 'kops.k8s.io/cluster': 'c' } },
      spec: { rollingUpdate },
    },
    others: () => others,
  });
  const groups = [document('InstanceGroup', 'a', { maxUnavailable: '50%' }), document('InstanceGroup', 'b', { drainAndTerminate: false })];
  const nodes = ['cp', 'a', 'b'].map((name) => ({
    name,
    roles: [name === 'cp' ? 'control-plane' : 'worker'],
    labels: { 'kops.k8s.io/instancegroup': name },
  }));
  const [{ rollout }] = versions.files[0](document('Cluster', 'c', { maxSurge: 2, maxUnavailable: 1 }, groups));
  assert.equal(
    rollout('v1.34.1', { inventory: { nodes } }).steps.map((step) => [step.id, step.rollout.maxSurge, step.rollout.maxUnavailable]),
    [
      ['cp', 0, 1],
      ['a', 2, '50%'],
    ],
  );
});

test.run();
