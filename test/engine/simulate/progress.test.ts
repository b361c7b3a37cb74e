import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Inventory } from '../../../src/model/inventory.js';
import type { Plan } from '../../../src/model/plan.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { anchorToProgress } from '../../../src/engine/simulate/plan/progress.js';
import { withFault } from '../../../src/engine/simulate/plan/fault.js';
import { executionsOf } from '../../../src/engine/simulate/plan/executions.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { createReplay } from '../../../src/engine/simulate/engine/state.js';
import { findOrderConflict } from '../../../src/engine/simulate/plan/progress-events.js';
import { long } from '../../long.js';

const test = suite('a plan in progress');

const example = (name: string): string => readFileSync(new URL(`../../../examples/master-reboot/${name}`, import.meta.url), 'utf8');
const pair = (): { inventory: Inventory; plan: Plan } =>
  read(['inventory.yaml', 'plan.yaml'].map((file) => parseInput({ file, text: example(file) }))).pairs[0]!;

const min = 60_000;
const progressOf = (began: Record<string, number>, now: number, ended: Record<string, number> = {}) => ({
  began: new Map(Object.entries(began)),
  ended: new Map(Object.entries(ended)),
  startedGroups: new Set<string>(),
  now,
});
const anchoredPlan = (began: Record<string, number>, now: number, ended?: Record<string, number>): Plan =>
  anchorToProgress(pair().inventory, pair().plan, progressOf(began, now, ended)).plan;

long(test)('steps begin at their reported times, and those in between fill the available time', () => {
  const plan = anchoredPlan({ 'reboot-master-3': 0, 'reboot-master-1': 10 * min }, 11 * min);
  const { steps } = simulate(pair().inventory, plan);
  const of = (id: string) => steps.find((step) => step.id === id)!;
  assert.is(of('reboot-master-3').to, 3 * min, 'there was time enough for its own length');
  assert.is(of('reboot-master-1').from, 10 * min);
  assert.ok(of('evict-dns-master-1').to <= 10 * min);
  assert.is(of('evict-dns-master-2').from, 13 * min);
});

test('steps that finished earlier than planned are shortened, not overlapped', () => {
  const { steps } = simulate(pair().inventory, anchoredPlan({ 'reboot-master-3': 0, 'evict-dns-master-1': 2 * min }, 2 * min + 5000));
  assert.is(steps[0]!.to, 2 * min);
  assert.is(steps[1]!.from, 2 * min);
});

long(test)('an overdue step counts as still running, with an unknown end', () => {
  const plan = anchoredPlan({ 'reboot-master-3': 0 }, 13 * min);
  const { lasts } = plan.course!.known!.get('reboot-master-3')!;
  assert.ok(lasts!.least === 13 * min && lasts!.likely > 13 * min && lasts!.most >= 26 * min);
  const { impacts } = simulate(pair().inventory, plan);
  assert.ok(
    impacts.some(({ kind, from }) => kind === 'service-routing-stale' && from === 0),
    'what it broke stays broken from its beginning on',
  );
});

long(test)('a step with a wait is assumed to have ended on time', () => {
  const { inventory, plan } = pair();
  const wait = { least: 15 * min, likely: 15 * min, most: 15 * min };
  const waiting = { ...plan, steps: plan.steps.map((step, index) => (index === 0 ? { ...step, wait } : step)) };
  const next = (now: number) => {
    const { steps } = simulate(inventory, anchorToProgress(inventory, waiting, progressOf({ 'reboot-master-3': 0 }, now)).plan);
    return steps.slice(0, 2).map(({ from, to }) => [from, to]);
  };
  assert.equal(next(10 * min)[0], [0, 3 * min]);
  assert.is(next(10 * min)[1]![0], 18 * min, 'as if nobody had asked');
  assert.is(next(40 * min)[1]![0], 40 * min + 1000, 'the next step has not begun');
});

long(test)('after a step has ended, only its wait delays the next', () => {
  const { inventory, plan } = pair();
  const next = (wait: number, ended: number) => {
    const waiting = { least: wait, likely: wait, most: wait };
    const slow = { ...plan, steps: plan.steps.map((step, index) => (index === 0 ? { ...step, wait: waiting } : step)) };
    const made = anchorToProgress(inventory, slow, progressOf({ 'reboot-master-3': 0 }, 4 * min, { 'reboot-master-3': ended }));
    return simulate(inventory, made.plan)
      .steps.slice(0, 2)
      .map(({ from, to }) => [from, to]);
  };
  assert.equal(next(0, 2 * min)[0], [0, 2 * min]);
  assert.is(next(0, 2 * min)[1]![0], 4 * min + 1000, 'it may begin as soon as somebody begins it');
  assert.is(next(5 * min, 2 * min)[1]![0], 7 * min);
});

