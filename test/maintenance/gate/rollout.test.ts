import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { nodeProgressOf } from '../../../src/maintenance/gate/watch/node-progress.js';
import { rolloutAfter, timeLeft } from '../../../src/maintenance/gate/watch/rollout.js';
import { conclusionOf, eventsBetween, screenOf } from '../../../src/maintenance/gate/watch/view.js';
import { paint } from '../../../src/report/text/paint.js';
import { at, budget } from './cluster.js';
import { between, CORDONED, created, DELETED, host, MINUTE, NOT_READY, rebooted, replica, set, time } from './states.js';

const test = suite('gate: the progress of a rollout');

const progress = (earlier: object[], later: object[], selector?: string) =>
  nodeProgressOf(between(earlier, later), selector).map(({ name, stage, text }) => `${stage}: ${name} ${text}`);

test('a node is done once it has rebooted or has a new version, and is uncordoned', () => {
  const stage = (...fields: object[]) => progress([host('a')], [host('a', ...fields)]).join();
  const versions = { 'status.nodeInfo': { kubeletVersion: 'v1.35.0', kernelVersion: '6.9.0', osImage: 'new', bootID: 'first' } };
  assert.equal(
    [stage(), stage({ 'status.nodeInfo.kernelVersion': '', 'status.nodeInfo.osImage': 'new' })],
    Array(2).fill('waiting: a has not begun'),
  );
  assert.is(stage(NOT_READY, CORDONED), 'down: a is not Ready');
  assert.is(stage(rebooted(5)), 'done: a returned, unproven');
  assert.is(stage(rebooted(5), CORDONED), 'cordoned: a returned, and is still cordoned');
  assert.is(stage(rebooted(5), DELETED), 'draining: a is drained');
  assert.equal(progress([host('a', CORDONED, { 'status.nodeInfo.osImage': 'old' })], [host('a', CORDONED, versions)]), [
    'done: a was upgraded with kubelet v1.35.0 and kernel 6.9.0',
  ]);
});

test('a draining node counts its evictable pods, and names the exhausted budgets that select them', () => {
  const pods = [
    replica('web-0', 'a'),
    replica('db-0', 'a', undefined, DELETED, { 'metadata.labels': {} }),
    replica('agent', 'a', 'DaemonSet'),
    replica('web-1', 'b'),
  ];
  const draining = (...fields: object[]) => {
    const [{ text, podsLeft }] = nodeProgressOf(
      between([host('a')], [host('a', CORDONED), pods, set(budget(1), { 'status.disruptionsAllowed': 0 }, ...fields)]),
      undefined,
    );
    return `${podsLeft} ${text}`;
  };
  assert.is(draining(), '2 is draining, and waits for PodDisruptionBudget shop/web');
  for (const fields of [
    { 'status.disruptionsAllowed': 1 },
    { 'spec.selector': undefined },
    { 'metadata.namespace': 'other' },
    { 'spec.selector.matchLabels.app': 'db' },
  ])
    assert.is(draining(fields), '2 is draining');
});

test('the selected nodes of both states take part, except those that stay down or are new and leaving', () => {
  const earlier = [host('gone', NOT_READY), host('down', NOT_READY), host('mended', NOT_READY), host('other')];
  const later = [host('down', NOT_READY), host('mended'), host('new', created(5)), host('joining', NOT_READY), host('brief', DELETED)];
  assert.equal(progress(earlier, later, 'kubernetes.io/hostname!=other'), [
    'removed: gone was removed',
    'waiting: mended has not begun',
    'joined: new joined, unproven',
    'joining: joining is joining',
  ]);
});

const WAIT = 5 * MINUTE;
const fault = (object: string, aspect = '', node?: string, check = 'workload') => ({
  check,
  object,
  aspect,
  node,
  message: `${object}${aspect} is down`,
  outcome: 'blocks',
});
/** `nodes` has the stage or the fields of each node by its name. Without it, the cluster is unreadable. */
const poll = (nodes: object | undefined, differences: object[] = [], fields = {}) => ({ nodes, differences, fields });

