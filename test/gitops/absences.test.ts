import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { application, ROOT, WEB } from './argo-repository.js';
import { configMap, CONTAINER, edited, repository, service, web } from './merge/repository.js';
import { deployment, diffOf, type Files, object } from './pull-request.js';

const test = suite('gitops: what a repository does not hold is unknown');

const STRICT = ['--fail-on', 'review-first'];
const serverSide = (value: object) =>
  edited(value, { 'metadata.annotations': { 'argocd.argoproj.io/sync-options': 'ServerSideApply=true' } });
const project = (name: string, spec: object) => object('argoproj.io/v1alpha1', 'AppProject', name, spec, 'argocd');

function withNewApplication(limits: ReturnType<typeof project>, isServerSide: boolean) {
  const added = { 'argo/web.yaml': application('web', 'web', { project: limits.metadata.name }), 'web/web.yaml': web() };
  return diffOf({ ...ROOT, 'argo/project.yaml': isServerSide ? serverSide(limits) : limits }, added).rules;
}

test('the lists that a part of an AppProject omits are not empty', () => {
  const elsewhere = { destinations: [{ server: '*', namespace: 'argocd' }] };
  assert.equal(withNewApplication(project('default', { description: 'a' }), false), []);
  assert.equal(withNewApplication(project('team', { description: 'a' }), true), []);
  assert.equal(withNewApplication(project('team', { description: 'a' }), false), ['manifest/project-denied']);
  assert.equal(withNewApplication(project('team', elsewhere), true), ['manifest/project-denied']);
});

test('a list that the change removes from an AppProject is empty', () => {
  const whole = serverSide(project('default', { sourceRepos: ['*'], description: 'a' }));
  const { status, rules } = diffOf({ ...ROOT, 'argo/project.yaml': whole }, { 'argo/project.yaml': serverSide(project('default', {})) });
  assert.equal([status, rules], [1, ['manifest/project-denied']]);
});

test('a part of a workload that is applied server-side is a doubt, and no invalid object', () => {
  const part = object('apps/v1', 'Deployment', 'other', { replicas: 2 });
  const base = { ...WEB, 'web/web.yaml': web() };
  assert.is(diffOf(base, { 'web/part.yaml': serverSide(part) }).status, 0);
  assert.match(diffOf(base, { 'web/part.yaml': serverSide(part) }, STRICT).findings[0]!.message, 'whether the object exists');
  assert.equal(diffOf(base, { 'web/part.yaml': part }).rules, ['manifest/rejected']);
  const truncated = serverSide(object('apps/v1', 'Deployment', 'web', { replicas: 2 }));
  assert.ok(diffOf({ ...WEB, 'web/web.yaml': serverSide(web()) }, { 'web/web.yaml': truncated }).rules.includes('manifest/rejected'));
});

test('a ConfigMap that is applied server-side may have other keys, but loses those that leave it', () => {
  const reader = (key: string) => web({ [`${CONTAINER}.env`]: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'shared', key } } }] });
  const base = { ...WEB, 'web/shared.yaml': serverSide(configMap('shared')) };
  assert.is(diffOf(base, { 'web/web.yaml': reader('OTHER') }).status, 0);
  assert.is(diffOf({ ...base, 'web/shared.yaml': configMap('shared') }, { 'web/web.yaml': reader('OTHER') }).status, 1);
  assert.is(
    diffOf({ ...base, 'web/web.yaml': reader('MODE') }, { 'web/shared.yaml': serverSide(configMap('shared', { B: 'b' })) }).status,
    1,
  );
});

