import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { root } from '../cli/premortem.js';
import { requires } from '../requires.js';
import { BLOCKS, budget, deployment, diffOf, hasRenderers, object } from './pull-request.js';

const test = suite('gitops: rendering');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const app = {
  'apps/web/kustomization.yaml': { resources: ['all.yaml'] },
  'apps/web/all.yaml': [deployment(2), budget({ minAvailable: 1 })],
};
const flux = (spec: object) => object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', 'apps', { path: './apps', prune: true, ...spec });
const argo = (source: object) =>
  object('argoproj.io/v1alpha1', 'Application', 'web', { source, destination: { name: 'east', namespace: 'shop' } });
const scale = (replicas: number) => object('apps/v1', 'Deployment', 'web', { replicas });
const chart = {
  'chart/Chart.yaml': { apiVersion: 'v2', name: 'web', version: '1.0.0' },
  'chart/values.yaml': { other: 1, size: 2 },
  'chart/templates/_helpers.tpl': '{{ define "size" }}{{ .Values.size }}{{ end }}',
  'chart/templates/web.yaml': JSON.stringify(deployment('N'), null, 1).replace('"N"', '{{ include "size" . }}'),
  'chart/templates/pdb.yaml': budget({ minAvailable: 1 }),
};
const failingClusters = ({ json }: ReturnType<typeof diffOf>) =>
  json.differences.filter((one) => one.new.length > 0).map((one) => one.cluster);

rendering('a bad kustomize patch fails only its own overlay, at its own line', () => {
  const overlay = { resources: ['../../apps/web'], namePrefix: 'x-', patches: [{ path: 'scale.yaml' }] };
  const base = {
    ...app,
    'overlays/a/kustomization.yaml': overlay,
    'overlays/a/scale.yaml': scale(3),
    'overlays/b/kustomization.yaml': { resources: overlay.resources },
  };
  const result = diffOf(base, { 'overlays/a/scale.yaml': scale(1) });
  assert.equal([result.lineOf(BLOCKS), failingClusters(result)], ['overlays/a/scale.yaml: replicas: 1', ['a']]);
});

rendering('built-in kustomize transformers and generators are applied', () => {
  const transformer = { apiVersion: 'builtin', kind: 'PatchTransformer', metadata: { name: 'scale' }, path: 'scale.yaml' };
  const generators = { configMapGenerator: [{ name: 'c', files: ['k=a.txt'] }], secretGenerator: [{ name: 's', envs: ['absent.env'] }] };
  const base = {
    ...app,
    'kustomization.yaml': { resources: ['apps/web'], transformers: ['t.yaml'], ...generators },
    't.yaml': transformer,
    'a.txt': 'a',
    'scale.yaml': scale(2),
  };
  assert.is(diffOf(base, { 'scale.yaml': scale(1) }).lineOf(BLOCKS), 'scale.yaml: replicas: 1');
});

rendering('Flux Kustomizations decide which cluster gets a path, and apply their patches and variables', () => {
  const base = { ...app, 'clusters/a/apps.yaml': flux({}), 'clusters/b/apps.yaml': flux({}) };
  assert.equal(failingClusters(diffOf(base, { 'clusters/b/apps.yaml': flux({ patches: [{ patch: JSON.stringify(scale(1)) }] }) })), ['b']);
  const settings = (N: string) => ({ ...object('v1', 'ConfigMap', 'settings'), data: { N } });
  const variables = {
    'apps/all.yaml': [deployment('${N:=3}'), budget({ minAvailable: 1 })],
    'clusters/a/apps.yaml': flux({ postBuild: { substituteFrom: [{ kind: 'ConfigMap', name: 'settings' }] } }),
    'clusters/a/settings.yaml': settings('2'),
  };
  assert.match(diffOf(variables, { 'clusters/a/settings.yaml': settings('1') }).lineOf(BLOCKS), /^clusters\/a\/settings\.yaml: .*'1'$/);
});

