import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readTextFile, walk } from '../../src/project/discovery/files.js';
import { glob } from '../../src/project/discovery/glob.js';

const files = suite<{ folder: string }>('cli/files');

files.before.each((context) => {
  context.folder = mkdtempSync(join(tmpdir(), 'premortem-'));
});
files.after.each(({ folder }) => rmSync(folder, { recursive: true, force: true }));

function write(folder: string, ...names: string[]) {
  for (const name of names) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), name);
  }
}
const below = (folder: string, found: { file: string }[] | readonly { file: string }[]) =>
  found.map(({ file }) => file.slice(folder.length + 1));

files('walks a directory in sorted order and skips unrelated files, .git and node_modules', ({ folder }) => {
  write(
    folder,
    'b.yaml',
    'a/z.json',
    'a/b.yml',
    'bigip.conf',
    'haproxy.cfg',
    'notes.md',
    '.git/x.yaml',
    'node_modules/x/y.yaml',
    'premortem.yaml',
    'run.sh',
  );
  const { candidates, folder: isFolder } = walk(folder);
  assert.equal(below(folder, candidates), ['a/b.yml', 'a/z.json', 'b.yaml', 'bigip.conf', 'haproxy.cfg']);
  assert.is(isFolder, true);
  assert.ok(candidates.every(({ asked }) => !asked));
});

files('reads a file that is given as an argument, whatever its name', ({ folder }) => {
  write(folder, 'dump');
  assert.equal(walk(join(folder, 'dump')).candidates, [{ file: join(folder, 'dump'), asked: true }]);
});

files('reports the offset of the first undecodable byte', ({ folder }) => {
  const file = join(folder, 'x.yaml');
  const at = (...parts: (string | number[])[]) => {
    writeFileSync(file, Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : Buffer.from(part)))));
    const content = readTextFile(file);
    return typeof content === 'string' ? undefined : content.undecodable?.at;
  };
  assert.is(at('name: Zürich 🚆\n'), undefined);
  assert.is(at('a: ü🚆\nname: caf', [0xe9], '\nb: 1\n'), 16);
  assert.is(at('a: 1\n'.repeat(99_999), 'b: ', [0xe9], '\n', 'c: ü\n'), 99_999 * 5 + 3);
  assert.is(at('a\0', [0xe9]), undefined, 'what holds nulls is no text');
});

files('follows symlinks and terminates on symlink cycles', ({ folder }) => {
  write(folder, 'real/x.yaml');
  symlinkSync('..', join(folder, 'real/up'));
  symlinkSync('real', join(folder, 'alias'));
  symlinkSync('nowhere', join(folder, 'dangling.yaml'));
  symlinkSync('self.yaml', join(folder, 'self.yaml'));
  const { candidates, unreadable } = walk(folder);
  assert.equal(below(folder, candidates), ['alias/x.yaml']);
  assert.equal(below(folder, unreadable), ['dangling.yaml', 'self.yaml']);
});

files('refuses a directory with more than 10,000 documents', ({ folder }) => {
  mkdirSync(join(folder, 'many'));
  for (let i = 0; i <= 10_000; i++) writeFileSync(join(folder, 'many', `${i}.yaml`), '');
  const { candidates, unreadable } = walk(folder);
  assert.equal(candidates, []);
  assert.is(unreadable.length, 1);
  assert.match(unreadable[0]!.why, /more than 10000 documents .* a more specific directory/);
});

files('says why a path cannot be read', ({ folder }) => {
  assert.equal(walk(join(folder, 'gone.yaml')).unreadable, [{ file: join(folder, 'gone.yaml'), why: 'there is no such file or folder' }]);
  assert.equal(readTextFile(join(folder, 'gone.yaml')), { file: join(folder, 'gone.yaml'), why: 'there is no such file or folder' });
  assert.match((readTextFile(folder) as { why: string }).why, /folder/);
});

files('decodes the text encodings that PowerShell writes', ({ folder }) => {
  writeFileSync(join(folder, 'le.json'), Buffer.concat([Buffer.from([0xff, 0xfe]), Buffer.from('{"ä":1}', 'utf16le')]));
  writeFileSync(join(folder, 'be.json'), Buffer.concat([Buffer.from([0xfe, 0xff]), Buffer.from('{"ä":1}', 'utf16le').swap16()]));
  assert.is(readTextFile(join(folder, 'le.json')), '{"ä":1}');
  assert.is(readTextFile(join(folder, 'be.json')), '{"ä":1}');
});

files('expands glob patterns in sorted order, without dot directories', ({ folder }) => {
  write(
    folder,
    'prod-b/inventory.yaml',
    'prod-a/inventory.yaml',
    'prod-a/deep/er/inventory.yaml',
    '.x/inventory.yaml',
    'prod-a/other.yaml',
  );
  const found = (pattern: string) => glob(join(folder, pattern)).map((file) => file.slice(folder.length + 1));
  assert.equal(found('*/inventory.yaml'), ['prod-a/inventory.yaml', 'prod-b/inventory.yaml']);
  assert.equal(found('**/inventory.yaml'), ['prod-a/deep/er/inventory.yaml', 'prod-a/inventory.yaml', 'prod-b/inventory.yaml']);
  assert.equal(found('prod-?'), ['prod-a', 'prod-b']);
  assert.equal(found('prod-a/../prod-b/*.yaml'), ['prod-b/inventory.yaml']);
  assert.equal(found('nothing/*.yaml'), []);
  assert.equal(found('prod-a/oth(er|).y*'), [], 'a pattern is no regular expression');
});

files.run();
