/** What an agent needs of the concise format: the worst first, and a command that repairs what was reported. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { CARELESS } from './lsp/samples.js';
import { folderWith, INVENTORY, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli: the concise format');

const MISTAKE = /^roll\.sh:4:3: warning .*; fix: stop if the drain fails \(run: premortem (.*)\) \[drain\/failure-ignored\]$/m;

const RUNS = {
  'a named script': { files: {}, paths: ['roll.sh'] },
  'a script that was found': { files: {}, paths: [] },
  'a script that was found beside its cluster': { files: { 'cluster.yaml': INVENTORY }, paths: [] },
};

for (const [name, { files, paths }] of Object.entries(RUNS))
  test(`the command of a mistake repairs ${name}`, () => {
    const { folder: cwd, remove } = folderWith({ ...files, 'roll.sh': CARELESS });
    try {
      const { stdout } = premortem(['lint', ...paths, '-f', 'concise'], { cwd });
      assert.match(stdout, MISTAKE);
      premortem(MISTAKE.exec(stdout)[1].split(' '), { cwd });
      assert.match(readFileSync(join(cwd, 'roll.sh'), 'utf8'), '--timeout=10m || exit 1');
    } finally {
      remove();
    }
  });

long(test)('a mistake precedes its harms, and the notes come last', () => {
  const lines = premortem(['lint', 'examples/runbooks/ansible', '-f', 'concise']).stdout.split('\n');
  assert.equal(
    lines.slice(0, 3).map((line) => /\[(.*)\]$/.exec(line)[1]),
    ['plan/too-many-at-once', 'outage/api-unavailable', 'outage/etcd-no-quorum'],
  );
  assert.ok(lines.slice(3, -2).every((line) => line.includes(': info ')));
});

long(test)('a harm that either of two repairs removes belongs to the line that is wrong on any cluster', () => {
  const [first, second] = premortem(['lint', 'examples/runbooks/shell', '-f', 'concise']).stdout.split('\n');
  assert.match(first, /:12:3: error .*\[plan\/wrong-wait\]$/);
  assert.match(second, '[outage/api-unavailable]');
});

test.run();