test('the host of a deleted route may resolve elsewhere', () => {
  const ingress = object('networking.k8s.io/v1', 'Ingress', 'site', { rules: [{ host: 'www.example.com' }] });
  const monitor = web({ [`${CONTAINER}.env`]: [{ name: 'TARGET', value: 'https://www.example.com' }] });
  const { status, findings } = diffOf(repository({ ingress, monitor }), { 'apps/ingress.yaml': undefined });
  assert.is(status, 0);
  assert.match(findings[0]!.message, /^Ingress shop\/site is deleted, but Deployment shop\/web .*TARGET.*resolves elsewhere$/);
  assert.is(diffOf(repository({ ingress, monitor }), { 'apps/ingress.yaml': undefined }, STRICT).status, 1);
});

test('a policy may allow DNS in any namespace, but must allow it somewhere', () => {
  const rulesOf = (egress: object) => {
    const policy = object('networking.k8s.io/v1', 'NetworkPolicy', 'web', { podSelector: {}, policyTypes: ['Egress'], egress: [egress] });
    const base = repository({ web: web(), policy: edited(policy, { 'spec.egress': [{}] }) });
    return diffOf(base, { 'apps/policy.yaml': policy }).rules;
  };
  const to = [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'resolver' } } }];
  assert.equal(rulesOf({ to, ports: [{ port: 53, protocol: 'UDP' }] }), []);
  assert.equal(rulesOf({ to, ports: [{ port: 443 }] }), ['manifest/dependency-broken']);
  assert.equal(rulesOf({ to }), ['manifest/dependency-broken']);
});

test('a new workload with its own policy against all egress may not need DNS', () => {
  const isolating = (podSelector: object) =>
    object('networking.k8s.io/v1', 'NetworkPolicy', 'web', { podSelector, policyTypes: ['Egress'] });
  const own = isolating({ matchLabels: { app: 'web' } });
  const client = web({ [`${CONTAINER}.env`]: [{ name: 'API', value: 'http://api.shop.svc' }] });
  assert.is(diffOf(repository({}), { 'apps/web.yaml': [web(), own] }).status, 0);
  assert.is(diffOf(repository({}), { 'apps/web.yaml': [client, own] }).status, 1);
  assert.is(diffOf(repository({}), { 'apps/web.yaml': [web(), isolating({})] }).status, 1);
  assert.is(diffOf(repository({ web: web() }), { 'apps/policy.yaml': own }).status, 1);
});

test('DNS that moves to another namespace is a doubt, and no outage', () => {
  const dns = (namespace: string): Files => ({
    'apps/dns.yaml': [deployment(2, {}, 'coredns', namespace), configMap('coredns', {}, namespace)],
  });
  const base = { ...repository({ resolver: configMap('a', {}, 'resolver') }), ...dns('kube-system') };
  assert.equal([diffOf(base, dns('resolver')).status, diffOf(base, dns('resolver'), STRICT).status], [0, 1]);
  assert.ok(diffOf(base, { 'apps/dns.yaml': undefined }).rules.includes('manifest/dns-stopped'));
});

test('a new Application whose folder has only subfolders deploys nothing', () => {
  const files = { 'web/base/web.yaml': [web(), service()] };
  const { status, findings, lineOf } = diffOf(ROOT, { ...WEB, ...files });
  assert.equal([status, lineOf('manifest/path-missing')], [1, 'argo/web.yaml: path: web']);
  assert.match(findings[0]!.message, 'the path web of Application argocd/web holds no manifest');
  const adding = (source: object) => diffOf(ROOT, { ...files, 'argo/web.yaml': edited(application('web', 'web'), source) }).rules;
  assert.equal(adding({ 'spec.source.directory.recurse': true }), []);
  assert.equal(adding({ 'spec.source.repoURL': 'https://git.example.com/other.git' }), []);
});

test('a deprecated kind that still works is only a note', () => {
  const { status, json } = diffOf(repository({}), { 'apps/endpoints.yaml': object('v1', 'Endpoints', 'outside') });
  const note = json.differences.flatMap((one) => one.new).find(({ rule }) => rule === 'manifest/api-warning');
  assert.equal([status, note?.severity], [0, 'info']);
});

test.run();
