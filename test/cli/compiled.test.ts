/** The bytecode cache is used when it matches its source, and never changes a result. */
import { isAscii } from 'node:buffer';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { bytecodePath } from '../../src/cli/compiled.js';
import { entry, premortem, root } from './premortem.js';
import { long } from '../long.js';

const compiled = suite('compiled code');
const chunks = join(root, 'dist/cli');

compiled('V8 accepts the cache that the build wrote', () => {
  // V8 rejects a cache under other flags, so the check needs a process without those of the test runner.
  const code = `import { compileChunk } from './src/cli/compiled.ts';
    console.log(['run', 'lint'].map((name) => compileChunk('dist/cli/' + name + '.cjs').cachedDataRejected).join());`;
  const rejected = execFileSync(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', code], { cwd: root, encoding: 'utf8' });
  assert.is(rejected, 'false,false\n');
});

long(compiled)('the chunks are pure ASCII, and their regular expressions still match non-ASCII characters', () => {
  for (const name of readdirSync(chunks).filter((one) => one.endsWith('.cjs'))) assert.ok(isAscii(readFileSync(join(chunks, name))), name);
  const input = `❯ kubectl get nodes -o json\n${JSON.stringify({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'w-1' } })}\n`;
  assert.is(premortem(['lint', '-'], { input }).status, 0);
});

long(compiled)("the bytecode cache is not used after an edit that keeps the bundle's length", () => {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-'));
  try {
    cpSync(dirname(entry), folder, { recursive: true });
    for (const name of readdirSync(chunks).filter((one) => one.endsWith('.cjs'))) {
      const chunk = join(folder, 'cli', name);
      writeFileSync(chunk, readFileSync(chunk, 'utf8').replaceAll('DO NOT START', 'DO NOT BEGIN'));
    }
    assert.match(premortem(['lint', 'examples/master-reboot'], { script: join(folder, 'cli.cjs') }).stdout, 'DO NOT BEGIN');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

long(compiled)('a truncated, incompatible or missing bytecode cache does not change the output', () => {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-'));
  try {
    cpSync(dirname(entry), folder, { recursive: true });
    const script = join(folder, 'cli.cjs');
    const code = dirname(bytecodePath(join(folder, 'cli/run.cjs'), Buffer.alloc(0)));
    const expected = premortem(['lint', 'examples/master-reboot', '--today', '2026-11-24']);
    const same = (what: string) =>
      assert.equal(premortem(['lint', 'examples/master-reboot', '--today', '2026-11-24'], { script }), expected, what);
    const spoil = (change: (code: Buffer) => Buffer) => {
      for (const name of readdirSync(code)) writeFileSync(join(code, name), change(readFileSync(join(code, name))));
    };
    same('as built');
    spoil((whole) => whole.fill(whole[4]! ^ 1, 4, 5));
    same('another version');
    spoil((whole) => whole.subarray(0, whole.length >> 1));
    same('cut short');
    rmSync(code, { recursive: true });
    same('missing');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

compiled.run();
