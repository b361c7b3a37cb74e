import { registered } from '../../../src/model/registry.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { installerOf, platformOf, providerOf } from '../../../src/kubernetes/platforms/detect.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules } from '../../engine/judge/rules.js';
import { stepsOf } from '../../input/runbooks/helpers.js';
import { long, longExcept } from '../../long.js';

const test = suite('platform detection');
const document = (kind, spec) => JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'small' }, spec });

function lint({ installer, osImage, labels, build = '', etcd = { topology: 'stacked' } }, steps) {
  const node = { kubeletVersion: `v1.32.4${build}`, osImage, labels };
  const nodes = [...['cp-1', 'cp-2', 'cp-3'].map((name) => ({ ...node, name, roles: ['control-plane'] })), { ...node, name: 'w-1' }];
  const inventory = document('ClusterInventory', { kubernetesVersion: 'v1.32.4', controlPlane: { installer }, etcd, nodes });
  const text = `${inventory}\n---\n${document('ChangePlan', { steps })}`;
  const { report } = check([parseInput({ file: 'plan.yaml', text })], catalogueRules, { changes: false });
  assert.not.ok(report.invalid);
  return report.findings.map(({ severity, rule }) => `${severity} ${rule}`).sort();
}

const UPGRADE_TWO = [{ action: 'upgrade', component: 'control-plane', nodes: ['cp-1', 'cp-2'], to: 'v1.33.2' }];
const PLANS = [
  UPGRADE_TWO,
  [{ action: 'reboot', node: 'cp-1' }],
  [{ action: 'replace', node: 'cp-1', mode: 'abrupt' }],
  [{ action: 'upgrade', component: 'cluster', to: 'v1.33.2' }],
];

for (const { name, title, signs, isManaged } of registered('platforms'))
  if (signs && !isManaged)
    longExcept(test, ['Talos'])(`${title} gets the same findings whether it is declared or detected from its nodes`, () => {
      const labels = signs.labels && { [signs.labels[0]]: 'a' };
      const shown = { labels, osImage: signs.osImage, build: signs.version && `${signs.version}1` };
      for (const steps of PLANS) {
        const declared = lint({ installer: name, build: shown.build }, steps).filter((one) => !one.includes('input/unknown'));
        assert.equal(
          lint(shown, steps).filter((one) => !one.includes('input/unknown')),
          declared,
        );
      }
    });

long(test)('an upgrade of two control-plane nodes loses the etcd quorum with kubeadm, but not with Talos', () => {
  assert.ok(lint({ installer: 'kubeadm' }, UPGRADE_TWO).includes('error outage/api-unavailable'));
  for (const cluster of [{ installer: 'talos' }, { installer: 'Talos' }, { osImage: 'Talos (v1.9.0)' }])
    assert.not.ok(lint(cluster, UPGRADE_TWO).includes('error outage/api-unavailable'));
});

test('a Talos OS image overrides a leftover kubeadm configuration', () => {
  const cluster = { controlPlane: { installer: 'kubeadm' }, nodes: [{ name: 'a', osImage: 'Talos (v1.9.0)' }] };
  assert.is(platformOf(cluster).name, 'talos');
});

test('an unknown installer gets no platform-specific behaviour, and rules still see its name', () => {
  const cluster = { controlPlane: { installer: 'kURL' }, nodes: [] };
  assert.equal(Object.keys(platformOf(cluster)), ['name', 'title']);
  assert.is(installerOf(cluster), 'kURL');
  assert.is(platformOf({ nodes: [{ name: 'a', kubeletVersion: 'v1.32.4' }] }), undefined);
});

test('a managed service is detected by a node label, or else by the kubelet version', () => {
  const found = (node) => providerOf(node)?.provider.name;
  assert.is(found({ labels: { 'kubernetes.azure.com/agentpool': 'a' }, kubeletVersion: 'v1.32.4' }), 'aks');
  assert.is(found({ kubeletVersion: 'v1.32.4-gke.100' }), 'gke');
  assert.is(found({ kubeletVersion: 'v1.32.4+k3s1' }), undefined);
});

test('a runbook is read the same whether k3s is declared or detected from the version', () => {
  const script = "ssh a 'systemctl restart k3s || systemctl restart k3s-agent'";
  const restarted = (facts) => {
    const text = document('ClusterInventory', { nodes: [{ name: 'a' }], ...facts });
    const [inventory] = read([parseInput({ file: 'cluster.yaml', text })]).inventories;
    return stepsOf('run.sh', script, { inventory }).steps.map(({ component }) => component);
  };
  assert.equal(restarted({ kubernetesVersion: 'v1.32.4+k3s1' }), ['k3s-agent']);
  assert.equal(restarted({ kubernetesVersion: 'v1.32.4', controlPlane: { installer: 'k3s' } }), ['k3s-agent']);
  assert.equal(restarted({ kubernetesVersion: 'v1.32.4' }), ['k3s']);
});

test.run();
