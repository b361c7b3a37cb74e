import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, linkSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readTextFile } from '../../../src/project/discovery/files.js';
import { writeChanges } from '../../../src/project/system/write-changes.js';
import { folderWith, INVENTORY, premortem } from '../../cli/premortem.js';
import { requires } from '../../requires.js';
import { long } from '../../long.js';

const test = suite('writing changes');

test.before.each((context) => {
  Object.assign(context, folderWith({ 'plan.yaml': 'a: 1\n' }));
  context.file = join(context.folder, 'plan.yaml');
});
test.after.each(({ remove }) => remove());

function edit(file) {
  const content = readTextFile(file);
  const before = typeof content === 'string' ? content : content.undecodable.text;
  return writeChanges([{ file, before, after: before.replace('1', '2') }]);
}

test('UTF-16 stays UTF-16, in either byte order', ({ file }) => {
  for (const encode of [(text) => Buffer.from(text, 'utf16le'), (text) => Buffer.from(text, 'utf16le').swap16()]) {
    writeFileSync(file, encode('\ufeffa: 1 # é\n'));
    assert.is(edit(file), undefined);
    assert.equal(readFileSync(file), encode('\ufeffa: 2 # é\n'));
  }
});

test('undecodable bytes in a comment stay as they are', ({ file }) => {
  writeFileSync(file, Buffer.from('a: 1 # é\n', 'latin1'));
  assert.is(edit(file), undefined);
  assert.is(readFileSync(file, 'latin1'), 'a: 2 # é\n');
});

test('an edit that would lose undecodable bytes is refused', ({ file }) => {
  writeFileSync(file, Buffer.from('a: 1é\n', 'latin1'));
  assert.match(edit(file), /would lose bytes that are not valid UTF-8.*--encoding/);
  assert.is(readFileSync(file, 'latin1'), 'a: 1é\n');
});

test('writing to a read-only file is refused', ({ file }) => {
  chmodSync(file, 0o444);
  assert.match(edit(file), /is read-only/);
  assert.is(readFileSync(file, 'utf8'), 'a: 1\n');
});

test('a hard link to an edited file gets the new text', ({ file }) => {
  linkSync(file, `${file}.link`);
  assert.is(edit(file), undefined);
  assert.is(readFileSync(`${file}.link`, 'utf8'), 'a: 2\n');
});

// Only root can give a file to another owner.
const asRoot = requires(test, 'root', process.getuid?.() === 0);

asRoot('the owner and mode of an edited file are kept', ({ file }) => {
  chownSync(file, 1234, 1235);
  chmodSync(file, 0o640);
  assert.is(edit(file), undefined);
  const { uid, gid, mode } = statSync(file);
  assert.equal([uid, gid, mode & 0o777, readFileSync(file, 'utf8')], [1234, 1235, 0o640, 'a: 2\n']);
});

long(test)('the printed diff applies with git apply, with CRLF and a space in the name', ({ folder }) => {
  const plan = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: all }
spec:
  steps:
    - id: reboot
      action: reboot
      role: control-plane
`.replaceAll('\n', '\r\n');
  writeFileSync(join(folder, 'my plan.yaml'), plan);
  writeFileSync(join(folder, 'cluster.yaml'), INVENTORY);
  const { stdout } = premortem(['fix', 'my plan.yaml', 'cluster.yaml'], { cwd: folder });
  const { status, stderr } = spawnSync('git', ['apply'], { cwd: folder, input: stdout, encoding: 'utf8' });
  assert.is(status, 0, stderr + stdout);
  const fixed = readFileSync(join(folder, 'my plan.yaml'), 'utf8');
  assert.is.not(fixed, plan);
  assert.not.match(fixed, /[^\r]\n/);
});

test.run();
