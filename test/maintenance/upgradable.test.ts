import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { FORMATS } from '../../src/report/reporters.js';
import { upgrade as upgradePlan } from '../kubernetes/versions/case.js';
import { inventoryText } from './clusters.js';
import { ask, onCluster, onFiles, shop, workload } from './shop.js';
import { long } from '../long.js';

const test = suite('upgradable');

const TODAY = ['--today', '2026-12-26'];
const flags = (given = {}) => ({ flags: given });

/** A cluster of which every fact that the rules about versions need is known. */
function cluster(version: string, { kubelet = version, node = {}, ...more } = {}) {
  const host = { kubeletVersion: kubelet, kubeProxyVersion: version, containerRuntimeVersion: 'containerd://2.1.4', ...node };
  const nodes = [
    { name: 'cp-1', roles: ['control-plane'] },
    { name: 'w', count: 6 },
  ].map((one) => ({ ...one, ...host }));
  const controlPlane = { apiserver: flags(), controllerManager: flags(), scheduler: flags() };
  return inventoryText({ kubernetesVersion: version, nodes, controlPlane, requestedApis: [], ...more });
}
const upgradable = (text: string, ...args: string[]) => onFiles({ 'cluster.json': text }, 'upgradable', ...args, 'cluster.json', ...TODAY);
const jsonOf = (text: string, ...args: string[]) => JSON.parse(upgradable(text, ...args, '-f', 'json').stdout);

test('the default target is the next minor, and a later one is reached through each minor', () => {
  assert.match(jsonOf(cluster('v1.33.2')).upgrade.path.join(), /^1\.34\.[1-9]\d*$/);
  assert.match(upgradable(cluster('v1.33.2'), '1.36.1').stdout, /^1\.33\.2 to 1\.36\.1, through 1\.34\.\d+ and 1\.35\.\d+\n/);
  assert.equal(jsonOf(cluster('v1.33.2', { controlPlane: { managed: true } }), '1.35').upgrade.path, ['1.34', '1.35']);
});

