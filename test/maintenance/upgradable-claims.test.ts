import * as fc from 'fast-check';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { matches } from '../../src/model/suppression.js';
import { loadConfiguration } from '../../src/project/config/settings.js';
import { clusterIn } from '../../src/maintenance/cluster.js';
import { withCurrentVersion } from '../../src/maintenance/upgrade/current-version.js';
import { checkUpgrade } from '../../src/maintenance/upgrade/upgradable.js';
import { TOPICS } from '../../src/maintenance/upgrade/version-topics.js';
import { fingerprints } from '../../src/engine/judge/findings/fingerprint.js';
import { standingOf } from '../../src/report/sections/readiness.js';
import { catalogueRules } from '../engine/judge/rules.js';
import { propertyTests } from '../property.js';
import { cluster, parsed, table } from '../kubernetes/versions/case.js';
import { long } from '../long.js';

const test = suite('what upgradable claims');

const today = '2026-12-26';
const EKS = '-eks-7f9249a';

function upgradable(texts: string | string[], target?: string, rules = catalogueRules) {
  const inputs = { parsed: parsed(...[texts].flat()), problems: [], unrecognizedFiles: [], asked: new Set() };
  const ruleset = { rules, problems: [], homes: new Map() };
  const context = { paths: [], options: { today }, config: loadConfiguration(undefined), ruleset, inputs };
  const { findings, readiness } = checkUpgrade(withCurrentVersion(clusterIn(context, undefined), undefined), target).report;
  const rowsOf = (rule: string) => findings.filter((one) => one.rule === rule).map((one) => `${standingOf(one)} ${one.message}`);
  return { findings, rowsOf, ...readiness! };
}

function clusterOf(minor: number, { build = '', node = {}, images = [] as string[], ...more } = {}) {
  const version = `v1.${minor}.2${build}`;
  const managed = build.startsWith('-');
  const host = { kubeletVersion: version, kubeProxyVersion: version, containerRuntimeVersion: 'containerd://2.1.4' };
  return cluster(version, {
    controlPlane: { managed },
    nodes: [...(managed ? [] : [{ name: 'cp', roles: ['control-plane'], ...host }]), { name: 'w', count: 2, ...host, ...node }],
    workloads: images.map((image, index) => ({ name: `a${index}`, namespace: 'kube-system', kind: 'Deployment', images: [image] })),
    ...more,
  });
}

long(test)('a kube-proxy that is left behind blocks, and warns if it can still be upgraded on the way', () => {
  const skew = (build, proxy, target) =>
    upgradable(clusterOf(30, { build, node: { kubeProxyVersion: proxy } }), target)
      .rowsOf('kube-proxy/outside-skew')
      .map((row) => row.split(' ')[0]);
  assert.equal([skew(EKS, 'v1.27.0', '1.33'), skew('', 'v1.27.0', '1.31')], [['blocks'], ['blocks']]);
  assert.equal([skew(EKS, 'v1.30.0', '1.34'), skew(EKS, 'v1.30.0', '1.33'), skew('-gke.1', 'v1.30.0', '1.34')], [['warning'], [], []]);
});

test('a topic is not ok without its facts, with a new runtime, or if one of its rules did not run', () => {
  const { checked } = upgradable(clusterOf(32));
  const lost = (more, rules?) => {
    const result = upgradable(clusterOf(32, more), undefined, rules);
    return checked.filter((topic) => !result.checked.includes(topic));
  };
  assert.equal(lost({ node: { kubeProxyVersion: undefined } }), ['version skew']);
  const clearsRegressions = (node) => upgradable(clusterOf(33, { node })).checked.includes('known regressions');
  assert.equal([{}, { kubeProxyVersion: undefined }].map(clearsRegressions), [true, false]);
  assert.equal(lost({ node: { kubeProxyVersion: undefined, kubeProxyMode: 'none' } }), []);
  assert.equal(lost({ workloads: undefined }), ['volume types', 'node labels and taints']);
  for (const build of [EKS, '+k3s1']) assert.ok(lost({ build }).includes('container runtimes'));
  assert.equal(
    lost(
      {},
      catalogueRules.filter(({ id }) => id !== 'upgrade/volume-type-gone'),
    ),
    ['volume types'],
  );
  assert.not.ok(checked.includes('etcd'));
});

