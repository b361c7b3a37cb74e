/** The repair of a runbook is one edit of its text, in every output. */
import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../cli/premortem.js';
import { requiresPrograms } from '../../requires.js';
import { clusterWith, DRAIN, loop, PAUSE, READY, REBOOT, UNCORDON } from '../mistakes/cluster.js';
import { withSuggestion } from './suggestion.js';
import { long } from '../../long.js';

const test = suite('edits of runbooks');
const folders = [];
test.after(() => folders.forEach(({ remove }) => remove()));

function project(file: string, text: string, others: Record<string, string> = {}) {
  const scratch = folderWith({ [file]: text, ...(file.endsWith('.yml') && { 'hosts.ini': '[workers]\nw-1\nw-2\n' }), ...others });
  folders.push(scratch);
  const path = join(scratch.folder, file);
  const run = (command: string, ...args: string[]) => premortem([command, file, ...args], { cwd: scratch.folder });
  const mistakes = () => JSON.parse(run('lint', '-f', 'json').stdout).findings.filter(({ mistake }) => mistake?.repair);
  return { path, run, mistakes, fixed: () => (run('fix', '--write'), readFileSync(path, 'utf8')) };
}

const script = (...body: string[]) => project('patch.sh', loop('w-1 w-2', ...body));
const play = (...tasks: string[]) =>
  project(
    'patch.yml',
    ['- name: Patch', '  hosts: workers', '  serial: 1', '  tasks:', ...tasks.map((line) => `    ${line}`), ''].join('\n'),
  );
const DRY_RUN = 'run() { if [ "${DRY:-0}" = 1 ]; then echo "$*"; else "$@"; fi; }';
const IGNORED = [`${DRAIN} || true`, REBOOT, PAUSE, READY, UNCORDON];

long(test)('fix --write keeps the mode, the encoding and the line ends, and a second run changes nothing', () => {
  const { path, run } = script();
  const bytesOf = (...body: string[]) => Buffer.from(`\uFEFF${loop('w-1 w-2', '# café', ...body).replaceAll('\n', '\r\n')}`, 'utf16le');
  writeFileSync(path, bytesOf(...IGNORED.slice(0, -1)));
  chmodSync(path, 0o750);
  assert.is(run('fix').status, 1, 'without --write, the status is that of the file');
  assert.is(run('fix', '--write').status, 0, 'no mistake is left');
  const expected = bytesOf(`${DRAIN} || exit 1`, REBOOT, PAUSE, READY, `${UNCORDON} || exit 1`);
  assert.is(readFileSync(path).toString('utf16le'), expected.toString('utf16le'));
  assert.is(statSync(path).mode & 0o777, 0o750);
  assert.match(run('fix', '--write').stdout, 'NO EDITS');
});

long(test)('one mistake at more lines than fix has rounds is repaired at each of them', () => {
  const textWith = (end: string) => {
    const functions = Array.from(
      { length: 70 },
      (_, n) => `patch_${n}() {\n${[DRAIN + end, ...IGNORED.slice(1)].join('\n')}\n}\npatch_${n}`,
    );
    return loop('w-1', ...functions);
  };
  const { run, path } = project('patch.sh', textWith(' || true'));
  assert.match(run('fix', '--write').stdout, 'stop if the drain fails (70 times)');
  assert.is(readFileSync(path, 'utf8'), textWith(' || exit 1'));
});

test('an instance ID is never given to kubectl as the name of a node', () => {
  const list = 'INSTANCE_IDS=$(aws ec2 describe-instances --filters Name=tag-key,Values=eks:cluster-name --output text)';
  const text = `${list}\nfor id in $INSTANCE_IDS; do\n  aws ec2 terminate-instances --instance-ids "$id"\ndone\n`;
  const { mistakes, fixed } = project('replace.sh', text);
  assert.equal(mistakes().find(({ rule }) => rule === 'plan/no-drain').mistake.edits, []);
  assert.is(fixed(), text);
});

test('the dry run of a document stays, because its reader wants to see it', () => {
  const text = '# Reboot\n\n```sh\nkubectl drain w-1 --ignore-daemonsets --dry-run=server\nssh w-1 sudo reboot\n```\n';
  const { mistakes, fixed } = project('reboot.md', text);
  assert.is(mistakes().find(({ rule }) => rule === 'plan/no-drain').mistake.repair, 'after the dry run, drain the node without --dry-run');
  assert.is(fixed(), text);
});

