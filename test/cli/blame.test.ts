/** Harm is blamed on the right thing, once, and in the same way in every view. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { madeBy, nodes, pod, serviceOf } from '../engine/simulate/dumps.js';
import { folderWith, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('what a report blames');
const DRAIN = ['--run', 'kubectl drain n1 --ignore-daemonsets --delete-emptydir-data'];

function run(items, args, files = {}, metadata = {}) {
  const dump = JSON.stringify({ apiVersion: 'v1', kind: 'List', metadata, items }, null, 1);
  const { folder, remove } = folderWith({ 'dumps/v1/cluster.json': dump, ...files });
  try {
    return premortem([...args, 'dumps/v1/cluster.json'], { cwd: folder });
  } finally {
    remove();
  }
}
const json = (items, args, ...more) => JSON.parse(run(items, ['lint', '-f', 'json', ...args], ...more).stdout);
const ofRule = ({ findings }, rule) => findings.filter((finding) => finding.rule.startsWith(rule));
const script = (text) => ({ 'plan.sh': `#!/bin/bash\nset -e\n${text}\n` });

let address = 0;
function app(name, hosts, { ready = true, namespace = 'db', spec = {}, kind = 'ReplicaSet' } = {}) {
  const pods = hosts.map((host, index) => {
    const made = pod(`${name}-${index}`, host, { app: name }, madeBy(kind, name), spec);
    const status = { phase: 'Running', podIP: `10.244.1.${++address}`, conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] };
    return { ...made, metadata: { ...made.metadata, namespace }, status };
  });
  return ready && namespace === 'db' ? [...pods, ...serviceOf(name, { app: name }, pods)] : pods;
}
const dns = (hosts, ready = true) => app('coredns', hosts, { ready, namespace: 'kube-system' });
const HEALTHY = [...nodes(['n1', 'n2', 'n3']), ...dns(['n2', 'n3'])];

test('DNS that is down before the plan is an error of the cluster, even if the plan evicts its pods', () => {
  const items = [...nodes(['n1', 'n2', 'n3']), ...dns(['n1', 'n2'], false), ...app('web', ['n2'], { ready: false })];
  const report = json(items, DRAIN);
  assert.equal(ofRule(report, 'outage/'), []);
  assert.equal(
    ofRule(report, 'cluster/').map(({ severity, message }) => `${severity}: ${message}`),
    ['error: DNS lookups fail because kube-system/coredns has no Ready pod', 'info: db/web has no Ready pod'],
  );
  const { stdout, status } = run(items, ['lint', ...DRAIN]);
  assert.is(status, 1);
  assert.match(
    stdout,
    /\nAlready broken .*\nerror\[.*\n.*\n.*\n {2}- db\/web has no Ready pod\n[^]*DO NOT START: the cluster is already broken: [^]*1 error/,
  );
  assert.not.match(stdout, 'Predicted impact');
  for (const view of [['lint', '--verbose'], ['lint', '-f', 'markdown'], ['lint', '-f', 'html'], ['simulate']])
    assert.match(run(items, [...view, 'plan.sh'], script(DRAIN[1])).stdout, /Already broken[^]*has no Ready pod/, view.join(' '));
});

test('a broken workload does not fail a harmless plan', () => {
  const { stdout, status } = run([...HEALTHY, ...app('web', ['n2'], { ready: false })], ['lint', ...DRAIN]);
  assert.is(status, 0);
  assert.match(stdout, /Already broken .*\n {2}- db\/web has no Ready pod/);
});

long(test)('a complete dump has no invented Service or pod', () => {
  const overQuota = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'none', namespace: 'db' },
    spec: { replicas: 1 },
    status: { observedGeneration: 1 },
  };
  const items = [...nodes(['n1']), ...dns(['n1']), ...app('web', ['n1']), overQuota];
  const { stdout } = run(items, ['lint', '--verbose', '--drill', 'patch-in-batches']);
  assert.match(stdout, 'connections to db/web fail');
  assert.not.match(stdout, /whatever runs|pod 1 of/);
});

const webhooks = (count) => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'policy' },
  webhooks: Array.from({ length: count }, (_, index) => ({
    name: `check-${index}.example.com`,
    failurePolicy: 'Fail',
    clientConfig: { service: { namespace: 'db', name: 'policy' } },
    rules: [{ apiGroups: ['example.com'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['things'] }],
  })),
});

test('33 webhooks on one node are one warning, and each keeps its fingerprint', () => {
  const cluster = [...HEALTHY, ...app('policy', ['n1'])];
  const [one, many] = [1, 33].map((count) => json([...cluster, webhooks(count)], DRAIN));
  assert.is(many.summary.warning, one.summary.warning);
  const fingerprints = ofRule(many, 'webhook/').map(({ fingerprint }) => fingerprint);
  assert.is(new Set(fingerprints).size, 33);
  assert.ok(fingerprints.includes(ofRule(one, 'webhook/')[0].fingerprint));
  for (const format of ['pretty', 'concise', 'markdown', 'github', 'junit']) {
    const { stdout } = run([...cluster, webhooks(33)], ['lint', '-f', format, ...DRAIN]);
    assert.match(stdout.replace(/\s+/g, ' '), 'and 32 more with the same cause', format);
    assert.not.match(stdout, /\+\d+ similar/, format);
  }
});

long(test)('an outage has one count, and names the same victim first in the heading, the list and the chart', () => {
  const pairs = ['a', 'b', 'c', 'd'].flatMap((name) => app(name, ['n1', 'n2']));
  const items = [...HEALTHY, ...pairs, ...app('only', ['n1'])];
  const text = run(items, ['lint', '--verbose', 'plan.sh'], script('for n in n1 n2; do ssh $n sudo reboot; sleep 600; done')).stdout;
  assert.match(/\[outage\/service-unreachable\]: (.*)/.exec(text)![1], /^all connections to db\/only /);
  assert.match(text, /a Service is unreachable: db\/only, /);
  assert.match(text, /\n(?:Services: )?db\/only and others +S/);
  assert.match(text, /1 reboot n1 {3}2 reboot n2/);
});

test('a continue token of "null" is none, and the command of --run is in no folder', () => {
  const pages = (token) => json(HEALTHY, DRAIN, {}, { continue: token }).findings.filter(({ message }) => /first page/.test(message));
  assert.equal([pages('null').length, pages('eyJ2Ijoi').length], [0, 1]);
  assert.match(run([...HEALTHY, ...app('web', ['n1'])], ['lint', ...DRAIN]).stdout, /--> <run>:7:16\n +7 \| +command: "kubectl drain/);
});

long(test)("an operator's etcd loses its quorum and data to drains that do not wait, and retired nodes are not left down", () => {
  const containers = [{ name: 'etcd', image: 'quay.io/coreos/etcd:v3.5.0', volumeMounts: [{ name: 'data', mountPath: '/var/etcd' }] }];
  const spec = { containers, volumes: [{ name: 'data', emptyDir: {} }] };
  const items = [...HEALTHY, ...nodes(['n4', 'n5']), ...app('store', ['n1', 'n4', 'n5'], { spec, kind: 'EtcdCluster' })];
  const rules = (pause, deletion) => {
    const drains = `for n in n1 n4 n5; do kubectl drain $n --ignore-daemonsets --delete-emptydir-data; ${pause}; done`;
    const plan = script(`kubectl cordon n1 n4 n5\n${drains}\nssh n1 sudo poweroff || true\n${deletion}`);
    return [...new Set(json(items, ['plan.sh'], plan).findings.map(({ rule }) => rule))].filter((rule) =>
      /loss|majority|left-down/.test(rule),
    );
  };
  assert.equal(new Set(rules('true', '')), new Set(['outage/irreversible-loss', 'outage/workload-no-majority', 'plan/left-down']));
  assert.equal(rules('sleep 300', 'kubectl delete node n1'), []);
});

test.run();
