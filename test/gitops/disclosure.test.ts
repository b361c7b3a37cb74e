/** Random markers take random routes through charts. Real git and helm carry them, and the test looks for them in every published format. */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { git, put, repository } from '../cli/git.js';
import { folderWith, premortem } from '../cli/premortem.js';
import { propertyTests, randomIntegers } from '../property.js';
import { requires } from '../requires.js';
import { CHART, configMapOf, release, withChart } from './chart.js';
import { application, fluxKustomization, prepared } from './prepared.js';
import { BLOCKS, budget, deployment, type Files, hasRenderers, object, texts } from './pull-request.js';
import { long } from '../long.js';

const test = suite('gitops: what a report discloses');
const rendering = requires(test, 'kustomize and helm', hasRenderers);
const property = propertyTests(test, { needs: 'kustomize and helm', available: hasRenderers });

const ENCODINGS: [pipeline: string, encode: (text: string) => string][] = [
  ['print', (text) => text],
  ['b64enc', btoa],
  ['printf "me:%s" | b64enc | b64enc', (text) => btoa(btoa(`me:${text}`))],
  ['upper', (text) => text.toUpperCase()],
  ['sha256sum', (text) => hash('sha256', text)],
  ['printf "%x"', (text) => Buffer.from(text).toString('hex')],
  ['splitList "" | reverse | join ""', (text) => text.split('').reverse().join('')],
  ['splitList "" | join "-"', (text) => text.split('').join('-')],
  ['substr 2 12', (text) => text.slice(2, 12)],
];

const container = (fields: object) => deployment(2, { containers: [{ name: 'a', image: 'a:1', ...fields }] }, 'sink');
const configMap = (data: object, name = 'sink') => ({ ...object('v1', 'ConfigMap', name), data });
/** Where a template puts the value. The last ones make it a name, an invalid value and a part of an error. */
const SINKS = [
  container({ env: [{ name: 'MODE', value: 'VALUE' }] }),
  container({ args: ['--mode', 'VALUE'] }),
  container({ image: 'a:VALUE' }),
  configMap({ 'app.conf': 'one\nmode VALUE\nthree\n' }),
  configMap({ VALUE: 'a' }),
  configMap({}, 'VALUE'),
  container({ imagePullPolicy: 'VALUE' }),
  undefined,
];

const flux = (spec: object) => ({ 'clusters/prod/apps.yaml': fluxKustomization('web', spec) });
const argo = (helm: object) => ({ 'app.yaml': application({ path: 'chart', helm }) });
/** How a value gets from `file` to the expression `read` of a template. */
const ROUTES: ((key: string, value: string) => { files: Files; file: string; content: Files[string]; read?: string })[] = [
  (key, value) => ({ files: argo({ valueFiles: ['/env/a.yaml'] }), file: 'env/a.yaml', content: { [key]: value } }),
  (key, value) => ({ files: argo({ fileParameters: [{ name: key, path: '/env/a.txt' }] }), file: 'env/a.txt', content: value }),
  (key, value) => ({
    files: {
      ...flux({}),
      'apps/web/kustomization.yaml': {
        resources: ['release.yaml'],
        configMapGenerator: [{ name: 'own', namespace: 'shop', envs: ['a.env'], options: { disableNameSuffixHash: true } }],
      },
      'apps/web/release.yaml': release({}, { valuesFrom: [{ kind: 'ConfigMap', name: 'own', valuesKey: key, targetPath: key }] }),
    },
    file: 'apps/web/a.env',
    content: `${key}=${value}\n`,
  }),
  (key, value) => ({
    files: {
      ...flux({ postBuild: { substituteFrom: [{ kind: 'ConfigMap', name: 'own' }] } }),
      'clusters/prod/kustomization.yaml': { resources: ['apps.yaml', 'own.yaml'] },
      'apps/web/release.yaml': release({ passed: `\${${key}}` }),
    },
    file: 'clusters/prod/own.yaml',
    content: { ...object('v1', 'ConfigMap', 'own', undefined, 'flux-system'), data: { [key]: value } },
    read: '.Values.passed',
  }),
];

