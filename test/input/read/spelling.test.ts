/** An alternative spelling is normalized or left unknown, and never read as a different value. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { applySet } from '../../../src/model/configure.js';
import type { Inventory } from '../../../src/model/inventory.js';
import { normalizeControlPlane, normalizeNode } from '../../../src/model/normalize.js';

const at = { file: 'a.yaml', pointer: '/0' };
const spelling = suite('spelling');

spelling('container runtime names are normalized to those of the CRI', () => {
  const spelled = (given: string) => normalizeNode({ name: 'n', containerRuntimeVersion: given, at }).containerRuntimeVersion;
  const same = ['docker://20.10.24', 'containerd://1.5.9', 'cri-o://1.24.1', 'remote://1.2'];
  for (const one of same) assert.is(spelled(one), one);
  for (const one of [
    'docker 20.10.24',
    'Docker://20.10.24',
    'Docker 20.10.24',
    'docker:20.10.24',
    'docker/20.10.24',
    'docker-20.10.24',
    ' docker v20.10.24 ',
  ])
    assert.is(spelled(one), 'docker://20.10.24', one);
  assert.is(spelled('containerd 1.5.9'), 'containerd://1.5.9');
  assert.is(spelled('CRI-O 1.24.1'), 'cri-o://1.24.1');
  assert.is(spelled('crio://1.24.1'), 'crio://1.24.1');
  assert.is(spelled('docker'), 'docker://');
  assert.is(spelled('something else'), undefined, 'unknown, not another runtime');
});

spelling('Amazon Linux 2 is known by its other names', () => {
  const spelled = (osImage: string) => normalizeNode({ name: 'n', osImage, at }).osImage;
  for (const one of ['Amazon Linux 2', 'Amazon Linux 2 (Karoo)', 'amazon linux 2']) assert.is(spelled(one), 'Amazon Linux 2');
  assert.is(spelled('Amazon Linux 2023.5'), 'Amazon Linux 2023.5');
});

spelling('values of a configure step are normalized like those of an inventory', () => {
  const inventory = { name: 'c', at, nodes: [{ name: 'n', kubelet: { flags: { 'cloud-provider': 'aws' } }, at }] } as unknown as Inventory;
  const set = { 'nodes/n/containerRuntimeVersion': 'docker 20.10.24', 'nodes/n/kubelet/flags': { '--cloud_provider': 'external' } };
  const { inventory: after, problems } = applySet(inventory, set, at);
  assert.equal(problems, []);
  assert.is(after.nodes[0]!.containerRuntimeVersion, 'docker://20.10.24');
  assert.equal(after.nodes[0]!.kubelet?.flags, { 'cloud-provider': 'external' });
});

spelling('flag names are normalized to those that their components use', () => {
  const flags = { '--cloud-config': 'a', cloud_provider: 'b', v: '2' };
  const node = normalizeNode({ name: 'n', kubelet: { flags }, kubeProxy: { flags }, at });
  const right = { 'cloud-config': 'a', 'cloud-provider': 'b', v: '2' };
  assert.equal(node.kubelet?.flags, right);
  assert.equal(node.kubeProxy?.flags, right);
  const plane = normalizeControlPlane({ apiserver: { flags }, controllerManager: { flags }, scheduler: { flags }, at });
  for (const one of [plane.apiserver, plane.controllerManager, plane.scheduler]) assert.equal(one?.flags, right);
  const plain = { name: 'n', kubelet: { flags: { v: '2' } }, at };
  assert.is(normalizeNode(plain), plain, 'what is right already stays the same object');
});

spelling.run();