/** One poll for each minute from 1. The wait is 5 minutes, and the settle time 2. */
function rollouts(...polls) {
  let last;
  return polls.flat().map(({ nodes, differences, fields }, index) => {
    const now = time(index + 1);
    const verdict = { time: now, differences, restarts: [], ...(!nodes && { unreadable: 'refused' }), ...fields };
    const listed =
      nodes &&
      Object.entries(nodes).map(([name, own]) =>
        typeof own === 'string' ? { name, stage: own, text: own } : { name, text: own.stage, ...own },
      );
    return (last = rolloutAfter(
      last,
      { verdict, nodes: listed, began: now, ended: now },
      { wait: WAIT, settle: 2 * MINUTE, start: time(0) },
    ));
  });
}
const latest = (...polls) => rollouts(...polls).at(-1);
const minuteOf = (moment?: number) => moment && (moment - time(0)) / MINUTE;
const repeated = (count: number, one: object) => Array(count).fill(one);
const ending = (...polls) =>
  rollouts(...polls).flatMap(({ result, verdict }) => (result ? `${result} at ${minuteOf(verdict.time)}` : []))[0];
const WAITING = { a: 'waiting' };

test('a node makes progress by a new stage or by fewer pods than ever', () => {
  const draining = (podsLeft: number) => poll({ a: { stage: 'draining', podsLeft } });
  const nodes = rollouts(poll(WAITING), draining(3), draining(2), draining(3), draining(2), poll({ a: 'down' }), draining(2)).map(
    ({ nodes: [one] }) => one,
  );
  assert.equal(
    nodes.map(({ progressed }) => minuteOf(progressed)),
    [1, 2, 3, 3, 3, 6, 6],
  );
  assert.equal(
    nodes.map(({ since }) => minuteOf(since)),
    [1, 2, 2, 2, 2, 6, 7],
  );
  const done = (minutes: number) => poll({ a: { stage: 'done', returnedAt: time(minutes) } });
  assert.equal(
    [latest(done(0.5)), latest(done(9)), latest(poll(WAITING), done(0.5))].map(({ nodes: [one] }) => minuteOf(one.since)),
    [0.5, 1, 2],
  );
});

test('the fault of a node in progress is expected, unless that node was finished before', () => {
  const isExpected = (earlier: string, stage: string) =>
    latest(poll({ a: earlier }), poll({ a: stage }, [fault('x', '', 'a')])).faults[0].isExpected;
  assert.equal(
    [isExpected('waiting', 'down'), isExpected('waiting', 'waiting'), isExpected('done', 'down'), isExpected('joined', 'joining')],
    [true, false, false, false],
  );
  const own = [fault('x', '', 'a')];
  assert.is(ending(repeated(3, poll({ a: 'draining' }, own)), repeated(9, poll({ a: 'down' }, own))), 'failed at 9');
});

test('a fault is overdue after the wait, even if other nodes progress, and so is a series of faults of one object', () => {
  const moving = (differences: (index: number) => object[]) =>
    Array.from({ length: 9 }, (_, index) => poll({ a: { stage: 'draining', podsLeft: 20 - index } }, differences(index)));
  assert.is(ending(moving((index) => [fault('x'), fault(`y${index}`)])), 'failed at 6');
  assert.is(ending(moving((index) => [fault('x', `${index}`)])), undefined);
  const series = (gap: number) =>
    Array.from({ length: 12 }, (_, index) => poll(WAITING, index % gap === 0 ? [fault('x', `${index}`)] : []));
  assert.equal([ending(series(1)), ending(series(3)), ending(series(4))], ['failed at 6', 'failed at 7', undefined]);
});

test('an unreadable cluster keeps its nodes, its faults and what was not compared', () => {
  const own = ['user-check', 'alert'].map((check) => fault(check, '', undefined, check));
  const before = poll({ a: 'done' }, [fault('x'), ...own, { ...fault('y'), outcome: 'listed' }], { unseen: ['z'] });
  const { nodes, faults, unseen } = latest(before, poll(undefined), poll(undefined));
  assert.equal([nodes.length, faults.map(({ message }) => message), unseen], [1, ['x is down', 'refused'], ['z']]);
  const ageAfter = (aspect: string) =>
    minuteOf(latest(poll(WAITING, [fault('x')]), repeated(3, poll(undefined)), poll(WAITING, [fault('x', aspect)])).faults[0].since);
  assert.equal([ageAfter(''), ageAfter('other'), latest(poll(undefined)).nodes], [1, 1, []]);
});

