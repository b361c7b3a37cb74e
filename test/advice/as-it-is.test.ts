/** Advice fits the running cluster, and says what the input does not show. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { pickFields } from '../../src/kubernetes/kept-fields.js';
import { POD_SPEC } from '../../src/input/read/kubectl/allow-lists/pod-spec.js';
import { sleepSeconds } from '../../src/input/read/kubectl/pre-stop.js';
import { drainable, drainCommand, filesOf, json, run, snapshotOf } from '../engine/decision/cluster.js';
import { at, node, pod } from '../maintenance/gate/cluster.js';
import { fix, fixOf, PROBE, SLEEP, server } from './patches/cluster.js';
import { collected } from '../kubernetes/admission/cluster.js';
import { long } from '../long.js';

const test = suite('advice on the cluster as it is');

const dumpOf = (apps) => ({
  'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: JSON.parse(snapshotOf(apps)).items }),
});
const quota = (spec, used) => [
  { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'q', namespace: 'shop' }, spec, status: { used } },
];
const limited = (memory) => ({ resources: { requests: { memory: '1Mi' }, limits: { memory } } });

/** Gives the first pod what its template lacks. */
function admitted(items, container) {
  items[1].spec.containers = [{ ...items[1].spec.containers[0], ...container }];
  return items;
}

/** Whether the drain of worker-1 gets a surge, and a lasting change. Only the running pods show the defaults of LimitRanges. */
function offers(...apps) {
  const { preparation, forGood } = drainable(collected(apps, undefined, { limitranges: 'forbidden' }), 'worker-1');
  return [preparation.commands.length > 0, forGood.changes.length > 0];
}

long(test)('a probe that a webhook has added counts', () => {
  const items = admitted(server('shop/web', [1], { container: SLEEP }), PROBE);
  assert.equal(offers(items), [true, true]);
  assert.not.match(fixOf(items).changes[0].commands.join(), 'tcpSocket');
});

long(test)('a quota counts init containers and the defaults of a LimitRange, and refuses a pod without limits', () => {
  const memory = (hard) => quota({ hard: { 'limits.memory': hard } }, { 'limits.memory': '2Gi' });
  const withInit = server('shop/web', [1], {
    container: { ...PROBE, ...SLEEP, ...limited('1Mi') },
    spec: { initContainers: [{ name: 'init', ...limited('2Gi') }] },
  });
  for (const items of [withInit, admitted(server('shop/web', [1]), limited('2Gi'))]) {
    assert.equal(offers(items, memory('3Gi')), [false, false]);
    assert.equal(offers(items, memory('4Gi')), [true, false], 'a second replica would stall every release');
    assert.equal(offers(items, memory('6Gi')), [true, true]);
  }
  assert.equal(offers(server('shop/web', [1]), memory('6Gi')), [false, false]);
});

long(test)('a quota applies only within its scopes', () => {
  const surges = (scope) => offers(server('shop/web', [1]), quota({ hard: { pods: '1' }, ...scope }, { pods: '1' }))[0];
  const ofClass = (operator) => ({ scopeSelector: { matchExpressions: [{ scopeName: 'PriorityClass', operator, values: ['high'] }] } });
  assert.equal(
    [{ scopes: ['BestEffort'] }, { scopes: ['NotBestEffort'] }, { scopes: ['Terminating'] }, ofClass('In'), ofClass('NotIn')].map(surges),
    [false, true, true, true, false],
  );
});

test('the new replicas of several workloads share their quota', () => {
  const { changes, remaining } = fixOf(server('shop/web', [1]), server('shop/api', [2]), quota({ hard: { pods: '4' } }, { pods: '2' }));
  assert.is(changes.length, 1);
  assert.match(remaining[0].reason, 'ResourceQuota q');
});

long(test)('under Flux, a restart has its field manager, and no patch is printed for pasting', () => {
  const items = server('shop/web', [1]);
  items[0].metadata.labels = { 'kustomize.toolkit.fluxcd.io/name': 'apps', 'kustomize.toolkit.fluxcd.io/namespace': 'flux-system' };
  const files = filesOf([items]);
  for (const args of [
    ['drainable', 'worker-1'],
    ['fix', '--run', drainCommand('worker-1')],
  ]) {
    const { stdout } = run(files, ...args, 'cluster.json');
    assert.match(stdout, 'rollout restart --field-manager=flux-client-side-apply');
    assert.not.match(stdout, /^[ $]*kubectl .*(?:scale|create)/m);
  }
  assert.not.match(run(files, 'fix', 'cluster.json').stdout, /^kubectl/m);
  assert.equal(
    fix(files).changes.map(({ commands, patches }) => [commands.length, patches.length]),
    [[0, 2]],
  );
});

test('the target of a proportional autoscaler is not scaled, also after collect', () => {
  const container = {
    name: 'main',
    image: 'mirror/cpa:1',
    args: ['--configmap', 'scaler', '--namespace=shop', '--target', 'Deployment/web'],
  };
  for (const spec of [{ containers: [container] }, pickFields({ containers: [container] }, POD_SPEC)]) {
    const { changes, remaining } = fix(
      filesOf([server('shop/web', [1]), server('kube-system/scaler', [2], { service: false, spec })]),
      'worker-1',
    );
    assert.equal(changes, []);
    assert.match(remaining[0].reason, 'the autoscaler kube-system/scaler would undo kubectl scale');
  }
});

