import { spawnSync } from 'node:child_process';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, root } from './premortem.js';

const test = suite('an internal error');

test('exits with 70 and asks for a bug report', () => {
  const throwsLater = 'data:text/javascript,process.once("beforeExit", () => { throw new Error("broken") })';
  const { status, stderr } = spawnSync(process.execPath, ['--import', throwsLater, entry, '--help'], { encoding: 'utf8' });
  assert.is(status, 70);
  assert.match(stderr, /^premortem: this is a bug in premortem.*\nPlease report it with the command line[^]*\nError: broken\n/);
});

test('has a stack with the names of the source, and without the folder of the build', () => {
  const breaksArrays = 'data:text/javascript,Array.prototype.findLastIndex = undefined';
  for (const command of ['lint', 'simulate']) {
    const args = ['--import', breaksArrays, entry, command, 'examples/master-reboot/plan.yaml'];
    const { status, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
    const names = [...stderr.matchAll(/^ +at ([a-z]+(?:[A-Z][a-z]+)+) /gm)].map(([, name]) => name);
    assert.is(status, 70);
    assert.match(stderr, /\(premortem\/dist\/cli\/[\w-]+\.cjs:\d/);
    assert.not.match(stderr, 'dist/.new');
    assert.ok(
      names.some((name) => spawnSync('grep', ['-rqw', name, 'src'], { cwd: root }).status === 0),
      stderr,
    );
  }
});

test.run();
