import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { object } from '../pull-request.js';
import { APPS, clusterScoped, DATA, named, observed, predict, statefulSet } from './predict.js';
import { configMap, edited, kustomization, NAMESPACE, release, service, web } from './repository.js';

const test = suite('merge: what is deleted');

const claim = (spec: object = { storageClassName: 'fast' }) => object('v1', 'PersistentVolumeClaim', 'files', spec);
const storageClass = (reclaimPolicy?: string) => clusterScoped('storage.k8s.io/v1', 'StorageClass', 'fast', { reclaimPolicy });
const volume = (persistentVolumeReclaimPolicy?: string) =>
  clusterScoped('v1', 'PersistentVolume', 'pv', { spec: { persistentVolumeReclaimPolicy } });
const database = (fields = {}) =>
  statefulSet({ 'spec.volumeClaimTemplates': [{ metadata: { name: 'data' }, spec: { storageClassName: 'fast' } }], ...fields });
const ownedBy = (value: object, { apiVersion, kind, metadata: { name } }) =>
  edited(value, { 'metadata.ownerReferences': [{ apiVersion, kind, name }] });
const external = (target = {}) => object('external-secrets.io/v1', 'ExternalSecret', 'token', { target });
const deleting = (value: object, others = {}) => predict({ value, ...others }, { value: undefined });

// https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming
test('the reclaim policy of the volume, or else of the class, decides whether the data of a claim is deleted', () => {
  const bound = claim({ volumeName: 'pv', storageClassName: 'fast' });
  const data = (others: object) => deleting(bound, others).effects[0].data;
  assert.equal([data({}), data({ class: storageClass() }), data({ class: storageClass('Retain') })], ['at-risk', 'deleted', 'kept']);
  assert.equal([data({ pv: volume() }), data({ pv: volume('Delete'), class: storageClass('Retain') })], ['kept', 'deleted']);
  assert.is(data({ pv: volume('Delete'), ...observed(volume('Retain')) }), 'kept');
  assert.is(deleting(claim(), observed(bound, volume('Delete'))).effects[0].data, 'deleted');
});

test('deleted data gives an error at the deleted file, and kept data none', () => {
  const text = 'PersistentVolumeClaim shop/files is deleted: the data of PersistentVolumeClaim shop/files is deleted';
  assert.equal(deleting(claim()).messages, [`warning ${text} unless its reclaim policy is Retain`]);
  const { messages, findings } = deleting(claim(), { class: storageClass() });
  assert.equal([messages, findings[0].evidence[0].place.file], [[`error ${text}`], 'apps/value.yaml']);
  const kept = deleting(claim(), { class: storageClass('Retain') });
  assert.equal([kept.messages, kept.effects[0].details], [[], ['the data of PersistentVolumeClaim shop/files is kept']]);
});

// https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention
test('the claims of a StatefulSet outlive it, unless whenDeleted is Delete', () => {
  const data = (set: object) => deleting(set, { class: storageClass() }).effects[0].data;
  const policy = (whenDeleted: string) => ({ 'spec.persistentVolumeClaimRetentionPolicy': { whenDeleted } });
  assert.equal([data(database()), data(database(policy('Retain'))), data(database(policy('Delete')))], ['kept', 'kept', 'deleted']);
  assert.equal([data(statefulSet()), data({ ...database(), kind: 'Deployment' })], [undefined, undefined]);
});

test('deleting a Namespace deletes the data of its StatefulSets, whether they are declared or only observed', () => {
  for (const others of [{ db: database() }, observed(database())]) {
    const { effects, messages } = deleting(NAMESPACE, { ...others, class: storageClass() });
    const details = ['the data of StatefulSet shop/web is deleted'];
    assert.equal(effects, [{ action: 'delete', object: 'Namespace shop', details, cascades: ['StatefulSet shop/web'], data: 'deleted' }]);
    assert.is(messages[0], `error Namespace shop is deleted: ${details[0]}`);
  }
});

test('without a snapshot, a deleted Namespace may hold other volumes', () => {
  const unknown = 'the contents of Namespace shop are unknown and may include volumes';
  assert.equal(deleting(NAMESPACE).effects, [{ action: 'delete', object: 'Namespace shop', details: [unknown], data: 'at-risk' }]);
  const [kept] = deleting(NAMESPACE, { db: database(), class: storageClass('Retain') }).effects;
  assert.equal([kept.data, kept.details], ['at-risk', ['the data of StatefulSet shop/web is kept', unknown]]);
  assert.equal(deleting(NAMESPACE, observed()).effects, [{ action: 'delete', object: 'Namespace shop', details: [] }]);
});