test('manifests that Flux does not deploy are listed as not checked, and objects stay if prune is off', () => {
  const base = {
    'apps/web.yaml': deployment(2),
    'apps/pdb.yaml': budget({ minAvailable: 1 }),
    'clusters/a/apps.yaml': flux({ prune: false }),
  };
  const archived = diffOf(base, { 'archive/pdb.yaml': budget({ maxUnavailable: 0 }) });
  assert.equal([archived.status, archived.json.unjudged[0]?.file], [0, 'archive/pdb.yaml']);
  assert.equal(diffOf(base, { 'apps/pdb.yaml': undefined, 'apps/web.yaml': deployment(1) }).rules, [BLOCKS]);
});

rendering('a local chart is rendered standalone, for a HelmRelease and for an Application', () => {
  assert.is(diffOf(chart, { 'chart/values.yaml': { other: 7, size: 1 } }).lineOf(BLOCKS), 'chart/values.yaml: size: 1');
  const release = (size: number) =>
    object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'web', { chart: { spec: { chart: './chart' } }, values: { size } });
  assert.is(diffOf({ ...chart, 'hr.yaml': release(2) }, { 'hr.yaml': release(1) }).lineOf(BLOCKS), 'hr.yaml: size: 1');
  const base = {
    ...chart,
    'app.yaml': argo({ path: 'chart', helm: { valueFiles: ['values-east.yaml'] } }),
    'chart/values-east.yaml': { size: 3 },
  };
  const result = diffOf(base, { 'chart/values-east.yaml': { size: 1 } });
  assert.equal([result.lineOf(BLOCKS), failingClusters(result)], ['chart/values-east.yaml: size: 1', ['east']]);
});

test('an ApplicationSet deploys each folder', () => {
  const template = { metadata: { name: '{{path.basename}}' }, spec: argo({ path: '{{path}}' }).spec };
  const set = object('argoproj.io/v1alpha1', 'ApplicationSet', 'all', {
    generators: [{ git: { directories: [{ path: 'apps/*' }] } }],
    template,
  });
  assert.equal(
    failingClusters(diffOf({ 'set.yaml': set, 'apps/web/web.yaml': deployment(2) }, { 'apps/web/pdb.yaml': budget({ minAvailable: 2 }) })),
    ['east'],
  );
});

test('without kustomize and helm, plain resource lists are still checked and the rest is reported', () => {
  const change = { 'apps/web/all.yaml': [deployment(1), budget({ minAvailable: 1 })] };
  assert.equal(diffOf(app, change, [], '').rules, [BLOCKS]);
  const result = diffOf({ ...app, 'kustomization.yaml': { resources: ['apps/web'], namePrefix: 'x-' } }, change, [], '');
  assert.equal([result.status, result.rules], [1, ['manifest/not-rendered']]);
  assert.match(result.remarks, 'Not judged: apps/web/all.yaml (kustomize or kubectl is not installed)');
});

rendering('a build that the change breaks is an error, and its findings do not count as fixed', () => {
  const base = { ...app, 'apps/web/all.yaml': budget({ maxUnavailable: 0 }) };
  const { status, json, findings } = diffOf(base, { 'apps/web/kustomization.yaml': { resources: ['all.yaml', 'absent.yaml'] } });
  assert.equal([status, json.summary.gone], [2, 0]);
  assert.match(findings[0]!.message, 'apps/web/absent.yaml does not exist');
});

rendering('the GitOps example fails as its README says', () => {
  const folder = join(root, 'examples/gitops');
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /^(?:apps|argocd|ci)\/.*\.yaml$/.test(name));
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  const overlay = 'apps/shop/prod/kustomization.yaml';
  assert.is(diffOf(files, { [overlay]: files[overlay]!.replace('count: 4', 'count: 2') }).lineOf(BLOCKS), `${overlay}: count: 2`);
});

