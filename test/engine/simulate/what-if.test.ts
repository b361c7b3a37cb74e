import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Answers } from '../../../src/model/answers.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { long } from '../../long.js';

const test = suite('what-if analysis');
const root = new URL('../../../', import.meta.url);

function answers(inventory: string, plan: string): Answers {
  const { pairs, findings } = read([
    parseInput({ file: 'inventory.yaml', text: inventory }),
    parseInput({ file: 'plan.yaml', text: plan }),
  ]);
  assert.ok(pairs[0], findings.map(({ message }) => message).join('; '));
  return simulate(pairs[0].inventory, pairs[0].plan, { answers: true }).answers!;
}
const example = (name: string) => readFileSync(new URL(`examples/master-reboot/${name}`, root), 'utf8');
const incident = answers(example('inventory.yaml'), example('plan.yaml'));

/** Masters a to e behind an F5 that resets connections, with fixed clients, so that only etcd and the API can fail. */
const cluster = (masters: number) => {
  const names = 'abcde'.slice(0, masters).split('');
  return `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  kubernetesVersion: v1.27.3
  nodes:
${names.map((name) => `    - { name: ${name}, roles: [control-plane], kubeletVersion: v1.27.3, kubeProxyVersion: v1.27.3 }`).join('\n')}
    - { name: worker, count: 9, kubeletVersion: v1.27.3, kubeProxyVersion: v1.27.3 }
  etcd: { topology: stacked, rejoin: 10s }
  loadBalancers:
    - { name: vip, vendor: f5-bigip, fronts: kube-apiserver, members: [${names.join(', ')}], serviceDownAction: reset, monitor: { type: tcp, interval: 5s, timeout: 16s }, tcp: { keepAliveInterval: 60s, idleTimeout: 300s, keepAlivesRefreshIdle: true } }
  dns: { provider: coredns, lameduck: 0s, pods: [{ name: dns-1, node: worker-1, ip: 10.0.0.1 }, { name: dns-2, node: worker-2, ip: 10.0.0.2 }] }
`;
};
const plan = (...steps: string[]) => `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec:
  inventory: inventory.yaml
  window: { duration: 20m }
  steps:
${steps.map((step) => `    - ${step}`).join('\n')}
`;
const reboot = (node: string, more = '') =>
  `{ id: reboot-${node}, action: reboot, node: ${node}, mode: abrupt, duration: 2m, downtime: 1m${more} }`;

test('with one member down, a cluster of three has no redundancy left, but one of five does', () => {
  const three = answers(cluster(3), plan(reboot('a'))).spare;
  assert.equal(
    three.find(({ kind }) => kind === 'etcd'),
    {
      service: 'etcd',
      kind: 'etcd',
      copies: 3,
      spare: 1,
      without: [{ from: 0, to: 130_000 }],
    },
  );
  assert.equal(three.find(({ kind }) => kind === 'api')?.without, []);
  assert.equal(answers(cluster(5), plan(reboot('a'))).spare.find(({ kind }) => kind === 'etcd')?.without, []);
});

test('a workload has no redundancy until its replacement pod is Ready, and never with all pods on one node', () => {
  const shop = (nodes: readonly string[]) => `  workloads:
    - { name: web, namespace: shop, kind: Deployment, replicas: 2, pods: [${nodes.map((node, index) => `{ name: web-${index}, node: ${node}, ip: 10.0.1.${index} }`).join(', ')}] }
`;
  const spare = (nodes: readonly string[]) =>
    answers(cluster(3) + shop(nodes), plan('{ id: r, action: reboot, node: worker-1, mode: abrupt, duration: 2m }')).spare.filter(
      ({ kind }) => kind === 'workload',
    );
  const [web] = spare(['worker-1', 'worker-2']);
  assert.is(web?.service, 'shop/web');
  assert.is(web?.without.length, 1);
  assert.is(web?.without[0]!.from, 0);
  assert.ok(web!.without[0]!.to! > 120_000, 'until the pod is ready again on its node');
  assert.equal(
    spare(['worker-1', 'worker-1']).map((one) => [one.spare, one.without]),
    [[0, []]],
  );
  assert.equal(spare(['worker-2', 'worker-3']), [], 'what the plan does not touch is not told of');
});