test('etcd is not ok if the version data lacks the running release of a distribution, or its target', () => {
  const outcome = (version, target, ...tables) => {
    const nodes = [{ name: 'server', roles: ['control-plane', 'etcd'], kubeletVersion: version }];
    const { checked, unchecked } = upgradable([cluster(version, { nodes, etcd: { topology: 'stacked' } }), ...tables], target);
    return [checked.includes('etcd'), unchecked.flatMap((text) => /^the components of (.*), which/.exec(text)?.[1] ?? []).join()];
  };
  assert.equal(outcome('v1.33.4+k3s1', 'v1.33.5+k3s1'), [true, '']);
  assert.equal(outcome('v1.33.4+k3s1', '1.33.7'), [true, '']);
  assert.equal(outcome('v1.33.4+k3s1', 'v1.33.4+k3s9'), [false, 'k3s 1.33.4+k3s9']);
  assert.equal(outcome('v1.33.4+k3s9', 'v1.33.5+k3s1'), [false, 'k3s 1.33.4+k3s9']);
  assert.equal(outcome('v1.34.3+rke2r1', 'v1.34.99+rke2r1'), [false, 'RKE2 1.34.99+rke2r1']);
  const own = table('Bundles', { platform: 'k3s', releases: [{ release: 'v1.33.4+k3s9', components: { etcd: '3.5.21' } }] });
  assert.equal(outcome('v1.33.4+k3s1', 'v1.33.4+k3s9', own), [true, '']);
});

test('regressions keep their released fingerprints where kube-proxy has its own step', () => {
  for (const [minor, build, lag, released] of [
    [28, EKS, 0, { cluster: '72c5a305fb0037d5', kubelet: 'f9273c2847fa2a11' }],
    [28, '', 1, { cluster: '72c5a305fb0037d5', kubelet: 'f9273c2847fa2a11' }],
    [31, EKS, 2, { cluster: '72c5a305fb0037d5', kubelet: 'f9273c2847fa2a11' }],
    [30, '', 0, { cluster: 'f9273c2847fa2a11' }],
  ] as const) {
    const { findings } = upgradable(clusterOf(minor, { build, node: { kubeProxyVersion: `v1.${minor - lag}.2` } }), `1.${minor + 1}.0`);
    for (const [component, fingerprint] of Object.entries(released))
      assert.is(fingerprints(findings)[findings.findIndex(({ message }) => message.startsWith(`upgrading ${component} `))], fingerprint);
  }
});

test('a bug that is new only to a lagging kube-proxy is reported, and a finding of later rows has its own identity', () => {
  const rowsFor = (kubeProxyVersion) =>
    upgradable(clusterOf(29, { build: EKS, node: { kubeProxyVersion } }), '1.30.5').rowsOf('upgrade/regression');
  assert.match(rowsFor('v1.28.15').join(), /upgrading kube-proxy .* deleted pods/);
  assert.not.match(rowsFor('v1.29.2').join(), /upgrading kube-proxy/);
  assert.match(
    upgradable(clusterOf(29), '1.30.0').findings.find(({ message }) => message.includes('kubeadm upgrade'))!.identity!,
    'defects/later',
  );
});

test('a defect of kubeadm is reported unless something else upgrades the cluster', () => {
  const resets = (target, more = {}) =>
    /resets the kubelet/.test(upgradable(clusterOf(29, more), target).rowsOf('upgrade/regression').join());
  assert.equal([resets('1.30.0'), resets('1.30.1')], [true, false]);
  for (const more of [{ build: EKS }, { build: '+k3s1' }, { controlPlane: { installer: 'talos' } }]) assert.not.ok(resets('1.30.0', more));
});

