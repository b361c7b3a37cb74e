import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deployment, object } from '../pull-request.js';
import { clusterScoped, DATA, named, observed, predict } from './predict.js';
import { CONTAINER, configMap, edited, kustomization, NAMESPACE, release, service, web } from './repository.js';
import { long } from '../../long.js';

const test = suite('merge: needs that are no longer met');
const POD = 'spec.template.spec';
const IMAGE = { [`${CONTAINER}.image`]: 'example.com/web:2' };

const reading = (...names: string[]) => web({ [`${CONTAINER}.envFrom`]: names.map((name) => ({ configMapRef: { name } })) });
const withKey = (key: string, ref = 'secretKeyRef', optional?: boolean) =>
  web({ [`${CONTAINER}.env`]: [{ name: 'A', valueFrom: { [ref]: { name: 'token', key, optional } } }] });
const secret = (fields: object = {}, name = 'token') => ({ ...object('v1', 'Secret', name), ...fields });
const external = (spec: object) => object('external-secrets.io/v1', 'ExternalSecret', 'token', spec);
const deleting = (value: object, others: object) => predict({ value, ...others }, { value: undefined }).messages;
const severities = (messages: string[]) => messages.map((message) => message.split(' ')[0]).join();
/** A snapshot that lists all objects of these kinds. */
const listing = (names: object, ...items: object[]) => ({
  'cluster.json': JSON.stringify({
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterSnapshot',
    collectedAt: '2026-01-01',
    sources: { 'jobs.batch': 'empty', 'configmap-names': 'collected' },
    names,
    items: JSON.parse(observed(...items)['cluster.json']).items,
  }),
});

test('one finding names all users of a deleted object, and starts with one that is certain to fail', () => {
  const users = ['b', 'c', 'd', 'e'].map((name) => named(name, reading('env')));
  const idle = named('a', edited(reading('env'), { 'spec.replicas': 0 }));
  const { messages, findings } = predict({ env: configMap('env'), a: idle, users }, { env: undefined });
  const names = 'Deployment shop/b, Deployment shop/c, Deployment shop/d and 2 more';
  assert.equal(messages, [`error ConfigMap shop/env is deleted, but ${names} need it (envFrom): new pods cannot start`]);
  assert.equal(
    findings[0].evidence.map(({ label }) => label),
    ['needs it', 'also needs it', 'also needs it', 'also needs it'],
  );
  assert.is(severities(deleting(configMap('env'), { idle })), 'warning');
});

