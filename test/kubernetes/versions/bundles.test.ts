import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { findBundle } from '../../../src/kubernetes/versions/bundles.js';
import { BUILT_IN_TABLES } from '../../../src/kubernetes/versions/tables.js';
import { talconfig, upgradePlan } from '../../gitops/bumps/repositories.js';
import { prepared } from '../../gitops/prepared.js';
import { cluster, findings, reportOf, table, upgrade } from './case.js';
import { long } from '../../long.js';

const test = suite('what a distribution bundles');

const [RULE, ALONG] = ['upgrade/bundled-component', 'etcd/upgraded-along'];
const plan = (...steps) =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'up' }, spec: { steps } });
const running = (version, image, namespace = 'kube-system') =>
  cluster(version, { workloads: [{ name: 'ingress', namespace, kind: 'Deployment', images: [image] }] });
const servers = (version, more = {}, names = ['a', 'b', 'c']) =>
  cluster(version, {
    nodes: names.map((name) => ({ name, roles: ['control-plane', 'etcd'], kubeletVersion: version, ...more })),
    workloads: [],
  });
const remedy = (rule, ...texts) => reportOf(rule, texts).findings.find((one) => one.rule === rule)?.remediation;

test('a version that is ambiguous or unknown is never taken for an exact release', () => {
  const found = (release, prefer) => {
    const bundle = findBundle(BUILT_IN_TABLES, 'k3s', release, prefer);
    return bundle && `${bundle.release} ${bundle.isExact}`;
  };
  assert.is(found('v1.33.7-k3s1', 'newest'), '1.33.7+k3s1 true');
  assert.is(found('1.33.7', 'newest'), '1.33.7+k3s3 false');
  assert.is(found('1.33', 'oldest'), '1.33.0+k3s1 false');
  assert.is(found('v1.32.40+k3s1', 'newest'), '1.32.13+k3s1 false');
  assert.is(found('v1.20.4+k3s1', 'newest'), undefined);
});

test('only the bundled ingress controller is replaced', () => {
  const [from, to] = ['v1.31.9+k3s1', upgrade('v1.32.5+k3s1', 'cluster')];
  const bundled = running(from, 'rancher/mirrored-library-traefik:2.11.24');
  assert.match(findings(RULE, bundled, to), /^warning: k3s v1.32.5\+k3s1 brings Traefik 3.3.6 in place of 2.11.24: routes/);
  assert.is(findings('upgrade/addon-unsupported', bundled, to), '');
  const own = running(from, 'traefik:2.11.24');
  assert.is(findings(RULE, own, to), '');
  assert.match(findings('upgrade/addon-unsupported', own, to), 'Traefik 2.11.24');
  const nginx = running('v1.31.4+rke2r1', 'rancher/nginx-ingress-controller:v1.10.5-hardened6');
  assert.match(findings(RULE, nginx, upgrade('v1.31.5+rke2r1')), 'brings ingress-nginx 1.12.0');
});

test('a patch release can bring containerd 2, unless the nodes have another runtime', () => {
  const to = upgrade('v1.31.6+k3s1');
  assert.match(findings(RULE, servers('v1.31.5+k3s1'), to), 'brings containerd 2.0.2 in place of 1.7.23');
  assert.is(findings(RULE, servers('v1.31.5+k3s1', { containerRuntimeVersion: 'docker://27.1.1' }), to), '');
});

long(test)('an embedded etcd has the version of its release, and one rule reports its move to 3.6', () => {
  const [old, minor, patch] = [servers('v1.33.7+k3s1'), upgrade('v1.34.3+k3s1'), upgrade('v1.33.11+k3s1')];
  assert.match(findings(ALONG, old, minor), 'etcd 3.5.25 to 3.6');
  assert.is(findings(RULE, old, minor), '');
  assert.match(findings(RULE, old, patch), 'brings etcd 3.6.7 in place of 3.5.25: removed members');
  assert.is(findings(RULE, servers('v1.33.7+k3s1', {}, ['a']), patch), '');
  for (const text of [remedy(ALONG, old, minor), remedy(RULE, old, patch)]) assert.match(text, 'k3s 1.33.10+k3s1, which has etcd 3.5.26');
  const advised = plan(...['v1.33.10+k3s1', 'v1.34.3+k3s1'].map((to) => ({ action: 'upgrade', component: 'cluster', to })));
  assert.equal([findings(ALONG, old, advised), findings(RULE, old, advised)], ['', '']);
});

test('the advice before etcd 3.7 names a release of the distribution, and no setting of kubeadm', () => {
  const text = remedy('etcd/members-do-not-mix', servers('v1.36.0+k3s1'), upgrade('v1.37.0+k3s1', 'cluster'));
  assert.match(text, 'k3s 1.36.2+k3s1, which has etcd 3.6.12');
  assert.not.match(text, 'kubeadm');
});

long(test)('a newer patch of etcd 3.5 is not advised as the way to 3.7', () => {
  const [old, to] = [servers('v1.33.7+k3s1'), upgrade('v1.37.0+k3s1', 'cluster')];
  assert.match(findings('etcd/members-do-not-mix', old, to), 'skips 3.6');
  assert.not.match(remedy('etcd/members-do-not-mix', old, to) ?? '', 'etcd 3.5');
});

test('going back one patch can downgrade etcd', () => {
  assert.match(findings(RULE, servers('v1.33.11+k3s1'), upgrade('v1.33.10+k3s1')), /^error: .* etcd 3.5.26 in place of 3.6.7/);
});

test('the etcd of Talos comes with the operating system', () => {
  const talos = servers('v1.33.4', { osImage: 'Talos (v1.10.6)' });
  const step = plan({ action: 'run', command: 'talosctl upgrade -n a --image ghcr.io/siderolabs/installer:v1.11.2' });
  assert.match(findings(RULE, talos, step), 'Talos v1.11.2 brings etcd 3.6.4');
  assert.match(remedy(RULE, talos, step), 'Talos 1.10.9');
  assert.is(findings(RULE, talos, upgrade('v1.34.1')), '');
});

test("a user's table adds a release", () => {
  const own = table('Bundles', { platform: 'k3s', releases: [{ release: 'v1.34.90+k3s1', components: { etcd: '3.7.1' } }] });
  assert.match(findings(RULE, own, servers('v1.34.3+k3s1'), upgrade('v1.34.90+k3s1')), 'brings etcd 3.7.1 in place of 3.6.6');
});

test('diff reports each hazard once, without a snapshot', () => {
  const plans = (version) => ({ 'a.yaml': upgradePlan('agent', { version }), 'b.yaml': upgradePlan('server', { version }) });
  const brought = (base, head) => prepared(base, head).fresh.map((line) => /^warning manifest\/bundled.* brings (\S+)/.exec(line)?.[1]);
  assert.equal(brought(plans('v1.32.1+k3s1'), plans('v1.32.2+k3s1')), ['Traefik', 'containerd']);
  assert.equal(brought(plans('v1.32.2+k3s1'), plans('v1.32.5+k3s1')), []);
  assert.equal(brought(talconfig('v1.33.4', 'v1.10.6'), talconfig('v1.33.4', 'v1.11.2')), ['etcd']);
});

test.run();
