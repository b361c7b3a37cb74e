import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, IDLE_DRILL, object, snapshot } from '../pull-request.js';
import { diffOf } from './diff.js';
import { cluster, clusterApi, kubespray, SOURCES, talconfig, terraformPlan, update } from './repositories.js';
import { long } from '../../long.js';

const test = suite('bumps: with the rest of the repository');
const flowSchema = { 'apps/flow.yaml': object('flowcontrol.apiserver.k8s.io/v1beta3', 'FlowSchema', 'batch', {}) };
const blocking = { 'apps/pdb.yaml': budget({ maxUnavailable: 0 }) };

test("the Kubernetes version in the repository decides whether a manifest's API is still served", () => {
  const base = { ...kubespray('1.31.4'), ...flowSchema };
  assert.match(diffOf(base, kubespray('1.32.1')).lineOf('manifest/api-removed'), 'kube_version: 1.32.1');
  assert.equal(diffOf(base, kubespray('1.31.5')).rules, []);
  assert.equal([diffOf(kubespray('1.32.1'), flowSchema).status, diffOf(kubespray('1.31.4'), flowSchema).status], [1, 0]);
});

test('without a snapshot, a budget that allows no eviction fails a bump that drains', () => {
  const { files } = SOURCES['system-upgrade-controller']!;
  const drained = diffOf({ ...files('1.30'), ...blocking }, files('1.31'));
  assert.equal([drained.status, drained.rules], [1, ['manifest/upgrade-blocked']]);
  assert.equal(diffOf({ ...talconfig('v1.30.4'), ...blocking }, talconfig('v1.31.4')).rules, []);
});

test('the versions of node pools must stay within the supported skew', () => {
  assert.equal(diffOf(clusterApi('v1.31.0', 'v1.28.0'), clusterApi('v1.32.0', 'v1.28.0')).rules, ['manifest/nodes-too-old']);
  assert.equal(diffOf(clusterApi('v1.30.0', 'v1.28.0'), clusterApi('v1.31.0', 'v1.28.0')).rules, []);
  const pool = (version: string) => ({
    'pool.yaml': object('cluster.x-k8s.io/v1beta1', 'MachinePool', 'pool', { clusterName: 'east', template: { spec: { version } } }),
  });
  assert.equal(diffOf({ ...clusterApi('v1.30.0', 'v1.30.0'), ...pool('v1.30.0') }, pool('v1.31.0')).rules, ['manifest/nodes-newer']);
});

long(test)('a Cluster API bump is simulated on the only snapshot with its version, unless that is the management cluster', () => {
  const remarks = (...more: object[]) =>
    diffOf({ ...IDLE_DRILL, 'cluster.json': snapshot(...more), ...clusterApi('v1.30.4', 'v1.30.4') }, clusterApi('v1.30.5', 'v1.30.5'))
      .remarks;
  assert.match(remarks(), 'was simulated');
  assert.match(remarks(object('apps/v1', 'Deployment', 'capi-controller-manager', { replicas: 1 }, 'capi-system')), 'no snapshot matches');
});

test('a new machine image starts a rollout', () => {
  const workers = (name: string) => ({
    'workers.yaml': object('cluster.x-k8s.io/v1beta1', 'MachineDeployment', 'east-md', {
      clusterName: 'east',
      template: { spec: { version: 'v1.30.4', infrastructureRef: { name } } },
    }),
  });
  const replaced = diffOf({ ...cluster({ minAvailable: 2 }), ...workers('june') }, workers('july'));
  assert.equal([replaced.lineOf('outage/drain-blocked'), replaced.unjudged], ['workers.yaml: name: july', []]);
  assert.is(diffOf({ ...cluster(), ...workers('june') }, workers('july')).status, 0);

  // The only node group has all workers of a snapshot without pool labels.
  const group = { cluster_name: 'east', node_group_name: 'general', version: '1.30', release_version: '1.30.4-1' };
  const plan = terraformPlan(update('aws_eks_node_group', group, { release_version: '1.30.4-2' }));
  const patched = diffOf(cluster({ minAvailable: 2, poolLabel: 'example.com/pool' }), plan);
  assert.match(patched.lineOf('outage/drain-blocked'), '"release_version": "1.30.4-2"');
  assert.equal(patched.unjudged, []);
});

test('versions are also read from kubeadm, from variable files without an extension and from a short talconfig.yaml', () => {
  for (const [file, start] of Object.entries({
    'kubeadm.yaml': 'apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\nkubernetesVersion',
    'inventory/group_vars/all': 'kube_version',
    'talconfig.yaml': 'kubernetesVersion',
  }))
    assert.equal(diffOf({ [file]: `${start}: v1.30.4\n` }, { [file]: `${start}: v1.32.0\n` }).rules, ['manifest/skipped-minor'], file);
});

test.run();
