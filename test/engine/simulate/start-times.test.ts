import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { collectedResources } from '../../../src/input/collect/resources.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { madeBy, nodes, pod, serviceOf, simulateOnDump } from './dumps.js';

const test = suite('start times in the dump');
const time = (seconds) => new Date(Date.UTC(2026, 0, 1) + seconds * 1000).toISOString();
const since = (type, seconds) => ({ type, status: 'True', lastTransitionTime: time(seconds) });

/** A pod that was scheduled at time 0. */
function timed(index, { started = 2, ready, restartCount = 0, probed = true, more = {} }) {
  const containers = [{ name: 'main', image: 'example.com/web:1', ...(probed && { readinessProbe: { httpGet: { port: 80 } } }) }];
  const made = pod(`web-${index}`, `n${index}`, { app: 'web' }, madeBy('ReplicaSet', 'web'), { containers });
  const containerStatuses = [{ name: 'main', restartCount, state: { running: { startedAt: time(started) } }, ...more }];
  return { ...made, status: { ...made.status, conditions: [since('PodScheduled', 0), since('Ready', ready)], containerStatuses } };
}

function simulate(pods, steps, nodeReady = -600) {
  const all = nodes(['n1', 'n2', 'n3']).map((node) => ({ ...node, status: { ...node.status, conditions: [since('Ready', nodeReady)] } }));
  return simulateOnDump([...all, ...pods, ...serviceOf('web', { app: 'web' }, pods)], steps);
}
const drain = (node, more = {}) => ({ id: `drain-${node}`, action: 'drain', node, ...more });
const outages = ({ impacts }) => impacts.filter(({ kind }) => kind === 'service-unreachable');
const note = ({ premises }) => premises.find(({ about }) => about === 'start-times')?.text.replace(/.*: /, '');
/** When the replacement of the only pod is Ready, in seconds: likely and at worst. */
function readyAt(only, nodeReady?) {
  const last = outages(simulate([only], [drain('n1')], nodeReady)).at(-1);
  return [last.to / 1000, last.worst.to / 1000];
}
const DEFAULT = [15, 60];

test('a replacement takes as long as its predecessor did, whether it pulled an image or warmed up', () => {
  assert.equal(readyAt(timed(1, { started: 655, ready: 660 })), [660, 660]);
  assert.equal(readyAt(timed(1, { ready: 300 })), [300, 300]);
  assert.is(note(simulate([timed(1, { ready: 300 })], [drain('n1')])), 'db/web 5m');
});

test('a quick start keeps the default as its worst case', () => {
  assert.equal(readyAt(timed(1, { ready: 8 })), [8, 60]);
  assert.equal(readyAt(timed(1, { ready: 40 })), [40, 60]);
});

test('a restart, a node reboot or a probe flap has overwritten the time', () => {
  assert.equal(readyAt(timed(1, { started: 655, ready: 660, restartCount: 1 })), DEFAULT, 'restart');
  assert.equal(readyAt(timed(1, { started: 655, ready: 660, more: { lastState: { terminated: {} } } })), DEFAULT, 'reset count');
  assert.equal(readyAt(timed(1, { started: 655, ready: 660 }), 640), DEFAULT, 'node reboot');
  assert.equal(readyAt(timed(1, { ready: 86_400 })), DEFAULT, 'flap a day later');
  assert.equal(readyAt(timed(1, { ready: 300, probed: false })), [15, 120], 'nothing delays readiness, and it may listen a minute later');
  assert.match(simulate([timed(1, { ready: 86_400 })], [drain('n1')]).premises.at(-1).text, 'start times are assumed');
  assert.is(note(simulate([timed(1, { ready: 10 }), timed(2, { ready: 900 })], [drain('n1')])), 'db/web 10s', 'flap of one replica');
});

test('a pause between drains that is shorter than the start empties the Service', () => {
  const steps = [{ id: 'cordon', action: 'cordon', node: 'n2' }, drain('n1', { wait: '5m' }), drain('n2')];
  const after = (ready) => outages(simulate([timed(1, { ready }), timed(2, { ready })], steps)).filter(({ covered }) => !covered);
  assert.equal(after(20), []);
  // The cordon takes a second.
  assert.equal(
    after(660).map(({ fraction, to }) => [fraction, to]),
    [[1, 661_000]],
  );
});

test('after a reboot, a pod warms up again but does not pull its image', () => {
  const end = (times) => outages(simulate([timed(1, times)], [{ id: 'reboot', action: 'reboot', node: 'n1', duration: '2m' }])).at(-1).to;
  assert.is(end({ started: 655, ready: 660 }), 135_000);
  assert.is(end({ started: 2, ready: 302 }), 420_000);
});

test('collect keeps what decides this', () => {
  const collected = (one) => trimObject(one, collectedResources().find(({ kind }) => kind === 'Pod')!);
  assert.equal(readyAt(collected(timed(1, { ready: 300 }))), [300, 300]);
  assert.equal(readyAt(collected(timed(1, { ready: 300, more: { lastState: { terminated: { message: 'x' } } } }))), DEFAULT);
});

test.run();
