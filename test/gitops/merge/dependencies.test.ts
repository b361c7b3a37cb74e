import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deployment, object } from '../pull-request.js';
import { CONTAINER, configMap, edited, kustomization, merge, NAMESPACE, release, service, web } from './repository.js';

const test = suite('merge: what a change newly breaks');
const reading = (name: string, optional?: boolean) => web({ [`${CONTAINER}.envFrom`]: [{ configMapRef: { name, optional } }] });
const withToken = web({ [`${CONTAINER}.env`]: [{ name: 'TOKEN', valueFrom: { secretKeyRef: { name: 'token', key: 'value' } } }] });
const external = (secretKey = 'value') => object('external-secrets.io/v1', 'ExternalSecret', 'token', { data: [{ secretKey }] });

test('pruning a ConfigMap that a workload requires is reported', () => {
  const base = { web: reading('env'), env: configMap('env') };
  const pruned = merge(base, { env: undefined });
  assert.is(pruned.messages, 'error ConfigMap shop/env is deleted, but Deployment shop/web needs it (envFrom): new pods cannot start');
  assert.equal([pruned.status, pruned.lineOf('manifest/dependency-broken')], [1, 'apps/web.yaml: name: env']);
  assert.is(merge(base, { other: undefined }).messages, '');
  assert.is(merge(base, { env: configMap('next'), web: reading('next') }).messages, '');
  assert.is(merge({ ...base, web: reading('env', true) }, { env: undefined }).messages, '');
});

test('a reference that was unresolved before is not reported, and one that stops resolving is', () => {
  const unresolved = merge({ web: reading('env') }, { web: edited(reading('env'), { [`${CONTAINER}.image`]: 'example.com/web:2' }) });
  assert.equal([unresolved.messages, unresolved.reasons], ['', []]);
  const mistyped = merge({ web: reading('env'), env: configMap('env') }, { web: reading('evn') });
  assert.match(mistyped.messages, /^warning ConfigMap shop\/evn is not in the repository/);
  const added = merge({ web: web() }, { web: reading('env') });
  assert.equal([added.messages, added.reasons], ['', ['Deployment: the existence of ConfigMap shop/env']]);
});

test('deleting an ExternalSecret or renaming its key breaks the pods that use the generated Secret', () => {
  const base = { web: withToken, token: external() };
  assert.match(merge(base, { token: undefined }).messages, /^error Secret shop\/token is deleted with ExternalSecret shop\/token, but/);
  assert.match(merge(base, { token: external('renamed') }).messages, /^error Secret shop\/token has no key value/);
  assert.is(merge(base, { token: undefined, web: web() }).messages, '');
});

test('a missing object that a new chart or operator may create is only a warning', () => {
  for (const token of [release('db'), object('onepassword.com/v1', 'OnePasswordItem', 'token', {})])
    assert.match(merge({ web: withToken, token: external() }, { token }).messages, /^warning .*, unless \w+ shop\/\w+ creates it$/);
});

test('chart values that name a deleted Secret give a warning', () => {
  const base = { db: release('db', { values: { auth: { existingSecret: 'token' } } }), token: external() };
  assert.match(
    merge(base, { token: undefined }).messages,
    /^warning .* HelmRelease shop\/db may need it \(spec.values.auth.existingSecret\)/,
  );
});

test('port references are checked from Ingress to Service to container', () => {
  const backend = { service: { name: 'web', port: { number: 80 } } };
  const base = { web: web(), service: service(), ingress: object('networking.k8s.io/v1', 'Ingress', 'web', { defaultBackend: backend }) };
  const renamed = web({ [`${CONTAINER}.ports[0].name`]: 'public' });
  assert.match(merge(base, { web: renamed }).messages, /^error .* no container port named http, but Service shop\/web needs it/);
  assert.is(merge(base, { web: renamed, service: service(8080) }).messages, '');
  assert.match(merge(base, { service: service(9090) }).messages, /^warning Deployment shop\/web declares no container port 9090/);
  assert.match(merge(base, { service: service('http', 81) }).messages, /^error Service shop\/web has no port 80, but Ingress shop\/web/);
});