test('a load balancer pair has no redundancy while one instance reboots', () => {
  const pair = cluster(3).replace('fronts: kube-apiserver,', 'fronts: kube-apiserver, hosts: [lb-1, lb-2],');
  const { spare } = answers(pair, plan(reboot('lb-1')));
  assert.equal(
    spare.filter(({ service }) => service === 'vip').map(({ kind, without }) => [kind, without]),
    [
      ['balancer', [{ from: 0, to: 120_000 }]],
      ['api', []],
    ],
  );
});

test('a single control-plane node has no redundancy', () => {
  const { spare } = answers(cluster(1), plan(reboot('a')));
  assert.equal(
    spare.filter(({ kind }) => kind !== 'dns').map((one) => [one.spare, one.without]),
    [
      [0, []],
      [0, []],
    ],
  );
});

test('an extra host failure during a reboot loses quorum with three members, but not with five', () => {
  const { faults, tried, of } = answers(cluster(3), plan(reboot('a'))).faults;
  assert.is(tried, of);
  const lost = faults.find(({ host }) => host === 'b')!;
  const quorum = lost.breaks.find(({ kind }) => kind === 'etcd-no-quorum')!;
  assert.equal([quorum.from, quorum.to, quorum.fresh], [0, 130_000, true]);
  assert.not.ok(
    faults.some(({ host, step }) => host === 'a' && step === 'reboot-a'),
    'the step takes it down itself',
  );
  const five = answers(cluster(5), plan(reboot('a'))).faults;
  assert.not.ok(five.faults.some(({ breaks }) => breaks.some(({ kind }) => kind === 'etcd-no-quorum')));
});

test('an extra failure that causes two outages reports both', () => {
  const { faults } = answers(cluster(3), plan(reboot('a', ', wait: 5m'), reboot('c'))).faults;
  const quorum = faults
    .find(({ host, step }) => host === 'b' && step === 'reboot-a')!
    .breaks.find(({ kind }) => kind === 'etcd-no-quorum')!;
  assert.equal(
    quorum.times.map(({ from, to }) => [from, to]),
    [
      [0, 130_000],
      [420_000, 550_000],
    ],
  );
  assert.equal([quorum.from, quorum.to], [0, 550_000]);
});

long(test)('the safe wait lasts until etcd has rejoined in every timing; a harmless plan needs none', () => {
  const slow = cluster(3).replace('rejoin: 10s', 'rejoin: 50s');
  const { waits } = answers(slow, plan(reboot('a'), reboot('b')));
  assert.equal(
    waits.gaps.map(({ after, least }) => [after, least]),
    [['reboot-a', 50_000]],
  );
  assert.ok(waits.removes.includes('etcd-no-quorum'));
  assert.is(waits.adds, 50_000);
  assert.is(waits.fits, true);
  assert.equal(answers(slow, plan(reboot('a', ', wait: 1m'), reboot('b'))).waits.gaps, []);
  // One step of precision less is too short, and the plan's own wait counts.
  const [short] = answers(slow, plan(reboot('a', ', wait: 40s'), reboot('b'))).waits.gaps;
  assert.equal([short?.now, short?.least], [40_000, 50_000]);
  // Each gap gets the wait that its own stop needs.
  const three = answers(slow, plan(reboot('a'), reboot('b', ', wait: 1m'), reboot('c'))).waits.gaps;
  assert.equal(
    three.map(({ now, least }) => [now, least]),
    [
      [0, 50_000],
      [60_000, 60_000],
    ],
  );
});

