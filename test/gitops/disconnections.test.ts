import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { BLOCKS, budget, CONTROL_PLANE, deployment, diffOf, object, snapshot } from './pull-request.js';
import { long } from '../long.js';

const test = suite('gitops: objects that stop working together');
const service = (app = 'web') => object('v1', 'Service', 'web', { selector: { app } });
const base = { 'web.yaml': deployment(2), 'pdb.yaml': budget({ minAvailable: 1 }), 'service.yaml': service() };
const observed = { ...base, 'cluster.json': snapshot(), 'premortem.yaml': { drills: ['dns-restarted'] } };

test('a PodDisruptionBudget that is deleted or selects nothing is reported, unless it is replaced', () => {
  assert.equal(diffOf(base, { 'pdb.yaml': undefined }).rules, ['manifest/budget-removed']);
  assert.is(
    diffOf(base, { 'pdb.yaml': budget({ minAvailable: 1 }, 'web', 'typo') }).lineOf('manifest/budget-removed'),
    'pdb.yaml: app: typo',
  );
  assert.equal(diffOf(base, { 'pdb.yaml': budget({ maxUnavailable: 1 }, 'renamed', 'web') }).rules, []);
  assert.equal(
    diffOf(base, { 'pdb.yaml': undefined, 'web.yaml': undefined, 'service.yaml': undefined, 'README.md': 'Retired.' }).rules,
    [],
  );
});

long(test)('a Service that loses its pods is an error only if a snapshot shows that nothing else matches', () => {
  const rule = 'manifest/service-without-pods';
  const typo = diffOf(observed, { 'service.yaml': service('typo') }, ['--fail-on', 'error']);
  assert.equal([typo.status, typo.lineOf(rule)], [1, 'service.yaml: app: typo']);
  for (const change of [{ 'service.yaml': service('typo') }, { 'web.yaml': deployment(0) }, { 'web.yaml': undefined }]) {
    const { status, rules } = diffOf(base, change, ['--fail-on', 'error']);
    assert.equal([status, rules], [0, [rule]]);
  }
  assert.equal(diffOf(observed, { 'service.yaml': service('green'), 'green.yaml': deployment(2, {}, 'green') }).rules, []);
  assert.equal(
    diffOf(base, { 'other.yaml': object('v1', 'Service', 'operated', { selector: { app: 'unknown' }, ports: [{ port: 80 }] }) }).rules,
    [],
  );
});

test('deleting the Service of a fail-closed webhook fails the check', () => {
  const hook = (failurePolicy: string) => ({
    ...object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'policy'),
    webhooks: [{ name: 'policy.example.com', failurePolicy, clientConfig: { service: { namespace: 'shop', name: 'web' } } }],
  });
  const statuses = ['Fail', 'Ignore'].map((policy) => diffOf({ ...base, 'hook.yaml': hook(policy) }, { 'service.yaml': undefined }).status);
  assert.equal(statuses, [1, 0]);
});

test('manifests that the API server would reject fail the check', () => {
  const both = diffOf(base, { 'pdb.yaml': budget({ minAvailable: 1, maxUnavailable: 1 }) });
  assert.equal([both.status, both.lineOf('manifest/rejected')], [1, 'pdb.yaml: maxUnavailable: 1']);
  const web = deployment(2);
  const mismatched = { ...web, spec: { ...web.spec, selector: { matchLabels: { app: 'other' } } } };
  assert.equal(diffOf(base, { 'web.yaml': mismatched }).rules, ['manifest/rejected']);
});

long(test)('a rolling update stalls if anti-affinity leaves no node for its surge', () => {
  const spread = (term: object, strategy?: object) => {
    const required = [{ topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } }, ...term }];
    const web = deployment(2, { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } } });
    return diffOf(observed, { 'web.yaml': { ...web, spec: { ...web.spec, strategy } } }).rules;
  };
  assert.equal(spread({}), ['manifest/rollout-stalls']);
  assert.equal(spread({}, { rollingUpdate: { maxUnavailable: 1 } }), []);
  assert.equal(spread({ matchLabelKeys: ['pod-template-hash'] }), []);
});

test('detects a budget that blocks evictions for an Argo Rollout, and for an HPA that cannot scale up', () => {
  const rollout = (replicas: number) => ({ 'web.yaml': { ...deployment(replicas), apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout' } });
  assert.equal([diffOf(base, rollout(2)).rules, diffOf(base, rollout(1)).rules], [[], [BLOCKS]]);
  const scaleTargetRef = { kind: 'Deployment', name: 'web' };
  const status = (maxReplicas: number) =>
    diffOf(
      base,
      {
        'web.yaml': deployment(undefined),
        'hpa.yaml': object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', { scaleTargetRef, minReplicas: 1, maxReplicas }),
      },
      ['--fail-on', 'error'],
    ).status;
  assert.equal([status(1), status(3)], [1, 0]);
});

test('DNS with one replica, or pinned by either control-plane label, is reported', () => {
  const dns = (replicas: number, pod = {}) => ({ 'dns.yaml': deployment(replicas, pod, 'coredns', 'kube-system') });
  const nodeSelectorTerms = [CONTROL_PLANE, 'node-role.kubernetes.io/master'].map((key) => ({
    matchExpressions: [{ key, operator: 'Exists' }],
  }));
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
  assert.equal(diffOf(dns(2), dns(1)).rules, ['manifest/dns-single-replica']);
  assert.equal(diffOf(dns(2), dns(2, { affinity })).rules, ['manifest/api-warning', 'manifest/dns-on-control-plane']);
});

test.run();
