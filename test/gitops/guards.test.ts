import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { put, repository } from '../cli/git.js';
import { entry, folderWith, premortem } from '../cli/premortem.js';
import { requires } from '../requires.js';
import { budget, deployment, diffOf, hasRenderers, object, texts } from './pull-request.js';

const test = suite('gitops: untrusted pull requests');
const rendering = requires(test, 'kustomize and helm', hasRenderers);
const base = { 'web.yaml': deployment(2), 'kustomization.yaml': { resources: ['web.yaml'] } };
const CHART = { apiVersion: 'v2', name: 'web', version: '1.0.0' };

test('no field of a manifest may refer to a path outside the repository', () => {
  const outside = '../base/web.yaml';
  const changes = [
    ...[{ resources: [outside] }, { patches: [{ Path: outside }] }, { configMapGenerator: [{ name: 'c', files: [`k=${outside}`] }] }].map(
      (fields) => ({ 'kustomization.yaml': fields }),
    ),
    { 'web.yaml': object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', 'x', { path: '../base' }) },
    { 'web.yaml': object('argoproj.io/v1alpha1', 'Application', 'x', { source: { path: '../base' } }) },
  ];
  for (const change of changes) {
    const { status, findings } = diffOf(base, change, [], '');
    assert.is(status, 2);
    assert.match(findings[0]!.message, 'is outside the repository');
  }
  assert.match(diffOf(base, { 'kustomization.yaml': { Resources: [outside] } }).findings[0]!.message, 'Resources is not a supported field');
});

test('a link out of the repository is not followed', () => {
  const { folder, remove } = folderWith({ ...texts(base, 'base/'), ...texts({ 'head/kustomization.yaml': base['kustomization.yaml'] }) });
  symlinkSync(join(folder, 'base/web.yaml'), join(folder, 'head/web.yaml'));
  const { status, stdout } = premortem(['diff', 'base', 'head'], { cwd: folder });
  remove();
  assert.is(status, 2);
  assert.match(stdout, 'web.yaml is outside the repository');
});

test('a new link out of the repository is reported, even if it leads nowhere', () => {
  const { folder, remove } = folderWith(
    texts({ 'base/web.yaml': deployment(2), 'head/web.yaml': deployment(2), 'other/a.yaml': deployment(1) }),
  );
  symlinkSync('../other', join(folder, 'head/shared'));
  symlinkSync('/nonexistent/manifests', join(folder, 'head/more'));
  const { stdout } = premortem(['diff', 'base', 'head'], { cwd: folder });
  remove();
  assert.match(stdout, 'Not judged: more and shared (the link leads outside the repository)', stdout);
});

test('a run that is interrupted by a signal leaves no temporary directory behind', async () => {
  const kustomize = '#!/bin/sh\n: > "$0.started"\nexec /bin/sleep 2\n';
  const { folder, remove } = folderWith({ 'bin/kustomize': kustomize, ...texts(base, 'repository/') });
  const [cwd, temporary, started] = ['repository', 'tmp', 'bin/kustomize.started'].map((name) => join(folder, name)) as [
    string,
    string,
    string,
  ];
  chmodSync(join(folder, 'bin/kustomize'), 0o755);
  mkdirSync(temporary);
  repository(cwd);
  put(cwd, texts({ 'web.yaml': deployment(3) }));
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    rmSync(started, { force: true });
    const child = spawn(process.execPath, [entry, 'diff', 'HEAD'], {
      cwd,
      env: { PATH: `${folder}/bin:${process.env['PATH']}`, TMPDIR: temporary },
    });
    const closed = once(child, 'close');
    while (!existsSync(started) && child.exitCode === null) await setTimeout(10);
    assert.is(readdirSync(temporary).length, 2, 'the checkout and the render folder');
    child.kill(signal);
    assert.equal([await closed, readdirSync(temporary)], [[null, signal], []]);
  }
  remove();
});

rendering('a rendering plugin is reported and not run', () => {
  const { folder, remove } = folderWith({ plugin: '#!/bin/sh\n: > "$0.ran"\n' });
  chmodSync(join(folder, 'plugin'), 0o755);
  const metadata = { name: 'p', annotations: { 'config.kubernetes.io/function': `exec: { path: ${folder}/plugin }` } };
  const { remarks } = diffOf(base, {
    'kustomization.yaml': { resources: ['web.yaml'], generators: ['p.yaml'] },
    'p.yaml': { apiVersion: 'example.com/v1', kind: 'P', metadata },
  });
  assert.not.ok(existsSync(join(folder, 'plugin.ran')));
  assert.match(remarks, 'p.yaml (kustomize plugins are never run)');
  remove();
});

test('kustomize or helm is stopped at the time limit', () => {
  const { folder, remove } = folderWith({ kustomize: '#!/bin/sh\nexec /bin/sleep 20\n' });
  chmodSync(join(folder, 'kustomize'), 0o755);
  const { status, findings } = diffOf({ 'web.yaml': deployment(2) }, base, ['--render-timeout', '1'], folder);
  remove();
  assert.is(status, 2);
  assert.match(findings[0]!.message, 'time limit of 1s');
});

rendering('remote bases and charts are downloaded only with --allow-remote', async () => {
  const template =
    'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata:\n  name: {{ .Release.Name }}\nspec: { maxUnavailable: 0, selector: {} }\n';
  const index = { apiVersion: 'v1', entries: { web: [{ ...CHART, urls: ['web-1.0.0.tgz'] }] } };
  const served = {
    'web/Chart.yaml': CHART,
    'web/templates/pdb.yaml': template,
    'index.yaml': index,
    'pdb.yaml': budget({ maxUnavailable: 0 }, 'base'),
  };
  const { folder, remove } = folderWith(texts({ ...served, 'base/README.md': '' }));
  execFileSync('tar', ['-czf', 'web-1.0.0.tgz', 'web'], { cwd: folder });
  const requests: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    requests.push(url);
    response.end(existsSync(join(folder, url)) ? readFileSync(join(folder, url)) : '{}');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const head = {
    'k/kustomization.yaml': { resources: [`${url}/pdb.yaml`] },
    'app.yaml': object('argoproj.io/v1alpha1', 'Application', 'app', { source: { repoURL: url, chart: 'web', targetRevision: '1.0.0' } }),
    'c/Chart.yaml': { ...CHART, name: 'umbrella', dependencies: [{ name: 'web', version: '1.0.0', repository: url }] },
    'c/templates/empty.yaml': '',
    'c/values.schema.json': JSON.stringify({ $ref: `${url}/schema.json` }),
  };
  put(folder, texts(head, 'head/'));
  const run = (...args: string[]) =>
    new Promise<string>((done) =>
      execFile(
        process.execPath,
        [entry, 'diff', 'base', 'head', ...args],
        { cwd: folder, env: { PATH: process.env['PATH'], HOME: folder } },
        (_, stdout) => done(stdout),
      ),
    );
  try {
    assert.match(await run(), 'a remote base needs --allow-remote');
    assert.equal(requests, []);
    const output = await run('--allow-remote');
    for (const name of ['shop/base', 'default/app', 'default/umbrella']) assert.match(output, `${name} allows no eviction`, output);
    assert.not.ok(requests.includes('/schema.json'));
  } finally {
    server.close();
    remove();
  }
});

test.run();