test('mitigations are limited to what can be done now or later', () => {
  const { inventory } = pair();
  const helping = (plan: Plan) => simulate(inventory, plan).counterfactuals.filter(({ helps }) => helps);
  const planned = helping(pair().plan);
  assert.ok(planned.some(({ change }) => /^stop kube-apiserver .* before reboot-master-3, reboot-master-1/.test(change)));
  assert.ok(planned.some(({ kind }) => kind === 'version'));
  assert.ok(planned.every(({ atOnce }) => !atOnce));

  const first = { 'reboot-master-3': 0, 'reboot-master-1': 10 * min };
  const between = helping(anchoredPlan(first, 14 * min, { 'reboot-master-1': 13 * min }));
  const proxies = between.find(({ change }) => change.startsWith('restart kube-proxy'))!;
  assert.is(proxies.change, 'restart kube-proxy on every node now, and after reboot-master-2');
  assert.is(proxies.atOnce, true);
  assert.not.ok(between.some(({ kind }) => kind === 'version'));

  const late = helping(anchoredPlan({ ...first, 'reboot-master-2': 20 * min }, 24 * min, { 'reboot-master-2': 23 * min })).map(
    ({ change }) => change,
  );
  assert.ok(late.includes('restart kube-proxy on every node now'), late.join('\n'));
  assert.ok(late.some((change) => /^delete the member's connections on apiserver-vip \(master-3.*\) now$/.test(change)));
  assert.not.ok(
    late.some((change) => /^(stop kube-apiserver|wait|run) /.test(change)),
    'these reboots are over',
  );
});

test('a blocked drain gets a mitigation that can be applied now', () => {
  const text = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  kubernetesVersion: v1.31.9
  nodes: [{ name: w-1 }, { name: w-2 }, { name: w-3 }]
  workloads: [{ name: web, namespace: shop, kind: Deployment, replicas: 2, pods: [{ name: a, node: w-1 }, { name: b, node: w-2 }], budget: { minAvailable: 2 } }]
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec:
  steps:
    - { id: rest, action: wait, duration: 1m }
    - { id: drain, action: drain, node: w-1, flags: { ignoreDaemonsets: true }, duration: 1m }
`;
  const { inventory, plan } = read([parseInput({ file: 'c.yaml', text })]).pairs[0]!;
  const { counterfactuals } = simulate(inventory, anchorToProgress(inventory, plan, progressOf({ drain: min }, 9 * min)).plan);
  assert.equal(
    counterfactuals.flatMap(({ change, atOnce, helps }) => (helps ? [[change.replace(/ \(.*/, ''), atOnce]] : [])),
    [
      ['scale shop/web to 3 now', true],
      ['relax the disruption budget of shop/web to allow one eviction during the change', undefined],
    ],
  );
});

test('reported times that contradict the order of the plan are detected', () => {
  const { inventory, plan } = pair();
  const moves = executionsOf(inventory, plan);
  const conflict = (began: Record<string, number>, ended = {}) => findOrderConflict(moves, progressOf(began, 9 * min, ended));
  assert.is(conflict({ 'reboot-master-3': 0, 'reboot-master-1': min }), undefined);
  assert.equal(conflict({ 'reboot-master-3': 2 * min, 'reboot-master-1': min })?.later, { step: 'reboot-master-1', what: 'began' });
  assert.equal(conflict({ 'reboot-master-3': 2 * min }, { 'reboot-master-3': min })?.later, { step: 'reboot-master-3', what: 'ended' });
});

test('the state at T+9m10s shows which clients see which endpoints, and why', () => {
  const { inventory, plan } = pair();
  const state = createReplay(inventory, plan).stateAt(9 * min + 10_000);
  assert.equal(state.steps, ['reboot-master-2']);
  assert.equal(
    state.hosts.map(({ name }) => name),
    ['master-2'],
  );
  assert.equal(
    state.balancers[0]!.members.filter(({ inRotation }) => !inRotation).map(({ name }) => name),
    ['master-2'],
  );
  const via = (backend: string) =>
    state.clients.find((one) => one.component === 'kube-proxy' && one.backend === backend && one.deafSince !== undefined)!;
  // Stale since the first reboot: both pods have moved, and one address now belongs to another pod.
  assert.equal(via('master-3').endpoints, [
    { address: '10.244.0.2', alive: true, pod: 'the replacement for coredns-b', host: 'master-1' },
    { address: '10.244.1.2', alive: false, pod: 'coredns-b', host: 'master-2' },
  ]);
  assert.equal(via('master-1').endpoints, [
    { address: '10.244.1.2', alive: false, pod: 'coredns-b', host: 'master-2' },
    { address: '10.244.2.2', alive: true, pod: 'the replacement for coredns-a', host: 'master-3' },
  ]);
  assert.ok(via('master-3').why.some(({ hazard }) => hazard === 'kube-proxy/dead-watch'));
  const proxies = state.clients.filter(({ component }) => component === 'kube-proxy').reduce((sum, { nodes }) => sum + nodes, 0);
  assert.ok(Math.abs(proxies - 63) < 1e-6, `${proxies} of 63 nodes are accounted for`);
});

test('stopped workers are shown as down, for merged batches only those of the current round', () => {
  const { inventory } = pair();
  const roll = {
    kind: 'action',
    id: 'roll',
    action: 'reboot',
    mode: 'graceful',
    nodes: { names: ['worker'] },
    batch: 2,
    duration: { least: min, likely: min, most: min },
    gates: [],
    at: { file: 'plan.yaml', pointer: '/0/spec/steps/0' },
  } as const;
  const down = (at: number) =>
    createReplay(inventory, { ...pair().plan, steps: [roll] })
      .stateAt(at)
      .hosts.map(({ name, since }) => [name, since]);
  assert.equal(down(30_000), [
    ['worker-1', 0],
    ['worker-2', 0],
  ]);
  assert.equal(down(3 * min), [
    ['worker-7', 3 * min],
    ['worker-8', 3 * min],
  ]);
});

test('computes the state before the first step and after the last', () => {
  const { inventory, plan } = pair();
  const before = createReplay(inventory, { ...plan, steps: [] }).stateAt(0);
  assert.equal(before.hosts, []);
  assert.is(before.ended, true);
  const after = createReplay(inventory, plan).stateAt(60 * min);
  assert.ok(
    after.clients.every(({ deafSince, component }) => component === 'kubelet' || deafSince === undefined),
    'the keepalives have found out',
  );
});

test('the state at a given time does not depend on how far the replay has advanced', () => {
  const { inventory, plan } = pair();
  const ahead = createReplay(inventory, plan);
  while (ahead.advance());
  for (const at of [60 * min, 9 * min + 10_000, 3 * min, 0]) assert.equal(ahead.stateAt(at), createReplay(inventory, plan).stateAt(at));
});

test('a drain is in progress for as long as it is blocked', () => {
  const document = (kind: string, spec: object) =>
    JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'a' }, spec });
  const workloads = [{ name: 'web', kind: 'Deployment', budget: { minAvailable: 1 }, pods: [{ name: 'web-0', node: 'one' }] }];
  const text = [
    document('ClusterInventory', { nodes: [{ name: 'one' }, { name: 'two' }], workloads }),
    document('ChangePlan', { steps: [{ id: 'drain', action: 'drain', node: 'one' }] }),
  ].join('\n---\n');
  const { inventory, plan } = read([parseInput({ file: 'case.yaml', text })]).pairs[0]!;
  assert.equal(createReplay(inventory, plan).stateAt(60 * min).steps, ['drain']);
});

long(test)('losing a second control-plane host during a reboot loses the etcd quorum', () => {
  const { inventory, plan } = pair();
  const faulty = withFault(inventory, plan, { host: 'master-2', step: 'reboot-master-1' })!;
  const { impacts } = simulate(inventory, faulty);
  const quorum = impacts.find(({ kind, certainty }) => kind === 'etcd-no-quorum' && certainty !== 'possible')!;
  assert.is(quorum.from, 3 * min + 20_000, 'two of three members are gone from then on');
  assert.is(withFault(inventory, plan, { host: 'master-2', step: 'nothing' }), undefined);
});

test.run();
