import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../src/input/load/read.js';
import { parseInput } from '../../src/input/read/parse.js';
import type { Finding } from '../../src/model/finding.js';
import type { Timeline } from '../../src/model/timeline.js';
import { apiServerStop } from '../../src/kubernetes/procedure/api-server.js';
import { assess } from '../../src/report/simulation/assessment.js';
import { cardRows } from '../../src/report/simulation/card-text.js';
import { liveText } from '../../src/report/simulation/live.js';
import { rehearsals } from '../../src/report/simulation/rehearsal.js';
import { BEFORE_THE_CHANGE, stepCards } from '../../src/report/simulation/step-cards.js';
import { createReplay } from '../../src/engine/simulate/engine/state.js';
import { anchorAsPlanned } from '../../src/engine/simulate/plan/as-planned.js';
import { simulate } from '../../src/advice/mitigations/simulate.js';

import { sourcesOf } from './build.js';
import { long } from '../long.js';
const test = suite('report: during the change');

const example = (name: string): string => readFileSync(new URL(`../../examples/master-reboot/${name}`, import.meta.url), 'utf8');
const { inventory, plan } = read(['inventory.yaml', 'plan.yaml'].map((file) => parseInput({ file, text: example(file) }))).pairs[0]!;
const timeline = simulate(inventory, plan);
const EMPTY = { at: 0, steps: [], ended: false, hosts: [], balancers: [], clients: [] };
const LIVE = { cards: false, rehearse: false, verbose: false };
const judged = (of: Timeline, findings: Finding[] = [], accepted: Finding[] = []) =>
  assess(
    {
      findings,
      invalid: false,
      suppressed: accepted.map((one) => ({ finding: one, suppression: { by: 'config', rules: [], place: plan.at } })),
    },
    of,
  );
const cardsOf = (...args: Parameters<typeof judged>) => stepCards(judged(...args), BEFORE_THE_CHANGE);
const printed = (live: Partial<Parameters<typeof liveText>[1]>, assessment = judged(timeline), columns = 100) =>
  liveText(
    assessment,
    { ...LIVE, states: [EMPTY], ...live },
    sourcesOf({ 'plan.yaml': example('plan.yaml'), 'inventory.yaml': example('inventory.yaml') }),
    { colour: false, unicode: false, columns },
  );
/** The screen of `--now` with one line for each text. */
const now = (ms: number, assessment = judged(timeline)) =>
  printed({ present: { now: ms, holds: new Map() }, verbose: true }, assessment).replace(
    /(?<=^.{88,})\n {14}(?![A-Z]|do not|restart the)/gm,
    ' ',
  );
const outage = (severity: Finding['severity'], of: Timeline, kind: string): Finding => ({
  rule: `outage/${kind}`,
  severity,
  confidence: 'high',
  message: kind,
  evidence: [{ place: plan.at, label: '' }],
  references: [],
  plan: of.plan,
  cluster: of.cluster,
  impacts: of.impacts.flatMap((impact, index) => (impact.kind === kind ? index : [])),
});

test('a stopped member that is not yet marked down is shown as still in rotation', () => {
  const balancers = [
    {
      name: 'api',
      members: [
        { name: 'cp-1', inRotation: true, up: true },
        { name: 'cp-2', inRotation: true, up: false },
        { name: 'cp-3', inRotation: true, up: true },
      ],
    },
  ];
  assert.match(printed({ states: [{ ...EMPTY, balancers }] }), 'api: cp-1 and cp-3 in rotation; cp-2 unresponsive but still in rotation');
});

test('hosts that are down are listed in the order of their numbers', () => {
  const hosts = ['w-10', 'w-2', 'w-1'].map((name) => ({ name, up: false }));
  assert.match(printed({ states: [{ ...EMPTY, hosts }] }), 'w-1, w-2 and w-10 are down');
});

test('DNS endpoints are named by their pods, also after these are gone', () => {
  const steps = plan.steps.map(({ replacement: _, ...step }: (typeof plan.steps)[number] & { replacement?: unknown }) => step);
  const state = createReplay(inventory, { ...plan, steps }).stateAt(240_000);
  assert.match(JSON.stringify(state.dns), /new address/);
  const text = printed({ states: [state], verbose: true }).replace(/\s+/g, ' ');
  assert.match(
    text,
    /DNS coredns-b on master-2 and the replacement for coredns-a.*still sending DNS queries to coredns-a on master-1 \(dead\)/,
  );
  assert.not.match(text, /new address|10\.244/);
});

