/** The severity of each client rule by kubelet and kube-proxy version, according to upstream's release notes. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules } from './rules.js';
import { long } from '../../long.js';

const test = suite('severities by version');

const ids = ['kube-proxy/dead-watch', 'kubelet/dead-connection-pool'];
const { rules } = loadRules(
  ids.map((id) => ({
    id,
    file: id,
    text: readFileSync(fileURLToPath(new URL(`../../../rules/${id}/rule.yaml`, import.meta.url)), 'utf8'),
  })),
);

/** The severity by rule if the worker runs this version and everything else is recent. */
function severities(version: string, mode = ', mode: abrupt', then = '') {
  const text = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }
    - { name: worker, count: 9, kubeletVersion: "${version}", kubeProxyVersion: "${version}" }
  loadBalancers:
    - { name: api, vendor: f5-bigip, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], serviceDownAction: none, monitor: { interval: 5s, timeout: 16s } }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec:
  steps:
    - { id: r, action: reboot, node: cp-1, duration: 4m${mode} }
${then}`;
  const { findings } = check([parseInput({ file: 'case.yaml', text })], rules, { changes: false }).report;
  return ids.map((id) => findings.find(({ rule }) => rule === id)?.severity ?? (findings.length > 0 ? 'unknown or none' : 'none'));
}

for (const [version, watch, pool] of [
  ['v1.16.15', 'error', 'error'],
  ['v1.17.17', 'error', 'error'],
  ['v1.18.17', 'error', 'error'],
  ['v1.18.18', 'info', 'warning'],
  ['v1.18.20', 'info', 'warning'],
  ['v1.19.4', 'error', 'error'],
  ['v1.19.5-rc.0', 'error', 'error'],
  ['v1.19.4-gke.1', 'error', 'error'],
  ['v1.19.5', 'info', 'info'],
  ['v1.19.10', 'info', 'info'],
  ['v1.19.11', 'info', 'unknown or none'],
  ['v1.20.0', 'info', 'info'],
  ['v1.20.7', 'info', 'unknown or none'],
  ['v1.21.7', 'info', 'unknown or none'],
  ['v1.21.8', 'none', 'none'],
  ['v1.22.4', 'info', 'unknown or none'],
  ['v1.22.5', 'none', 'none'],
  ['v1.23.0', 'info', 'unknown or none'],
  ['v1.23.1', 'none', 'none'],
  ['v1.24.9+rke2r1', 'none', 'none'],
  ['v1.27.3-eks-a5565ad', 'none', 'none'],
] as const)
  test(`severities of the stale watch and connection pool findings on ${version}`, () => assert.equal(severities(version), [watch, pool]));

test('an error becomes a warning if the plan does not say how hosts stop', () => {
  assert.equal(severities('v1.18.6', ''), ['warning', 'warning']);
  assert.equal(severities('v1.18.6', ', mode: graceful'), ['none', 'none']);
});

long(test)('restarting the affected clients before the next stop lowers the severity to info', () => {
  const restart = (component: string, of: string) => `    - { id: k-${component}, action: restart, component: ${component}${of} }\n`;
  const next = '    - { id: s, action: reboot, node: cp-2, mode: abrupt, duration: 4m }\n';
  const with_ = (then: string) => severities('v1.18.17', ', mode: abrupt', then);
  assert.equal(with_(restart('kube-proxy', '')), ['info', 'error']);
  assert.equal(with_(restart('kube-proxy', '') + restart('kubelet', '')), ['info', 'info']);
  assert.equal(with_(restart('kube-proxy', ', role: worker')), ['error', 'error'], 'those of the control plane stay as they are');
  assert.equal(with_(restart('kube-proxy', '') + next), ['error', 'error'], 'nothing follows the second stop');
  assert.equal(with_(next + restart('kube-proxy', '')), ['error', 'error'], 'too late for the first');
});

test('an unknown node is one error, without advice to uncordon it', () => {
  const id = 'plan/left-cordoned';
  const cordoned = loadRules([
    { id, file: id, text: readFileSync(fileURLToPath(new URL(`../../../rules/${id}/rule.yaml`, import.meta.url)), 'utf8') },
  ]).rules;
  const found = (node: string) => {
    const head = 'apiVersion: premortem.dev/v1alpha1\nmetadata: { name: a }\n';
    const text = `${head}kind: ClusterInventory\nspec: { nodes: [{ name: w1 }] }\n---\n${head}kind: ChangePlan\nspec: { steps: [{ action: drain, node: ${node} }] }\n`;
    return check([parseInput({ file: 'case.yaml', text })], cordoned).report.findings.map(({ rule }) => rule);
  };
  assert.ok(found('w1').includes(id));
  assert.not.ok(found('w9').includes(id));
  assert.ok(found('w9').includes('input/reference'));
});

/** The severity by rule for a reboot of the only control-plane node, which runs a pod that selects this label. */
function onlyNode(
  disk: string,
  steps = '{ id: r, action: reboot, node: cp-1, duration: 4m, mode: graceful }',
): Readonly<Record<string, string>> {
  const text = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4, labels: { disk: local, any: "" } }
    - { name: worker, count: 3, kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4, labels: { any: "" } }
  workloads:
    - { name: db, namespace: shop, kind: StatefulSet, replicas: 1, labels: { app: db }, nodeSelector: { ${disk} }, pods: [{ name: db-0, node: cp-1, ip: 10.1.1.1 }] }
  services: [{ name: db, namespace: shop, protocol: TCP, selector: { app: db } }]
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec:
  steps: [${steps}]
`;
  const { findings } = check([parseInput({ file: 'case.yaml', text })], catalogueRules, { changes: false }).report;
  return Object.fromEntries(findings.filter(({ rule }) => rule.startsWith('outage/')).map(({ rule, severity }) => [rule, severity]));
}

test('unavoidable downtime of the API or a pinned pod is a warning, and avoidable downtime an error', () => {
  assert.equal(onlyNode('disk: local'), { 'outage/api-unavailable': 'warning', 'outage/service-unreachable': 'warning' });
  assert.equal(onlyNode('any: ""'), { 'outage/api-unavailable': 'warning', 'outage/service-unreachable': 'error' });
});

test('an evicted pod returns to the control plane once that is schedulable again', () => {
  const drained = '{ id: d, action: drain, node: cp-1, flags: { ignoreDaemonsets: true }, duration: 1m }';
  assert.equal(onlyNode('disk: local', `${drained}, { id: u, action: uncordon, node: cp-1 }`), { 'outage/service-unreachable': 'warning' });
  assert.equal(
    onlyNode('disk: local', drained),
    { 'outage/service-unreachable': 'error', 'outage/pods-pending': 'error' },
    'the node stays cordoned',
  );
});

test.run();
