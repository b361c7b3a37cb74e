import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { execFileSync } from 'node:child_process';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { removeCredentials, restoreCredentials } from '../../src/project/gitops/shared-builds.js';
import { put } from '../cli/git.js';
import { folderWith, premortem } from '../cli/premortem.js';
import { deployment, texts } from './pull-request.js';

const test = suite('gitops: the builds that CI jobs share');

test('an entry has the positions of credentials in place of their values', () => {
  const objects = [
    { kind: 'Secret', stringData: { file: 'first-line\nsecond-line\n' } },
    { kind: 'Store', spec: { password: 987654, url: 'https://me:hunter22@example.com', size: 3 } },
  ];
  const input = texts({ objects }).objects;
  const stored = removeCredentials(objects, input);
  assert.not.match(inspect(stored, { depth: null }), /-line|987654|hunter22/);
  assert.equal(restoreCredentials(stored, input), objects);
  assert.is(removeCredentials(objects, input.replace('hunter22', '')), undefined);
});

test('a later job builds again only after an edit, with another kustomize, or with a remote base', () => {
  const { folder, remove } = folderWith({ version: '1' });
  const cwd = join(folder, 'repository');
  const builds = join(folder, 'premortem/builds');
  const edit = (...resources: string[]) => put(cwd, texts({ 'kustomization.yaml': { namePrefix: 'a-', resources } }));
  const stage = () => execFileSync('git', ['add', '.'], { cwd });
  const script = `#!/bin/sh\n[ "$1" = version ] && exec cat ${folder}/version\necho >>${folder}/runs\necho '${JSON.stringify(deployment(2))}'\n`;
  function runsOfJob() {
    put(folder, { runs: '', 'bin/kustomize': script });
    chmodSync(join(folder, 'bin/kustomize'), 0o755);
    rmSync(join(folder, 'premortem/renders'), { recursive: true, force: true });
    premortem(['lint', '--gitops', '--allow-remote'], { cwd, env: { PATH: `${folder}/bin:${process.env.PATH}`, XDG_CACHE_HOME: folder } });
    return readFileSync(join(folder, 'runs'), 'utf8').length;
  }
  try {
    mkdirSync(builds, { recursive: true });
    put(cwd, texts({ 'web.yaml': deployment(2) }));
    edit('web.yaml');
    execFileSync('git', ['init', '-q'], { cwd });
    assert.equal([runsOfJob() > 0, readdirSync(builds)], [true, []], 'files that git does not store');
    stage();
    assert.equal([runsOfJob(), runsOfJob()], [1, 0]);
    put(folder, { version: '2' });
    assert.is(runsOfJob(), 1);
    put(cwd, texts({ 'web.yaml': deployment(3) }));
    stage();
    assert.is(runsOfJob(), 1);
    edit('web.yaml', 'https://127.0.0.1/base');
    stage();
    assert.equal([runsOfJob(), runsOfJob()], [1, 1]);
  } finally {
    remove();
  }
});

test.run();
