import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { ask, onCluster, onFiles, shop, workload } from './shop.js';
import { long, longExcept } from '../long.js';

const test = suite('waves');

const budget = (name: string) => ({ budget: { name, maxUnavailable: 1 } });
const SERVERS = ['cp-1', 'cp-2', 'cp-3'].map((name) => ({ name, roles: ['control-plane'] }));
const TRIPLES = [workload('web', [1, 2, 3], budget('web')), workload('api', [4, 5, 6], budget('api'))];
const SHOP = shop(6, TRIPLES, { nodes: SERVERS });
/** A control plane has unknown facts, which multiply the scenarios. */
const WORKERS = shop(3, TRIPLES.slice(0, 1));
const layoutOf = ({ waves }: { waves: { nodes: string[] }[] }) => waves.map(({ nodes }) => nodes);
const sizesOf = (cluster: string, ...args: string[]) => layoutOf(ask(cluster, 'waves', ...args)).map(({ length }) => length);

test('a node with a pod that is stuck in Terminating is left out, and no budget is blamed', () => {
  const stuck = workload('mail', [1], { pods: [{ name: 'mail-0', node: 'w-1', ready: false, terminating: true, overdue: true }] });
  const [only, ...others] = ask(shop(3, [stuck]), 'waves').leftOut;
  assert.equal([only.node, others], ['w-1', []]);
  assert.match(`${only.reason} ${only.remedy}`, /is stuck in Terminating.* Find out why the pod stays Terminating/);
});

long(test)('one node goes first, no wave exceeds a budget, and the control plane goes last, one at a time', () => {
  const answer = ask(SHOP, 'waves');
  const layout = layoutOf(answer);
  assert.equal([layout[0].length, layout.slice(-3), layout.flat().length], [1, [['cp-1'], ['cp-2'], ['cp-3']], 9]);
  for (const wave of layout) assert.ok(wave.filter((node) => /w-[123]/.test(node)).length <= 1, wave.join());
  assert.ok(layout.length < 9 && answer.seconds < answer.secondsOneAtATime);
  assert.match(answer.limitedBy.join(), 'PodDisruptionBudget shop/web');
  assert.equal([answer.complete, answer.unavoidable], [true, []]);
});

long(test)('the first node is the one whose drain does the least harm', () => {
  const cluster = shop(3, [workload('a', [1]), workload('b', [2]), workload('c', [2]), workload('web', [1, 2, 3], budget('web'))]);
  assert.equal(layoutOf(ask(cluster, 'waves'))[0], ['w-3']);
});

long(test)('waves double up to a third of the workers, or to --max-wave, which is named', () => {
  const cluster = shop(13, [workload('web', [1, 2], budget('web'))]);
  const limited = ask(cluster, 'waves', '--max-wave', '3');
  assert.equal(
    [sizesOf(cluster), layoutOf(limited).map(({ length }) => length)],
    [
      [1, 2, 4, 4, 2],
      [1, 2, 3, 3, 3, 1],
    ],
  );
  assert.is(limited.limitedBy[0], '--max-wave');
});

long(test)('a wave is no larger than the other nodes have room for', () => {
  for (const workers of [8, 16]) {
    // Each node has room for one more pod, and runs three.
    const each = Array.from({ length: workers * 3 }, (_, index) =>
      workload(`app-${index}`, [(index % workers) + 1], { requests: { cpu: '1' } }),
    );
    const answer = ask(shop(workers, each, { node: { allocatable: { cpu: '4', pods: 110 } } }), 'waves', '--max-wave', '99');
    assert.is(Math.max(...layoutOf(answer).map(({ length }) => length)), workers / 4);
    assert.match(answer.limitedBy.join(), 'shop/app-');
  }
});

long(test)('the downtime of a single pod is unavoidable, but waiting for the only other node of its zone is not', () => {
  const pinned = workload('db', [1], { nodeSelector: { pool: 'odd' } });
  const answer = ask(shop(4, [pinned, workload('web', [2, 4], budget('web'))]), 'waves', '--max-wave', '4');
  assert.not.ok(layoutOf(answer).some((wave) => wave.includes('w-1') && wave.includes('w-3')));
  assert.equal(
    answer.unavoidable.map(({ message }) => message),
    ['shop/db is unreachable for about 14s'],
  );
});

long(test)('nodes are drained in turn if a moved pod without a budget may share their wave with its last peer', () => {
  const answer = ask(shop(5, [workload('web', [1, 2])]), 'waves', '--max-wave', '4');
  assert.equal(
    answer.waves.map(({ drainedInTurnFor }) => drainedInTurnFor),
    answer.waves.map((_, index) => (index === 0 ? [] : ['shop/web'])),
  );
});

test('a blocked, cordoned or NotReady node is left out, with what would free it', () => {
  const nodes = [
    { name: 'down', roles: ['worker'], ready: false },
    { name: 'kept', roles: ['worker'], unschedulable: true },
  ];
  const cluster = shop(4, [workload('search', [1], { budget: { name: 'search', minAvailable: 1 } }), workload('web', [2, 3])], { nodes });
  const answer = ask(cluster, 'waves');
  assert.equal(
    [answer.leftOut.map(({ node }) => node), layoutOf(answer).flat().sort()],
    [
      ['down', 'kept', 'w-1'],
      ['w-2', 'w-3', 'w-4'],
    ],
  );
  const { status, stdout } = onCluster(cluster, 'waves');
  assert.equal([status, /Left out: w-1, because.*PodDisruptionBudget[^]*relax the\s+budget/.test(stdout)], [1, true], stdout);
});

