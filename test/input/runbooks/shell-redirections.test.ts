import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { createContext } from '../../../src/input/runbooks/context.js';
import { openShell } from '../../../src/input/runbooks/shell/shell.js';
import { propertyTests } from '../../property.js';
import { outline, problemsOf } from './shell-outline.js';
import { generateScript } from './shell-scripts.js';
import { HANG_TIMEOUT_MS } from '../../hang-timeout.js';

const test = suite('runbooks: redirections');
const available = spawnSync('bash', ['-c', '((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 502)) && tac </dev/null']).status === 0;
const property = propertyTests(test, { needs: 'Bash 5.2', available });
const SSH = 'ssh() { [ "$1" = -n ] || cat >/dev/null; }';

// Known failure of long runs, such as case 1503028173: Bash 5.2 drops a semicolon after a here-document within $(...). Bash 5.1 does not.
property('nested loops with redirections print what Bash prints', ({ forSeeds }) => {
  const cwd = mkdtempSync(join(tmpdir(), 'premortem-'));
  try {
    forSeeds({ seed: 1, cases: 100 }, (seed, checked) => {
      const text = generateScript(seed);
      const bash = spawnSync('bash', ['-c', `${SSH}\n${text}`], { cwd, encoding: 'utf8', input: '', timeout: HANG_TIMEOUT_MS });
      assert.is(bash.status, 0, text);
      assert.is(openShell(createContext()).run({ text, at: { file: 'a.sh', start: 0, end: text.length } }).stdout, bash.stdout, text);
      checked();
    });
  } finally {
    rmSync(cwd, { recursive: true });
  }
});

const NODES = `$'cp-1\\ncp-2'`;
const reached = (script) => outline(script).match(/cp-\d/g);

test('every node of a list is reached through any descriptor', () => {
  for (const script of [
    `while read -ru4 g; do while read -ru4 n; do ssh $n reboot; done 4<<<$g; done 4<<<${NODES}`,
    `f() { while read n <&3; do ssh $n reboot; done; } 3<<<$1; while read g <&3; do f $g; done 3<<<${NODES}`,
    `exec {list}<<<${NODES}; while read -u $list n; do ssh $n reboot; done; exec {list}<&-`,
    `exec <<<${NODES}; while read n; do ssh -n $n reboot; done`,
    `exec 3<&0; while read n; do ssh $n reboot <&3; done <<<${NODES}`,
    `exec 3<<<${NODES}; while true; do read -u3 n || break; ssh $n reboot; done`,
    `exec 3>list; echo cp-1 >&3; echo cp-2 >&3; for n in $(<list); do ssh $n reboot; done`,
    `while read n; do { ssh -n $n reboot; } > >(tee -a log) 2>&1; done <<<${NODES}`,
    `while read n; do read -p next </dev/tty; ssh -n $n reboot; done <<<${NODES}`,
  ])
    assert.equal(reached(script), ['cp-1', 'cp-2'], script);
});

test('names the program that consumes the input of a loop', () => {
  const loop = (body) => problemsOf(`while read n; do ${body}; done <<<${NODES}`);
  assert.match(loop('cat; ssh -n $n reboot'), /^error: cat consumes the input of its loop/);
  assert.match(loop('ssh $n reboot; echo a | cat'), /^error: ssh consumes the input of its loop/);
});

test('the error output of a program is unknown', () => {
  assert.equal(reached('./check 2>errors; if grep -q stale errors; then ssh cp-1 reboot; fi'), ['cp-1']);
});

test.run();
