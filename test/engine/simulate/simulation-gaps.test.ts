import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { verdictOfReport } from '../../../src/engine/decision/verdict.js';
import { CLUSTER, doubtsOf, lintRunbook, lintSteps } from '../../input/runbooks/helpers.js';
import { long } from '../../long.js';

const test = suite('gaps of steps');

const spec = `    - { name: agent, namespace: ops, kind: DaemonSet, pods: [{ name: agent-a, node: worker-1 }] }
    - { name: logs, namespace: ops, kind: DaemonSet }
    - { name: cart, namespace: shop, kind: Deployment, replicas: 2 }
  loadBalancers:
    - { name: api, vendor: f5-bigip, fronts: kube-apiserver, hosts: [lb-a, lb-b], serviceDownAction: reset, members: [cp-1, cp-2, cp-3] }
`;
const BARE = { base: CLUSTER.replace(/ {2}etcd:[^]*/, '  etcd: { topology: external }\n') };
const off = (node) => ({ action: 'shutdown', node });
const run = (affects) => ({ action: 'run', command: './work.sh', affects });
const restart = (component, node) => ({ action: 'restart', component, node });

// Each row has the message, the steps, and the fields or the cluster with which the last step takes effect.
for (const [message, steps, correction, cluster = { spec }] of [
  [/lb-b is down/, [off('lb-b'), { action: 'failover', to: 'lb-b' }], { to: 'lb-a' }],
  [/no standby of api is up/, [off('lb-b'), { action: 'failover' }], { to: 'lb-a' }],
  [/lb-c is not a host/, [{ action: 'failover', to: 'lb-c' }], { to: 'lb-b' }],
  [/no load balancer/, [{ action: 'failover' }], {}, BARE],
  [/no load balancer/, [{ action: 'lb-member', member: 'cp-1', operation: 'disable' }], {}, BARE],
  [/no simulated member/, [{ action: 'lb-connections', member: 'cp-9' }], { member: 'cp-1' }],
  [/members of etcd are unknown/, [{ action: 'restore' }], {}, BARE],
  [/no etcd in this cluster/, [restart('etcd')], {}, BARE],
  [/no member of etcd/, [{ action: 'etcd-member', operation: 'remove' }], { member: 'cp-1' }],
  [/no member of etcd/, [{ action: 'defrag', role: 'worker' }], { role: 'control-plane' }],
  [/no kube-apiserver on these hosts/, [restart('kube-apiserver', 'worker-1')], { node: 'cp-1' }],
  [/no coredns/, [restart('coredns')], { component: 'kube-proxy' }],
  [/only its known risks/, [{ action: 'upgrade', component: 'calico', to: 'v1.34.3' }], { component: 'kube-proxy' }],
  [/only its known risks/, [{ action: 'drain', node: 'worker-1' }, restart('firewalld', 'worker-2')], { node: 'worker-1' }],
  [/worker-1 is shut down/, [off('worker-1'), { action: 'reboot', node: 'worker-1' }], { action: 'start' }],
  [/cp-1 is shut down/, [off('cp-1'), restart('etcd', 'cp-1')], { node: 'cp-2' }],
  [/not a known component/, [run({ components: ['our-agent'] })], run({ components: ['kubelet'] })],
  [/is named wbe/, [run({ workloads: ['wbe'] })], run({ workloads: ['web'] })],
  [/is named webb/, [{ action: 'apply', manifest: 'a.yaml', workload: 'webb' }], { workload: 'brand-new' }],
  [/no workloads/, [{ action: 'rollout', workload: 'web' }], {}, BARE],
  [/no workloads/, [{ action: 'run', command: 'kubectl delete namespace shop' }], {}, BARE],
  [/does not list the pods/, [{ action: 'rollout', workload: 'logs' }], { workload: 'agent' }],
  [/does not list the pods/, [{ action: 'evict', pods: 'cart', node: 'worker-2' }], { pods: 'web' }],
  [/is a DaemonSet/, [{ action: 'scale', workload: 'agent', replicas: 3 }], { workload: 'web' }],
  [/earlier revision/, [{ action: 'rollout', workload: 'web', operation: 'undo' }], { operation: 'restart' }],
  [
    /new image/,
    [{ action: 'run', command: 'kubectl -n shop set image deploy/web web=web:2' }],
    { command: 'kubectl -n shop rollout restart deploy/web' },
  ],
  [/has no effect/, [{ action: 'taint', node: 'worker-1', taint: 'a=b' }], { taint: 'a=b:NoSchedule' }],
  [/without flags.dryRun/, [{ action: 'drain', node: 'worker-4', flags: { dryRun: 'server' } }], { flags: { dryRun: 'none' } }],
  [/without flags.force/, [{ action: 'delete', pods: 'web-a', flags: { force: true } }], { flags: {} }],
  [/without downtime/, [{ ...restart('kubelet', 'worker-1'), downtime: '10m' }], { downtime: undefined }],
  [/does not apply/, [{ action: 'configure', set: { 'workloads/web/replicas': 0 } }], { set: { 'workloads/web/budget/minAvailable': 0 } }],
] as const)
  test(`${JSON.stringify(steps.at(-1))} is a doubt and is not counted: ${message.source}`, () => {
    const report = lintSteps(steps, cluster);
    const [doubt, ...others] = doubtsOf(report);
    assert.match(doubt?.message ?? '', message);
    assert.equal(others, []);
    assert.equal(report.timelines[0].coverage.unrecognized, [doubt.evidence[0].place]);
    const twin = lintSteps(steps.with(-1, { ...steps.at(-1), ...correction }), { spec });
    assert.equal(doubtsOf(twin), []);
    assert.is(twin.timelines[0].coverage.simulated, steps.length);
  });

