/** A change cannot excuse itself with a row of `commands`. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith, DRAIN, type Files, loop, UNCORDON } from '../../../advice/mistakes/cluster.js';
import { put, repository } from '../../../cli/git.js';
import { folderWith, premortem } from '../../../cli/premortem.js';

const test = suite('the rows of commands in a change');

const PLANS = 'plans: [p.sh]\n';
const BASE = { 'cluster.json': clusterWith(), 'p.sh': loop('w-3', DRAIN, UNCORDON), 'premortem.yaml': PLANS };
const COMMAND = { 'p.sh': loop('w-3', DRAIN, './chat.sh "$node"', UNCORDON) };
const ROW = { 'premortem.yaml': `${PLANS}commands:\n  - { run: ./chat.sh *, does: changes nothing in the cluster }\n` };

function change(before: Files, edits: Files, ...command: string[]) {
  const { folder, remove } = folderWith(before);
  try {
    repository(folder);
    put(folder, edits);
    return premortem(command, { cwd: folder });
  } finally {
    remove();
  }
}

for (const command of [
  ['diff', 'HEAD'],
  ['lint', '--changed-since', 'HEAD'],
]) {
  test(`${command[0]} fails a change that brings a command with its row`, () => {
    const { status, stdout } = change(BASE, { ...COMMAND, ...ROW }, ...command);
    assert.is(status, 1, stdout);
  });

  test(`${command[0]} passes a row of its own, and then the command`, () => {
    assert.is(change(BASE, ROW, ...command).status, 0);
    assert.is(change({ ...BASE, ...ROW }, COMMAND, ...command).status, 0);
  });
}

test('diff names a new row, and applies neither a reworded nor a removed one', () => {
  assert.match(
    change(BASE, ROW, 'diff', 'HEAD').stdout,
    /declares that the command `.\/chat.sh \*` changes nothing .* only once it is merged/,
  );
  const narrower = { 'premortem.yaml': ROW['premortem.yaml'].replace('*', 'begin') };
  assert.is(change({ ...BASE, ...narrower }, { ...COMMAND, ...ROW }, 'diff', 'HEAD').status, 1);
  assert.is(change({ ...BASE, ...ROW }, { ...COMMAND, 'premortem.yaml': PLANS }, 'diff', 'HEAD').status, 1);
});

test.run();
