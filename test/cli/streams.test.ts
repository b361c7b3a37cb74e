import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, folderWith, premortem, root } from './premortem.js';
import { requires, requiresPrograms } from '../requires.js';
import { long } from '../long.js';

const test = suite('cli/streams');
const example = join(root, 'examples/master-reboot');
const shell = (script: string, name = 'sh') =>
  spawnSync(name, ['-c', script, name, process.execPath, entry, example], { encoding: 'utf8' });

test("lint does not load Node's network, thread, subprocess, crypto or performance modules", () => {
  const { folder, remove } = folderWith({
    // One core: on a machine that is busy, other threads would be worth it.
    'loaded.cjs': `require('node:os').availableParallelism = () => 1;
process.on('exit', () => process.stderr.write(process.moduleLoadList.join('\\n')));\n`,
  });
  try {
    const { stdout, stderr } = spawnSync(process.execPath, ['--require', join(folder, 'loaded.cjs'), entry, 'lint', example], {
      encoding: 'utf8',
    });
    assert.match(stdout, /DO NOT START/);
    const loaded = new Set(stderr.split('\n').map((line) => line.replace('NativeModule ', '')));
    assert.ok(loaded.has('vm'), 'the list can be read');
    // Writing the list itself loads what standard error needs, sockets among it where that is a pipe.
    for (const name of ['worker_threads', 'child_process', 'perf_hooks', 'dgram', 'http', 'crypto']) assert.not.ok(loaded.has(name), name);
  } finally {
    remove();
  }
});

requiresPrograms(test, 'bash')('a closed output pipe ends the output without an error', () => {
  const { stdout, stderr } = shell('"$1" "$2" lint "$3" -f html | head -c 5; echo " ${PIPESTATUS[0]}"', 'bash');
  assert.is(stdout, '<!doc 1\n'.replace('doc', stdout.slice(2, 5)));
  assert.is(stderr, '');
});

long(test)('a slow pipe reader receives the complete output', () => {
  const whole = premortem(['lint', example, '-f', 'html']).stdout;
  const { stdout } = shell('"$1" "$2" lint "$3" -f html | (sleep 0.5; wc -c)');
  assert.is(Number(stdout), Buffer.byteLength(whole));
});

const withFullDevice = requires(test, '/dev/full', existsSync('/dev/full'));
withFullDevice('a write error on the output is reported with exit status 2', () => {
  const { status, stderr } = shell('"$1" "$2" lint "$3" > /dev/full');
  assert.is(status, 2);
  assert.match(stderr, /^premortem: cannot write the output: ENOSPC/);
});

test.run();