test('every step has a card with expected effects, normal symptoms, abort criteria and rollback', () => {
  const cards = cardsOf(timeline);
  assert.equal(
    cards.map(({ step }) => step),
    plan.steps.map(({ id }) => id),
  );
  const [first, second] = cards;
  assert.ok(first!.seen.some((text) => /routing is stale on ~21 nodes/.test(text)));
  assert.ok(first!.normal.some((text) => /master-3 NotReady while this step runs/.test(text)));
  assert.ok(first!.stop.some((text) => /has run 3m/.test(text)));
  assert.match(first!.back, /none/);
  assert.ok(second!.seen.some((text) => /DNS lookups fail/.test(text)));
  assert.ok(second!.stop.some((text) => /endpoints-in-api/.test(text)));
  for (const card of cards) assert.ok(card.back.length > 0 && card.seen.length + card.normal.length > 0);
});

long(test)("the card of a looped step lists each iteration's effects once, and none from later steps", () => {
  const text = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: roll }
spec:
  inventory: inventory.yaml
  steps:
    - id: masters
      each: { role: control-plane, batch: 1 }
      steps:
        - { id: empty, action: evict, pods: coredns, duration: 20s }
        - { id: boot, action: reboot, mode: abrupt, duration: 3m }
        - { id: open, action: uncordon, duration: 1s }
`;
  const files = [parseInput({ file: 'inventory.yaml', text: example('inventory.yaml') }), parseInput({ file: 'plan.yaml', text })];
  const rolled = read(files).pairs[0]!;
  const [empty, boot, open] = cardsOf(simulate(rolled.inventory, rolled.plan));
  assert.is(boot!.seen.filter((one) => one.startsWith('Service routing is stale')).length, 1);
  assert.ok(empty!.seen.some((one) => /^DNS lookups fail on ~\d+ nodes/.test(one)));
  assert.ok(boot!.normal.includes('a node is NotReady while its batch runs'));
  assert.ok(boot!.stop.includes('one batch has run 3m and has not ended'));
  assert.equal([open!.seen, open!.normal, open!.stop], [[], [], []]);
});

test("the plan's own rollback takes precedence over the default one", () => {
  const [step] = timeline.steps;
  const own = { ...timeline, steps: [{ ...step!, step: { ...step!.step, rollback: './unpatch.sh' } }] };
  assert.is(cardsOf(own)[0]!.back, './unpatch.sh');
});

test('the card of a graceful stop starts the kubelet again, and an unknown command is not said to need no rollback', () => {
  const [first] = timeline.steps;
  const run = (fields: object) =>
    cardsOf({ ...timeline, impacts: [], steps: [{ ...first!, step: { ...first!.step, action: 'run', ...fields } }] })[0]!;
  assert.match(run(apiServerStop(inventory)!).rollbackCommands.join(), /^ssh .*master-3 sudo systemctl start kubelet$/);
  assert.match(run({ command: './patch.sh' }).back, /^unknown/);
});

test('without --started, fixes are simulated only for the steps that have not begun by then', () => {
  const late = simulate(inventory, anchorAsPlanned(inventory, plan, 60_000));
  assert.equal(
    late.steps.map(({ from }) => from),
    timeline.steps.map(({ from }) => from),
  );
  const text = now(60_000, judged(late, [outage('error', late, 'dns-resolution')])).replace(/\s+/g, ' ');
  assert.match(text, /what would help: .*restart kube-proxy/);
  assert.not.match(text, /gracefully/, 'it is too late for that');
});

test('a card gives the commands of the first batch, even if that takes no time', () => {
  const [first] = timeline.steps;
  const batches = [0, 1].map((n) => ({ ...first!, id: `reboot#${n + 1}`, from: n * 1000, to: n * 2000 }));
  assert.is(cardsOf({ ...timeline, impacts: [], steps: batches })[0]!.batch, 'reboot#1');
});

