/** Polling, with a simulated clock and a function in place of kubectl. */
import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import type { Kubectl } from '../../../src/cli/collect/kubectl.js';
import { liveCluster } from '../../../src/cli/gate/live-cluster.js';
import { ownChecksOf } from '../../../src/cli/gate/own-checks.js';
import { pollGate } from '../../../src/cli/gate/poll.js';
import { collectedResources } from '../../../src/input/collect/resources.js';
import { earliestSafeTime } from '../../../src/maintenance/gate/next-step.js';
import { obstaclesOf } from '../../../src/maintenance/gate/output/phrases.js';
import { passes } from '../../../src/maintenance/gate/verdict.js';
import { clusterStateOf } from '../../../src/maintenance/gate/state.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { loadConfiguration } from '../../../src/project/config/settings.js';
import { createGate } from '../../../src/maintenance/gate/gate.js';
import { NO_PROGRESS } from '../../../src/model/progress.js';
import { at, budget, find, type Item, reboot, snapshot, unready, workersOnly } from './cluster.js';
import { RESOURCES_OF_GATE } from './compare.js';
import { today } from '../../../src/project/system/today.js';
import * as assert from 'uvu/assert';

const test = suite('gate: polling');

const CUSTOM = collectedResources().filter(({ name }) => /longhorn|rook|metallb|karpenter|strimzi|cnpg|elastic/.test(name));
const before = snapshot(workersOnly(), 0, Object.fromEntries(CUSTOM.map(({ name }) => [name, 'not-served'])));
const file = 'rules/outage/drain-blocked/rule.yaml';
const loaded = loadRules([{ id: 'outage/drain-blocked', file, text: readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8') }]);

function gateFor(node: string | undefined) {
  const state = clusterStateOf('before.json', before);
  const context = {
    // The faults of these tests need no maintenance.
    question: { node, commands: [], since: state, strict: true },
    options: {},
    config: loadConfiguration(undefined, '.'),
    facts: { parsed: [], problems: [], passedOver: [], inventory: undefined, asked: new Set<string>() },
    ruleset: { ...loaded, homes: new Map() },
    progress: NO_PROGRESS,
    today,
  };
  return createGate(context, state);
}

/** `change` edits the healthy cluster for each second of the wait, and may return what kubectl fails with. */
async function poll(node: string | undefined, change: (items: Item[], second: number) => unknown, wait = 300, settle = 30) {
  const start = Date.parse(at(5));
  let second = 0;
  const requests: Record<number, string[]> = {};
  const kubectl: Kubectl = ([verb, name = '', ...flags], print) => {
    const items = structuredClone(before.items);
    const failure = change(items, second);
    (requests[second] ??= []).push(verb === 'get' ? `${flags.includes('--no-headers') ? 'names of ' : ''}${name}` : verb!);
    if (failure === 'unreachable') return Promise.resolve({ status: 'failed', message: 'connection refused' });
    const names = name.split(',');
    if (names.some((one) => failure === `forbidden ${one}`)) return Promise.resolve({ status: 'forbidden', message: 'no' });
    const kinds = RESOURCES_OF_GATE.filter((resource) => names.includes(resource.name)).map(({ kind }) => kind);
    if (verb === 'version') print(JSON.stringify(before));
    else if (kinds.length > 0 && !flags.includes('--no-headers'))
      print(JSON.stringify({ items: items.filter((item) => kinds.includes(item.kind)) }));
    return Promise.resolve(undefined);
  };
  const clock = { now: () => start + second * 1000, sleep: (ms: number) => Promise.resolve(void (second += ms / 1000)) };
  const gate = gateFor(node);
  const timing = { wait: wait * 1000, settle: settle * 1000, interval: 10_000 };
  const verdict = await pollGate(
    { gate, cluster: liveCluster(kubectl, gate, clock.now, NO_PROGRESS), timing, clock, ownChecks: ownChecksOf([], []) },
    () => {},
  );
  return { outcome: `${passes(gate.question, verdict) ? 'passed' : obstaclesOf(verdict)[0]!.check} after ${second}s`, requests, verdict };
}

const crash = (items: Item[]) => unready(find(items, 'Pod', 'web-0'), 'CrashLoopBackOff');

test('health must hold for the settle time, even without --wait', async () => {
  assert.is((await poll(undefined, () => {}, 0)).outcome, 'passed after 30s');
  assert.is((await poll(undefined, () => {}, 0, 0)).outcome, 'passed after 0s');
  assert.is((await poll(undefined, (items, second) => second >= 20 && crash(items), 0)).outcome, 'workload after 20s');
});

test('a relapse, a failed request or another reboot starts the settle time again', async () => {
  assert.is((await poll(undefined, (items, second) => second === 20 && crash(items))).outcome, 'passed after 60s');
  assert.is((await poll(undefined, (_, second) => second === 20 && 'unreachable')).outcome, 'passed after 60s');
  assert.is((await poll(undefined, (items, second) => second >= 20 && reboot(items, 'worker-1', 5))).outcome, 'passed after 50s');
});

test('so does a container that restarts between two polls on a rebooted node', async () => {
  const restarting = (name: string) => (items: Item[], second: number) => {
    reboot(items, 'worker-1', 4);
    if (second >= 20) find(items, 'Pod', name).status.containerStatuses[0].state.running.startedAt = at(5.25);
  };
  assert.is((await poll(undefined, restarting('web-0'))).outcome, 'passed after 50s');
  assert.is((await poll(undefined, restarting('web-1'))).outcome, 'passed after 30s');
});

test('the wait ends, also for a node that keeps rebooting', async () => {
  assert.is((await poll(undefined, crash, 25)).outcome, 'workload after 25s');
  assert.is((await poll(undefined, (items, second) => reboot(items, 'worker-1', second / 60), 25)).outcome, 'settle after 30s');
});

test('an unreachable API or a forbidden list never passes', async () => {
  assert.is((await poll('worker-1', () => 'unreachable', 20)).outcome, 'read after 20s');
  assert.is((await poll('worker-1', () => 'forbidden poddisruptionbudgets.policy', 20)).outcome, 'read after 20s');
  assert.is((await poll('worker-1', (_, second) => second === 0 && 'forbidden persistentvolumes', 60, 0)).outcome, 'passed after 10s');
});

test('a budget that tightens during the settle time blocks, and then releases', async () => {
  assert.is(
    (await poll('worker-1', (items, second) => items.push(budget(second >= 10 && second < 50 ? 2 : 1)))).outcome,
    'passed after 50s',
  );
});

test('a poll takes three kubectl processes, and asks again neither for schemas nor for types that are not served', async () => {
  const { requests } = await poll('worker-1', (items, second) => second < 100 && crash(items));
  const listedAt = (second: number) => requests[second]!.join().split(',');
  for (const name of [...CUSTOM.map((resource) => resource.name), 'flowschemas.flowcontrol.apiserver.k8s.io'])
    assert.not(listedAt(0).includes(name), name);
  for (const second of [10, 90, 100, 130]) {
    assert.is(requests[second]!.length, 3);
    for (const name of ['pods', 'persistentvolumes', 'poddisruptionbudgets.policy', 'leases.coordination.k8s.io', 'events'])
      assert.ok(listedAt(second).includes(name), name);
  }
  const ofDefinitions = Object.values(requests).flatMap((names) => names.filter((name) => name.includes('customresourcedefinitions')));
  assert.equal([...new Set(ofDefinitions)], ['names of customresourcedefinitions.apiextensions.k8s.io']);
});

test('a list that only the gate reads may be forbidden, and is then named', async () => {
  const { outcome, verdict } = await poll(undefined, () => 'forbidden leases.coordination.k8s.io');
  assert.is(outcome, 'passed after 30s');
  assert.match(verdict.unseen!.join(), 'leases.coordination.k8s.io could not be listed (forbidden)');
});

test('a node that was not Ready between two polls blocks for a minute, also after a reboot', async () => {
  for (const isRebooted of [false, true]) {
    const { outcome, verdict } = await poll(undefined, (items, second) => {
      if (isRebooted) reboot(items, 'worker-1', 5);
      if (second >= 20) find(items, 'Node', 'worker-1').status.conditions[0].lastTransitionTime = at(5.25);
    });
    assert.is(outcome, 'passed after 110s');
    assert.equal(
      verdict.settleRestarts.map(({ cause }) => cause),
      ['Node worker-1 lost its readiness, and regained it 5s ago'],
    );
  }
});

test('whatever restarts the settle time is named', async () => {
  const { verdict } = await poll(undefined, (items, second) => {
    if (second >= 50) reboot(items, 'worker-1', 5.5);
    if (second >= 70) find(items, 'Pod', 'web-0').status.containerStatuses[0].state.running.startedAt = at(6);
    return second === 10 ? crash(items) : second === 30 && 'unreachable';
  });
  assert.equal(
    verdict.settleRestarts!.map(({ cause }) => cause),
    [
      'Deployment shop/web has 1 of 2 pods ready: web-0 on worker-1 is in CrashLoopBackOff',
      'cannot collect the server version: connection refused',
      'worker-1 rebooted',
      'a container of Pod shop/web-0 restarted on worker-1',
    ],
  );
});

test('the safe time does not depend on the guess, and a good guess takes two simulations', async () => {
  async function search(guess: number, safeFrom: number) {
    let count = 0;
    const found = earliestSafeTime(0, guess, (time) => ++count > 0 && time >= safeFrom);
    return { found, count };
  }
  assert.equal(await search(601_000, 601_000), { found: 615_000, count: 2 });
  for (const guess of [0, 590_000, 640_000, 1e8]) assert.is((await search(guess, 601_000)).found, 615_000);
  assert.is((await search(601_000, Number.POSITIVE_INFINITY)).found, undefined);
});

test.run();
