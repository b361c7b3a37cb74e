/** Small edits of the published incident's files, and the results that must follow. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Timeline } from '../../../src/model/timeline.js';
import { folderWith, premortem } from '../../cli/premortem.js';
import {
  clock,
  likelyEnd,
  found,
  intervals,
  INVENTORY,
  lint,
  PLAN,
  simulateTexts,
  readTexts,
  swap,
  affectedClass,
  worst,
} from './story.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { long } from '../../long.js';

const test = suite('variants of the incident');

/** Kubelets that may stay NotReady: each such impact is possible and endless. */
function exposed(timeline: Timeline): string[] {
  return timeline.impacts
    .filter(({ kind, to, certainty }) => kind === 'node-not-ready' && to === null && certainty === 'possible')
    .map(affectedClass);
}
/** The certain or likely NotReady impacts. */
const notReady = (timeline: Timeline) => intervals(timeline, 'node-not-ready', ({ certainty }) => certainty !== 'possible');
const masters = ['master-3', 'master-1', 'master-2'];

/** With `reset`, the load balancer closes the connections at mark-down, at most 16 s after each stop. */
function assertReset(timeline: Timeline, [first, second, third]: readonly [string, string, string], rules: readonly string[]): void {
  assert.equal(intervals(timeline, 'service-routing-stale'), { 'master-3': [first], 'master-1': [second], 'master-2': [third] });
  assert.equal(intervals(timeline, 'dns-resolution'), {});
  // The health check bounds this in every timing.
  assert.equal(worst(timeline, 'service-routing-stale'), { 'master-3': [first], 'master-1': [second], 'master-2': [third] });
  assert.equal(exposed(timeline), masters);
  assert.ok(rules.includes('error kubelet/dead-connection-pool'), 'the defect lives in the client');
  for (const gone of ['outage/dns-resolution', 'balancer/keeps-dead-connections', 'kube-proxy/dead-watch'])
    assert.ok(!rules.some((rule) => rule.endsWith(gone)), gone);
}

long(test)('serviceDownAction reset in the file removes the impacts of the load balancer, but not those of the kubelets', () => {
  const inventory = swap(INVENTORY, ['serviceDownAction: none', 'serviceDownAction: reset']);
  assertReset(simulateTexts(inventory), ['0:00 to 0:16', '3:20 to 3:36', '6:40 to 6:56'], found(lint(inventory)));
});

long(test)('serviceDownAction reset by a step before the first reboot has the same effect as in the file, ten seconds later', () => {
  const plan = swap(PLAN, [
    '  steps:\n',
    '  steps:\n    - { id: lb, action: configure, duration: 10s, set: { "loadBalancers/apiserver-vip/serviceDownAction": reset } }\n',
  ]);
  assertReset(simulateTexts(INVENTORY, plan), ['0:10 to 0:26', '3:30 to 3:46', '6:50 to 7:06'], found(lint(INVENTORY, plan)));
});

test('setting serviceDownAction reset after the last reboot does not close connections that are already dead', () => {
  const plan = `${PLAN}    - { id: lb, action: configure, duration: 10s, set: { "loadBalancers/apiserver-vip/serviceDownAction": reset } }\n`;
  assert.equal(intervals(simulateTexts(INVENTORY, plan), 'dns-resolution'), intervals(simulateTexts(), 'dns-resolution'));
});

long(test)('on v1.20.15 nothing outlasts the health check, and golang/go#48810 is reported as an assumption', () => {
  const inventory = swap(INVENTORY, ['v1.18.6', 'v1.20.15']);
  const timeline = simulateTexts(inventory);
  // 30 s without a frame, 15 s without an answer.
  assert.equal(worst(timeline, 'service-routing-stale'), {
    'master-3': ['0:00 to 0:45'],
    'master-1': ['3:20 to 4:05'],
    'master-2': ['6:40 to 7:25'],
  });
  assert.equal(intervals(timeline, 'dns-resolution'), {});
  assert.equal(intervals(timeline, 'node-not-ready'), {});
  const { findings } = lint(inventory);
  assert.ok(!findings.some(({ rule }) => rule === 'kubelet/dead-connection-pool'));
  const residual = findings.find(({ rule }) => rule === 'kube-proxy/dead-watch')!;
  assert.is(residual.severity, 'info');
  assert.match(residual.message, /can hang while checking/);
  assert.ok(residual.references.some((link) => link.endsWith('golang/go/issues/48810')));
});

long(test)('CoreDNS on two workers and no evictions: stale rules, but no DNS outage, because no pod moves', () => {
  const inventory = swap(INVENTORY, ['node: master-1, ip', 'node: worker-1, ip'], ['node: master-2, ip', 'node: worker-2, ip']);
  const plan = PLAN.replace(/ {4}- id: evict-dns[^]*?(?= {4}- id: reboot)/g, '');
  const timeline = simulateTexts(inventory, plan);
  assert.equal(intervals(timeline, 'service-routing-stale'), {
    'master-3': ['0:00 to 30:00'],
    'master-1': ['3:00 to 33:00'],
    'master-2': ['6:00 to 36:00'],
  });
  assert.equal(intervals(timeline, 'dns-resolution'), {});
  const rules = found(lint(inventory, plan));
  assert.ok(!rules.some((rule) => /dns/.test(rule)), rules.join(', '));
  assert.ok(rules.includes('warning outage/service-routing-stale'));
});

