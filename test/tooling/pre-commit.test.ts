/** The hooks under the real pre-commit, started by `git commit`. */
import { spawnSync } from 'node:child_process';
import { readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { git, put } from '../cli/git.js';
import { folderWith, root } from '../cli/premortem.js';
import { requiresPrograms } from '../requires.js';

const test = suite('pre-commit');

/** The hooks are local, because pre-commit would build a clone of the project. */
const hooks = load(readFileSync(join(root, '.pre-commit-hooks.yaml'), 'utf8'))
  .filter(({ id }) => id !== 'premortem')
  .map((hook) => ({
    ...hook,
    entry: hook.entry.replace(/^\S+/, () => `'${process.execPath}' '${join(root, 'dist/cli.cjs')}'`),
    language: 'system',
  }));

const FILES = {
  'patch.sh':
    '#!/bin/bash\nset -e\nsource ./lib.sh\nkubectl drain worker-1 --ignore-daemonsets --timeout=10m\nssh worker-1 sudo systemctl restart containerd\nkubectl wait --for=condition=Ready node/worker-1 --timeout=10m\nfinish worker-1\n',
  'lib.sh': 'finish() { kubectl uncordon "$1"; }\n',
  'settings.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: web }\ndata: { a: b }\n',
  'web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: 'web:1', envFrom: [{ configMapRef: { name: web } }] }] }
`,
};

requiresPrograms(test, 'pre-commit')('the hooks accept a first commit, and judge what is staged', () => {
  const { folder, remove } = folderWith({ 'work/.pre-commit-config.yaml': JSON.stringify({ repos: [{ repo: 'local', hooks }] }) });
  const cwd = join(folder, 'work');
  const env = { PATH: process.env.PATH, HOME: folder, GIT_CONFIG_NOSYSTEM: '1', PREMORTEM_TODAY: process.env.PREMORTEM_TODAY };

  function commit(...flags: string[]) {
    const args = ['-c', 'user.name=a', '-c', 'user.email=a@example.org', 'commit', '-m', 'change', ...flags];
    return spawnSync('git', args, { cwd, env, encoding: 'utf8' });
  }

  try {
    git(cwd, 'init', '-q');
    assert.is(spawnSync('pre-commit', ['install'], { cwd, env }).status, 0);
    put(cwd, FILES);
    git(cwd, 'add', '-A');
    const first = commit();
    assert.is(first.status, 0, first.stderr);

    // The new name of the manifest is never added.
    renameSync(join(cwd, 'settings.yaml'), join(cwd, 'config.yaml'));
    put(cwd, { 'lib.sh': 'finish() { echo done; }\n' });
    const { stderr } = commit('--all');
    assert.match(stderr, /premortem diff\.+Failed[^]*ConfigMap[^]*premortem runbooks\.+Failed[^]*plan\/not-undone/, stderr);

    git(cwd, 'add', 'settings.yaml', 'config.yaml');
    const renaming = commit();
    assert.is(renaming.status, 0, renaming.stderr);
  } finally {
    remove();
  }
});

test.run();
