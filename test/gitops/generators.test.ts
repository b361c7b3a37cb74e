/** The patterns, parameters and templates of ApplicationSets. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { matchesDirectory, matchesPathspec } from '../../src/gitops/render/generators/patterns.js';
import { git, repository } from '../cli/git.js';
import { folderWith } from '../cli/premortem.js';
import { propertyTests, randomIntegers } from '../property.js';
import { requires } from '../requires.js';
import { application, prepared } from './prepared.js';
import { deployment, hasRenderers, object } from './pull-request.js';

const test = suite('gitops: the templates of ApplicationSets');
const rendering = requires(test, 'kustomize and helm', hasRenderers);
const property = propertyTests(test);

const GO = { goTemplate: true };
const STRICT = { ...GO, goTemplateOptions: ['missingkey=error'] };
const list = (...elements) => ({ list: { elements } });
const files = (path, more = {}) => ({ git: { files: [{ path }], ...more } });

function added(generator, name, options = {}, others = {}) {
  const template = { metadata: { name }, spec: application({ path: 'web' }, { project: 'shop' }).spec };
  const set = object('argoproj.io/v1alpha1', 'ApplicationSet', 'all', { generators: [generator], template, ...options }, 'argocd');
  return prepared({ 'web/web.yaml': deployment(2), ...others }, { 'set.yaml': set });
}

/** The names of the Applications, or why there are none. */
function generated(...args) {
  const { changed, unjudged } = added(...args);
  return changed.flatMap((key) => /^Application\..*\/(.*)/.exec(key)?.[1] ?? []).join(' ') || unjudged;
}

test('a selector and a flat parameter reach the items of a list', () => {
  const selector = { matchLabels: { 'tiers.0': 'gold' } };
  assert.is(generated({ ...list({ id: 'a', tiers: ['gold'] }, { id: 'b', tiers: ['tin'] }), selector }, '{{.id}}', GO), 'a');
  assert.is(generated(files('teams/a.json'), '{{zones.1}}', {}, { 'teams/a.json': '{"zones":["x","y"]}' }), 'y');
});

test('hidden folders generate nothing, and an item with two generators is not taken for one of them', () => {
  const folders = { git: { directories: [{ path: 'teams/*' }] } };
  const teams = { 'teams/a/x.yaml': 'a: 1', 'teams/.old/x.yaml': 'a: 1' };
  assert.is(generated(folders, '{{path.basenameNormalized}}', {}, teams), 'a');
  assert.match(generated({ ...folders, ...list({ path: 'b' }) }, '{{path}}', {}, teams), 'several generators in one item');
});

property('a file pattern finds what git ls-files finds', ({ forSeeds }) => {
  const paths = ['a.y', 'a/a.y', 'a/b/a.y', 'a/b/c.j', 'ab/c.y', 'b/a/b.y', 'c'];
  const { folder, remove } = folderWith(Object.fromEntries(paths.map((path) => [path, ''])));
  repository(folder);
  forSeeds({ seed: 1, cases: 200, inCi: 40 }, (seed, checked) => {
    const below = randomIntegers(seed);
    const names = ['a', 'b', '*', '**', '?', '*.y', 'a*', '[a-b]', '[!a]*', '[^b]?*', 'a.y'];
    const pattern = Array.from({ length: 1 + below(3) }, () => names[below(names.length)]).join('/');
    assert.is(paths.filter((path) => matchesPathspec(path, pattern)).join('\n'), git(folder, 'ls-files', '--', pattern).trim(), pattern);
    checked();
  });
  remove();
});

test('a directory pattern stays within one name, and has classes', () => {
  const found = (pattern) => ['apps/db', 'apps/web', 'apps/data/db'].filter((path) => matchesDirectory(path, pattern)).join();
  assert.equal(['apps/**', 'apps/[a-d]*', 'apps/[^a-d]*', 'apps/[!d]b', '*/*/d?'].map(found), [
    'apps/db,apps/web',
    'apps/db',
    'apps/web',
    'apps/db',
    'apps/data/db',
  ]);
});