long(test)('if the safe waits exceed the window, those that fit are reported separately', () => {
  const slow = cluster(3).replace('rejoin: 10s', 'rejoin: 50s');
  const rolled = ['a', 'b', 'c'].map((node) => reboot(node));
  const tight = plan(...rolled).replace('duration: 20m', 'duration: 7m');
  const { fits, within, adds } = answers(slow, tight).waits;
  assert.equal([fits, adds], [false, 100_000]);
  assert.equal([within?.adds, within?.gaps.map(({ least }) => least)], [50_000, [0, 50_000]]);
  assert.is(answers(slow, plan(...rolled).replace('duration: 20m', 'duration: 6m')).waits.within, undefined, 'none does');
});

long(test)('in a long plan, all batches of a step get the same safe wait', () => {
  const slow = cluster(3).replace('rejoin: 10s', 'rejoin: 50s');
  // With this many steps, the limit on executions allows one attempt for each step, but not one for each batch.
  const pauses = Array.from({ length: 98 }, (_, index) => `{ id: pause-${index}, action: wait, duration: 1s }`);
  const reboots = '{ id: all, action: reboot, nodes: [a, b, c], batch: 1, mode: abrupt, duration: 2m, downtime: 1m }';
  const { gaps, removes } = answers(slow, plan(reboots, ...pauses)).waits;
  assert.ok(removes.includes('etcd-no-quorum'));
  assert.equal(
    gaps.filter(({ least }) => least > 0).map(({ after, least }) => [after, least]),
    ['all#1', 'all#2', 'all#3'].map((id) => [id, 50_000]),
  );
});

test('no wait helps if the step itself causes the outage', () => {
  const { waits } = answers(cluster(1), plan(reboot('a'), '{ id: rest, action: wait, duration: 1m }'));
  assert.equal(waits.gaps, []);
  assert.ok(waits.leaves.includes('api-unavailable'));
});

test('stopping halfway is worse than continuing, and the leftover state is reported', () => {
  const { stops, noReturn } = answers(
    `${cluster(3)}  workloads: [{ name: metrics, namespace: monitoring, kind: Deployment, replicas: 2, pods: [{ name: m-1, node: a }, { name: m-2, node: worker-3 }] }]\n`,
    plan(
      '{ id: cordon-b, action: cordon, node: worker-2 }',
      '{ id: off-a, action: shutdown, node: a, mode: graceful, duration: 30s }',
      '{ id: off-b, action: shutdown, node: b, mode: graceful, duration: 30s }',
      '{ id: on-b, action: start, node: b, duration: 1m }',
      '{ id: cordon-a, action: cordon, node: worker-1 }',
      '{ id: on-a, action: start, node: a, duration: 1m }',
    ),
  );
  assert.is(noReturn, 'off-a', 'from the first host on that stays down: its pods are evicted');
  assert.equal(
    stops.map(({ step, worse, leaves }) => [step, worse, leaves]),
    [
      ['cordon-b', false, ['worker-2 stays cordoned until you uncordon it']],
      ['off-a', true, ['a stays down', 'worker-2 stays cordoned until you uncordon it']],
      ['off-b', true, ['a and b stay down', 'worker-2 stays cordoned until you uncordon it']],
      ['on-b', true, ['a stays down', 'worker-2 stays cordoned until you uncordon it']],
      ['cordon-a', true, ['a stays down', 'worker-1 and worker-2 stay cordoned until you uncordon them']],
    ],
  );
});

long(test)('the what-if results are the same for a list of steps, an each loop and batches', () => {
  const slow = cluster(3).replace('rejoin: 10s', 'rejoin: 50s');
  const list = answers(slow, plan(reboot('a'), reboot('b'), reboot('c')));
  const called = (id: string) =>
    JSON.parse(JSON.stringify(list).replace(/reboot-([abc])/g, (_, node: string) => `${id}#${'abc'.indexOf(node) + 1}`)) as Answers;
  const how = 'mode: abrupt, duration: 2m, downtime: 1m';
  assert.equal(
    list.waits.gaps.map(({ least }) => least),
    [50_000, 50_000],
  );
  assert.is(list.stops.length, 2);
  assert.equal(
    answers(slow, plan(`{ id: all, each: { role: control-plane, batch: 1 }, steps: [{ id: reboot, action: reboot, ${how} }] }`)),
    called('reboot'),
  );
  assert.equal(answers(slow, plan(`{ id: all, action: reboot, nodes: [a, b, c], batch: 1, ${how} }`)), called('all'));
});