test('a user that is deleted too is not reported, and one that is left behind gets a warning', () => {
  assert.equal(deleting([configMap('env'), reading('env')], {}), []);
  const unpruned = edited(reading('env'), { 'metadata.annotations': { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' } });
  assert.is(severities(deleting([configMap('env'), unpruned], {})), 'warning');
});

test('a Job counts as a user if the repository declares it, but not if only the snapshot has it', () => {
  const job = { ...reading('env'), apiVersion: 'batch/v1', kind: 'Job' };
  const results = [{ job }, observed(job), observed(reading('env'))].map((others) => severities(deleting(configMap('env'), others)));
  assert.equal(results, ['error', '', 'error']);
});

test('a deleted pull secret is a warning, since the image may be public', () => {
  assert.equal(deleting(secret(), { web: web({ [`${POD}.imagePullSecrets`]: [{ name: 'token' }] }) }), [
    'warning Secret shop/token is deleted, but Deployment shop/web needs it (imagePullSecrets)',
  ]);
  assert.equal(predict({ web: web() }, { web: web({ [`${POD}.imagePullSecrets`]: [{ name: 'token' }] }) }).unjudged(), []);
});

test('a generated Secret that stays is no longer updated, and a renamed one is deleted', () => {
  const certificate = object('cert-manager.io/v1', 'Certificate', 'tls', { secretName: 'token' });
  assert.match(
    deleting(certificate, { web: withKey('a') }).join(),
    /^warning Secret shop\/token is no longer updated by Certificate shop\/tls, but Deployment shop\/web needs it \([^)]+\)$/,
  );
  const generator = (target = {}) => external({ target, dataFrom: [{}] });
  const { messages } = predict({ web: withKey('a'), token: generator() }, { token: generator({ name: 'next' }) });
  assert.match(messages.join(), /^error Secret shop\/token is deleted by the change of ExternalSecret shop\/token, but/);
});

test('a declared Secret stays when a generator of the same name is deleted', () => {
  assert.equal(deleting(external({ data: [] }), { a: secret({ data: { a: '' } }), web: withKey('a') }), []);
});

for (const [title, source, isMissing] of [
  ['a Secret with stringData', secret({ stringData: { key: 'a' } }), false],
  ['a Secret with other keys', secret({ data: { other: 'YQ==' } }), true],
  ['an empty Secret, which a controller may fill', secret(), false],
  ['a SealedSecret', object('bitnami.com/v1alpha1', 'SealedSecret', 'token', { encryptedData: { key: 'a' } }), false],
  ['a SealedSecret with other keys', object('bitnami.com/v1alpha1', 'SealedSecret', 'token', { encryptedData: { other: 'a' } }), true],
  ['an ExternalSecret', external({ data: [{ secretKey: 'key' }] }), false],
  ['an ExternalSecret with a template', external({ target: { template: { data: { key: 'a' } } } }), false],
  ['an ExternalSecret with dataFrom', external({ dataFrom: [{}] }), false],
  ['an ExternalSecret with other keys', external({ data: [{ secretKey: 'other' }] }), true],
  ['a Certificate', object('cert-manager.io/v1', 'Certificate', 'tls', { secretName: 'token' }), false],
] as const)
  test(`a key is ${isMissing ? 'missing' : 'not missing'} in ${title}`, () => {
    const { messages } = predict({ source, web: web() }, { web: withKey('key') });
    assert.equal(
      messages.map((message) => message.split(',')[0]),
      isMissing ? ['warning Secret shop/token has no key key'] : [],
    );
  });

long(test)('a removed key of a ConfigMap is an error for a variable or volume item, unless that is optional', () => {
  const emptied = (user: object) => predict({ user, token: configMap('token') }, { token: configMap('token', {}) }).messages;
  const mounting = (items?: object[]) => web({ [`${POD}.volumes`]: [{ name: 'v', configMap: { name: 'token', items } }] });
  assert.match(
    emptied(withKey('MODE', 'configMapKeyRef')).join(),
    /^error ConfigMap shop\/token has no key MODE, but Deployment shop\/web needs it/,
  );
  assert.match(emptied(mounting([{ key: 'MODE', path: 'mode' }])).join(), /^error ConfigMap shop\/token has no key MODE/);
  assert.equal([emptied(withKey('MODE', 'configMapKeyRef', true)), emptied(mounting())], [[], []]);
});

test('a key that was missing before is reported only for a new user, and a new chart does not excuse it', () => {
  const base = { token: configMap('token'), a: named('a', withKey('X', 'configMapKeyRef')) };
  assert.equal(predict(base, { a: edited(base.a, IMAGE) }).messages, []);
  assert.equal(predict(base, { a: named('renamed', base.a) }).messages, []);
  const { messages } = predict(base, { b: named('b', base.a), db: release('db') });
  assert.match(messages.join(), /^warning ConfigMap shop\/token has no key X, but Deployment shop\/b needs it .*cannot start$/);
});

test('a reference to an object that the snapshot lacks is an error for an existing workload, and a warning for a new one', () => {
  const snapshot = listing({ ConfigMap: ['shop/live'] });
  const absent = 'ConfigMap shop/env is neither in the snapshot nor in the repository, but Deployment shop/web needs it';
  assert.match(predict({ ...snapshot, web: web() }, { web: reading('env') }).messages.join(), `error ${absent}`);
  assert.match(predict(snapshot, { web: reading('env') }).messages.join(), `warning ${absent}`);
  assert.equal(predict(snapshot, { web: reading('live', 'kube-root-ca.crt', '${NAME}') }).messages, []);
  assert.equal(predict({ ...snapshot, a: named('a', reading('env')) }, { web: reading('env') }).messages, []);
});

test('without a snapshot, a reference that moves to an undeclared object is a warning, and an added one is not judged', () => {
  const base = { web: reading('env'), env: configMap('env'), other: named('other', web()) };
  const moved = predict(base, { web: reading('next') });
  assert.equal([severities(moved.messages), moved.unjudged()], ['warning', []]);
  const notJudged = [[], ['Deployment: the existence of ConfigMap shop/next']];
  const added = predict(base, { web: reading('env', 'next'), other: named('other', web(IMAGE)) });
  assert.equal([added.messages, added.unjudged()], notJudged);
  const withChart = predict({ ...base, db: release('db') }, { web: reading('next') });
  assert.equal([withChart.messages, withChart.unjudged()], notJudged);
});

test('what Kubernetes or a controller creates by itself need not be declared', () => {
  const ingress = (name: string) =>
    object('networking.k8s.io/v1', 'Ingress', 'web', { tls: [{ secretName: 'tls' }], defaultBackend: { service: { name } } });
  const critical = web({ [`${POD}.priorityClassName`]: 'system-node-critical' });
  const reasons = (value: object) =>
    predict({ service: service(), value: { ...value, spec: {} } }, { value })
      .unjudged()
      .join();
  assert.not.match(reasons(critical), 'existence');
  assert.not.match(reasons(ingress('web')), 'existence');
  assert.match(reasons(ingress('typo')), /the existence of Service shop\/typo$/);
  assert.match(
    predict({ web: web() }, { web: withKey('a') })
      .unjudged()
      .join(),
    'the existence of Secret shop/token',
  );
});

test('a changed chart or unknown custom resource in the namespace may create a deleted object', () => {
  const source = (base: object, changes: object) =>
    predict({ web: reading('env'), env: configMap('env'), ...base }, { env: undefined, ...changes })
      .messages.join()
      .replace(/^(\w+) .*?(?:, unless (.*) creates it)?$/, '$1 $2');
  const custom = (kind: string, namespace: string) => object('example.com/v1', kind, 'a', {}, namespace);
  assert.is(source({ db: release('db') }, { db: release('db', {}, '16.0.0') }), 'warning HelmRelease shop/db');
  assert.is(source({}, { a: custom('Bundle', 'shop') }), 'warning Bundle shop/a');
  assert.is(source({}, { a: custom('ClusterBundle', 'other') }), 'warning ClusterBundle other/a');
  const remote = kustomization('data', { sourceRef: { kind: 'OCIRepository', name: 'remote' } });
  assert.is(source({}, { [DATA]: remote }), 'warning Kustomization flux-system/data');
  assert.is(source({ db: release('db'), a: custom('Bundle', 'shop') }, { a: undefined }), 'error ');
  const repository = object('source.toolkit.fluxcd.io/v1', 'HelmRepository', 'spare', {});
  const unrelated = [custom('Bundle', 'other'), named('db', release('db'), 'other'), external({}), repository, configMap('more')];
  assert.is(source({}, { unrelated }), 'error ');
});

test('a numeric target port is missed only if the container declared it before, and still declares others', () => {
  const ports = (...numbers: number[]) => web({ [`${CONTAINER}.ports`]: numbers.map((containerPort) => ({ containerPort })) });
  const messages = (before: object, after: object, old: object, now = old) =>
    predict({ web: before, service: old }, { web: after, service: now }).messages;
  const missed = (port: number) => [
    `warning Deployment shop/web declares no container port ${port}, but Service shop/web may need it (targetPort of port 80)`,
  ];
  const twoPorts = edited(service(), { 'spec.ports': [{ port: 81, targetPort: 7 }, { port: 80 }] });
  assert.equal(messages(ports(8080), ports(9090), service(8080)), missed(8080));
  assert.equal(messages(ports(80), ports(9090), twoPorts), missed(80));
  assert.equal(messages(web(), web(), service('http'), service(9090)), missed(9090));
  assert.equal(messages(ports(8080), ports(), service(8080)), []);
  assert.equal(messages(ports(8080), ports(9090, 8080), service(8080)), []);
  assert.equal(messages(ports(1), ports(2), service(8080), service(9090)), []);
  assert.equal(messages(web(), web(), service(8080), service(9090, 81)), []);
  assert.equal(messages(web(), web(), service(8080), service('http')), []);
});

test('a Service port works while one of its workloads has the named port', () => {
  const renamed = web({ [`${CONTAINER}.ports[0].name`]: 'public' });
  const base = { web: web(), canary: named('canary', web()), service: service() };
  assert.equal(predict(base, { web: renamed }).messages, []);
  assert.is(severities(predict(base, { web: renamed, canary: named('canary', renamed) }).messages), 'error,error');
  assert.equal(predict(base, { web: undefined, canary: undefined }).messages, []);
});

test('a probe needs its named port in the same container', () => {
  const probing = (probe: object, ports = [{ name: 'http' }, { name: 'metrics' }]) =>
    web({ [`${CONTAINER}.ports`]: ports.map((one, index) => ({ ...one, containerPort: 80 + index })), ...probe });
  const messages = (probe: object) => predict({ web: probing(probe) }, { web: probing(probe, [{ name: 'http' }]) }).messages;
  assert.equal(messages({ [`${CONTAINER}.readinessProbe.httpGet.port`]: 'metrics' }), [
    'error container web has no port named metrics, but Deployment shop/web needs it (readinessProbe): new pods cannot start',
  ]);
  assert.is(severities(messages({ [`${CONTAINER}.startupProbe.tcpSocket.port`]: 'metrics' })), 'error');
  for (const port of ['http', '81', '${PORT}'])
    assert.equal(predict({ web: web() }, { web: web({ [`${CONTAINER}.readinessProbe.httpGet.port`]: port }) }).messages, []);
});

test('a custom resource needs its version among those of its own definition', () => {
  const definition = (...versions: string[]) =>
    clusterScoped('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'mice.example.com', {
      spec: { group: 'example.com', names: { kind: 'Mouse' }, versions: versions.map((name) => ({ name })) },
    });
  const base = {
    crd: definition('v1', 'v2'),
    mouse: object('example.com/v1', 'Mouse', 'a', {}),
    cat: object('example.com/v2', 'Cat', 'a', {}),
  };
  const results = [['v2'], ['v1', 'v3'], []].map((versions) => severities(predict(base, { crd: definition(...versions) }).messages));
  assert.equal(results, ['error', '', '']);
  const unserved = edited(definition('v1'), { 'spec.versions[0].served': false });
  assert.is(severities(predict(base, { crd: unserved }).messages), 'error');
});

test('a Flux object needs its sources, its values and the objects that it waits for', () => {
  const repository = (namespace: string) => object('source.toolkit.fluxcd.io/v1', 'HelmRepository', 'charts', {}, namespace);
  const values = (kind: string, optional?: boolean) => ({ db: release('db', { valuesFrom: [{ kind, name: 'token', optional }] }) });
  assert.equal(deleting(repository('shop'), { db: release('db') }), [
    'error HelmRepository shop/charts is deleted, but HelmRelease shop/db needs it (chart.spec.sourceRef)',
  ]);
  const elsewhere = edited(release('db'), { 'spec.chart.spec.sourceRef.namespace': 'flux' });
  const results = [
    deleting(repository('flux'), { db: release('db') }),
    deleting(repository('flux'), { elsewhere }),
    deleting(secret(), values('Secret')),
    deleting(configMap('token'), values('ConfigMap')),
    deleting(secret(), values('Secret', true)),
    deleting(release('first'), { db: release('db', { dependsOn: [{ name: 'first' }] }) }),
    deleting(object('example.com/v1', 'Task', 'first', {}), {
      a: object('example.com/v1', 'Task', 'a', { dependsOn: [{ name: 'first' }] }),
    }),
  ];
  assert.equal(results.map(severities), ['', 'error', 'error', 'error', '', 'error', '']);
});

test('a target namespace must exist, unless the release creates it', () => {
  const data = { ...NAMESPACE, metadata: { name: 'data' } };
  const messages = (install?: object) => deleting(data, { db: release('db', { targetNamespace: 'data', install }) });
  assert.equal(messages(), ['error Namespace data is deleted, but HelmRelease shop/db needs it (targetNamespace)']);
  assert.equal(messages({ createNamespace: true }), []);
});

test('an autoscaler may need its deleted target', () => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  assert.equal(deleting(web(), { hpa: object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', { scaleTargetRef, maxReplicas: 3 }) }), [
    'warning Deployment shop/web is deleted, but HorizontalPodAutoscaler shop/web may need it (scaleTargetRef)',
  ]);
});

test('a field of a custom resource may name a declared object in the namespace that it deploys to', () => {
  const custom = (spec: object, namespace = 'shop') => ({ user: object('example.com/v1', 'App', 'a', spec, namespace) });
  assert.equal(deleting(secret(), custom({ auth: { secrets: [{ name: 'token' }] } })), [
    'warning Secret shop/token is deleted, but App shop/a may need it (spec.auth.secrets.0.name)',
  ]);
  const results = [
    deleting(configMap('token'), custom({ configMapName: 'token', targetNamespace: 'shop' }, 'other')),
    deleting(secret(), custom({ secretName: 'token', destination: { namespace: 'shop' } }, 'other')),
    deleting(secret(), custom({ secretName: 'token' }, 'other')),
    deleting(secret(), custom({ title: 'token', configMapName: 'token' })),
    deleting(secret(), { user: object('v1', 'LimitRange', 'a', { secretName: 'token' }) }),
  ];
  assert.equal(results.map(severities), ['warning', 'warning', '', '', '']);
  const certificate = (secretName: string) => object('cert-manager.io/v1', 'Certificate', 'tls', { secretName });
  assert.equal(
    predict({ tls: certificate('old') }, { tls: { ...certificate('new'), spec: { secretName: 'new', keystore: { secretName: 'old' } } } })
      .messages,
    [],
  );
});

test('routes, aggregated APIs and declared dependencies need their Service, and admission webhooks are left to their rule', () => {
  const backend = { namespace: 'shop', name: 'web', port: 80 };
  const webhooks = [{ name: 'check.example.com', clientConfig: { service: backend } }];
  const users = [
    object('networking.k8s.io/v1', 'Ingress', 'web', { defaultBackend: { service: { name: 'web' } } }),
    clusterScoped('apiregistration.k8s.io/v1', 'APIService', 'v1.example.com', { spec: { service: backend } }),
    edited(deployment(1, {}, 'client'), { 'metadata.annotations': { 'premortem.dev/depends-on': 'svc/web' } }),
    edited(deployment(1, {}, 'client'), { [`${CONTAINER}.env`]: [{ name: 'URL', value: 'http://web:80' }] }),
    clusterScoped('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'check', { webhooks }),
  ];
  assert.equal(
    users.map((user) => severities(deleting(service(), { user }))),
    ['error', 'error', 'error', 'warning', ''],
  );
});

test('an Ingress is reported when its last controller is deleted', () => {
  const controller = (name: string) => named(name, web({ [`${CONTAINER}.image`]: 'traefik:3' }), 'edge');
  const ingress = object('networking.k8s.io/v1', 'Ingress', 'web', {});
  assert.match(deleting(controller('a'), { ingress }).join(), /^warning Deployment edge\/a is deleted, but Ingress shop\/web may need it/);
  assert.equal(deleting(controller('a'), { ingress, b: controller('b') }), []);
});

test('a new NetworkPolicy names the Service or the DNS that it cuts off', () => {
  const client = edited(deployment(1, {}, 'client'), { [`${CONTAINER}.env`]: [{ name: 'URL', value: 'http://web:80' }] });
  const denying = (type: string, app: string) =>
    predict(
      { web: web(), service: service(), client },
      { policy: object('networking.k8s.io/v1', 'NetworkPolicy', 'deny', { podSelector: { matchLabels: { app } }, policyTypes: [type] }) },
    ).messages;
  const denies = 'warning NetworkPolicy shop/deny denies the connection, and no other policy allows it, but';
  assert.equal(denying('Ingress', 'web'), [`${denies} Deployment shop/client may need Service shop/web`]);
  assert.equal(denying('Egress', 'web'), [`${denies} Deployment shop/web may need DNS`]);
});

const [ZONE, FORWARD] = ['kubernetes cluster.local', 'forward . /etc/resolv.conf'];
const corefile = (plugins: string[], name = 'coredns') =>
  configMap(name, { Corefile: `.:53 {\n${plugins.join('\n')}\n}\n` }, 'kube-system');
const dnsServer = (name: string) =>
  edited(deployment(2, { volumes: [{ name: 'c', configMap: { name } }], serviceAccountName: 'dns' }, 'coredns', 'kube-system'), {});
const reconfigured = (before: string[], after: string[], name = 'coredns', others = {}) =>
  predict({ dns: corefile(before, name), ...others }, { dns: corefile(after, name) }).messages;

test('a Corefile must keep its cluster zone and its forwarding', () => {
  const lost = (what: string) => [
    `error the Corefile in ConfigMap kube-system/coredns no longer ${what}, but cluster DNS needs it (Corefile)`,
  ];
  assert.equal(reconfigured([ZONE, FORWARD], [FORWARD]), lost('resolves Service names in cluster.local'));
  assert.equal(reconfigured(['kubernetes'], []), lost('resolves Service names in any zone'));
  assert.equal(reconfigured([ZONE, FORWARD], [ZONE]), lost('forwards external names'));
  assert.equal([reconfigured([ZONE], ['kubernetes']), reconfigured([ZONE, FORWARD], [ZONE, FORWARD, 'cache'])], [[], []]);
});

test('a broken Corefile is only a warning if a new import or a variable may mend it, or if DNS does not read it', () => {
  const results = [
    reconfigured([ZONE], ['import more']),
    reconfigured([ZONE, 'import more'], ['import more']),
    reconfigured([ZONE], ['kubernetes {$DOMAIN}']),
    reconfigured([ZONE], [], 'custom'),
    reconfigured([ZONE], [], 'custom', { server: dnsServer('custom') }),
    reconfigured([ZONE], [], 'coredns', { server: dnsServer('custom') }),
    reconfigured([ZONE], [], 'custom', { other: named('other', reading('custom'), 'kube-system') }),
  ];
  assert.equal(results.map(severities), ['warning', 'error', 'warning', 'warning', 'error', 'warning', 'warning']);
});

test('a Corefile in a new ConfigMap is compared with the one that DNS read before', () => {
  const base = { dns: corefile([ZONE]), server: dnsServer('coredns') };
  assert.match(
    predict(base, { dns: corefile([], 'next'), server: dnsServer('next') }).messages.join(),
    'kube-system/next no longer resolves',
  );
  assert.equal(predict(base, { unused: corefile([], 'next') }).messages, []);
  assert.match(predict(observed(corefile([ZONE]), dnsServer('coredns')), { dns: corefile([]) }).messages.join(), 'no longer resolves');
});

test('the deleted Corefile is reported for the DNS workload, or for cluster DNS if there is none', () => {
  const deleted = 'ConfigMap kube-system/coredns is deleted, but';
  assert.equal(deleting(corefile([ZONE]), { web: web() }), [`warning ${deleted} cluster DNS may need it (Corefile)`]);
  const { length, 0: message } = deleting(corefile([ZONE]), { web: web(), server: dnsServer('coredns') });
  assert.equal([length, message.split(' (')[0]], [1, `error ${deleted} Deployment kube-system/coredns needs it`]);
});

test('an object needs a Namespace that the snapshot lists or a deployer creates', () => {
  const snapshot = listing({}, { ...NAMESPACE, metadata: { name: 'other' } });
  const listed = { 'cluster.json': snapshot['cluster.json'].replace('"sources":{', '"sources":{"namespaces":"collected",') };
  assert.match(predict(listed, { web: web() }).messages.join(), /^warning Namespace shop is neither in the snapshot nor in the repository/);
  assert.equal(predict(listed, { web: web(), namespace: NAMESPACE }).messages, []);
  assert.equal(predict(listed, { web: web(), db: release('db', { install: { createNamespace: true } }) }).messages, []);
  assert.equal(predict({}, { web: web() }).unjudged(), []);
});

test('deleting an object is an error for a new user too, and is reported once if its key was already missing', () => {
  assert.is(severities(predict({ env: configMap('env') }, { env: undefined, web: reading('env') }).messages), 'error');
  assert.match(
    deleting(configMap('token'), { web: withKey('X', 'configMapKeyRef') }).join('|'),
    /^error ConfigMap shop\/token is deleted[^|]*$/,
  );
});

test('a user that goes with its Namespace needs nothing', () => {
  assert.equal(deleting([NAMESPACE, configMap('env')], observed(reading('env'))), []);
});

test('an optional reference is not reported when its object is deleted', () => {
  assert.equal(deleting(secret(), { web: withKey('a', 'secretKeyRef', true) }), []);
});

test.run();