test('lint, JSON, SARIF, the review and fix have the same edit', () => {
  const text = loop('w-1 w-2', ...IGNORED);
  const open = () => project('patch.sh', text, { 'cluster.json': clusterWith([]) });
  const { run, mistakes, fixed } = open();
  const line = `  ${DRAIN} || exit 1`;
  assert.match(run('lint').stdout, `+ ${line}`);
  assert.ok(mistakes()[0].mistake.edits[0].lines.includes(`+ ${line}`));
  const [{ fixes }] = JSON.parse(run('lint', '-f', 'sarif').stdout).runs[0].results;
  const deletedRegion = { startLine: 4, startColumn: 1, endLine: 5, endColumn: 1 };
  assert.equal(fixes[0].artifactChanges[0].replacements, [{ deletedRegion, insertedContent: { text: `${line}\n` } }]);
  const { path } = open();
  premortem(['review', '--plain', 'patch.sh'], { cwd: join(path, '..'), input: 'item 1 r\nsave\nyes\n' });
  assert.equal([fixed(), readFileSync(path, 'utf8')], Array(2).fill(text.replace('10m || true', '10m || exit 1')));
});

test('SARIF has no edit of a line with a credential', () => {
  const { run } = script(`${DRAIN} --token=s3cr3t-t0k3n-value || true`, ...IGNORED.slice(1));
  const { stdout } = run('lint', '-f', 'sarif');
  assert.match(stdout, 'drain/failure-ignored');
  assert.not.match(stdout, /s3cr3t|insertedContent/);
});

test('a command behind && gets its new lines under the same condition', () => {
  const after = script('kubectl get node "$node"', 'state=$(ssh "$node" cat /etc/state)', `[ "$state" = pending ] && ${REBOOT}`).fixed();
  assert.match(after, /if \[ "\$state" = pending \]; then\n {4}kubectl drain "\$node" .*\n {4}kubectl uncordon "\$node"[^\n]*\n {2}fi\n/s);
});

for (const [name, lines] of Object.entries({
  'a wrapper for dry runs': [DRY_RUN, `run ${REBOOT}`],
  'a wrapper around that wrapper': [DRY_RUN, 'remote() { run ssh "$@"; }', 'remote "$node" sudo reboot'],
  'a command in a variable with two values': ['CMD="sudo reboot"', '[ -n "${DRY:-}" ] && CMD="echo reboot"', 'ssh "$node" "$CMD"'],
  'a variable that may hold echo': ['ECHO=', `$ECHO ${REBOOT}`],
  'a condition on the host': [`ssh "$node" '[ -f /var/run/reboot-required ] && sudo reboot'`],
}))
  test(`with ${name}, the repair is given in words`, () => {
    const { mistakes, fixed } = script(...lines);
    const { edits, verified } = mistakes().find(({ rule }) => rule === 'plan/no-drain').mistake;
    assert.equal([edits, verified, fixed()], [[], false, loop('w-1 w-2', ...lines)]);
  });

test('a wrapper for dry runs is found in a library too', () => {
  const { run } = project('patch.sh', loop('w-1 w-2', '. ./lib.sh', `run ${REBOOT}`), { 'lib.sh': `${DRY_RUN}\n` });
  assert.match(run('fix').stdout, /plan\/no-drain.*NOT FIXED/s);
});

test('a task that decides by itself whether to reboot gets no new tasks', () => {
  for (const task of ['command: reboot removes=/run/marker', 'shell: test -f /run/marker && reboot || true'])
    assert.match(play(`- ${task}`).run('fix').stdout, /plan\/no-drain.*NOT FIXED/s);
});

test('an uncordon is not put under a condition that its drain lacks', () => {
  assert.not.match(script(DRAIN, 'if ssh "$node" test -f /run/marker; then', REBOOT, 'fi').fixed(), /uncordon.*\bfi\b/s);
});

test('a wait that ends too early is replaced', () => {
  const after = script(DRAIN, REBOOT, 'until kubectl get node "$node" | grep -q Ready; do sleep 5; done', UNCORDON).fixed();
  assert.equal([after.match(/^ *until /gm).length, after.includes('grep -q Ready')], [1, false]);
});

