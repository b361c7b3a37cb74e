/** `diff` in a CI job that edits its checkout. */
import { readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { git, put, repository } from '../cli/git.js';
import { folderWith, premortem } from '../cli/premortem.js';
import { propertyTests, randomIntegers } from '../property.js';
import { budget, deployment, texts } from './pull-request.js';
import { long } from '../long.js';

const test = suite('gitops: in a CI job');
const property = propertyTests(test);

const withImage = (tag, name = 'web') => deployment(2, { containers: [{ name, image: `example.com/app:${tag}` }] }, name);

function edit(folder, files) {
  put(folder, texts(files));
  for (const [file, content] of Object.entries(files)) if (content === undefined) rmSync(join(folder, file));
}

function commit(folder, files) {
  edit(folder, files);
  git(folder, 'add', '-A');
  git(folder, 'commit', '-qm', 'change');
}

const removals = [];
test.after.each(() => removals.splice(0).forEach((remove) => remove()));

function checkout(committed, edits = {}) {
  const { folder, remove } = folderWith(texts({ 'apps/web.yaml': withImage('one'), 'apps/db.yaml': withImage('one', 'db') }));
  removals.push(remove);
  repository(folder);
  commit(folder, committed);
  edit(folder, edits);
  const run = (line, CI = 'true') => premortem(line.split(' '), { cwd: folder, env: { CI } });
  const effects = (line, CI?) => (JSON.parse(run(`diff ${line} -f json`, CI).stdout).effects ?? []).flatMap(({ objects }) => objects);
  return { folder, run, effects };
}

const README = { 'README.md': 'text' };
const EDITS = [
  (name) => ({ [`apps/${name}.yaml`]: withImage('two', name) }),
  (name) => ({ [`apps/${name}.yaml`]: undefined }),
  (name) => ({ [`generated/${name}/budget.yaml`]: budget({ maxUnavailable: 0 }, name) }),
  (name) => ({ [`apps/${name}.yaml`]: undefined, [`apps/${name}.dec.yaml`]: withImage('two', name) }),
];

property('with a change of the README only, no edit of the job has an effect', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 10, inCi: 2 }, (seed, checked) => {
    const below = randomIntegers(seed);
    const edits = { ...EDITS[below(EDITS.length)]('web'), ...EDITS[below(EDITS.length)]('db'), ...(below(2) && { 'README.md': 'more' }) };
    const { folder, run, effects } = checkout(README, edits);
    if (below(2)) git(folder, 'add', '-A');
    const status = git(folder, 'status', '--short');
    assert.equal(effects('HEAD^'), []);
    assert.is(run('lint --gitops --changed-since HEAD^').status, 0);
    assert.is(effects('HEAD^ --uncommitted').length, 2);
    assert.is(git(folder, 'status', '--short'), status);
    checked();
  }),
);

long(test)('uncommitted edits count outside CI, and against HEAD itself', () => {
  const { run, effects } = checkout(README, EDITS[0]('web'));
  assert.equal([effects('HEAD^', '').length, effects('HEAD^', 'false').length, effects('HEAD').length], [1, 1, 1]);
  assert.match(run('diff HEAD^ -f json').stdout, "The job's edits of apps/web.yaml are no part of the change");
});

long(test)('an edit of the job does not hide a committed change of the same file', () => {
  const { effects } = checkout({ 'apps/web.yaml': withImage('two') }, { 'apps/web.yaml': withImage('one') });
  assert.match(effects('HEAD^')[0].details.join(), /app:one to .*two/);
});

long(test)('a Terraform output of the job is part of the change', () => {
  const { run } = checkout(README, { 'state.json': '{"terraform_version": "1.9.0", "values": {}}' });
  assert.match(run('diff HEAD^').stdout, 'state.json');
});

test("nothing is written through a link into the user's folders", () => {
  const { folder, run } = checkout({ '.gitignore': '/private/\n' }, { 'private/key.txt': 'kept' });
  symlinkSync('private', join(folder, 'keys'));
  commit(folder, {});
  commit(folder, { keys: undefined });
  put(folder, { 'keys/key.txt': 'other' });
  assert.is(run('diff HEAD^').status, 0);
  assert.is(readFileSync(join(folder, 'private/key.txt'), 'utf8'), 'kept');
});

long(test)("a value that git does not store is in neither the job's log nor a file", () => {
  const { folder, run } = checkout(README, { 'apps/budget.yaml': budget({ maxUnavailable: 0 }, 'quince', 'web') });
  for (const command of ['diff HEAD', 'lint --gitops']) {
    assert.match(run(command, '').stdout, 'quince');
    const { stdout, stderr } = run(command);
    run(`${command} -f pretty -o .report`, '');
    assert.not.match(stdout + stderr + readFileSync(join(folder, '.report'), 'utf8'), 'quince');
  }
});

test('the values of a submodule are masked on both sides', () => {
  const [inner, { folder, run }] = [
    checkout({ 'apps/web.yaml': withImage('quince') }),
    checkout({ 'apps/web.yaml': undefined, 'apps/db.yaml': undefined }),
  ];
  git(folder, '-c', 'protocol.file.allow=always', 'submodule', '-q', 'add', inner.folder, 'private');
  commit(folder, {});
  commit(join(folder, 'private'), { 'apps/web.yaml': withImage('medlar') });
  commit(folder, {});
  const { stdout } = run('diff HEAD^ -f markdown');
  assert.match(stdout, 'restart');
  assert.not.match(stdout, /quince|medlar/);
});

test('the error for a missing revision names fetch-depth', () => assert.match(checkout(README).run('diff HEAD~5').stderr, 'fetch-depth'));

test.run();
