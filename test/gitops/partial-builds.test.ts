import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { valueAt } from '../../src/model/values.js';
import { requires } from '../requires.js';
import { application, fluxKustomization, prepared } from './prepared.js';
import { deployment, diffOf, hasRenderers, object, texts } from './pull-request.js';

const test = suite('gitops: builds of which a part is not rendered');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const scaled = (name: string, replicas: number) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace: 'shop' },
  spec: { replicas },
});
const source = { kind: 'Service', name: 'proxy' };

rendering('whatever names an object of a remote base is left out with it, and the local objects are rendered', () => {
  const vendor = {
    resources: ['https://git.example/proxy//deploy?ref=v1', 'db.yaml'],
    patchesStrategicMerge: ['both.yaml'],
    patches: [{ patch: texts({ patch: scaled('db-proxy', 2) }).patch }],
    patchesJson6902: [{ target: { version: 'v1', ...source }, patch: '[{ "op": "remove", "path": "/spec" }]' }],
    replicas: [{ name: 'proxy', count: 2 }],
    configMapGenerator: [{ name: 'proxy', behavior: 'merge', literals: ['a=b'] }],
    replacements: [{ source, targets: [{ select: { name: 'db' }, fieldPaths: ['spec.template.spec.containers.0.name'] }] }],
    vars: [{ name: 'PROXY', objref: { apiVersion: 'v1', ...source } }],
    namePrefix: 'x-',
  };
  const base = {
    'prod/kustomization.yaml': {
      resources: ['web', 'vendor'],
      replicas: [
        { name: 'x-db', count: 4 },
        { name: 'x-proxy', count: 4 },
      ],
    },
    'prod/web/kustomization.yaml': { resources: ['web.yaml'] },
    'prod/web/web.yaml': deployment(2),
    'prod/vendor/kustomization.yaml': vendor,
    'prod/vendor/db.yaml': deployment(1, {}, 'db'),
    'prod/vendor/both.yaml': [scaled('proxy', 3), { ...scaled('db', 3), spec: { minReadySeconds: 7 } }],
  };
  const sibling = prepared(base, {
    'prod/web/kustomization.yaml': { resources: ['web.yaml'], images: [{ name: 'example.com/web', newTag: '2' }] },
  });
  assert.equal([sibling.changed, sibling.fresh, sibling.unjudged], [['Deployment shop/web'], [], '']);
  assert.equal(
    ['replicas', 'minReadySeconds'].map((key) => valueAt(sibling.head('Deployment shop/x-db')?.value, `spec.${key}`)),
    [4, 7],
  );
  const remote = prepared(base, { 'prod/vendor/both.yaml': [scaled('proxy', 1), base['prod/vendor/both.yaml'][1]!] });
  assert.equal([remote.changed, remote.unjudged], [[], 'prod/vendor/both.yaml: a remote base needs --allow-remote']);
});

rendering('a kustomization is checked without the plugin of its Application, unless it needs the plugin', () => {
  const base = {
    'argo.yaml': application({ path: 'web', plugin: { name: 'vault' } }),
    'web/kustomization.yaml': { resources: ['web.yaml'] },
    'web/web.yaml': deployment(2),
  };
  const checked = prepared(base, { 'web/web.yaml': deployment(3) });
  assert.equal(checked.changed, ['Deployment shop/web']);
  assert.match(checked.unjudged, /^web\/web.yaml: .* without the plugin$/);
  const generated = prepared(base, { 'web/kustomization.yaml': { resources: ['generated.yaml'] } });
  assert.equal([generated.changed, generated.fresh, generated.unjudged], [[], [], 'web/kustomization.yaml: Argo CD plugins are never run']);
});

test('a plain manifest is read as YAML 1.1, of which Flux keeps only the octal numbers', () => {
  const file = 'apiVersion: example.com/v1\nkind: Setting\nmetadata: { name: a, namespace: shop }\nspec: { mode: 0644, debug: on }\n';
  const specOf = (deployer: object) =>
    prepared({ 'clusters/prod/apps.yaml': deployer }, { 'apps/web/a.yaml': file }).head('Setting.example.com shop/a')?.value.spec;
  assert.equal(specOf(application({ path: 'apps/web' })), { mode: 420, debug: true });
  assert.equal(specOf(fluxKustomization('web')), { mode: 420, debug: 'on' });
});

rendering('a changed AppProject renders the builds of its Applications', () => {
  const project = (namespace: string) => object('argoproj.io/v1alpha1', 'AppProject', 'team', { destinations: [{ namespace }] }, 'argocd');
  const apps = application({ path: 'web' }, { project: 'team', destination: { name: 'east', namespace: 'shop' } });
  const base = {
    'argo/all.yaml': [apps, project('shop')],
    'web/kustomization.yaml': { resources: ['web.yaml'] },
    'web/web.yaml': deployment(2),
  };
  assert.ok(prepared(base, { 'argo/all.yaml': [apps, project('blog')] }).head('Deployment shop/web'));
});

rendering('the objects of a build that a change repairs are unjudged at the repaired file', () => {
  const listing = (name: string) => ({ 'apps/web/kustomization.yaml': { resources: [name] } });
  const base = { 'clusters/prod/web.yaml': fluxKustomization('web'), 'apps/web/web.yaml': deployment(2), ...listing('wbe.yaml') };
  const { unjudged } = diffOf(base, listing('web.yaml')).json;
  assert.equal(
    unjudged.map(({ file }) => file),
    ['apps/web/kustomization.yaml'],
  );
  assert.match(unjudged[0]!.reason, 'the base was not rendered');
});

test.run();
