import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterScoped, predict } from '../merge/predict.js';
import { configMap, CONTAINER, edited, kustomization, NAMESPACE, release, repository, service, web } from '../merge/repository.js';
import { diffOf, type Files, object } from '../pull-request.js';

const test = suite('gitops: the references of custom resources');

const traefik = (kind: string, name: string, spec: object = {}, namespace = 'shop') =>
  object('traefik.io/v1alpha1', kind, name, spec, namespace);
const route = (fields: object) => traefik('IngressRoute', 'web', { routes: [{ match: 'Host(`a`)', ...fields }] });
const gateway = (kind: string, name: string, spec: object) => object('gateway.networking.k8s.io/v1', kind, name, spec);
const certificate = (issuerRef: object) => object('cert-manager.io/v1', 'Certificate', 'web', { secretName: 'tls', issuerRef });
const external = (spec: object) => object('external-secrets.io/v1', 'ExternalSecret', 'web', spec);
const secret = (name: string) => ({ ...object('v1', 'Secret', name), stringData: { token: 'a' } });
const reading = (name: string, key = 'token') => web({ [`${CONTAINER}.env`]: [{ name: 'A', valueFrom: { secretKeyRef: { name, key } } }] });
const sops = (name: string, key = 'token') => ({
  ...object('isindir.github.com/v1alpha3', 'SopsSecret', 'all', { secretTemplates: [{ name, stringData: { [key]: 'ENC[a]' } }] }),
  sops: { mac: 'ENC[a]' },
});

const MIDDLEWARE = traefik('Middleware', 'zip');
const ISSUER = object('cert-manager.io/v1', 'Issuer', 'own', {});
const CLUSTER_ISSUER = object('cert-manager.io/v1', 'ClusterIssuer', 'own', {}, 'elsewhere');
const ANNOTATED = {
  ...object('networking.k8s.io/v1', 'Ingress', 'web'),
  metadata: {
    name: 'web',
    namespace: 'blog',
    annotations: { 'traefik.ingress.kubernetes.io/router.middlewares': 'a@file, shop-zip@kubernetescrd' },
  },
};

const NAMED: Record<string, [target: object, user: object]> = {
  'Middleware shop/zip': [MIDDLEWARE, route({ middlewares: [{ name: 'zip' }] })],
  'Middleware edge/zip': [traefik('Middleware', 'zip', {}, 'edge'), route({ middlewares: [{ name: 'zip', namespace: 'edge' }] })],
  'TraefikService shop/split': [traefik('TraefikService', 'split'), route({ services: [{ name: 'split', kind: 'TraefikService' }] })],
  'ServersTransport shop/slow': [traefik('ServersTransport', 'slow'), route({ services: [{ name: 'a@file', serversTransport: 'slow' }] })],
  'Secret shop/users': [secret('users'), traefik('Middleware', 'login', { basicAuth: { secret: 'users' } })],
  'Middleware shop/filter': [
    traefik('Middleware', 'filter'),
    gateway('HTTPRoute', 'web', { rules: [{ filters: [{ extensionRef: { group: 'traefik.io', kind: 'Middleware', name: 'filter' } }] }] }),
  ],
  'GatewayClass public': [
    clusterScoped('gateway.networking.k8s.io/v1', 'GatewayClass', 'public'),
    gateway('Gateway', 'web', { gatewayClassName: 'public' }),
  ],
  'Issuer shop/own': [ISSUER, certificate({ name: 'own' })],
  'ClusterIssuer own': [CLUSTER_ISSUER, certificate({ name: 'own', kind: 'ClusterIssuer', group: 'cert-manager.io' })],
  'SecretStore shop/own': [object('external-secrets.io/v1', 'SecretStore', 'own', {}), external({ secretStoreRef: { name: 'own' } })],
  'ClusterSecretStore own': [
    clusterScoped('external-secrets.io/v1', 'ClusterSecretStore', 'own'),
    external({ secretStoreRef: { name: 'own', kind: 'ClusterSecretStore' } }),
  ],
  'Secret shop/login': [sops('login'), reading('login')],
};

for (const [name, [target, user]] of Object.entries(NAMED))
  test(`deleting ${name} is an error only while it is named`, () => {
    const { messages } = predict({ target, user }, { target: undefined });
    assert.match(messages.join('\n'), new RegExp(`^error ${name} is deleted.*, but \\w+ shop/\\w+ needs it[^\n]*$`));
    assert.equal(predict({ target, user }, { target: undefined, user: undefined }).messages, []);
  });

