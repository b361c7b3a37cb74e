/** Evidence about programs that needs no row of their own in the table of software. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { POD_SPEC } from '../../src/input/read/kubectl/allow-lists/pod-spec.js';
import { embeddedStoreOf } from '../../src/kubernetes/software/embedded-store.js';
import { app, drainable, filesOf, json, run } from '../engine/decision/cluster.js';
import { long } from '../long.js';

const test = suite('advice: general evidence');

const variable = (name, value) => ({ env: [{ name, value }] });
const mountedAt = (mountPath) => ({ volumeMounts: [{ name: 'files', mountPath }] });

test('a snapshot keeps where the settings put a database, and none of their values', () => {
  for (const [settings, place] of [
    [{ args: ['--url=jdbc:h2:mem:hunter2'] }, 'memory'],
    [{ args: ['--storage', 'in-memory'] }, 'memory'],
    [variable('DATABASE_URL', 'sqlite:///hunter2.db'), 'file'],
    [variable('APP_DATA_DIR', '/srv/hunter2'), 'container'],
    [{ ...variable('DB_PATH', '/srv/hunter2'), ...mountedAt('/srv') }, 'volume'],
    [{ ...variable('DATA_DIR', '/srv'), securityContext: { readOnlyRootFilesystem: true } }],
    [variable('SESSION_STORE', 'memory')],
    [variable('PROTOCOL', 'h2')],
    [variable('DB_URL', 'jdbc:h2:tcp://db/a')],
    [variable('DATA_DIR', '/usr/share/app')],
    [variable('KEYSTORE_PATH', '/srv/a.jks')],
  ]) {
    const [kept] = POD_SPEC.containers([{ name: 'a', image: 'a', ...settings }]);
    assert.is(embeddedStoreOf(settings)?.place, place, JSON.stringify(settings));
    assert.equal([embeddedStoreOf(kept), JSON.stringify(kept).includes('hunter2')], [embeddedStoreOf(settings), false]);
  }
});

const MAIN = { name: 'main', image: 'tracker:1', ports: [{ containerPort: 80 }], readinessProbe: { tcpSocket: { port: 80 } } };
const single = (container, volume, kind) =>
  app('shop/a', [1], { kind, spec: { containers: [{ ...MAIN, ...container }], volumes: volume && [{ name: 'files', ...volume }] } });
const losesData = (...args) => drainable(filesOf([single(...args)]), 'worker-1').result === 'data loss';
const [CLAIM, EMPTY] = [{ persistentVolumeClaim: { claimName: 'a' } }, { emptyDir: {} }];

test('data is lost unless a lasting volume holds its folder', () => {
  const at = (path) => ({ ...variable('DATA_DIR', '/srv/a'), ...mountedAt(path) });
  assert.equal([losesData(at('/srv'), CLAIM), losesData(at('/opt'), CLAIM), losesData(at('/srv'), EMPTY)], [false, true, true]);
  assert.equal(
    ['StatefulSet', 'Deployment'].map((kind) => losesData(mountedAt('/srv'), EMPTY, kind)),
    [true, false],
  );
});

test('a claim above the volume of an image stays empty', () => {
  const postgres = (tag, below = '', more = {}) =>
    losesData({ image: `postgres:${tag}`, ...mountedAt(`/var/lib/postgresql${below}`), ...more }, CLAIM);
  const moved = variable('PGDATA', '/var/lib/postgresql/own');
  assert.equal([postgres('17.2-alpine'), postgres(18), postgres(17, '/data'), postgres(17, '', moved)], [true, false, false, false]);
});

long(test)('unknown data is named beside the restart, and for a StatefulSet', () => {
  assert.match(run(filesOf([single()]), 'waves', 'cluster.json', '--prepare').stdout, 'unknown whether there is data in shop/a');
  assert.match(json(filesOf([single({}, undefined, 'StatefulSet')]), 'drainable', 'cluster.json').assumed.join(), 'a StatefulSet without');
});

function withPorts(containers) {
  const items = app('shop/a', [1], { spec: { containers } });
  items.at(-1).spec.ports = containers.map(({ name, ports }) => ({ name, port: ports[0].containerPort }));
  return drainable(filesOf([items]), 'worker-1');
}

test('only a known program makes a port a scraped one, or the first port that of a sidecar', () => {
  const on7979 = (image) => ({ name: 'http', image, ports: [{ containerPort: 7979 }] });
  assert.equal(
    ['external-dns:v1', 'shop:1'].map((image) => withPorts([on7979(image)]).result),
    ['safe', 'downtime'],
  );
  assert.equal(
    ['configmap-reload:v1', 'shop:1'].map((image) => withPorts([on7979(image), MAIN]).harms[0].atLeast === true),
    [false, true],
  );
  // The probe of the main container counts if its port comes first.
  assert.equal(
    ['configmap-reload:v1', 'shop:1'].map((image) => withPorts([MAIN, on7979(image)]).harms[0].atLeast === true),
    [false, false],
  );
});

long(test)('a question is asked only if a yes leads to a patch', () => {
  const asks = (cpu) => {
    const spec = { containers: [{ ...MAIN, resources: { requests: { cpu } } }], nodeSelector: { pool: 'small' } };
    const cluster = JSON.parse(
      filesOf([app('shop/a', [1], { spec }), app('shop/b', [1], { spec }), app('shop/c', [2], { spec })])['cluster.json'],
    );
    for (const { metadata, status } of cluster.items.slice(0, 2)) {
      metadata.labels.pool = 'small';
      status.allocatable = { cpu: '2', memory: '8Gi', pods: '110' };
    }
    const fix = (...args) => json({ 'cluster.json': JSON.stringify(cluster) }, 'fix', 'cluster.json', ...args);
    const asked = fix().remaining.flatMap(({ question, target }) => (question ? target : []));
    for (const name of asked) assert.is(fix('--scalable', name).changes[0]?.workload, name);
    return asked.length;
  };
  assert.equal([asks('100m'), asks('600m') < 3], [3, true]);
});

test.run();
