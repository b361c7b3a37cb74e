/** Jobs, data and pods that do not recover after a plan. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { dataEmptyDirOf } from '../../../src/kubernetes/pod-data.js';
import { env, object, pod, service } from './objects.js';
import { drain, findingsOf, reboot, WAIT, workload } from './simulated.js';

const job = (own: object, restartPolicy = 'Never') => workload('Job', 'migration', ['w-1'], { own, spec: { restartPolicy } });
const policy = (action: string, backoffLimit: number) => ({
  backoffLimit,
  podFailurePolicy: { rules: [{ action, onPodConditions: [{ type: 'DisruptionTarget' }] }] },
});
const FAILS = /^error irreversible-loss: Job shop\/migration fails permanently[^\n]*$/;

test('a Job fails when a stopped pod exceeds its backoffLimit', () => {
  assert.match(findingsOf(job({ backoffLimit: 0 }), drain('w-1')), FAILS);
  assert.match(findingsOf(job({ backoffLimit: 0 }), reboot('w-1')), FAILS);
  assert.match(findingsOf(job({ backoffLimitPerIndex: 0 }), drain('w-1')), FAILS);
  assert.is(findingsOf(job({ backoffLimit: 0 }), drain('w-2')), '');
  assert.is(findingsOf(job({ backoffLimit: 1 }), drain('w-1')), '');
  const [once, running] = job({ backoffLimit: 1 });
  assert.match(findingsOf([{ ...once, status: { failed: 1 } }, running!], drain('w-1')), FAILS);
  assert.is(findingsOf([running!], drain('w-1')), '');
});

test('with OnFailure, a restart fails a Job when it reaches the limit', () => {
  assert.match(findingsOf(job({ backoffLimit: 1 }, 'OnFailure'), reboot('w-1')), 'restarts, which reaches backoffLimit 1');
  assert.is(findingsOf(job({ backoffLimit: 2 }, 'OnFailure'), reboot('w-1')), '');
});

test('a podFailurePolicy sees an eviction as a disruption, but not a deletion', () => {
  assert.is(findingsOf(job(policy('Ignore', 0)), drain('w-1')), '');
  assert.match(findingsOf(job(policy('Ignore', 0)), drain('w-1', '--disable-eviction')), FAILS);
  assert.match(findingsOf(job(policy('Ignore', 0)), 'kubectl -n shop delete pod migration-0'), FAILS);
  assert.match(findingsOf(job(policy('FailJob', 6)), drain('w-1')), FAILS);
  const onKill = { podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [137] } }] } };
  assert.match(findingsOf(job(onKill), drain('w-1')), /^warning irreversible-loss/);
});

test('a drain does not fail a Job that the plan first waits for or deletes', () => {
  for (const command of ['wait --for=condition=complete job/migration', 'wait --for=condition=Complete jobs --all', 'delete job migration'])
    assert.is(findingsOf(job({ backoffLimit: 0 }), `kubectl -n shop ${command}`, drain('w-1')), '', command);
  assert.match(findingsOf(job({ backoffLimit: 0 }), 'kubectl -n shop wait --for=condition=complete job/other', drain('w-1')), FAILS);
});

const withEmptyDir = (nodes: string[], container = {}) =>
  workload('StatefulSet', 'metrics', nodes, {
    container: { volumeMounts: [{ name: 'db', mountPath: '/metrics' }], ...container },
    spec: { volumes: [{ name: 'db', emptyDir: {} }] },
  });

test('data in an emptyDir is lost once every pod has been deleted', () => {
  const items = withEmptyDir(['w-1', 'w-2']);
  assert.match(
    findingsOf(items, drain('w-1'), WAIT, drain('w-2')),
    /^warning irreversible-loss: shop\/metrics may lose its data.*emptyDir db/,
  );
  assert.is(findingsOf(items, drain('w-1')), '');
  assert.is(findingsOf(items, reboot('w-1'), reboot('w-2')), '');
  assert.is(findingsOf(items, 'kubectl -n shop delete sts metrics'), '');
  const scale = (replicas: number) => `kubectl -n shop scale sts metrics --replicas=${replicas}`;
  assert.match(findingsOf(items, scale(0), scale(2)), 'may lose its data');
});

test('replicas that list each other as peers lose their data only if all are deleted together', () => {
  const items = [...withEmptyDir(['w-1', 'w-2'], env({ PEER_HOST: 'metrics' })), service('metrics', { clusterIP: 'None' })];
  assert.is(findingsOf(items, drain('w-1'), WAIT, drain('w-2')), '');
  assert.match(findingsOf(items, 'kubectl -n shop delete pod metrics-0 metrics-1'), 'may lose its data');
});

test('losing an emptyDir that is only scratch space is not reported as data loss', () => {
  const isData = (kind, replicas, volume, path, more = {}, others = []) =>
    dataEmptyDirOf({ kind, replicas, mounts: [{ type: 'emptyDir', volume, paths: [path], ...more }, ...others] }) !== undefined;
  assert.ok(isData('StatefulSet', 3, 'storage', '/loki'));
  assert.ok(isData('Deployment', 1, 'pg', '/var/lib/postgresql/data'));
  assert.not(isData('Deployment', 2, 'data', '/data'));
  assert.not(isData('Deployment', 1, 'istio-data', '/var/lib/istio/data'));
  assert.not(isData('StatefulSet', 1, 'data', '/tmp/data'));
  assert.not(isData('StatefulSet', 1, 'data', '/data', { memory: true }));
  assert.not(isData('StatefulSet', 1, 'data', '/data', {}, [{ type: 'persistentVolumeClaim', volume: 'main' }]));
});

test('hostPath data is lost with the last node that holds it', () => {
  const items = workload('StatefulSet', 'files', ['w-1', 'w-2'], { spec: { volumes: [{ name: 'data', hostPath: { path: '/srv' } }] } });
  const replace = (node: string) => ({ action: 'replace', node, duration: '5m', mode: 'graceful' });
  assert.match(findingsOf(items, replace('w-1'), replace('w-2')), /^error irreversible-loss: shop\/files loses its data/);
  assert.is(findingsOf(items, replace('w-1')), '');
});

const configMap = (name: string, metadata = {}) => object('v1', 'ConfigMap', name, {}, metadata);
const reading = (source: object) => workload('Deployment', 'web', ['w-1'], { container: { envFrom: [source] } });
const web = reading({ configMapRef: { name: 'settings' } });
const ROOT_CA = configMap('kube-root-ca.crt');

test('a missing ConfigMap is reported only if the plan restarts the pod and the input lists ConfigMaps', () => {
  const NEVER = /^error irreversible-loss: pods of shop\/web can never start again: ConfigMap shop\/settings does not exist$/;
  assert.match(findingsOf([...web, ROOT_CA], drain('w-1')), NEVER);
  assert.match(findingsOf([...web, ROOT_CA], reboot('w-1')), NEVER);
  assert.is(findingsOf([...web, ROOT_CA], drain('w-2')), '');
  assert.is(findingsOf(web, drain('w-1')), '');
  assert.is(findingsOf([...web, ROOT_CA, configMap('settings')], drain('w-1')), '');
  assert.is(findingsOf([...reading({ configMapRef: { name: 'settings', optional: true } }), ROOT_CA], drain('w-1')), '');
});

test('a deleted PriorityClass matters only when a pod is recreated', () => {
  const items = workload('Deployment', 'web', ['w-1'], { spec: { priorityClassName: 'high' } });
  const remove = 'kubectl delete priorityclass high';
  assert.match(findingsOf(items, remove, drain('w-1')), /^error irreversible-loss: pods of shop\/web can never start again/);
  assert.match(findingsOf(items, remove, reboot('w-1')), /^warning irreversible-loss: .*after their next restart$/);
});

test('deleting a ConfigMap breaks its pods at their next restart, unless it is recreated', () => {
  const remove = 'kubectl delete cm settings';
  assert.match(findingsOf(web, remove), /^warning irreversible-loss: the plan deletes ConfigMap shop\/settings.*next restart$/);
  assert.match(findingsOf(web, remove, drain('w-1')), /^error irreversible-loss: [^\n]*the plan deletes ConfigMap shop\/settings$/);
  assert.is(findingsOf(web, remove, 'kubectl -n shop create configmap settings --from-file=x', drain('w-1')), '');
  assert.is(findingsOf(web, remove, 'kubectl -n shop delete deploy web'), '');
  assert.is(findingsOf(web, 'kubectl -n other delete cm settings', drain('w-1')), '');
  const owned = configMap('settings', { annotations: { 'meta.helm.sh/release-name': 'base' } });
  assert.match(findingsOf([...web, owned], 'helm uninstall base -n shop'), 'the plan deletes ConfigMap shop/settings');
});

test('deleting a Secret is not reported if a cert-manager Certificate issues it again', () => {
  const items = reading({ secretRef: { name: 'tls' } });
  const steps = ['kubectl -n shop delete secret tls', drain('w-1')];
  assert.match(findingsOf(items, ...steps), /^warning irreversible-loss/);
  assert.is(findingsOf([...items, object('cert-manager.io/v1', 'Certificate', 'tls', { spec: { secretName: 'tls' } })], ...steps), '');
});

test('a pod cannot be replaced once no node has the label that it selects', () => {
  const items = workload('Deployment', 'web', ['w-1'], { spec: { nodeSelector: { disk: 'ssd' } } });
  const restart = 'kubectl -n shop delete pod web-0';
  assert.match(findingsOf(items, 'kubectl label node w-1 disk-', restart), 'can never start again: no node has disk=ssd any more');
  assert.is(findingsOf(items, 'kubectl label node w-1 rack-', restart), '');
  const unmatched = workload('Deployment', 'web', ['w-1'], { spec: { nodeSelector: { disk: 'nvme' } } });
  assert.match(findingsOf(unmatched, drain('w-1')), /^error pods-pending/);
});

test('warns if a drain recreates a pod with an image that no pod runs yet', () => {
  const [controller, current] = workload('StatefulSet', 'leases', ['w-2', 'w-1'], { own: { updateStrategy: { type: 'OnDelete' } } });
  const old = pod('leases-1', 'StatefulSet', 'w-1', {}, { containers: [{ name: 'leases', image: 'leases:0' }] });
  assert.match(findingsOf([controller!, old], drain('w-1')), /warning untried-revision: .*leases-1 .* leases:1 instead of leases:0/);
  assert.is(findingsOf([controller!, old], reboot('w-1')), '');
  assert.is(findingsOf([controller!, current!, old], drain('w-1')), '');
});

test.run();