const ORIGINS = ['ignored', 'untracked', 'edited in place', 'filtered', 'credential', 'committed'] as const;

/** All that `diff` and `lint` write for others to read. */
function published(folder: string, ...more: string[]) {
  const out = folderWith({ summary: '' });
  const run = (args: string[], formats: string[]) => {
    const outputs = formats.flatMap((format) => ['-f', format, '-o', join(out.folder, format)]);
    const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: join(out.folder, 'summary') };
    const { stdout, stderr } = premortem([...args, ...outputs, '-f', 'github', ...more], { cwd: folder, env });
    return stdout + stderr + [...formats, 'summary'].map((name) => readFileSync(join(out.folder, name), 'utf8')).join('\n');
  };
  try {
    return (
      run(['diff', 'HEAD^'], ['markdown', 'json', 'sarif']) +
      run(['diff', 'HEAD', 'HEAD^'], ['markdown', 'json']) +
      run(['lint', '--gitops'], ['markdown', 'json', 'sarif', 'junit', 'gitlab', 'html'])
    );
  } finally {
    out.remove();
  }
}

property('a private marker is in no published output, and a committed one is shown', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 24, inCi: 6 }, (seed, checked) => {
    const below = randomIntegers(seed);
    const word = () => Array.from({ length: 14 }, () => 'bcdfghjklmnpqrstvwxz'[below(20)]).join('');
    const [origin, route] = [ORIGINS[seed % ORIGINS.length], ROUTES[Math.floor(seed / ORIGINS.length) % ROUTES.length]];
    const [marker, shown, key] = [word(), word(), origin === 'credential' ? 'password' : 'mode'];
    // What looks generated is masked by its form, even if it is committed.
    const [[pipeline, encode], sink] = [ENCODINGS[origin === 'committed' ? 0 : below(ENCODINGS.length)], SINKS[below(SINKS.length)]];
    const { files, file, content, read = `.Values.${key}` } = route(key, marker);
    const template = sink ? JSON.stringify(sink).replace('VALUE', `{{ ${read} | ${pipeline} }}`) : `{{ ${read} | ${pipeline} | fail }}`;
    const { folder, remove } = folderWith(texts({ 'chart/Chart.yaml': CHART, '.gitignore': origin === 'ignored' ? `/${file}\n` : '' }));
    try {
      repository(folder);
      if (origin === 'filtered') {
        for (const step of ['clean', 'smudge']) git(folder, 'config', `filter.crypt.${step}`, 'tr a-z n-za-m');
        put(folder, { '.gitattributes': `/${file} filter=crypt\n` });
      }
      const stored = origin === 'untracked' ? undefined : origin === 'edited in place' ? route(key, 'ENC').content : content;
      put(
        folder,
        texts({
          ...files,
          [file]: stored,
          'chart/templates/sink.yaml': template,
          'chart/templates/open.yaml': configMap({ shown }, 'open'),
        }),
      );
      git(folder, 'add', '-A');
      git(folder, 'commit', '-qm', 'change');
      put(folder, texts({ [file]: content }));
      const text = published(folder);
      const about = `${origin}, ${file}, ${template}`;
      const parts = [marker, encode(marker)].flatMap((spelling) => [spelling.slice(0, 12), spelling.slice(-12)]);
      const leak = text.split('\n').find((line) => parts.some((part) => line.includes(part)));
      assert.is(leak !== undefined, origin === 'committed', `${about}: ${leak?.slice(0, 300)}`);
      assert.ok(text.includes(sink ? `"shown": "${shown}"` : 'cannot render'), `${about}: the rest is not shown`);
      checked();
    } finally {
      remove();
    }
  }),
);

