import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { annotated, application, prepared } from '../prepared.js';
import { object } from '../pull-request.js';
import { configMap, kustomization, mergeManifests, web } from './repository.js';

const test = suite('merge: who owns an object');
const CLAIM = object('v1', 'PersistentVolumeClaim', 'data', {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
});

function moved(former: object, next: object, value: object = web()) {
  const owners = { 'clusters/prod/apps.yaml': kustomization('apps', former), 'clusters/prod/next.yaml': kustomization('next', next) };
  return mergeManifests({ ...owners, 'next/own.yaml': configMap('own'), value }, { value: undefined, 'next/value.yaml': value });
}

test('an object that moves between Kustomizations is pruned unless the new owner applies it first', () => {
  const racing = moved({}, {});
  assert.equal(racing.actions, ['may replace Deployment shop/web']);
  assert.match(racing.fresh.join(), /^warning manifest\/moved-object-pruned .*may be pruned first$/);
  assert.equal(moved({}, { dependsOn: [{ name: 'apps' }] }).actions, ['replace Deployment shop/web']);
  for (const safe of [moved({ dependsOn: [{ name: 'next' }] }, {}), moved({ prune: false }, {})])
    assert.equal([safe.actions, safe.fresh], [[], []]);
});

test('a moved claim is reported with its data, unless it is exempt from pruning', () => {
  assert.match(moved({}, {}, CLAIM).fresh.join(), 'then the data of PersistentVolumeClaim shop/data');
  assert.equal(moved({}, {}, annotated(CLAIM, { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' })).fresh, []);
});

test('renaming an Application moves its objects only if it has the resources finalizer', () => {
  const renamed = (metadata: object) => {
    const root = application({ path: 'applications' }, {}, { name: 'root' });
    const own = (name: string) => ({ 'applications/web.yaml': application({ path: 'web' }, {}, { ...metadata, name }) });
    return prepared({ 'root.yaml': root, 'web/web.yaml': web(), ...own('old') }, own('new')).actions;
  };
  assert.ok(renamed({ finalizers: ['resources-finalizer.argocd.argoproj.io'] }).includes('may replace Deployment shop/web'));
  assert.equal(renamed({}), ['delete Application argocd/old', 'create Application argocd/new']);
});

test('a generated Application is in the namespace of its ApplicationSet', () => {
  const set = (...names: string[]) => {
    const template = { metadata: { name: '{{name}}' }, spec: application({ path: 'web' }).spec };
    const generators = [{ list: { elements: names.map((name) => ({ name })) } }];
    return { 'set.yaml': object('argoproj.io/v1alpha1', 'ApplicationSet', 'all', { generators, template }, 'argocd') };
  };
  assert.ok(prepared({ 'web/web.yaml': web(), ...set('a') }, set('a', 'b')).actions.includes('create Application argocd/b'));
});

test('with Force and Replace, every sync of an Application recreates an object, even an unchanged one', () => {
  const synced = (options: string, syncOptions: string[] = []) =>
    prepared(
      {
        'app.yaml': application({ path: 'web' }, { syncPolicy: { automated: {}, syncOptions } }),
        'web/web.yaml': annotated(web(), { 'argocd.argoproj.io/sync-options': options }),
        'web/settings.yaml': configMap('settings'),
      },
      { 'web/settings.yaml': configMap('settings', { MODE: 'b' }) },
    ).actions;
  const update = 'update ConfigMap shop/settings';
  assert.equal(synced('Force=true,Replace=true'), ['replace Deployment shop/web', update]);
  assert.equal(synced('Force=true', ['Replace=true']), ['replace Deployment shop/web', update]);
  assert.equal(synced('Force=true'), [update]);
  assert.equal(synced('Replace=true', ['Force=true']), [update]);
  assert.equal(synced('Force=true,Replace=true', ['ApplyOutOfSyncOnly=true']), [update]);
});

test("Helm's resource policy keeps an object only as an annotation", () => {
  const removed = (field: string) => {
    const claim = { ...CLAIM, metadata: { ...CLAIM.metadata, [field]: { 'helm.sh/resource-policy': 'keep' } } };
    return prepared({ 'web.yaml': web(), 'claim.yaml': claim }, { 'claim.yaml': undefined }).actions;
  };
  assert.equal(
    [removed('annotations'), removed('labels')],
    [['skip PersistentVolumeClaim shop/data'], ['delete PersistentVolumeClaim shop/data']],
  );
});

test('a Kustomization whose path is gone is an error, and deletes nothing', () => {
  const base = { 'clusters/prod/shop.yaml': kustomization('shop'), 'shop/web.yaml': web() };
  const { fresh, actions } = mergeManifests(base, { 'shop/web.yaml': undefined });
  assert.match(fresh.join(), /^error manifest\/path-missing .*no longer updated$/);
  assert.equal(actions, []);
  const elsewhere = kustomization('shop', { sourceRef: { kind: 'GitRepository', name: 'other' } });
  assert.equal(mergeManifests({}, { 'clusters/prod/shop.yaml': elsewhere }).fresh, []);
});

test.run();
