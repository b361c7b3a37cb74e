import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, drain, type Json, lint, madeBy, NODES, nodes, object, pinned, pod, reboot, roll, run, suggestedGate } from './helpers.js';
import { long } from '../../long.js';

const test = suite('Rook-Ceph');

const cluster = (failureDomain = 'host', details = {}) => [
  ...nodes({ 'topology.kubernetes.io/zone': 'a' }, ['n1', 'n2']),
  ...nodes({ 'topology.kubernetes.io/zone': 'b' }, ['n3']),
  ...[...NODES, ...NODES].flatMap((node, index) => pinned(`osd-${index}`, node, 'rook-ceph-osd', 'CephCluster')),
  budget('rook-ceph-osd', { app: 'rook-ceph-osd' }, { maxUnavailable: 1 }, madeBy('CephCluster')),
  object('ceph.rook.io/v1', 'CephCluster', 'ceph', { status: { ceph: { details } } }),
  object('ceph.rook.io/v1', 'CephBlockPool', 'blocks', { spec: { failureDomain, replicated: { size: 3 } } }),
];

test('Rook allows draining one failure domain at a time', () => {
  const { blocked, data } = lint(cluster(), [roll()]);
  assert.equal([blocked, data], [undefined, undefined]);
  assert.is(lint(cluster(), [drain('n1', 'n2')]).blocked?.severity, 'error');
  assert.is(lint(cluster('zone'), [drain('n1', 'n2')]).blocked, undefined);
});

test('a Ceph pool below min_size is unavailable', () => {
  assert.is(lint(cluster(), [reboot({ batch: 2 })]).data?.severity, 'error');
  assert.is(lint(cluster('host', { PG_DEGRADED: { severity: 'HEALTH_WARN' } }), [drain('n1')]).data?.severity, 'warning');
});

long(test)('only a check that waits for Ceph health counts as a gate', () => {
  const { data, fixes } = lint(cluster(), [reboot()], true);
  assert.match(fixes, /recovery of Rook-Ceph.*PG_DEGRADED/);
  const { command } = suggestedGate(data);
  for (const gate of [{ command }, { command: 'ceph health', expect: 'HEALTH_OK' }])
    assert.is(lint(cluster(), [reboot({ gate })]).data, undefined);
  for (const weak of ['ceph status', `${command} || true`, command.replace('-n db', '-n other')])
    assert.ok(lint(cluster(), [reboot({ gate: { command: weak } })]).data, weak);
  const between = (text: string) => lint(cluster(), [reboot({ nodes: ['n1'] }), run(text), reboot({ nodes: ['n2'] })]).data;
  assert.ok(between(command));
  assert.is(between(`until ${command}; do sleep 5; done`), undefined);
});

test('Ceph monitors need a majority, and fail over after ten minutes', () => {
  const hosts = ['m1', 'm2', 'm3'];
  const items = [
    ...cluster(),
    ...nodes({}, hosts),
    ...hosts.flatMap((node) => pinned(`mon-${node}`, node, 'rook-ceph-mon', 'CephCluster')),
  ];
  assert.match(lint(items, [reboot({ nodes: ['m1', 'm2'], batch: 2 })]).data!.message, '2 of its 3 monitors');
  const stop = (wait: string) =>
    lint(
      items,
      ['m1', 'm2'].map((node) => ({ action: 'shutdown', node, duration: '1m', wait })),
    ).data;
  assert.equal([stop('1m')?.severity, stop('15m')], ['error', undefined]);
});

/** A pod on a node of its own, with a volume from a pool. */
const client = (volumeAttributes: object | undefined) => [
  ...nodes({}, ['c1']),
  pod('ledger-0', 'c1', { app: 'ledger' }, madeBy('StatefulSet', 'ledger'), {
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  }),
  {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'pv-1' },
    spec: { claimRef: { namespace: 'db', name: 'data' }, csi: { driver: 'db.rbd.csi.ceph.com', volumeAttributes } },
  },
];
const shutdown = (...names: string[]) => ({ action: 'shutdown', nodes: names, batch: names.length, mode: 'graceful' });
const hangOf = (items: Json[], ...steps: Json[]) => lint(items, steps).outage('dependency-down')?.message;

long(test)('a pod cannot unmount its volume while the pool or the monitors are unavailable', () => {
  const items = [...cluster(), ...client({ clusterID: 'db', pool: 'blocks' })];
  assert.match(hangOf(items, shutdown('n1', 'n2'), drain('c1'))!, 'pods of db/ledger stay Terminating');
  assert.match(hangOf(items, shutdown('n1', 'n2'), shutdown('c1'))!, 'the shutdown of c1 hangs');
  const monitor = [...nodes({}, ['m1']), ...pinned('mon-a', 'm1', 'rook-ceph-mon', 'CephCluster')];
  assert.match(hangOf([...items, ...monitor], shutdown('m1'), drain('c1'))!, 'rook-ceph-mon');
  for (const steps of [[shutdown('n1'), drain('c1')], [drain('c1'), shutdown('n1', 'n2')], [roll()]])
    assert.is(hangOf(items, ...steps), undefined);
});

test('a volume stalls only with its own pool, and one of an unknown pool only with all of them', () => {
  const scratch = object('ceph.rook.io/v1', 'CephBlockPool', 'scratch', { spec: { replicated: { size: 1 } } });
  const hangs = (attributes: object | undefined, ...down: string[]) =>
    hangOf([...cluster(), scratch, ...client(attributes)], shutdown(...down), drain('c1')) !== undefined;
  assert.equal([hangs({ pool: 'scratch' }, 'n1'), hangs({ pool: 'blocks' }, 'n1')], [true, false]);
  assert.equal([hangs(undefined, 'n1', 'n2'), hangs(undefined, 'n1')], [true, false]);
  assert.not.ok(hangs({ clusterID: 'other', pool: 'blocks' }, 'n1', 'n2'));
});

test('recognizes the command that sets noout', () => {
  const { findings } = lint(cluster(), [run('kubectl -n db exec deploy/rook-ceph-tools -- ceph osd set noout'), roll()]);
  assert.equal(
    findings.filter(({ rule }) => rule === 'input/plan'),
    [],
  );
});

test.run();