test('a flag that a minor on the way removes blocks once, and no finding is about a plan', () => {
  const text = cluster('v1.33.2', { node: { kubelet: flags({ 'pod-infra-container-image': 'pause' }) } });
  const { findings, timelines, upgrade } = jsonOf(text, '1.37');
  const errors = findings.filter(({ severity }) => severity === 'error');
  assert.equal([errors.map(({ rule }) => rule), timelines, upgrade.verdict], [['upgrade/flag-removed'], [], 'NOT READY']);
  assert.match(errors[0].message, /^kubelet 1\.35\.\d+ does not start/);
  assert.not.ok(upgrade.checked.includes('flags'));
  for (const { message, location, rule } of findings) {
    assert.not.match(`${rule} ${message}`, /\bstep\b|T\+|^plan\/|^outage\//);
    assert.is(location.file, 'cluster.json');
  }
  assert.match(upgradable(text, '1.37').stdout, /^blocks +kubelet 1\.35[^]*Fix: [^]*\nNOT READY: 1 blocker/m);
});

test('a custom rule is reported again for a later minor only if it says something else', () => {
  const rule = {
    severity: 'warning',
    confidence: 'high',
    for: { upgrade: 'upgrade' },
    when: 'upgrade.component == "cluster"',
    say: '{{"step " + upgrade.step + " leaves " + upgrade.from}} {{upgrade.to.atLeast("1.35") ? "late" : "early"}}',
    blame: { upgrade: 'upgrades' },
    why: 'A test.',
    fix: 'None.',
    sources: ['https://example.com/rule'],
  };
  const files = {
    'cluster.json': cluster('v1.32.2'),
    'premortem.yaml': 'rules: [rules]\n',
    'rules/team/minor/rule.yaml': JSON.stringify(rule),
  };
  const { findings } = JSON.parse(onFiles(files, 'upgradable', '1.36', 'cluster.json', '-f', 'json', ...TODAY).stdout);
  const messages = findings.flatMap((finding) => (finding.rule === 'team/minor' ? finding.message : []));
  assert.match(messages.join('\n'), /^the upgrade to 1\.33\.\d+ leaves \S+ early\nthe upgrade to 1\.35\.\d+ leaves \S+ late$/);
});

test('kubelets that would fall outside the skew policy block', () => {
  const { status, stdout } = upgradable(cluster('v1.33.2', { kubelet: 'v1.30.9' }));
  assert.is(status, 1);
  assert.match(stdout, /^blocks +kubelet v1\.30\.9 on 7 nodes is 4 minor versions behind/m);
  assert.match(upgradable(cluster('v1.33.2', { kubelet: 'v1.31.9' })).stdout, /^ok +version skew/m);
});

test('an add-on is judged once, for the target, and blocks unless it can only follow the control plane', () => {
  const addon = (name: string, image: string) => ({ name, namespace: 'kube-system', kind: 'Deployment', images: [image] });
  const rowsOf = (...workloads: object[]) => upgradable(cluster('v1.32.2', { workloads }), '1.35').stdout.replaceAll(/\n +/g, ' ');
  const old = rowsOf(addon('karpenter', 'karpenter/controller:1.2.1'), addon('ca', 'autoscaling/cluster-autoscaler:v1.32.0'));
  assert.equal(old.match(/^\w+ +(?:Karpenter|Cluster Autoscaler)/gm), ['blocks    Karpenter', 'warning   Cluster Autoscaler']);
  assert.match(old, /1\.25 to 1\.32, not 1\.35\.\d+; the next release known to support it is 1\.9/);
  const others = rowsOf(addon('karpenter', 'karpenter/controller:1.9.0'), addon('acme', 'acme/acme-operator:1.0.0'));
  assert.match(others, /^unknown +no support table for 1 controller: kube-system\/acme[^]*^ok .*, 1 add-on\n/m);
});

test('an add-on that is too new already does not block the upgrade that brings the cluster closer', () => {
  const workloads = [{ name: 'metrics', namespace: 'kube-system', kind: 'Deployment', images: ['metrics-server/metrics-server:v0.6.3'] }];
  assert.match(upgradable(cluster('v1.22.17', { workloads })).stdout, /^note +Metrics Server v0\.6\.3 supports/m);
});

test('a topic whose facts are missing is unknown instead of ok, and fails only with --fail-on-unknown', () => {
  const text = cluster('v1.33.2', { requestedApis: undefined });
  const { status, stdout } = upgradable(text);
  assert.match(stdout, /^unknown +the input lacks [^]*\nNO KNOWN BLOCKER/m);
  assert.match(upgradable(text, '--verbose').stdout, /^unknown +missing data: requestedApis/m);
  assert.not.match(stdout, 'removed APIs');
  assert.equal([status, upgradable(text, '--fail-on-unknown').status], [0, 1]);
});

test('an ignore accepts the new node image and no other unknown, and lint does not call it unused', () => {
  const config = { 'premortem.yaml': 'ignores: [{ rule: input/node-image, reason: tried in staging }]' };
  const node = { kubelet: flags(), kubeProxy: flags(), kubeProxyMode: 'iptables', osImage: 'Ubuntu 24.04', cgroupVersion: 'v2' };
  const controlPlane = { managed: true, apiserver: flags(), controllerManager: flags(), scheduler: flags() };
  const managed = (more = {}) => ({ 'cluster.json': cluster('v1.33.12', { node, controlPlane, workloads: [], webhooks: [], ...more }) });
  const run = (files) => {
    const { status, stdout } = onFiles(files, 'upgradable', '1.33.13', 'cluster.json', '--fail-on-unknown', '-f', 'json', ...TODAY);
    const { upgrade, findings, suppressed } = JSON.parse(stdout);
    assert.not.ok(upgrade.checked.includes('container runtimes'));
    return [status, upgrade.unchecked.length, suppressed.length, findings.map(({ message }) => message)];
  };
  assert.equal(run(managed()), [1, 1, 0, []]);
  assert.equal(run({ ...managed(), ...config }), [0, 0, 1, []]);
  assert.equal(run({ ...managed({ node: { ...node, kubeProxyVersion: undefined } }), ...config }).slice(0, 3), [1, 1, 1]);
  const linted = onFiles({ ...managed(), ...config, 'plan.yaml': upgradePlan('v1.33.13') }, 'lint', '-f', 'json', ...TODAY);
  assert.not.ok(JSON.parse(linted.stdout).findings.some(({ rule }) => rule === 'suppression/unused'));
});

test('rows of every kind are followed by a remedy', () => {
  const workloads = [{ name: 'acme', namespace: 'db', kind: 'Deployment', images: ['acme/db-operator:1.0.0'] }];
  const rows = upgradable(cluster('v1.31.2', { controlPlane: { managed: true }, workloads })).stdout.match(
    /^(?:unknown|note) .*(?:\n .*)*/gm,
  )!;
  assert.equal([rows.length, rows.filter((row) => !row.includes('Fix: '))], [10, []]);
});

long(test)('a target beyond the version data, and data that is too old, are never clean', () => {
  const beyond = upgradable(cluster('v1.37.1'), '1.60');
  assert.equal([beyond.status, /^ok/m.test(beyond.stdout)], [1, false]);
  assert.match(beyond.stdout, 'UNKNOWN, THE TARGET IS NEWER THAN THE VERSION DATA');
  const stale = onCluster(cluster('v1.33.2'), 'upgradable', '--today', '2040-01-01');
  assert.equal([stale.status, stale.stdout.includes('UNKNOWN, THE VERSION DATA IS OUT OF DATE')], [1, true]);
});

test('a minor of which only pre-releases are covered is unknown, and no topic is ok', () => {
  const release = { minor: '1.60', patch: 0, patchReleased: '2026-12-01', notesUpTo: 'alpha.1' };
  const spec = { date: '2026-12-01', sources: ['https://example.com/'], program: 'kubernetes', releases: [release] };
  const table = JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'Releases', metadata: { name: 'next' }, spec });
  const { status, stdout, stderr } = onFiles({ 'cluster.json': cluster('v1.59.1'), 'releases.json': table }, 'upgradable', ...TODAY);
  assert.equal([/^unknown +the changes after 1\.60/m.test(stdout), /^ok/m.test(stdout)], [true, false], stdout + stderr);
  assert.equal([status, stdout.includes('UNKNOWN, THE VERSION DATA OF THE TARGET IS INCOMPLETE')], [1, true]);
});

