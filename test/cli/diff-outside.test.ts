/**
 * `diff` with submodules and with files that are in no revision (git-ignored, or outside the repository). An unchanged checkout has no
 * difference, and files that were read from the working tree are listed.
 */
import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { git, put, repository } from './git.js';
import { folderWith, FRAGILE, PLAN, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli/diff-outside');

const plan = (named: string, minutes = 5) =>
  PLAN.replace('inventory: inventory.yaml', `inventory: ${named}`).replace(
    '{ id: only, action: wait, duration: 1m }',
    `{ id: first, action: reboot, node: cp-1, mode: abrupt, duration: ${minutes}m }`,
  );

/** A repository below a folder, compared with its last commit; `there` runs before that, in the repository. */
function unchanged(
  outside: Readonly<Record<string, string>>,
  inside: Readonly<Record<string, string>>,
  there: (repo: string) => void = () => undefined,
) {
  const { folder, remove } = folderWith(outside);
  const repo = join(folder, 'a/repo');
  const env = { TMPDIR: join(folder, 'tmp') };
  try {
    mkdirSync(env.TMPDIR);
    put(repo, inside);
    repository(repo);
    there(repo);
    const clean = git(repo, 'status', '--porcelain');
    const result = premortem(['diff', 'HEAD'], { cwd: repo, env });
    put(repo, { 'plan.yaml': inside['plan.yaml']!.replace('5m', '25m') });
    const worse = premortem(['diff', 'HEAD'], { cwd: repo, env });
    assert.equal([clean, readdirSync(env.TMPDIR)], ['', []]);
    assert.is(worse.status, 1, worse.stdout);
    return result;
  } finally {
    remove();
  }
}

long(test)('a git-ignored inventory that a plan references is read from the working tree for both sides', () => {
  const { stdout, status } = unchanged({}, { 'plan.yaml': plan('facts/inventory.yaml'), '.gitignore': 'facts/\nlocal.yaml\n' }, (repo) =>
    put(repo, { 'facts/inventory.yaml': FRAGILE, 'local.yaml': plan('nowhere.yaml') }),
  );
  assert.is(status, 0, stdout);
  assert.match(
    stdout,
    /^No finding has changed: \d+ findings as before\.\nfacts\/inventory\.yaml is not under HEAD: used as it is now\.\n(\d+) of \1 plan steps? simulated after the change\.\n$/,
  );
});

long(test)('inventories and configurations outside the repository are used as they are now', () => {
  const { stdout, status } = unchanged(
    {
      'premortem.yaml': 'locked: [outage/*]\n',
      'a/shared/inventory.yaml': FRAGILE,
      'a/shared/base.yaml': 'severity: { outage/node-not-ready: error }\n',
    },
    { 'plan.yaml': plan('../shared/inventory.yaml'), 'premortem.yaml': 'extends: ../shared/base.yaml\n' },
  );
  assert.is(status, 0, stdout);
  assert.match(stdout, /^No finding has changed/);
  assert.match(
    stdout,
    /^\.\.\/\.\.\/premortem\.yaml, \.\.\/shared\/base\.yaml and \.\.\/shared\/inventory\.yaml are not under HEAD: used as they are now\.$/m,
  );
});

long(test)('a ** glob finds inventories outside the repository', () => {
  const { stdout, status } = unchanged({ 'shared/clusters/a/inventory.yaml': FRAGILE }, { 'plan.yaml': plan("'../../**/inventory.yaml'") });
  assert.is(status, 0, stdout);
  assert.match(
    stdout,
    /^No finding has changed: [1-9]\d* findings as before\.\n\.\.\/\.\.\/shared\/clusters\/a\/inventory\.yaml is not under HEAD/,
  );
});

test('a tracked symlink to a file outside the repository is followed only if the working tree has it too', () => {
  const { folder, remove } = folderWith({ 'shared/inventory.yaml': FRAGILE, 'repo/plan.yaml': plan('inventory.yaml') });
  symlinkSync('../shared/inventory.yaml', join(folder, 'repo/inventory.yaml'));
  repository(join(folder, 'repo'));
  const { stdout, status } = premortem(['diff', 'HEAD'], { cwd: join(folder, 'repo') });
  rmSync(join(folder, 'repo/inventory.yaml'));
  writeFileSync(join(folder, 'repo/inventory.yaml'), FRAGILE);
  const other = premortem(['diff', 'HEAD'], { cwd: join(folder, 'repo') });
  remove();
  assert.is(status, 0, stdout);
  assert.match(stdout, /^No finding has changed/);
  assert.is(other.status, 1, 'what the working tree does not lead to is not read');
});

long(test)(
  'an unchanged repository has no diff with symlinked directories, HAProxy configuration, extensionless files and git filters',
  () => {
    const haproxy = 'frontend api\n  bind 10.0.0.5:6443\n  default_backend api\nbackend api\n  server cp-1 cp-1:6443 check\n';
    const { stdout, status } = unchanged(
      {},
      { 'plan.yaml': plan('[clusters/prod/facts, clusters/prod/haproxy.cfg]'), 'real/prod/haproxy.cfg': haproxy },
      (repo) => {
        git(repo, 'config', 'filter.other.clean', 'tr a-z b-za');
        git(repo, 'config', 'filter.other.smudge', 'tr b-za a-z');
        put(repo, { '.gitattributes': 'facts filter=other\n', 'real/prod/facts': FRAGILE });
        symlinkSync('real', join(repo, 'clusters'));
        git(repo, 'add', '-A');
        git(repo, 'commit', '-qm', 'second');
      },
    );
    assert.is(status, 0, stdout);
    assert.match(stdout, /^No finding has changed: [1-9]\d* findings as before\.\n(\d+) of \1 plan steps? simulated after the change\.\n$/);
  },
);

long(test)('files outside a sparse checkout are reported, and do not count as removed', () => {
  const all = { 'clusters/a.yaml': FRAGILE, 'clusters/b.yaml': FRAGILE.replace('name: small', 'name: other') };
  const { stdout, status } = unchanged({}, { 'plan.yaml': plan("'clusters/*.yaml'"), ...all }, (repo) =>
    git(repo, 'sparse-checkout', 'set', '--no-cone', '/*', '!/clusters/b.yaml'),
  );
  assert.is(status, 0, stdout);
  assert.match(
    stdout,
    /^No finding has changed: [1-9]\d* findings as before\.\n1 document outside this sparse checkout was not compared\.\n(\d+) of \1 plan steps? simulated after the change\.\n$/,
  );
});

long(test)('each side uses its own commit of a submodule, and a missing one is reported', () => {
  const { folder, remove } = folderWith({ 'mod/plan.yaml': plan('inventory.yaml'), 'mod/inventory.yaml': FRAGILE, 'repo/README': '' });
  const [mod, repo] = [join(folder, 'mod'), join(folder, 'repo')];
  const diff = (...revisions: string[]) => premortem(['diff', ...revisions], { cwd: repo });
  try {
    repository(mod);
    repository(repo);
    git(repo, '-c', 'protocol.file.allow=always', 'submodule', '--quiet', 'add', mod, 'the mod');
    git(repo, 'commit', '-qm', 'submodule');
    const same = diff('HEAD');
    assert.is(same.status, 0, same.stdout);
    assert.match(
      same.stdout,
      /^No finding has changed: [1-9]\d* findings as before\.\n(\d+) of \1 plan steps? simulated after the change\.\n$/,
    );
    put(join(repo, 'the mod'), { 'plan.yaml': plan('inventory.yaml', 25) });
    git(join(repo, 'the mod'), 'commit', '-qam', 'longer');
    git(repo, 'commit', '-qam', 'bump');
    for (const revisions of [['HEAD~1'], ['HEAD~1', 'HEAD']]) {
      const bumped = diff(...revisions);
      assert.is(bumped.status, 1);
      assert.match(bumped.stdout, /a DNS outage gets worse/);
    }
    git(repo, 'update-index', '--cacheinfo', `160000,${'1'.repeat(40)},the mod`);
    git(repo, 'commit', '-qm', 'a commit that is not here');
    const missing = diff('HEAD');
    assert.is(missing.status, 0, missing.stdout);
    assert.match(
      missing.stdout,
      /^The submodule the mod does not have the commit 1{12} here: it was not compared, and both sides use its current state\.$/m,
    );
    git(repo, 'submodule', '--quiet', 'deinit', '-f', 'the mod');
    assert.match(diff('HEAD').stdout, /^The submodule the mod is not checked out here: nothing in it was compared\.$/m);
  } finally {
    remove();
  }
});

test.run();
