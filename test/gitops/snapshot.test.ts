import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { put, repository as commitAll } from '../cli/git.js';
import { folderWith, premortem } from '../cli/premortem.js';
import {
  texts,
  BLOCKS,
  budget,
  CONTROL_PLANE,
  deployment,
  diffOf,
  drill,
  IDLE_DRILL,
  node,
  object,
  snapshot,
  snapshotWithDnsOn,
} from './pull-request.js';
import { long } from '../long.js';

const UNDATED = /^The verdict rests on the snapshot of \w+ \(age unknown\)\.\n?/;

const test = suite('gitops: manifests over a snapshot');
const cluster = { 'cluster.json': snapshot(), 'premortem.yaml': 'drills: [patch-in-batches]' };
const manifests = { 'apps/web.yaml': deployment(2), 'apps/pdb.yaml': budget({ minAvailable: 1 }) };

/** For tests of shop/web alone. With exact durations, and no DNS pod to move, a side takes a dozen runs instead of 270. */
const quickSnapshot = (...more: object[]) => snapshotWithDnsOn(['cp-1', 'cp-1'], ...more);
const quickCluster = {
  'cluster.json': quickSnapshot(),
  ...drill({
    each: { role: 'worker', batch: 1 },
    steps: [
      { action: 'drain', flags: { ignoreDaemonsets: true } },
      { action: 'reboot', mode: 'graceful', duration: '5m', gate: 'node-ready' },
      { action: 'uncordon', duration: '1s' },
    ],
  }),
};
const repository = { ...quickCluster, ...manifests };
const UNSCHEDULABLE = 'manifest/pods-unschedulable';
const hpa = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
  scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
  minReplicas: 2,
  maxReplicas: 5,
});

long(test)('a budget with maxUnavailable 0 fails at its line, whatever its file is called', () => {
  for (const file of ['budget.yaml', 'pdb.yaml', 'apps/web-pdb.yaml']) {
    const result = diffOf({ ...quickCluster, [file]: budget({ minAvailable: 1 }) }, { [file]: budget({ maxUnavailable: 0 }) });
    assert.is(result.status, 1);
    assert.is(result.lineOf('outage/drain-blocked'), `${file}: maxUnavailable: 0`);
  }
});

long(test)("scaling down to a budget's minAvailable fails at the replicas line, also without configuration", () => {
  const result = diffOf({ 'cluster.json': snapshot(), ...manifests }, { 'apps/web.yaml': deployment(1) });
  assert.is(result.lineOf('outage/drain-blocked'), 'apps/web.yaml: replicas: 1');
  assert.is(result.lineOf(BLOCKS), 'apps/web.yaml: replicas: 1');
});

long(test)('an HPA controls the replica count, and without one an omitted count defaults to 1', () => {
  assert.equal(diffOf(repository, { 'apps/web.yaml': [deployment(undefined), hpa] }).rules, []);
  assert.equal(diffOf({ ...repository, 'cluster.json': quickSnapshot(hpa) }, { 'apps/web.yaml': deployment(1) }).rules, []);
  assert.ok(diffOf(repository, { 'apps/web.yaml': deployment(undefined) }).rules.includes(BLOCKS));
});

long(test)('a renamed budget replaces the old one in the snapshot instead of overlapping with it', () => {
  const renamed = budget({ minAvailable: 1 }, 'other', 'web');
  assert.equal(diffOf(repository, { 'apps/pdb.yaml': renamed }).rules, []);
  assert.match(diffOf(repository, { 'apps/other.yaml': renamed }).lineOf(BLOCKS), /^apps\/other\.yaml/);
});

long(test)('moving a workload to a tainted pool is reported unless it has the toleration', () => {
  const pool = { ...repository, 'cluster.json': quickSnapshot(node('infra-1', 'infra'), node('infra-2', 'infra')) };
  const nodeSelector = { infra: '' };
  assert.equal(
    diffOf(pool, { 'apps/web.yaml': deployment(2, { nodeSelector, tolerations: [{ key: 'infra', operator: 'Exists' }] }) }).rules,
    [],
  );
  assert.is(diffOf(pool, { 'apps/web.yaml': deployment(2, { nodeSelector }) }).lineOf(UNSCHEDULABLE), "apps/web.yaml: infra: ''");
});

