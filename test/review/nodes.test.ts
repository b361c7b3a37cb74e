/** The node table of the review: its rows, filters, details and tolerations. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { suite } from 'uvu';
import type { LintOptions } from '../../src/model/options.js';
import { press } from '../../src/review/press.js';
import { begin } from '../../src/review/state.js';
import { shop, workload } from '../maintenance/shop.js';
import { pressed, screen } from './open.js';
import { type Review, reviewOf, talkTo } from './cluster.js';
import { withRows } from '../../src/review/cluster/answers.js';
import { createShortener } from '../../src/review/cluster/short-names.js';
import * as assert from 'uvu/assert';
import { long, longExcept } from '../long.js';

const test = suite('review: nodes');

/** w-2 has the only pod of db, w-4 is blocked, and w-1 and w-3 are safe unless they are drained together. */
const WORKLOADS = [workload('db', [2]), workload('web', [1, 3]), workload('search', [4], { budget: { minAvailable: 1 } })];
const CLUSTER = shop(5, WORKLOADS);

const withReview = (files: Record<string, string>, run: (review: Review) => Promise<void>, options?: LintOptions) =>
  reviewOf({ 'cluster.json': CLUSTER, ...files }, run, options);

const listed = (shown: string) => [...shown.matchAll(/^[> ][* ](w-\d+) /gm)].map(([, name]) => name);
const selected = (shown: string) => /^>.(\S+)/m.exec(shown)?.[1];

test('a snapshot alone opens on its nodes, worst first, with the counts in the title', () =>
  withReview({}, async ({ after }) => {
    const shown = await after('');
    assert.match(
      shown,
      /^\[6 Nodes\].* 1 blocked, 1 downtime, 3 safe\n3 of 5 nodes can be drained now.*\n +NODE +RESULT +PODS +TAKES +DETAIL/,
    );
    assert.match(shown, /> w-4 +blocked +1 +never.*\n +w-2 +downtime +1 +\d+s +shop\/db is unreachable/);
    assert.match(await after('i'), /3 of 5 nodes can be drained now/);
    assert.match(await after('c W'), /save to: nodes\.txt/);
    assert.match(await after('?'), /NODES\n[^]*-l SELECTOR/);
    assert.match(await after('a'), /select a finding first/);
    assert.match(shown, /^\[6 Nodes\] 7 Workloads {2}8 Waves {2}9 Staged [^]*1 blocked/);
    assert.match(await after('2'), /^\[6 Nodes\][^]*No plan was simulated/);
  }));

test('a plan opens on the findings, and 6 leads to the table', () =>
  withReview(
    {},
    async ({ after }) => {
      assert.match(await after(''), /^\[1 Findings\]/);
      assert.equal(listed(await after('6')), ['w-4', 'w-2', 'w-1', 'w-3', 'w-5']);
      assert.match(await after('6 esc'), /^\[1 Findings\]/);
    },
    { run: ['kubectl drain w-1 --ignore-daemonsets'] } as LintOptions,
  ));

test('keys move the selection, and the table fits every size', () =>
  withReview({}, async ({ after, start, host }) => {
    const moves = { j: 'w-2', 'down down up': 'w-2', G: 'w-5', 'G g': 'w-4', pagedown: 'w-5', 'G pageup': 'w-4' };
    for (const [keys, name] of Object.entries(moves)) assert.is(selected(await after(keys)), name, keys);
    for (const [columns, rows] of [
      [20, 7],
      [50, 8],
      [200, 60],
    ] as const) {
      const shown = screen(await pressed({ ...start, size: { columns, rows } }, 'G', host));
      assert.is(selected(shown), 'w-5');
      assert.is(shown.trimEnd().split('\n').length, rows);
      assert.ok(shown.split('\n').every(({ length }) => length <= columns));
    }
  }));

test('/ filters while typing by name, result, detail, pods or labels, ! inverts, and Esc clears', () =>
  withReview({}, async ({ after }) => {
    const filters = {
      'W-3': ['w-3'],
      downtime: ['w-2'],
      'shop/web-1': ['w-3'],
      'shop/db unreachable': ['w-2'],
      '!safe': ['w-4', 'w-2'],
      '-l pool=even': ['w-4', 'w-2'],
      '-l pool in (odd),!last': ['w-1', 'w-3'],
      '-l pool=none': [],
    };
    for (const [query, names] of Object.entries(filters)) assert.equal(listed(await after(`/ '${query}'`)), names, query);
    assert.match(await after("/ '-l a b'"), /-l takes a label selector/);
    assert.match(await after("/ 'nothing' enter enter t"), /no node matches the filter[^]*select a node first/);
    assert.is(listed(await after("/ 'w-3' enter esc")).length, 5);
  }));

