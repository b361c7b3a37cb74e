import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { application, fluxKustomization, prepared } from './prepared.js';
import { budget, deployment, diffOf, hasRenderers, object } from './pull-request.js';

const test = suite('gitops: what deploys a manifest');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const flux = {
  'clusters/prod/apps.yaml': fluxKustomization('web'),
  'apps/web/kustomization.yaml': { resources: ['web.yaml'] },
  'apps/web/web.yaml': deployment(2),
};
const byCluster = ({ effects }: ReturnType<typeof prepared>) =>
  effects.flatMap(({ cluster, objects }) => objects.map((one) => `${cluster}: ${one.action} ${one.object}`));

test('a new manifest that its kustomization does not list is a warning', () => {
  const added = { 'apps/web/budget.yaml': budget({ minAvailable: 1 }) };
  assert.match(prepared(flux, added).fresh.join(), /^warning manifest\/not-listed .*apps\/web\/kustomization.yaml does not list it$/);
  for (const entry of ['- budget.yaml', '# - budget.yaml'])
    assert.equal(prepared(flux, { ...added, 'apps/web/kustomization.yaml': `resources:\n- web.yaml\n${entry}\n` }).fresh, []);
});

test('a Flux Kustomization inside its own path is a root, also below the path of another', () => {
  const inner = {
    'apps/web/db/sync.yaml': fluxKustomization('db', { path: './apps/web/db/' }),
    'apps/web/db/kustomization.yaml': { resources: ['db.yaml'] },
    'apps/web/db/db.yaml': deployment(2, {}, 'db'),
  };
  assert.equal(prepared({ ...flux, ...inner }, { 'apps/web/db/db.yaml': deployment(3, {}, 'db') }).actions, ['update Deployment shop/db']);
});

test('a deployer whose name is a placeholder deploys nothing', () => {
  const template = { 'templates/preview.yaml': fluxKustomization('${NAME}', { path: './apps/web', targetNamespace: 'preview' }) };
  assert.equal(byCluster(prepared({ ...flux, ...template }, { 'apps/web/web.yaml': deployment(3) })), ['prod: update Deployment shop/web']);
});

test('a folder that substitutes its own variables has each object once', () => {
  const files = (replicas: number) => ({
    'clusters/prod/kustomization.yaml': { resources: ['sync.yaml', 'web.yaml'] },
    'clusters/prod/sync.yaml': fluxKustomization('root', { path: './clusters/prod', postBuild: { substitute: { SITE: 'east' } } }),
    'clusters/prod/web.yaml': deployment(replicas, {}, 'web-${SITE}'),
  });
  assert.equal(byCluster(prepared(files(2), files(3))), ['prod: update Deployment shop/web-east']);
});

test('overlays that declare the same workload are separate clusters, unless their namespaces differ', () => {
  const overlay = (name: string, namespace?: string) => ({
    [`production/${name}/kustomization.yaml`]: { namespace, resources: ['../../base'] },
  });
  const base = { 'base/kustomization.yaml': { resources: ['web.yaml'] }, 'base/web.yaml': deployment(2), ...overlay('north') };
  assert.equal(byCluster(prepared(base, overlay('south'))), ['south: create Deployment shop/web']);
  const removal = prepared({ ...base, ...overlay('south') }, { 'production/south/kustomization.yaml': undefined });
  assert.equal(byCluster(removal), ['south: delete Deployment shop/web']);
  assert.equal(byCluster(prepared(base, overlay('south', 'blog'))), ['production: create Deployment blog/web']);
});

rendering('the environments of a chart of Applications are the values files that name themselves', () => {
  const files = (values: object) => ({
    'root/Chart.yaml': { apiVersion: 'v2', name: 'root', version: '1.0.0' },
    'root/templates/web.yaml': application({ path: 'web' }),
    'root/values-west.yaml': { site: 'west' },
    'root/values-east.yaml': { site: 'east' },
    'root/values-base.yaml': values,
    'web/web.yaml': deployment(2),
  });
  const clusters = (values: object) => prepared(files(values), { 'web/web.yaml': deployment(3) }).effects.map(({ cluster }) => cluster);
  assert.equal(clusters({ site: 'base' }).sort(), ['base', 'east', 'west']);
  assert.equal(clusters({ site: 'unset' }), ['east', 'west']);
});