long(test)('stopping a rolling step leaves one batch cordoned, also with merged batches', () => {
  const { stops } = answers(
    cluster(3),
    plan('{ id: roll, each: { role: worker, batch: 2 }, steps: [{ id: empty, action: drain }, { id: open, action: uncordon }] }'),
  );
  assert.equal(
    stops.map(({ step, leaves }) => [step, leaves]),
    [
      ['empty#1', ['worker-1 and worker-2 stay cordoned until you uncordon them']],
      ['open#1', []],
      ['empty#2', ['worker-3 and worker-4 stay cordoned until you uncordon them']],
    ],
  );
});

long(test)('with many abort points, some batches of each step are sampled, and the total is reported', () => {
  const names = Array.from({ length: 150 }, (_, index) => `n-${index}`);
  const many = cluster(3).replace(
    '    - { name: worker, count: 9',
    `${names.map((name) => `    - { name: ${name} }\n`).join('')}    - { name: worker, count: 9`,
  );
  const pods = `  workloads: [${names.map((node) => `{ name: w-${node}, kind: Deployment, replicas: 1, pods: [{ name: p-${node}, node: ${node} }] }`).join(', ')}]\n`;
  const { stops, stopsOf } = answers(
    many + pods,
    plan(
      `{ id: roll, each: { nodes: [${names.join(', ')}] }, steps: [{ id: empty, action: drain, flags: { ignoreDaemonsets: true } }, { id: open, action: uncordon }] }`,
    ),
  );
  assert.is(stopsOf, 299);
  const tried = (id: string) => stops.filter(({ step }) => step.startsWith(id)).length;
  assert.ok(tried('empty#') > 1 && tried('empty#') === tried('open#'), `${tried('empty#')} and ${tried('open#')}`);
});

test('a control-plane upgrade can only be rolled back from an earlier snapshot', () => {
  const upgrade = '{ id: up, action: upgrade, component: control-plane, to: v1.28.1, duration: 9m }';
  const rest = '{ id: rest, action: wait, duration: 1m }';
  const left = (...steps: string[]) => answers(cluster(3), plan(...steps)).stops.find(({ step }) => step === 'up')!.leaves;
  assert.ok(left(upgrade, rest).includes('there is no snapshot from before up to roll back to'));
  const backup = '{ id: save, action: backup, duration: 1m }';
  assert.ok(left(backup, upgrade, rest).some((text) => /the snapshot from save/.test(text)));
  assert.ok(left(upgrade, backup, rest).includes('there is no snapshot from before up to roll back to'), 'too late');
});

test('in the incident, no step tolerates an extra failure, two waits need half an hour, and aborting is never worse', () => {
  assert.is(incident.faults.faults.length, incident.faults.tried);
  assert.equal(
    incident.waits.gaps.map(({ least }) => least > 0),
    [true, false, true, false],
  );
  assert.is(incident.waits.fits, false);
  assert.is(incident.noReturn, undefined);
});

test('the fault analysis handles a load balancer host that is not a node', () => {
  const pair = cluster(3)
    .replace('vendor: f5-bigip', 'vendor: haproxy, hosts: [lb-1, lb-2]')
    .replace('serviceDownAction: reset, ', '')
    .replace(/, tcp: \{ keep.*?\}/, '');
  const found = answers(pair, plan('{ id: reload, action: restart, component: haproxy, node: lb-1, duration: 1m }'));
  assert.ok(found.faults !== undefined);
});

test.run();
