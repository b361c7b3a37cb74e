/** Rules read the pods at their step: each careful plan is quiet, and its careless twin is not. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules } from './rules.js';

const test = suite('rules and pods that move');

const file = (kind, spec) =>
  parseInput({ file: `${kind}.json`, text: JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'x' }, spec }) });
const workers = (more = {}) => ['a', 'b', 'c', 'd', 'e'].map((name) => ({ name, ...more }));

function findings(rule, spec, steps, options = {}) {
  const rules = typeof rule === 'string' ? catalogueRules.filter(({ id }) => id === rule) : [rule];
  const files = [file('ClusterInventory', { nodes: workers(), ...spec }), file('ChangePlan', { steps })];
  const { report } = check(files, rules, { changes: false, runs: 1, ...options });
  const problems = report.findings.filter(({ rule: id, severity }) => id === 'input/rule' || (id !== rules[0].id && severity === 'error'));
  assert.equal(
    problems.map(({ message }) => message),
    [],
  );
  return report.findings.filter(({ rule: id }) => id === rules[0].id);
}

const podsOn = (name, nodes) => [...nodes].map((node, index) => ({ name: `${name}-${index}`, node }));
const app = (nodes, more = {}) => ({
  workloads: [{ name: 'app', namespace: 'shop', kind: 'Deployment', labels: { app: 'app' }, pods: podsOn('app', nodes), ...more }],
});
const service = (more = {}) => ({ services: [{ name: 'app', namespace: 'shop', selector: { app: 'app' }, ...more }] });
const hook = (more = {}) => ({
  ...service(),
  webhooks: [{ name: 'hook', kind: 'Validating', failurePolicy: 'Fail', service: 'shop/app', excludesOwnNamespace: true, ...more }],
});
const dns = (nodes, more = {}) => ({ dns: { provider: 'coredns', pods: podsOn('coredns', nodes), ...more } });
const on = (action, nodes, more = {}) => ({ action, nodes: [...nodes], batch: nodes.length, wait: '3m', ...more });
const move = (pods, node) => ({ action: 'evict', pods, replacement: { node }, wait: '3m' });
const DATABASE = { kind: 'StatefulSet', volumes: [{ type: 'persistentVolumeClaim' }] };
const BUDGET = { budget: { maxUnavailable: 1 } };
const ALERTS = { images: ['quay.io/prometheus/alertmanager:v0.27.0'] };

/** The rule, its cluster with pods on some nodes, those nodes, and the step that harms the pods. */
const TWINS: [string, Record<string, unknown>, string, string, object?][] = [
  [
    'service/local-endpoints-stopped',
    { ...app('ab'), ...service({ type: 'LoadBalancer', externalTrafficPolicy: 'Local' }) },
    'ab',
    'drain',
  ],
  ['webhook/backend-stopped', { ...app('ab'), ...hook() }, 'ab', 'reboot'],
  ['monitoring/alerts-silent', app('ab', ALERTS), 'ab', 'reboot'],
  ['workload/all-replicas-at-once', app('ab'), 'ab', 'drain'],
  ['workload/only-node', app('a'), 'a', 'reboot'],
  ['workload/replicas-on-one-node', app('aa'), 'aa', 'drain'],
  ['workload/volume-stuck-attached', app('a', DATABASE), 'a', 'shutdown'],
  ['drain/grace-cut-short', app('a'), 'a', 'drain', { flags: { gracePeriod: 1 } }],
  ['drain/ignores-budgets', app('ab', BUDGET), 'ab', 'drain', { flags: { disableEviction: true } }],
  ['node/pods-killed-at-shutdown', { ...app('a'), nodes: workers({ kubelet: { shutdownGracePeriod: '0s' } }) }, 'a', 'reboot'],
  ['kubelet/mount-becomes-local', { ...app('a', DATABASE), nodes: workers({ kubeletVersion: 'v1.28.5' }) }, 'a', 'reboot'],
  ['dns/no-lameduck', dns('a', { lameduck: '0s' }), 'a', 'drain'],
  ['dns/no-ready-plugin', dns('a', { corefile: '.:53 {\n health\n}' }), 'a', 'drain'],
  ['dns/overloaded-when-fewer', dns('ae', { peakQueriesPerSecond: 150, queriesPerSecondPerReplica: 100 }), 'a', 'reboot'],
];

