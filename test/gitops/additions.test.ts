import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { CHART, release } from './chart.js';
import { clusterScoped } from './merge/predict.js';
import { CONTAINER, edited } from './merge/repository.js';
import { annotated, application, prepared } from './prepared.js';
import { deployment, type Files, hasRenderers, object } from './pull-request.js';

const test = suite('gitops: an edit that takes nothing away');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const isDoubt = (old: object, fields: object, beside: Files = {}) =>
  prepared({ 'a.yaml': old, ...beside }, { 'a.yaml': edited(old, fields) }).unjudged !== '';

const SPEC = 'spec.versions[0].schema.openAPIV3Schema.properties.spec';
const properties = {
  address: { type: 'string', maxLength: 40 },
  mode: { type: 'string', enum: ['a', 'b'] },
  description: { type: 'string' },
};
const schema = { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', required: ['address'], properties } } } };
const DEFINITION = clusterScoped('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'peers.metallb.io', {
  spec: {
    group: 'metallb.io',
    scope: 'Namespaced',
    names: { kind: 'Peer', plural: 'peers' },
    versions: [{ name: 'v1', served: true, storage: true, schema }],
  },
});

test('a definition may accept more', () => {
  for (const fields of [
    { [`${SPEC}.properties.hold`]: { type: 'string' } },
    { [`${SPEC}.properties.tls`]: { type: 'object', required: ['key'], properties: { key: { type: 'string', default: 'a' } } } },
    { [`${SPEC}.properties.address.description`]: 'The address.' },
    { [`${SPEC}.properties.address.maxLength`]: 50 },
    { [`${SPEC}.properties.mode.enum`]: ['a', 'b', 'c'] },
    { [`${SPEC}.required`]: null },
    { 'spec.names.shortNames': ['pe'], 'metadata.annotations': { 'controller-gen.kubebuilder.io/version': 'v0.19.0' } },
  ])
    assert.is(isDoubt(DEFINITION, fields), false, JSON.stringify(fields));
});

test('a definition that may refuse, drop or alter a value is a doubt', () => {
  for (const fields of [
    { [`${SPEC}.properties.description`]: null },
    { [`${SPEC}.properties.hold`]: { type: 'string' }, [`${SPEC}.required`]: ['address', 'hold'] },
    { [`${SPEC}.properties.hold`]: { type: 'string', default: '1s' } },
    { [`${SPEC}.properties.address.type`]: 'integer' },
    { [`${SPEC}.properties.address.maxLength`]: 30 },
    { [`${SPEC}.properties.address.pattern`]: '^1' },
    { [`${SPEC}.properties.address.enum`]: ['a'] },
    { [`${SPEC}.properties.mode.enum`]: ['a', 'c'] },
    { [`${SPEC}.properties.mode.maxLength`]: 9 },
    { [`${SPEC}.x-kubernetes-validations`]: [{ rule: 'has(self.mode)' }] },
    { [`${SPEC}.properties.hold`]: { type: 'string' }, 'spec.versions[0].served': false },
  ])
    assert.is(isDoubt(DEFINITION, fields), true, JSON.stringify(fields));
  const open = edited(DEFINITION, { [`${SPEC}.x-kubernetes-preserve-unknown-fields`]: true });
  assert.is(isDoubt(open, { [`${SPEC}.properties.hold`]: { type: 'string' } }), true);
});

const storageClass = (allowVolumeExpansion: boolean) =>
  clusterScoped('storage.k8s.io/v1', 'StorageClass', 'disks', { provisioner: 'disk.example.com', allowVolumeExpansion });

test('a claim may grow if its class is known to allow it, and no quota limits it', () => {
  const claim = object('v1', 'PersistentVolumeClaim', 'data', {
    accessModes: ['ReadWriteOnce'],
    storageClassName: 'disks',
    resources: { requests: { storage: '10Gi' } },
  });
  const grows = (...beside: object[]) =>
    isDoubt(claim, { 'spec.resources.requests.storage': '20Gi' }, { 'b.yaml': [deployment(2), ...beside] });
  const quota = object('v1', 'ResourceQuota', 'all', { hard: { 'requests.storage': '15Gi' } });
  assert.equal(
    [grows(storageClass(true)), grows(storageClass(false)), grows(), grows(storageClass(true), quota)],
    [false, true, true, true],
  );
  assert.equal(
    [true, false].map((allowed) => isDoubt(storageClass(!allowed), { allowVolumeExpansion: allowed })),
    [false, true],
  );
});

