/** User impact decides the order, the severity and the wording of outages. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { pickFields } from '../../src/kubernetes/kept-fields.js';
import { POD_SPEC } from '../../src/input/read/kubectl/allow-lists/pod-spec.js';
import { electsLeader, leaderElectionOf } from '../../src/kubernetes/leader-election.js';
import { parseInput } from '../../src/input/read/parse.js';
import { causeChain } from '../../src/report/findings/cause-chain.js';
import { entriesOf } from '../../src/report/findings/category.js';
import { groupsOf } from '../../src/report/findings/grouping.js';
import { fingerprints } from '../../src/engine/judge/findings/fingerprint.js';
import { catalogueRules } from '../engine/judge/rules.js';
import { madeBy, nodes, pod } from '../engine/simulate/dumps.js';
import { long } from '../long.js';

const test = suite('ranking by user impact');

const rules = catalogueRules.filter(({ id }) => id.startsWith('outage/'));
const FLAGS = { ignoreDaemonsets: true, deleteEmptydirData: true };
const DRAIN = [{ action: 'drain', node: 'w-1', flags: FLAGS }];
const METRICS = { ports: [{ name: 'http-metrics', port: 9402 }] };
const ELECTED = { args: ['--leader-elect'] };
const metadata = (name: string) => ({ name, namespace: 'db' });

let addresses = 0;
/** A workload with a pod on each host, and its Service. */
function app(name: string, service: object = {}, container: object = {}, hosts = ['w-1'], more: object = {}, kind = 'Deployment') {
  const spec = { containers: [{ name: 'main', image: 'example.com/app:1', ...container }], ...more };
  const labels = { app: name };
  const pods = hosts.map((host, i) => {
    const own = pod(`${name}-${i}`, host, { ...labels, 'statefulset.kubernetes.io/pod-name': `${name}-${i}` }, madeBy(kind, name), spec);
    return { ...own, status: { ...(own['status'] as object), podIP: `10.244.0.${++addresses}` } };
  });
  return [
    { apiVersion: 'apps/v1', kind, metadata: metadata(name), spec: { replicas: hosts.length, template: { metadata: { labels }, spec } } },
    ...pods,
    { apiVersion: 'v1', kind: 'Service', metadata: metadata(name), spec: { selector: labels, ports: [{ port: 8443 }], ...service } },
  ];
}

const document = (kind: string, spec: object) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'a' }, spec });

function reportOf(cluster: object, steps: object[]) {
  const files = Object.entries({ 'cluster.json': cluster, 'plan.json': document('ChangePlan', { inventory: 'cluster.json', steps }) });
  const parsed = files.map(([file, value]) => parseInput({ file, text: JSON.stringify(value) }));
  const { report } = check(parsed, rules, { changes: false });
  assert.not.ok(report.invalid, report.findings[0]?.message);
  return report;
}

function lint(objects: object[][], steps: object[] = DRAIN) {
  const report = reportOf({ apiVersion: 'v1', kind: 'List', items: [...nodes(['w-1', 'w-2', 'w-3']), ...objects.flat()] }, steps);
  const entries = entriesOf(groupsOf(report)[0]!).filter(({ outage }) => outage);
  return { entries, findings: entries.map(({ finding }) => finding), timeline: report.timelines[0]! };
}

const severitiesOf = (...args: Parameters<typeof lint>) => lint(...args).findings.map(({ severity }) => severity);

const webhook = (name: string, failurePolicy: string) => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name },
  webhooks: [{ name: 'a.example.com', failurePolicy, rules: [], clientConfig: { service: metadata(name) } }],
});
const apiService = (name: string) => ({
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: 'v1.example.com' },
  spec: { service: metadata(name) },
});
const ingress = (name: string) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'Ingress',
  metadata: metadata('site'),
  spec: { defaultBackend: { service: { name } } },
});

test('a short gap of a metrics port or a leader-elected controller is a note', () => {
  assert.match(lint([app('a', METRICS)]).findings[0]!.message, /it serves only metrics$/);
  assert.equal(severitiesOf([app('a', METRICS)]), ['info']);
  assert.equal(severitiesOf([app('a', {}, ELECTED)]), ['info']);
});

test('the outage of a Service that may have users is never only a note', () => {
  const client = app('client', {}, { env: [{ name: 'URL', value: 'http://a.db.svc:8443' }] }, ['w-2']);
  const cases = {
    'no evidence': [app('a')],
    'another port': [app('a', { ports: [...METRICS.ports, { name: 'http', port: 8080 }] })],
    'a load balancer': [app('a', { ...METRICS, type: 'LoadBalancer' })],
    'a webhook': [app('a', {}, ELECTED), [webhook('a', 'Fail')]],
    'an optional webhook': [app('a', {}, ELECTED), [webhook('a', 'Ignore')]],
    'an aggregated API': [app('a', METRICS), [apiService('a')]],
    'the port of an unlisted API extension': [app('a', { ports: [{ name: 'https-metrics', port: 443 }] }, ELECTED)],
    'a route': [app('a', {}, ELECTED), [ingress('a')]],
    'a client': [app('a', {}, ELECTED), client],
  };
  for (const [name, objects] of Object.entries(cases)) assert.equal(severitiesOf(objects), ['warning'], name);
});

