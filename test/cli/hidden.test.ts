/** A plan that a change makes unrecognizable, or moves where it is not read, does not count as deleted. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { git, put, repository } from './git.js';
import { folderWith, INVENTORY, PLAN, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli/hidden');

function changed(change: (folder: string) => void, ...paths: readonly string[]) {
  const { folder, remove } = folderWith({
    'plans/plan.yaml': PLAN.replace('inventory.yaml', '../inventory.yaml'),
    'inventory.yaml': INVENTORY,
  });
  try {
    repository(folder);
    change(folder);
    git(folder, 'add', '-A');
    const since = premortem(['lint', '-q', '-f', 'concise', '--changed-since', 'HEAD', ...paths], { cwd: folder });
    const diff = premortem(['diff', '-q', 'HEAD'], { cwd: folder });
    return { since, diff, statuses: [since.status, diff.status] };
  } finally {
    remove();
  }
}

long(test)('a plan that was replaced by unrecognized content counts as unreadable', () => {
  const text = `text: |\n${PLAN.replace(/^/gm, '  ')}\n`;
  const { since, diff, statuses } = changed((folder) => put(folder, { 'plans/plan.yaml': text }));
  assert.equal(statuses, [2, 2]);
  assert.match(
    since.stdout,
    /^plans\/plan\.yaml:1:1: error this file contained a plan before this change, and is no longer read \[input\/file\]$/m,
  );
  assert.match(diff.stdout, /^plans\/plan\.yaml CANNOT BE READ after the change: it is not compared/m);
  assert.not.match(diff.stdout, /^ {2}gone/m);
  assert.is(changed((folder) => put(folder, { 'plans/plan.yaml': text }), 'inventory.yaml').since.status, 0, 'it was not asked for');
});

long(test)('a plan that was moved to a directory that lint skips is reported', () => {
  const { since, statuses } = changed((folder) => {
    mkdirSync(join(folder, '.done'));
    git(folder, 'mv', 'plans/plan.yaml', '.done/plan.yaml');
  });
  assert.equal(statuses, [1, 0]);
  assert.match(since.stdout, /^\.done\/plan\.yaml:1:1: warning this was the plan plans\/plan\.yaml, and is not read under its new name/m);
});

test('the findings of a deleted plan count as fixed', () => {
  const { since, statuses } = changed((folder) => git(folder, 'rm', '-q', 'plans/plan.yaml'));
  assert.equal(statuses, [0, 0]);
  assert.not.match(since.stdout, /input\/file/);
});

test.run();
