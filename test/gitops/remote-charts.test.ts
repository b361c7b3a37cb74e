import { execFile } from 'node:child_process';
import { chmodSync, readdirSync, readFileSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { unpackChart } from '../../src/project/gitops/chart-archive.js';
import { put } from '../cli/git.js';
import { entry, folderWith } from '../cli/premortem.js';
import { requiresPrograms } from '../requires.js';
import { CHART } from './chart.js';
import { archiveOf, certificateIn, registryPaths, serve } from './chart-servers.js';
import { application } from './prepared.js';
import { texts } from './pull-request.js';

const test = suite('gitops: remote charts');

/** Its ConfigMap is named after the release and the archive. */
const chart = (mark: string, version = '1.0.0', dependency?: Buffer) =>
  archiveOf(
    {
      'Chart.yaml': { ...CHART, version },
      'values.yaml': { db: { a: 1 } },
      'templates/all.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}-${mark}\n`,
    },
    dependency,
  );
const indexOf = (...versions: [string, string][]) =>
  JSON.stringify({ apiVersion: 'v1', entries: { web: versions.map(([version, url]) => ({ ...CHART, version, urls: [url] })) } });
const app = (name: string, repoURL: string, targetRevision: string) => application({ repoURL, chart: 'web', targetRevision }, {}, { name });

requiresPrograms(
  test,
  'helm',
  'openssl',
  'tar',
)('a chart is downloaded once, with the credentials of its own host only', async () => {
  const { folder, remove } = folderWith({ 'base/README.md': '' });
  const tls = certificateIn(folder);
  const open = await serve({
    '/index.yaml': indexOf(['1.0.0', 'web.tgz']),
    '/web.tgz': chart('open'),
    '/moved.tgz': chart('moved', '0.9.0'),
  });
  const nested = archiveOf({
    'Chart.yaml': { ...CHART, name: 'db' },
    'values.schema.json': JSON.stringify({ $ref: `http://${open.host}/schema.json` }),
  });
  const versions: [string, string][] = [
    ['1.0.0', 'web.tgz'],
    ['0.9.0', `http://${open.host}/moved.tgz`],
  ];
  const closed = await serve(
    { '/index.yaml': indexOf(...versions), '/web.tgz': chart('closed', '1.0.0', nested), '/new.tgz': chart('new', '1.1.0') },
    'repo:planted-1',
  );
  const registry = await serve(registryPaths('web', '1.0.0', chart('registry')), 'helm:planted-2', tls);
  const helped = await serve(registryPaths('web', '1.0.0', chart('helped')), 'docker:planted-3', tls);
  const stranger = await serve({}, 'nobody', tls);
  const servers = [open, closed, registry, helped, stranger];
  const apps = [
    app('a', `http://${closed.host}`, '1.0.0'),
    app('b', `http://${closed.host}/`, '1.x'),
    app('c', `http://${closed.host}`, '0.9.0'),
    app('d', `http://${open.host}`, '1.0.0'),
    app('e', registry.host, '1.0.0'),
    app('f', helped.host, '1.x'),
  ];
  const repository = { name: 'own', url: `http://${closed.host}`, username: 'repo', password: 'planted-1', pass_credentials_all: true };
  put(
    folder,
    texts({
      'head/apps.yaml': [...apps, app('g', stranger.host, '1.0.0')],
      '.config/helm/repositories.yaml': { repositories: [repository] },
      '.config/helm/registry/config.json': JSON.stringify({ auths: { [registry.host]: { auth: btoa('helm:planted-2') } } }),
      '.docker/config.json': JSON.stringify({ credHelpers: { [helped.host]: 'test' } }),
      'bin/docker-credential-test': `#!/bin/sh\necho '{"Username": "docker", "Secret": "planted-3"}'\n`,
    }),
  );
  chmodSync(join(folder, 'bin/docker-credential-test'), 0o755);
  const env = {
    PATH: `${folder}/bin:${process.env['PATH']}`,
    HOME: folder,
    XDG_CONFIG_HOME: `${folder}/.config`,
    SSL_CERT_FILE: `${folder}/cert.pem`,
  };
  const run = async () => {
    const args = [entry, 'diff', 'base', 'head', '--allow-remote', '-f', 'json'];
    const output = await new Promise<string>((done) =>
      execFile(process.execPath, args, { cwd: folder, env }, (_, stdout, stderr) => done(stdout + stderr)),
    );
    assert.not.match(output, 'planted');
    const names = new Set(output.match(/(?<=ConfigMap shop\/)[\w-]+/g));
    return { names: [...names].sort().join(' '), requests: [open, closed].flatMap(({ requests }) => requests.splice(0).sort()) };
  };
  const cached = () => {
    const names = readdirSync(join(folder, '.cache/premortem'), { recursive: true, encoding: 'utf8' });
    return names.map((name) => join(folder, '.cache/premortem', name)).filter((file) => statSync(file).isFile());
  };
  try {
    const names = 'a-closed b-closed c-moved d-open e-registry f-helped';
    assert.equal(await run(), { names, requests: ['/index.yaml', '/moved.tgz', '/web.tgz', '/index.yaml', '/web.tgz'] });
    assert.equal(
      servers.map(({ logins }) => [...logins]),
      [[], ['repo:planted-1'], ['helm:planted-2'], ['docker:planted-3'], []],
    );
    assert.not.ok(cached().some((file) => readFileSync(file).includes('planted')));

    for (const { requests } of servers) requests.length = 0;
    put(folder, texts({ 'head/apps.yaml': apps }));
    closed.paths['/index.yaml'] = indexOf(['1.1.0', 'new.tgz'], ...versions);
    assert.equal(await run(), { names, requests: [] });
    assert.equal([...registry.requests, ...helped.requests], []);

    // Only a range is resolved again.
    put(folder, texts({ 'head/apps.yaml': apps.slice(0, 2) }));
    for (const file of cached()) utimesSync(file, 0, 0);
    assert.equal(await run(), { names: 'a-closed b-new', requests: ['/index.yaml', '/new.tgz'] });
  } finally {
    for (const server of servers) server.close();
    remove();
  }
});

requiresPrograms(test, 'tar')('an archive is read with its long names, and refused if it is damaged or leaves its folder', () => {
  const long = `templates/${'a'.repeat(120)}.yaml`;
  assert.equal(
    [...unpackChart(archiveOf({ [long]: 'text' }))].map(([name, content]) => [name, String(content)]),
    [[long, 'text']],
  );
  const tar = gunzipSync(archiveOf({ 'ab/cd/e': 'text' }));
  assert.throws(() => unpackChart(tar), /not gzip/);
  assert.throws(() => unpackChart(gzipSync(tar.subarray(0, tar.indexOf('text') + 1))), /damaged/);
  assert.throws(
    () => unpackChart(gzipSync(Buffer.from(tar.toString('latin1').replace('ab/cd/e', '../../e'), 'latin1'))),
    /outside its chart/,
  );
});

test.run();
