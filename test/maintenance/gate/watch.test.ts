/** `gate --watch`, with a simulated clock and cluster. */
import { suite } from 'uvu';
import { CollectionError } from '../../../src/cli/collect/objects.js';
import { ownChecksOf } from '../../../src/cli/gate/own-checks.js';
import { watchRollout } from '../../../src/cli/gate/watch.js';
import { clusterStateOf } from '../../../src/maintenance/gate/state.js';
import type { Rollout } from '../../../src/maintenance/gate/watch/rollout.js';
import { conclusionOf, eventsBetween, screenOf } from '../../../src/maintenance/gate/watch/view.js';
import { loadConfiguration } from '../../../src/project/config/settings.js';
import { createGate } from '../../../src/maintenance/gate/gate.js';
import { paint } from '../../../src/report/text/paint.js';
import { at, budget, find, type Item, node, reboot, unready, workersOnly } from './cluster.js';
import { named, remove, snapshotOf, webPod } from './compare.js';
import { today } from '../../../src/project/system/today.js';
import * as assert from 'uvu/assert';
import { long } from '../../long.js';

const test = suite('gate: watching a rollout');

const WAIT = 5 * 60_000;
type Script = (items: Item[], minute: number) => unknown;

/** Polls once a minute. The script edits the healthy cluster for each, and may return `unreachable`. */
async function watch(script: Script, selector?: string, initial = workersOnly()) {
  const before = clusterStateOf('before.json', snapshotOf(initial, 0));
  const question = { node: undefined, commands: [], since: before };
  const gate = createGate(
    { question, options: {}, config: loadConfiguration(undefined, '.'), ruleset: { rules: [] }, today } as Item,
    before,
  );
  let minute = 1;
  function observe() {
    const items = structuredClone(initial);
    if (minute > 200) throw new Error('the watch does not end');
    if (script(items, minute) === 'unreachable') return Promise.reject(new CollectionError('connection refused'));
    return Promise.resolve(clusterStateOf('<cluster>', snapshotOf(items, minute)));
  }
  const clock = { now: () => Date.parse(at(minute)), sleep: (ms: number) => Promise.resolve(void (minute += ms / 60_000)) };
  const [log, polls] = [[] as string[], [] as Rollout[]];
  const polling = {
    gate,
    cluster: { observe } as Item,
    ownChecks: ownChecksOf([], []),
    clock,
    timing: { wait: WAIT, settle: 120_000, interval: 60_000 },
  };
  const rollout = await watchRollout(polling, selector, (latest, earlier) => {
    polls[minute] = latest;
    log.push(...eventsBetween(earlier, latest).map(({ message }) => `${minute} ${message}`));
  });
  return { log, polls, outcome: `${rollout.result} at ${minute}`, conclusion: conclusionOf(question, rollout, WAIT).text };
}

/** From `start`, a node is cordoned for a minute, down for a minute, and then back. */
function maintain(items: Item[], name: string, start: number, minute: number) {
  const one = find(items, 'Node', name);
  if (minute >= start + 2) reboot(items, name, start + 2);
  else if (minute >= start) one.spec.unschedulable = true;
  if (minute === start + 1) one.status.conditions[0].status = 'Unknown';
}
const rollOut: Script = (items, minute) => [1, 2, 3].map((index) => maintain(items, `worker-${index}`, 4 * index - 2, minute));
const crash = (items: Item[]) => unready(find(items, 'Pod', 'web-0'), 'CrashLoopBackOff');

test('it passes when all nodes are done and the cluster has settled', async () => {
  const { log, outcome } = await watch(rollOut);
  assert.is(outcome, 'passed at 14');
  assert.equal(log.slice(0, 7), [
    '1 0 of 3 nodes done',
    '2 worker-1 is draining',
    '2 0 of 3 nodes done, 1 draining',
    '3 worker-1 is not Ready',
    '3 0 of 3 nodes done, 1 not Ready',
    '4 worker-1 returned, unproven',
    '4 1 of 3 nodes done, about 6m left',
  ]);
  assert.equal(log.slice(-2), ['12 3 of 3 nodes done', '12 all nodes are done, and health must hold for another 2m']);
});

test('it fails once a fault outlasts the wait, while the rollout goes on', async () => {
  const { log, outcome, conclusion } = await watch((items, minute) => [rollOut(items, minute), minute >= 5 && crash(items)]);
  assert.is(outcome, 'failed at 10');
  assert.match(log.join('\n'), '5 WORSE: Deployment shop/web has 1 of 2 pods ready: web-0 on worker-1 is in CrashLoopBackOff');
  assert.match(conclusion, /^a fault has lasted longer than --wait 5m: Deployment shop\/web .*\(2 of 3 nodes done, 1 draining\)$/);
});

test('a fault that ends in time is reported, and so is its end', async () => {
  const { log, outcome } = await watch((items, minute) => [rollOut(items, minute), minute >= 5 && minute < 9 && crash(items)]);
  assert.is(outcome, 'passed at 14');
  assert.ok(log.includes('9 recovered: Deployment shop/web'));
});

test('a fault on another node counts from the first step of the rollout', async () => {
  const initial = workersOnly();
  find(initial, 'Node', 'worker-3').metadata.labels.pool = 'spare';
  const { log, outcome } = await watch((items, minute) => [maintain(items, 'worker-3', 8, minute), crash(items)], 'pool=spare', initial);
  assert.is(outcome, 'failed at 13');
  assert.match(log.find((line) => line.includes('WORSE'))!, /^8 WORSE: Deployment shop\/web/);
});

