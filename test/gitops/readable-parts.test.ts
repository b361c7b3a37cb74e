import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { kustomization, service } from './merge/repository.js';
import { application, prepared } from './prepared.js';
import { deployment, diffOf, hasRenderers, object, snapshot } from './pull-request.js';

const test = suite('gitops: what can be read beside what cannot');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const STRICT = ['--fail-on', 'review-first'];
const withImage = (tag: number) => deployment(2, { containers: [{ name: 'web', image: `example.com/web:${tag}` }] });
const OVERLAY = {
  'apps/web/kustomization.yaml': { resources: ['web.yaml', 'service.yaml'] },
  'apps/web/web.yaml': withImage(1),
  'apps/web/service.yaml': service(8080),
};
const list = (fields: object = {}, path = 'apps/web') => ({
  ...OVERLAY,
  'argocd/kustomization.yaml': { resources: ['old.yaml', 'web.yaml'], ...fields },
  'argocd/web.yaml': application({ path }),
});
const patch = JSON.stringify([{ op: 'replace', path: '/spec/source/path', value: 'apps/web' }]);
const INVALID = 'apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: [\n';

const LISTS = {
  'a missing file': list(),
  'a file that does not parse': { ...list(), 'argocd/old.yaml': INVALID },
  'a repeated object': list({ resources: ['web.yaml', 'web.yaml'] }),
  'a missing file and a patch': list({ patches: [{ target: { name: 'web' }, patch }] }, 'apps/other'),
  'a missing file of Flux': {
    ...OVERLAY,
    'clusters/prod/kustomization.yaml': { resources: ['old', 'web.yaml'] },
    'clusters/prod/web.yaml': kustomization('apps/web'),
  },
};

for (const [name, base] of Object.entries(LISTS))
  rendering(`the deployers of a list with ${name} are followed`, () => {
    const added = { 'apps/web/web.yaml': [withImage(2), object('v1', 'ServiceAccount', 'web')] };
    const { actions, unjudged, fresh } = prepared(base, added);
    assert.equal([actions, unjudged, fresh], [['restart Deployment shop/web', 'create ServiceAccount shop/web'], '', []]);
    assert.is(diffOf(base, { 'apps/web/service.yaml': undefined }).status, 2);
  });

rendering('an edit of the broken list itself, or of what an unreadable Application may deploy, stays a doubt', () => {
  const edited = diffOf(
    list(),
    { 'argocd/web.yaml': application({ path: 'apps/web', kustomize: { images: ['example.com/web:2'] } }) },
    STRICT,
  );
  assert.is(edited.status, 1);
  assert.ok(edited.rules.includes('manifest/not-rendered'));
  const base = { ...LISTS['a file that does not parse'], 'apps/old/old.yaml': deployment(1, {}, 'old') };
  assert.match(prepared(base, { 'apps/old/old.yaml': deployment(2, {}, 'old') }).unjudged, /argocd may deploy it, and cannot be rendered/);
});

test('a damaged dump that nothing uses fails only the change that edits it', () => {
  const dump = (kind: string) =>
    `apiVersion: v1\nitems:\n- { apiVersion: v1, kind: ${kind}, metadata: { name: a } }\nkind: List\n`.repeat(2);
  const base = { 'apps/web.yaml': withImage(1), 'backup.yaml': dump('Service') };
  const bumped = { 'apps/web.yaml': withImage(2) };
  const { status, remarks } = diffOf({ ...base, 'premortem.yaml': 'failOn: review-first\n' }, bumped);
  assert.is(status, 0);
  assert.match(remarks, 'backup.yaml cannot be read, as before the change');
  assert.is(diffOf(base, { 'backup.yaml': dump('ConfigMap') }).status, 2);
  const needed = [{ 'backup.yaml': dump('Node') }, { 'cluster.json': snapshot() }, { 'premortem.yaml': 'inventory: backup.yaml\n' }];
  for (const more of needed) assert.is(diffOf({ ...base, ...more }, bumped).status, 2, Object.keys(more)[0]);
});

const TEMPLATE = 'charts/preview/templates/web.yaml';
const chartText = (tag: number, more = '') =>
  `${JSON.stringify(withImage(tag)).replace('"name":"web","namespace":"shop"', '"name":"web-{{ .Values.id }}"')}\n${more}`;

function previews(generator: object, parameter: string, path = 'charts/preview') {
  const source = { repoURL: 'https://example.com/a', path, helm: { parameters: [{ name: 'id', value: `{{${parameter}}}` }] } };
  const template = { metadata: { name: `web-{{${parameter}}}` }, spec: { source, destination: { namespace: 'previews' } } };
  return {
    'argocd/previews.yaml': object('argoproj.io/v1alpha1', 'ApplicationSet', 'previews', { generators: [generator], template }, 'argocd'),
    'charts/preview/Chart.yaml': { apiVersion: 'v2', name: 'preview', version: '1.0.0' },
    [TEMPLATE]: chartText(1),
  };
}

const PULL_REQUESTS = { pullRequest: { github: { owner: 'example', repo: 'web' } } };
const SETS = {
  'pull requests': previews(PULL_REQUESTS, 'number'),
  'a plugin': previews({ plugin: { configMapRef: { name: 'plugin' } } }, 'tenant'),
  'the labels of clusters': previews({ clusters: {} }, 'metadata.labels.region'),
  'a matrix': previews(
    { matrix: { generators: [{ list: { elements: [{ app: 'preview' }] } }, PULL_REQUESTS] } },
    'number',
    'charts/{{app}}',
  ),
};

for (const [name, base] of Object.entries(SETS))
  rendering(`a local chart behind ${name} is rendered with sample parameters`, () => {
    const bumped = diffOf(base, { [TEMPLATE]: chartText(2) }, STRICT);
    assert.is(bumped.status, 0);
    assert.match(bumped.remarks, /The Applications of ApplicationSet argocd\/previews are not known, .* with sample parameters/);
    assert.is(diffOf(base, { [TEMPLATE]: chartText(1, '{{ .Values.id }') }).status, 2);
  });

rendering('an edit that the sample does not show is not judged, and a failure under guessed values is no error', () => {
  const hidden = { [TEMPLATE]: chartText(1, '{{ if eq (toString .Values.id) "7" }}---\n{}{{ end }}') };
  assert.match(prepared(SETS['pull requests'], hidden).unjudged, /no effect with sample parameters/);
  const strict = { [TEMPLATE]: chartText(1, '{{ if eq .Values.id "sample" }}{{ fail "no such tenant" }}{{ end }}') };
  assert.equal([diffOf(SETS['a plugin'], strict).status, diffOf(SETS['a plugin'], strict, STRICT).status], [0, 1]);
});

test.run();
