import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { NODES, PODS } from '../input/read/captures.js';
import { ask, onCluster, onFiles, shop, workload } from './shop.js';

const test = suite('nodes as arguments');

const CLUSTER = shop(3, [workload('web', [1, 2])]);

test('a node may have its resource type before its name', () => {
  for (const word of ['node/w-2', 'nodes/w-2', 'no/w-2'])
    assert.equal(
      ask(CLUSTER, 'drainable', word).nodes.map(({ name }) => name),
      ['w-2'],
    );
  assert.equal(
    ask(CLUSTER, 'waves', 'node/w-3').waves.map(({ nodes }) => nodes),
    [['w-3']],
  );
  assert.match(onCluster(CLUSTER, 'drainable', 'node/w-9').stderr, /"w-9" is neither a node/);
});

test('a file in a folder named nodes is still a path', () => {
  for (const path of ['nodes/cluster.json', './nodes/', 'nodes'])
    assert.is(JSON.parse(onFiles({ 'nodes/cluster.json': CLUSTER }, 'drainable', path, '-f', 'json').stdout).nodes.length, 3);
});

test('an empty name or selector is an error, even if a folder has the name of the resource type', () => {
  for (const command of ['drainable', 'waves', 'gate']) {
    const run = (...args) => onFiles({ 'nodes/cluster.json': CLUSTER }, command, ...args);
    for (const word of ['', ' \t', 'node/', 'nodes/', 'no/ ']) {
      const { status, stdout, stderr } = run(word);
      assert.equal([status, stdout], [2, '']);
      assert.match(stderr, /empty/);
    }
    for (const selector of ['', ' ']) {
      const { status, stderr } = run('--selector', selector, ...(command === 'gate' ? ['--watch'] : []));
      assert.is(status, 2);
      assert.match(stderr, /--selector (?:needs a value|takes a label selector)/);
    }
  }
});

test('pods without Node objects get the command that adds the nodes', () => {
  const { status, stderr } = onFiles({ 'pods.json': PODS }, 'drainable');
  assert.is(status, 2);
  assert.match(stderr, /has pods on w-1, but no Node objects\n.*kubectl get nodes -o json > nodes\.json\n/);
  assert.is(JSON.parse(onFiles({ 'pods.json': PODS, 'nodes.json': NODES }, 'drainable', '-f', 'json').stdout).nodes.length, 2);
});

test.run();
