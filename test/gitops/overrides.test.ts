import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { CHART, configMapOf, release, withChart } from './chart.js';
import { application, fluxKustomization, prepared } from './prepared.js';
import { deployment, diffOf, type Files, hasRenderers, object } from './pull-request.js';

const test = suite('gitops: overrides without an effect');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const messages = (base: Files, changes: Files, rule = 'override-ineffective') =>
  prepared(base, changes).fresh.flatMap((finding) => (finding.includes(`manifest/${rule} `) ? [finding.replace(/^[^:]*: /, '')] : []));
const claims = (base: Files, changes: Files) => messages(base, changes).map((message) => message.replace(/ in .*/, ''));
const scale = (name: string, value: number) => ({
  target: { kind: 'Deployment', name },
  patch: JSON.stringify([{ op: 'replace', path: '/spec/replicas', value }]),
});
const pin = (name: string, newTag = '2') => ({ name: `example.com/${name}`, newTag });

rendering('a patch or an image pin is reported if it stops matching, or is new and matches nothing or is overwritten', () => {
  const kept = [scale('web', 8), scale('long-gone', 2), scale('db', 1)];
  const overlay = {
    resources: ['../../base'],
    patches: kept,
    images: [pin('web'), pin('long-gone'), pin('db', '3')],
    replicas: [{ name: 'queue', count: 3 }],
  };
  const others = [deployment(1, {}, 'db'), deployment(1, {}, 'queue'), deployment(1, {}, 'cache')];
  const base = {
    'base/kustomization.yaml': { resources: ['all.yaml'], images: [pin('db'), pin('cache')], patches: [scale('cache', 2)] },
    'base/all.yaml': [deployment(1), ...others],
    'overlays/prod/kustomization.yaml': overlay,
  };
  const deletion = {
    target: { name: 'cache' },
    patch: JSON.stringify({ $patch: 'delete', kind: 'Deployment', metadata: { name: 'cache' } }),
  };
  const changes = {
    'base/all.yaml': [deployment(1, {}, 'site'), ...others],
    'overlays/prod/kustomization.yaml': { ...overlay, patches: [...kept, scale('queue', 5), scale('typo', 2), deletion] },
  };
  assert.equal(messages(base, changes), [
    'the image pin for example.com/web no longer has an effect in overlays/prod: no container has an image of that name',
    'the new patch for Deployment queue has no effect in overlays/prod: a later patch, image pin or replica count overwrites it',
    'the new patch for Deployment typo has no effect in overlays/prod: its target matches no object',
    'the patch for Deployment web no longer has an effect in overlays/prod: its target matches no object',
  ]);
});

rendering('the overrides of Flux and Argo CD are reported at their line, and a shared one needs only one match', () => {
  const base = {
    'clusters/prod/apps.yaml': [
      fluxKustomization('web', { patches: [scale('web', 2)] }),
      fluxKustomization('db', { components: ['../../shared'] }),
    ],
    'clusters/prod/argo.yaml': application({ path: 'apps/queue', kustomize: { images: ['example.com/queue:2'] } }),
    'apps/web/all.yaml': deployment(1),
    'apps/db/all.yaml': deployment(1, {}, 'db'),
    'apps/queue/kustomization.yaml': { resources: ['all.yaml'], components: ['../../shared'] },
    'apps/queue/all.yaml': deployment(1, {}, 'queue'),
    'shared/kustomization.yaml': { kind: 'Component', commonAnnotations: { a: 'b' } },
  };
  const { findings } = diffOf(base, {
    'apps/web/all.yaml': deployment(1, {}, 'site'),
    'apps/queue/all.yaml': deployment(1, { containers: [{ name: 'queue', image: 'mirror.example/queue:1' }] }, 'queue'),
    'shared/kustomization.yaml': { kind: 'Component', patches: [scale('db', 2)] },
  });
  assert.equal(findings.map(({ rule, location }) => `${rule} ${location.file}:${location.line}`).sort(), [
    'manifest/override-ineffective clusters/prod/apps.yaml:10',
    'manifest/override-ineffective clusters/prod/argo.yaml:11',
  ]);
});

rendering('a value is reported if the chart does not read it, and not if it repeats a default or waits for a switch', () => {
  const template = `${configMapOf('a', { a: 'list .Values.host (.Values.port | default 80) .Values.debug (eq .Values.mode "fast") (not .Values.token)' })}
{{ if .Values.ingress.enabled }}
${configMapOf('b', { a: '.Values.ingress.hosts' })}{{ end }}
{{ if .Capabilities.APIVersions.Has "monitoring.coreos.com/v1" }}
${configMapOf('c', { a: '.Values.monitor' })}{{ end }}`;
  const defaults = { mode: 'fast', unused: 1, ingress: { enabled: false } };
  const values = { host: 'a.example', stale: 'x', ingress: { enabled: true, hosts: ['a'] } };
  const base = withChart(template, values, { 'chart/values.yaml': defaults });
  const added = { port: 80, debug: false, mode: 'slow', token: 'x', unused: 1, monitor: true, tls: { enabld: true, port: 1 } };
  assert.equal(claims(base, { 'release.yaml': release({ ...values, ...added, ingress: { enabled: false, hosts: ['a'] } }) }), [
    'the new values tls.enabld and tls.port have no effect',
  ]);
});