test('objects that are still declared in a deleted Namespace are an error, and those that leave with it are not', () => {
  const { messages, findings } = deleting(NAMESPACE, { web: web() });
  assert.equal(messages, ['error Namespace shop is deleted, and with it Deployment shop/web, which the repository still declares']);
  assert.is(findings[0].evidence[0].place.file, 'apps/web.yaml');
  assert.equal(deleting([NAMESPACE, web()]).messages, []);
  const unpruned = edited(web(), { 'metadata.annotations': { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' } });
  assert.equal(deleting([NAMESPACE, unpruned]).messages, []);
});

test('a deleted deployer lists its objects once, the most notable first, with the worst outcome for their data', () => {
  const contents = [configMap('a'), named('front', web()), database(), claim()];
  const { effects } = predict({ [DATA]: kustomization('data'), 'data/all.yaml': contents }, { [DATA]: undefined });
  assert.equal(effects, [
    {
      action: 'delete',
      object: 'Kustomization flux-system/data',
      details: ['the data of PersistentVolumeClaim shop/files is deleted unless its reclaim policy is Retain'],
      cascades: ['PersistentVolumeClaim shop/files', 'StatefulSet shop/web', 'Deployment shop/front', 'ConfigMap shop/a'],
      data: 'at-risk',
    },
  ]);
});

test('garbage collection deletes owned objects, but neither their users nor what is still declared', () => {
  const operator = object('example.com/v1', 'Database', 'db', {});
  const user = named('user', web({ 'spec.template.spec.containers[0].envFrom': [{ configMapRef: { name: 'owned' } }] }));
  const snapshot = observed(ownedBy(configMap('owned'), operator), ownedBy(claim(), operator), user);
  assert.equal(deleting(operator, snapshot).effects[0].cascades, ['PersistentVolumeClaim shop/files', 'ConfigMap shop/owned']);
  assert.is(deleting(operator, { owned: ownedBy(configMap('owned'), operator) }).effects[0].cascades, undefined);
});

test('a generated Secret is deleted with its generator or when that renames it, unless it is orphaned', () => {
  assert.equal(deleting(external()).effects, [
    { action: 'delete', object: 'ExternalSecret shop/token', details: [], cascades: ['Secret shop/token'] },
  ]);
  assert.is(deleting(external({ creationPolicy: 'Orphan' })).effects[0].cascades, undefined);
  assert.equal(predict({ token: external() }, { token: external({ name: 'next' }) }).lines, [
    'delete Secret shop/token',
    'update ExternalSecret shop/token; spec.target.name',
  ]);
});

test('a release is uninstalled with its HelmRelease, unless that is suspended', () => {
  const installed = (name: string, metadata: object) => edited(configMap(name), { metadata: { name, namespace: 'shop', ...metadata } });
  const snapshot = observed(
    installed('annotated', { annotations: { 'meta.helm.sh/release-name': 'db' } }),
    installed('guessed', { labels: { heritage: 'Helm', release: 'db' } }),
    installed('labelled', { labels: { 'helm.toolkit.fluxcd.io/name': 'db', 'helm.toolkit.fluxcd.io/namespace': 'shop' } }),
  );
  const [effect] = deleting(release('db'), snapshot).effects;
  assert.equal(effect.cascades.toSorted(), ['ConfigMap shop/annotated', 'ConfigMap shop/labelled', 'Release shop/db']);
  assert.equal(effect.details, ['uninstalls the release', 'the contents of HelmRelease shop/db are unknown and may include volumes']);
  assert.equal(deleting(release('db', { suspend: true }), snapshot).effects, [
    { action: 'delete', object: 'HelmRelease shop/db', details: [] },
  ]);
});

test('an object that is not pruned stays, and the summary says why', () => {
  assert.equal(deleting(web(), { [APPS]: kustomization('apps', { prune: false }) }).lines, [
    'skip Deployment shop/web; no longer declared; it stays, because it is not pruned',
  ]);
  const spec = { source: { repoURL: 'https://example.com/ops.git', path: 'apps' }, destination: { namespace: 'shop' } };
  assert.equal(deleting(web(), { [APPS]: object('argoproj.io/v1alpha1', 'Application', 'apps', spec, 'argocd') }).lines, [
    'skip Deployment shop/web; no longer declared; it stays until it is pruned by hand',
  ]);
});

test('a deletion is not fully judged for an unknown kind, or if an unrendered chart may use the object', () => {
  const chart = { db: release('db') };
  assert.equal(deleting(object('example.com/v1', 'Database', 'db', {})).unjudged(), ['Database is not simulated']);
  assert.equal(deleting(configMap('a'), chart).unjudged(), ['ConfigMap: its users in what was not rendered']);
  const judged = [
    deleting(configMap('a')),
    deleting(configMap('a', {}, 'elsewhere'), chart),
    deleting(configMap('a'), { ...chart, ...observed() }),
    deleting(web(), chart),
  ];
  assert.equal(
    judged.flatMap(({ unjudged }) => unjudged()),
    [],
  );
});

test('a cluster-scoped object may be used by an unrendered chart in any namespace', () => {
  const priority = clusterScoped('scheduling.k8s.io/v1', 'PriorityClass', 'high', { value: 1 });
  assert.equal(deleting(priority, { db: release('db') }).unjudged(), ['PriorityClass: its users in what was not rendered']);
});

test('a CustomResourceDefinition takes its objects along, but the Service of an aggregated API does not', () => {
  const spec = { group: 'example.com', names: { kind: 'Mouse' } };
  const definition = clusterScoped('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'mice.example.com', { spec });
  assert.equal(deleting(definition, observed(object('example.com/v1', 'Mouse', 'a', {}))).effects[0].cascades, ['Mouse shop/a']);
  const api = clusterScoped('apiregistration.k8s.io/v1', 'APIService', 'v1.a', { spec: { service: { namespace: 'shop', name: 'web' } } });
  assert.is(deleting(service(), { api }).effects[0].cascades, undefined);
});

test.run();
