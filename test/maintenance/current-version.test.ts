import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { FORMATS } from '../../src/report/reporters.js';
import { onFiles } from './shop.js';
import { long } from '../long.js';

const test = suite('the current version of an upgrade');

const node = (name, kubeletVersion) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: name.startsWith('cp') ? { 'node-role.kubernetes.io/control-plane': '' } : {} },
  status: { conditions: [{ type: 'Ready', status: 'True' }], nodeInfo: { kubeletVersion } },
});
const pod = (name, nodeName, image, more = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: `${name}-${nodeName}`, namespace: 'kube-system', ...more },
  spec: { nodeName, containers: [{ name, image }] },
  status: { phase: 'Running' },
});
const API_SERVER = pod('kube-apiserver', 'cp-1', 'registry.k8s.io/kube-apiserver:v1.34.1', {
  ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'cp-1', controller: true }],
});
const WORKERS = [node('w-1', 'v1.30.9'), node('w-2', 'v1.33.2')];
const NODES = [node('cp-1', 'v1.33.10'), node('cp-2', 'v1.33.2'), ...WORKERS];
const dump = (...items) => ({ 'dump.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });
const stated = (gitVersion) => ({ 'version.json': JSON.stringify({ serverVersion: { gitVersion } }) });

const upgradable = (files, ...args) => onFiles(files, 'upgradable', '--today', '2026-12-26', ...args);
const report = (files, ...args) => JSON.parse(upgradable(files, ...args, '-f', 'json').stdout);
function start(files, ...args) {
  const { from, fromSource } = report(files, ...args).upgrade;
  return [from, fromSource];
}

test('the sources have an order: stated, image, server node, option, oldest control-plane kubelet', () => {
  assert.equal(start({ ...dump(...NODES, API_SERVER), ...stated('v1.34.1') }), ['1.34.1', 'input']);
  assert.equal(start(dump(...NODES, API_SERVER)), ['1.34.1', 'pod-image']);
  assert.equal(start(dump(node('cp-1', 'v1.33.4+k3s1'))), ['1.33.4+k3s1', 'server-node']);
  assert.equal(start(dump(...NODES), '--from', 'v1.34.0'), ['1.34.0', 'option']);
  assert.equal(start(dump(...NODES)), ['1.33.2', 'kubelet']);
});

test('the rules find the same with an assumed version as with a stated one', () => {
  const found = (...args) =>
    report(...args).findings.flatMap(({ rule, message }) => (/does not state/.test(message) ? [] : `${rule} ${message}`));
  const expected = found({ ...dump(...NODES), ...stated('v1.33.2') });
  assert.match(expected.join('\n'), /^kubelet\/too-old-for-apiserver kubelet v1\.30\.9/m);
  assert.equal(found(dump(...NODES)), expected);
  assert.equal(found(dump(...NODES), '--from', 'v1.33.2'), expected);
});

long(test)('every format names the source, and only a kubelet counts as unknown', () => {
  // Only a plan has a ticket.
  for (const format of FORMATS.filter((name) => name !== 'ticket'))
    assert.match(upgradable(dump(...NODES), '-f', format).stdout, 'oldest control-plane kubelet', format);
  assert.match(upgradable(dump(...NODES)).stdout, /^unknown +the input does not state the API server's version: v1\.33\.2/m);
  assert.match(upgradable(dump(...NODES, API_SERVER)).stdout, /^note +the input does not state the API server's version: v1\.34\.1/m);
});

test('--from must be a version that agrees with the input, and is needed without a control plane', () => {
  const known = dump(...NODES, API_SERVER);
  assert.equal(start(known, '--from', '1.34'), ['1.34.1', 'pod-image']);
  for (const [files, args, message] of [
    [known, ['--from', '1.33'], /--from 1\.33 contradicts the input, in which the API server runs v1\.34\.1/],
    [known, ['--from', '1.34.2'], /contradicts/],
    [dump(...NODES), ['--from', 'latest'], /--from takes a version/],
    [dump(...NODES), ['--from', '34.1'], /--from takes a version/],
    [dump(...WORKERS), [], /no version of the API server[^]*--from VERSION/],
  ]) {
    const { status, stderr } = upgradable(files, ...args);
    assert.is(status, 2);
    assert.match(stderr, message);
  }
});

test('waves --to starts from the same version, and says so', () => {
  const files = dump(node('cp-1', 'v1.33.2'), node('w-1', 'v1.33.2'), pod('web', 'cp-1', 'web:1'));
  const waves = (...args) => onFiles(files, 'waves', 'w-1', ...args);
  assert.match(waves('--to', '1.34').stderr, /newer than the control plane, which runs v1\.33\.2/);
  const { notChecked, waves: order } = JSON.parse(waves('--to', '1.34.1', '--from', '1.34.1', '-f', 'json').stdout);
  assert.equal(
    [order.map(({ nodes }) => nodes), notChecked[0]],
    [[['w-1']], "the input does not state the API server's version: 1.34.1 is given with --from"],
  );
  assert.equal(JSON.parse(waves('--to', '1.33.2', '-f', 'json').stdout).upgrade, { from: '1.33.2', fromSource: 'kubelet' });
  assert.match(waves('--from', '1.34.1').stderr, /--from needs --to/);
});

test.run();
