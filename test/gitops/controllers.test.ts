import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { valueAt } from '../../src/model/values.js';
import { requires } from '../requires.js';
import { annotated, application, fluxKustomization, prepared } from './prepared.js';
import { BLOCKS, budget, deployment, type Files, hasRenderers, object } from './pull-request.js';

const test = suite('gitops: Flux and Argo CD');
const rendering = requires(test, 'kustomize and helm', hasRenderers);
const ROOT = 'clusters/prod/web.yaml';
const plain = { 'apps/web/web.yaml': deployment(2), 'apps/web/pdb.yaml': budget({ minAvailable: 1 }) };
const kustomized = (fields = {}) => ({ ...plain, 'apps/web/kustomization.yaml': { resources: ['web.yaml', 'pdb.yaml'], ...fields } });
const chart = (data: string, name = 'chart') => ({
  [`${name}/Chart.yaml`]: { apiVersion: 'v2', name, version: '1.0.0' },
  [`${name}/values.yaml`]: { a: 'default' },
  [`${name}/templates/c.yaml`]: `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: c, namespace: shop }\ndata:\n  text: {{ ${data} | quote }}\n`,
});
const printed = (base: Files, changes: Files) => valueAt(prepared(base, changes).head('ConfigMap shop/c')?.value, 'data.text');
const helmRelease = (template: object, spec = {}) =>
  object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'web', { chart: { spec: { chart: './chart', ...template } }, ...spec });
const source = (kind: string, spec: object) => object('source.toolkit.fluxcd.io/v1', kind, 'repo', spec, 'flux-system');
const applicationSet = (generator: object, spec: object) =>
  object('argoproj.io/v1alpha1', 'ApplicationSet', 'all', { generators: [generator], template: { metadata: { name: 'web' }, spec } });
const ONE_REPLICA = { kustomize: { replicas: [{ name: 'web', count: 1 }] } };

rendering('Flux and Argo CD values and parameters get the types that Helm gives them', () => {
  const parameters = Object.entries({ a: 'null', f: 'False', n: '1000000', l: '{x,2}' }).map(([name, value]) => ({ name, value }));
  const helm = { values: 'p: off\nq: "off"\nmode: 0644\n', parameters: [...parameters, { name: 's', value: '1', forceString: true }] };
  assert.is(
    printed(chart('printf "%s %v" (toJson .Values) .Values.n'), { [ROOT]: application({ path: 'chart', helm }) }),
    '{"f":false,"l":["x",2],"mode":420,"n":1000000,"p":false,"q":"off","s":"1"} 1000000',
  );
  const written =
    'apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: { name: web }\nspec:\n  source: { path: chart, helm: { valuesObject: { a: no } } }\n';
  assert.is(printed(chart('toJson .Values'), { [ROOT]: written }), '{"a":false}');
});

rendering('valuesFiles replace the values of a chart', () => {
  const release = helmRelease({ valuesFiles: ['prod.yaml', 'absent.yaml'], ignoreMissingValuesFiles: true });
  assert.is(printed(chart('toJson .Values'), { 'prod.yaml': { b: 1 }, [ROOT]: release }), '{"b":1}');
});

rendering('a change to a file that a chart reads is rendered, and Helm hooks are listed as not simulated', () => {
  const reader = { ...chart('print (.Files.Get ".env") (.Files.Get "values-x.yaml")'), 'chart/values-x.yaml': 'x: 1' };
  assert.is(printed({ ...reader, 'chart/.env': 'a' }, { 'chart/.env': 'b' }), 'bx: 1');
  const hook = annotated(object('batch/v1', 'Job', 'migrate'), { 'helm.sh/hook': 'pre-upgrade' });
  const crd = object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'things.example.com');
  const { unjudged, changed } = prepared(chart('1'), { 'chart/templates/hook.yaml': hook, 'chart/crds/a.yaml': crd });
  assert.match(unjudged, 'chart/templates/hook.yaml: Helm hooks are not simulated');
  assert.match(changed.join(), /^CustomResourceDefinition \S*things.example.com$/);
});

rendering('a Helm chart of Argo CD Applications is rendered for each of its values files', () => {
  const apps = `{{ if .Values.a }}
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: web }
spec: { source: { path: chart, helm: { values: "a: {{ .Values.a }}" } } }
{{ end }}`;
  const base = {
    ...chart('.Values.a'),
    'apps/Chart.yaml': chart('', 'apps')['apps/Chart.yaml']!,
    'apps/templates/apps.yaml': apps,
    'apps/values-eu-west.yaml': { a: 'old' },
  };
  const { clusters, head } = prepared(base, { 'apps/values-eu-west.yaml': { a: 'new' } });
  assert.equal(
    clusters.filter(({ changed }) => changed.length > 0).map(({ name }) => name),
    ['eu-west'],
  );
  assert.is(valueAt(head('ConfigMap shop/c')?.value, 'data.text'), 'new');
});

rendering('.argocd-source files and the template of a generator override a source', () => {
  const base = { ...kustomized(), [ROOT]: application({ path: 'apps/web' }) };
  const own = {
    'apps/web/.argocd-source.yaml': { kustomize: { replicas: [{ name: 'web', count: 5 }] } },
    'apps/web/.argocd-source-web.yaml': ONE_REPLICA,
  };
  assert.match(prepared(base, own).fresh.join(), BLOCKS);
  assert.equal(prepared(base, { 'apps/web/.argocd-source-other.yaml': ONE_REPLICA }).changed, []);
  const set = (template?: object) => ({ [ROOT]: applicationSet({ list: { elements: [{}], template } }, { source: { path: 'apps/web' } }) });
  assert.match(prepared({ ...kustomized(), ...set() }, set({ spec: { source: { path: '', ...ONE_REPLICA } } })).fresh.join(), BLOCKS);
});

