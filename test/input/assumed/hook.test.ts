/** The pre-commit hook that is given the changed files. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith } from '../../advice/mistakes/cluster.js';
import { root } from '../../cli/premortem.js';
import { onFiles } from '../../maintenance/shop.js';
import { DRAIN, loop, REBOOT, UNCORDON } from './helpers.js';

const test = suite('the hook for runbooks');

const hook = load(readFileSync(join(root, '.pre-commit-hooks.yaml'), 'utf8')).find(({ id }) => id === 'premortem-runbooks');
const isPassed = (file: string) => new RegExp(hook.files.replace('(?i)', ''), 'i').test(file);

/** Calls the entry as pre-commit does. `unchanged` are further files of the repository. */
const commit = (changed, unchanged = {}) =>
  onFiles({ ...unchanged, ...changed }, ...hook.entry.split(' ').slice(1), ...Object.keys(changed).filter(isPassed));

const UNRELATED = {
  'README.md': '# Shop\n\nRestart your editor.\n\n```sh\nnpm install\nsudo reboot\n```\n',
  LICENSE: 'Permission is granted.\n',
  'build.sh': '#!/bin/sh\nmake all\nrm -rf dist\n',
  'status.sh': '#!/bin/sh\nkubectl get nodes\n',
  'web.yml': '- hosts: web\n  tasks:\n    - service: { name: nginx, state: restarted }\n',
  'deploy/web.yaml': 'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\n',
  'chart/templates/web.yaml': 'kind: {{ .Values.kind }}\n',
  'chart/templates/_helpers.tpl': '{{- define "name" -}}\napp.kubernetes.io/name: web\n{{- end }}\n',
  '.github/workflows/ci.yml': 'on: push\njobs: {}\n',
  'Taskfile.yml': 'version: "3"\ntasks:\n  test: go test ./...\n',
  'prices.csv': 'item,price\ntea,2\n',
};

test('it takes file names, and passes over those that touch no cluster', () => {
  assert.is.not(hook.pass_filenames, false);
  assert.ok(Object.keys(UNRELATED).every(isPassed));
  const { status, stdout } = commit(UNRELATED);
  assert.is(status, 0, stdout);
  assert.not.match(stdout, /Plan |error\[|warning\[/);
});

test('a mistake in any kind of runbook stops the commit', () => {
  const script = loop('worker-1 worker-2', REBOOT);
  const runbooks = {
    'ops/patch.sh': script,
    'bin/patch': script,
    'patch.sh.j2': script.replace('set -e', '{# stop at an error #}\nset -e'),
    'patch.md': `\`\`\`sh\n${script}\`\`\`\n`,
    'patch.yml': '- hosts: k8s_workers\n  tasks:\n    - reboot:\n',
  };
  for (const [file, text] of Object.entries(runbooks)) {
    const { status, stdout } = commit({ ...UNRELATED, [file]: text });
    assert.is(status, 1, file);
    assert.match(stdout, `--> ${file}:`);
  }
});

test('a sound runbook passes, and one with a cluster is checked on it', () => {
  const changed = { 'ops/drain.sh': loop('w-9', DRAIN, UNCORDON) };
  assert.is(commit(changed).status, 0);
  const { status, stdout } = commit(changed, { 'ops/cluster.json': clusterWith() });
  assert.is(status, 1);
  assert.match(stdout, 'there is no node w-9');
});

test('a runbook that cannot be parsed is not passed over', () => {
  const broken = {
    'patch.sh': 'for node in worker-1; do\n  kubectl drain "$node"\n',
    'patch.yml': '- hosts: k8s_workers\n  tasks:\n    - name: a: b\n      command: kubectl drain worker-1\n',
  };
  for (const [file, text] of Object.entries(broken)) assert.is(commit({ [file]: text }).status, 2, file);
});

test.run();