test('a step with an error finding or an unrecognized command is never called safe, even without a simulated impact', () => {
  const text = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec:
  inventory: inventory.yaml
  steps:
    - { id: look, action: wait, duration: 1m }
    - { id: kubelets, action: upgrade, component: kubelet, node: worker-master-1, to: v1.18.8, duration: 2m }
    - { id: after, action: wait, duration: 1m }
`;
  const files = [parseInput({ file: 'inventory.yaml', text: example('inventory.yaml') }), parseInput({ file: 'plan.yaml', text })];
  const quiet = read(files).pairs[0]!;
  const withoutImpacts = { ...simulate(quiet.inventory, quiet.plan), impacts: [] };
  const place = { file: 'plan.yaml', pointer: '/0/spec/steps/1' };
  const finding = (rule: string, severity: 'error' | 'warning', steps: readonly string[]): Finding => ({
    rule,
    severity,
    confidence: 'high',
    message: 'the kubelet does not start',
    evidence: [{ place, label: '' }],
    references: [],
    plan: withoutImpacts.plan,
    cluster: withoutImpacts.cluster,
    steps,
  });
  const findings = [
    finding('upgrade/dockershim-gone', 'error', ['kubelets#1']),
    finding('plan/no-rollback', 'warning', ['look']),
    finding('outage/dns-resolution', 'error', ['look']),
    { ...finding('upgrade/dockershim-gone', 'error', ['look']), cluster: 'another' },
  ];
  assert.equal(
    cardsOf(withoutImpacts, findings).map(({ first }) => first),
    [[], ['the kubelet does not start [upgrade/dockershim-gone]'], []],
  );
  assert.match(now(30_000, judged(withoutImpacts)), /next {6}safe: nothing breaks from kubelets on/);
  const before = now(30_000, judged(withoutImpacts, findings));
  assert.match(before, /next {6}not safe at kubelets: the kubelet does not start \[upgrade\/dockershim-gone\]\s/);
  assert.match(before, /do {8}do not start kubelets until that is fixed\n/);
  const after = now(90_000, judged(withoutImpacts, findings));
  assert.match(after, /error {5}the kubelet does not start[^]*do {8}stop the plan/);
  assert.not.match(after, /safe|continue with|nothing is predicted/);
  const unread = { ...withoutImpacts, coverage: { total: 3, simulated: 2, unrecognized: [place] } };
  assert.match(now(30_000, judged(unread)), /unknown {3}INCOMPLETE: 2 of 3/);
  assert.not.match(now(30_000, judged(unread)), /safe/);
  assert.equal(
    cardsOf(unread).map(({ start }) => start),
    ['yes', 'unknown', 'yes'],
  );
});

test('a rollback needs an etcd restore only if the upgraded component writes to etcd', () => {
  const back = (component: string | undefined) => {
    const [step] = timeline.steps;
    const upgrade = { ...step!.step, action: 'upgrade' as const, ...(component !== undefined && { component }) };
    return cardsOf({ ...timeline, impacts: [], steps: [{ ...step!, step: upgrade }] })[0]!.back;
  };
  assert.match(back('kubelet'), /^install the previous version of kubelet again/);
  for (const component of [undefined, 'cluster', 'kube-apiserver', 'etcd', 'k3s'])
    assert.match(back(component), /rollback requires a restore/);
});

test('--now shows what is broken, when it recovers, and whether the next step is safe', () => {
  const early = now(4 * 60_000);
  assert.match(early, /broken {4}DNS lookups fail on ~21 nodes, 1 of 2 lookups, all from T\+6m25s on, until T\+30m \(in\s+26m\)/);
  assert.match(early, /Service routing is stale on ~42 nodes, the last until T\+33m20s \(in 29m20s\)/);
  assert.match(early, /next {6}not safe: from evict-dns-master-2 on, the current outage gets worse/);
  assert.match(now(50 * 60_000), /every step has ended/);
  assert.match(now(50 * 60_000), /nothing is predicted/);
  assert.match(now(50 * 60_000), /do {8}restart the kubelet of the nodes that stay NotReady/, 'which only may be');
});

test('--now does not present an impact on reused source ports as an outage for all clients', () => {
  const few = { fraction: 0, pinned: true, certainty: 'possible', from: 0, to: null, worst: { from: 0, to: null, fraction: 0 } } as const;
  const names = timeline.impacts.find(({ kind }) => kind === 'dns-resolution')!;
  const screenFor = (impact: typeof names) => now(60_000, judged({ ...timeline, impacts: [impact], counterfactuals: [] }));
  assert.match(screenFor({ ...names, ...few }), /possible +DNS lookups fail for clients that reuse a source port on /);
  assert.match(screenFor({ ...names, ...few, fraction: 1 }), /possible +DNS lookups fail on /);
});

test('--now lists nodes whose names are known, whichever API server they are connected to', () => {
  const impacts = timeline.impacts.map((impact) => ({ ...impact, names: [`worker-${impact.class.kubeProxyBackend ?? 'x'}`] }));
  assert.match(
    now(4 * 60_000, judged({ ...timeline, impacts })),
    /routing is stale .*, nodes:\s+worker-master-3\s+and\s+worker-master-1\s/,
  );
});

test('an outage that depends on an assumed fact is shown as conditional, on a card and with --now', () => {
  const assumed = { ...timeline, impacts: timeline.impacts.map((impact) => ({ ...impact, assumes: ['kube-proxy uses the balancer'] })) };
  assert.match(cardsOf(assumed)[1]!.outages[0], /^DNS lookups fail .*, if kube-proxy uses the balancer \(assumed\)$/);
  assert.match(
    now(240_000, judged(assumed)).replace(/\s+/g, ' '),
    /broken DNS lookups fail .*, if kube-proxy uses the balancer \(assumed\) Service routing/,
  );
});

test("a step's card advises against starting if an outage is predicted, unless it is suppressed or only a note", () => {
  const second = (...args: [Finding[], Finding[]?]) => cardsOf(timeline, ...args)[1]!;
  const dns = (severity: Finding['severity']) => [outage(severity, timeline, 'dns-resolution')];
  const heads = (card: ReturnType<typeof second>) => cardRows(card, { isInvalid: false }).map(({ head }) => head);
  assert.equal([second(dns('error')).start, second(dns('warning')).start, second([]).start], ['no', 'if-accepted', 'if-accepted']);
  assert.equal(heads(second(dns('error'))).slice(0, 3), ['verdict', 'outage', 'fix first']);
  assert.equal(second(dns('error')).outages, ['DNS lookups fail on ~21 nodes, 1 of 2 lookups, for 27m from T+3m05s']);
  assert.equal([second([], dns('error')).start, heads(second([], dns('error')))[0]], ['yes', 'accepted']);
  assert.equal([second(dns('info')).start, heads(second(dns('info')))[0]], ['yes', 'expect']);
  for (const card of cardsOf(timeline)) assert.not.match(card.normal.join(), 'DNS lookups fail');
});

long(test)('--now and --at always fit 80x24, even with hundreds of Services, and keep the next action', () => {
  const replay = createReplay(inventory, plan);
  const like = timeline.impacts.find(({ kind }) => kind === 'dns-resolution')!;
  const services = Array.from({ length: 300 }, (_, i) => ({
    ...like,
    kind: 'service-unreachable' as const,
    target: `team/app-${i}`,
    nodes: 63,
  }));
  const crowded = judged({ ...timeline, window: { start: '23:55', duration: 900_000 }, impacts: [...timeline.impacts, ...services] });
  for (let at = 0; at < 40 * 60_000; at += 50_000) {
    const states = [replay.stateAt(at)];
    const screens = [printed({ states }, crowded, 80), printed({ states, present: { now: at, holds: new Map() } }, crowded, 80)];
    for (const screen of screens) assert.ok(screen.trimEnd().split('\n').length <= 23, screen);
    assert.match(screens[1], /^ {4}broken [^]*^ {4}do /m);
    assert.is(screens[1]!.match(/T\+/g)!.length, 1, 'only the heading has an offset');
  }
  const states = [replay.stateAt(240_000)];
  assert.match(printed({ states }, crowded), /team\/app-0, team\/app-1, team\/app-2 and 297 more/);
  assert.match(printed({ states, verbose: true }, crowded), /team\/app-299/);
  assert.match(
    printed({ states, present: { now: 240_000, holds: new Map() } }, crowded).replace(/\s+/g, ' '),
    'until 00:28:20 (+1 day) (in 29m20s)',
  );
});

test('proposes a rehearsal for each failure mechanism, with the expected times', () => {
  const all = rehearsals(timeline);
  const watch = all.find(({ refuted }) => /new pod's address/.test(refuted))!;
  assert.ok(watch.expect.some((text) => /marks the member down after 16s/.test(text)));
  assert.ok(watch.expect.some((text) => /ends 30m after the disconnect/.test(text)));
  assert.ok(
    all.some(({ do: todo }) => todo.some((text) => /ten times/.test(text))),
    'the possible defect has one too',
  );
  for (const one of all) assert.ok(one.commands.length > 0 && one.refuted.length > 0);
});

test('a rehearsal has only the steps needed to trigger an outage, and lists all outages that they cause', () => {
  const both = rehearsals(timeline).filter(({ of }) => /etcd has no quorum/.test(of));
  assert.is(both.length, 1);
  const [{ of, do: todo, expect, commands }] = both as [(typeof both)[0]];
  assert.match(of, /the API server is unavailable, T\+3m20s to T\+4m \(possible\); etcd has no quorum/);
  assert.equal(todo, [
    'T+0s cut the power of a node like master-3; Ready again after 3m',
    'T+3m20s cut the power of a node like master-1; Ready again after 3m',
    'repeat ten times',
  ]);
  assert.ok(expect.every((text) => /^sometimes .* fail T\+3m20s to T\+4m, when etcd on master-3 rejoins/.test(text)));
  assert.is(commands.length, 2);
});

test('the times of a rehearsal come from the scenario that it reproduces, not from the likely scenario', () => {
  const folder = new URL('../../examples/etcd-operator-1663/', import.meta.url);
  const files = ['inventory.yaml', 'plan.yaml'].map((file) => parseInput({ file, text: readFileSync(new URL(file, folder), 'utf8') }));
  const operator = read(files).pairs[0]!;
  const restarts = rehearsals(simulate(operator.inventory, operator.plan)).find(({ do: todo }) => /restart etcd/.test(todo[1]!))!;
  assert.equal(restarts.do.slice(0, 2), ['T+0s restart etcd on a node like master-0', 'T+30s restart etcd on a node like master-1']);
  assert.match(restarts.expect[0]!, /fail T\+30s to T\+1m30s, when installer takes no time/);
});

test.run();
