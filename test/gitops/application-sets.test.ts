import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { CHART } from './chart.js';
import { annotated, application, prepared } from './prepared.js';
import { deployment, hasRenderers, object } from './pull-request.js';

const test = suite('gitops: generators, sources and hooks of Argo CD');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

function set(generator: object, syncPolicy?: object) {
  const { spec } = application({ path: 'apps/{{values.dir}}' }, { destination: { server: '{{server}}', namespace: 'shop' } });
  const template = { metadata: { name: 'web-{{name}}' }, spec };
  return {
    'set.yaml': object('argoproj.io/v1alpha1', 'ApplicationSet', 'web', { generators: [generator], template, syncPolicy }, 'argocd'),
  };
}
const apps = { 'apps/common/web.yaml': deployment(2), 'apps/large/web.yaml': deployment(5) };
const clusters = (dir: string, matchLabels?: object) => ({ clusters: { values: { dir }, selector: matchLabels && { matchLabels } } });
const merge = (...generators: object[]) => ({ merge: { mergeKeys: ['name'], generators } });
const list = (...elements: object[]) => ({ list: { elements } });
const NORTH = { name: 'north', 'values.dir': 'large' };

const workloads = ({ effects }: ReturnType<typeof prepared>) =>
  effects.flatMap(({ cluster, objects }) =>
    objects
      .filter((one) => one.object.startsWith('Deployment'))
      .map(({ action, details }) => `${cluster}: ${action} ${details.join('; ')}`),
  );

test('every cluster gets the defaults of a merge, and a listed cluster its own path', () => {
  const base = { ...apps, ...set(merge(clusters('common'), list(NORTH))) };
  assert.equal(workloads(prepared(base, { 'apps/common/web.yaml': deployment(3), 'apps/large/web.yaml': deployment(6) })), [
    'default: update replicas 2 to 3; on every registered cluster except north',
    'north: update replicas 5 to 6',
  ]);
});

test('a cluster that leaves or joins the list of a merge changes between its own path and the default', () => {
  const [listed, unlisted] = [list(NORTH), list()].map((own) => set(merge(clusters('common'), own)));
  assert.equal(workloads(prepared({ ...apps, ...listed }, unlisted)), [
    'north: update replicas 5 to 2; if the cluster is registered already',
  ]);
  assert.equal(workloads(prepared({ ...apps, ...unlisted }, listed)), [
    'north: update replicas 2 to 5; if the cluster is registered already',
  ]);
});

test('a listed cluster whose folder exists only in another environment is not registered here, and a misspelt folder is an error', () => {
  const base = { 'apps/staging/common/web.yaml': deployment(2), 'apps/production/north/web.yaml': deployment(5) };
  const staging = (...dirs: string[]) =>
    set(merge(clusters('staging/common'), list(...dirs.map((dir) => ({ name: 'north', 'values.dir': `staging/${dir}` })))));
  const elsewhere = prepared({ ...base, ...staging() }, staging('north'));
  assert.equal([elsewhere.actions, elsewhere.fresh], [['update ApplicationSet argocd/web'], []]);
  assert.match(prepared({ ...base, ...staging() }, staging('nroth')).fresh.join(), 'error manifest/path-missing');
});

test('the clusters of different selectors are different clusters', () => {
  const base = { ...apps, ...set(merge(clusters('common'), clusters('large', { size: 'large' }))) };
  const change = prepared(base, { 'apps/large/web.yaml': deployment(6) });
  assert.equal([workloads(change), change.fresh], [['every cluster with size=large: update replicas 5 to 6'], []]);
});

test('a matrix gives each cluster every element', () => {
  const base = { ...apps, ...set({ matrix: { generators: [{ clusters: {} }, list({ 'values.dir': 'large' })] } }) };
  assert.equal(workloads(prepared(base, { 'apps/large/web.yaml': deployment(6) })), [
    'default: update replicas 5 to 6; on every registered cluster',
  ]);
});

test('a merge with a repeated key does not render', () => {
  const { unknown } = prepared(
    { ...apps, ...set(merge(clusters('common'), list(NORTH))) },
    set(merge(clusters('common'), list(NORTH, NORTH))),
  );
  assert.match(unknown.join(), 'two elements of a merge generator have the same name');
});

for (const [applicationsSync, updates, deletes] of [
  ['sync', true, true],
  ['create-only', false, false],
  ['create-update', true, false],
  ['create-delete', false, true],
])
  test(`applicationsSync ${applicationsSync} decides whether Applications are updated and deleted`, () => {
    const of = (...dirs: string[]) =>
      set(list(...dirs.map((dir) => ({ name: 'a', server: 'a', 'values.dir': dir }))), { applicationsSync });
    const changes = [of('large'), of()].map((head) => prepared({ ...apps, ...of('common') }, head).changed.includes('Deployment shop/web'));
    assert.equal(changes, [updates, deletes]);
  });

test('the root of an OCI image or of another repository is not the root of this one', () => {
  const own = application({ repoURL: 'https://example.com/own.git', path: 'apps/common' });
  for (const source of [
    { repoURL: 'oci://example.com/a' },
    { repoURL: 'oci://example.com/a', helm: {} },
    { repoURL: 'https://example.com/a.git' },
  ]) {
    const other = application({ ...source, path: '.' }, {}, { name: 'other' });
    const { unknown, changed } = prepared(
      { ...apps, 'root.yaml': deployment(1, {}, 'stray'), 'argo/own.yaml': own },
      { 'argo/other.yaml': other },
    );
    assert.equal([unknown.length, changed], [1, ['Application.argoproj.io argocd/other']]);
  }
});

rendering('an object that becomes a hook stays, unless a successful sync deletes it', () => {
  const settings = object('v1', 'ConfigMap', 'settings');
  const web = deployment(2, { volumes: [{ name: 'settings', configMap: { name: 'settings' } }] });
  const base = { 'app.yaml': application({ path: 'chart' }), 'chart/Chart.yaml': CHART, 'chart/templates/all.yaml': [web, settings] };
  const asHook = (policy: string) =>
    prepared(base, {
      'chart/templates/all.yaml': [web, annotated(settings, { 'helm.sh/hook': 'pre-upgrade', 'helm.sh/hook-delete-policy': policy })],
    });
  const [kept, deleted] = [asHook('before-hook-creation'), asHook('hook-succeeded')];
  assert.equal([kept.actions, kept.fresh], [['update ConfigMap shop/settings'], []]);
  assert.equal(deleted.actions, ['delete ConfigMap shop/settings']);
  assert.match(deleted.fresh.join(), 'dependency-broken');
});

test.run();
