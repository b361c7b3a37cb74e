/** Evidence of removed API versions in objects and manifests. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('upgrade/api-removed');

const id = 'upgrade/api-removed';
const text = readFileSync(fileURLToPath(new URL(`../../../rules/${id}/rule.yaml`, import.meta.url)), 'utf8');
const { rules } = loadRules([{ id, file: id, text }]);

const APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
const live = { uid: '3f1c0d5e-0000-4000-8000-000000000001' };

/** The rule's messages for these objects when the control plane is upgraded. */
function messagesFor(from: string, to: string, objects: readonly object[], requested = 'requestedApis: []'): string[] {
  const documents = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  kubernetesVersion: ${from}
  nodes: [{ name: cp-1, roles: [control-plane], kubeletVersion: ${from}, kubeProxyVersion: ${from} }]
  ${requested}
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec: { steps: [{ id: up, action: upgrade, component: control-plane, to: ${to}, duration: 9m }] }
`;
  const files = [
    { file: 'c.yaml', text: documents },
    { file: 'objects.json', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }) },
  ];
  const { findings } = check(files.map(parseInput), rules).report;
  return findings.filter(({ rule }) => rule === id || rule === 'input/unknown').map(({ severity, message }) => `${severity} ${message}`);
}

const budget = (apiVersion: string, metadata: object) => ({
  apiVersion,
  kind: 'PodDisruptionBudget',
  metadata: { name: 'web', namespace: 'web', ...metadata },
  spec: { maxUnavailable: 1, selector: {} },
});

test('a removed apiVersion is reported in a manifest, but not in a dumped object', () => {
  assert.equal(messagesFor('v1.24.17', 'v1.25.16', [budget('policy/v1beta1', live)]), []);
  assert.equal(messagesFor('v1.24.17', 'v1.25.16', [budget('policy/v1beta1', {})]), [
    'error kube-apiserver v1.25.16 no longer serves policy/v1beta1/poddisruptionbudgets: manifests that use it cannot be applied',
  ]);
});

test('ignores APIs that were already removed before the upgrade', () => {
  assert.equal(messagesFor('v1.30.4', 'v1.31.2', [budget('policy/v1beta1', {})]), []);
  const old = { ...live, annotations: { [APPLIED]: '{"apiVersion":"policy/v1beta1","kind":"PodDisruptionBudget"}' } };
  assert.equal(messagesFor('v1.30.4', 'v1.31.2', [budget('policy/v1', old)]), []);
  assert.is(messagesFor('v1.24.17', 'v1.25.16', [budget('policy/v1', old)]).length, 1);
});

test('uses the latest version of each field manager, except those that are upgraded with the cluster', () => {
  const by = (manager: string, apiVersion = 'policy/v1beta1', time = '2024-01-01T00:00:00Z') => ({ manager, apiVersion, time });
  const written = (...managedFields: object[]) => messagesFor('v1.24.17', 'v1.25.16', [budget('policy/v1', { ...live, managedFields })]);
  assert.equal(written(by('helm')), [
    'warning kube-apiserver v1.25.16 no longer serves policy/v1beta1/poddisruptionbudgets, which helm has used and may still need',
  ]);
  assert.equal(written(by('helm'), by('helm', 'policy/v1', '2025-01-01T00:00:00Z')), []);
  assert.equal(written(by('kube-controller-manager'), by('kubectl-edit'), by('k3s')), []);
  assert.is(written(by('kubectl-create')).length, 1);
});

test('does not report the removal of a PodSecurityPolicy that forbids nothing', () => {
  const policy = (name: string, privileged: boolean) => ({
    apiVersion: 'policy/v1beta1',
    kind: 'PodSecurityPolicy',
    metadata: { name, ...live },
    spec: { privileged },
  });
  assert.equal(messagesFor('v1.24.17', 'v1.25.16', [policy('eks.privileged', true)]), []);
  assert.match(messagesFor('v1.24.17', 'v1.25.16', [policy('restricted', false)])[0]!, /^warning .*its objects are lost$/);
});

test('asks for request metrics whenever an upgrade removes APIs', () => {
  assert.equal(messagesFor('v1.24.17', 'v1.25.16', [budget('policy/v1', live)], '').length, 1);
  assert.equal(messagesFor('v1.25.3', 'v1.25.16', [budget('policy/v1', live)], ''), []);
});

test('malformed objects do not abort the run', () => {
  const odd = [{ [APPLIED]: '{' }, { [APPLIED]: 7 }, { [APPLIED]: 'null' }].map((annotations) =>
    budget('policy/v1', { ...live, annotations }),
  );
  assert.equal(
    messagesFor('v1.24.17', 'v1.25.16', [...odd, budget('policy/v1', { ...live, managedFields: [null, 3, { manager: 1 }] })]),
    [],
  );
});

test.run();
