import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { IDLE_DRILL } from '../pull-request.js';
import { diffOf } from './diff.js';
import { clusterApi, kubespray, upgradePlan } from './repositories.js';
import { long } from '../../long.js';

const inventory = (name: string, version: string) => ({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ClusterInventory',
  metadata: { name },
  spec: { kubernetesVersion: version, nodes: [{ name: `${name}-cp`, count: 3, roles: ['control-plane'], kubeletVersion: version }] },
});

const clusters = { ...IDLE_DRILL, 'clusters.yaml': [inventory('east', 'v1.30.4'), inventory('west', 'v1.28.4')] };

long(test)('a version bump is simulated only on its own cluster when an inventory file has several', () => {
  const { rules, remarks } = diffOf({ ...clusters, ...kubespray('1.30.4') }, kubespray('1.31.7'));
  assert.equal(rules, []);
  assert.match(remarks, 'simulated on east');
});

long(test)('Cluster API waits for a healthy control plane between machines', () => {
  const { rules, remarks } = diffOf({ ...clusters, ...clusterApi('v1.30.4', 'v1.30.4') }, clusterApi('v1.31.7', 'v1.30.4'));
  assert.equal(rules, []);
  assert.match(remarks, 'simulated on east');
});

test('an upgrade Plan for agents is not simulated on a cluster without agents', () => {
  const plan = (version: string) => ({ 'agents.yaml': upgradePlan('agent', { version }) });
  const { rules, remarks } = diffOf({ ...clusters, ...plan('v1.30.4+k3s1') }, plan('v1.30.5+k3s1'));
  assert.equal(rules, []);
  assert.match(remarks, 'has no node');
});

test('an Ansible Vault value does not prevent reading the version from an inventory', () => {
  const variables = (version: string) => ({ 'group_vars/all.yml': `token: !vault |\n  6162\nkube_version: ${version}\n` });
  const { lineOf } = diffOf(variables('1.30.4'), variables('1.32.1'));
  assert.is(lineOf('manifest/skipped-minor'), 'group_vars/all.yml: kube_version: 1.32.1');
});

test.run();
