import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { CONTAINER, configMap, kustomization, mergeManifests, release, web } from '../merge/repository.js';
import { application, prepared } from '../prepared.js';
import { deployment, object } from '../pull-request.js';

const test = suite('gitops: the references of Flux, Argo CD and pods');

const APPS = 'clusters/prod/apps.yaml';
const NEXT = 'clusters/prod/next.yaml';
const said = ({ fresh }: { fresh: string[] }) => fresh.map((line) => line.replace(/ manifest\/\S+ \S+/, '')).join('\n');

const check = { kind: 'Deployment', name: 'web', namespace: 'shop' };
const checked = (edits: object = {}, spec: object = {}) => kustomization('apps', { healthChecks: [{ ...check, ...edits }], ...spec });
const waiting = { [NEXT]: kustomization('next', { dependsOn: [{ name: 'apps' }] }), 'next/map.yaml': configMap('next') };

test('a health check has no default namespace', () => {
  assert.is(
    said(mergeManifests({ web: web(), [APPS]: checked(), ...waiting }, { [APPS]: checked({ namespace: undefined }) })),
    'error Deployment web is not found without a namespace, but Kustomization flux-system/apps needs it (healthChecks): it never becomes Ready, which blocks Kustomization flux-system/next',
  );
});

test('a health check names something that is declared, also when it is new or `wait` ends', () => {
  const wrong = { [APPS]: checked({ name: 'wbe' }) };
  for (const before of [checked(), kustomization('apps'), checked({ name: 'wbe' }, { wait: true })])
    assert.match(said(mergeManifests({ web: web(), [APPS]: before }, wrong)), /^warning Deployment shop\/wbe is not in the repository/);
  assert.match(said(mergeManifests({ web: web(), [APPS]: checked() }, { web: undefined })), /^error Deployment shop\/web is deleted, but/);
  assert.match(said(mergeManifests({ web: web() }, { [APPS]: checked({ kind: 'StatefulSet' }) })), /StatefulSet shop\/web is not in/);
});

test('a health check has the API group of its kind, which is apps by default', () => {
  const base = { web: web(), db: release('db') };
  assert.match(
    said(mergeManifests(base, { [APPS]: checked({ kind: 'HelmRelease', name: 'db' }) })),
    /^error the API apps\/v1 has no kind HelmRelease/,
  );
  assert.match(said(mergeManifests(base, { [APPS]: checked({ apiVersion: 'v1' }) })), /^error the API v1 has no kind Deployment/);
});

test('a health check that Flux ignores, or that names a kind without a namespace, passes', () => {
  const issuer = { apiVersion: 'cert-manager.io/v1', kind: 'ClusterIssuer', name: 'acme' };
  const base = { web: web(), issuer: object(issuer.apiVersion, issuer.kind, issuer.name, {}) };
  for (const after of [checked(), checked({ name: 'wbe' }, { wait: true }), checked({ ...issuer, namespace: undefined })]) {
    const result = mergeManifests(base, { [APPS]: after });
    assert.equal([result.fresh, result.unjudged], [[], '']);
  }
});

test('a health check of what a chart may create is not judged', () => {
  const result = mergeManifests({ db: release('db') }, { [APPS]: checked({ name: 'db' }) });
  assert.equal(result.fresh, []);
  assert.match(result.unjudged, /the existence of Deployment shop\/db, which a health check names/);
});

test('a new dependency names a declared object, in the namespace of the dependent one by default', () => {
  const next = (dependency: object) => ({ ...waiting, [NEXT]: kustomization('next', { dependsOn: [dependency] }) });
  assert.is(said(mergeManifests({}, next({ name: 'apps' }))), '');
  assert.match(said(mergeManifests({}, next({ name: 'app' }))), /^warning Kustomization flux-system\/app is not in the repository, but/);
  assert.match(said(mergeManifests({}, next({ name: 'apps', namespace: 'shop' }))), /\(it has Kustomization flux-system\/apps\)/);
});

test('a dependency in a build that the change does not reach is found', () => {
  const base = { web: release('web'), [NEXT]: kustomization('next'), 'next/db.yaml': release('db') };
  assert.is(said(mergeManifests(base, { web: release('web', { dependsOn: [{ name: 'db' }] }) })), '');
});

test('a cycle of dependencies is an error', () => {
  assert.is(
    said(mergeManifests(waiting, { [APPS]: kustomization('apps', { dependsOn: [{ name: 'next' }] }) })),
    'error Kustomization flux-system/apps depends on Kustomization flux-system/next, which depends on Kustomization flux-system/apps: Flux applies none of them',
  );
});

