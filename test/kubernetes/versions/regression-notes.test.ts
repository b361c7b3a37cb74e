import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, root } from '../../cli/premortem.js';

const test = suite('versions/regression-notes');

test('prints the notes about a regression that no row cites, with their release', () => {
  const note = (text, number) => `- ${text} (https://github.com/kubernetes/kubernetes/pull/${number})`;
  const lines = ['# v1.33.4', '### Bug or Regression', note('A bug', 1), note('A\n  regression', 2), note('A known regression', 133285)];
  const { folder, remove } = folderWith({ 'notes.md': lines.join('\n') });
  const args = ['--import', 'tsx', 'src/tooling/compare-regressions.ts', join(folder, 'notes.md')];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  remove();
  assert.is(stdout, 'v1.33.4: A regression (https://github.com/kubernetes/kubernetes/pull/2)\n');
  assert.match(stderr, 'cites 1 of 2 notes');
});

test.run();
