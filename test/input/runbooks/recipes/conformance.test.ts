/** Compares recipe expansion with just and Task. The recipes only print, so the real programs can run them too. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createContext } from '../../../../src/input/runbooks/context.js';
import { openShell } from '../../../../src/input/runbooks/shell/shell.js';
import { hasUnknown } from '../../../../src/source/shell.js';
import { requires } from '../../../requires.js';
import { runbook } from '../helpers.js';
import { JUST_CALLS, TASK_CALLS } from './expressions.js';
import { JUST_FILES, TASK_FILES } from './fixtures.js';

function interpreted(text, files) {
  const context = createContext({ files: runbook('run.sh', text, { files }).runbook.files });
  return openShell(context).run({ text, at: { file: 'run.sh', start: 0, end: text.length } }).stdout;
}

function inFolder(files, use) {
  const cwd = mkdtempSync(join(tmpdir(), 'premortem-recipes-'));
  try {
    for (const [file, text] of Object.entries<string>(files)) {
      mkdirSync(dirname(join(cwd, file)), { recursive: true });
      writeFileSync(join(cwd, file), text);
    }
    use((call) => {
      const result = spawnSync('sh', ['-c', call], {
        cwd,
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'pipe'],
        env: { PATH: process.env.PATH, HOME: cwd },
      });
      assert.is(result.status, 0, `${call}: ${result.stderr}`);
      return result;
    });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

const printsTheSame = (files, calls) =>
  inFolder(files, (run) => {
    assert.equal(
      calls.map((call) => `${call}: ${interpreted(call, files)}`),
      calls.map((call) => `${call}: ${run(call).stdout}`),
    );
  });

const withJust = requires(test, 'just', spawnSync('just', ['--version']).status === 0);
const withTask = requires(test, 'Task', /Taskfile/.test(spawnSync('task', ['--help'], { encoding: 'utf8' }).output?.join() ?? ''));

withJust('the steps of a justfile are the commands that just --dry-run prints', () => {
  inFolder(JUST_FILES, (run) => {
    for (const args of ['', 'greet a', 'greet a b c d', 'all', 'zone=west g x', '--set zone north greet x', '--no-deps all', 'text'])
      assert.is(interpreted(`just ${args}`, JUST_FILES), interpreted(run(`just --dry-run ${args}`).stderr, {}), args);
  });
});

withJust('prints the same output as just', () => {
  printsTheSame(JUST_FILES, [
    'just script one "two words"',
    'just environment x',
    'TIER=gold just environment x',
    'just nodes show a nodes::show b',
    'just nodes',
    'just nodes nested',
    'just imported once once',
    'just options --node a -f rest',
    'just options',
    'cd nodes/deep && just greet up',
    'just other/',
    'just other/greet fallback',
    'just -f other/justfile local',
  ]);
});

withTask('the steps of a Taskfile are the commands that task --dry prints', () => {
  inFolder(TASK_FILES, (run) => {
    for (const args of [
      '',
      'greet',
      'greet WHO=you ZONE=west',
      'g -- -a "b c"',
      'loops',
      'templates',
      'nodes',
      'n:show NODE=a',
      'up-a-b',
    ]) {
      const commands = run(`task --dry ${args}`).stderr.replaceAll(/^task: \[.*?\] /gm, '');
      assert.is(interpreted(`task ${args}`, TASK_FILES), interpreted(commands, {}), args);
    }
  });
});

withTask('prints the same output as Task', () => {
  printsTheSame(TASK_FILES, [
    'task environment',
    'TIER=gold task environment',
    'WHO=env task greet',
    'task order',
    'task passed',
    'task repeated',
    'task conditions',
    'task precedence LATE=cli ZONE=cli SIZE=cli',
    'task nodes:precedence ZONE=cli SIZE=cli POOL=cli',
    'task plain:precedence ZONE=cli SIZE=cli KIND=cli',
    'task flat',
    'cd nodes/deep && task show NODE=up',
    'task -d nodes show NODE=a',
    'task -t plain.yml precedence',
  ]);
});

/** `filesFor` gets one command for each expression. */
function evaluatesTheSame(call, { known, unknown }, filesFor) {
  const expressions = [...known, ...unknown];
  const files = filesFor(expressions.map((text) => `echo "<{{ ${text} }}>"`));
  const labelled = (lines) => expressions.map((text, index) => `${text}: ${lines[index]}`);
  inFolder(files, (run) => {
    const real = run(call).stdout.split('\n');
    const ours = interpreted(call, files).split('\n');
    assert.equal(
      labelled(ours.map((line) => (hasUnknown(line) ? 'unknown' : line))),
      labelled(real.map((line, index) => (index < known.length ? line : 'unknown'))),
    );
  });
}

withJust('functions have the same results as in just', () => {
  evaluatesTheSame('just nodes::zone=west nodes show', JUST_CALLS, (commands) => ({
    justfile: 'set unstable\nmod nodes\n',
    'node.txt': 'cp-1',
    'nodes/mod.just': `set unstable\nzone := "east"\nshow:\n  ${commands.join('\n  ')}\n`,
  }));
});

withTask('functions have the same results as in Task', () => {
  const vars = { NINE: 9, TEN: 10, NAMES: ['a', 'b', 'c'], PORTS: { map: { etcd: 2379, api: 6443 } } };
  evaluatesTheSame('TIER=gold task', TASK_CALLS, (cmds) => ({
    'Taskfile.yml': JSON.stringify({ version: '3', vars, tasks: { default: { cmds } } }),
  }));
});

test.run();