test('Enter shows the harms, pods and advice, and judges marked nodes as one wave', () =>
  withReview({}, async ({ after, start, host }) => {
    assert.match(await after('j enter'), /w-2 is not safe to drain now[^]*downtime: shop\/db[^]*shop\/db-0[^]*Findings and fixes/);
    let state = await pressed(start, 'j j', host);
    for (const key of [' ', 'j', ' ']) state = press(state, key).state;
    assert.match(screen(state), /\*w-1 .*\n>\*w-3 [^]*2 marked as one wave/);
    assert.match(screen(await pressed(state, 'enter', host)), /w-1 and w-3 (are not|may not be) safe to drain together/);
    assert.not.match(screen(await pressed(state, 'esc', host)), /marked/);
  }));

test('a thorough result replaces the quick row, and only that result can be tolerated', () =>
  withReview({}, async ({ start, host }) => {
    const { obstacles, ...row } = start.maintenance.rows.get('w-2')!;
    const wrong = { ...row, name: 'w-1', nodes: ['w-1'], obstacles: [{ ...obstacles[0], workload: 'shop/web', nodes: ['w-1'] }] };
    const quick = await pressed(withRows(start, [wrong]), 'j', host);
    assert.match(screen(quick), /> w-1 +downtime/);
    assert.match(screen(press(press(quick, 't').state, 't').state), /Simulating the remedies[^]*Nothing here can be tolerated/);
    assert.match(screen(await pressed(quick, 't', host)), /No harm of this workload is open/);
    assert.match(screen(await pressed(quick, 'enter esc', host)), /> w-1 +safe/);
  }));

test('rows are shown as they are decided, without a verdict on all', () =>
  withReview({}, async ({ start }) => {
    const shown = screen(withRows(begin(start.subject, start.size, start.look), [start.maintenance.rows.get('w-1')!]));
    assert.match(shown, /> w-1 +safe[^]*MORE TO COME/);
    assert.not.match(shown, 'can be drained');
  }));

test('s sorts by the next column, and S reverses the order', () =>
  withReview({}, async ({ after }) => {
    assert.equal(listed(await after('s')), ['w-1', 'w-2', 'w-3', 'w-4', 'w-5']);
    assert.match(await after('s s s'), /PODS↑.*\n> w-5/);
    assert.match(await after('s s s s S'), /TAKES↓.*\n> w-4/);
  }));

test('the sections of a drain fold, and a search unfolds them', () =>
  withReview({}, async ({ after }) => {
    assert.match(await after('j enter tab enter'), /> \+ 1 harm \(1 line\)\n +- /);
    assert.match(await after("j enter tab enter / 'unreachable about' enter"), /1 found[^]*>\* +downtime: shop\/db/);
  }));

test('long names lose what all nodes share', () => {
  const shortened = (...names: string[]) => names.map(createShortener(names, 24, '…'));
  assert.equal(shortened('ip-10-0-1-23.eu-west-1.compute.internal', 'ip-10-0-2-4.eu-west-1.compute.internal'), [
    'ip-10-0-1-23',
    'ip-10-0-2-4',
  ]);
  assert.equal(shortened('gke-prod-europe-web-0f3c9a71-x1z9', 'gke-prod-europe-db-77aa01bc-k2m4'), [
    '…web-0f3c9a71-x1z9',
    '…db-77aa01bc-k2m4',
  ]);
  assert.equal(shortened('a.example.com', 'b.example.com'), ['a.example.com', 'b.example.com']);
});

