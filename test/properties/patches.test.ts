/** What `fix` calls verified holds when its printed commands are applied and `drainable` is asked again, wherever new pods land. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { DATA, json, run, snapshotOf } from '../engine/decision/cluster.js';
import { type Item, unready } from '../maintenance/gate/cluster.js';
import { applyCalls, kubectlCalls } from '../advice/patches/apply.js';
import { APART, autoscaler, fix, PROBE, SLEEP, server } from '../advice/patches/cluster.js';
import { propertyTests, randomIntegers } from '../property.js';

const test = suite('patches');
const property = propertyTests(test);

const BUDGETS = [{ minAvailable: 1 }, { minAvailable: 2 }, { minAvailable: '100%' }, { maxUnavailable: 0 }, { maxUnavailable: '100%' }];

function generate(below: (limit: number) => number): Item[][] {
  const pick = <T>(values: readonly T[]): T => values[below(values.length)]!;
  return ['a', 'b', 'c'].map((name) => {
    const workers = pick([[1], [2], [3], [1, 1], [2, 2], [1, 2], [1, 1, 3], [2, 2, 2]]);
    const kind = pick(['Deployment', 'Deployment', 'Deployment', 'StatefulSet']);
    const pinned = { nodeSelector: { 'kubernetes.io/hostname': `worker-${workers[0]}` } };
    const special = new Set(workers).size === workers.length ? APART(name) : new Set(workers).size === 1 ? pinned : {};
    const selector = { matchExpressions: [{ key: 'app', operator: 'In', values: [name, pick(['other', 'other', 'a'])] }] };
    const settings = [{}, {}, {}, { selector }, ...(kind === 'Deployment' ? [{ strategy: { type: 'Recreate' } }, { paused: true }] : [])];
    const items = server(`shop/${name}`, workers, {
      kind,
      container: pick([{ ...PROBE, ...SLEEP }, PROBE, PROBE, SLEEP, {}]),
      spec: pick([{}, {}, {}, {}, special, special, DATA]),
      workload: pick(settings),
      ...(below(5) < 2 && { budget: pick(BUDGETS) }),
    });
    if (below(12) === 0) unready(items[1]);
    return [...items, ...(below(5) === 0 ? autoscaler(`shop/${name}`, { maxReplicas: pick([workers.length, 5]) }) : [])];
  });
}

/** Each harm as `node result workload`, where blocked workloads are named by their pods, and the notes. */
function harmsIn(snapshot: Item): { harms: string[]; notes: string[] } {
  const { nodes, notes } = json(
    { 'cluster.json': JSON.stringify(snapshot) },
    'drainable',
    'worker-1',
    'worker-2',
    'worker-3',
    'worker-4',
    'cluster.json',
  );
  const harms = nodes.flatMap(({ name, harms: own, drain }: Item) => [
    ...own.flatMap(({ result, target }: Item) => (result === 'safe' || result === 'blocked' ? [] : `${name} ${result} ${target}`)),
    ...(drain?.pods ?? []).flatMap(({ outcome, workload }: Item) => (outcome === 'stays' ? `${name} blocked ${workload}` : [])),
  ]);
  const ofNodes = nodes.flatMap(({ harms: own }: Item) =>
    own.filter(({ kind }: Item) => kind === 'no-ready-pod').map(({ target }: Item) => `gap ${target}`),
  );
  return { harms, notes: [...ofNodes, ...notes.flatMap(({ kind, workloads }: Item) => workloads.map((one: string) => `${kind} ${one}`))] };
}

const together = (nodes: string[], used: string[]) => nodes.find((node) => used.includes(node)) ?? nodes[0]!;

property('the printed commands remove what they claim, add nothing, and are all needed', ({ forSeeds }) => {
  forSeeds({ seed: 1, cases: 5, inCi: 1, minChecked: 4 }, (seed, checked) => {
    const below = randomIntegers(seed);
    const files = { 'cluster.json': snapshotOf(generate(below)) };
    const snapshot = JSON.parse(files['cluster.json']);
    const { changes, status } = fix(files);
    const calls = kubectlCalls(run(files, 'fix', 'cluster.json').stdout);
    assert.equal(calls, kubectlCalls(changes.flatMap(({ commands }: Item) => commands).join('\n')));
    if (changes.length === 0) return;
    const applied = (own: string[][], choose = together) => ({ ...snapshot, items: applyCalls(snapshot.items, own, choose) });
    const before = harmsIn(snapshot);
    const claimed = changes.flatMap(({ removes }: Item) =>
      removes.flatMap(({ nodes, result, target }: Item) => nodes.map((node: string) => `${node} ${result} ${target}`)),
    );
    for (const choose of [together, (nodes: string[]) => nodes[below(nodes.length)]!]) {
      const changed = applied(calls, choose);
      const { harms } = harmsIn(changed);
      assert.equal(
        harms.filter((harm) => claimed.includes(harm) || !before.harms.includes(harm)),
        [],
      );
      assert.is(status, harms.length === 0 ? 0 : 1);
      assert.equal(fix({ 'cluster.json': JSON.stringify(changed) }).changes, []);
    }
    const all = harmsIn(applied(calls));
    for (const call of calls.filter(([, , verb]) => verb !== 'rollout' && verb !== 'wait')) {
      const { harms, notes } = harmsIn(applied(calls.filter((other) => other !== call)));
      const isMissed = harms.some((one) => !all.harms.includes(one)) || notes.some((one) => !all.notes.includes(one));
      assert.ok(isMissed, `not needed: ${call.join(' ')}`);
    }
    checked();
  });
});

test.run();
