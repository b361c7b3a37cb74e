import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { withoutName } from '../../src/review/cluster/short-names.js';
import { createKeyReader } from '../../src/review/key.js';
import { press } from '../../src/review/press.js';
import { view } from '../../src/review/view.js';
import { reviewOf } from './cluster.js';
import { EXAMPLE, pressed } from './open.js';

const test = suite('review: the verdict');

const plan = (name, ...steps) =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name }, spec: { steps } });
const FILES = {
  'inventory.yaml': readFileSync(`${EXAMPLE}/inventory.yaml`, 'utf8'),
  'a.yaml': plan('a', { id: 'boot', action: 'reboot', node: 'master-3', mode: 'graceful', duration: '3m' }),
  'b.yaml': plan('b', { action: 'cordon', node: 'master-3' }, { action: 'uncordon', node: 'master-3' }),
};

test('each plan has its own verdict in colour, and a trial or the fix meets a condition', () =>
  reviewOf(FILES, async ({ start, host, after }) => {
    const verdictAfter = async (keys) => view(await pressed(start, keys, host))[1][0];
    assert.equal(await verdictAfter(''), { text: 'START ONLY IF kube-apiserver is stopped before each reboot.', style: 'warning' });
    assert.is((await verdictAfter(']')).style, 'good');
    assert.match(await after(']'), /\nNO IMPACT PREDICTED[^]*0 errors, 0 warnings\n.*F fix {2}x export/);
    assert.is((await after('G')).match(/missing data/g).length, 1);
    assert.ok((await after('G enter')).match(/info +missing data/g).length > 1);
    assert.match(await after('4'), 'stop kube-apiserver gracefully');
    assert.match((await verdictAfter("4 ' '")).text, /^With the changes, (?:NO IMPACT|REVIEW FIRST)/);
    assert.match((await verdictAfter('F y')).text, /^NO IMPACT|^REVIEW FIRST/);
  }));

test('pasted lines are text in a prompt, and nothing elsewhere', () =>
  reviewOf({ 'inventory.yaml': FILES['inventory.yaml'], 'b.yaml': FILES['b.yaml'] }, async ({ start }) => {
    const { read } = createKeyReader();
    const keys = ['\x1b[200~', 'CHG-7\rq', '\r', 'y\r', '\x1b[201~'].flatMap(read);
    assert.is(keys.length, 1);
    assert.is(press(press(start, '/').state, keys[0]).state.prompt.text, 'CHG-7 q y');
    const { state, effects } = press(start, keys[0]);
    assert.equal([state.stack, effects], [start.stack, []]);
    assert.equal(read('q'), ['q']);
  }));

test('a detail leaves out the name of its own workload', () => {
  const details = ['a/db is down', 'the only pod of a/db stops, as a/db-2 does', 'all pods of a/db: Pending', 'possibly, a/db is down'];
  assert.equal(
    details.map((text) => withoutName(text, 'a/db')),
    ['is down', 'its only pod stops, as a/db-2 does', 'all its pods: Pending', 'possibly, it is down'],
  );
});

test.run();