test('a regression that no patch fixes is a note, and the topic is not ok', () => {
  const to132 = (kubeProxyMode) =>
    upgradable(cluster('v1.31.14', { workloads: [], nodes: [{ name: 'w', kubeletVersion: 'v1.31.14', kubeProxyMode }] }));
  assert.match(to132('iptables').rowsOf('upgrade/unfixed-regression').join(), /^note .*target port changes \(fixed in 1.34\)/);
  assert.equal(
    ['iptables', 'none'].map((mode) => to132(mode).checked.includes('known regressions')),
    [false, true],
  );
});

test('the severity of an add-on follows the harm', () => {
  for (const [image, minor, expected] of [
    ['strimzi/operator:0.45.0', 32, /^blocks Strimzi 0.45.0 fails on Kubernetes versions after 1.32: .* 0.45.1$/],
    ['strimzi/operator:0.43.0', 32, /^blocks Strimzi 0.43.0 is older than 0.45, which fails/],
    ['kedacore/keda:2.8.0', 25, /^blocks /],
    ['kedacore/keda:2.9.0', 25, /^warning /],
    ['metallb/controller:v0.15.3', 35, /^warning .* partly fails/],
    ['kubereboot/kured:1.16.0', 30, /^warning .* is expected to work with/],
    ['calico/node:v3.22.5', 24, /^blocks .* fails on/],
    ['calico/node:v3.23.0', 25, /^warning /],
    ['velero/velero:v1.8.0', 21, /^warning .* partly fails/],
    ['velero/velero:v1.8.1', 21, /^$/],
    ['istio/pilot:1.9.9', 20, /^blocks .* supports Kubernetes 1.17 to 1.20/],
    ['istio/pilot:1.9.9', 21, /^blocks .* fails on Kubernetes versions after 1.21/],
    ['istio/pilot:1.25.3', 32, /^blocks /],
    ['mcr.microsoft.com/oss/v2/istio/pilot:v1.25.3-4', 32, /^$/],
    ['mcr.microsoft.com/oss/v2/istio/pilot:v1.25.3-4', 33, /^blocks Istio add-on for AKS/],
    ['mcr.microsoft.com/oss/fluxcd/kustomize-controller:v1.4.0', 32, /^warning .* this build of AKS/],
  ] as const)
    assert.match(
      upgradable(clusterOf(minor, { images: [image] }))
        .rowsOf('upgrade/addon-unsupported')
        .join(),
      expected,
      image,
    );
});

test('a node without an image for the target blocks, and a change of the platform has its own remedy', () => {
  assert.match(
    upgradable(clusterOf(32, { build: EKS, node: { osImage: 'Amazon Linux 2' } })).rowsOf('upgrade/host-image-ends')[0],
    /^blocks/,
  );
  const { findings } = upgradable(clusterOf(25, { build: EKS, images: ['amazon-k8s-cni:v1.11.4'] }));
  assert.is(findings.find(({ rule }) => rule === 'upgrade/platform-change')!.remediation, 'Upgrade the VPC CNI to 1.12 or later.');
});

test('the date is that of the oldest table that was used', () => {
  const own = table('AddonSupport', { date: '2020-01-01', name: 'Acme', images: ['acme/x'], sameMinorSince: '1.20' });
  const dateWith = (...images) => upgradable([clusterOf(32, { images }), own]).dataDate;
  assert.equal([dateWith('acme/x:1.33.0'), dateWith()], ['2020-01-01', upgradable(clusterOf(32)).dataDate]);
});