test('valuesFrom needs its key, unless it is optional', () => {
  const base = (reference: object) => ({
    db: release('db', { valuesFrom: [{ kind: 'ConfigMap', name: 'values', ...reference }] }),
    values: configMap('values', { 'values.yaml': 'a: 1' }),
  });
  const renamed = { values: configMap('values', { 'values.yml': 'a: 1' }) };
  assert.match(said(mergeManifests(base({}), renamed)), /^error ConfigMap shop\/values has no key values.yaml, but HelmRelease shop\/db/);
  assert.is(said(mergeManifests(base({ optional: true }), renamed)), '');
});

const argo = (source: object, spec: object = {}) => ({
  'argocd/web.yaml': application({ repoURL: 'https://example.com/a', ...source }, spec),
});
const ARGO = { ...argo({ path: 'apps/web' }), 'apps/web/web.yaml': deployment(2) };

test('Argo CD refuses an absolute path and a file, and Flux accepts a leading slash', () => {
  assert.is(
    said(prepared(ARGO, argo({ path: '/apps/web' }))),
    'error the path /apps/web of Application argocd/web is absolute: Argo CD does not sync it',
  );
  assert.match(said(prepared(ARGO, argo({ path: 'apps/web/web.yaml' }))), /^error .* is not a directory/);
  assert.is(said(prepared(ARGO, argo({ path: './apps/web/' }))), '');
  assert.is(said(mergeManifests({}, { [APPS]: kustomization('apps', { path: '/apps' }) })), '');
});

test('a values file that the repository no longer has is an error', () => {
  const chart = { repoURL: 'https://charts.example.com', chart: 'web', targetRevision: '1.0.0' };
  const set = (helm: object) =>
    argo(
      {},
      {
        sources: [
          { ...chart, helm },
          { repoURL: 'https://example.com/a', ref: 'values' },
        ],
      },
    );
  const base = { ...set({ valueFiles: ['$values/web/values.yaml'] }), 'web/values.yaml': 'a: 1\n' };
  const moved = { valueFiles: ['$values/web/value.yaml'] };
  assert.match(
    said(prepared(base, set(moved))),
    /^error the values file \$values\/web\/value.yaml of Application argocd\/web does not exist/,
  );
  assert.is(said(prepared(base, set({ ...moved, ignoreMissingValueFiles: true }))), '');
});

test('a new Application names a declared project', () => {
  const wide = { sourceRepos: ['*'], destinations: [{ server: '*', namespace: '*' }] };
  const base = {
    'argocd/project.yaml': object('argoproj.io/v1alpha1', 'AppProject', 'shop', wide, 'argocd'),
    'apps/web/web.yaml': deployment(2),
  };
  assert.match(
    said(prepared(base, argo({ path: 'apps/web' }, { project: 'shpo' }))),
    /^warning .*AppProject shpo is not in the repository/,
  );
});

const mounting = (subPath: string, source: object = {}) =>
  web({
    'spec.template.spec.volumes': [{ name: 'settings', configMap: { name: 'settings', ...source } }],
    [`${CONTAINER}.volumeMounts`]: [{ name: 'settings', mountPath: '/etc/web.conf', subPath }],
  });

test('a subPath names a file of its volume', () => {
  const base = { web: mounting('web.conf'), settings: configMap('settings', { 'web.conf': '' }) };
  assert.is(
    said(mergeManifests(base, { settings: configMap('settings', { 'web.cfg': '' }) })),
    'error ConfigMap shop/settings has no key web.conf, but Deployment shop/web needs it (subPath of /etc/web.conf): new pods get an empty folder in place of the file',
  );
  const items = [{ key: 'web.conf', path: 'conf/main' }];
  assert.match(said(mergeManifests(base, { web: mounting('web.conf', { items }) })), /volume settings has no item with the path web.conf/);
  for (const subPath of ['conf', 'conf/main']) assert.is(said(mergeManifests(base, { web: mounting(subPath, { items }) })), '');
});

test('the names within a pod are resolved', () => {
  const limit = (containerName: string) => [{ name: 'MAX', valueFrom: { resourceFieldRef: { containerName, resource: 'limits.cpu' } } }];
  const edit = (before: object, after: object) => said(mergeManifests({ web: web(before) }, { web: web(after) }));
  const [env, args, hook] = ['env', 'args', 'lifecycle.postStart.httpGet.port'].map((path) => `${CONTAINER}.${path}`);
  assert.match(edit({ [env]: limit('web') }, { [env]: limit('app') }), /^error the pod has no container app/);
  assert.match(edit({ [hook]: 'http' }, { [hook]: 'admin' }), /^error container web has no port named admin/);
  const used = { [args]: ['--max=$(MAX)', '$(date)'] };
  assert.match(edit({ [env]: limit('web'), ...used }, used), /^warning container web has no variable MAX/);
  assert.is(edit({}, { [env]: limit('web'), ...used }), '');
});

test.run();