test('only a plan has a ticket', () => {
  const { status, stderr } = upgradable(cluster('v1.33.2'), '-f', 'ticket');
  assert.equal([status, stderr.includes('--format cannot be "ticket"')], [2, true]);
});

test('every other format of lint has the verdict or the finding, and none mentions a plan', () => {
  for (const format of FORMATS.filter((name) => name !== 'ticket')) {
    const { status, stdout } = upgradable(cluster('v1.33.2', { kubelet: 'v1.30.9' }), '-f', format);
    assert.equal(
      [format, status, stdout.includes('minor versions behind'), /NO VERDICT|plan steps/.test(stdout)],
      [format, 1, true, false],
    );
  }
});

test('the configuration accepts a blocker', () => {
  const files = {
    'cluster.json': cluster('v1.33.2', { kubelet: 'v1.30.9' }),
    'premortem.yaml': 'disable: [kubelet/too-old-for-apiserver]\n',
  };
  const { status, stdout } = onFiles(files, 'upgradable', ...TODAY);
  assert.equal([status, /1 accepted/.test(stdout), stdout.includes('version skew')], [0, true, false], stdout);
});

test('a downgrade, a word that is no version, and a cluster without a version are usage errors', () => {
  for (const [text, version, problem] of [
    [cluster('v1.33.2'), '1.32', 'is older than'],
    [cluster('v1.33.2'), '1.x', 'is not a version'],
    [cluster('v1.33.2'), '2.0', 'is not a version'],
    [inventoryText({ nodes: [{ name: 'a' }] }), '1.34', 'has no version of the API server'],
  ]) {
    const { status, stderr } = upgradable(text, version);
    assert.equal([status, stderr.includes(problem)], [2, true], stderr);
  }
});

const SERVERS = ['cp-1', 'cp-2', 'cp-3'].map((name) => ({ name, roles: ['control-plane'] }));
function upgrading(build = '', kubelets: Record<string, string> = {}) {
  const { spec } = JSON.parse(shop(4, [workload('web', [1, 2])], { nodes: SERVERS }));
  const nodes = spec.nodes.map((node) => ({ ...node, kubeletVersion: kubelets[node.name] ?? `v1.34.3${build}` }));
  return inventoryText({ ...spec, kubernetesVersion: `v1.34.3${build}`, nodes });
}

long(test)('waves --to upgrades the control plane first, and skips the kubelets that have the version', () => {
  const text = upgrading('', { 'w-3': 'v1.34.9' });
  const { controlPlaneUpgrade, waves, windows } = ask(text, 'waves', '--to', '1.34.9');
  assert.equal(controlPlaneUpgrade.nodes, ['cp-1', 'cp-2', 'cp-3']);
  assert.equal(waves.flatMap(({ nodes }) => nodes).sort(), ['cp-1', 'cp-2', 'cp-3', 'w-1', 'w-2', 'w-4']);
  assert.ok(windows[0].passes);
  assert.match(onCluster(text, 'waves', '--to', '1.36').stderr, /cannot skip a minor version\nbegin with --to 1\.35\.\d+/);
});

test('waves --to for workers alone asks to upgrade the control plane first, unless it has that minor', () => {
  const { status, stderr } = onCluster(upgrading(), 'waves', 'w-1', '--to', '1.35');
  assert.equal([status, /newer than the control plane[^]*upgrade the control plane first/.test(stderr)], [2, true], stderr);
  assert.equal(ask(upgrading(), 'waves', 'w-1', '--to', '1.34.9').waves[0].nodes, ['w-1']);
});

long(test)('each window of an upgrade passes lint, and nodes that are drained in turn count as drained', () => {
  const { windows, waves } = ask(upgrading(), 'waves', '--to', '1.35', '--window', '20m', '--max-wave', '4');
  assert.ok(windows.length > 1 && waves.some(({ drainedInTurnFor }) => drainedInTurnFor.length > 0));
  const rules = windows.flatMap(({ findings }) => findings.map(({ rule }) => rule));
  assert.equal([windows.every(({ passes }) => passes), rules.includes('upgrade/kubelet-in-place')], [true, false]);
});

test('where the kubelet is a part of the server, waves --to drains and upgrades each server once, first', () => {
  const { stdout } = onCluster(upgrading('+k3s1'), 'waves', '--to', 'v1.35.2+k3s1', '--emit', 'plan');
  assert.match(stdout, /backup[^]*nodes: \[cp-1, cp-2, cp-3\], batch: 1 [^]*drain-servers[^]*kubernetes, to: "?1\.35\.2\+k3s1[^]*w-1/);
  assert.is(stdout.match(/cp-1/g)!.length, 1);
  assert.is(onCluster(upgrading('+k3s1'), 'waves', 'w-1', '--to', 'v1.35.2+k3s1', '--control-plane', 'first').status, 2);
});

test.run();
