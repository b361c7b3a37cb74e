/** A release is rendered with the inputs that its deployer has, and a missing input leaves a doubt. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requiresPrograms } from '../requires.js';
import { configMapOf, release, withChart } from './chart.js';
import { annotated, application, fluxKustomization, prepared } from './prepared.js';
import { deployment, diffOf, object, snapshot, texts } from './pull-request.js';

const test = suite('gitops: the inputs of a release');
const withTools = requiresPrograms(test, 'helm', 'kustomize');

const TEMPLATE = 'chart/templates/all.yaml';
const selecting = (app) => texts({ text: { ...deployment(2, {}, app), metadata: { name: 'web' } } }).text;
const fromSecret = (more = {}) => release({}, { valuesFrom: [{ kind: 'Secret', name: 'values', ...more }] });
const secret = (text) => ({ ...object('v1', 'Secret', 'values'), stringData: { 'values.yaml': text } });
const DEFINITION = object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'carts.example.com', {
  group: 'example.com',
  scope: 'Namespaced',
  names: { kind: 'Cart', plural: 'carts' },
  versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
});

withTools('a post-renderer can keep a selector, and can change one', () => {
  const patch = JSON.stringify(
    ['selector/matchLabels', 'template/metadata/labels'].map((at) => ({ op: 'add', path: `/spec/${at}/app`, value: 'a' })),
  );
  const patched = {
    'release.yaml': release({}, { postRenderers: [{ kustomize: { patches: [{ patch, target: { kind: 'Deployment' } }] } }] }),
  };
  assert.equal(prepared(withChart(selecting('a'), {}), { ...patched, [TEMPLATE]: selecting('b') }).fresh, []);
  assert.match(prepared(withChart(selecting('b'), {}), patched).fresh.join(), /^error .*spec.selector is immutable/);
});

withTools('the values of a readable Secret are applied and masked, under any key', () => {
  const template = configMapOf('settings', { plain: '.Values.colour', encoded: '.Values.colour | b32enc' });
  const generator = { resources: ['release.yaml'], namespace: 'shop', secretGenerator: [{ name: 'values', files: ['values.yaml'] }] };
  for (const holding of [
    (text) => ({ 'secret.yaml': secret(text) }),
    (text) => ({ 'kustomization.yaml': { ...generator, generatorOptions: { disableNameSuffixHash: true } }, 'values.yaml': text }),
  ]) {
    const { json } = diffOf(
      withChart(template, {}, { 'release.yaml': fromSecret(), ...holding('colour: maroon') }),
      holding('colour: violet'),
    );
    assert.match(JSON.stringify(json), 'data.plain');
    assert.not.match(JSON.stringify(json), /maroon|violet|OZUW63DF/);
  }
});

withTools('with an encrypted value, a rejection and a failure are doubts, unless only a credential is missing', () => {
  const base = withChart(selecting('a'), {}, { 'release.yaml': fromSecret(), 'secret.yaml': secret('ENC[AES256_GCM,data:x]') });
  const bump = { [TEMPLATE]: selecting('b') };
  assert.match(prepared(base, bump).fresh.join(), /^warning manifest\/rejected .* unless the values that could not be read/);
  assert.is(diffOf(base, bump, ['--fail-on-doubt']).status, 1);
  assert.equal(diffOf(base, { [TEMPLATE]: '{{ required "a host" .Values.host }}' }).status, 0);
  assert.match(prepared({ ...base, 'release.yaml': fromSecret({ targetPath: 'db.password' }) }, bump).fresh.join(), /^error/);
});

withTools('a chart sees the APIs of the repository and the snapshot, and one that neither rules out is assumed', () => {
  const asking = (otherwise) =>
    `{{ if .Capabilities.APIVersions.Has "example.com/v1/Cart" }}\n${configMapOf('seen', { a: '1' })}${otherwise}{{ end }}`;
  const run = (files, otherwise = '') => prepared(withChart(selecting('a'), {}, files), { 'chart/templates/new.yaml': asking(otherwise) });
  for (const files of [
    { 'definition.yaml': DEFINITION },
    { 'chart/crds/definition.yaml': DEFINITION },
    { 'cart.yaml': object('example.com/v1', 'Cart', 'one') },
    { 'cluster.json': snapshot({ ...DEFINITION, metadata: { name: 'carts.example.com' } }) },
  ])
    assert.equal(run(files).actions, ['create ConfigMap shop/seen'], Object.keys(files)[0]);
  assert.equal(run({}).actions, []);
  assert.match(run({}, '{{ else }}{{ fail "install carts" }}').unjudged, 'example.com/v1/Cart was assumed');
});

withTools('a definition that moves to crds is deleted by Helm, unless it is kept, and not by Argo CD', () => {
  const move = (definition, more = {}) =>
    prepared(withChart(selecting('a'), {}, { 'chart/templates/cart.yaml': definition, ...more }), {
      'chart/templates/cart.yaml': undefined,
      'chart/crds/cart.yaml': definition,
    }).fresh;
  assert.match(move(DEFINITION).join(), 'the upgrade deletes the definition and every Cart');
  assert.equal(move(annotated(DEFINITION, { 'helm.sh/resource-policy': 'keep' })), []);
  assert.equal(move(DEFINITION, { 'release.yaml': application({ path: 'chart' }) }), []);
});

withTools('a switch to Recreate may be refused by the server-side apply of Helm, unless the limits were declared', () => {
  const using = (strategy) => texts({ text: { ...deployment(1), spec: { ...deployment(1).spec, strategy } } }).text;
  const from = (strategy, more = {}) => prepared(withChart(using(strategy), {}, more), { [TEMPLATE]: using({ type: 'Recreate' }) }).fresh;
  assert.match(from(undefined).join(), /^warning .* stored default of rollingUpdate/);
  assert.equal(from({ rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }), []);
  assert.equal(from(undefined, { 'release.yaml': application({ path: 'chart' }) }), []);
});

withTools('an empty build, a misspelt local chart and a broken root are named', () => {
  const base = withChart(selecting('a'), {});
  assert.match(prepared(base, { [TEMPLATE]: `{{ if .Values.enabeld }}\n${selecting('a')}{{ end }}` }).fresh.join(), 'renders nothing');
  const chart = { spec: { chart: './chrat', sourceRef: { kind: 'GitRepository', name: 'flux-system' } } };
  assert.match(diffOf(base, { 'release.yaml': release({}, { chart }) }).findings[0].message, 'chrat is not a chart of this repository');
  const broken = {
    'clusters/prod/root.yaml': fluxKustomization('root'),
    'apps/root/kustomization.yaml': { resources: ['web.yaml'], patches: [{ path: 'gone.yaml' }] },
    'apps/root/web.yaml': fluxKustomization('web'),
    'apps/web/web.yaml': deployment(2),
  };
  assert.match(
    prepared(broken, { 'apps/web/web.yaml': deployment(3) }).unjudged,
    /root may deploy it, and cannot be rendered: .*gone.yaml/,
  );
});

test.run();