long(test)('t needs a reason and a confirmation, creates the configuration, and leaves a note', () =>
  withReview({}, async ({ after, config }) => {
    assert.match(await after("j t t '  ' enter"), /a reason is needed/);
    assert.match(await after("j t t 'agreed' enter W"), /\+ +- { workloads: \[shop\/db\]/);
    assert.match(await after("j t t 'agreed' enter W n"), /nothing was written/);
    assert.not.ok(existsSync(config));
    assert.match(
      await after("j enter t t 'agreed' enter W y 6"),
      /1 blocked, 4 safe[^]*> w-2 +safe .*tolerated: [^]*\(tolerated:\sagreed\)/,
    );
    assert.match(readFileSync(config, 'utf8'), /^tolerate:\n {2}- { workloads: \[shop\/db\], downtime: 2m, reason: agreed }\n$/);
  }),
);

const CONFIGURATIONS = {
  'no list and no final line break': ['failOn: error # ours', ''],
  'a flow entry and CRLF': [
    '# ours\r\ntolerate:\r\n- { namespaces: [dev], downtime: any, reason: dev }\r\n',
    '# last\r\nfailOn: error\r\n',
  ],
  'an empty list': ['tolerate:', '\nfailOn: error\n', ' []'],
};

for (const [what, [head, tail, replaced = '']] of Object.entries(CONFIGURATIONS))
  longExcept(test, ['an empty list'])(`t keeps the rest of a configuration with ${what}`, () =>
    withReview({ 'premortem.yaml': `${head}${replaced}${tail}` }, async ({ after, config }) => {
      assert.match(await after('j t t \'a: "b" #c, {d}\' enter W y 6'), /\(tolerated:\sa:\s"b"\s#c,\s\{d\}\)/);
      const text = readFileSync(config, 'utf8');
      assert.ok(text.startsWith(head!) && text.endsWith(tail!), text);
      if (head!.includes('\r')) assert.not.match(text, /[^\r]\n/);
    }),
  );

test('t says why a blocked, locked or safe drain gets no toleration', () =>
  withReview({ 'premortem.yaml': 'locked: [outage/service-unreachable]\n' }, async ({ after }) => {
    assert.match(await after('t'), /blocked: the PodDisruptionBudget[^]*cannot be tolerated/);
    assert.match(await after('j t'), /outage\/service-unreachable is locked/);
    assert.match(await after('G t'), /no harm is listed for w-5/);
  }));

long(test)('a configuration that has changed on disk is not overwritten', () =>
  withReview({}, async ({ start, host, config }) => {
    const diff = await pressed(start, "j t t 'agreed' enter W", host);
    writeFileSync(config, '# theirs\n');
    assert.match(screen(await pressed(diff, 'y', host)), /has changed on disk/);
    assert.is(readFileSync(config, 'utf8'), '# theirs\n');
  }),
);

test('--tolerate applies to the table', () =>
  withReview({}, async ({ after }) => assert.match(await after(''), /1 blocked, 4 safe/), { tolerate: ['shop/db=any'] }));

test('an input that drainable refuses shows the reason', () =>
  withReview({ 'premortem.yaml': 'tolerate: [{ downtime: 1s }]\n' }, async ({ after }) => {
    assert.match(await after('6'), /the input is invalid:[^]*premortem\.yaml:1:\d+:[^]*reason/);
  }));

test('without plans, ] selects the next cluster', () => {
  const other = JSON.parse(shop(2, [workload('cache', [1])]));
  return withReview({ 'other/cluster.json': JSON.stringify({ ...other, metadata: { name: 'zeta' } }) }, async ({ after }) => {
    assert.match(await after(''), /\(1\/2 \[ \]\)/);
    assert.match(await after('enter ]'), /^\[6 Nodes\][^]*> w-1 +downtime .*shop\/cache[^]*zeta/);
    assert.match(await after("j t t 'agreed' enter ]"), /save or undo the staged choices first/);
  });
});

test('the line-based review lists, filters, shows and tolerates, and control characters stay text', () =>
  withReview({}, async ({ host, config }) => {
    const { first, say } = await talkTo(host);
    assert.match(first, /^w-4: blocked, 1 pod, never ends; [^]*3 of 5 nodes can be drained/);
    assert.equal((await say('nodes -l pool=even')).match(/^w-\d/gm), ['w-4', 'w-2']);
    assert.equal((await say('sort node')).match(/^w-\d/gm), ['w-2', 'w-4']);
    assert.match(await say('next'), /No more nodes/);
    assert.match(await say('node w-1 w-3'), /together[^]*shop\/web-0/);
    assert.match(await say('find web-0'), /^\d\. - 2 pods move\n.*shop\/web-0/);
    assert.match(await say('fold 1'), /1\. \+ 1 harm/);
    assert.match(await say('node w-9'), /"w-9" is neither a node/);
    assert.match(await say('tolerate w-2'), /^tolerate NAME REASON/);
    assert.match(await say('tolerate w-4 please'), /No single toleration[^]*cannot be tolerated/);
    assert.match(await say('tolerate w-2 a\x1b[31m\x9b\x7f'), /Type yes/);
    assert.match(await say('yes'), /^written: [^]*w-2 can be drained now[^]*tolerated: a\\x1b\[31m\\x9b\\x7f/);
    assert.match(readFileSync(config, 'utf8'), 'reason: "a\\u001b[31m\\u009b\\u007f"');
  }));

test('the table of workloads opens only if one is in the way', async () => {
  await withReview({}, async ({ after }) => assert.match(await after('7'), /\[7 Workloads\][^]*shop\/search/));
  await withReview({ 'cluster.json': shop(3, [workload('web', [1, 2, 3])]) }, async ({ after }) =>
    assert.match(await after('7'), /no workload stands in the way/i),
  );
});

test.run();
