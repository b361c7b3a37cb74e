/** The review of a runbook on its text. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { finishPendingWork } from '../../src/review/pending-work.js';
import { press } from '../../src/review/press.js';
import { openSession } from '../../src/review/session.js';
import { clusterWith, deployment, DRAIN, loop, PAUSE, READY, REBOOT, SERVERS, UNCORDON, WORKERS } from '../advice/mistakes/cluster.js';
import { premortem } from '../cli/premortem.js';
import { type Review, reviewOf, talkTo } from './cluster.js';
import { pressed, screen } from './open.js';
import { long, longExcept } from '../long.js';

const test = suite('review: a runbook');

const review = (script: string, run: (review: Review) => Promise<void>, cluster = clusterWith(), more = {}) =>
  reviewOf({ 'p.sh': script, 'cluster.json': cluster, ...more }, run, { inventory: ['cluster.json'] }, 'p.sh');
const read = (file: string) => readFileSync(file, 'utf8');
const lintStatus = (folder: string, plan = 'p.sh') =>
  premortem(['lint', plan, 'cluster.json', '--no-mitigations', '--fail-on', 'review-first'], { cwd: folder }).status;

const ETCD_HEALTHY = 'until ssh "$node" sudo etcdctl endpoint health --cluster; do sleep 5; done';
const ASKING = loop(WORKERS, DRAIN, './cmdb.py "$node"', './chat.sh', UNCORDON);

long(test)('it opens on the worst item, and one key repairs it', () =>
  review(loop(SERVERS, './chat.sh', DRAIN, REBOOT, READY, ETCD_HEALTHY, UNCORDON), async ({ start, host, after }) => {
    assert.match(screen(start), /\[5 Runbook\].*\nDO NOT START: line 7 [^]*\n \? +4 unknown [^]*\n>! +7 wait [^]*1 mistake, 1 question/);
    assert.match(screen(start), /Nodes: cp-1, cp-2 and cp-3[^]* - .*etcd[^]*\nr repair {2}a accept {2}e edit/);
    const repaired = await pressed(start, 'r', host);
    assert.not.match(screen(repaired), /DO NOT START|mistake/);
    assert.match(screen(await pressed(repaired, 'u', host)), /DO NOT START[^]*\n>! +7 wait/);
    assert.match(await after('n'), /\n>\? +4 unknown[^]*What does it change\?/);
    assert.match(await after('k k'), /Line 5 is a step: drain\. Nodes: cp-1/);
    assert.match(await after('h'), 'h does not settle this: r repair, a accept');
  }),
);

long(test)('a suggestion has no key that applies it', () =>
  review(loop(SERVERS, DRAIN, REBOOT, READY, UNCORDON), async ({ start, after }) => {
    assert.match(screen(start), /\na accept {2}e edit/);
    assert.match(await after('r'), 'r does not settle this');
  }),
);

long(test)('keys that are typed ahead wait for no simulation, and one diff saves all answers', () =>
  review(ASKING, async ({ start, host, folder }) => {
    const typedAhead = ['h', 'h'].reduce((state, key) => press(state, key).state, start);
    assert.match(screen(typedAhead), /No verdict yet[^]*nothing is open/);
    const settled = await finishPendingWork(typedAhead, host);
    assert.match(screen(settled), /NO IMPACT PREDICTED/);
    assert.match(screen(await pressed(settled, 'q', host)), 'answers are unsaved');
    const diff = await pressed(settled, 'W', host);
    assert.is(read('p.sh'), ASKING);
    await pressed(diff, 'y', host);
    assert.is(read('p.sh'), ASKING.replaceAll('  ./', '  # premortem: changes nothing in the cluster\n  ./'));
    assert.is(lintStatus(folder), 0);
  }),
);

test('an answer that names what stops is simulated, and a wrong one can be retyped', () =>
  review(loop('cp-1', './flash.sh "$node"', 'kubectl cordon "$node"', UNCORDON), async ({ after }) => {
    assert.match(await after('s'), 'it stops $node_');
    assert.match(await after("s 'cp-1 and cp-2' enter"), /DO NOT START/);
    assert.match(await after("s 'cp-1 and etcd' enter"), /expected nodes[^]*it stops cp-1 and etcd_/);
    assert.match(await after("s 'cp-9' enter"), /DO NOT START[^]*cp-9/);
    assert.match(await after("s 'cp-9' enter u"), /INCOMPLETE/);
  }));

test('an answer for all runbooks becomes a row of the configuration', () =>
  review(loop('w-3', DRAIN, './cmdb.py "$node"', UNCORDON), async ({ start, host, folder, after }) => {
    assert.match(screen(start), /E everywhere/);
    assert.match(await after('E'), /applies to `.\/cmdb.py \*` or `.\/cmdb.py \$node \*`[^]*it changes nothing in the cluster_/);
    assert.match(await after("E 'stops $other' enter"), /\$other is not in run/);
    const answered = await pressed(start, 'E enter', host);
    assert.match(screen(answered), /NO IMPACT PREDICTED/);
    await pressed(answered, 'W y', host);
    assert.match(read('premortem.yaml'), /^commands:\n {2}- \{ run: "?.\/cmdb.py \*"?, does: changes nothing in the cluster \}\n$/);
    assert.is(lintStatus(folder), 0);
  }));

long(test)('an edit from outside is kept, and an answer about a line that it changes is dropped', () =>
  review(ASKING, async ({ start, host }) => {
    const diff = await pressed(start, 'h h W', host);
    const edited = ASKING.replace('set -e', 'set -eu\necho start').replace('./chat.sh', './other.sh');
    writeFileSync('p.sh', edited);
    const refused = await pressed(diff, 'y', host);
    assert.match(screen(refused), 'has changed on disk');
    const reloaded = await finishPendingWork({ ...refused, stale: 'saved' }, host);
    assert.match(screen(reloaded), /1 question[^]*dropped: line 7 changes nothing/);
    await pressed(reloaded, 'W y', host);
    assert.is(read('p.sh'), edited.replace('  ./cmdb', '  # premortem: changes nothing in the cluster\n  ./cmdb'));
  }),
);

test('the editor gets the line as it is on disk, and a syntax error keeps the screen', () =>
  review(ASKING, async ({ start, host }) => {
    const opened = [];
    function edit(file, line) {
      opened.push([file, line]);
      writeFileSync(file, ASKING.replace('done', ''));
    }
    const session = openSession(await pressed(start, 'h', host), host, { changed() {}, edit, failed: assert.unreachable });
    session.press('e');
    const state = session.state();
    session.press('ctrl-c');
    assert.equal(opened, [['p.sh', 6]]);
    assert.match(screen(await finishPendingWork(state, host)), /\[5 Runbook\][^]*NO VERDICT[^]*for node in/);
  }));

test('work that can harm has only an acceptance, which needs a reason', () =>
  review(loop(WORKERS, DRAIN, 'ssh "$node" sudo ufw enable', UNCORDON), async ({ start, after, folder }) => {
    assert.match(screen(start), /\na accept {2}e edit/);
    assert.match(await after('a enter'), 'a reason is needed');
    assert.match(await after("a 'tried in staging' enter W y"), /ONLY ACCEPTED RISKS[^]* 5 accepted /);
    assert.match(read('premortem.yaml'), /plan: p\.sh[^]*ufw enable[^]*reason: tried in staging/);
    assert.is(lintStatus(folder), 0);
  }));

for (const [command, sentence] of [
  ['kops frobnicate', /No comment is offered on a line with work that can harm/],
  ['./cmdb.py && ./chat.sh', /would also cover another command: separate them with e/],
] as const)
  longExcept(test, ['./cmdb.py && ./chat.sh'])(`the review says why ${command} has no comment`, () =>
    review(loop(WORKERS, DRAIN, command, UNCORDON), async ({ start }) => {
      assert.match(screen(start), sentence);
      assert.match(screen(start), /\na accept {2}e edit/);
      assert.not.match(screen(start), 'premortem:');
    }),
  );

test('a YAML plan has the mistakes that lint finds, with their consequences', () => {
  const steps = [{ action: 'reboot', nodes: ['w-1', 'w-2'], batch: 1 }];
  const plan = JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps } });
  const mistakesIn = (findings) => findings.flatMap(({ rule, mistake, severity }) => (mistake ? `${severity} ${rule}` : []));
  const check = async ({ start, folder, after }: Review) => {
    const linted = JSON.parse(premortem(['lint', 'p.yaml', 'cluster.json', '-f', 'json'], { cwd: folder }).stdout);
    const [first] = mistakesIn(linted.findings);
    assert.equal(mistakesIn(start.subject.report.findings), mistakesIn(linted.findings));
    const search = `/ '${first.split(' ')[1]}' enter`;
    assert.match(await after(search), / - .*shop\/web[^]*Fix \(verified by simulation\)/);
    assert.match(await after(`${search} enter`), /As a result:[^]*shop\/web[^]*Fix \(verified by simulation\)/);
  };
  return reviewOf({ 'p.yaml': plan, 'cluster.json': clusterWith() }, check, { inventory: ['cluster.json'] }, 'p.yaml');
});

const FRAGILE = clusterWith([
  deployment('api', [3]),
  deployment('cache', [4], { volumes: [{ name: 'data', type: 'emptyDir' }], losesData: true }),
]);
const DRAINING = loop(WORKERS, `${DRAIN} --delete-emptydir-data`, UNCORDON);

long(test)('standing risks become narrow tolerations, which a second plan shares', () =>
  review(
    DRAINING,
    async ({ start, host, after, folder }) => {
      assert.match(await after('t'), /DATA LOSS shop\/cache[^]*allow \d+m of downtime: shop\/api/);
      assert.match(
        screen(await pressed(press(press(await pressed(start, 't', host), ' ').state, ' ').state, 't', host)),
        'a decision of its own',
      );
      const outages = await pressed(start, "t T 'at night' enter", host);
      assert.match(screen(outages), /REVIEW FIRST: shop\/cache may lose its data|DO NOT START/);
      await pressed(outages, "t 'a cache' enter W y", host);
      assert.match(read('premortem.yaml'), /^ {2}- { workloads: \[shop\/api\], downtime: \dm, reason: at night }$/m);
      assert.match(read('premortem.yaml'), /^ {2}- { workloads: \[shop\/cache\], dataLoss: ephemeral, reason: a cache }$/m);
      assert.not.match(read('premortem.yaml'), /ignores|outage\//);
      assert.is(lintStatus(folder, 'second.sh'), 0);
    },
    FRAGILE,
    { 'second.sh': loop('w-4 w-3', `${DRAIN} --delete-emptydir-data`, REBOOT, PAUSE, READY, UNCORDON) },
  ),
);

long(test)('accepting a mistake leaves its loss of data open', () =>
  review(
    loop('w-3 w-4', REBOOT, PAUSE, READY),
    async ({ start, host }) => {
      const { decisions } = await pressed(start, "a 'known' enter", host);
      const entries = decisions[0].edits.flatMap((edit) => edit.entries);
      assert.ok(entries.some(({ downtime }) => downtime));
      assert.not.ok(entries.some(({ dataLoss }) => dataLoss));
    },
    FRAGILE,
  ),
);

long(test)('the tabs are the same on every screen, and steps are called by their line', () =>
  review(ASKING, async ({ after }) => {
    const tabsOf = async (keys) => (await after(keys)).split('\n')[0].replaceAll(/[[\]]/g, ' ').trim().split(/ +/);
    const first = await tabsOf('');
    for (const keys of ['1', '1 enter', '2', '3', '3 P', '4', '6', '8', '?', 'x', 'h W']) assert.equal(await tabsOf(keys), first, keys);
    assert.match(await after('2'), /4: drain w-1[^]*during line 4/);
    assert.match(await after('3'), / 1\/\d+ line 4 /);
  }),
);

test('a proposed change can be tried on a script, and one that prevents a harm is not called no help', () =>
  review(
    loop('w-4 w-3', DRAIN, UNCORDON),
    async ({ host }) => {
      const { say } = await talkTo(host);
      const row = /^(\d+)\. .*--timeout=.*/m.exec(await say('changes'));
      assert.not.match(row[0], 'no help');
      assert.match(await say(`try ${row[1]}`), /^With 1 change/);
      assert.match(await say('save'), /^\+ +kubectl drain .*--timeout=1[1-9]m/m);
    },
    clusterWith([deployment('slow', [4, 1], { terminationGracePeriodSeconds: 600 }), deployment('api', [3])]),
  ));

long(test)('the line-based review settles the same items', () =>
  review(ASKING, async ({ host }) => {
    const { say } = await talkTo(host);
    assert.match(await say('lines'), '5 (? unknown): ./cmdb.py "$node"');
    assert.match(await say('items'), /^Open: 2 questions\.\n1\. What does it change\?[^]*Keys: h changes nothing, s stops, a accept/);
    assert.match(await say('item 1 x'), 'use a number and a key');
    await say('item 1 s');
    assert.match(await say('undo'), 'undone: line 5 stops $node');
    await say('item 2 a only a message');
    assert.match(await say('item 1 h'), 'ONLY ACCEPTED RISKS');
    assert.match(await say('save'), /\+ {2}# premortem: changes nothing/);
    assert.not.ok(existsSync('premortem.yaml'));
  }),
);

test.run();