long(test)('reports requests and anti-affinity that leave pods Pending in a rollout or drain', () => {
  const requesting = (cpu: number) => ({
    'apps/web.yaml': deployment(2, { containers: [{ name: 'web', image: 'example.com/web:1', resources: { requests: { cpu } } }] }),
  });
  assert.equal(diffOf(repository, requesting(1)).rules, []);
  assert.is(diffOf(repository, requesting(3)).lineOf('outage/pods-pending'), 'apps/web.yaml: cpu: 3');
  assert.is(diffOf(repository, requesting(5)).lineOf(UNSCHEDULABLE), 'apps/web.yaml: cpu: 5');
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } };
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  const { findings } = diffOf(repository, { 'apps/web.yaml': deployment(3, { affinity }) });
  assert.match(findings.find(({ rule }) => rule === UNSCHEDULABLE)!.message, /^1 of 3 pods .* anti-affinity/);
});

long(test)('without a budget, the replicas of a new workload meet on one of two workers, and are then evicted together', () => {
  const { status, rules } = diffOf(repository, { 'apps/api.yaml': deployment(2, {}, 'api') });
  assert.equal([status, rules], [1, ['workload/no-ready-pod', 'workload/replicas-on-one-node']]);
});

long(test)('harmless manifest changes cause no finding', () => {
  for (const change of [
    { 'apps/web.yaml': deployment(4) },
    { 'apps/web.yaml': deployment(2, { containers: [{ name: 'web', image: 'example.com/web:2' }] }) },
    { 'apps/web.yaml': undefined, 'a.yaml': deployment(2) },
    {
      'apps/web.yaml': undefined,
      'apps/pdb.yaml': undefined,
      'apps/api.yaml': [deployment(2, {}, 'api'), budget({ minAvailable: 1 }, 'api')],
    },
    { 'apps/api.yaml': [deployment(2, {}, 'api'), budget({ maxUnavailable: 1 }, 'api')] },
    { 'apps/dns.yaml': deployment(3, {}, 'coredns', 'kube-system') },
    { 'apps/agent.yaml': { ...deployment(undefined, {}, 'agent'), kind: 'DaemonSet' } },
  ]) {
    const { status, findings, remarks } = diffOf({ ...('apps/dns.yaml' in change ? cluster : quickCluster), ...manifests }, change);
    const unjudged = 'apps/dns.yaml' in change ? 'Not judged: apps/dns.yaml (Deployment: what it does to the cluster).' : '';
    assert.equal([status, findings, remarks.replace(UNDATED, '')], [0, [], unjudged], JSON.stringify(change));
  }
});

test('Helm values that pin CoreDNS to the control plane cause a DNS outage, with a dump or an inventory', () => {
  const release = (values: object) =>
    object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'coredns', { chart: { spec: { chart: 'coredns' } }, values }, 'kube-system');
  const pinned = { replicaCount: 1, nodeSelector: { [CONTROL_PLANE]: '' }, tolerations: [{ operator: 'Exists' }] };
  const nodes = [
    { name: 'cp-1', roles: ['control-plane'] },
    { name: 'w', count: 2 },
  ];
  const spec = {
    kubernetesVersion: 'v1.30.4',
    nodes,
    dns: {
      pods: [
        { name: 'a', node: 'w-1' },
        { name: 'b', node: 'w-2' },
      ],
    },
  };
  for (const facts of [snapshot(), { apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'prod' }, spec }]) {
    const base = {
      'cluster.yaml': facts,
      'premortem.yaml': 'drills: [control-plane-reboots]',
      'apps/hr.yaml': release({ replicaCount: 2 }),
    };
    const result = diffOf(base, { 'apps/hr.yaml': release(pinned) });
    assert.is(result.status, 1);
    assert.match(result.lineOf('outage/dns-resolution'), /^apps\/hr\.yaml/);
    if (typeof facts === 'string') assert.is(result.remarks.replace(UNDATED, ''), '');
    else assert.match(result.remarks, /^Only the manifests and the inventory of prod were checked: [^\n]*$/);
  }
});

test('an ignore comment at the reported line suppresses the finding', () => {
  const text = JSON.stringify(deployment(1), null, 1).replace(
    '"replicas": 1,',
    '$& # premortem-ignore: manifest/*, outage/* -- retired next week',
  );
  const { status, json } = diffOf(repository, { 'apps/web.yaml': text }, ['--fail-on', 'error']);
  assert.is(status, 0);
  assert.ok(json.summary.accepted >= 2);
});

long(test)('manifests are matched to a snapshot by their directory name or by the configuration', () => {
  const clustersOf = (result: ReturnType<typeof diffOf>) =>
    result.json.differences.filter((one) => one.plan && one.new.length > 0).map((one) => one.cluster);
  const base = {
    ...cluster,
    'cluster.json': undefined,
    'live/east/cluster.json': quickSnapshot(),
    'live/west/cluster.json': quickSnapshot(),
  };
  assert.equal(clustersOf(diffOf(base, { 'apps/west/pdb.yaml': budget({ maxUnavailable: 0 }) })), ['west']);
  const config = { drills: ['patch-in-batches'], gitops: { clusters: [{ name: 'a', paths: 'apps', inventory: 'live/east' }] } };
  assert.equal(clustersOf(diffOf({ ...base, 'premortem.yaml': config }, { 'apps/pdb.yaml': budget({ maxUnavailable: 0 }) })), ['east']);
});