rendering("an Application's image or namePrefix replaces that of the kustomization", () => {
  const base = kustomized({ namePrefix: 'a-', images: [{ name: 'example.com/web', newName: 'mirror/web' }] });
  const { head } = prepared(base, {
    [ROOT]: application({ path: 'apps/web', kustomize: { namePrefix: 'b-', images: ['example.com/web:2'] } }),
  });
  assert.match(JSON.stringify(head('Deployment shop/b-web')?.value), '"example.com/web:2"');
});

test('ApplicationSet merge and matrix generators and selectors choose the directories', () => {
  const list = (...elements: object[]) => ({ list: { elements } });
  const generators = [
    {
      merge: {
        mergeKeys: ['id'],
        generators: [list({ id: '1', path: 'apps/other' }), list({ id: '1', path: 'apps/web' }, { id: '2', path: 'apps/other' })],
      },
    },
    { matrix: { generators: [list({ app: 'web' }), { git: { directories: [{ path: 'apps/{{app}}' }] } }] } },
    {
      ...list({ path: 'apps/web' }, { path: 'apps/other' }),
      selector: { matchExpressions: [{ key: 'path', operator: 'NotIn', values: ['apps/other'] }] },
    },
  ];
  for (const generator of generators) {
    const base = {
      ...plain,
      'apps/other/db.yaml': deployment(2, {}, 'db'),
      [ROOT]: applicationSet(generator, { source: { path: '{{path}}' } }),
    };
    assert.equal(prepared(base, { 'apps/web/web.yaml': deployment(3), 'apps/other/db.yaml': deployment(3, {}, 'db') }).changed, [
      'Deployment shop/web',
    ]);
  }
});

test('.sourceignore and spec.ignore take files out of what Flux deploys', () => {
  const deployer = fluxKustomization('web', { sourceRef: { kind: 'GitRepository', name: 'repo' } });
  const base = { ...plain, [ROOT]: [deployer, source('GitRepository', {})] };
  assert.equal(prepared(base, { 'apps/.sourceignore': 'pdb.yaml\n' }).changed, ['PodDisruptionBudget shop/web']);
  assert.equal(prepared(base, { '.sourceignore': '/*\n!/apps/web/\n' }).changed, []);
  assert.match(
    prepared(base, { [ROOT]: [deployer, source('GitRepository', { ignore: '/apps/**/pdb.*' })] }).fresh.join(),
    'budget-removed',
  );
});

test('a changed source revision is reported without its URL', () => {
  const named = (before: object, after: object) => prepared({ ...plain, [ROOT]: before }, { [ROOT]: after }).unjudged;
  for (const kind of ['GitRepository', 'OCIRepository'])
    assert.match(
      named(source(kind, { ref: { tag: 'v1' } }), source(kind, { ref: { tag: 'v2' } })),
      `${kind} flux-system/repo changes spec.ref from v1 to v2`,
    );
  const moved = named(
    source('HelmRepository', { url: 'https://a.example' }),
    source('HelmRepository', { url: 'https://u:hunter2@b.example' }),
  );
  assert.match(moved, 'changes spec.url,');
  assert.not.match(moved, 'hunter2');
  assert.match(named(source('Bucket', { prefix: 'a' }), source('Bucket', { prefix: 'b' })), 'spec.prefix');
  assert.match(
    named(application({ path: 'apps/web' }), application({ path: 'apps/web', targetRevision: 'v2' })),
    'targetRevision from the default to v2',
  );
  assert.is(named(source('Bucket', { interval: '1m' }), source('Bucket', { interval: '2m' })), '');
});

test('an unsupported Kustomization field is reported with each change that it deploys, and the change is still checked', () => {
  const base = { ...plain, [ROOT]: fluxKustomization('web', { novelty: true }), 'clusters/prod/db.yaml': deployment(2, {}, 'db') };
  const { unjudged, fresh } = prepared(base, { 'apps/web/web.yaml': deployment(1) });
  assert.is(unjudged, 'apps/web/web.yaml: spec.novelty is not applied');
  assert.match(fresh.join(), BLOCKS);
  assert.is(prepared(base, { 'clusters/prod/db.yaml': deployment(3, {}, 'db') }).unjudged, '');
});

rendering('a changed generated Secret restarts its pods, and its value is not kept', () => {
  const web = deployment(2, { volumes: [{ name: 'v', secret: { secretName: 's' } }] });
  const base = {
    ...kustomized({ namespace: 'shop', secretGenerator: [{ name: 's', envs: ['s.env'] }] }),
    'apps/web/web.yaml': web,
    'apps/web/s.env': 'KEY=old',
  };
  const { changed, clusters } = prepared(base, { 'apps/web/s.env': 'KEY=hunter2' });
  assert.ok(changed.includes('Deployment shop/web'));
  const values = JSON.stringify([...clusters[0]!.head.values()].map(({ value }) => value));
  assert.match(values, '"KEY"');
  assert.not.match(values, btoa('hunter2'));
});

test.run();
