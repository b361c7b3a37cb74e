/** Changes that remove the network of the nodes, or the volume claim of a store. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { workload } from '../../maintenance/gate/cluster.js';
import { type Files, object } from '../pull-request.js';
import { daemonSet, named, observed, predict, statefulSet } from './predict.js';
import { CONTAINER, configMap, edited, release, web } from './repository.js';

const test = suite('the removal of the network or of a volume claim');
const POD = 'spec.template.spec';

const harmsOf = (base: Files, changes: Files): string =>
  predict(base, changes)
    .findings.filter(({ rule }) => /network-removed|volume-replaced/.test(rule))
    .map(({ severity, message }) => `${severity} ${message}`)
    .join('\n');

const agent = (name: string, image = 'example.com/agent:1', namespace = 'kube-system') =>
  named(name, daemonSet({ [`${CONTAINER}.image`]: image }), namespace);
const chart = (name: string, values: object = {}) => edited(release(name, { values }), { 'spec.chart.spec.chart': name });
const CALICO = agent('calico-node', 'quay.io/calico/node:v3.30.3');
const PROXY = agent('kube-proxy');
const NO_NETWORK = /nothing is known to replace the network plugin/;
const running = (id: string) => workload('DaemonSet', id, ['w-1'], { app: 'web' });

test('deleting the agent of any network plugin or kube-proxy is a harm', () => {
  for (const one of [CALICO, agent('kube-flannel-ds'), agent('aws-node'), agent('net', 'docker.io/kindest/kindnetd:v1')])
    assert.match(harmsOf({ one }, { one: undefined }), NO_NETWORK);
  assert.match(harmsOf({ cni: CALICO, one: PROXY }, { one: undefined }), /^warning DaemonSet kube-system\/kube-proxy is deleted/);
  const snapshot = observed(...running('kube-system/calico-node'));
  assert.match(harmsOf({ one: CALICO, ...snapshot }, { one: undefined }), /^error DaemonSet kube-system\/calico-node is deleted/);
  assert.is(harmsOf({ one: agent('logs') }, { one: undefined }), '');
});

test('so is deleting its namespace or its release, or selecting no node', () => {
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'net' } };
  assert.match(harmsOf({ namespace, ...observed(...running('net/cilium')) }, { namespace: undefined }), NO_NETWORK);
  for (const name of ['cilium', 'tigera-operator']) assert.match(harmsOf({ one: chart(name) }, { one: undefined }), NO_NETWORK);
  assert.is(harmsOf({ one: chart('weave-gitops') }, { one: undefined }), '');
  const on = (name: string) => ({ one: edited(PROXY, { [`${POD}.nodeSelector`]: { 'kubernetes.io/hostname': name } }) });
  const base = { one: PROXY, ...observed(...running('kube-system/kube-proxy')) };
  assert.match(harmsOf(base, on('none')), 'kube-proxy leaves all nodes');
  assert.is(harmsOf(base, on('w-1')), '');
});

test('a move, a new name or a replacement is none', () => {
  const successors = [
    named('calico-node', CALICO, 'calico-system'),
    named('net', CALICO, 'kube-system'),
    agent('cilium'),
    chart('cilium'),
    object('operator.tigera.io/v1', 'Installation', 'default', {}),
  ];
  for (const snapshot of [{}, observed(...running('kube-system/calico-node'))])
    for (const next of successors) assert.is(harmsOf({ one: CALICO, ...snapshot }, { one: undefined, next }), '');
  const helper = agent('cilium-pre-flight-check', 'quay.io/cilium/cilium:v1.18.0');
  assert.is(harmsOf({ cni: agent('cilium'), helper }, { helper: undefined }), '');
});

test('only a setting shows that a network plugin replaces kube-proxy', () => {
  const without = (next: object) => harmsOf({ one: PROXY }, { one: undefined, next });
  assert.is(without(chart('cilium', { kubeProxyReplacement: true })), '');
  assert.is(without(configMap('cilium-config', { 'kube-proxy-replacement': 'true' }, 'kube-system')), '');
  assert.match(without(chart('cilium', { kubeProxyReplacement: false })), 'to replace kube-proxy');
});

const DATA = '/var/lib/postgresql/data';
const CLAIM = { name: 'data', persistentVolumeClaim: { claimName: 'db' } };
const EMPTY = { name: 'data', emptyDir: {} };
const fields = (image: string, path: string, ...volumes: { name: string }[]) => ({
  [`${CONTAINER}.image`]: image,
  [`${CONTAINER}.volumeMounts`]: volumes.map(({ name }, index) => ({ name, mountPath: index === 0 ? path : `/${name}` })),
  [`${POD}.volumes`]: volumes,
});
const postgres = (...volumes) => web(fields('postgres:16.4', DATA, ...volumes), 1);
const change = (old: object, now: object): string => harmsOf({ db: old }, { db: now });

test('a store that loses its claim is a harm', () => {
  assert.match(change(postgres(CLAIM), postgres(EMPTY)), `error Deployment shop/web has emptyDir data at ${DATA}`);
  assert.match(change(postgres(CLAIM), postgres()), 'has no volume at');
  assert.match(change(postgres(CLAIM), named('renamed', postgres(EMPTY))), 'shop/renamed has emptyDir');
  const backup = { ...CLAIM, name: 'backup' };
  assert.match(change(postgres(CLAIM, backup), postgres({ name: 'scratch', emptyDir: {} }, backup)), 'emptyDir scratch');
  const set = statefulSet(fields('postgres:16.4', DATA, EMPTY));
  const templates = [{ metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } }];
  assert.match(change(edited(set, { 'spec.volumeClaimTemplates': templates, [`${POD}.volumes`]: [] }), set), 'StatefulSet shop/web');
  const unknown = (volume) => web(fields('example.com/ledger:1', '/data', volume), 1);
  assert.match(change(unknown(CLAIM), unknown(EMPTY)), /^warning/);
});

test('other storage, a lost cache or backup volume, and disposable data are none', () => {
  const declared = edited(postgres(EMPTY), { 'metadata.annotations': { 'premortem.dev/loses-data': 'false' } });
  const moved = web(fields('postgres:16.4', '/pgdata', CLAIM), 1);
  for (const now of [postgres({ ...CLAIM, name: 'pg' }), postgres({ name: 'share', nfs: { server: 'a', path: '/' } }), moved, declared])
    assert.is(change(postgres(CLAIM), now), '');
  assert.is(change(postgres(CLAIM, { ...CLAIM, name: 'backup' }), postgres(CLAIM)), '');
  const cache = (volume) => web(fields('example.com/site:1', '/cache', { ...volume, name: 'cache' }), 1);
  assert.is(change(cache(CLAIM), cache(EMPTY)), '');
});

test.run();