test('a fault that comes and goes fails too', async () => {
  assert.is((await watch((items, minute) => [reboot(items, 'worker-1', 0.5), minute % 2 === 0 && crash(items)])).outcome, 'failed at 8');
});

test('a workload that is short of another pod at each node does not fail', async () => {
  const evict: Script = (items, minute) => {
    rollOut(items, minute);
    if (minute < 2 || minute > 12) return;
    const replacement = unready(webPod(`web-${10 + Math.floor(minute / 3)}`, 'worker-3'), 'ContainerCreating');
    remove(items, named('web-0'));
    items.push(replacement);
  };
  assert.is((await watch(evict)).outcome, 'passed at 15');
});

long(test)('a node that does not come back fails, and so does one that goes down again', async () => {
  const down =
    (from: number): Script =>
    (items, minute) => {
      maintain(items, 'worker-3', 2, minute);
      if (minute >= from) find(items, 'Node', 'worker-3').status.conditions[0].status = 'Unknown';
    };
  const [stays, relapses] = [await watch(down(3)), await watch(down(7))];
  assert.equal([stays.outcome, relapses.outcome], ['failed at 8', 'failed at 12']);
  assert.not.match(stays.log.join(), 'WORSE');
  assert.ok(relapses.log.includes('7 WORSE: Node worker-3 is not Ready'));
});

test('a drain may take longer than the wait while pods leave, and names the budget that holds it', async () => {
  const extra = [1, 2, 3].map((index) => ({
    ...webPod(`extra-${index}`, 'worker-3'),
    metadata: { name: `extra-${index}`, namespace: 'shop', labels: { app: 'web' } },
  }));
  const drain: Script = (items, minute) => {
    find(items, 'Node', 'worker-3').spec.unschedulable = true;
    remove(items, named(...extra.slice(0, Math.min(2, minute / 4)).map(({ metadata }) => metadata.name)));
  };
  const { log, outcome } = await watch(drain, undefined, [...workersOnly(), ...extra, { ...budget(2), status: { disruptionsAllowed: 0 } }]);
  assert.is(outcome, 'failed at 13');
  assert.is(log[0], '1 worker-3 is draining, and waits for PodDisruptionBudget shop/web');
});

test('it survives an API server that restarts, but not one that stays away', async () => {
  const away =
    (from: number, to: number): Script =>
    (items, minute) =>
      minute >= from && minute < to ? 'unreachable' : rollOut(items, minute);
  const { log, outcome } = await watch(away(5, 9));
  assert.is(outcome, 'passed at 14');
  assert.equal(
    log.filter((text) => /cluster|refused/.test(text)),
    ['5 WORSE: connection refused', '9 recovered: the cluster'],
  );
  assert.is((await watch(away(5, 99))).outcome, 'failed at 10');
  assert.is((await watch(away(1, 3))).outcome, 'passed at 14');
});

test('a fault keeps its age while the API is unreachable', async () => {
  const script: Script = (items, minute) => (minute >= 3 && minute < 6 ? 'unreachable' : [reboot(items, 'worker-1', 0.5), crash(items)]);
  assert.is((await watch(script)).outcome, 'failed at 6');
});

test('a selector names the nodes, and replacements must be Ready', async () => {
  const initial = workersOnly();
  find(initial, 'Node', 'worker-3').metadata.labels.pool = 'spare';
  const replace: Script = (items, minute) => {
    const added = node('worker-4');
    added.metadata.labels.pool = 'spare';
    if (minute < 4) added.status.conditions[0].status = 'False';
    items.push(added);
    if (minute >= 3) remove(items, named('worker-3'));
  };
  const { log, outcome } = await watch(replace, 'pool=spare', initial);
  assert.is(outcome, 'passed at 6');
  assert.ok(log.includes('3 worker-3 was removed'));
  assert.match(await watch(replace, 'pool=other', initial).then(String, String), 'has no Ready node that matches');
});

test('the screen fits 80x24 with any number of nodes and faults', async () => {
  const added = Array.from({ length: 60 }, (_, index) => node(`ip-10-0-2-${index}.eu-west-1.compute.internal`));
  const many: Script = (items, minute) =>
    added.map(({ metadata: { name } }, index) => {
      maintain(items, name, index < 40 ? 1 : 4, minute);
      if (minute >= 3 && index < 40) find(items, 'Node', name).status.allocatable.cpu = '1';
    });
  const { polls } = await watch(many, undefined, [...workersOnly(), ...added]);
  for (const size of [
    { columns: 80, rows: 24 },
    { columns: 120, rows: 50 },
  ]) {
    const lines = paint(screenOf(polls[4]!, size, WAIT, Date.parse(at(5))), false)
      .trimEnd()
      .split('\n');
    assert.ok(lines.length <= size.rows && lines.every(({ length }) => length <= size.columns));
    assert.match(lines[0]!, '40 of 63 nodes done, 20 draining');
    assert.match(lines.join('\n'), /is drained[^]*WORSE for 2m: Node ip-10-0-2-0[^]*and \d+ more faults[^]*Fails if a fault lasts 5m/);
  }
});

test.run();