for (const [rule, spec, nodes, action, more] of TWINS) {
  test(`${rule} follows pods off a node and onto another`, () => {
    const destinations = nodes.split('').map((node) => ({ a: 'c', b: 'd' })[node]);
    const moves = destinations.map((node, index) => move(`${spec.dns ? 'coredns' : 'app'}-${index}`, node));
    const count = (before, target) => findings(rule, spec, [...before, on(action, [...new Set(target)], more)]).length;
    assert.equal([count([], nodes), count(moves, nodes), count([], destinations), count(moves, destinations)], [1, 0, 0, 1]);
  });
}

const ONE_HOOK = { ...app('a'), ...hook({ excludesOwnNamespace: false }) };
const RESTART = { action: 'rollout', workload: 'shop/app', wait: '3m' };
const hookFindings = (...steps) => findings('webhook/backend-stopped', ONE_HOOK, steps);

test('a rescheduled pod counts on every node that may have taken it, as a warning with that condition', () => {
  for (const node of 'bcde') {
    for (const action of ['drain', 'reboot']) {
      const [found] = hookFindings(on('cordon', 'a'), RESTART, on(action, node));
      assert.match(`${found.severity}: ${found.message}`, /^warning: depending on where pods are rescheduled, step/);
    }
    assert.match(
      findings('workload/only-node', app('a'), [on('drain', 'a'), on('reboot', node)])[0].message,
      /^depending on .* shop\/app$/,
    );
  }
  assert.is(hookFindings(RESTART, on('reboot', 'a')).length, 1, 'without a cordon, it may return');
});

test('a pod that has only one node to go to is certainly there', () => {
  const [found] = hookFindings(on('cordon', 'abcd'), RESTART, on('reboot', 'e'));
  assert.match(`${found.severity}: ${found.message}`, /^error: step/);
});

test('a node that was cordoned or tainted during the move has no pod, until another drain may move it again', () => {
  assert.equal(hookFindings(on('taint', 'ab', { taint: 'old=yes:NoSchedule' }), RESTART, on('reboot', 'ab')), []);
  const moved = [on('cordon', 'a'), RESTART, on('uncordon', 'a')];
  assert.equal(hookFindings(...moved, on('reboot', 'a')), []);
  for (const node of 'bcde') {
    assert.ok(hookFindings(...moved, on('drain', node), on('reboot', 'a', { id: 'last' })).some(({ steps }) => steps.includes('last')));
  }
});

test('a surge on each node keeps the only pod from every drain', () => {
  const steps = 'abcde'
    .split('')
    .flatMap((node) => [{ action: 'surge', node, pods: ['shop/app'] }, on('drain', node), on('uncordon', node)]);
  assert.equal(hookFindings(...steps), []);
});

test('a rolling drain reports a pod once, and does not put spread replicas on one node', () => {
  const rolling = 'abcde'.split('').flatMap((node) => [on('drain', node), on('reboot', node), on('uncordon', node)]);
  assert.is(hookFindings(...rolling).length, 1);
  assert.equal(findings('webhook/backend-stopped', { ...app('ab'), ...hook() }, rolling), []);
  assert.equal(findings('workload/replicas-on-one-node', app('ab'), rolling), []);
});

test('a new replica protects only once it is Ready', () => {
  const scale = { action: 'scale', workload: 'shop/app', replicas: 2, duration: '1m' };
  assert.equal(hookFindings({ ...scale, wait: '3m' }, on('reboot', 'a')), []);
  assert.is(hookFindings({ parallel: [scale, on('reboot', 'a')] }).length, 1);
});

test('a budget keeps a pod through a drain of all its nodes, unless the drain bypasses it', () => {
  for (const rule of ['webhook/backend-stopped', 'monitoring/alerts-silent']) {
    const count = (budget, more = {}) =>
      findings(rule, { ...app('ab', { ...ALERTS, ...budget }), ...hook() }, [on('drain', 'ab', more)]).length;
    assert.equal([count(BUDGET), count(BUDGET, { flags: { disableEviction: true } }), count({ budget: { maxUnavailable: 2 } })], [0, 1, 1]);
  }
});

