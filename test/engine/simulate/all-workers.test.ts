import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { impactsOfKind, simulateSmall, web, WEB_SERVICE } from './small.js';

const test = suite('all workers at once');

const ANY = 'whatever runs on workers';
const spec = { workloads: [web()], services: [WEB_SERVICE] };
const all = (action: string, more: Record<string, unknown> = {}) => [
  { id: 'all', action, role: 'worker', mode: 'graceful', duration: '10m', ...more },
];
/** The outages of more than a minute, with start and end in seconds. */
const lost = (small: Parameters<typeof simulateSmall>[0]) =>
  impactsOfKind(simulateSmall(small), 'service-unreachable').flatMap(({ target, from, to }) =>
    to === null || to - from > 60_000 ? [[target, from / 1000, to && to / 1000]] : [],
  );

test('pods are Pending while every worker is replaced, listed or not', () => {
  assert.equal(lost({ spec, steps: all('replace') }), [
    [ANY, 0, 600],
    ['shop/web', 0, 600],
  ]);
  const unplaced = { workloads: [{ ...web(), pods: undefined }], services: [WEB_SERVICE] };
  assert.equal(lost({ spec: unplaced, steps: all('replace') }), [
    [ANY, 0, 600],
    ['shop/web', 0, 600],
  ]);
  assert.equal(lost({ steps: all('replace') }), [[ANY, 0, 600]], 'nobody knows what runs there');
  assert.equal(lost({ steps: all('remove') }), [[ANY, 0, null]]);
  assert.equal(lost({ steps: all('replace', { batch: 2 }) }), [], 'the others take them');
});

test('parallel steps disrupt the workers together, named ones too', () => {
  const parallel = (nodes: readonly string[]) => [
    { id: 'both', parallel: nodes.map((node) => ({ id: `new-${node}`, action: 'replace', node, mode: 'graceful', duration: '10m' })) },
  ];
  const workers = [{ name: 'a' }, { name: 'b' }];
  assert.equal(lost({ workers, steps: parallel(['a', 'b']) }), [[ANY, 0, 600]]);
  assert.equal(lost({ workers, spec: { workloads: [web({}, ['a', 'b'])] }, steps: parallel(['a', 'b']) }), [[ANY, 0, 600]]);
  assert.equal(lost({ workers, steps: parallel(['a']) }), []);
});

test('nodes that are down take no pods, and added nodes do', () => {
  const pinned = { ...spec, workloads: [web({ nodeSelector: { pool: 'a' } })] };
  const workers = [
    { name: 'worker', count: 4, labels: { pool: 'a' } },
    { name: 'other', count: 20, labels: { pool: 'b' } },
  ];
  const steps = [{ id: 'pool', action: 'reboot', nodes: { labels: { pool: 'a' } }, mode: 'graceful', duration: '20m' }];
  assert.equal(lost({ workers, spec: pinned, steps }), [['shop/web', 0, 1200]]);
  const added = { id: 'more', action: 'add', nodes: ['new-1', 'new-2'], duration: '5m' };
  assert.equal(lost({ spec, steps: [added, ...all('remove')] }), []);
});

test('workers that return before the API start no pod until it responds', () => {
  const off = [
    { id: 'off', action: 'shutdown', role: 'worker', mode: 'graceful', duration: '1m' },
    { id: 'off-too', action: 'shutdown', role: 'control-plane', mode: 'graceful', duration: '1m', wait: '8m' },
  ];
  const on = (role: string, duration: string) => ({ id: `on-${role}`, action: 'start', role, duration });
  const etcd = { topology: 'stacked', rejoin: '0s' };
  const back = (...steps: Record<string, unknown>[]) => {
    const { impacts } = simulateSmall({ spec: { ...spec, etcd }, steps: [...off, ...steps] });
    return impacts.flatMap(({ kind, target, to }) => (kind === 'service-unreachable' ? [[target, to! / 1000]] : []));
  };
  // A pod takes 15 s to start.
  assert.equal(back(on('worker', '2m'), on('control-plane', '10m')), [
    [ANY, 1320],
    ['shop/web', 1335],
  ]);
  assert.equal(back(on('control-plane', '10m'), on('worker', '2m')), [
    [ANY, 1320],
    ['shop/web', 1335],
  ]);
  const [first] = impactsOfKind(
    simulateSmall({ spec: { ...spec, etcd }, steps: [...off, on('worker', '2m'), on('control-plane', '10m')] }),
    'service-unreachable',
  );
  assert.match(first!.cause.at(-1)!.event, /the workers are back, but their kubelets cannot start pods until they reach the API/);
});

test.run();
