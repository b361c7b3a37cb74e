import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { outcomeOfDrain, planDrain, summarizeDrain } from '../../src/maintenance/drains.js';
import { outcomeOf } from '../../src/maintenance/what-if.js';
import { wholePopulation } from '../../src/engine/simulate/nodes/build-population.js';
import { clusterObjects } from '../bench/production-cluster.js';
import { run } from '../engine/decision/cluster.js';
import { inventoryOf, inventoryText, withoutPolicy } from './clusters.js';
import { ask, onCluster, shop, workload } from './shop.js';
import { long } from '../long.js';

const test = suite('drainable');

const SHOP = shop(6, [
  workload('web', [1, 2]),
  workload('db', [2]),
  workload('search', [3, 4], { budget: { name: 'search', maxUnavailable: 0 } }),
  workload('cache', [5], {
    mounts: [{ type: 'emptyDir', volume: 'data', paths: ['/var/lib/redis'] }],
    volumes: [{ type: 'emptyDir', name: 'data' }],
  }),
]);
const resultsOf = (cluster: string, ...args: string[]) =>
  Object.fromEntries(ask(cluster, 'drainable', ...args).nodes.map(({ name, result }) => [name, result]));

test('each node has a result, worst first', () => {
  const { nodes, summary } = ask(SHOP, 'drainable');
  assert.equal(
    nodes.map(({ name, result, pods }) => `${name} ${result} ${pods}`),
    ['w-5 data loss 1', 'w-3 blocked 1', 'w-4 blocked 1', 'w-2 downtime 2', 'w-1 safe 1', 'w-6 safe 0'],
  );
  assert.equal(summary, { 'data loss': 1, blocked: 2, downtime: 1, unknown: 0, safe: 2 });
  assert.match(nodes[1].harms[0].message, /PodDisruptionBudget.*shop\/search/);
  assert.equal([nodes[3].harms[0].message, nodes[3].harms[0].seconds], ['shop/db is unreachable for about 14s', 14]);
});

long(test)('the exit status is 1 if a node that was asked about is not safe', () => {
  const status = (...args: string[]) => onCluster(SHOP, 'drainable', ...args).status;
  assert.equal([status(), status('w-1'), status('w-1', 'w-2'), status('-l', 'pool=odd'), status('-l', 'pool=even,last')], [1, 0, 1, 1, 0]);
});

test('a named node gets its pods and a fix', () => {
  const { stdout } = onCluster(SHOP, 'drainable', 'w-2');
  assert.match(stdout, /Drain of w-2, about 2s: 2 pods move\n {2}shop\/db-0 .*no Ready replica/);
  assert.match(stdout, /Agree\s+on\s+the\s+downtime/);
  assert.match(stdout, /w-2 is not safe to drain now\.\n$/);
});

test('an unknown node, an empty selection and an input without pods are errors', () => {
  const outcomes = [
    onCluster(SHOP, 'drainable', 'w-77'),
    onCluster(SHOP, 'drainable', '-l', 'pool=none'),
    onCluster(shop(2, []), 'drainable'),
  ];
  assert.equal(
    outcomes.map(({ status, stdout }) => [status, stdout]),
    Array(3).fill([2, '']),
  );
  assert.match(outcomes[0].stderr, '"w-77" is neither a node of shop nor a file');
  assert.match(outcomes[2].stderr, 'no pods with their nodes');
});

test('a workload without a Service has downtime too, and a Pending replica is only a note', () => {
  const spec = JSON.parse(shop(2, [workload('queue', [1]), workload('pair', [1, 2], { hostPorts: [{ hostPort: 80 }] })])).spec;
  const [first, second] = ask(inventoryText({ ...spec, services: [] }), 'drainable').nodes;
  assert.equal([first.result, first.harms[0].message], ['downtime', 'shop/queue has no Ready pod for about 15s']);
  assert.equal([second.result, second.harms[0].message], ['safe', 'some pods of shop/pair stay Pending while the node is drained']);
});

test('a pod without a controller blocks the drain, since --force is not assumed', () => {
  assert.equal(resultsOf(shop(2, [workload('lone', [1], { kind: 'Pod' })])), { 'w-1': 'blocked', 'w-2': 'safe' });
});