test('a rollout passes once all nodes are finished and the settle time has passed, and fails if it never settles', () => {
  const finished = { a: 'done', b: 'removed', c: 'joined' };
  assert.equal(
    [ending(repeated(5, poll(finished))), ending(repeated(12, poll({ ...finished, d: 'waiting' })))],
    ['passed at 3', undefined],
  );
  const restless = (nodes: object) =>
    Array.from({ length: 12 }, (_, count) => poll(nodes, [], { marks: new Map([['m', { count, cause: 'flaps' }]]) }));
  assert.equal([ending(restless(finished)), ending(restless(WAITING))], ['failed at 9', undefined]);
  assert.is(ending(restless(finished).slice(0, 8), repeated(3, poll(finished))), 'passed at 10');
  assert.is(conclusionOf({}, latest(restless(finished)), WAIT).text, 'the cluster does not settle (2 of 2 nodes done)');
});

test('a rollout began at the last poll before its first node, or else with the earlier snapshot', () => {
  const began = (...polls) => minuteOf(latest(...polls).began);
  const down = poll({ a: 'down', b: 'waiting' });
  assert.equal(
    [
      began(poll({ a: 'waiting', b: 'joined' })),
      began(down),
      began(poll(undefined), down),
      began(poll(WAITING), poll(WAITING), down, down),
    ],
    [undefined, 0, 0, 2],
  );
});

test('the time left follows the pace of the finished nodes, and keeps half of it for the current one', () => {
  const stages = (done: number) =>
    poll({ ...Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name, index) => [name, index < done ? 'done' : 'waiting'])), f: 'joined' });
  const left = rollouts(stages(0), stages(0), repeated(3, stages(0)), stages(1), stages(1), stages(1), stages(1), stages(3), stages(5)).map(
    (one) => timeLeft(one) && timeLeft(one) / MINUTE,
  );
  assert.equal(
    left.slice(4).map((minutes) => minutes && Math.round(minutes * 10) / 10),
    [undefined, 4, 3.5, 3.5, 3.5, 3.3, undefined],
  );
});

const events = (...polls) => {
  const all = rollouts(...polls);
  return eventsBetween(all.at(-2), all.at(-1));
};
const messages = (...polls) => events(...polls).map(({ message }) => message);

test('the events of a poll tell only what has changed', () => {
  const proven = (count: string) => poll({ a: { stage: 'done', text: `proven by ${count}` }, b: 'waiting' }, [], { unseen: ['x'] });
  assert.equal(messages(proven('1 pod')), ['not compared: x', 'a proven by 1 pod', '1 of 2 nodes done, about 1m left']);
  assert.equal(messages(proven('1 pod'), proven('2 pods')), []);
  assert.equal(events(proven('1 pod')).at(-1), {
    type: 'progress',
    time: at(1),
    message: '1 of 2 nodes done, about 1m left',
    done: 1,
    total: 2,
    secondsLeft: 60,
  });
  assert.equal(events(poll({ a: 'joining', b: 'joined' })).at(-1), {
    type: 'progress',
    time: at(1),
    message: '2 new nodes, 1 joining',
    done: 0,
    total: 0,
    secondsLeft: undefined,
  });
  assert.equal(messages(poll(undefined)), ['WORSE: refused']);
});

test('a fault is reported when its object gets one more, and its end when the object has none', () => {
  const after = (earlier: object[], later: object[]) => messages(poll({ a: 'down' }, earlier), poll({ a: 'down' }, later));
  const [one, two, three] = ['1', '2', '3'].map((aspect) => fault('x', aspect));
  assert.equal(
    [after([], [one]), after([one], [two]), after([one, two], [one, two, three])],
    [['WORSE: x1 is down'], [], ['WORSE: x3 is down']],
  );
  assert.equal([after([one], []), after([one], [fault('x', '', 'a')]), after([], [fault('x', '', 'a')])], [['recovered: x'], [], []]);
});

