/** Steps on servers outside the cluster. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { object, service } from './objects.js';
import { drain, findingsOf, reboot, reportOf, workload } from './simulated.js';

const test = suite('servers outside the cluster');
const SERVER = 'files.example.com';
const nfs = { server: SERVER, path: '/' };
const mounting = (source: object) => workload('Deployment', 'files', ['w-1'], { spec: { volumes: [{ name: 'share', ...source }] } });
const INLINE = mounting({ nfs });
const VOLUME = [
  {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'share' },
    spec: { nfs, claimRef: { namespace: 'shop', name: 'share' } },
  },
  object('v1', 'PersistentVolumeClaim', 'share', { spec: { volumeName: 'share' } }),
];
const OUTAGE = /^warning dependency-down: files.example.com is unavailable for 3m.*shop\/files needs it/;

test('each kind of reference makes a server known', () => {
  const references = [
    INLINE,
    [...VOLUME, ...mounting({ persistentVolumeClaim: { claimName: 'share' } })],
    workload('Deployment', 'files', ['w-1'], { needs: SERVER }),
    [service('files', { type: 'ExternalName', externalName: SERVER })],
  ];
  for (const items of references) assert.match(findingsOf(items, reboot(SERVER)), OUTAGE);
});

test('each kind of stop applies to a server', () => {
  const steps = [
    reboot(SERVER.toUpperCase()),
    { action: 'disconnect', node: SERVER, duration: '3m' },
    { action: 'replace', node: SERVER, duration: '3m' },
    { action: 'run', command: './patch.sh', affects: { nodes: [SERVER] }, duration: '3m' },
    { action: 'run', command: `ipmitool -H ${SERVER} chassis power cycle`, duration: '3m' },
    { each: { nodes: [SERVER] }, steps: [{ action: 'reboot', duration: '3m' }] },
  ];
  for (const step of steps) assert.match(findingsOf(INLINE, step), OUTAGE);
  assert.match(findingsOf(INLINE, { action: 'shutdown', node: SERVER }, drain('w-1')), /^error .*stay Terminating/m);
});

test('a server that no running pod uses may stop', () => {
  assert.is(findingsOf(VOLUME, reboot(SERVER)), '');
  assert.is(findingsOf(INLINE, 'kubectl -n shop scale deploy/files --replicas=0', { action: 'wait', duration: '1m' }, reboot(SERVER)), '');
});

test('a mistyped server fails, and so does a step that needs a Node', () => {
  const errorsOf = (step: object) =>
    reportOf(INLINE, [step])
      .findings.flatMap(({ severity, message }) => (severity === 'error' ? message : []))
      .join();
  for (const name of ['fils.example.com', 'files']) assert.match(errorsOf(reboot(name)), /did you mean "files.example.com"/);
  assert.match(errorsOf({ action: 'drain', node: SERVER }), /is not a Kubernetes node/);
});

test('the restart of a process on a server is a doubt', () => {
  for (const unit of ['nfs-server', 'docker']) {
    const { findings } = reportOf(INLINE, [`ssh ${SERVER} systemctl restart ${unit}`]);
    assert.ok(
      findings.some(({ rule, doubt }) => rule === 'input/plan' && doubt),
      unit,
    );
  }
});

test.run();