test('CoreDNS leaves the control plane only if it cannot return, and may also move there', () => {
  const nodes = [...'xyz'.split('').map((name) => ({ name, roles: ['control-plane'] })), ...workers()];
  const count = (pods, ...steps) =>
    findings('dns/replicas-on-control-plane', { nodes, ...dns(pods) }, [...steps, on('reboot', 'x')]).length;
  const restart = { action: 'rollout', workload: 'coredns', wait: '3m' };
  assert.equal([count('xy'), count('xy', restart), count('xy', on('drain', 'x'))], [1, 1, 1]);
  assert.is(count('xy', on('cordon', 'xyz'), restart, on('uncordon', 'xyz')), 0);
  assert.equal([count('ab'), count('ab', move('coredns-0', 'x'), move('coredns-1', 'y'))], [0, 1]);
  assert.is(findings('dns/no-lameduck', dns('ab', { lameduck: '0s' }), [restart]).length, 1, 'the rollout itself moves the pods');
});

test('moving DNS pods first does not avoid stale conntrack entries, because every move leaves them', () => {
  const spec = { ...dns('a'), nodes: workers({ kubeProxyVersion: 'v1.29.6' }) };
  assert.is(findings('dns/flows-outlive-pods', spec, [move('coredns-0', 'c'), on('drain', 'a')]).length, 1);
});

test('rules about one pod end with that pod', () => {
  const counts = (rule, spec, first, last) => [[last], [first, last]].map((steps) => findings(rule, spec, steps).length);
  const nodes = workers().map((node) => ({ ...node, labels: { disk: node.name === 'a' ? 'hdd' : 'ssd' } }));
  const misfit = { nodes, ...app('a', { nodeSelector: { disk: 'ssd' } }) };
  assert.equal(counts('kubelet/pod-no-longer-fits', misfit, on('drain', 'a'), on('reboot', 'a')), [1, 0]);
  const deletion = { action: 'delete', pods: 'app-0', wait: '3m' };
  assert.equal(counts('drain/unmanaged-pod-deleted', app('a', { kind: 'Pod' }), deletion, on('drain', 'a')), [1, 0]);
  const outdated = app('a', { kind: 'StatefulSet', images: ['app:2'], pods: [{ name: 'app-0', node: 'a', images: ['app:1'] }] });
  assert.equal(counts('workload/untried-revision', outdated, deletion, on('drain', 'a')), [1, 0]);
});

test('a kubelet upgrade finds the pods that are on its node then', () => {
  const spec = { ...app('a'), kubernetesVersion: 'v1.33.1', nodes: workers({ kubeletVersion: 'v1.32.1' }) };
  const upgrade = (node) => on('upgrade', node, { component: 'kubelet', to: 'v1.33.1' });
  const counts = 'ac'.split('').map((node) => findings('upgrade/kubelet-in-place', spec, [move('app-0', 'c'), upgrade(node)]).length);
  assert.equal(counts, [0, 1]);
});

test('the update of a pool finds the pods that are in it then', () => {
  const moves = [move('app-0', 'd'), move('app-1', 'e')];
  const update = (nodes) => ({ action: 'replace', nodes: [...nodes], rollout: { platform: 'gke', maxSurge: 0, maxUnavailable: 2 } });
  const count = (...steps) => findings('workload/replicas-may-share-batch', app('ab'), steps).length;
  assert.equal([count(update('abc')), count(...moves, update('abc')), count(update('cde')), count(...moves, update('cde'))], [1, 0, 0, 1]);
});

test('a volume stays in its zone, although the simulation assumes that it follows its pod', () => {
  const nodes = workers().map((node) => ({ ...node, zone: node.name < 'c' ? 'west' : 'east' }));
  const steps = [on('drain', 'a'), on('drain', 'b'), on('reboot', 'ab')];
  assert.is(findings('workload/volume-bound-to-zone', { nodes, ...app('a', DATABASE) }, steps).length, 1);
});

test('a custom rule sees moved pods in any order of its bindings, also if the caller lists no pods', () => {
  const text = JSON.stringify({
    ...{ severity: 'warning', confidence: 'high', for: { w: 'workload', s: 'step' }, when: '"c" in w.nodes && s.action == "reboot"' },
    ...{ say: '{{w.initialNodes}} to {{w.nodes}}', why: 'Why.', fix: 'Fix.', sources: ['https://example.com'] },
  });
  const [rule] = loadRules([{ id: 'site/moved', file: 'rule.yaml', text }]).rules;
  for (const pods of [true, false])
    assert.is(findings(rule, app('a'), [move('app-0', 'c'), on('reboot', 'e')], { pods })[0].message, 'a to c');
});

test.run();