rendering('an unquoted no in a values file is false', () => {
  const template = `{{ if .Values.strict }}${JSON.stringify(budget({ maxUnavailable: 0 }), null, 1)}{{ end }}`;
  const base = {
    ...chart,
    'chart/templates/pdb.yaml': template,
    'app.yaml': argo({ path: 'chart', helm: { valueFiles: ['/east.yaml'] } }),
  };
  assert.equal(diffOf({ ...base, 'east.yaml': 'strict: no' }, { 'east.yaml': 'strict: "no"' }).rules, [BLOCKS]);
});

rendering('reports a patch for a remote base that was not downloaded', () => {
  const kustomization = { resources: ['apps/web', 'absent://base'], patches: [{ path: 'p.yaml', target: { name: 'remote' } }] };
  assert.match(
    diffOf({ ...app, 'kustomization.yaml': kustomization, 'p.yaml': scale(2) }, { 'p.yaml': scale(1) }).remarks,
    'Not judged: p.yaml',
  );
});

test('an ApplicationSet deploys to registered clusters and to those in files', () => {
  const deployedTo = (generator: object, path: string, server: string) => {
    const template = { metadata: { name: 'web' }, spec: { source: { path }, destination: { server } } };
    const base = {
      'argocd/all.yaml': [
        object('argoproj.io/v1alpha1', 'ApplicationSet', 'all', { generators: [generator], template }),
        argo({ path: 'other' }),
      ],
      'other/web.yaml': deployment(2),
      'config/a.json': '{ "cluster": { "name": "west" } }',
      'apps/west/web.yaml': deployment(2),
    };
    return failingClusters(diffOf(base, { 'apps/west/pdb.yaml': budget({ minAvailable: 2 }) }));
  };
  assert.equal(deployedTo({ clusters: {} }, 'apps/west', '{{server}}'), ['default']);
  assert.equal(deployedTo({ clusters: {} }, 'apps/{{name}}', '{{server}}'), ['west']);
  assert.equal(deployedTo({ git: { files: [{ path: 'config/*.json' }] } }, 'apps/{{cluster.name}}', '{{cluster.name}}'), ['west']);
});

rendering('a chart that nothing installs is rendered with its defaults and for each environment', () => {
  const base = { ...chart, 'chart/values-prod.yaml': { size: 3 } };
  const prod = diffOf(base, { 'chart/values-prod.yaml': { size: 1 } });
  assert.equal([prod.lineOf(BLOCKS), failingClusters(prod)], ['chart/values-prod.yaml: size: 1', ['prod']]);
  assert.equal(failingClusters(diffOf(base, { 'chart/values.yaml': { size: 1 } })), ['default']);
});

rendering('a chart that checks .Capabilities.APIVersions does not fall back to a removed API version', () => {
  const version = '{{ if .Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget" }}policy/v1{{ else }}policy/v1beta1{{ end }}';
  const template = JSON.stringify(budget({ maxUnavailable: 1 })).replace('policy/v1', version);
  assert.equal(diffOf(chart, { 'chart/templates/pdb.yaml': template }).rules, []);
});

test('reads values files in a directory named after a well-known chart, and manifests in dot directories', () => {
  const values = (replicaCount: number) => ({ 'helm/coredns/values.yaml': { replicaCount, podDisruptionBudget: { minAvailable: 1 } } });
  assert.is(diffOf(values(2), values(1)).lineOf(BLOCKS), 'helm/coredns/values.yaml: replicaCount: 1');
  assert.equal(diffOf({ '.k8s/web.yaml': deployment(2) }, { '.k8s/pdb.yaml': budget({ minAvailable: 2 }) }).rules, [BLOCKS]);
});

test('a Flux Kustomization with path ./ deploys the root if its source is known to be this repository', () => {
  const from = (name: string, path: string) => ({ ...flux({ path, sourceRef: { name: 'repo' } }), metadata: { name } });
  const base = { 'sync/all.yaml': [from('root', './'), from('other', './other')], 'other/db.yaml': deployment(2, {}, 'db') };
  assert.equal(diffOf(base, { 'pdb.yaml': budget({ maxUnavailable: 0 }) }).rules, [BLOCKS]);
});

test.run();