test('the settle time is announced when it begins or restarts', () => {
  const done = (count: number) => poll({ a: 'done' }, [], { marks: new Map([['m', { count, cause: `cause ${count}` }]]) });
  const settling = 'all nodes are done, and health must hold for another 2m';
  assert.equal(
    [messages(done(0)).at(-1), messages(done(0), done(0)), messages(done(0), done(1), done(2), done(3))],
    [settling, [], [`${settling} (restarted: cause 3)`]],
  );
});

const screen = (rollout, rows = 24, columns = 100) =>
  paint(screenOf(rollout, { columns, rows }, WAIT, rollout.verdict.time), false)
    .trimEnd()
    .split('\n');
const FOOTER = (minutes: number) => `Polled at 02:0${minutes}:00 UTC. Fails if a fault lasts 5m. Ctrl-C stops watching.`;

test('the screen has the pools in progress first, the nodes in progress last, and the faults with their ages', () => {
  const nodes = (stage: string, podsLeft?: number) => ({
    first: { stage: 'done', pool: 'old' },
    b: { stage, podsLeft },
    c: { stage: 'draining', podsLeft: 2 },
    d: 'waiting',
  });
  const rollout = latest(
    poll(nodes('waiting'), [fault('x')]),
    poll(nodes('done'), [fault('x')]),
    poll(nodes('done'), [fault('x'), fault('y', '', 'c')], { unseen: ['u', 'v'] }),
  );
  assert.equal(screen(rollout), [
    '2 of 4 nodes done, 1 draining, about 1m30s left',
    '  Others: 1 of 3 nodes done, 1 draining',
    '  Pool old: 1 of 1 node done',
    '',
    '02:01  first  done',
    '02:02  b      done',
    '02:01  c      draining (2 pods left)',
    '',
    'WORSE for 2m: x is down',
    '',
    'Not begun: d',
    'Not compared: u',
    FOOTER(3),
  ]);
});

test('the screen names a single pool in its title, at most three others, and leaves empty parts out', () => {
  assert.equal(screen(latest(poll({ a: { stage: 'waiting', pool: 'p' } }))), [
    'Pool p: 0 of 1 node done',
    '',
    'Nothing is worse.',
    '',
    'Not begun: a',
    FOOTER(1),
  ]);
  assert.equal(screen(latest(poll({ a: 'done' }))).filter(Boolean), [
    '1 of 1 node done',
    '02:01  a  done',
    'Nothing is worse.',
    'Settling: all nodes are done, and health must hold for another 2m',
    FOOTER(1),
  ]);
  assert.is(screen(latest(poll(undefined)))[0], 'Reading the cluster');
  const pools = screen(latest(poll(Object.fromEntries(['a', 'b', 'c', 'd'].map((pool) => [pool, { stage: 'waiting', pool }])))));
  assert.equal(pools.slice(0, 5), ['0 of 4 nodes done', ...['a', 'b', 'c'].map((pool) => `  Pool ${pool}: 0 of 1 node done`), '']);
});

test('faults get half of the free rows or what the nodes leave, and the rest is counted', () => {
  const body = (nodes: number, faults: number, rows = 13) => {
    const names = (count: number) => Array.from({ length: count }, (_, index) => `n${index}`);
    const rollout = latest(
      poll(
        Object.fromEntries(names(nodes).map((name) => [name, 'down'])),
        names(faults).map((name) => fault(name)),
      ),
    );
    return screen(rollout, rows)
      .slice(2, -2)
      .map((text) => text.replace(/^02:01 +(\w+).*/, '$1').replace(/^WORSE.*/, 'fault'))
      .join();
  };
  assert.is(body(9, 9), 'and 6 more nodes,n2,n1,n0,,fault,fault,fault,and 6 more faults');
  assert.is(body(2, 9), 'n1,n0,,fault,fault,fault,fault,fault,and 4 more faults');
  assert.is(body(7, 0), 'n6,n5,n4,n3,n2,n1,n0,,Nothing is worse.');
  assert.is(body(8, 0), 'and 2 more nodes,n5,n4,n3,n2,n1,n0,,Nothing is worse.');
  const long = latest(poll({ a: 'down' }, [fault('word '.repeat(100))]));
  assert.equal([screen(long).filter((text) => text.includes('word')).length, screen(long, 3).length], [3, 3]);
});

test.run();