rendering('a chart whose values file is missing is not installed by itself', () => {
  const files = {
    'app.yaml': application({ path: 'chart', helm: { valueFiles: ['own.yaml'] } }),
    'chart/Chart.yaml': { apiVersion: 'v2', name: 'web', version: '1.0.0' },
    'chart/templates/map.yaml': { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'map' } },
  };
  assert.not.match(prepared(files, { 'chart/own.yaml': { a: 1 } }).actions.join(), 'default/map');
});

rendering('a values file needs the source that it refers to', () => {
  const withSource = (source: object) => {
    const repoURL = 'https://example.com/fleet.git';
    const sources = [
      { repoURL, path: 'chart', helm: { valueFiles: ['$values/site/values.yaml'] } },
      { repoURL, ...source },
    ];
    return { 'app.yaml': application({}, { source: undefined, sources }) };
  };
  const base = {
    ...withSource({ ref: 'values' }),
    'chart/Chart.yaml': { apiVersion: 'v2', name: 'web', version: '1.0.0' },
    'chart/templates/map.yaml': { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'map' } },
    'site/values.yaml': { a: 1 },
  };
  assert.is(diffOf(base, { 'site/values.yaml': { a: 2 } }).status, 0);
  for (const source of [{}, { ref: 'other' }, { ref: 'values', chart: 'web' }]) {
    const { status, findings } = diffOf(base, withSource(source));
    assert.is(status, 2);
    assert.match(findings.map(({ message }) => message).join(), 'source with "ref: values"');
  }
});

rendering('a path that only a patch of a root names is not a root itself', () => {
  const patch = JSON.stringify([{ op: 'replace', path: '/spec/source/path', value: 'sets/large' }]);
  const base = {
    'roots/base/kustomization.yaml': { resources: ['root.yaml'] },
    'roots/base/root.yaml': application({ path: 'sets/small' }, {}, { name: 'root' }),
    'roots/prod/kustomization.yaml': { resources: ['../base'], patches: [{ target: { kind: 'Application' }, patch }] },
    'sets/large/web.yaml': application({ path: 'apps/web' }),
    'apps/web/web.yaml': deployment(2),
  };
  assert.equal(byCluster(prepared(base, { 'apps/web/web.yaml': deployment(3) })), ['prod: update Deployment shop/web']);
});

test('two deployers of one object are a warning, but not two of one Namespace or in two clusters', () => {
  const namespace = object('v1', 'Namespace', 'shop');
  const second = (cluster: string, copy: object) =>
    prepared(
      { ...flux, 'apps/web/web.yaml': [namespace, deployment(2)] },
      { [`clusters/${cluster}/canary.yaml`]: fluxKustomization('canary'), 'apps/canary/web.yaml': copy },
    ).fresh;
  assert.equal(second('prod', deployment(3)), [
    'warning manifest/deployed-twice prod: Kustomization flux-system/canary and Kustomization flux-system/web each deploy Deployment shop/web',
  ]);
  assert.equal([second('prod', namespace), second('test', deployment(3))], [[], []]);
});

test('a folder that only another branch fills in creates no objects with placeholders', () => {
  const source = (name) => object('source.toolkit.fluxcd.io/v1', 'GitRepository', name, { ref: { branch: name } }, 'flux-system');
  const from = (name, path) => [source(name), fluxKustomization(name, { path, sourceRef: { kind: 'GitRepository', name } })];
  const added = (namespace) =>
    prepared(
      { 'clusters/prod/sync.yaml': from('flux-system', './clusters/prod'), 'apps/preview/web.yaml': deployment(2, {}, 'web', namespace) },
      { 'clusters/prod/preview.yaml': from('preview', './apps/preview') },
    );
  const { actions, unknown } = added('${BRANCH}');
  assert.not.match(actions.join(), 'Deployment');
  assert.match(unknown.join(), 'follows another revision');
  assert.match(added('shop').actions.join(), 'create Deployment shop/web');
});

test.run();
