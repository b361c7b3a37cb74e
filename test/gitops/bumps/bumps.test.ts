import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, root } from '../../cli/premortem.js';
import { object, texts } from '../pull-request.js';
import { diffOf } from './diff.js';
import { cluster, clusterApi, kubespray, SOURCES, talconfig, terraformPlan, update, upgradePlan } from './repositories.js';
import { long } from '../../long.js';

const SKIPPED = 'manifest/skipped-minor';
/** k3s 1.32 brings new major versions of containerd and Traefik. */
const BUNDLED = ['manifest/bundled-component', 'manifest/bundled-component'];
const plan = (version: string, more = {}) => ({ 'upgrade.yaml': upgradePlan('server', { version, ...more }) });
const k3s = cluster({ suffix: '+k3s1' });

long(test)('the version of a new upgrade Plan is compared with the version in the snapshot', () => {
  const { lineOf } = diffOf(k3s, plan('v1.32.3+k3s1'));
  assert.is(lineOf('control-plane/skipped-minor'), 'upgrade.yaml: version: v1.32.3+k3s1');
});

test('a skipped minor version is reported even if the snapshot has no server version', () => {
  const { rules } = diffOf({ ...cluster(), 'version.json': undefined, ...talconfig('v1.30.4') }, talconfig('v1.32.4'));
  assert.equal(rules, [SKIPPED]);
});

long(test)('an ignore comment on the version line suppresses the findings of the simulated upgrade', () => {
  const text = texts(plan('v1.32.4+k3s1'))['upgrade.yaml']!.replace(
    '+k3s1',
    '+k3s1 # premortem-ignore: control-plane/* -- rehearsed on a copy',
  );
  const { status, findings } = diffOf({ ...k3s, ...plan('v1.30.4+k3s1') }, { 'upgrade.yaml': text });
  assert.is(status, 0, JSON.stringify(findings));
});

test('a version from a Flux variable is reported at the line that sets the variable', () => {
  const flux = (VERSION: string) => ({
    'flux.yaml': object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', 'apps', {
      path: './apps',
      sourceRef: { kind: 'GitRepository', name: 'flux-system' },
      postBuild: { substitute: { VERSION } },
    }),
  });
  const base = { ...flux('v1.30.4+k3s1'), 'apps/plan.yaml': upgradePlan('server', { version: '${VERSION}' }) };
  assert.is(diffOf(base, flux('v1.32.4+k3s1')).lineOf(SKIPPED), 'flux.yaml: VERSION: v1.32.4+k3s1');
});

test('talenv.yaml supplies the variables of talconfig.yaml', () => {
  const { lineOf } = diffOf(
    { ...talconfig('${K8S}'), 'talos/talenv.yaml': { K8S: 'v1.30.4' } },
    { 'talos/talenv.yaml': { K8S: 'v1.32.0' } },
  );
  assert.is(lineOf(SKIPPED), 'talos/talenv.yaml: K8S: v1.32.0');
});

test('Plans and machine configuration distinguish the Talos version from the Kubernetes version', () => {
  const at = (version: string) => ({
    'a.yaml': upgradePlan('server', { version, upgrade: { image: 'ghcr.io/siderolabs/talosctl:v1.8.0', args: ['upgrade-k8s'] } }),
    'b.yaml': upgradePlan('agent', { version, upgrade: { image: 'ghcr.io/jfroy/tnu:0.4.2' } }),
    'c.yaml': { machine: { kubelet: { image: `ghcr.io/siderolabs/kubelet:${version}` } } },
  });
  const { findings } = diffOf(at('v1.30.0'), at('v1.32.0'));
  assert.equal(findings.map(({ line, severity }) => `${line.split(':')[0]} ${severity}`).sort(), [
    'a.yaml error',
    'b.yaml warning',
    'c.yaml error',
  ]);
});

test('a release channel such as v1.30 counts as a version, and any other channel is reported as not checked', () => {
  const channel = (name: string) => ({ 'upgrade.yaml': upgradePlan('server', { channel: `https://example.com/channels/${name}` }) });
  assert.equal(diffOf(channel('v1.30'), channel('v1.32')).rules, [SKIPPED, ...BUNDLED]);
  const { status, unjudged } = diffOf({ ...k3s, ...channel('v1.30') }, channel('stable'));
  assert.equal([status, unjudged], [0, [{ file: 'upgrade.yaml', reason: 'the version number is unknown' }]]);
});

test('a downgrade fails, also in a file that was moved', () => {
  const { rules } = diffOf({ 'a.yml': { k3s_version: 'v1.31.1+k3s1' } }, { 'a.yml': undefined, 'b.yml': { k3s_version: 'v1.30.4+k3s1' } });
  assert.equal(rules, ['manifest/minor-downgrade']);
});

test('a rollback of EKS by one minor version is only a warning', () => {
  const config = (version: string) => ({
    'eksctl.yaml': { apiVersion: 'eksctl.io/v1alpha5', kind: 'ClusterConfig', metadata: { name: 'prod', version } },
  });
  const { status, rules } = diffOf(config('1.33'), config('1.32'));
  assert.equal([status, rules], [0, ['manifest/minor-downgrade']]);
  assert.is(diffOf(config('1.33'), config('1.31')).status, 1);
});

test('skipping minors to reach a version that another file already declares does not fail the check', () => {
  const { status, rules } = diffOf({ ...plan('v1.29.4+k3s1'), 'vars.yml': { k3s_version: 'v1.32.4+k3s1' } }, plan('v1.32.4+k3s1'));
  assert.equal([status, rules], [0, [...BUNDLED, SKIPPED]]);
});

