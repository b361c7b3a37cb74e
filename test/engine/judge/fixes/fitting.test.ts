/** Advice is printed only for its cause and cluster, and a fix that is followed in part does not count. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { loadRules } from '../../../../src/engine/judge/rule/load.js';
import { CAUSE_CODES } from '../../../../src/model/impacts/cause-codes.js';
import { catalogueRules, catalogueTexts } from '../rules.js';
import { before, caseText, cut, type Edit, fact, first, from, last, steps, swap, upgrade } from './case.js';
import { edited, lint } from './lint.js';

const linted = (id: string, ...edits: Edit[]) => lint(catalogueRules.find((rule) => rule.id === id)!, edited(caseText(`${id}/bad`), edits));

const CURRENT = [from('outage/etcd-no-quorum/bad'), swap('v1.30.14', 'v1.34.1'), fact('kubernetesVersion: v1.34.1')];
const STOP_KUBELET = steps('restart, component: kubelet, operation: stop, node: worker-1');
const installer = (name: string) => fact(`controlPlane: { installer: ${name} }`);

const MISFITS: [string, Edit[], RegExp, RegExp][] = [
  ['outage/node-not-ready', [...CURRENT, STOP_KUBELET], /^Start the kubelet/, /87615|1\.32|balancer/],
  ['outage/node-not-ready', [...CURRENT, steps('defrag, node: cp-1, duration: 3m')], /defragmentation/, /87615|1\.32|gracefully/],
  ['outage/node-not-ready', [...CURRENT, cut('worker-1')], /network cut/, /kubelet|gracefully/],
  ['outage/service-routing-stale', [from('balancer/only-instance-stopped/bad')], /load balancer/, /kube-proxy/],
  ['outage/service-unreachable', [], /^Drain nodes/, /DaemonSet|only one pod/],
  ['outage/service-unreachable', [steps('scale, workload: web, replicas: 0')], /one replica/, /Drain|batches/],
  ['outage/pods-pending', [from('workload/data-left-behind/bad')], /only one node/, /temporary node/],
  ['balancer/keeps-dead-connections', [from('balancer/keeps-dead-connections/bad-haproxy')], /^On HAProxy/, /F5/],
  ['kube-proxy/dead-watch', [swap('kubeProxyVersion', 'kubeProxyMode: ipvs, $&')], /^Upgrade/, /iptables|HTTP2/],
  ['certificate/ends-with-the-change', [installer('talos')], /^Renew/, /kubeadm|k3s/],
  ['upgrade/static-pod-refused', [swap('v1.34.9', 'v1.37.1')], /hostPath/, /feature gate/],
];

for (const [id, edits, fitting, misfit] of MISFITS)
  test(`${id} advises ${fitting} and not ${misfit}`, () => {
    const { advice } = linted(id, ...edits);
    assert.match(advice, fitting);
    assert.not.match(advice, misfit);
  });

const containerd = (node: string) => `${upgrade('containerd', '1.7.2')}, node: ${node}`;
const GROUP = [swap('name: worker-a', 'name: old\n      count: 3'), swap('node: worker-a', 'node: old-1')];

const HALF_MEASURES: [string, string, Edit[]][] = [
  ['upgrade/runtime-too-old', 'containerd is upgraded on another node', [first(containerd('worker-b'))]],
  ['upgrade/runtime-too-old', 'containerd is upgraded on another member of the group', [...GROUP, first(containerd('old-2'))]],
  ['upgrade/runtime-too-old', 'containerd is upgraded afterwards', [last(containerd('worker-a'))]],
  ['balancer/no-monitor', 'another member is disabled', [first('lb-member, member: cp-2, operation: disable')]],
  [
    'balancer/no-monitor',
    'the member is enabled again',
    [first('lb-member, member: cp-1, operation: disable', 'lb-member, member: cp-1, operation: enable')],
  ],
  ['balancer/keeps-dead-connections', 'only the kubelets restart', [last('restart, component: kubelet')]],
  ['upgrade/dockershim-gone', 'containerd is only upgraded', [first(containerd('worker-a'))]],
  [
    'kube-proxy/kernel-too-old',
    'the new kernel is not booted',
    [first('reboot, node: worker-a', `${upgrade('kernel', '6.1.0')}, node: worker-a`)],
  ],
  [
    'etcd/auth-rolling-upgrade',
    'all members are upgraded in turn',
    [swap('external', 'stacked'), swap('to: 3.5.21', '$&, role: control-plane, batch: 1')],
  ],
];

for (const [id, measure, edits] of HALF_MEASURES)
  test(`${id} stays an error if ${measure}`, () => assert.match(linted(id, ...edits).messages, /^error/));

test('an earlier upgrade counts for a member of a node group', () => {
  assert.is(linted('upgrade/runtime-too-old', ...GROUP, before('up', containerd('old-1'))).messages, '');
});

test('every cause that a condition names exists', () => {
  for (const { id, text } of catalogueTexts)
    for (const [, code] of text.matchAll(/"([^"]+)"\s+in\s+outage\.causes/g))
      assert.ok(
        CAUSE_CODES.some((known) => known === code),
        `${id}: ${code}`,
      );
});

function load(fix: string, relation = 'outage') {
  const text = `fix: ${fix}\nseverity: error\nconfidence: high\nfor: { row: ${relation} }\nsay: a\nwhy: b\nsources: [c]\n`;
  return loadRules([{ id: 'outage/own', file: 'rule.yaml', text }]);
}

const adviceFor = (fix: string) => lint(load(fix).rules[0], caseText('outage/pod-network/bad')).advice;

test('a custom rule has one text, or items with causes and conditions', () => {
  assert.is(adviceFor('Use {{ this }}.'), 'Use {{ this }}.');
  assert.is(adviceFor('[{ causes: [scaled], say: A. }, { causes: [scaled, label-changed], say: Or b. }, C.]'), 'B. C.');
  assert.is(adviceFor('[{ when: cluster.managed, say: A. }, { when: cluster.etcdTopology == "stacked", say: Unknown. }]'), 'Unknown.');
});

test('an unforeseen cause gets no advice of another cause', () => {
  assert.is(adviceFor('[{ causes: [scaled], say: A. }]'), 'Remove one of the causes, or announce the downtime.');
});

test('a mistake in a list is reported at its column', () => {
  const problems = (fix: string, relation?: string) =>
    load(fix, relation)
      .problems.map(({ message, location }) => `${location.column} ${message}`)
      .join();
  assert.match(problems('[]'), /^6 "fix" must not be empty/);
  assert.match(problems('[1]'), /^7 an item of "fix"/);
  assert.match(problems('[{ cause: [scaled], say: A }]'), /^9 unknown field "cause".*causes/);
  assert.match(problems('[{ causes: [scald], say: A }]'), /^18 unknown cause "scald".*scaled/);
  assert.match(problems('[{ causes: scaled, say: A }]'), /^17 "causes" must be a list/);
  assert.match(problems('[{ causes: [scaled], say: A }]', 'step'), /^9 "causes" requires/);
  assert.match(problems('[{ when: true, say: A }]'), /^15 "when" must be a string/);
  assert.match(problems('[{ when: cluster.name, say: A }]'), /^15 expected a bool/);
});

test.run();