long(test)('a stop is a doubt after a step has changed how a stopped node is treated', () => {
  const base = CLUSTER.replace('name: cp-1,', 'name: cp-1, kubelet: { shutdownGracePeriod: 30s },');
  const doubts = (set, ...steps) => doubtsOf(lintSteps([{ action: 'configure', set }, ...steps], { base })).map(({ message }) => message);
  const reboot = { action: 'reboot', node: 'cp-1' };
  for (const set of [
    { 'controlPlane/controllerManager/flags/node-monitor-grace-period': '10s' },
    { 'nodes/cp-1/kubelet/shutdownGracePeriod': '0s' },
  ]) {
    assert.match(doubts(set, reboot).join(), 'is simulated with the initial');
    assert.equal(doubts(set), []);
  }
  assert.equal(doubts({ 'controlPlane/controllerManager/flags/v': '2', 'nodes/cp-1/kubelet/shutdownGracePeriod': '60s' }, reboot), []);
});

test('the doubt about an unknown tool points to drainable, unless the tool runs on a node', () => {
  const fixOf = (command) => doubtsOf(lintSteps([{ action: 'run', command }]))[0].remediation;
  assert.match(fixOf('acme-cli cluster upgrade'), 'premortem drainable');
  assert.not.match(fixOf('ssh worker-1 acme-cli cluster upgrade'), 'premortem drainable');
});

test('a mistyped component is an error, as a mistyped node is, and other software is a doubt', () => {
  const outcome = (step) => {
    const report = lintSteps([step]);
    return [report.summary.error, verdictOfReport(report).code];
  };
  const asNode = outcome(restart('kubelet', 'wroker-1'));
  assert.equal(asNode, [1, 'do-not-start']);
  for (const name of ['kublet', 'etdc', 'apiserver', 'Kube-Proxi']) {
    assert.equal(outcome(restart(name, 'cp-1')), asNode, name);
    assert.equal(outcome(run({ components: [name] })), asNode, name);
  }
  for (const name of ['cloud-controller-manager', 'sshd', 'kube-router'])
    assert.equal(outcome(restart(name, 'cp-1')), [0, 'incomplete'], name);
});

test('an unknown workload is a warning at its name, with a suggestion', () => {
  for (const [step, field, text] of [
    [{ action: 'evict', pods: 'wbe', node: 'worker-1' }, 'pods', 'wbe; did you mean "web"?'],
    [
      { action: 'scale', workload: 'shop/Deployment/wep', replicas: 1 },
      'workload',
      'shop/Deployment/wep; did you mean "shop/Deployment/web"?',
    ],
  ] as const) {
    const found = doubtsOf(lintSteps([step])).map(({ rule, severity, message, evidence }) => [
      rule,
      severity,
      message,
      evidence[0].place.pointer,
    ]);
    assert.equal(found, [['input/reference', 'warning', `no workload or pod is named ${text}`, `/0/spec/steps/0/${field}`]]);
  }
});

test('the DNS workload can be named as in kubectl even if the inventory lists only its pods', () => {
  const dns = '  dns: { provider: coredns, pods: [{ name: a, node: worker-1 }] }\n';
  const count = (workload) => doubtsOf(lintSteps([{ action: 'scale', workload, replicas: 3 }], { spec: dns })).length;
  assert.equal(['coredns', 'kube-system/Deployment/coredns', 'kube-system/coredns', 'Deployment/coredns'].map(count), [0, 0, 0, 0]);
  assert.is(count('shop/Deployment/coredns'), 1);
});

test('a step that finds its component in some batches has no gap', () => {
  assert.equal(doubtsOf(lintSteps([{ each: { nodes: ['cp-1', 'worker-1'] }, steps: [restart('etcd')] }])), []);
});

test('a selector on a label that the plan has changed is a doubt', () => {
  const doubts = (label) =>
    doubtsOf(
      lintSteps([
        { action: 'label', node: 'worker-3', label },
        { action: 'cordon', nodes: { labels: { pool: 'a' } } },
      ]),
    );
  assert.is(doubts('pool=a').length, 1);
  assert.is(doubts('tier=a').length, 0);
});

const losesQuorum = ({ timelines }) => timelines[0].impacts.some(({ kind }) => kind === 'etcd-no-quorum');

for (const [title, lint] of [
  ['nodes', (nodes) => lintSteps([run({ nodes })])],
  ['components', (nodes) => lintSteps([run({ nodes, components: ['etcd'] })])],
  ['a manifest', (nodes) => lintSteps([{ action: 'apply', manifest: 'a.yaml', affects: { nodes } }])],
  ['a comment', (nodes) => lintRunbook('a.sh', `./work.sh # premortem: ${JSON.stringify(run({ nodes }))}\n`)],
] as const)
  test(`affects without a mode stops what it lists: ${title}`, () => {
    assert.ok(losesQuorum(lint(['cp-1', 'cp-2'])));
    assert.not(losesQuorum(lint(['cp-1'])));
  });

test('after an abrupt failover, the standby needs time to take over', () => {
  const hasGap = (mode) =>
    lintSteps([{ action: 'failover', mode }], { spec }).timelines[0].impacts.some(({ kind }) => kind === 'api-unavailable');
  assert.ok(hasGap('abrupt'));
  assert.not(hasGap('graceful'));
});

test('a step with two targets is a doubt', () => {
  assert.match(doubtsOf(lintSteps([{ action: 'reboot', node: 'worker-1', role: 'control-plane' }]))[0].message, 'both select the nodes');
  assert.match(
    doubtsOf(lintSteps([{ each: { nodes: ['worker-1'], role: 'control-plane' }, steps: [{ action: 'reboot' }] }]))[0].message,
    'both select the nodes',
  );
});

test.run();
