/** Drains that kubectl refuses or never ends because of unusual pods. `test/lab/blocked.test.ts` compares the same with kubectl. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { read } from '../../../src/input/load/read.js';
import { fingerprints } from '../../../src/engine/judge/findings/fingerprint.js';
import { catalogueRules } from '../judge/rules.js';
import { simulateLazily } from './unaided.js';
import { long } from '../../long.js';

const test = suite('drain: pods that are not deleted');

const NOW = '2026-12-25T10:00:00Z';
const [YESTERDAY, SOON] = ['2026-12-24T10:00:00Z', '2026-12-25T10:00:20Z'];
const HOLD = ['example.com/hold'];

const node = (name: string, status = 'True', spec = {}, kubeletVersion = 'v1.34.3') => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name },
  spec,
  status: { conditions: [{ type: 'Ready', status, lastHeartbeatTime: NOW }], nodeInfo: { kubeletVersion } },
});
const owner = (kind: string, more = {}) => ({ ownerReferences: [{ apiVersion: 'apps/v1', kind, name: 'web', controller: true, ...more }] });
const pod = (metadata = {}, { phase = 'Running', name = 'web-0', ...spec }: Record<string, unknown> = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'shop', labels: { app: 'web' }, ...owner('ReplicaSet'), ...metadata },
  spec: { nodeName: 'w-1', containers: [{ name: 'main', image: 'web:1' }], ...spec },
  status: { phase, conditions: [{ type: 'Ready', status: 'True' }] },
});
const budget = (limit: object) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'web', namespace: 'shop' },
  spec: { selector: { matchLabels: { app: 'web' } }, ...limit },
});
const AGENT = { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { name: 'agent', namespace: 'kube-system' }, spec: {} };
const DEAD = node('w-1', 'Unknown');

interface Options {
  first?: object;
  flags?: object;
  before?: object[];
  list?: object;
}

function inputsOf(objects: object[], { first = node('w-1'), flags = {}, before = [], list }: Options = {}) {
  const steps = [...before, { id: 'drain', action: 'drain', node: 'w-1', flags: { ignoreDaemonsets: true, ...flags } }];
  const documents = {
    'cluster.json': { apiVersion: 'v1', kind: 'List', ...list, items: [first, node('w-2'), ...objects] },
    'plan.json': {
      apiVersion: 'premortem.dev/v1alpha1',
      kind: 'ChangePlan',
      metadata: { name: 'plan' },
      spec: { inventory: 'cluster.json', steps },
    },
  };
  return Object.entries(documents).map(([file, document]) => parseInput({ file, text: JSON.stringify(document) }));
}

/** The impacts that stop the drain, each as its certainty, kind and reason. */
function stopsOf(objects: object[], options?: Options) {
  const { inventories, plans } = read(inputsOf(objects, options));
  const { impacts, stuck } = simulateLazily(inventories[0], plans[0]);
  const stops = impacts.filter(({ kind, covered }) => kind.startsWith('drain-') && !covered);
  if (stuck) assert.ok(stops.length > 0, `the plan is stuck without an impact: ${stuck.why}`);
  return stops.map(({ certainty, kind, cause }) => `${certainty} ${kind}: ${cause[1].event}`);
}

const UNREACHABLE = 'w-1 is unreachable, so its kubelet cannot confirm that its pods have terminated';
const STUCK = 'pod shop/web-0 is stuck in Terminating: nothing has removed its finalizer example.com/hold';

test('an unreachable node blocks its drain, unless no pod needs the kubelet', () => {
  const first = DEAD;
  for (const one of [
    pod(),
    pod(owner('StatefulSet')),
    pod({ deletionTimestamp: YESTERDAY }),
    pod({ deletionTimestamp: SOON }, { phase: 'Failed' }),
  ])
    assert.equal(stopsOf([one], { first }), [`certain drain-blocked: ${UNREACHABLE}`]);
  assert.equal(stopsOf([pod()], { first, flags: { timeout: '5m' } }), [`certain drain-failed: ${UNREACHABLE}`]);
  for (const one of [pod(owner('DaemonSet')), pod({}, { phase: 'Succeeded' }), pod({}, { terminationGracePeriodSeconds: 0 })])
    assert.equal(stopsOf([one], { first }), []);
});