long(test)('an uncommitted snapshot is used for both sides of the diff', () => {
  const { folder, remove } = folderWith(texts({ 'a/pdb.yaml': budget({ minAvailable: 1 }) }));
  commitAll(folder);
  put(
    folder,
    texts({ 'a/pdb.yaml': budget({ maxUnavailable: 0 }), '.old/pdb.yaml': budget({ minAvailable: 1 }), 'live.json': quickSnapshot() }),
  );
  for (const args of [['HEAD'], ['.old', 'a', '--inventory', 'live.json']]) {
    const { stdout } = premortem(['diff', ...args], { cwd: folder });
    assert.equal(stdout.match(/(?<=^ +(?:new .*:|-) error .*\[).*(?=\]$)/gm), [BLOCKS, 'outage/drain-blocked'], stdout);
  }
  remove();
});

test('lint prefers a budget from a manifest to the dumped one, whatever the file order', () => {
  const { folder, remove } = folderWith(texts({ ...cluster, 'budget.yaml': budget({ maxUnavailable: 0 }) }));
  for (const args of [[], ['--gitops']])
    assert.match(premortem(['lint', '-f', 'concise', ...args], { cwd: folder }).stdout, /error .*outage\/drain-blocked/);
  remove();
});

test('scaling CoreDNS to zero or deleting it fails the check', () => {
  const dns = (replicas: number) => deployment(replicas, {}, 'coredns', 'kube-system');
  for (const manifest of [dns(0), undefined]) {
    const { status, rules } = diffOf({ ...cluster, ...IDLE_DRILL, 'dns.yaml': dns(2) }, { 'dns.yaml': manifest });
    assert.equal([status, rules.includes('manifest/dns-stopped')], [1, true]);
  }
});

test('a new CoreDNS image or replica is not assumed to be scheduled on the control plane', () => {
  const topologySpreadConstraints = [
    { topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway', labelSelector: { matchLabels: { app: 'coredns' } } },
  ];
  const dns = (replicas: number, image: string) =>
    deployment(
      replicas,
      { topologySpreadConstraints, tolerations: [{ operator: 'Exists' }], containers: [{ image }] },
      'coredns',
      'kube-system',
    );
  const base = { ...cluster, 'premortem.yaml': 'drills: [control-plane-reboots]', 'dns.yaml': dns(2, 'a') };
  assert.equal(diffOf(base, { 'dns.yaml': dns(3, 'b') }).rules, []);
});

test('a single snapshot is matched to the most similar environment, and the verdict says so', () => {
  const run = (dev: number, prod: number, changed: string) => {
    const files = { ...quickCluster, 'envs/dev/web.yaml': deployment(dev), 'envs/prod/web.yaml': deployment(prod) };
    return diffOf(files, { [`envs/${changed}/web.yaml`]: deployment(2, { nodeSelector: { pool: 'absent' } }) });
  };
  const tie = run(2, 2, 'prod');
  assert.ok(tie.rules.includes('manifest/pods-unschedulable'));
  assert.match(tie.remarks, 'is assumed to be of prod');
  assert.equal([run(2, 5, 'dev').status, run(2, 5, 'prod').status], [1, 0]);
});

test('the endpoints of a Service without a known selector follow the pods of a rollout', () => {
  const service = object('v1', 'Service', 'web', { ports: [{ port: 80 }] });
  const pods = JSON.parse(quickSnapshot()).items.filter(({ kind, metadata }) => kind === 'Pod' && metadata.namespace === 'shop');
  const addresses = pods.map(({ metadata, spec }, index) => ({
    ip: `10.244.0.${index + 1}`,
    nodeName: spec.nodeName,
    targetRef: { kind: 'Pod', name: metadata.name },
  }));
  const endpoints = { ...object('v1', 'Endpoints', 'web'), subsets: [{ addresses, ports: [{ port: 80 }] }] };
  const reboot = drill({ action: 'reboot', node: 'w-1', mode: 'graceful', duration: '5m' });
  const base = { ...reboot, 'cluster.json': quickSnapshot(service, endpoints), 'apps/web.yaml': deployment(2) };
  const isUnreachableOn = (host: string) => {
    const { rules } = diffOf(base, { 'apps/web.yaml': deployment(2, { nodeSelector: { 'kubernetes.io/hostname': host } }) });
    return rules.includes('outage/service-unreachable');
  };
  assert.equal(['w-1', 'w-2'].map(isUnreachableOn), [true, false]);
});

test.run();
