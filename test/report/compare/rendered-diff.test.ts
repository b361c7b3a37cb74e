import { join } from 'node:path';
import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { repository as commitAll } from '../../cli/git.js';
import { folderWith, premortem } from '../../cli/premortem.js';
import { prepared } from '../../gitops/prepared.js';
import { type Files, object, texts } from '../../gitops/pull-request.js';
import { CONTAINER, configMap, release, repository, web } from '../../gitops/merge/repository.js';
import { long } from '../../long.js';

const test = suite('compare: the rendered diff');

function printed(base: Files, changes: Files, ...args: string[]) {
  const { folder, remove } = folderWith({ ...texts(base, 'base/'), ...texts({ ...base, ...changes }, 'head/') });
  try {
    return premortem(['diff', join(folder, 'base'), join(folder, 'head'), ...args]).stdout;
  } finally {
    remove();
  }
}

const comment = (base: Files, changes: Files) => printed(base, changes, '-f', 'markdown');
const diffOf = (before: object | undefined, after: object | undefined) =>
  prepared({ 'a.yaml': before, 'b.yaml': configMap('other') }, { 'a.yaml': after }).effects.flatMap(({ diff = [] }) => diff);
const withMode = (value: string) => ({ 'web.yaml': web({ [`${CONTAINER}.env`]: [{ name: 'MODE', value }] }) });

test('is collapsed in Markdown with a count of what was not judged, and printed in the terminal on request', () => {
  const lines = '  spec.template.spec.containers[web].env[MODE].value:\n-   slow\n+   fast\n';
  const markdown = comment(withMode('slow'), withMode('fast'));
  assert.match(markdown, /<summary>Not judged: 1 change<\/summary>.*<summary>Rendered diff: 1 object<\/summary>/s);
  assert.match(markdown, `\`\`\`diff\n${lines}\`\`\``);
  assert.not.match(markdown.split('<details>')[0]!, 'Not judged');
  assert.not.match(printed(withMode('slow'), withMode('fast')), lines);
  assert.match(printed(withMode('slow'), withMode('fast'), '--show-diff'), `@@ Deployment shop/web, changed @@\n${lines}`);
});

test('hides chart labels and checksums, but not the restart that they cause', () => {
  const versioned = (version: string, fields: object = {}) => web({ 'metadata.labels': { 'helm.sh/chart': `web-${version}` }, ...fields });
  assert.equal(diffOf(versioned('1'), versioned('2', { 'spec.replicas': 4 }))[0]?.fields, [{ path: 'spec.replicas', before: 3, after: 4 }]);
  const summed = (sum: string) => ({ 'web.yaml': web({ 'spec.template.metadata.annotations': { 'checksum/config': sum } }) });
  const [{ objects, diff }] = prepared(summed('a'), summed('b')).effects;
  assert.equal([objects[0]?.action, objects[0]?.details.at(-1), diff], ['restart', 'checksums', undefined]);
});

test('compares a generated ConfigMap with the one that it replaces', () => {
  const [old, now] = ['settings-768b8t2tg2', 'settings-c9d475gcgh'];
  const fields = [
    { path: 'metadata.name', before: old, after: now },
    { path: 'data.MODE', before: 'a', after: 'b' },
  ];
  assert.equal(diffOf(configMap(old), configMap(now, { MODE: 'b' })), [{ object: `ConfigMap shop/${now}`, change: 'changed', fields }]);
  assert.equal(
    diffOf(configMap('web-production'), configMap('web-monitoring')).map(({ change }) => change),
    ['added', 'removed'],
  );
});

