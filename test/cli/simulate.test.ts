import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { sincePlanStart } from '../../src/cli/flags/times.js';
import type { Plan } from '../../src/model/plan.js';
import { folderWith, INVENTORY, PLAN, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli/simulate');
const EXAMPLE = 'examples/master-reboot/plan.yaml';
const at = { file: 'p', pointer: '/0' };
const planOf = (window?: { start?: string; zone?: string }): Plan => ({
  kind: 'ChangePlan',
  name: 'p',
  inventory: [],
  at,
  ...(window && { window: { ...window, at } }),
  steps: [{ kind: 'action', id: 'a', action: 'wait', gates: [], at }],
});
const min = 60_000;
const since = ({ window }: Plan, started: Record<string, string>, now: string) =>
  sincePlanStart(
    window,
    Object.entries(started).map(([step, time]) => ({ step, what: 'began' as const, time, before: 0, first: step === 'a' })),
    now,
  );

test('times of day are measured from the first step, also past midnight', () => {
  assert.is(since(planOf(), { a: '02:14' }, '02:27').now, 13 * min);
  assert.is(since(planOf(), { a: '23:54' }, '00:02').now, 8 * min);
  assert.is(since(planOf({ start: '2026-11-24T22:00' }), { a: '22:05' }, '00:05').now, 120 * min);
  assert.is(since(planOf({ start: '2026-11-24T22:00' }), { a: '22:05' }, '22:10').late, 5 * min);
});

test('without --started, the plan starts when its window opens; UTC offsets and daylight saving changes count', () => {
  assert.is(since(planOf({ start: '2026-11-24T22:00' }), {}, '22:10').now, 10 * min);
  assert.is(since(planOf({ start: '2026-11-24T22:00+01:00' }), {}, '2026-11-24T21:10Z').now, 10 * min);
  // The clocks go back at 3:00 that night: from 1:30 to 3:30 are three hours.
  assert.is(since(planOf({ start: '2026-10-25T01:30', zone: 'Europe/Berlin' }), {}, '2026-10-25T03:30').now, 180 * min);
});

test('a time that daylight saving skips is rejected, and an ambiguous time uses its first occurrence with a note', () => {
  const berlin = (start: string) => planOf({ start, zone: 'Europe/Berlin' });
  assert.throws(
    () => since(berlin('2026-03-28T23:00'), {}, '02:30'),
    (error: Error) => error.message === '--now: there is no 02:30 on 2026-03-29 in Europe/Berlin: a daylight saving change skips it',
  );
  const night = berlin('2026-10-24T23:00');
  const doubtful = since(night, {}, '02:30');
  assert.is(doubtful.now, 210 * min);
  assert.match(doubtful.twice.join(), /^02:30 comes twice on 2026-10-25 .*--now 2026-10-25T02:30\+02:00 or 2026-10-25T02:30\+01:00$/);
  assert.equal([since(night, {}, '2026-10-25T02:30+01:00').now, since(night, {}, '03:30').now], [270 * min, 330 * min]);
  assert.equal(since(night, {}, '2026-10-25T02:30+01:00').twice, []);
  for (const now of ['24:00', '2026-02-30T12:00', '12:61', '12:00+25:00']) assert.throws(() => since(night, {}, now), /--now cannot be/);
});

test('with --started and --now, the output begins with what is broken now, in clock time', () => {
  const { status, stdout } = premortem(['simulate', EXAMPLE, '--started', 'reboot-master-3=02:14', '--now', '02:27']);
  assert.is(status, 1);
  assert.match(stdout, /^NOW 02:27 \(T\+13m into the plan\)/);
  assert.match(stdout, /broken +Service routing is stale/);
  assert.match(stdout, /\n {4}hosts +master-3 is down since 02:14\n/);
  assert.ok(stdout.trimEnd().split('\n').length <= 23);
});

test('--at, --cards and --rehearse add their sections to text and JSON', () => {
  const { stdout } = premortem(['simulate', EXAMPLE, '--at', '9:10', '--cards', '--rehearse']);
  assert.match(stdout, /^AT T\+9m10s/);
  assert.match(stdout, /\nSTEP 5 reboot-master-2/);
  assert.match(stdout, /\nREHEARSE 1 /);
  const json = JSON.parse(premortem(['simulate', EXAMPLE, '-f', 'json', '--at', '9m10s', '--cards', '--rehearse']).stdout) as Record<
    string,
    unknown[]
  >;
  assert.is((json.states![0] as { at: number }).at, 550);
  assert.is(json.cards!.length, 5);
  assert.ok(json.rehearsals!.length > 0);
});

long(test)('--fault simulates a host failure, and --explore limits the number of runs and reports the limit', () => {
  const faulty = premortem(['simulate', EXAMPLE, '--fault', 'master-2@reboot-master-1']);
  assert.is(faulty.status, 1);
  assert.match(faulty.stdout, /failure of master-2/);
  const few = JSON.parse(premortem(['simulate', EXAMPLE, '-f', 'json', '--explore', '2']).stdout) as {
    scope: { exhaustive: boolean; bound?: string };
  };
  assert.is(few.scope.exhaustive, false);
  assert.ok(few.scope.bound);
});

long(test)('a host lost through --fault stays down: later steps skip it, and no mitigation targets the failure', () => {
  const later = premortem(['simulate', EXAMPLE, '--fault', 'master-2@reboot-master-1', '--at', '20m', '--verbose']);
  assert.match(later.stdout, /^AT T\+20m .*\n( .*\n)*? {4}hosts +master-2 is down since/m);
  assert.not.match(later.stdout, /in failure of master-2|after failure of master-2, /);
  assert.match(later.stdout, /reboot-master-2: reboot: skipped: master-2 is lost/);
});

test('--fault and --started accept the step names of the chart, and a batch by one of its nodes', () => {
  const { folder, remove } = folderWith({
    'inventory.yaml': INVENTORY,
    'plan.yaml': PLAN.replace(
      '{ id: only, action: wait, duration: 1m }',
      '{ id: all, action: reboot, nodes: [cp-1, cp-2], batch: 1, duration: 2m }',
    ),
  });
  const fault = (step: string) => premortem(['simulate', 'plan.yaml', '--fault', `cp-3@${step}`], { cwd: folder });
  const [first, second, none] = [fault('all#1'), fault('all@cp-2'), fault('al#2')];
  const whole = fault('all');
  const now = ['--started', 'all#1=02:00', '--ended', 'all#1=02:03', '--started', 'all@cp-2=02:05', '--now', '02:06'];
  const running = premortem(['simulate', 'plan.yaml', ...now], { cwd: folder });
  const waiting = premortem(['simulate', 'plan.yaml', ...now.slice(0, 4), '--now', '02:04', '--fault', 'cp-3@all#2'], { cwd: folder });
  remove();
  assert.is(first.status, 1, first.stderr);
  assert.is(first.stdout, whole.stdout);
  assert.match(second.stdout, /T\+2m to T\+2m +failure of cp-3/);
  assert.match(running.stdout, /^NOW 02:06 .* in progress: all#2\n(?! +assumed)/);
  assert.match(waiting.stdout, /^NOW 02:04 .* all#1 has ended; next is all#2\n/);
  assert.match(waiting.stdout, /\n {4}--fault +cp-3 fails permanently at 02:04:\d\d .* as all#2 begins\n/);
  assert.match(waiting.stdout, /\n {4}do +run without --fault to see what to do now: cp-3 has not failed yet\n/);
  assert.match(none.stderr, /no step "al#2"/);
});

test('a script that does not wait for a reboot continues at the same time, whether or not the start is reported', () => {
  const step = '{ id: all, action: reboot, nodes: [cp-1, cp-2], batch: 1, duration: 5m, async: true, wait: 10m }';
  const { folder, remove } = folderWith({
    'inventory.yaml': INVENTORY,
    'plan.yaml': PLAN.replace('{ id: only, action: wait, duration: 1m }', step),
  });
  const at = (...args: string[]) => premortem(['simulate', 'plan.yaml', ...args], { cwd: folder }).stdout;
  const screens = [at('--now', '02:00'), ...['02:01', '02:07'].map((now) => at('--started', 'all#1=02:00', '--now', now))];
  remove();
  for (const screen of screens) assert.match(screen, /all#2 begins 10m after all#1 has begun: likely at 02:10 /);
});

long(test)('--now without --started states the assumed start time and the next action', () => {
  const { stdout } = premortem(['simulate', EXAMPLE, '--now', '02:27']);
  assert.match(stdout, /^ {4}assumed +the plan began now: no step has a start time \(--started STEP=TIME\)$/m);
  assert.match(stdout, /^ {4}do {8}\S/m);
  const known = premortem(['simulate', EXAMPLE, '--started', 'reboot-master-3=02:14', '--now', '02:18']).stdout;
  assert.not.match(known, /assumed +the plan began/);
  assert.match(known, /^ {4}do {8}do not start evict-dns-master-1 as written; what would help: \S/m);
});

test("rule findings appear in the timeline, on their step's card and in --now before the step, unless they are suppressed", () => {
  const old = '{ name: old, roles: [worker], kubeletVersion: v1.23.5, containerRuntimeVersion: docker://20.10.5 }';
  const accepted = '# premortem-ignore: upgrade/dockershim-gone owner=sre -- cri-dockerd is there';
  const step = '{ id: nodes, action: upgrade, component: kubelet, node: old, to: v1.24.17, duration: 2m }';
  const plan = PLAN.replace('{ id: only, action: wait, duration: 1m }', step);
  const { folder, remove } = folderWith({
    'inventory.yaml': INVENTORY.replace(/nodes:\n/, `nodes:\n    - ${old}\n`),
    'plan.yaml': plan,
    'accepted/inventory.yaml': INVENTORY.replace(/nodes:\n/, `nodes:\n    - ${old} ${accepted}\n`),
    'accepted/plan.yaml': plan,
  });
  const simulated = (...args: string[]) => premortem(['simulate', ...args], { cwd: folder });
  const [whole, cards, now] = [simulated('plan.yaml'), simulated('plan.yaml', '--cards'), simulated('plan.yaml', '--now', '02:00')];
  const reasoned = simulated('accepted/plan.yaml');
  remove();
  assert.is(whole.status, 1, whole.stderr);
  const known = /kubelet v1\.24\.17 fails to start on 1 node with Docker/;
  assert.match(whole.stdout, /\nPROBLEMS FOUND BY RULES, NOT SIMULATED\n {2}nodes: kubelet v1\.24\.17 fails to start/);
  assert.match(cards.stdout, /\n {4}error +kubelet v1\.24\.17 fails to start/);
  assert.not.match(cards.stdout, /no impact/);
  assert.match(now.stdout, known);
  assert.not.match(reasoned.stdout, known);
});

long(test)('--cards and --rehearse alone print only their own section', () => {
  for (const flag of ['--cards', '--rehearse']) {
    const { stdout } = premortem(['simulate', EXAMPLE, flag]);
    assert.match(stdout, flag === '--cards' ? /^STEP 1 / : /^REHEARSE 1 /);
    assert.not.match(stdout, /^(STEPS|Explored:)/m);
  }
});

test('invalid option values give a one-sentence error with a suggestion, and exit status 2', () => {
  const wrong: [string[], RegExp][] = [
    [['--at', 'soon'], /--at cannot be "soon"/],
    [['--started', 'reboot-mastr-3=02:14', '--now', '02:20'], /no step "reboot-mastr-3"; did you mean "reboot-master-3"/],
    [['--started', 'reboot-master-3', '--now', '02:20'], /--started cannot be/],
    [['--started', 'reboot-master-3=02:14'], /--started needs --now/],
    [['--started', 'reboot-master-3=02:14', '--now', '25:20'], /--now cannot be/],
    [['--started', 'reboot-master-1=02:10', '--started', 'reboot-master-3=02:14', '--now', '02:20'], /comes after/],
    [['--fault', 'mastr-2@reboot-master-1'], /no node "mastr-2"; did you mean "master-2"/],
    [['--fault', 'master-2'], /--fault cannot be/],
    [['--at', '02:00'], /"02:00" looks like a time of day\n.*2:00 \(minutes and seconds\)/],
    [['--explore', 'many'], /--explore cannot be/],
    [['--seed', '0x1'], /--seed cannot be "0x1"/],
  ];
  for (const [args, message] of wrong) {
    const { status, stdout, stderr } = premortem(['simulate', EXAMPLE, ...args]);
    assert.is(status, 2, args.join(' '));
    assert.match(stderr, message);
    assert.is(stdout, '');
  }
});

test.run();