long(test)('the wait for a rollout outlasts minReadySeconds', () => {
  const files = filesOf([server('shop/web', [1], { workload: { minReadySeconds: 900 } })]);
  const text =
    run(files, 'drainable', 'worker-1', 'cluster.json').stdout +
    run(files, 'fix', 'cluster.json', '--run', drainCommand('worker-1')).stdout;
  const minutes = [...text.matchAll(/rollout status.*--timeout=(\d+)m/g)].map(([, count]) => Number(count));
  assert.ok(minutes.length >= 3 && minutes.every((count) => count >= 30), minutes.join());
});

test('a preStop command counts only if it sleeps', () => {
  const sleeping = [
    ['sleep', '20'],
    ['/bin/sh', '-c', 'sleep 20; nginx -s quit'],
    ['bash', '-ec', '/bin/sleep 20s', 'name'],
  ];
  const failing = [
    ['sleep 20'],
    ['/bin/sh', '-c', 'sleep', '20'],
    ['sh -c', 'sleep 20'],
    ['sleep', '20', '&&', 'x'],
    ['sh', '-c', 'sleep 20 &'],
    ['ssh', '-c', 'sleep 20'],
  ];
  assert.equal([...sleeping, ...failing].map(sleepSeconds), [20, 20, 20, 0, 0, 0, 0, 0, 0]);
});

test('a single pod whose volume was not seen is not safe within a duration', () => {
  const store = server('shop/db', [1], {
    kind: 'StatefulSet',
    spec: { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'db' } }] },
  });
  const volume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'pv' },
    spec: { claimRef: { namespace: 'shop', name: 'db' } },
  };
  const unseen = drainable(dumpOf([store]), 'worker-1', '--tolerate', '5m');
  assert.equal([unseen.result, drainable(dumpOf([store, [volume]]), 'worker-1', '--tolerate', '5m').result], ['unknown', 'safe']);
  assert.match(unseen.harms[0].message, 'PersistentVolume');
});

long(test)('a default start time is called assumed', () => {
  const items = server('shop/web', [1]);
  delete items[1].status.containerStatuses;
  assert.match(json(filesOf([items]), 'drainable', 'worker-1', 'cluster.json').assumed[0], /assumed.*shop\/web/);
  assert.match(run(filesOf([items]), 'lint', 'cluster.json', '--run', drainCommand('worker-1')).stdout, 'start times are assumed');
});

test('many tolerations are not replaced by one for the whole cluster', () => {
  const apps = ['a', 'b', 'c', 'd'].map((name) => server(`shop/a-long-name-${name}`, [1]));
  assert.not.match(run(filesOf(apps), 'drainable', 'cluster.json').stdout, /--tolerate\s+\d/);
});

test('the pod of a DaemonSet that a dump of its namespace lacks blocks a drain', () => {
  const resultIn = (namespace) => drainable(dumpOf([[pod(`${namespace}/agent-x`, 'worker-1', 'DaemonSet/agent', {})]]), 'worker-1').result;
  assert.equal([resultIn('kube-system'), resultIn('shop')], ['blocked', 'safe']);
});

test('a Pending pod without conditions is evicted despite its budget, and is not counted as Ready', () => {
  const items = server('shop/web', [1, 2], { budget: { minAvailable: 1 } });
  items[1].status = { phase: 'Pending' };
  assert.equal(
    ['worker-1', 'worker-2'].map((name) => drainable(filesOf([items]), name).result),
    ['safe', 'blocked'],
  );
});

test('a soak time counts only if it covers the slow starts in the dump', () => {
  const labels = { 'kubernetes.io/os': 'windows', 'kubernetes.azure.com/agentpool': 'win', 'kubernetes.azure.com/cluster': 'prod' };
  const nodes = [1, 2, 3].map((number) => node(`worker-${number}`, 'v1.33.0'));
  for (const { metadata } of nodes) Object.assign(metadata.labels, labels);
  const items = server('shop/web', [1, 2]);
  for (const { status } of items.slice(1, 3)) {
    status.conditions = Object.entries({ PodScheduled: -60, Ready: -40 }).map(([type, time]) => ({
      type,
      status: 'True',
      lastTransitionTime: at(time),
    }));
    status.containerStatuses = [{ name: 'main', restartCount: 0, state: { running: { startedAt: at(-41) } } }];
  }
  const files = { 'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...nodes, ...items] }) };
  const severities = [5, 25].map((minutes) => {
    const command = `az aks nodepool upgrade -g prod --cluster-name prod -n win --node-image-only --node-soak-duration ${minutes}`;
    return json(files, 'lint', 'cluster.json', '--run', command).findings.find(({ rule }) => rule.endsWith('drained-before-recovery'))
      ?.severity;
  });
  assert.equal(severities, ['warning', 'info']);
});

long(test)('the toleration that waves suggests leaves nothing to accept, also without a readiness probe', () => {
  const files = filesOf([server('shop/web', [1], { container: {} })]);
  const suggestion = (...args) => /^To accept that: (.*)/m.exec(run(files, 'waves', 'cluster.json', ...args).stdout)?.[1];
  assert.is(suggestion(...suggestion().split(' ')), undefined);
});

test.run();
