/** The `review` command: when it refuses to start, its line-based mode, and that other commands do not load its interface. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, folderWith, INVENTORY, PLAN, premortem, root } from './premortem.js';
import { long } from '../long.js';

const review = suite('review');

review('without a terminal, review exits with 2 and suggests lint', () => {
  const { status, stdout, stderr } = premortem(['review', 'examples/master-reboot']);
  assert.equal({ status, stdout }, { status: 2, stdout: '' });
  assert.match(stderr, /^premortem: review needs a terminal.*\n.*premortem lint/);
  assert.is(premortem(['review', '-', '--plain']).status, 2);
});

long(review)('a dump with pods and without nodes is refused, and not shown as free of errors', () => {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { nodeName: 'worker-1', containers: [] } };
  const { folder, remove } = folderWith({ 'pods.json': JSON.stringify(pod) });
  const { status, stderr } = premortem(['review', '--plain', 'pods.json'], { cwd: folder, input: 'quit\n' });
  remove();
  assert.is(status, 2);
  assert.match(stderr, 'the input has pods on worker-1, but no Node objects');
});

long(review)('--plain reads commands line by line and works without a terminal', () => {
  const { folder, remove } = folderWith({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN });
  try {
    const { status, stdout, stderr } = premortem(['review', '--plain', 'plan.yaml', '--today', '2026-11-24'], {
      cwd: folder,
      input: 'plan\nhelp\nquit\n',
    });
    assert.equal({ status, stderr }, { status: 0, stderr: '' });
    assert.match(stdout, /1\. only: wait, T\+0s to T\+1m/);
    assert.match(stdout, /No file is written until you confirm its diff/);
    assert.not.match(stdout, /\x1b/);
    const reader = premortem(['review', 'plan.yaml'], { cwd: folder, input: 'quit\n', env: { INK_SCREEN_READER: 'true' } });
    assert.is(reader.status, 0, 'a screen reader means --plain');
    assert.is(premortem(['review', '--plain', 'plan.yaml'], { cwd: folder, input: '' }).status, 0, 'the end of the input ends it');
  } finally {
    remove();
  }
});

review('lint loads neither the review interface nor React', () => {
  const { folder, remove } = folderWith({
    'spy.cjs': `
      const fs = require('node:fs');
      const open = fs.openSync;
      const loaded = [];
      fs.openSync = (file, ...rest) => {
        if (String(file).endsWith('.cjs')) loaded.push(String(file));
        return open(file, ...rest);
      };
      process.on('exit', () => fs.writeFileSync(process.env.LOADED, loaded.join('\\n')));`,
  });
  try {
    const list = join(folder, 'loaded');
    spawnSync(process.execPath, ['--require', join(folder, 'spy.cjs'), entry, 'lint', 'examples/master-reboot'], {
      cwd: root,
      env: { LOADED: list },
    });
    const loaded = readFileSync(list, 'utf8')
      .split('\n')
      .filter((file) => !file.endsWith('spy.cjs'));
    const names = loaded.map((file) => basename(file));
    assert.ok(names.includes('lint.cjs'));
    assert.equal(
      names.filter((name) => /^(?:review|mount)\./.test(name)),
      [],
    );
    const chunks = readdirSync(join(root, 'dist/cli')).filter((name) => /\.[cm]js$/.test(name));
    const reacts = chunks.filter(
      (name) =>
        readFileSync(join(root, 'dist/cli', name), 'utf8').includes('react.element') ||
        readFileSync(join(root, 'dist/cli', name), 'utf8').includes('ink-root'),
    );
    assert.equal(reacts, ['mount.mjs'], 'React is in one chunk');
  } finally {
    remove();
  }
});

review.run();
