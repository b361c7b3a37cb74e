/** Decisions for a whole workload or for many, and what the next review remembers. */
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { hasPendingWork } from '../../src/review/pending-work.js';
import { press } from '../../src/review/press.js';
import { openSession } from '../../src/review/session.js';
import { server } from '../advice/patches/cluster.js';
import { app, DATA, filesOf, run } from '../engine/decision/cluster.js';
import { reviewOf, talkTo } from './cluster.js';
import { pressed, screen } from './open.js';
import { long } from '../long.js';

const test = suite('review: settling');

function withThreeServices(id, worker) {
  const items = app(id, [worker], { kind: 'StatefulSet' });
  const service = items.at(-1);
  return [
    ...items,
    ...['a', 'b'].map((end) => ({ ...service, metadata: { ...service.metadata, name: `${service.metadata.name}-${end}` } })),
  ];
}

const FILES = filesOf([
  server('shop/web', [1], { isUndeclared: true }),
  app('shop/db', [2], { spec: DATA }),
  withThreeServices('dev/one', 1),
  withThreeServices('dev/two', 1),
  app('edge/ingress-nginx', [2], {
    kind: 'StatefulSet',
    spec: { containers: [{ name: 'a', image: 'registry.k8s.io/ingress-nginx/controller:v1.13.0' }] },
  }),
]);
const settled = (shown) => shown.match(/\w+\/[\w-]+(?= +settled)/g) ?? [];
const read = (file) => readFileSync(file, 'utf8');

test('a mark, a namespace or a filter is settled with one reason, but never data or the ingress', () =>
  reviewOf(FILES, async ({ after }) => {
    assert.match(await after('7'), /> shop\/db .* none .*\n {2}edge\/ingress-nginx [^]*shop\/web .* restart /);
    assert.match(await after('7 T'), /of downtime for[^]*dev\/one[^]*2\s+critical\s+workloads/);
    assert.equal(settled(await after("7 T 'night' enter")), ['dev/one', 'dev/two', 'shop/web']);
    assert.equal(settled(await after("7 T 'night' enter u")), []);
    assert.equal(settled(await after("7 j j n t 'night' enter")), ['dev/one', 'dev/two']);
    assert.equal(settled(await after("7 '   ' t 'night' enter")), ['dev/one']);
    assert.equal(settled(await after("7 / 'shop/' enter T 'night' enter esc")), ['shop/web']);
  }));

test('an acceptance is a choice, but it is neither recommended nor staged with the remedies', () => {
  const orders = app('shop/orders', [1], { spec: { containers: [{ name: 'a', image: 'postgres:17' }] } });
  const others = [
    app('shop/db', [2], { spec: DATA }),
    app('dev/bare', [2], { kind: 'Pod' }),
    app('dev/one', [1], { annotations: { 'premortem.dev/scalable': 'false' } }),
  ];
  return reviewOf(filesOf([orders, ...others]), async ({ host }) => {
    const { say } = await talkTo(host);
    const listed = await say('workloads');
    assert.match(listed, 'shop/orders: data loss');
    assert.equal(listed.match(/(?<=recommended: )\w+/g), ['none', 'none', 'none', 'none']);
    assert.match(await say('remedies'), 'nothing to stage');
    const choices = await say('workload shop/orders');
    assert.match(choices, /\d\. tolerate the loss/);
    assert.match(choices, 'back it up');
  });
});

long(test)('the cursor moves on, and the second review needs no choice', async () => {
  let config;
  await reviewOf(FILES, async ({ after }) => {
    assert.match(await after("7 t 'cache' enter t 'night' enter R T 'night' enter W y"), 'written: premortem.yaml, maintain.sh');
    config = read('premortem.yaml');
  });
  assert.equal([config.match(/dev\/one/g).length, /name: web, prepare: true/.test(config)], [1, true]);
  const saved = { ...FILES, 'premortem.yaml': config };
  await reviewOf(saved, async ({ start, after }) => {
    assert.match(screen(start), '4 of 4 nodes would be safe to drain with your choices');
    assert.match(await after('7'), 'No workload stands in the way');
  });
  assert.match(run(saved, 'waves', 'cluster.json', '--emit', 'shell').stdout, 'surge:shop/Deployment/web');
  assert.is(run(saved, 'drainable', 'worker-1', 'cluster.json').status, 1);
});

long(test)('the line-based review settles the listed workloads', () =>
  reviewOf(FILES, async ({ host }) => {
    const { say } = await talkTo(host);
    await say('workloads');
    assert.match(await say('remedies'), /shop\/web: settled.*rolling restart/);
    assert.match(await say('settle night'), '1 of 5 still in the way');
  }),
);

test('a reason that is typed before the simulation ends stays text, and Ctrl-C warns once', () =>
  reviewOf(FILES, async ({ start, host }) => {
    const session = openSession(start, host, { changed() {}, quit: assert.unreachable, failed: assert.unreachable });
    for (const key of ['7', 'enter', 't', ...Array.from('Wyqq'), 'enter', 'esc', 'T', ...Array.from('quiet'), 'enter']) session.press(key);
    while (hasPendingWork(session.state())) await pause(20);
    const reasons = session.state().maintenance.staged.map(({ choice }) => choice.reason);
    assert.equal([...new Set(reasons)], ['Wyqq', 'quiet']);
    const warned = press(session.state(), 'ctrl-c');
    assert.equal([warned.effects, press(warned.state, 'ctrl-c').effects], [[], [{ do: 'quit' }]]);
    assert.match(screen(await pressed(start, "7 / 'none' enter t 'Wyqq'", host)), 'reason: Wyqq');
  }));

long(test)('the deletion of a pod without a controller is accepted for that pod alone', async () => {
  const files = filesOf([
    server('shop/web', [3, 4]),
    ...[1, 1, 2].map((worker, index) => app(`dev/debug-${index}`, [worker], { kind: 'Pod', service: false })),
  ]);
  await reviewOf(files, async ({ after }) => {
    assert.equal(settled(await after("7 R T 'all' enter")), []);
    const accept = "enter enter 'left over' enter esc";
    assert.match(await after(`7 ${accept} ${accept} 6`), /worker-2 +blocked[^]*worker-1 +safe/);
    await after(`7 ${accept} ${accept} W y`);
    Object.assign(files, { 'premortem.yaml': read('premortem.yaml'), 'maintain.sh': read('maintain.sh') });
  });
  const next = ['waves', 'worker-1', '--next', '--since', 'cluster.json', '--current', 'cluster.json'];
  assert.equal(run(files, ...next, '--marked').stdout.match(/delete \S+/g), ['delete pod/debug-0', 'delete pod/debug-1']);
  assert.is(run(files, ...next).stdout, '');
  assert.match(run(files, 'waves', 'cluster.json', '--prepare').stdout, /Left out: worker-2, because/);
  const { status, stdout } = run(files, 'lint', 'maintain.sh', 'cluster.json');
  assert.is(status, 0, stdout);
});

test.run();