const oneOf = fc.constantFrom;
const ALL = ['*'];
const upgrades = fc.record({
  minor: fc.integer({ min: 21, max: 35 }),
  minors: oneOf(1, 1, 2),
  patch: oneOf('', '.0', '.2'),
  build: oneOf('', EKS, '-gke.1', '+k3s1'),
  lags: fc.tuple(oneOf(0, 0, 2, 3), oneOf(0, 0, 2, 3)),
  node: fc.record({
    kubeProxyMode: oneOf(undefined, 'iptables', 'ipvs', 'nftables', 'userspace'),
    kernelVersion: oneOf('5.4.0', '6.8.0'),
    osImage: oneOf('Amazon Linux 2', 'Debian GNU/Linux 13', 'Rocky Linux 9'),
    cgroupVersion: oneOf(undefined, 'v1', 'v2'),
    containerRuntimeVersion: oneOf('docker://20.10.7', 'containerd://1.5.9', 'containerd://2.1.4'),
    kubelet: oneOf(undefined, { flags: { 'container-runtime': 'remote' } }, { flags: {}, featureGates: { CSIMigration: false } }),
  }),
  images: fc.subarray([
    'strimzi/operator:0.45.0',
    'calico/node:v3.26.0',
    'calico/node:v3.28.0',
    'amazon-k8s-cni:v1.11.4',
    'acme/db-operator',
  ]),
  requestedApis: fc.subarray(['batch/v1beta1/cronjobs', 'flowcontrol.apiserver.k8s.io/v1beta3/flowschemas']),
  webhooks: fc.subarray([{ name: 'all', rules: [{ operations: ALL, apiGroups: ALL, apiVersions: ALL, resources: ['*/*'] }] }]),
});

/** These describe the input, or how the plan carries out the upgrade. */
const NOT_ABOUT_VERSIONS = /^(?:input|outage|plan)\/|^upgrade\/kubelet-in-place$/;
const RANK = { info: 0, warning: 1, error: 2 };

/** Lints with all rules. */
function lint(text: string, steps: object[]) {
  const plan = JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'up' }, spec: { steps } });
  const { report } = check(parsed(text, plan), catalogueRules, { changes: false, runs: 1, today });
  assert.not.ok(report.invalid, report.findings[0]?.message);
  return report.findings.filter(({ rule }) => !NOT_ABOUT_VERSIONS.test(rule));
}

propertyTests(test)(
  'upgradable reports what lint reports about the versions, with a remedy, and calls none of it ok',
  async ({ forAll }) =>
    await forAll(
      upgrades,
      { seed: 1, cases: 60, inCi: 15, minChecked: 50, shrink: false },
      ({ minor, minors, patch, lags, node, ...more }, checked) => {
        const [kubeletVersion, kubeProxyVersion] = lags.map((lag) => `v1.${minor - lag}.2${more.build}`);
        const text = clusterOf(minor, { ...more, node: { ...node, kubeletVersion, kubeProxyVersion } });
        const result = upgradable(text, `1.${minor + minors}${patch}`);
        // The order of the version skew policy.
        const steps = result.path.flatMap((to) =>
          ['control-plane', 'kubelet', 'kube-proxy'].map((component) => ({ action: 'upgrade', component, to })),
        );
        const anyway = new Set(lint(text, [{ action: 'wait', duration: '1m' }]).map(({ rule }) => rule));
        for (const { rule, severity, message } of lint(text, [{ action: 'backup' }, ...steps]).filter((one) => !anyway.has(one.rule))) {
          const subject = rule === 'upgrade/addon-unsupported' ? /^.*?\d[\d.]+/.exec(message)![0] : '';
          const isReported = result.findings.some(
            (one) => one.rule === rule && RANK[one.severity] >= RANK[severity] && one.message.startsWith(subject),
          );
          assert.ok(isReported, `${rule}: ${message}`);
          assert.not.ok(
            result.checked.some((topic) => TOPICS[topic]?.some((pattern) => matches(pattern, rule))),
            rule,
          );
          checked();
        }
        for (const { remediation, missing, message } of result.findings) assert.ok(remediation || missing?.name, message);
        for (const row of [...result.unchecked, ...result.notes]) assert.ok(result.remedies[row], row);
      },
    ),
);

test("the date of the version data includes that of the distribution's bundles", () => {
  const old = table('Bundles', { date: '2020-01-01', platform: 'k3s', releases: [] });
  assert.is(upgradable([clusterOf(33, { build: '+k3s1' }), old]).dataDate, '2020-01-01');
  assert.is.not(upgradable([clusterOf(33), old]).dataDate, '2020-01-01');
});

test.run();