rendering('an object that exists only for the value of a Secret is masked', () => {
  const secret = { ...object('v1', 'Secret', 'own'), stringData: { mode: 'marigold' } };
  const sink = JSON.stringify(container({ args: ['{{ .Values.mode | upper | replace `I` `-` }}'] }));
  const template = `{{ if hasPrefix "mari" .Values.mode }}\n${sink}\n{{ end }}\n---\n${JSON.stringify(configMap({ shown: 'tulip' }, 'open'))}`;
  const valuesFrom = [{ kind: 'Secret', name: 'own', valuesKey: 'mode', targetPath: 'mode' }];
  const { folder, remove } = folderWith(texts({ 'chart/Chart.yaml': CHART }));
  try {
    repository(folder);
    put(folder, texts(withChart(template, {}, { 'release.yaml': [secret, release({}, { valuesFrom })] })));
    git(folder, 'add', '-A');
    git(folder, 'commit', '-qm', 'change');
    const text = published(folder);
    assert.match(text, 'tulip');
    assert.match(text, 'shop/sink');
    assert.not.match(text, /marigold|MAR-GOLD/);
  } finally {
    remove();
  }
});

rendering('an ignored values file is used on both sides, and masked on both', () => {
  const template = (suffix: string) => ({ 'chart/templates/sink.yaml': configMap({ mode: `{{ .Values.mode }} ${suffix}` }) });
  const files = {
    ...argo({ valueFiles: ['/own.yaml'] }),
    'chart/Chart.yaml': CHART,
    '.gitignore': 'own.yaml\n',
    'own.yaml': { mode: 'marigold' },
  };
  const { folder, remove } = folderWith(texts({ ...files, ...template('old') }));
  try {
    repository(folder);
    put(folder, texts(template('new')));
    git(folder, 'commit', '-qam', 'change');
    assert.match(premortem(['diff', 'HEAD^', '--show-diff'], { cwd: folder }).stdout, /marigold old.*marigold new/s);
    assert.not.match(published(folder), 'marigold');
  } finally {
    remove();
  }
});

long(test)('an uncommitted edit is judged in every format, and shown only in the terminal or on request', () => {
  const web = (replicas: number, value: string) => deployment(replicas, { containers: [{ name: 'web', image: `web:${value}` }] });
  const { folder, remove } = folderWith(texts({ 'web.yaml': [web(2, 'old'), budget({ minAvailable: 1 })] }));
  try {
    repository(folder);
    put(folder, texts({ 'web.yaml': [web(1, 'marigold'), budget({ minAvailable: 1 })] }));
    const diff = (...args: string[]) => premortem(['diff', 'HEAD', ...args], { cwd: folder });
    const json = diff('-f', 'json');
    assert.equal([json.status, json.stdout.includes(BLOCKS), json.stdout.includes('marigold')], [diff().status, true, false]);
    assert.match(json.stdout, 'The values from web.yaml are masked');
    assert.match(diff().stdout, 'web:marigold');
    assert.match(diff('-f', 'json', '--show-uncommitted').stdout, 'web:marigold');
  } finally {
    remove();
  }
});

rendering('a credential is masked under another name outside git too, and its neighbours are shown', () => {
  const template = configMapOf('mail', { login: '.Values.smtp.password | b32enc', host: '.Values.smtp.host' });
  const values = (password: string, host: string) => ({ smtp: { password, host } });
  const { effects } = prepared(withChart(template, values('winter', 'a')), { 'release.yaml': release(values('summer', 'b')) });
  assert.equal(
    effects[0].diff!.find(({ object }) => object === 'ConfigMap shop/mail')!.fields.map(({ after }) => after),
    ['********', '"b"'],
  );
});

test('permissions are shown, and a header and a directive with a credential are not', () => {
  const user = (operation: string, secret: string) =>
    object('acme.dev/v1', 'User', 'a', {
      authorization: { acls: [{ operation }] },
      headers: { authorization: secret },
      config: `port 6379\nrequirepass Pine-${secret}\n`,
    });
  const text = JSON.stringify(prepared({ 'a.yaml': user('Read', 'Maple') }, { 'a.yaml': user('All', 'Birch') }).effects);
  assert.match(text, '"before":"Read","after":"All"');
  assert.not.match(text, /Maple|Birch/);
});

test.run();
