import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { answer } from '../../src/review/plain.js';
import { planOf, rollingPatch, writeDump } from '../bench/production-cluster.js';
import { hostOf, pressed, screen, stateOf } from './open.js';

const test = suite('review: a rolling patch');

const folder = mkdtempSync(join(tmpdir(), 'premortem-'));
writeDump(join(folder, 'cluster.json'), { workers: 4 });
const [drain, reboot, uncordon] = rollingPatch(1).steps;
writeFileSync(join(folder, 'plan.json'), planOf([{ ...rollingPatch(1), steps: [drain, { ...reboot, duration: '21m01s' }, uncordon] }]));
const host = hostOf(folder);
const start = await stateOf(host);
rmSync(folder, { recursive: true });
const after = async (keys: string) => screen(await pressed(start, keys, host));

test('the timeline begins with the impacts, and has one row for all batches of a step', async () => {
  const rows = (await after('2')).split('\n').slice(5);
  assert.match(rows[0], /^> .*\S+ and others +S/);
  assert.equal(
    rows.flatMap((row) => /^ {2}(\w+ 4 nodes)/.exec(row)?.[1] ?? []),
    ['drain 4 nodes', 'reboot 4 nodes', 'uncordon 4 nodes'],
  );
});

test('the state view of the review names pods, not addresses', async () => {
  const text = (await answer({ state: start }, 'at 1h20m', host)).says.replace(/\s+/g, ' ');
  assert.match(text, /DNS .*the replacement for coredns-\S+ on worker-\d/);
  assert.not.match(text, /new address|10\.64\./);
});

test('the review lists the affected pods of every step and batch', async () => {
  assert.match(await after('3 P'), /drain#1,.*\n drain worker-1, in the likely scenario: \d+ pods move\n +team-\S+ +to .*no Ready replica/);
  assert.match(await after('3 P n'), /drain#2,.*\n drain worker-2,/);
  assert.match(await after('3 P l'), /reboot#1,[^]*kube-system\/kube-proxy-3 +restarts in place/);
  assert.match(await after('3 P l l'), /uncordon#1,[^]*stops none of the pods/);
  assert.match(await after('2 $ P'), /uncordon#4,/);
  assert.match((await answer({ state: start }, 'pods drain#3', host)).says, /^ drain worker-3, /);
});

test('a card has the commands of one batch with real node names, and its times are not masked', async () => {
  const card = await after('3 c');
  assert.match(card, /T\+0s to T\+1h\d\dm\d\ds\n +verdict +DO NOT START UNLESS THE OUTAGE IS ACCEPTED\n +outage +a Service is unreachable/);
  const { says } = await answer({ state: start }, 'card drain', host);
  assert.match(says, /commands are for drain#1\n +run +\$ kubectl drain worker-1 [^]*\n +roll back .*\n +\$ kubectl uncordon worker-1/);
});

test.run();
