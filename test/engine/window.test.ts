/** Plans whose simulated duration exceeds their maintenance window. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { parseInput } from '../../src/input/read/parse.js';

const test = suite('maintenance windows');

const INVENTORY = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  kubernetesVersion: v1.31.4
  nodes:
    - { name: cp-a, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: cp-b, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: worker, count: 30, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
  loadBalancers: [{ name: vip, vendor: haproxy, fronts: kube-apiserver, members: [cp-a, cp-b] }]
`;

/** What is said of the window of a plan with these steps (YAML, as a list). */
function windowMessages(steps: string, duration: string): string[] {
  const text = `apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: p }\nspec:\n  window: { duration: ${duration} }\n  steps:\n${steps.replace(/^(?=.)/gm, '    ')}`;
  const { report } = check([parseInput({ file: 'i.yaml', text: INVENTORY }), parseInput({ file: 'p.yaml', text })], []);
  return report.findings.flatMap(({ rule, severity, message }) => (rule === 'input/window' ? [`${severity}: ${message}`] : []));
}

test('reports a plan whose minimum, likely or maximum duration exceeds the window', () => {
  const reboot = '- { action: reboot, node: cp-a, mode: graceful, duration: 10m, wait: 6m }\n';
  assert.equal(windowMessages(reboot, '15m'), ['warning: the steps take at least 16m, but the window is 15m long']);
  assert.equal(windowMessages(reboot, '16m'), []);
  const range = '- { action: reboot, node: cp-a, mode: graceful, duration: { least: 5m, likely: 10m, most: 20m } }\n';
  assert.equal(windowMessages(range, '15m'), ['info: the steps may take up to 20m, but the window is 15m long']);
  assert.equal(windowMessages(range, '7m'), ['warning: the steps are likely to take 10m, but the window is 7m long']);
});

test('the duration includes every batch, and the longest of parallel steps', () => {
  const each = '- each: { role: worker, batch: 10 }\n  steps: [{ action: reboot, mode: graceful, duration: 5m, wait: 1m }]\n  wait: 2m\n';
  assert.equal([windowMessages(each, '24m').length, windowMessages(each, '23m').length], [0, 1], 'three rounds of 8 minutes');
  const parallel = '- parallel: [{ action: wait, duration: 5m }, { action: wait, duration: 9m }]\n';
  assert.equal([windowMessages(parallel, '9m').length, windowMessages(parallel, '8m').length], [0, 1]);
});

test('steps without a duration count with their default duration', () => {
  assert.match(windowMessages('- { action: reboot, node: cp-a, mode: graceful }\n', '6m').join(), /^info: the steps may take up to 15m/);
});

test('a plan that waits forever has no duration', () => {
  assert.equal(windowMessages('- { action: shutdown, node: cp-a, mode: graceful, duration: 1m, gate: node-ready }\n', '1m'), []);
});

test.run();
