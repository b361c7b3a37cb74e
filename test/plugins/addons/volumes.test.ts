import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { drain, type Json, lint, nodes, object, pinned } from './helpers.js';

const test = suite('ReadWriteOnce volumes');

const cluster = (mode: string) => [
  ...nodes(),
  ...pinned('app', 'n1', 'app', 'App', {
    nodeSelector: undefined,
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  }),
  object('v1', 'Service', 'app', { spec: { selector: { app: 'app' } } }),
  object('v1', 'PersistentVolume', 'v', {
    spec: { accessModes: [mode], csi: { driver: 'ebs.csi.aws.com' }, claimRef: { namespace: 'db', name: 'data' } },
  }),
];
const outageEnd = (mode: string, ...steps: Json[]) =>
  Math.max(
    ...lint(cluster(mode), steps)
      .timeline.impacts.filter(({ kind }) => kind === 'service-unreachable')
      .map(({ to }) => to ?? Infinity),
  );
const delay = (...steps: Json[]) => outageEnd('ReadWriteOnce', ...steps) - outageEnd('ReadWriteMany', ...steps);

test('a replacement pod waits for the old pod to terminate and its ReadWriteOnce volume to reattach', () => {
  assert.is(delay(drain('n1')), 17_000);
});

test('a lost node keeps a ReadWriteOnce volume for six minutes, unless it is tainted out-of-service', () => {
  const stop = { action: 'shutdown', node: 'n1', mode: 'abrupt' };
  assert.is(delay(stop), 360_000);
  assert.ok(
    outageEnd('ReadWriteOnce', stop, { action: 'taint', node: 'n1', taint: 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute' }) <
      300_000,
  );
});

test('the surge pod of a rolling update may never attach a ReadWriteOnce volume', () => {
  const stuck = (mode: string) =>
    lint(cluster(mode), [{ action: 'rollout', workload: 'db/Deployment/app', gate: 'pods-ready' }]).timeline.stuck?.certainty;
  assert.equal([stuck('ReadWriteOnce'), stuck('ReadWriteMany')], ['possible', undefined]);
});

test.run();