long(test)('flags, the out-of-service taint and a recovery let the drain of an unreachable node end', () => {
  const taint = { key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' };
  for (const options of [
    { flags: { gracePeriod: 0 } },
    { flags: { skipWaitForDeleteTimeout: 60 } },
    { first: node('w-1', 'Unknown', { taints: [taint] }) },
    { before: [{ action: 'run', command: `kubectl taint node w-1 ${taint.key}=nodeshutdown:NoSchedule` }] },
    { before: [{ action: 'start', node: 'w-1' }] },
    { before: [{ action: 'restart', component: 'kubelet', node: 'w-1' }] },
  ])
    for (const one of [pod(), pod(owner('StatefulSet')), pod({ deletionTimestamp: YESTERDAY })])
      assert.equal(stopsOf([one], { first: DEAD, ...options }), [], JSON.stringify(options));
  const flags = { skipWaitForDeleteTimeout: 60, timeout: '80s' };
  assert.equal(stopsOf([pod()], { first: DEAD, flags }), [`certain drain-failed: ${UNREACHABLE}`], 'the grace period comes first');
});

test('a NotReady node whose kubelet reports may block its drain', () => {
  assert.equal(stopsOf([pod()], { first: node('w-1', 'False') }), [
    'possible drain-blocked: w-1 is not Ready, and its pods stay Terminating if its kubelet or container runtime is down',
  ]);
});

test('a host or a kubelet that the plan has stopped blocks the drain', () => {
  const because = (state: string) => [`certain drain-blocked: ${UNREACHABLE.replace('unreachable', state)}`];
  assert.equal(stopsOf([pod()], { before: [{ action: 'shutdown', node: 'w-1', mode: 'abrupt' }] }), because('down'));
  const stop = { action: 'restart', component: 'kubelet', operation: 'stop', node: 'w-1' };
  assert.equal(stopsOf([pod()], { before: [stop] }), because('not Ready'));
});

test('a pod past its grace period blocks the drain, also if it has finished', () => {
  const stuck = { deletionTimestamp: YESTERDAY, finalizers: HOLD };
  for (const one of [pod(stuck), pod(stuck, { phase: 'Failed' }), pod({ ...stuck, ...owner('DaemonSet') }, { phase: 'Failed' })])
    assert.equal(stopsOf([one]), [`certain drain-blocked: ${STUCK}`]);
  assert.equal(stopsOf([pod(stuck)], { flags: { gracePeriod: 0 } }), [`certain drain-blocked: ${STUCK}`]);
  assert.equal(stopsOf([pod({ deletionTimestamp: YESTERDAY })]), [
    'certain drain-blocked: pod shop/web-0 is stuck in Terminating past its grace period',
  ]);
  assert.equal(stopsOf([pod({ ...stuck, ...owner('DaemonSet') })]), []);
});

const snapshot = (collectedAt: string) => ({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ClusterSnapshot',
  collectedAt,
  sources: { 'daemonsets.apps': 'empty' },
});

test('the time of a snapshot shows that a pod is overdue before the next heartbeat does', () => {
  const stopsAt = (time: string) => stopsOf([pod({ deletionTimestamp: SOON })], { list: snapshot(time) }).length;
  assert.equal([stopsAt('2026-12-25T10:00:30Z'), stopsAt('2026-12-25T10:04:00Z')], [0, 1]);
});

test('a third-party finalizer may block the drain, and those of Kubernetes do not', () => {
  const reason = (target: string) => `a pod of ${target} stays Terminating unless a controller removes its finalizer example.com/hold`;
  const finalizers = ['batch.kubernetes.io/job-tracking', 'foregroundDeletion', 'orphan'];
  assert.equal(stopsOf([pod({ finalizers: [...finalizers, ...HOLD] })]), [`possible drain-blocked: ${reason('shop/web')}`]);
  assert.equal(stopsOf([pod({ finalizers: HOLD })], { flags: { timeout: '5m' } }), [`possible drain-failed: ${reason('shop/web')}`]);
  assert.equal(stopsOf([pod({ finalizers: HOLD }, { phase: 'Succeeded' })]), [`possible drain-blocked: ${reason('shop/web-0')}`]);
  assert.equal(stopsOf([pod({ finalizers: HOLD }, { phase: 'Succeeded', nodeName: 'w-2' })]), []);
  assert.equal(stopsOf([pod({ finalizers }), pod({ finalizers }, { phase: 'Failed', name: 'done' })]), []);
});

test('a terminating pod bypasses its budget, and does not count as a replica beside its replacement', () => {
  assert.equal(stopsOf([pod({ deletionTimestamp: SOON }), budget({ minAvailable: 2 })]), []);
  const others = [pod({ deletionTimestamp: SOON }, { name: 'old', nodeName: 'w-2' }), pod({}, { name: 'new', nodeName: 'w-2' })];
  assert.equal(stopsOf([pod(), ...others, budget({ maxUnavailable: 1 })]), []);
});

test('an owner that is not the controller needs --force, and a mirror pod does not', () => {
  const refusal = [
    'certain drain-failed: kubectl drain fails: no controller manages web-0, and only kubectl drain --force deletes such a pod',
  ];
  for (const kind of ['Workflow', 'Node', 'DaemonSet']) assert.equal(stopsOf([pod(owner(kind, { controller: undefined }))]), refusal);
  assert.equal(stopsOf([pod(owner('Workflow', { controller: false }))], { flags: { force: true } }), []);
  assert.equal(stopsOf([pod({ ownerReferences: [{ kind: 'ReplicaSet', name: 'web' }] })]), [], 'a trimmed reference');
  assert.equal(stopsOf([pod({ ownerReferences: [], annotations: { 'kubernetes.io/config.mirror': 'hash' } })]), []);
});

test('the pod of a deleted DaemonSet needs --force, if the input shows that the DaemonSet is gone', () => {
  const refusal = [
    'certain drain-failed: kubectl drain fails: DaemonSet shop/web no longer exists, and only kubectl drain --force deletes such a pod',
  ];
  const [running, terminating] = [pod(owner('DaemonSet')), pod({ ...owner('DaemonSet'), deletionTimestamp: SOON })];
  assert.equal(stopsOf([running], { list: snapshot(NOW) }), refusal);
  assert.equal(stopsOf([terminating, AGENT]), refusal);
  assert.equal(stopsOf([pod(owner('DaemonSet'), { nodeName: 'w-2' })], { list: snapshot(NOW) }), []);
  assert.equal(
    [stopsOf([running, AGENT]), stopsOf([terminating]), stopsOf([terminating, AGENT], { flags: { force: true } })],
    [[], [], []],
  );
});

test('kubectl evicts the pod of a custom DaemonSet from 1.34 on, and refused it before', () => {
  const custom = pod(owner('DaemonSet', { apiVersion: 'apps.kruise.io/v1alpha1' }));
  assert.equal(stopsOf([custom], { list: snapshot(NOW) }), []);
  assert.equal(stopsOf([custom], { first: DEAD }), [`certain drain-blocked: ${UNREACHABLE}`]);
  assert.match(stopsOf([custom, budget({ minAvailable: 1 })])[0], /^certain drain-blocked: the PodDisruptionBudget of shop\/web/);
  assert.match(
    stopsOf([custom], { first: node('w-1', 'True', {}, 'v1.33.4') })[0],
    /^certain drain-failed: .* belongs to apps\.kruise\.io/,
  );
});

function findingsOf(objects: object[], options?: Options) {
  const rules = catalogueRules.filter(({ id }) => id === 'outage/drain-blocked' || id === 'drain/unmanaged-pod-deleted');
  const { findings } = check(inputsOf(objects, options), rules, { changes: false }).report;
  return findings.filter(({ rule }) => rules.some(({ id }) => id === rule));
}

test('lint reports a stuck pod and a budget separately, each with its own fix', () => {
  const stuck = pod({ deletionTimestamp: YESTERDAY, finalizers: HOLD });
  const findings = findingsOf([stuck, pod({}, { name: 'web-1' }), budget({ minAvailable: 1 })]);
  assert.equal(findings.map(({ severity, message }) => `${severity}: ${message}`).sort(), [
    'error: drain of w-1 is blocked indefinitely by PodDisruptionBudget shop/web from T+0s',
    `error: drain of w-1 is blocked indefinitely from T+0s: ${STUCK}`,
  ]);
  assert.equal(
    fingerprints(findings),
    findings.flatMap((finding) => fingerprints([finding])),
    'neither fingerprint depends on the other',
  );
  for (const { message, remediation } of findings) assert.is(/finalizer/.test(remediation), /finalizer/.test(message), remediation);
});

test('lint warns about a finalizer, and about a pod that --force deletes although it has an owner', () => {
  const [finalizer] = findingsOf([pod({ finalizers: HOLD })]);
  assert.is(finalizer.severity, 'warning');
  assert.match(finalizer.message, /^drain of w-1 may be blocked indefinitely .* finalizer example\.com\/hold$/);
  const [deleted] = findingsOf([pod(owner('Workflow', { controller: false }))], { flags: { force: true } });
  assert.is(deleted.rule, 'drain/unmanaged-pod-deleted');
});

test.run();