test('what is broken already is listed apart, and is no harm of a node', () => {
  const broken = workload('grafana', [1], { pods: [{ name: 'grafana-0', node: 'w-1', ready: false }] });
  const { nodes, alreadyBroken } = ask(shop(2, [broken]), 'drainable');
  assert.equal([alreadyBroken, nodes.map(({ result }) => result)], [['shop/grafana has no Ready pod'], ['safe', 'safe']]);
});

test('the table of 500 nodes fits a screen, and shows every result', () => {
  const singles = Array.from({ length: 200 }, (_, index) => workload(`app-${index}`, [index + 1]));
  const { stdout } = onCluster(shop(500, [...singles, workload('search', [300, 301], { budget: { maxUnavailable: 0 } })]), 'drainable');
  assert.ok(stdout.split('\n').length <= 24, stdout);
  assert.match(stdout, /w-300 +blocked[^]*w-1 +downtime[^]*safe[^]*\.\.\. and 492 more: 195 downtime, 297 safe[^]*Only likely durations/);
});

long(test)('a large table does not assume that an unknown operator lifts its budget', () => {
  const singles = Array.from({ length: 200 }, (_, index) => workload(`app-${index}`, [index + 1]));
  const managed = workload('store', [300, 301], { kind: 'StoreCluster', budget: { maxUnavailable: 0 } });
  const { nodes, scenarios } = ask(shop(500, [...singles, managed]), 'drainable');
  const blocked = nodes.filter(({ result }) => result === 'blocked').map(({ name, harms }) => `${name} ${harms[0].possible}`);
  assert.equal([scenarios, blocked], ['likely', ['w-300 true', 'w-301 true']]);
});

long(test)('a selection in a large cluster passes only after all scenarios', () => {
  const many = workload(
    'web',
    Array.from({ length: 6000 }, (_, index) => (index % 100) + 1),
  );
  const cluster = shop(100, [many, workload('db', [2])]).replace(
    /"name":"w-(\d|1[0-2])","roles":\["worker"\],"labels":\{/g,
    '$&"rack":"r$1",',
  );
  const outcomes = ['rack,rack!=r2', 'rack'].map((selector) => {
    const { status, stdout } = onCluster(cluster, 'drainable', '-l', selector, '-f', 'json');
    return [status, JSON.parse(stdout).scenarios];
  });
  assert.equal(outcomes, [
    [0, 'all'],
    [1, 'likely'],
  ]);
});

test('names stay text in Markdown', () => {
  const { stdout } = onCluster(shop(2, [workload('a|<b>', [1])]), 'drainable', '-f', 'markdown');
  assert.match(stdout, '| w-1 | downtime | 1 | 2s | shop/a\\|\\<b\\> is unreachable');
});

long(test)('leaving out the workloads of other nodes changes no result', () => {
  const inventory = inventoryOf(
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...clusterObjects({ workers: 12, mixed: true })] }),
  );
  const assessor = withoutPolicy(inventory);
  const results = inventory.nodes.map(({ name }) => {
    const plan = planDrain(inventory, [name]);
    const whole = summarizeDrain(
      inventory,
      [name],
      outcomeOf(assessor, plan, { scenarios: 'likely', population: wholePopulation(inventory, plan) }),
    );
    assert.equal(summarizeDrain(inventory, [name], outcomeOfDrain(assessor, [name], false)), whole);
    return whole.result;
  });
  assert.ok(new Set(results).size > 1, results.join());
});

test('the files of two clusters are refused, with the names of both', () => {
  const inventory = (name: string) =>
    JSON.stringify({
      apiVersion: 'premortem.dev/v1alpha1',
      kind: 'ClusterInventory',
      metadata: { name },
      spec: { nodes: [{ name: 'worker-1' }] },
    });
  const { status, stderr } = run({ 'a.json': inventory('east'), 'b.json': inventory('west') }, 'drainable', 'worker-1', 'a.json', 'b.json');
  assert.match(stderr, 'the files describe several clusters: east, west');
  assert.is(status, 2);
});

test.run();