test('35 minutes after each reboot: every keepalive fires before the next pod moves, but the window is exceeded', () => {
  const plan = swap(PLAN, ['      duration: 3m\n', '      duration: 3m\n      wait: 35m\n']);
  const timeline = simulateTexts(INVENTORY, plan);
  assert.equal(intervals(timeline, 'dns-resolution'), {});
  assert.equal(intervals(timeline, 'service-routing-stale'), {
    'master-3': ['0:00 to 30:00'],
    'master-1': ['38:20 to 68:20'],
    'master-2': ['76:40 to 106:40'],
  });
  assert.equal(exposed(timeline), masters);
  assert.is(likelyEnd(timeline), '114:40');
  assert.ok(lint(INVENTORY, plan).findings.some(({ rule, message }) => rule === 'input/window' && message.includes('1h54m40s')));
});

test('a wait that ends just before the keepalive still leaves DNS outages', () => {
  // The pods move at 29:00 and 58:20, each a minute before the nodes via master-3 and master-1 reconnect.
  const plan = swap(PLAN, ['      duration: 3m\n', '      duration: 3m\n      wait: 26m\n']);
  assert.equal(intervals(simulateTexts(INVENTORY, plan), 'dns-resolution'), {
    'master-3': ['29:05 to 30:00, 1/2'],
    'master-1': ['58:25 to 59:20, 1/2'],
  });
});

test('with graceful stops, every connection ends with a FIN, and no watch goes stale', () => {
  const plan = swap(PLAN, ['mode: abrupt', 'mode: graceful']);
  const timeline = simulateTexts(INVENTORY, plan);
  for (const kind of ['service-routing-stale', 'dns-resolution', 'node-not-ready'] as const)
    assert.equal(intervals(timeline, kind), {}, kind);
  const rules = found(lint(INVENTORY, plan));
  for (const rule of ['balancer/keeps-dead-connections', 'kube-proxy/dead-watch', 'kubelet/dead-connection-pool'])
    assert.ok(!rules.some((one) => one.endsWith(rule)), rule);
});

long(test)('without a stop mode, graceful and abrupt stops are both simulated, and the verdict names the mode as the deciding fact', () => {
  const plan = PLAN.replace(/ +mode: abrupt.*\n/g, '');
  const timeline = simulateTexts(INVENTORY, plan);
  assert.equal(intervals(timeline, 'dns-resolution'), intervals(simulateTexts(), 'dns-resolution'));
  assert.ok(timeline.impacts.filter(({ kind }) => kind === 'dns-resolution').every(({ certainty }) => certainty === 'likely'));
  const [pivot, ...others] = timeline.pivots;
  assert.equal(others, []);
  assert.match(pivot!.fact, /mode/);
  assert.equal(
    pivot!.values.map(({ value, error }) => [value, error]),
    [
      ['abrupt', true],
      ['graceful', false],
    ],
  );
  const { folder, remove } = folderWith({ 'inventory.yaml': INVENTORY, 'plan.yaml': plan });
  const { status, stdout } = premortem(['lint', folder]);
  remove();
  assert.is(status, 1);
  assert.match(stdout.trimEnd().split('\n\n').at(-1)!.replaceAll('\n', ' '), /No error is predicted if [^:]*\bmode\b[^:]* is graceful\./);
});

long(test)('if replacement pods are unspecified, every placement and address is simulated, and the worst case stays', () => {
  const plan = PLAN.replace(/ +replacement:.*\n/g, '');
  const timeline = simulateTexts(INVENTORY, plan);
  const { pairs } = readTexts(INVENTORY, plan);
  const whole = simulate(pairs[0]!.inventory, pairs[0]!.plan, { runs: 100_000 });
  assert.is(whole.scope.exhaustive, true);
  assert.is(timeline.scope.exhaustive, true);
  assert.is(timeline.scope.assignments, whole.scope.assignments);
  const cases = (one: Timeline) =>
    one.impacts
      .filter(({ kind }) => kind === 'dns-resolution')
      .map((impact) => `${affectedClass(impact)} ${clock(impact.worst.to)} ${impact.worst.fraction}`);
  assert.equal(cases(timeline), cases(whole));
  // In the original plan, 10.244.0.2 is reused at 6:40. Without that, the nodes via master-3 have no DNS until 30:00.
  assert.equal(worst(timeline, 'dns-resolution')['master-3']!.at(-1), '6:25 to 30:00, all');
  assert.match(
    lint(INVENTORY, plan)
      .findings.map(({ message }) => message)
      .join('\n'),
    /DNS lookups fail on ~42 of 63 nodes for 30m from T\+3m05s/,
  );
});

test('an unknown serviceDownAction is not assumed to be the safe one', () => {
  // F5's default is none, so without the line the outage is the same, but only likely.
  const inventory = INVENTORY.replace(/ +serviceDownAction:.*\n/, '');
  const timeline = simulateTexts(inventory);
  assert.equal(intervals(timeline, 'dns-resolution'), intervals(simulateTexts(), 'dns-resolution'));
  assert.ok(timeline.impacts.some(({ kind, certainty }) => kind === 'dns-resolution' && certainty === 'likely'));
  assert.equal(notReady(timeline), {});
});

test.run();