test('workers may skip a minor version, but may not be newer than the control plane', () => {
  const base = clusterApi('v1.32.0', 'v1.30.0');
  assert.equal(diffOf(base, clusterApi('v1.32.0', 'v1.32.0')).rules, []);
  assert.is(diffOf(base, clusterApi('v1.32.0', 'v1.33.0')).lineOf('manifest/nodes-newer'), 'workers.yaml: version: v1.33.0');
});

test('a bump is not simulated on the snapshot of a different cluster', () => {
  const managed = diffOf({ ...cluster(), ...clusterApi('v1.32.0', 'v1.32.0', 'west') }, clusterApi('v1.33.0', 'v1.33.0', 'west'));
  const sibling = diffOf({ ...cluster(), ...kubespray('1.30.4'), ...kubespray('1.32.0', 'west') }, kubespray('1.33.0', 'west'));
  for (const { status, remarks } of [managed, sibling]) {
    assert.is(status, 0);
    assert.match(remarks, 'no snapshot matches west');
  }
});

long(test)('a Talos bump reboots as many nodes at once as tuppr allows', () => {
  const talos = (version: string, parallelism = 1) => ({
    'talos.yaml': object('tuppr.home-operations.com/v1alpha1', 'TalosUpgrade', 'talos', { talos: { version }, parallelism }),
    ...talconfig('v1.30.4', version),
  });
  const base = { ...cluster(), ...talos('v1.8.0') };
  const serial = diffOf(base, talos('v1.8.1'));
  assert.is(serial.status, 0, JSON.stringify(serial.findings));
  const { findings } = diffOf(base, talos('v1.8.1', 2));
  assert.is(findings.find(({ rule }) => rule.includes('quorum'))?.line, 'talos.yaml: version: v1.8.1');
});

test('other changes in the file of a version bump are listed as not checked', () => {
  const reasonsFor = (head) => diffOf(kubespray('1.30.4'), head).unjudged.map(({ reason }) => reason);
  const rollout = 'the rollout of kube_version: there is no snapshot';
  assert.equal(reasonsFor(kubespray('1.30.5')), [rollout]);
  assert.equal(reasonsFor(kubespray('1.30.5', 'east', { kube_proxy_mode: 'ipvs' })), ['changes other than the version', rollout]);
});

test('Terraform source is listed as not checked, with instructions for checking it', () => {
  const source = (version: string) => ({ 'main.tf': `resource "aws_eks_cluster" "p" {\n  version = "${version}"\n}\n` });
  const { status, unjudged, remarks } = diffOf(source('1.30'), source('1.32'));
  assert.equal([status, unjudged.map(({ file }) => file)], [0, ['main.tf']]);
  assert.match(remarks, 'terraform show -json');
});

long(test)('reports do not quote other values of a Terraform plan', async () => {
  const changes = [update('aws_eks_cluster', { version: '1.30', note: 'a "private" value' }, { version: '1.32' })];
  const base = cluster(SOURCES['EKS']!.cluster);
  const head = { ...base, 'tfplan.json': JSON.stringify({ resource_changes: changes }) };
  const { folder, remove } = folderWith({ ...texts(base, 'base/'), ...texts(head, 'head/') });
  const { diff } = await import(pathToFileURL(join(root, 'dist/library.mjs')).href);
  const { after } = await diff(join(folder, 'base'), join(folder, 'head')).finally(remove);
  const quoted = after.sources.line('tfplan.json', 1);
  assert.match(quoted, '"version":"1.32"');
  assert.not.match(quoted, 'private');
});

test('replacing a cluster, or raising a minimum version that is already met, is not an upgrade', () => {
  const changes = terraformPlan(
    update('aws_eks_cluster', { version: '1.30' }, { version: '1.32' }, ['delete', 'create']),
    update('google_container_cluster', { min_master_version: '1.28', master_version: '1.32.1-gke.1' }, { min_master_version: '1.31' }),
  );
  const { status, remarks, findings } = diffOf({ 'main.tf': '' }, changes);
  assert.equal(
    [status, findings.map(({ message }) => message)],
    [1, ['aws_eks_cluster.main is replaced, which deletes the cluster with all its nodes and workloads']],
  );
  assert.not.match(remarks, 'Version bump');
});

long(test)('the inline pools of a GKE cluster are upgraded before its control plane, as in the provider', () => {
  const at = (version) => ({ name: 'east', min_master_version: version, node_pool: [{ name: 'general', version }] });
  const base = cluster(SOURCES.GKE.cluster);
  const skew = (files) => diffOf(base, files).rules.filter((rule) => /skew|newer/.test(rule));
  assert.equal(skew(terraformPlan(update('google_container_cluster', at('1.30'), at('1.31')))), ['kubelet/newer-than-apiserver']);
  assert.equal(skew(SOURCES.GKE.files('1.31')), []);
});

test('a version bump is detected between two Terraform states', () => {
  const state = (version: string) => {
    const resources = [{ address: 'module.eks.aws_eks_cluster.this', type: 'aws_eks_cluster', values: { version } }];
    return { 'state.json': JSON.stringify({ terraform_version: '1.9.0', values: { root_module: { child_modules: [{ resources }] } } }) };
  };
  assert.equal(diffOf(state('1.30'), state('1.32')).rules, [SKIPPED]);
});

long(test)('Kubespray drain settings of the wrong type do not make the generated plan invalid', () => {
  const settings = { drain_timeout: '{{ timeout }}', drain_grace_period: 1.5 };
  assert.is(diffOf({ ...cluster(), ...kubespray('1.30.4') }, kubespray('1.30.5', 'east', settings)).status, 0);
});

test.run();
