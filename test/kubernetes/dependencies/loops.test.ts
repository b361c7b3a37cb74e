import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { findingsOf, type Json, nodes, object, service, workload } from './cluster.js';

const test = suite('circular dependencies');

const BOTH = ['n1', 'n2'];
const INTERNAL = '10.96.0.50:5000';
const DRAIN = [{ action: 'drain', node: 'n1' }];
const REBOOT = [{ action: 'reboot', node: 'n1', duration: '3m' }];
const REPLACE_ALL = [{ action: 'replace', nodes: BOTH, batch: 2, duration: '3m' }];
const IF_UNCACHED = 'if nodes have not cached the images of the pods that move to them (assumed),';
const ALWAYS = { container: { imagePullPolicy: 'Always' } };

const registry = (from: string, hosts = ['n1'], options = {}) => [
  ...workload('registry', `${from}/registry:2`, hosts, options),
  service('registry', { type: 'NodePort', clusterIP: '10.96.0.50', ports: [{ port: 5000, nodePort: 32000 }] }),
];
const waits = (objects: Json[], steps: Json[]) => findingsOf('outage/dependency-unavailable', [...nodes(), ...objects], steps);
const deadlocks = (objects: Json[], steps: Json[]) =>
  waits(objects, steps)
    .filter(({ severity }) => severity !== 'info')
    .map(({ severity, message }) => `${severity} ${message}`)
    .join('\n');

test('an in-cluster registry cannot pull its own image on another node', () => {
  for (const address of [INTERNAL, 'localhost:32000', 'registry.kube-system.svc.cluster.local'])
    assert.match(deadlocks(registry(address), DRAIN), `error ${IF_UNCACHED} pods wait for image registry ${address}`);
  assert.is(deadlocks(registry('example.com:32000'), DRAIN), '');
  assert.is(deadlocks(registry(INTERNAL, BOTH), DRAIN), '');
});

test('a cached image survives a reboot, unless it is always pulled', () => {
  assert.is(deadlocks(registry(INTERNAL), REBOOT), '');
  assert.match(deadlocks(registry(INTERNAL, ['n1'], ALWAYS), REBOOT), /^error/);
});

test('pods that wait for an image start when the registry returns', () => {
  const cluster = [...registry('docker.io'), ...workload('web', `${INTERNAL}/web:1`, ['n2'], ALWAYS)];
  const steps = [
    { action: 'shutdown', node: 'n1', duration: '10s' },
    { action: 'reboot', node: 'n2', duration: '1m' },
    { action: 'start', node: 'n1', duration: '1m' },
  ];
  assert.equal(
    waits(cluster, steps).map(({ severity }) => severity),
    ['info'],
  );
});

test('detects a loop: Harbor needs the DNS pods whose image it serves', () => {
  const paths = [
    { path: '/v2/', backend: { service: { name: 'core' } } },
    { path: '/', backend: { service: { name: 'portal' } } },
  ];
  const cluster = (from: string) => [
    ...workload('core', 'goharbor/harbor-core:v2.11.0', ['n2']),
    service('core'),
    object('networking.k8s.io/v1', 'Ingress', 'harbor', { spec: { rules: [{ host: 'harbor.example.com', http: { paths } }] } }),
    ...workload('kube-dns', `${from}/coredns/coredns:v1.11.3`),
  ];
  assert.match(deadlocks(cluster('harbor.example.com'), DRAIN), /error .*cluster DNS/);
  assert.is(deadlocks(cluster('registry.k8s.io'), DRAIN), '');
});

test('detects a loop: a registry needs the CNI agent whose image it serves', () => {
  const agent = workload('cilium', `${INTERNAL}/cilium:v1.16.0`, BOTH, { kind: 'DaemonSet' });
  assert.match(deadlocks([...agent, ...registry('docker.io')], REPLACE_ALL), /error .*CNI agent/);
  assert.is(deadlocks([...agent, ...registry('docker.io', ['n1'], { pod: { hostNetwork: true } })], REPLACE_ALL), '');
});

test('detects a loop: a webhook needs the CNI agent that it must admit', () => {
  const rules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }];
  const cluster = (...values: string[]) => [
    ...workload('cilium', 'cilium:v1.16.0', BOTH, { kind: 'DaemonSet' }),
    ...workload('policy', 'policy:1'),
    object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'policy', {
      webhooks: [
        {
          name: 'policy',
          failurePolicy: 'Fail',
          rules,
          clientConfig: { service: { namespace: 'kube-system', name: 'policy' } },
          objectSelector: { matchExpressions: [{ key: 'k8s-app', operator: 'NotIn', values }] },
        },
      ],
    }),
  ];
  assert.match(deadlocks(cluster('policy'), REPLACE_ALL), /error .*CNI agent/);
  assert.is(deadlocks(cluster('policy', 'cilium'), REPLACE_ALL), '');
});

test('added nodes need the registry for their CNI agents', () => {
  const cluster = [...workload('cilium', `${INTERNAL}/cilium:v1.16.0`, BOTH, { kind: 'DaemonSet' }), ...registry('docker.io')];
  const add = { action: 'add', node: 'n3', role: 'worker' };
  const drain = [{ action: 'cordon', nodes: BOTH }, ...DRAIN];
  assert.match(deadlocks(cluster, [...drain, add]), /error .*CNI agent/);
  assert.is(deadlocks(cluster, [add, { action: 'wait', duration: '1m' }, ...drain]), '');
});

test('a new Cilium agent needs its operator', () => {
  const cluster = (from: string) => [
    ...registry('docker.io'),
    ...workload('cilium', 'cilium:v1.16.0', BOTH, { kind: 'DaemonSet' }),
    ...workload('cilium-operator', `${from}/operator:1`),
  ];
  assert.match(deadlocks(cluster(INTERNAL), REPLACE_ALL), /error .*cilium-operator/);
  assert.is(deadlocks(cluster('quay.io'), REPLACE_ALL), '');
});

test('detects a loop: a registry needs the CSI controller whose image it serves', () => {
  const cluster = (from: string, driver = 'ebs.csi.aws.com') => [
    ...registry('docker.io', ['n1'], { pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] } }),
    ...workload('ebs-csi-controller', `${from}/csi-attacher:v4.6.0`),
    object('v1', 'PersistentVolume', 'pv', {
      spec: { accessModes: ['ReadWriteOnce'], csi: { driver }, claimRef: { namespace: 'kube-system', name: 'data' } },
    }),
  ];
  assert.match(deadlocks(cluster(INTERNAL), DRAIN), /error .*CSI controller/);
  assert.is(deadlocks(cluster('registry.k8s.io'), DRAIN), '');
  assert.is(deadlocks(cluster(INTERNAL, 'driver.longhorn.io'), DRAIN), '');
});

test.run();