test('a long gap of a metrics port is a warning, and an endless one an error', () => {
  const pinned = app('a', METRICS, {}, ['w-1'], { nodeSelector: { 'kubernetes.io/hostname': 'w-1' } });
  const severity = (steps: object[]) => lint([pinned], steps).findings.find(({ rule }) => rule === 'outage/service-unreachable')!.severity;
  assert.is(
    severity([
      { ...DRAIN[0], wait: '20m' },
      { action: 'uncordon', node: 'w-1' },
    ]),
    'warning',
  );
  assert.is(severity(DRAIN), 'error');
});

test('the outage of a per-pod Service is only a note if it has publishNotReadyAddresses', () => {
  const selector = { 'statefulset.kubernetes.io/pod-name': 'a-0' };
  const peers = (publishNotReadyAddresses: boolean) =>
    app('a', { selector, publishNotReadyAddresses }, {}, ['w-1', 'w-2', 'w-3'], {}, 'StatefulSet');
  assert.equal([severitiesOf([peers(true)]), severitiesOf([peers(false)])], [['info'], ['warning']]);
});

test('only flags that turn leader election on count', () => {
  const flags = ['--leader-elect', '--enable-leader-election=true', '--leader-election-namespace=x', '--leader-elect=false', '--leader'];
  assert.equal(
    flags.map((flag) => electsLeader({ leaderElection: leaderElectionOf([{ args: [flag] }]) })),
    [true, true, true, false, false],
  );
  assert.is(leaderElectionOf([{ command: ['m', '--leader-election-id=x'], args: ['--leader-elect=false'] }]), 'off');
});

test('a snapshot keeps that a container elects a leader, and none of its arguments', () => {
  const containers = [{ image: 'example.com/operator:1', args: ['--leader-election-id=private', '--token=private'] }];
  assert.equal(pickFields({ containers }, POD_SPEC), { containers: [{ image: 'example.com/operator:1', args: ['--leader-election-id'] }] });
});

test('a headline lists externally reachable Services first, then those with dependents, and keeps its fingerprint', () => {
  const client = app('client', {}, { env: [{ name: 'URL', value: 'http://e.db.svc:8443' }] }, ['w-2']);
  const ranked = lint([app('a', METRICS), app('b', METRICS), app('c'), app('d'), app('e'), app('f'), client, [ingress('f')]]);
  const [outage, note] = ranked.findings;
  assert.match(outage!.message, '4 Services (the worst: db/f, db/e, db/c)');
  assert.match(causeChain(ranked.entries[0]!.outage!, ranked.timeline)[0]!.text, /^f-0 is terminated/);
  assert.equal([note!.severity, /db\/a and db\/b/.test(note!.message)], ['info', true]);
  const unranked = lint('abcdef'.split('').map((name) => app(name))).findings;
  assert.equal(fingerprints([outage!]), fingerprints(unranked));
});

const withData = (name: string, image: string, hosts: string[]) =>
  app(
    name,
    {},
    { image, volumeMounts: [{ name: 'db', mountPath: '/data' }] },
    hosts,
    { volumes: [{ name: 'db', emptyDir: {} }] },
    'StatefulSet',
  );

test('irreversible loss comes before other outages of its severity', () => {
  assert.equal(
    lint([withData('a', 'example.com/app:1', ['w-1'])]).findings.map(({ rule }) => rule),
    ['outage/irreversible-loss', 'outage/service-unreachable'],
  );
});

const ONE_BY_ONE = [
  { each: { nodes: ['w-1', 'w-2', 'w-3'], batch: 1 }, steps: [{ action: 'drain', flags: FLAGS, wait: '5m' }, { action: 'uncordon' }] },
];

test('replicas that copy their data lose nothing while one of them runs', () => {
  const losses = (image: string, hosts: string[]) =>
    lint([withData('a', image, hosts)], ONE_BY_ONE).findings.filter(({ rule }) => rule === 'outage/irreversible-loss').length;
  assert.is(losses('quay.io/prometheus/alertmanager:v0.28.0', ['w-1', 'w-2']), 0);
  assert.is(losses('quay.io/prometheus/alertmanager:v0.28.0', ['w-1', 'w-1']), 1);
  assert.is(losses('quay.io/prometheus/prometheus:v3.0.0', ['w-1', 'w-2']), 1);
});

test('the headline of an error starts with the outage that makes it an error', () => {
  const { entries, findings, timeline } = lint([app('wiki'), app('checkout', {}, {}, ['w-3', 'w-3'])], ONE_BY_ONE);
  assert.is(findings[0]!.severity, 'error');
  assert.match(findings[0]!.message, /^all connections to db\/checkout fail .*; also unreachable for up to \d+s: db\/wiki$/);
  assert.match(causeChain(entries[0]!.outage!, timeline)[0]!.text, /^checkout-0 is terminated.*; likewise checkout-1$/);
});

long(test)('an outage is conditional while it rests on an assumed fact', () => {
  const message = (etcd: object) => {
    const masters = ['cp-1', 'cp-2', 'cp-3'].map((name) => ({ name, roles: ['control-plane'] }));
    const cluster = document('ClusterInventory', { kubernetesVersion: 'v1.30.6', nodes: masters, ...etcd });
    const { findings } = reportOf(cluster, [{ action: 'reboot', nodes: ['cp-1', 'cp-2'], batch: 2 }]);
    return findings.find(({ rule }) => rule === 'outage/etcd-no-quorum')!.message;
  };
  assert.match(message({}), /^if etcd runs .* \(assumed\), etcd loses quorum/);
  assert.match(message({ etcd: { topology: 'stacked' } }), /^etcd loses quorum/);
});

test.run();
