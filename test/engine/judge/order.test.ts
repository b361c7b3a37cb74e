import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { summarize, orderFindings } from '../../../src/engine/judge/findings/order.js';
import type { Finding } from '../../../src/model/finding.js';
import type { Timeline } from '../../../src/model/timeline.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { judge } from '../../../src/engine/judge/judge.js';
import { pairOf } from '../simulate/small.js';
import { catalogueRules } from './rules.js';
import { impact, worldOf } from './world.js';

const HEAD = 'apiVersion: premortem.dev/v1alpha1\nmetadata: { name: a }\n';

function finding(rule: string, pointer: string, more: Partial<Finding> = {}): Finding {
  return {
    rule,
    severity: 'error',
    confidence: 'high',
    plan: 'a',
    cluster: 'a',
    message: rule,
    evidence: [{ place: { file: 'f', pointer }, label: '' }],
    references: [],
    ...more,
  };
}
const chain = (...pointers: string[]) => ({
  evidence: pointers.map((pointer) => ({ place: { file: 'f', pointer }, label: '' })) as unknown as Finding['evidence'],
});
const brief = (findings: readonly Finding[]) => findings.map(({ rule, causeOf }) => [rule, ...(causeOf ?? [])]);

const test = suite('judge/order');

test('sorts by severity, rule and location, comparing indices numerically', () => {
  const ordered = orderFindings(
    [
      finding('b/b', '/0/10'),
      finding('b/b', '/0/2'),
      finding('a/a', '/1', { severity: 'info' }),
      finding('a/a', '/9'),
      finding('c/c', '/0', { severity: 'warning' }),
    ],
    [],
  );
  assert.equal(
    ordered.map(({ rule, evidence }) => `${rule} ${evidence[0].place.pointer}`),
    ['a/a /9', 'b/b /0/2', 'b/b /0/10', 'c/c /0', 'a/a /1'],
  );
  const turned = orderFindings([...ordered].reverse(), []);
  assert.equal(turned, ordered);
});

const ofDns: Partial<Finding> = { explains: ['dns-resolution'] };

test("a finding located in an outage's cause chain is a cause if its rule explains that kind of outage", () => {
  const ordered = orderFindings(
    [
      finding('outage/dns-resolution', '', chain('/s', '/x')),
      finding('kube-proxy/dead-watch', '/x', ofDns),
      finding('dns/other', '/y', ofDns),
    ],
    [],
  );
  assert.equal(brief(ordered), [['dns/other'], ['kube-proxy/dead-watch', 2], ['outage/dns-resolution']]);
});

test('a finding that only shares a location with an outage is reported separately', () => {
  const ordered = orderFindings(
    [
      finding('outage/api-unavailable', '', chain('/s', '/x')),
      finding('etcd/defragmented-while-joining', '/s'),
      finding('etcd/no-snapshot', '/x', { severity: 'warning' }),
      finding('dns/no-lameduck', '/x', ofDns),
    ],
    [],
  );
  assert.ok(ordered.every(({ causeOf }) => causeOf === undefined));
  assert.equal(summarize(ordered), { error: 3, warning: 1, info: 0, causes: 0 });
});

test('a finding is a cause if the simulation names its rule, wherever it is located', () => {
  const { timeline } = worldOf(`${HEAD}spec: {}\n---\n${HEAD}spec: { steps: [] }\n`, () => [
    impact('dns-resolution', { cause: [{ at: 0, event: 'x', place: { file: 'f', pointer: '/n7' }, hazard: 'kube-proxy/dead-watch' }] }),
  ]);
  const ordered = orderFindings(
    [
      finding('outage/dns-resolution', '/s', { impacts: [0] }),
      finding('kube-proxy/dead-watch', '/n1'),
      finding('kube-proxy/dead-watch', '/n1', { cluster: 'another' }),
    ],
    [timeline as Timeline],
  );
  assert.equal(brief(ordered), [['kube-proxy/dead-watch', 2], ['kube-proxy/dead-watch'], ['outage/dns-resolution']]);
});

test('no finding causes itself or an outage of another plan, and input findings cause none', () => {
  const outage = finding('outage/dns-resolution', '/s');
  const ordered = orderFindings([outage, finding('a/a', '/s', { plan: 'b', ...ofDns }), finding('input/unknown', '/s')], []);
  assert.ok(ordered.every(({ causeOf }) => causeOf === undefined));
});

test('an outage is the cause of those that it leads to, never the reverse', () => {
  const ordered = orderFindings(
    [
      finding('outage/dns-resolution', '/s'),
      finding('outage/service-routing-stale', '/s', { severity: 'warning' }),
      finding('outage/node-not-ready', '/s'),
    ],
    [],
  );
  assert.equal(brief(ordered), [['outage/dns-resolution'], ['outage/node-not-ready'], ['outage/service-routing-stale', 0]]);
});

