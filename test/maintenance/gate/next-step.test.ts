import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readInputs } from '../../../src/check.js';
import {
  earliestSafeTime,
  hasAftereffects,
  restartsAsSteps,
  likelySafeTime,
  nextStepPlan,
} from '../../../src/maintenance/gate/next-step.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { budget, snapshot, workersOnly } from './cluster.js';
import { MINUTE, time } from './states.js';
import { whatIf } from '../../../src/maintenance/what-if.js';

const test = suite('gate: the next step');

test('the next step drains, reboots and uncordons the node, unless commands are given', () => {
  const steps = (...commands: string[]) => parseInput({ file: 'plan.yaml', text: nextStepPlan('a', commands) }).documents[0].spec.steps;
  assert.equal(
    steps(),
    ['drain', 'reboot', 'uncordon'].map((action) => ({ id: action, action, node: 'a' })),
  );
  assert.equal(steps('echo "a: b"'), [{ action: 'run', node: 'a', command: 'echo "a: b"' }]);
});

test('a reboot has aftereffects only on a host of the API, etcd, a balancer or a virtual IP', () => {
  const inventory = {
    etcd: { members: [{ node: 'etcd' }] },
    loadBalancers: [{ fronts: 'kube-apiserver', members: [{ node: 'backend' }], hosts: ['proxy'] }, { members: [{ node: 'worker' }] }],
    virtualIps: [{ instances: [{ node: 'vrrp' }] }],
  };
  const has = (what: string, node: string, isServer = false, minutes = 0) =>
    hasAftereffects({ what, node, time: MINUTE }, (1 + minutes) * MINUTE, inventory, isServer);
  assert.equal(
    ['etcd', 'backend', 'proxy', 'vrrp', 'worker'].map((node) => has('reboot', node)),
    [true, true, true, true, false],
  );
  assert.equal([has('replacement', 'worker'), has('replacement', 'worker', true), has('etcd', 'worker')], [false, true, true]);
  assert.equal(
    [30, 31].map((minutes) => has('pod', 'worker', false, minutes)),
    [true, false],
  );
});

test('the likely safe time is the end of the last impact, or of the resynchronization of a member', () => {
  const now = 100 * MINUTE;
  const impacts = [2, 5, undefined].map((minutes) => ({ worst: { to: minutes && minutes * MINUTE } }));
  const after = (what: string) => likelySafeTime(now, impacts, [{ what, time: now - MINUTE }]) / MINUTE;
  assert.equal([likelySafeTime(now, [], []), after('reboot'), after('pod')], [now, 105, 129]);
});

test('the earliest safe time is found to 15 seconds within four hours, and no time is simulated twice', () => {
  const now = 1_000_001;
  function search(safeFrom: number, guess: number) {
    const asked: number[] = [];
    const found = earliestSafeTime(now, now + guess * 1000, (time) => asked.push(time) > 0 && time >= now + safeFrom * 1000);
    assert.ok(asked.every((time, index) => time > now && asked.indexOf(time) === index));
    return [found && (found - now) / 1000, asked.length];
  }
  assert.equal(
    [search(290, 290), search(310, 290), search(280, 290)],
    [
      [300, 2],
      [315, 2],
      [285, 3],
    ],
  );
  for (const guess of [0, 100, 9000]) assert.equal([search(1, guess)[0], search(14_399, guess)[0]], [15, 14_400]);
  assert.is(search(14_401, 0)[0], undefined);
});

function timelineAfter(node: string, restarts: object[], ...more: object[]) {
  const texts = { 'now.json': JSON.stringify(snapshot([...workersOnly(), ...more], 60)), 'plan.yaml': nextStepPlan(node, []) };
  const [pair] = readInputs(Object.entries(texts).map(([file, text]) => parseInput({ file, text }))).pairs;
  const past = restarts.map((restart) => ({
    what: 'reboot',
    isExact: true,
    place: { file: 'now.json', pointer: '/0/items/2' },
    ...restart,
  }));
  return runToCompletion(
    whatIf({ inventory: pair.inventory, rules: [] }, pair.plan, { scenarios: 'all', after: restartsAsSteps(past, time(60)) }),
  ).timeline;
}

test('an unrelated earlier reboot leaves the steps and times of the plan as they are', () => {
  const times = ({ steps, duration, stuck, impacts }) => ({
    steps: steps.map(({ step, from, to }) => [step.id, from, to]),
    likely: duration.likely,
    stuck: stuck?.since,
    impacts: impacts.map(({ kind, from, to, cause }) => [kind, from, to, cause.map(({ at }) => at)]),
  });
  const reboots = [{ node: 'worker-3', time: time(50) }];
  assert.equal(times(timelineAfter('worker-1', reboots)), times(timelineAfter('worker-1', [])));
  const blocked = times(timelineAfter('worker-1', reboots, budget(2)));
  assert.equal(blocked, times(timelineAfter('worker-1', [], budget(2))));
  assert.is(blocked.impacts[0][0], 'drain-blocked');
});

test('an outage that earlier reboots alone would have caused is not attributed to the plan', () => {
  const reboots = ['worker-1', 'worker-2'].map((node) => ({ node, time: time(59.9), isExact: false }));
  assert.equal(timelineAfter('worker-3', reboots).impacts, []);
});

test.run();
