/** The language server, through the protocol, against the built command line. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, FRAGILE, INVENTORY, premortem, root } from '../premortem.js';
import { type Editor, startEditor } from './client.js';
import { CARELESS, PLAYBOOK } from './samples.js';
import { long } from '../../long.js';

const test = suite('cli: the language server');

async function withEditor(files, use: (editor: Editor, folder: string) => Promise<void>, options = {}) {
  const { folder, remove } = folderWith(files);
  const editor = await startEditor(folder, options);
  try {
    await use(editor, folder);
    assert.is(await editor.stop(), 0);
  } finally {
    editor.server.kill();
    remove();
  }
}

const brief = (diagnostics) => diagnostics.map(({ range, code }) => `${range.start.line + 1} ${code}`);

async function open(editor: Editor, file: string, text: string) {
  await editor.type(file, text);
  return editor.settled(file);
}

const REBOOT = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: reboot }
spec:
  steps:
    - id: first
      action: reboot
      node: cp-1
    - id: second
      action: reboot
      node: cp-2
`;

test('a script that was never saved gets its mistake at once, and its quick fix removes it without a write', () =>
  withEditor({}, async (editor, folder) => {
    const [mistake, ...others] = await editor.type('patch.sh', CARELESS);
    assert.equal([brief([mistake]), others], [['4 drain/failure-ignored'], []]);
    assert.is(mistake.source, 'premortem');
    assert.ok(mistake.relatedInformation.length > 0);
    const [fix] = await editor.actions('patch.sh', 4);
    assert.is(fix.edit.documentChanges[0].textDocument.version, 1);
    const repaired = editor.edited('patch.sh', fix);
    assert.is(repaired, CARELESS.replace('=10m || true', '=10m || exit 1'));
    assert.equal(await editor.type('patch.sh', repaired), []);
    assert.equal(await editor.settled('patch.sh'), []);
    assert.equal(readdirSync(folder), []);
  }));

long(test)('the quick fix is the edit of fix, also with CRLF and without a final line break', () =>
  withEditor({}, async (editor, folder) => {
    const texts = { 'crlf.yml': PLAYBOOK.replaceAll('\n', '\r\n'), 'open.sh': CARELESS.trimEnd() };
    for (const [file, text] of Object.entries(texts)) {
      const [{ range }] = await open(editor, file, text);
      const [fix] = await editor.actions(file, range.start.line + 1);
      writeFileSync(join(folder, file), text);
      premortem(['fix', '--write', file], { cwd: folder });
      assert.is(editor.edited(file, fix), readFileSync(join(folder, file), 'utf8'));
    }
  }),
);

long(test)('each diagnostic of the examples is a finding of lint at that line, and no mistake of lint is missing', async () => {
  const files = ['runbooks/shell/reboot-control-plane.sh', 'runbooks/ansible/reboot.yml', 'runbooks/markdown/kernel-update.md'];
  const folder = join(root, 'examples');
  const editor = await startEditor(folder);
  for (const file of files) {
    const shown = brief(await open(editor, file, readFileSync(join(folder, file), 'utf8')));
    const lines = premortem(['lint', file, '-f', 'concise'], { cwd: folder }).stdout.split('\n');
    const placed = (some) => some.map((line) => line.replace(/^[^:]+:(\d+):.*\[(.*)\]$/, '$1 $2'));
    const mistakes = placed(lines.filter((line) => line.includes('; fix: ')));
    assert.ok(mistakes.length > 0, file);
    assert.ok(new Set(mistakes).isSubsetOf(new Set(shown)), `${file}: ${shown.join()}`);
    assert.ok(new Set(shown).isSubsetOf(new Set(placed(lines))), `${file}: ${shown.join()}`);
  }
  assert.is(await editor.stop(), 0);
});

test('a YAML plan gets its mistakes first, then the outage with its causes in the cluster, and a hover', () =>
  withEditor({ 'cluster.yaml': FRAGILE }, async (editor) => {
    const first = await editor.type('plan.yaml', REBOOT);
    assert.ok(first.some(({ code }) => code === 'plan/no-drain'));
    const harms = (await editor.settled('plan.yaml')).flatMap(({ message, relatedInformation }) => [{ message }, ...relatedInformation]);
    assert.match(harms.map(({ message }) => message).join('\n'), /DNS/);
    assert.match(await editor.hover('plan.yaml', 8), /^Line 6 is a step: reboot\. Nodes: cp-1\.\n[^]*- DNS lookups/);
    assert.equal(editor.progress.slice(0, 1), ['begin']);
  }));

test('a cluster is read again when its file appears, changes or breaks', () =>
  withEditor({}, async (editor, folder) => {
    const script = 'ssh cp-1 sudo reboot\n';
    const mentions = (pattern) => () => pattern.test(JSON.stringify(editor.diagnostics('boot.sh')));
    await open(editor, 'boot.sh', script);
    assert.not.ok(mentions(/DNS lookups/)());
    writeFileSync(join(folder, 'cluster.yaml'), FRAGILE);
    await editor.until(mentions(/DNS lookups/));
    writeFileSync(join(folder, 'cluster.yaml'), `${INVENTORY}  nodes: [\n`);
    await editor.until(mentions(/input\/syntax/));
    assert.is(editor.diagnostics('boot.sh')[0].relatedInformation[0].location.uri, editor.uriOf('cluster.yaml'));
    rmSync(join(folder, 'cluster.yaml'));
    await editor.until(() => !mentions(/input\/syntax|DNS lookups/)());
  }));

test('a mistake in an included file stands there, and follows the unsaved text of that file', () => {
  const [head, body] = [CARELESS.split('\n').slice(0, 2), CARELESS.split('\n').slice(2)];
  const library = `maintain() {\n${body.join('\n')}}\n`;
  return withEditor({ 'lib.sh': library }, async (editor) => {
    assert.equal(await open(editor, 'main.sh', `${head.join('\n')}\nsource ./lib.sh\nmaintain\n`), []);
    assert.equal(brief(editor.diagnostics('lib.sh')), ['3 drain/failure-ignored']);
    await open(editor, 'lib.sh', library);
    const [fix] = await editor.actions('lib.sh', 3);
    assert.equal(await open(editor, 'lib.sh', editor.edited('lib.sh', fix)), []);
    await editor.close('lib.sh');
    await editor.until(() => editor.diagnostics('lib.sh').length === 1);
    await editor.close('main.sh');
    await editor.until(() => editor.diagnostics('lib.sh').length === 0);
  });
});

test('a task file is checked through its playbook, which need not be open', () => {
  const task = (command) => `- command: kubectl ${command} {{ inventory_hostname }}\n  delegate_to: localhost\n`;
  const careless = `${task('drain --ignore-daemonsets --timeout=10m')}- reboot:\n${task('wait --for=condition=Ready --timeout=10m node')}`;
  const careful = careless + task('uncordon');
  const file = 'roles/patch/tasks/main.yml';
  const files = { 'patch.yml': '- hosts: k8s_workers\n  serial: 1\n  roles: [patch]\n', [file]: careful };
  return withEditor(files, async (editor) => {
    assert.equal(brief(await open(editor, file, careful)), []);
    assert.match(brief(await open(editor, file, careless)).join(), 'plan/not-undone');
  });
});

test('the answers to a question are quick fixes, and none of them is preferred or accepts a risk', () =>
  withEditor({ 'cluster.yaml': INVENTORY }, async (editor) => {
    const script = 'set -e\nnode=worker-3\nkubectl cordon "$node"\n./flash-bios.sh "$node"\nkubectl uncordon "$node"\n';
    assert.ok(brief(await open(editor, 'flash.sh', script)).includes('4 input/plan'));
    const answers = await editor.actions('flash.sh', 4);
    assert.equal(
      answers.map(({ title, isPreferred }) => [title, isPreferred]),
      [
        ['Answer for this line: # premortem: changes nothing in the cluster', false],
        ['Answer for this line: # premortem: stops $node', false],
        ['Answer everywhere: `./flash-bios.sh *` changes nothing in the cluster', false],
        ['Answer everywhere: `./flash-bios.sh $node *` stops $node', false],
      ],
    );
    const [created, { edits }] = answers[3].edit.documentChanges;
    assert.match(created.uri, /premortem\.yaml$/);
    assert.match(edits[0].newText, /^commands:\n {2}- \{ run: "?\.\/flash-bios\.sh \$node \*"?, does: "?stops \$node"? \}\n$/);
    const after = brief(await open(editor, 'flash.sh', editor.edited('flash.sh', answers[1])));
    assert.ok(after.some((one) => one.endsWith('plan/no-drain')) && !after.some((one) => one.endsWith('input/plan')), after.join());
  }));

test('the answer to a guess creates its file through the client, and is left out if the client cannot', async () => {
  const file = 'runbooks/markdown/kernel-update.md';
  const folder = join(root, 'examples');
  const counts = [];
  for (const options of [{}, { capabilities: {} }]) {
    const editor = await startEditor(folder, options);
    const guess = (await open(editor, file, readFileSync(join(folder, file), 'utf8'))).find(({ code }) => code === 'input/guess');
    const answers = await editor.actions(file, guess.range.start.line + 1);
    counts.push(answers.filter(({ edit }) => edit.documentChanges[0].kind === 'create').length);
    await editor.stop();
  }
  assert.equal(counts, [2, 0]);
  assert.not.ok(existsSync(join(folder, `${file}.answers.yaml`)));
});

test('the configuration applies as in lint, and a broken one is reported instead of a clean file', () =>
  withEditor({ 'premortem.yaml': 'disable: [drain/failure-ignored]\n' }, async (editor, folder) => {
    assert.equal(await editor.type('patch.sh', CARELESS), []);
    assert.equal(await editor.settled('patch.sh'), []);
    writeFileSync(join(folder, 'premortem.yaml'), 'disable: [\n');
    await editor.until(() => editor.diagnostics('patch.sh').some(({ severity }) => severity === 1));
    assert.match(JSON.stringify(editor.diagnostics('patch.sh')), 'premortem.yaml');
  }));

test('a file that touches no cluster gets nothing, even if it or the configuration is broken', () =>
  withEditor({ 'premortem.yaml': 'disable: [\n', 'cluster.yaml': INVENTORY }, async (editor) => {
    const files = {
      'build.sh': '#!/bin/sh\nmake all\nif [ -f\n',
      'README.md': '# Notes\n\nRun `npm test`.\n',
      'values.yaml': 'replicas: [\n',
      'main.py': 'print("kubectl")\n',
    };
    for (const [file, text] of Object.entries(files)) {
      assert.equal(await open(editor, file, text), [], file);
      assert.is(await editor.hover(file, 1), undefined);
    }
  }));

test('no prefix of a script, a playbook or a plan is a crash, and a syntax error stands alone', () =>
  withEditor({ 'cluster.yaml': INVENTORY }, async (editor) => {
    const broken = { 'patch.sh': `${CARELESS}if [ "`, 'play.yml': `${PLAYBOOK}    - name: [`, 'plan.yaml': `${REBOOT}    - { id` };
    for (const [file, text] of Object.entries(broken)) {
      for (let length = 1; length < text.length; length += 17) {
        const diagnostics = await editor.type(file, text.slice(0, length));
        assert.not.match(JSON.stringify(diagnostics), 'was not checked');
        assert.ok(diagnostics.length === 1 || diagnostics.every(({ code }) => code !== 'input/syntax'));
      }
      assert.equal(
        (await open(editor, file, text)).map(({ code }) => code),
        ['input/syntax'],
      );
    }
  }));

test('an edit keeps the simulated diagnostics of the other lines, and no older result follows it', () =>
  withEditor({ 'cluster.yaml': FRAGILE }, async (editor) => {
    const before = await open(editor, 'plan.yaml', REBOOT);
    const moved = await editor.type('plan.yaml', `# One more line\n${REBOOT}`);
    assert.equal(
      moved.map(({ range, message }) => [range.start.line - 1, message]),
      before.map(({ range, message }) => [range.start.line, message]),
    );
    const cancelled = editor.hover('plan.yaml', 7);
    await editor.type('plan.yaml', REBOOT.replaceAll('reboot\n      node:', 'cordon\n      node:'));
    assert.is(await cancelled, undefined);
    assert.not.match(JSON.stringify(await editor.settled('plan.yaml')), 'DNS');
    const versions = editor.published.map(({ version }) => version);
    assert.equal(versions, [1, 1, 2, 3, 3]);
  }));

test('no credential reaches a diagnostic or a hover', () =>
  withEditor({ 'cluster.yaml': INVENTORY }, async (editor) => {
    await open(editor, 'flash.sh', 'kubectl cordon worker-3\n./flash.sh --password hunter2hunter2 worker-3\nssh worker-3 sudo reboot\n');
    const hovers = await Promise.all([1, 2, 3].map((line) => editor.hover('flash.sh', line)));
    assert.ok(editor.diagnostics('flash.sh').length > 0 && hovers.every(Boolean));
    assert.not.match(JSON.stringify([editor.published, hovers]), 'hunter2');
  }));

test('the single file serves the same without threads', () =>
  withEditor(
    {},
    async (editor) => {
      assert.equal(brief(await open(editor, 'patch.sh', CARELESS)), ['4 drain/failure-ignored']);
      assert.is((await editor.actions('patch.sh', 4)).length, 1);
    },
    { command: [process.execPath, join(root, 'dist/premortem.mjs')] },
  ));

test('only the chunk of lsp loads the library of the protocol', () => {
  const chunks = join(root, 'dist/cli');
  const having = (text) =>
    readdirSync(chunks).filter((name) => name.endsWith('.cjs') && readFileSync(join(chunks, name), 'utf8').includes(text));
  assert.equal(having('textDocument/didOpen'), ['language-server.cjs']);
  assert.equal(having('./language-server.cjs'), ['lsp.cjs']);
  assert.equal(
    having('./lsp.cjs').filter((name) => !readFileSync(join(chunks, name), 'utf8').includes('load:()=>')),
    [],
  );
});

test('the server ends when its input does', () => {
  assert.is(premortem(['lsp', '--stdio'], { input: '' }).stdout, '');
});

test.run();