test('warns about pods that still refer to a renamed Service', () => {
  const client = edited(deployment(1, {}, 'client'), { [`${CONTAINER}.env`]: [{ name: 'URL', value: 'http://web:80' }] });
  const { messages } = merge({ web: web(), service: service(), client }, { service: service('http', 80, 'front') });
  assert.is(messages, 'warning Service shop/web is deleted, but Deployment shop/client may need it (env URL)');
});

test('deleting a Namespace or a CustomResourceDefinition also deletes the declared objects that belong to it', () => {
  const definition = { ...NAMESPACE, apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' };
  const crd = edited(definition, { 'metadata.name': 'mice.example.com', spec: { group: 'example.com', names: { kind: 'Mouse' } } });
  const base = { namespace: NAMESPACE, web: web(), crd, mouse: object('example.com/v1', 'Mouse', 'jerry', {}) };
  assert.match(merge(base, { namespace: undefined }).messages, /^error Namespace shop is deleted, and with it .*Deployment shop\/web/);
  assert.is(merge(base, { namespace: undefined, moved: NAMESPACE }).messages, '');
  assert.match(merge(base, { crd: undefined }).messages, /^error CustomResourceDefinition mice.example.com .* Mouse shop\/jerry/);
});

test('a custom resource needs a version that its definition serves', () => {
  const definition = { ...NAMESPACE, apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' };
  const crd = (served: boolean) => {
    const versions = [
      { name: 'v1', served },
      { name: 'v2', served: true },
    ];
    return edited(definition, { 'metadata.name': 'mice.example.com', spec: { group: 'example.com', names: { kind: 'Mouse' }, versions } });
  };
  const mouse = (version: string) => object(`example.com/${version}`, 'Mouse', 'jerry', {});
  const base = { crd: crd(true), mouse: mouse('v1') };
  assert.match(merge(base, { crd: crd(false) }).messages, /^error .* does not serve the version v1, but Mouse shop\/jerry needs it/);
  assert.is(merge(base, { crd: crd(false), mouse: mouse('v2') }).messages, '');
});

test('a Kustomization cannot be deleted while another waits for it', () => {
  const base = {
    'clusters/prod/apps.yaml': kustomization('apps', { dependsOn: [{ name: 'data' }] }),
    'clusters/prod/data.yaml': kustomization('data'),
    'data/config.yaml': configMap('data'),
  };
  assert.match(
    merge(base, { 'clusters/prod/data.yaml': undefined }).messages,
    /^error Kustomization flux-system\/data is deleted, .*dependsOn/,
  );
});

test('reports Corefile, ConfigMap and NetworkPolicy changes that cut pods off from DNS', () => {
  const corefile = (...plugins: string[]) => ({
    dns: configMap('coredns', { Corefile: `.:53 {\n${plugins.join('\n')}\n}\n` }, 'kube-system'),
  });
  const [zone, forward] = ['kubernetes cluster.local in-addr.arpa {\n  pods insecure\n}', 'forward . /etc/resolv.conf'];
  const base = corefile(zone, forward);
  assert.match(merge(base, corefile(forward)).messages, /^error .*kube-system\/coredns no longer resolves Service names in cluster.local/);
  assert.match(merge(base, corefile(zone)).messages, /^error .* no longer forwards external names/);
  assert.is(merge(base, corefile(zone, forward, 'cache 60')).messages, '');
  assert.match(merge(base, { dns: undefined }).messages, /^warning ConfigMap kube-system\/coredns is deleted, but cluster DNS/);
  const policy = object('networking.k8s.io/v1', 'NetworkPolicy', 'deny', { podSelector: {}, policyTypes: ['Egress'] });
  assert.match(merge({ web: web() }, { policy }).messages, /^warning NetworkPolicy shop\/deny denies .* Deployment shop\/web may need DNS/);
});

test.run();
