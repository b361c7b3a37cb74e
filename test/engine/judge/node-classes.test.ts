import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { groupEquivalentNodes } from '../../../src/engine/judge/facts/node-classes.js';
import type { Node } from '../../../src/model/inventory.js';

const test = suite('judge/node-classes');

const at = { file: 'inventory.yaml', pointer: '' };
const node = (name: string, facts: Partial<Node> = {}) => ({ node: { name, at, kubeletVersion: 'v1.30.1', ...facts }, count: 1 });
const describeClasses = (entries: readonly { node: Node; count: number }[]) =>
  groupEquivalentNodes(entries).map(({ node: { name }, count, entries: own }) => `${name} ${count} ${own}`);

test('groups entries that differ only in name, address and labels', () => {
  const entries = [
    node('a', { internalIP: '10.0.0.1', labels: { zone: 'a' } }),
    { ...node('group'), count: 20 },
    node('b', { internalIP: '10.0.0.2' }),
  ];
  assert.equal(describeClasses(entries), ['a 22 3']);
});

test('separates control-plane nodes, and nodes that differ in a field that rules use', () => {
  const kubelet = { rotateCertificates: false };
  const entries = [
    node('worker'),
    node('master', { roles: ['control-plane'] }),
    node('newer', { kubeletVersion: 'v1.31.0' }),
    node('cordoned', { unschedulable: true }),
    node('old-kernel', { kernelVersion: '3.10.0' }),
    node('set', { kubelet }),
    node('set-too', { kubelet }),
    node('worker-2'),
  ];
  assert.equal(describeClasses(entries), ['worker 2 2', 'master 1 1', 'newer 1 1', 'cordoned 1 1', 'old-kernel 1 1', 'set 2 2']);
});

test('counts every node when there are many classes', () => {
  const entries = Array.from({ length: 200 }, (_, index) => node(`n-${index}`, { osImage: `os ${index % 40}` }));
  assert.is(
    groupEquivalentNodes(entries).reduce((sum, { count }) => sum + count, 0),
    200,
  );
});

test.run();