long(test)('a cluster of control-plane nodes alone has an order, and a patch drill', () => {
  const pods = SERVERS.slice(0, 2).map(({ name }, index) => ({ name: `web-${index}`, node: name }));
  const compact = shop(0, [workload('web', [1, 2], { pods })], { nodes: SERVERS });
  assert.equal(sizesOf(compact), [1, 1, 1]);
  assert.match(onCluster(compact, 'lint', '--drill', 'patch-in-batches').stdout, 'Plan patch-in-batches');
});

for (const [what, file] of [
  ['plan', 'plan.yaml'],
  ['shell', 'roll.sh'],
  ['ansible', 'roll.yml'],
])
  longExcept(test, ['plan'])(`the emitted ${what} has the work and passes lint`, () => {
    const cluster = shop(4, [TRIPLES[0], workload('pair', [1, 4])], { nodes: what === 'shell' ? SERVERS : [] });
    const emitted = onCluster(cluster, 'waves', '--run', 'sudo apt-get -y upgrade', '--reboot', '--emit', what);
    assert.equal([emitted.status, emitted.stdout.includes('apt-get -y upgrade')], [0, true], emitted.stderr);
    // Known failure: the playbook has a condition that is known only at run time, which is a doubt.
    const threshold = what === 'ansible' ? ['--fail-on', 'error'] : [];
    const { status, stdout } = onFiles({ [file]: emitted.stdout, 'cluster.json': cluster }, 'lint', file, 'cluster.json', ...threshold);
    assert.is(status, 0, stdout);
  });

long(test)('a pod that is broken already does not hold an order', () => {
  const broken = workload('grafana', [3], { pods: [{ name: 'grafana-0', node: 'w-3', ready: false }] });
  const { status, stderr } = onCluster(shop(3, [TRIPLES[0], broken]), 'waves', '--emit', 'shell');
  assert.is(status, 0, stderr);
});

test('without applications in the input, each wave has one node, and its own duration', () => {
  const agent = workload('agent', [1], { kind: 'DaemonSet' });
  const { waves, limitedBy } = ask(shop(1, [agent], { nodes: [{ name: 'big', count: 9 }] }), 'waves', '--max-wave', '5');
  assert.equal([waves.length, waves.every(({ seconds }) => seconds > 300 && seconds < 600)], [10, true]);
  assert.match(limitedBy[0], 'no applications');
});

test('a surge also protects a pod that has moved to a node that was empty', () => {
  const single = workload('single', [1], { strategy: { type: 'RollingUpdate' } });
  const { result, precautions } = ask(shop(4, [single]), 'waves', '--prepare');
  assert.equal([result, precautions[0].description.startsWith('move shop/single')], ['safe', true]);
});

long(test)('a refusal names its cause, and the toleration that accepts only that', () => {
  const cluster = shop(3, [workload('pair', [1, 1]), workload('web', [2, 3], budget('web'))]);
  const { stdout, stderr } = onCluster(cluster, 'waves', '--emit', 'shell');
  assert.equal([stdout, /DO NOT START: .*shop\/pair/.test(stderr), stderr.includes('--fail-on')], ['', true, false], stderr);
  const options = stderr.trim().split('\n').at(-1)!.trim();
  assert.match(options, /^--tolerate shop\/pair=\w+$/, stderr);
  assert.is(onCluster(cluster, 'waves', '--emit', 'shell', ...options.split(' ')).status, 0);
});

long(test)('work that is not understood is said so, and nothing that fails lint is emitted', () => {
  const work = ['waves', '--run', 'sudo /opt/frobnicate --all'];
  assert.match(
    onCluster(WORKERS, ...work).stdout,
    /INCOMPLETE: `sudo \/opt\/frobnicate --all` runs an unrecognized command[^]*\nYour work was not simulated/,
  );
  assert.equal([onCluster(WORKERS, ...work).status, onCluster(WORKERS, ...work, '--fail-on', 'review-first').status], [0, 1]);
  const { status, stdout, stderr } = onCluster(WORKERS, ...work, '--emit', 'plan', '--fail-on', 'info');
  assert.equal([status, stdout, stderr.includes('INCOMPLETE')], [1, '', true]);
});

long(test)('a window splits the waves, and each part is a plan that fits it', () => {
  const { windows, waves } = ask(WORKERS, 'waves', '--window', '12m');
  assert.equal(
    [windows.length > 1, windows.at(-1).lastWave, windows.every(({ seconds, passes }) => seconds <= 720 && passes)],
    [true, waves.length, true],
  );
  const plans = onCluster(WORKERS, 'waves', '--window', '12m', '--emit', 'plan').stdout;
  assert.is(plans.match(/window: \{ duration: 12m \}/g)?.length, windows.length);
  assert.equal(
    ['0', '99'].map((part) => onCluster(WORKERS, 'waves', '--window', '12m', '--emit', 'shell', '--part', part).status),
    [2, 2],
  );
});

long(test)('a window that is shorter than one wave is named in the verdict', () => {
  assert.match(onCluster(WORKERS, 'waves', '--window', '1m').stdout.replace(/\s+/g, ' '), 'A single wave takes longer than the window');
});

long(test)('a managed pool gets the largest batch that is safe in any order', () => {
  const node = { labels: { 'cloud.google.com/gke-nodepool': 'general' }, kubeletVersion: 'v1.34.3-gke.1' };
  const cluster = shop(8, [workload('web', [1, 5, 8])], { node });
  const {
    waves,
    pools: [pool],
  } = ask(cluster, 'waves');
  assert.equal(
    [waves, pool.surge.nodes, pool.surge.limitedBy, pool.surge.arguments],
    [[], 2, 'the replicas of shop/web', '--max-surge-upgrade 2 --max-unavailable-upgrade 0'],
  );
  assert.equal([onCluster(cluster, 'waves', '--emit', 'plan').status, sizesOf(cluster, '--in-place').length > 0], [2, true]);
});

test.run();