test('the summary counts causes separately from errors', () => {
  const ordered = orderFindings(
    [finding('outage/dns-resolution', '/s'), finding('a/a', '/s', ofDns), finding('b/b', '/t', { severity: 'info' })],
    [],
  );
  assert.equal(summarize(ordered), { error: 1, warning: 0, info: 1, causes: 1 });
});

test("a fixFirst cause replaces the outage's fix, or precedes it if other steps are involved", () => {
  const alone = finding('balancer/only', '/s', {
    explains: ['api-unavailable'],
    fixFirst: true,
    severity: 'error',
    steps: ['lb'],
    remediation: 'A second one.\n',
  });
  const remediationFor = (steps: readonly string[], severity: Finding['severity']) =>
    orderFindings(
      [finding('outage/api-unavailable', '', { ...chain('/s'), steps, severity, remediation: 'One at a time.\n' }), alone],
      [],
    ).find(({ rule }) => rule === 'outage/api-unavailable')!.remediation;
  assert.is(remediationFor(['lb'], 'error'), 'A second one.\n');
  assert.is(remediationFor(['lb'], 'warning'), 'A second one.\n');
  assert.is(remediationFor(['lb', 'cp-1'], 'error'), 'A second one.\nOne at a time.\n');
  const other = orderFindings([finding('outage/dns-resolution', '', { ...chain('/s'), remediation: 'Else.' }), alone], []);
  assert.is(other.find(({ rule }) => rule === 'outage/dns-resolution')!.remediation, 'Else.');
});

test('a partial API outage is separate from a total one', () => {
  const member = (name: string) => ({ name, roles: ['control-plane'], kubeletVersion: 'v1.30.4', kubeProxyVersion: 'v1.30.4' });
  const { inventory, plan } = pairOf({
    spec: { nodes: ['cp-1', 'cp-2', 'cp-3'].map(member), etcd: { topology: 'stacked' } },
    steps: [
      { id: 'out', action: 'etcd-member', operation: 'remove', member: 'cp-1', duration: '1m' },
      { id: 'down', action: 'reboot', node: 'cp-2', mode: 'graceful', duration: '4m' },
    ],
  });
  const { findings } = judge(catalogueRules, { inventory, plan, timeline: simulate(inventory, plan) });
  const messages = findings.filter(({ rule }) => rule === 'outage/api-unavailable').map(({ message }) => message);
  assert.is(messages.length, 2, messages.join('; '));
  assert.ok(
    messages.some((message) => message.startsWith('the API is unavailable for 4m from T+1m')),
    messages.join('; '),
  );
  assert.ok(
    messages.some((message) => /1 of 3 new API connections hang or fail/.test(message)),
    messages.join('; '),
  );
});

test('the outages of several single-pod Services in one drain are one warning', () => {
  const named = ['shop', 'blog'].map((name) => ({ name, namespace: name, labels: { app: name } }));
  const { inventory, plan } = pairOf({
    spec: {
      workloads: named.map((own) => ({ ...own, kind: 'Deployment', replicas: 1, pods: [{ name: `${own.name}-1`, node: 'worker-1' }] })),
      services: named.map(({ labels, ...own }) => ({ ...own, selector: labels })),
    },
    steps: [{ id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } }],
  });
  const { findings } = judge(catalogueRules, { inventory, plan, timeline: simulate(inventory, plan) });
  assert.equal(
    findings.filter(({ rule }) => rule === 'outage/service-unreachable').map(({ severity, message }) => `${severity} ${message}`),
    ['warning all connections to blog/blog and shop/shop fail for 14s from T+1s: no other pod can take over'],
  );
});

test('a blocked drain names its node and PodDisruptionBudget, or the workload if the budget is unnamed', () => {
  const messageFor = (budget: object) => {
    const web = { name: 'web', namespace: 'shop', kind: 'Deployment', replicas: 1, budget, pods: [{ name: 'web-1', node: 'worker-1' }] };
    const { inventory, plan } = pairOf({
      spec: { workloads: [web] },
      steps: [{ id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } }],
    });
    const { findings } = judge(catalogueRules, { inventory, plan, timeline: simulate(inventory, plan) });
    return findings.find(({ rule }) => rule === 'outage/drain-blocked')?.message;
  };
  assert.is(
    messageFor({ name: 'web-pdb', minAvailable: 1 }),
    'drain of worker-1 is blocked indefinitely by PodDisruptionBudget shop/web-pdb from T+0s',
  );
  assert.is(messageFor({ minAvailable: 1 }), 'drain of worker-1 is blocked indefinitely by the PodDisruptionBudget of shop/web from T+0s');
});

test.run();