test('a star in a file pattern crosses folders, unless the repository enables the new globbing', () => {
  const configs = { 'config/a.yaml': { app: 'a' }, 'config/deep/b.yaml': { app: 'b' } };
  const settings = (value) => ({ 'argo.yaml': { params: { 'applicationsetcontroller.enable.new.git.file.globbing': value } } });
  assert.equal(
    ['false', 'true'].map((value) => generated(files('config/*.yaml'), '{{app}}', {}, { ...configs, ...settings(value) })),
    ['a b', 'a'],
  );
});

test('a file gives its path and the sets of its first document, in both dialects', () => {
  const configs = { 'sites/_East_1/A.yaml': '- values: { id: 1 }\n- values: { id: 2 }\n---\nvalues: { id: 3 }\n' };
  const generator = files('sites/*', { pathParamPrefix: 'p' });
  assert.is(
    generated(generator, '{{p.path[0]}}-{{p.path.basenameNormalized}}-{{values.id}}', {}, configs),
    'sites-east-1-1 sites-east-1-2',
  );
  assert.is(
    generated(generator, '{{index .p.path.segments 0}}-{{.p.path.filenameNormalized}}-{{.values.id}}', GO, configs),
    'sites-a.yaml-1 sites-a.yaml-2',
  );
  assert.is(generated(files('sites/*'), '{{path.basename}}', {}, { 'sites/west/app.yaml': '# empty\n' }), 'west');
});

test('a set that is not expanded is named with the reason', () => {
  assert.match(generated(list({ app: 'a' }), '{{.app}}'), 'no value for {{.app}}, which needs goTemplate');
  assert.match(generated(list({ app: 'a', size: 1 }), '{{app}}'), 'size in a list element must be a string');
  assert.match(added({ pullRequest: {} }, '{{branch}}').unjudged, 'uses the generator pullRequest');
  assert.match(generated({ clusters: {} }, '{{ if eq .name "prod" }}a{{ else }}b{{ end }}', GO), 'names or labels of registered clusters');
});

rendering('helm evaluates the functions of a Go template', () => {
  const elements = list({ app: 'My_App', tier: 'gold' }, { app: 'db' });
  assert.is(generated(elements, '{{ .app | normalize }}-{{ default "normalize" .tier }}', GO), 'db-normalize my-app-gold');
  assert.is(generated(elements, '{{ normalize .app }}{{ if hasKey . "tier" }}-{{ .tier }}{{ end }}', STRICT), 'db my-app-gold');
  assert.match(generated(elements, '{{ default "x" .tier }}', STRICT), 'a parameter that has no value');
  assert.match(generated(elements, 'a{{ .tier }}', GO), 'a parameter that has no value');
  assert.match(generated(elements, '{{app}}', GO), 'Go template is not valid: function "app" not defined');
  assert.match(generated(elements, '{{ randAlpha 5 }}', GO), 'the function randAlpha');
});

rendering('a matrix passes a list to elementsYaml, and a templatePatch changes all but the project', () => {
  const generators = [list({ apps: [{ app: 'a', manual: true }, { app: 'b' }] }), { list: { elementsYaml: '{{ .apps | toJson }}' } }];
  const templatePatch = '{{ if .manual }}spec: { project: other, syncPolicy: { automated: { prune: false } } }{{ end }}';
  const { head } = added({ matrix: { generators } }, '{{ .app }}', { ...GO, templatePatch });
  const specs = ['a', 'b'].map((name) => head(`Application.argoproj.io argocd/${name}`).value.spec);
  assert.equal(
    specs.map(({ project, syncPolicy }) => `${project} ${syncPolicy.automated.prune}`),
    ['shop false', 'shop true'],
  );
});

test.run();