test('a reference of another kind, group or provider does not name an object', () => {
  const unrelated: [object, object][] = [
    [ISSUER, certificate({ name: 'own', kind: 'ClusterIssuer' })],
    [ISSUER, certificate({ name: 'own', kind: 'Issuer', group: 'example.com' })],
    [CLUSTER_ISSUER, certificate({ name: 'own' })],
    [MIDDLEWARE, route({ middlewares: [{ name: 'zip@file' }] })],
    [traefik('TLSOption', 'default'), traefik('IngressRoute', 'web', { tls: { options: { name: 'default' } } })],
  ];
  for (const [target, user] of unrelated) assert.equal(predict({ target, user }, { target: undefined }).messages, []);
});

test('an annotation in another build names a Middleware by its alias', () => {
  const base = repository({ MIDDLEWARE, 'clusters/prod/blog.yaml': kustomization('blog'), 'blog/ingress.yaml': ANNOTATED });
  const { status, findings } = diffOf(base, { 'apps/MIDDLEWARE.yaml': undefined });
  assert.is(status, 1);
  assert.match(findings[0]!.message, 'Middleware shop/zip is deleted, but Ingress blog/web needs it');
});

test('a SopsSecret shows its keys, unless its names are encrypted too', () => {
  const { messages } = predict({ target: sops('login'), user: reading('login') }, { target: sops('login', 'other') });
  assert.match(messages.join(), 'error Secret shop/login has no key token');
  assert.equal(predict({ NAMESPACE, own: secret('own') }, { target: sops('ENC[b]'), user: reading('login') }).messages, []);
});

const DANGLING = route({ services: [{ name: 'api', port: 80 }] });
const addedTo = (base: Files, user: object = DANGLING) => predict(base, { user }).messages.join('\n');

test('a new reference to nothing is a harm in a namespace that the repository declares whole', () => {
  assert.match(addedTo({ NAMESPACE }), /^warning Service shop\/api is not in the repository, but IngressRoute shop\/web needs it/);
  assert.match(addedTo({ NAMESPACE }, route({ middlewares: [{ name: 'zip' }] })), 'warning Middleware shop/zip is not in the repository');
  assert.match(addedTo({ NAMESPACE, own: sops('login') }, reading('logon')), 'warning Secret shop/logon is not in the repository');
  assert.is(addedTo({ NAMESPACE, api: service('http', 80, 'api') }), '');
});

test('it is none if anything shows that the namespace has other objects', () => {
  const binding = { ...object('rbac.authorization.k8s.io/v1', 'RoleBinding', 'a'), roleRef: { kind: 'ClusterRole', name: 'edit' } };
  const others: Record<string, Files> = {
    'no Namespace': {},
    'a chart that is not rendered': { NAMESPACE, db: release('db') },
    'an operator': { NAMESPACE, db: object('example.com/v1', 'Database', 'db', {}) },
    'pods that may create objects': { NAMESPACE, binding },
    'an older reference to nothing': { NAMESPACE, old: edited(route({ services: [{ name: 'old' }] }), { 'metadata.name': 'old' }) },
  };
  for (const [name, base] of Object.entries(others)) assert.is(addedTo(base), '', name);
});

test('a Secret may be created by hand, or copied from another namespace', () => {
  const source = edited(secret('login'), { 'metadata.namespace': 'vault' });
  const byHand = edited(reading('manual'), { 'metadata.name': 'old' });
  const bases = [
    { NAMESPACE, settings: configMap('a') },
    { NAMESPACE, own: secret('own'), source },
    { NAMESPACE, own: secret('own'), byHand },
  ];
  for (const base of bases) assert.is(addedTo(base, reading('login')), '');
});

test('an operator in a build that the change does not edit is seen', () => {
  const data = {
    'clusters/prod/data.yaml': kustomization('data'),
    'data/db.yaml': object('example.com/v1', 'Database', 'db', {}),
  };
  assert.is(diffOf(repository({ NAMESPACE }), { 'apps/user.yaml': DANGLING }).status, 1);
  assert.is(diffOf(repository({ NAMESPACE, ...data }), { 'apps/user.yaml': DANGLING }).status, 0);
});

test('a new Middleware of one route is no doubt', () => {
  const changes = { 'apps/zip.yaml': MIDDLEWARE, 'apps/user.yaml': route({ middlewares: [{ name: 'zip' }] }) };
  assert.is(diffOf(repository({ user: route({}) }), changes, ['--fail-on', 'review-first']).status, 0);
});

test.run();