test('a role may gain permissions, and a binding subjects', () => {
  const rule = (resources: string[], verbs: string[], resourceNames?: string[]) => ({ apiGroups: [''], resources, verbs, resourceNames });
  const role = clusterScoped('rbac.authorization.k8s.io/v1', 'ClusterRole', 'system:coredns', {
    rules: [rule(['pods', 'services'], ['list'])],
  });
  const withRules = (...rules: object[]) => isDoubt(role, { rules });
  assert.is(withRules(rule(['nodes'], ['get']), rule(['services'], ['*']), rule(['pods'], ['list', 'watch'])), false);
  assert.is(withRules(rule(['pods'], ['list'])), true);
  assert.is(withRules(rule(['pods', 'services'], ['list'], ['a'])), true);
  const users = (...names: string[]) => ({ subjects: names.map((name) => ({ kind: 'User', name })) });
  const binding = clusterScoped('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', 'system:coredns', {
    roleRef: { kind: 'ClusterRole', name: 'view' },
    ...users('a'),
  });
  assert.equal([isDoubt(binding, users('b', 'a')), isDoubt(binding, users('b'))], [false, true]);
});

rendering('a hook that differs only in the labels of its chart is unchanged, under Flux and Argo CD', () => {
  const labels = { 'helm.sh/chart': 'web-{{ .Chart.Version }}' };
  const template = {
    metadata: { labels },
    spec: { restartPolicy: 'Never', containers: [{ name: 'setup', image: 'example.com/setup:1' }] },
  };
  const hook = annotated(edited(object('batch/v1', 'Job', 'setup', { template }), { 'metadata.labels': labels }), {
    'helm.sh/hook': 'pre-upgrade',
  });
  const bump = { 'chart/Chart.yaml': { ...CHART, version: '1.0.1' } };
  for (const deployer of [release({}), application({ path: 'chart' })]) {
    const base = { 'chart/Chart.yaml': CHART, 'chart/templates/all.yaml': [deployment(2), hook], 'deployer.yaml': deployer };
    assert.is(prepared(base, bump).unjudged, '');
    const otherCommand = { 'chart/templates/all.yaml': [deployment(2), edited(hook, { [`${CONTAINER}.command`]: ['wipe'] })] };
    assert.match(prepared(base, { ...bump, ...otherCommand }).unjudged, /hooks are not simulated|command/);
  }
});

rendering('a new image tag counts only in a hook that an upgrade runs', () => {
  const withHook = (type: string, tag: string) => {
    const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'check', image: `example.com/check:${tag}` }] } };
    return {
      'chart/templates/all.yaml': [deployment(2), annotated(object('batch/v1', 'Job', 'check', { template }), { 'helm.sh/hook': type })],
    };
  };
  const isNamed = (type: string) =>
    prepared({ 'chart/Chart.yaml': CHART, 'release.yaml': release({}), ...withHook(type, '1') }, withHook(type, '2')).unjudged !== '';
  assert.equal(['post-install', 'post-install,post-upgrade'].map(isNamed), [false, true]);
});

rendering('the class and the quota of a claim are found in other builds', () => {
  const build = (name: string, content: object) => ({
    [`${name}/all.yaml`]: content,
    [`${name}/kustomization.yaml`]: { resources: ['all.yaml'], commonAnnotations: { part: name } },
  });
  const claim = (storage: string) =>
    build(
      'app',
      object('v1', 'PersistentVolumeClaim', 'data', {
        accessModes: ['ReadWriteOnce'],
        storageClassName: 'disks',
        resources: { requests: { storage } },
      }),
    );
  const base = { ...claim('1Gi'), ...build('storage', storageClass(true)) };
  assert.is(prepared(base, claim('2Gi')).unjudged, '');
  const quota = build('limits', object('v1', 'ResourceQuota', 'all', { hard: { 'requests.storage': '1Gi' } }));
  assert.match(prepared({ ...base, ...quota }, claim('2Gi')).unjudged, 'PersistentVolumeClaim');
});

test('a lower bound of a definition may fall or go, but not rise', () => {
  const field = `${SPEC}.properties.address.minLength`;
  const bounded = edited(DEFINITION, { [field]: 7 });
  assert.equal(
    [3, null, 10].map((length) => isDoubt(bounded, { [field]: length })),
    [false, false, true],
  );
});

test.run();
