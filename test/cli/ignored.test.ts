/** Git-ignored files are not read. The result is compared with the real git, for common and unusual patterns. */
import { relative } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { walk } from '../../src/project/discovery/files.js';
import { git, put, repository } from './git.js';
import { folderWith, INVENTORY, PLAN, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli: git-ignored files');

const PATHS = [
  'a.yaml',
  'b.yaml',
  'out/a.yaml',
  'out/deep/a.yaml',
  'c/out/a.yaml',
  'c/b.yaml',
  'c/d/b.yaml',
  'c/d/e/a.yaml',
  'x y/a.yaml',
  'c/[z].yaml',
  'c/#h.yaml',
  'c/!n.yaml',
  'out.yaml',
];
const PATTERNS = [
  ['out/'],
  ['/out'],
  ['out'],
  ['*.yaml', '!b.yaml'],
  ['c/*', '!c/b.yaml'],
  ['c/**/a.yaml'],
  ['**/d'],
  ['c/d/**'],
  ['**/e/a.yaml'],
  ['a.yam?', '# b.yaml'],
  ['[ab].yaml', '!/a.yaml'],
  ['[!a].yaml'],
  ['x\\ y', 'c/\\[z].yaml'],
  ['\\#h.yaml', '\\!n.yaml'],
  ['x y/   ', 'a.yaml\\ '],
  ['/c/d', '!/c/d'],
  ['c', '!c/d'],
  ['*', '!*/', '!c/**'],
  ['[', ']'],
  ['', '/', '!', '**'],
  ['A.yaml', 'OUT/'],
  ['[z-a].yaml', '[^a].yaml'],
  ['o*t', 'd/e/'],
  ['*a*b*c*d*e*f*g*h*i*'],
];

test('skips the same files as git for each .gitignore pattern, at the root and in a subdirectory', () => {
  for (const home of ['', 'c/']) {
    for (const patterns of PATTERNS) {
      const { folder, remove } = folderWith(Object.fromEntries(PATHS.map((path) => [path, 'a: 1\n'])));
      try {
        git(folder, 'init', '-q');
        put(folder, { [`${home}.gitignore`]: patterns.join('\n') });
        const expected = git(folder, 'ls-files', '-z', '--others', '--exclude-standard')
          .split('\0')
          .filter((name) => name.endsWith('.yaml'))
          .sort();
        const found = walk(folder).candidates.map(({ file }) => relative(folder, file));
        assert.equal(found.sort(), expected, JSON.stringify([home, patterns]));
      } finally {
        remove();
      }
    }
  }
});

test('a directory that a nested .gitignore re-includes is read, and outer patterns still apply in it', () => {
  const { folder, remove } = folderWith({
    '.gitignore': 'out/\nb.yaml\n',
    'c/.gitignore': '!out/\n',
    'c/out/a.yaml': '',
    'c/out/b.yaml': '',
  });
  git(folder, 'init', '-q');
  const found = walk(folder).candidates.map(({ file }) => relative(folder, file));
  remove();
  assert.equal(found, ['c/out/a.yaml']);
});

long(test)('ignored files are read if git tracks them or an argument names them; the rest is reported', () => {
  const { folder, remove } = folderWith({
    'plan.yaml': PLAN,
    'inventory.yaml': INVENTORY,
    'dumps/nodes.yaml': INVENTORY.replace('small', 'other'),
    '.gitignore': 'dumps/\ninventory.yaml\n',
  });
  const lint = (...args: string[]) => premortem(['lint', '-f', 'json', ...args], { cwd: folder });
  const clusters = (stdout: string): string[] => JSON.parse(stdout).believed.map(({ cluster }: { cluster: string }) => cluster);
  try {
    repository(folder);
    const named = lint();
    assert.equal(clusters(named.stdout), ['small'], 'the plan names it');
    assert.match(
      named.stderr,
      /git ignores dumps\/ and inventory\.yaml: skipped|git ignores dumps\/, inventory\.yaml: skipped|git ignores dumps\/: skipped/,
    );
    assert.equal(clusters(lint('dumps').stdout), ['other'], 'asked for');
    git(folder, 'rm', '-q', 'plan.yaml');
    assert.is(lint().status, 2, 'nothing is left to read');
    git(folder, 'add', '--force', 'dumps/nodes.yaml');
    const forced = lint();
    assert.equal(clusters(forced.stdout), ['other']);
    put(folder, { '.gitignore': 'clusters/\n', 'clusters/far/below/cluster.yaml': INVENTORY });
    assert.match(lint('.').stderr, /git ignores clusters\/: skipped/);
    git(folder, 'add', '--force', 'clusters');
    assert.equal(clusters(lint().stdout), ['other', 'small'], 'however far below the folder that is ignored');
  } finally {
    remove();
  }
});

test.run();