test('an ignored wait only loses its || true', () => {
  assert.is(
    script(DRAIN, REBOOT, PAUSE, `${READY} || true`, UNCORDON).fixed(),
    loop('w-1 w-2', DRAIN, REBOOT, PAUSE, `${READY} || exit 1`, UNCORDON),
  );
});

test('an ignored upgrade only loses its || true', () => {
  const kubelet = ['ssh "$node" sudo apt-get install -y kubelet=1.34.4-1.1', 'ssh "$node" sudo systemctl restart kubelet'];
  const after = script(DRAIN, 'ssh "$node" sudo kubeadm upgrade node || true', ...kubelet, UNCORDON).fixed();
  assert.match(after, 'kubeadm upgrade node || exit 1');
});

long(test)('an option goes with its value', () => {
  const rest = [REBOOT, PAUSE, READY, UNCORDON];
  for (const option of ['--grace-period "$GRACE"', '--grace-period=$GRACE', "--grace-period '1'"])
    assert.is(script('GRACE=1', `${DRAIN} ${option}`, ...rest).fixed(), loop('w-1 w-2', 'GRACE=1', DRAIN, ...rest));
});

long(test)('a drain for a play without serial comes with it', () => {
  const { mistakes } = project('patch.yml', '- hosts: workers\n  tasks:\n    - reboot:\n');
  const { repair, edits } = mistakes().find(({ rule }) => rule === 'plan/no-drain').mistake;
  assert.match(repair, 'finish one node before the next');
  assert.ok(edits[0].lines.includes('+   serial: 1'));
});

const CONDITIONAL = ['- name: Reboot', '  ansible.builtin.reboot:', '  when: is_pending | default(true)', '  tags: [reboot]'];

test('a drain takes three tasks, which have the condition and the tags of the reboot', () => {
  const after = play('- command: kubectl get node {{ inventory_hostname }}', '  delegate_to: localhost', ...CONDITIONAL).fixed();
  assert.equal(
    [/^ {4}- name/gm, /when: "?is_pending/g, /tags: \[reboot\]/g].map((pattern) => after.match(pattern).length),
    [4, 4, 4],
  );
});

test('k8s_drain gets its own parameters', () => {
  const options = [
    'delete_options: { disable_eviction: true, wait_timeout: 600 }',
    'delete_options:\n          disable_eviction: true\n          wait_timeout: 600',
  ];
  for (const written of options) {
    const { mistakes, fixed } = play(
      '- kubernetes.core.k8s_drain:',
      '    name: "{{ inventory_hostname }}"',
      `    ${written}`,
      '  delegate_to: localhost',
    );
    assert.not.match(JSON.stringify(mistakes().map(({ message, mistake }) => [message, mistake.repair])), /--\w|kubectl/);
    assert.match(fixed(), /delete_options:[ {\n]+ignore_daemonsets: true[,\n] +wait_timeout: 600/);
  }
});

long(test)('fix counts as lint does', () => {
  const { run } = project('patch.sh', loop('w-1 w-2', 'ECHO=', `$ECHO ${REBOOT}`), { 'cluster.json': clusterWith([]) });
  const [, counts] = /^(\d+ errors?[^;]*);/m.exec(run('lint').stdout);
  assert.match(run('fix').stdout, `as written (${counts})`);
});

requiresPrograms(test, 'ansible-lint')('new tasks pass ansible-lint, and no line is longer than 160 characters', () => {
  const text =
    '---\n- name: Patch\n  hosts: masters\n  tasks:\n    - name: Reboot\n      ansible.builtin.command: shutdown -r now\n      changed_when: true\n';
  for (const [cluster, check] of [
    [{}, '/readyz'],
    [{ 'cluster.json': clusterWith([]) }, 'etcdctl'],
  ]) {
    const { path, run } = project('patch.yml', text, { 'hosts.ini': '[masters]\ncp-[1:3]\n', ...cluster });
    const { stdout: printed } = run('fix', '--write');
    const after = withSuggestion(readFileSync(path, 'utf8'), printed);
    assert.match(after, check);
    writeFileSync(path, after);
    const { status, stdout } = spawnSync('ansible-lint', ['--offline', '-p', 'patch.yml'], {
      cwd: join(path, '..'),
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    assert.is(status, 0, stdout);
  }
});

test.run();
