/** The pre-commit hook that is given the changed files. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith } from '../../advice/mistakes/cluster.js';
import { git, put } from '../../cli/git.js';
import { folderWith, premortem, root } from '../../cli/premortem.js';
import { DRAIN, loop, REBOOT, UNCORDON } from './helpers.js';
import { long, longExcept } from '../../long.js';

const test = suite('the hook for runbooks');

const hook = load(readFileSync(join(root, '.pre-commit-hooks.yaml'), 'utf8')).find(({ id }) => id === 'premortem-runbooks');
const isPassed = (file: string) => new RegExp(hook.files.replace('(?i)', ''), 'i').test(file);

/** Calls the entry as pre-commit does. `unchanged` are further files of the repository. */
function commit(changed, unchanged = {}, untracked = {}) {
  const { folder, remove } = folderWith({ ...unchanged, ...changed });
  try {
    git(folder, 'init', '-q');
    git(folder, 'add', '-A');
    put(folder, untracked);
    return premortem([...hook.entry.split(' ').slice(1), ...Object.keys(changed).filter(isPassed)], { cwd: folder });
  } finally {
    remove();
  }
}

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

long(test)('a mistake in any kind of runbook stops the commit', () => {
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

long(test)('a sound runbook passes, and one with a cluster is checked on it', () => {
  const changed = { 'ops/drain.sh': loop('w-9', DRAIN, UNCORDON) };
  assert.is(commit(changed).status, 0);
  const { status, stdout } = commit(changed, { 'ops/cluster.json': clusterWith() });
  assert.is(status, 1);
  assert.match(stdout, 'there is no node w-9');
});

long(test)('a runbook that cannot be parsed is not passed over', () => {
  const broken = {
    'patch.sh': 'for node in worker-1; do\n  kubectl drain "$node"\n',
    'patch.yml': '- hosts: k8s_workers\n  tasks:\n    - name: a: b\n      command: kubectl drain worker-1\n',
  };
  for (const [file, text] of Object.entries(broken)) assert.is(commit({ [file]: text }).status, 2, file);
});

const task = (command: string) => `- command: kubectl ${command}\n  delegate_to: localhost\n`;
const EMPTY = task('drain {{ inventory_hostname }} --ignore-daemonsets --timeout=10m');
const WAIT = task('wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=10m');
const UNDO = task('uncordon {{ inventory_hostname }}');
const PLAYBOOK = {
  'hosts.ini': '[workers]\nworker-1\nworker-2\n',
  'patch.yml': '- hosts: workers\n  serial: 1\n  roles: [patch]\n',
  'roles/patch/tasks/main.yml': `${EMPTY}- reboot:\n  notify: undo\n${WAIT}- include_tasks: finish.yml\n  when: finishes\n`,
  'roles/patch/tasks/finish.yml': UNDO,
  'roles/patch/defaults/main.yml': 'finishes: true\n',
  'roles/patch/handlers/main.yml': '- name: undo\n  debug: { msg: done }\n',
};
const SCRIPT = {
  'ops/patch.sh':
    '#!/bin/bash\nset -e\n. "$(dirname "$0")/lib/all.inc"\nbegin worker-1\nssh worker-1 sudo systemctl restart containerd\nkubectl wait --for=condition=Ready node/worker-1 --timeout=10m\n./ops/finish.sh worker-1\n',
  'ops/lib/all.inc': 'source ops/lib/nodes.sh\n',
  'ops/lib/nodes.sh': 'begin() { kubectl drain "$1" --ignore-daemonsets --timeout=10m; }\n',
  'ops/finish.sh': '#!/bin/sh\nkubectl uncordon "$1"\n',
};

for (const [files, part, careless] of [
  [PLAYBOOK, 'roles/patch/tasks/finish.yml', '- debug: { msg: done }\n'],
  [PLAYBOOK, 'roles/patch/defaults/main.yml', 'finishes: false\n'],
  [PLAYBOOK, 'roles/patch/handlers/main.yml', '- name: undo\n  reboot:\n'],
  [SCRIPT, 'ops/lib/nodes.sh', 'begin() { ssh "$1" sudo reboot; }\n'],
  [SCRIPT, 'ops/finish.sh', '#!/bin/sh\necho done\n'],
] as const)
  longExcept(test, ['ops/lib/nodes.sh'])(`${part} is checked through the runbook that uses it`, () => {
    const careful = commit({ [part]: files[part] }, files);
    assert.is(careful.status, 0, careful.stdout);
    const { status, stdout } = commit({ [part]: careless }, files);
    assert.is(status, 1, stdout);
    assert.match(stdout, /Plan patch:[^]*(?:error|warning)\[/);
  });

long(test)('a faulty runbook that does not use the changed file does not stop the commit', () =>
  assert.is(commit({ 'other.sh': 'greet() { echo hello; }\n' }, { ...SCRIPT, 'ops/finish.sh': 'true\n' }).status, 0),
);

long(test)('an untracked file is no part of the commit, unless git ignores it or it describes the cluster', () => {
  const { 'roles/patch/tasks/finish.yml': finish, ...staged } = PLAYBOOK;
  const untracked = { 'roles/patch/tasks/finish.yml': finish };
  assert.is.not(commit(staged, {}, untracked).status, 0);
  assert.is(commit(staged, { '.gitignore': 'finish.yml\n' }, untracked).status, 0);
  assert.match(
    commit({ 'ops/drain.sh': loop('w-9', DRAIN, UNCORDON) }, {}, { 'cluster.json': clusterWith() }).stdout,
    'there is no node w-9',
  );
});

test.run();