const secret = (fields: object) => ({ ...object('v1', 'Secret', 'db'), ...fields });
const HOLDERS: Record<string, (value: string) => object> = {
  'data of a Secret': (value) => secret({ data: { anything: btoa(value) } }),
  'stringData of a Secret': (value) => secret({ stringData: { anything: value } }),
  variable: (value) => web({ [`${CONTAINER}.env`]: [{ name: 'DB_PASSWORD', value }] }),
  'URL in a variable': (value) => web({ [`${CONTAINER}.env`]: [{ name: 'DATABASE', value: `postgres://app:${value}@db/shop` }] }),
  argument: (value) => web({ [`${CONTAINER}.args`]: ['--token', value] }),
  'header of a probe': (value) =>
    web({ [`${CONTAINER}.readinessProbe.httpGet`]: { port: 'http', httpHeaders: [{ name: 'Authorization', value: `Bearer ${value}` }] } }),
  'chart value': (value) => release('db', { values: { auth: { postgresPassword: value } } }),
  'Secret among chart values': (value) => release('db', { values: { extraObjects: [secret({ data: { anything: btoa(value) } })] } }),
  'embedded YAML': (value) => configMap('app', { 'app.yaml': `smtp:\n  host: mail\n  password: ${value}\n` }),
  'embedded JSON': (value) => configMap('app', { 'app.json': JSON.stringify({ oauth: { client_secret: value } }) }),
  'embedded properties': (value) => configMap('app', { 'app.properties': `db.user=app\ndb.password=${value}\n` }),
  'embedded script': (value) => configMap('app', { 'run.sh': `#!/bin/sh\nexport API_TOKEN=${value}\nexec app\n` }),
  'copy of a Secret': (value) => [secret({ stringData: { anything: value } }), configMap('app', { greeting: `hello ${value}` })],
  'last applied configuration': (value) =>
    web({ 'metadata.annotations': { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ note: value }) } }),
};

for (const [place, holder] of Object.entries(HOLDERS))
  test(`masks a credential that is added, changed or removed: ${place}`, () => {
    const [old, now] = ['Tq7vZr2LmX9w', 'Hb4nKd8PsY3c'];
    for (const diff of [diffOf(undefined, holder(now)), diffOf(holder(old), holder(now)), diffOf(holder(old), undefined)]) {
      assert.match(JSON.stringify(diff), '********');
      for (const value of [old, now, btoa(old), btoa(now)]) assert.not.match(JSON.stringify(diff), value);
    }
  });

test('shows the names of Secrets and of their keys', () => {
  const reading = (name: string) =>
    web({ [`${CONTAINER}.env`]: [{ name: 'DB_PASSWORD', valueFrom: { secretKeyRef: { name, key: name } } }] });
  assert.equal(
    diffOf(reading('old'), reading('new'))[0]?.fields.map(({ after }) => after),
    ['new', 'new'],
  );
});

test('keeps the text of a manifest inside its code block', () => {
  const hostile = '```\n</details>\n<img src=x>\n# heading\n````\n\u001b[2J';
  const markdown = comment({ 'a.yaml': configMap('app') }, { 'a.yaml': configMap('app', { MODE: hostile }) });
  const html = micromark(markdown, { allowDangerousHtml: true, extensions: [gfm()], htmlExtensions: [gfmHtml()] });
  assert.match(html, '&lt;img src=x&gt;');
  assert.equal([html.match(/<\/details>|<img|<h1/g), html.includes('\u001b')], [['</details>', '</details>'], false]);
});

long(test)('stays within the size of a comment, and says what was left out', () => {
  const maps = (word: string) => ({
    'maps.yaml': Array.from({ length: 200 }, (_, index) =>
      configMap(`map-${index}`, { text: `${word} ${index} of a long text\n`.repeat(20) }),
    ),
  });
  const markdown = comment(maps('old'), maps('new'));
  assert.ok(markdown.length > 10_000 && markdown.length <= 15_000, `${markdown.length} characters`);
  assert.match(markdown, /\d+ left out[^]*<\/details>/);
  const { length } = printed(maps('old'), maps('new'), '-f', 'markdown', '--show-diff');
  assert.ok(length > 50_000 && length <= 60_000, `${length} characters`);
});

test('a change that reaches no cluster has no comment, unless a changed file was not understood', () => {
  const base = repository({ web: web() });
  assert.is(comment(base, { 'README.md': 'Our clusters\n' }), '');
  assert.is(comment(base, { 'apps/web.yaml': `# The shop\n${texts({ web: web() }).web}` }), '');
  assert.match(comment(base, { 'apps/web.jsonnet': '{ replicas: 0 }\n' }), 'Not judged');
});

test('a manifest that nothing deploys is named in a comment', () => {
  for (const base of [repository({}), repository({ db: release('db') })])
    assert.match(comment(base, { 'spare/web.yaml': web() }), 'not part of any deployment that was rendered');
});

long(test)('a folder that git ignores is no change', () => {
  const { folder, remove } = folderWith(texts({ ...repository({ web: web() }), '.gitignore': 'bin/\n', 'bin/tool': '' }));
  commitAll(folder);
  const { status, stdout } = premortem(['diff', 'HEAD', '-f', 'markdown'], { cwd: folder });
  remove();
  assert.equal([status, stdout], [0, '']);
});

test.run();
