/** From a snapshot to a script: the choices for each harm, and the files that they give. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { premortem } from '../cli/premortem.js';
import { app, DATA, filesOf, snapshotOf } from '../engine/decision/cluster.js';
import { shop, workload } from '../maintenance/shop.js';
import { applyCalls, kubectlCalls } from '../advice/patches/apply.js';
import { server } from '../advice/patches/cluster.js';
import { reviewOf, talkTo } from './cluster.js';
import { pressed, screen } from './open.js';
import { long } from '../long.js';

const test = suite('review: staging');

const APPS = [
  server('shop/web', [1], { isUndeclared: true }),
  server('shop/api', [1], { isUndeclared: true }),
  app('shop/db', [2], { spec: DATA }),
  server('shop/search', [3, 4], { budget: { minAvailable: 2 } }),
];
const FILES = filesOf(APPS);

const open = (name: string) => `7 / ctrl-u '${name}' enter enter`;
const ACCEPT_LOSS = `${open('shop/db')} t 'a cache' enter`;
const read = (file: string) => readFileSync(file, 'utf8');

test('data comes first, then the workload that holds up the most nodes, and F and t lead to the workloads', () =>
  reviewOf(FILES, async ({ after }) => {
    const names = (shown: string) => shown.match(/(?<=^[> ] )shop\/\w+/gm);
    assert.equal(names(await after('7')), ['shop/db', 'shop/search', 'shop/api', 'shop/web']);
    assert.is(await after('F'), await after('7'));
    assert.equal(names(await after("/ 'worker-1' enter t")), ['shop/api', 'shop/web']);
  }));

test('the waves list the volumes that a drain deletes, and their confirmation is saved with the script', () => {
  const spec = {
    containers: [{ name: 'main', image: 'example.com/web:1', volumeMounts: [{ name: 'scratch', mountPath: '/scratch' }] }],
    volumes: [{ name: 'scratch', emptyDir: {} }],
  };
  return reviewOf(filesOf([app('shop/web', [1, 2], { spec })]), async ({ after, host }) => {
    assert.match(await after('8'), /no script[^]*shop\/web +unknown +loses scratch[^]*key v/);
    assert.not.match(await after('8 v'), /no script|loses scratch/);
    const { say } = await talkTo(host);
    assert.match(await say('confirm'), 'list the waves first');
    assert.match(await say('waves'), /shop\/web.*scratch/);
    await say('confirm');
    assert.match(await say('save'), /maintain\.sh maintains[^]*disposableVolumes: \[scratch\]/);
  });
});

long(test)('a toleration settles one harm, updates the nodes and the waves, and can be undone', () =>
  reviewOf(FILES, async ({ after, config }) => {
    assert.match(
      await after(ACCEPT_LOSS),
      /settled: shop\/db may lose[^]*\[x\] tolerate the loss of the data in its pods \(a cache\)\ndowntime: shop\/db/,
    );
    assert.match(await after(`${ACCEPT_LOSS} 6`), /worker-2 +downtime[^]*WITH 1 STAGED CHOICE/);
    const both = `${ACCEPT_LOSS} G t 'agreed' enter`;
    assert.match(await after(`${both} 6`), /1 of 4 nodes would be safe[^]*worker-2 +safe .*tolerated/);
    assert.match(await after('8'), /DO NOT START: no script, because shop\/db may lose the data in emptyDir data/);
    assert.match(await after(`${both} 8`), /REVIEW FIRST: [^]*\n2 open harms, 2 nodes left out/);
    assert.match(await after(`${both} 6 u`), /worker-2 +downtime/);
    assert.match(await after(`${both} 9 ' ' 6`), /worker-2 +data loss/);
    assert.match(await after(`${both} 9 ' ' u 6`), /worker-2 +safe/);
    assert.match(await after(`${both} q`), /staged choices are unsaved/);
    assert.not.ok(existsSync(config));
  }),
);

test('a replica is offered only after its question is answered, and goes when the answer does', () =>
  reviewOf(FILES, async ({ after, copied }) => {
    assert.not.match(await after(open('shop/web')), 'patch it');
    assert.not.match(await after(open('shop/db')), /\] (patch it|start its|answer: it may run)/);
    const answered = `${open('shop/web')} j enter`;
    assert.match(await after(answered), /\ndowntime: shop\/web[^]*\[x\] answer: it may run[^]*\[ \] patch it: scale to 2/);
    assert.match(await after(`${answered} j c enter`), /settled: shop\/web/);
    assert.match(copied[0], 'kubectl -n shop scale deployment/web --replicas=2');
    const withdrawn = await after(`${answered} j enter g enter`);
    assert.match(withdrawn, /\ndowntime: shop\/web[^]*the patch of shop\/web no longer applies/);
    assert.not.match(withdrawn, '[x]');
    assert.not.match(await after(`${open('shop/web')} j j enter`), /\] (patch it|start its)/);
  }));

test('a restart is staged for one workload, and the script restarts no other', () =>
  reviewOf(FILES, async ({ after }) => {
    assert.match(await after(`${open('shop/web')} enter 6`), /worker-1 +downtime .*shop\/api/);
    assert.match(await after(`${ACCEPT_LOSS} ${open('shop/web')} enter W`), /Left out: worker-3[^]*STILL OPEN: shop\/api/);
    await after(`${ACCEPT_LOSS} ${open('shop/web')} enter W y`);
    assert.match(read('maintain.sh'), /^options=\(--prepare-only shop\/web\)$[^]*^precautions=\(surge:shop\/Deployment\/web\)$/m);
  }));

test('c copies the selected command of a drain, or all of its section', () =>
  reviewOf(FILES, async ({ after, copied }) => {
    await after("/ 'worker-1' enter enter / 'kubectl cordon' enter c shift-tab c");
    assert.is(copied[0], 'kubectl cordon worker-1');
    assert.match(copied[1], /^kubectl cordon worker-1\nkubectl -n shop rollout restart /);
  }));

const ALL = [
  `${open('shop/search')} enter`,
  `${open('shop/db')} t 'a cache' enter G t 'agreed' enter`,
  `${open('shop/web')} j enter j enter`,
  `${open('shop/api')} enter`,
  "8 r 'sudo apt-get -y upgrade' enter",
].join(' ');

long(test)('one diff saves the settings, the patches and the script, and waves agrees once the patches are applied', () =>
  reviewOf({ ...FILES, 'maintain.sh': 'echo mine\n' }, async ({ start, host, folder }) => {
    const staged = await pressed(start, ALL, host);
    assert.match(screen(staged), /4 safe\n[^]*\n0 open harms\. ~\d+m: drain, your work, reboot, uncordon\./);
    assert.match(screen(await pressed(staged, 'W n', host)), 'nothing was written');
    assert.equal(readdirSync('.'), ['cluster.json', 'maintain.sh']);
    const saved = await pressed(staged, 'W y', host);
    assert.match(screen(saved), /0 open harms[^]*written: premortem.yaml, patches.sh, maintain-2.sh/);
    assert.match(screen(await pressed(saved, 'W', host)), 'nothing new to write');
    assert.not.match(screen(await pressed(saved, 'q', host)), 'unsaved');
    assert.is(read('maintain.sh'), 'echo mine\n');
    assert.throws(() => kubectlCalls(read('patches.sh')), /The current context is another cluster/);
    const snapshot = JSON.parse(FILES['cluster.json']);
    const calls = kubectlCalls(read('patches.sh').replace(/^uid=.*\n.*\n/m, ''));
    writeFileSync('cluster.json', JSON.stringify({ ...snapshot, items: applyCalls(snapshot.items, calls, (nodes) => nodes[0]) }));
    const options = /^options=\((.*)\)$/m.exec(read('maintain-2.sh'))![1].split(' ');
    const waves = JSON.parse(premortem(['waves', 'cluster.json', ...options, '-f', 'json'], { cwd: folder }).stdout);
    assert.equal([waves.result, waves.leftOut], ['safe', []]);
  }),
);

long(test)('the script names a configuration that its working directory would not find', () =>
  reviewOf(
    { 'prod/cluster.json': FILES['cluster.json'] },
    async ({ after }) => {
      await after(`${ACCEPT_LOSS} ${open('shop/web')} t 'agreed' enter W y`);
      assert.match(read('prod/premortem.yaml'), 'shop/web');
      assert.match(read('maintain.sh'), 'options=(--config prod/premortem.yaml)');
    },
    {},
    'prod',
  ),
);

test('there is no script for an incomplete input until its doubt is ignored, or for work that is not Bash', () =>
  reviewOf({ 'cluster.json': snapshotOf([server('shop/web', [1, 2])], { poddisruptionbudgets: 'forbidden' }) }, async ({ after }) => {
    assert.match(await after('W'), /NO SCRIPT, because the snapshot is missing/);
    const shown = await after("7 enter enter 'none here' enter W y");
    assert.match(shown, 'written: premortem.yaml, maintain.sh', shown);
    assert.match(read('premortem.yaml'), /^ignores:[^]*doubt: .?\w{32}[^]*until: .?2026-12-01[^]*none here/);
    assert.match(await after("8 r 'if true' enter"), /no script, because a command of the work is not valid Bash/);
  }));

long(test)('a harm that only the reboot causes is listed once the waves are simulated', () =>
  reviewOf(
    { 'cluster.json': shop(2, [workload('web', [1, 2])], { nodes: [{ name: 'cp', roles: ['control-plane'] }] }) },
    async ({ after }) => {
      assert.match(await after('7'), 'No workload stands in the way of a drain');
      assert.match(await after('8 7'), /outage\/api-unavailable +downtime/);
      assert.match(await after("8 7 / 'api-unavailable' enter enter t 'one server' enter 8 7"), /outage\/api-unavailable +settled/);
    },
  ),
);

long(test)('the line-based review saves the same files as the screens', async () => {
  const texts: string[][] = [];
  const keep = () => void texts.push(['premortem.yaml', 'patches.sh', 'maintain.sh'].map(read));
  await reviewOf(FILES, async ({ after }) => after(`${ALL} W y`).then(keep));
  await reviewOf(FILES, async ({ host, copied }) => {
    const { say } = await talkTo(host);
    assert.match(await say('fix'), /^shop\/search: blocked, on worker-3 and worker-4/m);
    assert.match(await say('tolerate worker-1 all of it'), /^Choose for each of these/);
    for (const line of ['workload shop/search', 'pick 1', 'workload shop/db']) await say(line);
    assert.match(await say('pick 2'), 'a reason is needed');
    for (const line of ['pick 2 a cache', 'pick 2 agreed', 'workload shop/web', 'pick 3', 'undo', 'pick 2', 'copy 3', 'pick 3'])
      await say(line);
    assert.match(copied[0], 'scale deployment/web');
    for (const line of ['workload shop/api', 'pick 1', 'work max-wave 2', 'work run sudo apt-get -y upgrade']) await say(line);
    assert.match(await say('staged'), '7. the script: limit the size of a wave to 2');
    await say('undo 7');
    assert.match(await say('save'), /Type yes/);
    await say('yes');
    keep();
  });
  assert.equal(texts[1], texts[0]);
});

test.run();