rendering('the values of a dependency are reported in the chart that wraps it, when the dependency stops reading them', () => {
  const inner = (pipeline: string) => ({ 'chart/charts/db/templates/all.yaml': configMapOf('db', { a: pipeline }) });
  const base = {
    'chart/Chart.yaml': {
      ...CHART,
      dependencies: [
        { name: 'db', version: '1.0.0' },
        { name: 'cache', version: '1.0.0', repository: 'https://charts.example' },
      ],
    },
    'chart/values.yaml': { db: { size: 3, tls: true, name: 'orders' }, cache: { size: 1 } },
    'chart/charts/db/Chart.yaml': { ...CHART, name: 'db' },
    ...inner('list .Values.size .Values.tls .Values.name'),
  };
  const values = { db: base['chart/values.yaml'].db, cache: { size: 1, more: 2 } };
  const { findings, lineOf } = diffOf(base, { ...inner('.Values.name'), 'chart/values.yaml': values });
  assert.equal(
    findings.map(({ message }) => message.replace(/ in .*/, '')),
    ['the values db.size and db.tls no longer have an effect'],
  );
  assert.is(lineOf('manifest/override-ineffective'), 'chart/values.yaml: size: 3');
});

test('a Flux variable is reported if nothing uses it, and a reference if nothing defines it', () => {
  const settings = (data: object) => ({ ...object('v1', 'ConfigMap', 'settings', undefined, 'flux-system'), data });
  const uses = (text: string) => ({ ...object('v1', 'ConfigMap', 'web'), data: { text } });
  const substituteFrom = [{ kind: 'ConfigMap', name: 'settings' }];
  const cluster = (substitute: object, data: object, from: object[] = substituteFrom) => ({
    'clusters/prod/apps.yaml': [fluxKustomization('web', { postBuild: { substitute, substituteFrom: from } }), settings(data)],
  });
  const base = {
    ...cluster({ SIZE: '1', OLD: '1' }, { DOMAIN: 'a', ZONE: 'a' }),
    'apps/web/all.yaml': uses('${SIZE} ${DOMAIN} ${ZONE}'),
    'other.yaml': uses('${ZONE}'),
  };
  const changes = {
    ...cluster({ SIZE: '1', OLD: '1' }, { DOMIAN: 'a', ZONE: 'a' }),
    'apps/web/all.yaml': uses('${SZE:=2} ${DOMAIN} $${HOME}'),
  };
  assert.equal(claims(base, changes), [
    'the new variable DOMIAN has no effect',
    'the reference to the variable DOMAIN no longer has an effect',
    'the variable SIZE no longer has an effect',
  ]);
  const withSecret = cluster({ SIZE: '1' }, { ZONE: 'a' }, [...substituteFrom, { kind: 'Secret', name: 'more' }]);
  assert.equal(claims(base, withSecret), []);
});

test('embedded JSON or YAML is reported only if it parsed before, and its text is not quoted', () => {
  const pairs = {
    'a.json': ['{"a": 1}', '{"a": 1,}'],
    'b.yaml': ['a: 1\n', 'a: 1\n b: 2\n'],
    rules: ['groups:\n  - a\n', 'groups:\n  - a\n b: [\n'],
    'broken.json': ['{a: 1}', '{a: 2}'],
    'template.json': ['{"a": 1}', '{"a": ${A}, "b": {{ .B }}}'],
    'template.yaml': ['a: 1\n', '{{ if .A }}\na: {{ .A }}\n{{ end }}\n'],
    'emptied.yaml': ['a: 1\n', '# nothing\n'],
    converted: ['{"a": 1}', 'a: 1\n'],
    'notes.txt': ['a:\n  - b\n', 'a:\n  - b\n c: ['],
    motd: ['Note: hello\n', 'Note: hello: world\n'],
  };
  const side = (index: number) => ({
    'all.yaml': [
      { ...object('v1', 'ConfigMap', 'web'), data: Object.fromEntries(Object.entries(pairs).map(([key, texts]) => [key, texts[index]])) },
      { ...object('v1', 'Secret', 'web'), data: { 'c.json': btoa(['["hunter2"]', '["hunter2"'][index]!) } },
      deployment(1, { containers: [{ name: 'web', image: 'web', env: [{ name: 'FLAGS', value: ['[1]', '[1 2]'][index] }] }] }),
    ],
  });
  assert.equal(messages(side(0), side(1), 'embedded-syntax'), [
    'data.rules of ConfigMap shop/web is no longer valid YAML',
    'data[a.json] of ConfigMap shop/web is no longer valid JSON',
    'data[b.yaml] of ConfigMap shop/web is no longer valid YAML',
    'data[c.json] of Secret shop/web is no longer valid JSON',
    'spec.template.spec.containers[web].env[FLAGS].value of Deployment shop/web is no longer valid JSON',
  ]);
});

rendering('a patch is reported if its object moves to a kustomization that it does not reach', () => {
  const patches = [{ target: { name: 'web' }, patch: '[{ "op": "replace", "path": "/spec/replicas", "value": 5 }]' }];
  const base = {
    'base/kustomization.yaml': { resources: ['all.yaml'], patches },
    'base/all.yaml': [deployment(1, {}, 'api'), deployment(1)],
    'prod/kustomization.yaml': { resources: ['../base', 'own.yaml'] },
    'prod/own.yaml': deployment(1, {}, 'worker'),
  };
  const moved = { 'base/all.yaml': deployment(1, {}, 'api'), 'prod/own.yaml': [deployment(1), deployment(1, {}, 'worker')] };
  assert.match(prepared(base, moved).fresh.join(), 'the patch for objects web no longer has an effect');
});

test.run();
