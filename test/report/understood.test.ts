import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { ACTIONS, GATES } from '../../src/model/plan.js';
import { verbose } from '../../src/report/formats/verbose.js';
import { describeStepEffect, planSummary } from '../../src/report/sections/plan-summary.js';
import { plain, report, sourcesOf, step, timeline } from './build.js';

const test = suite('how the plan was understood');

const exactly = (minutes: number) => ({ least: minutes * 60_000, likely: minutes * 60_000, most: minutes * 60_000 });

test('describes steps in plan order, merging identical rows and the batches of a step', () => {
  const reboot = { mode: 'abrupt', duration: exactly(3) } as const;
  const steps = [
    step('a', 'reboot', 0, 180, ['a'], reboot),
    step('dns', 'evict', 180, 200, ['b'], { pods: ['coredns'], replacement: { node: 'c', ip: '10.0.0.9' }, gates: ['endpoints-in-api'] }),
    step('b', 'reboot', 200, 380, ['b'], reboot),
    step('b', 'reboot', 380, 560, ['c'], reboot),
  ];
  assert.equal(planSummary(timeline({ steps })), [
    { ids: 'a', means: 'host stops without closing its connections, Ready again after 3m' },
    {
      ids: 'dns',
      means: 'coredns moves to c as 10.0.0.9, no duration given, then waits until the API has the new endpoints (nodes may not)',
    },
    { ids: 'b', means: 'host stops without closing its connections, 1 at a time, Ready again after 3m' },
  ]);
});

test('a batched step is described with the nodes of all batches', () => {
  const batch = { batch: 1, component: 'cluster', to: 'v1.30.1' };
  const steps = ['a', 'b', 'c'].map((node, n) => step('all', 'upgrade', n, n + 1, [node], batch));
  assert.equal(planSummary(timeline({ steps })), [
    { ids: 'all', means: 'the cluster is upgraded to v1.30.1 on 3 nodes, 1 at a time, no duration given' },
  ]);
});

test('the description of a step mentions what the plan leaves unspecified', () => {
  assert.match(describeStepEffect(step('a', 'reboot', 0, 1)), 'gracefully or abruptly (mode is not set), no duration given');
  assert.match(describeStepEffect(step('a', 'evict', 0, 1)), 'every pod moves to an unspecified node, with an unknown IP');
  assert.match(describeStepEffect(step('a', 'run', 0, 1, [], { command: './x.sh' })), 'runs ./x.sh, whose effects are not simulated');
  assert.match(describeStepEffect(step('a', 'wait', 0, 1, [], { wait: exactly(35) })), /^waits 35m$/);
  const range = { least: 60_000, likely: 120_000, most: 600_000 };
  assert.match(
    describeStepEffect(step('a', 'drain', 0, 1, ['a', 'b'], { duration: range })),
    'pods are evicted on 2 nodes, takes 1m to 10m, likely 2m',
  );
});

test('every action and gate has a description', () => {
  for (const action of ACTIONS)
    assert.not.match(describeStepEffect(step('x', action, 0, 1, [], { gates: GATES, set: { a: 1 } })), /undefined|null|^,|^ /);
});

test('a long plan is truncated in the header but complete in the list of steps', () => {
  const steps = Array.from({ length: 9 }, (_, i) => step(`s${i}`, 'evict', i, i + 1, [], { pods: [`pod-${i}`] }));
  const text = verbose(report([], [timeline({ steps })]), sourcesOf({}), plain(100));
  assert.match(text, '\nplan: s0: pod-0 moves');
  assert.match(text, 'and 3 more: premortem simulate lists every step\n');
  assert.not.match(text, 'pod-7');
});

test.run();
