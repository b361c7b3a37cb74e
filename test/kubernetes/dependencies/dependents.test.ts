import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { serviceAudience, workloadRank } from '../../../src/kubernetes/dependencies/audience.js';
import { dependentsOf, entryPointRank } from '../../../src/kubernetes/dependencies/dependents.js';
import { affectedBy, impactOf } from '../../../src/kubernetes/dependencies/impact.js';
import { needsOf } from '../../../src/kubernetes/dependencies/needs.js';
import { declaring, ingress, model } from './model.js';
import { deployment, env, inventoryOf, NODES, object, pod, service, template } from './objects.js';

const test = suite('what relies on an entity');

const claimed = (claimName: string) => ({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] });
const short = (id: string) => id.replace('shop/', '');
/** db-0 is the primary on w-1, and db-1 runs on w-2. Each has a claim of its own name. */
const DATABASE = [
  ...NODES,
  object('apps/v1', 'StatefulSet', 'db', { spec: { template: template('db', { ports: [{ name: 'sql', containerPort: 80 }] }) } }),
  pod('db-0', 'StatefulSet', 'w-1', { role: 'primary' }, claimed('db-0')),
  pod('db-1', 'StatefulSet', 'w-2', {}, claimed('db-1')),
  service('db', { clusterIP: 'None' }),
  service('primary', { selector: { role: 'primary' } }),
];

function dependents(root: string, items: object[], follows = (_edge) => true) {
  return dependentsOf(inventoryOf([...DATABASE, ...items]), [root], follows).map(({ path }) =>
    path.map(({ from }) => short(from)).join(' < '),
  );
}

test('dependents are followed through workloads and their Services to routes, until the caller stops', () => {
  const items = [declaring('web', 'svc/db'), service('web'), ingress('in', 'web'), deployment('other'), service('other')];
  assert.equal(dependents('Service shop/db', items), [
    'Deployment web',
    'Deployment web < Service web',
    'Deployment web < Service web < Ingress in',
  ]);
  assert.equal(
    dependents('Service shop/db', items, ({ type }) => type !== 'selection'),
    ['Deployment web'],
  );
});

test('only what is needed while running or for a request makes a dependent', () => {
  const api = object('apiregistration.k8s.io/v1', 'APIService', 'v1.a', {
    spec: { service: { namespace: 'shop', name: 'primary', port: 80 } },
  });
  const items = [api, declaring('a', 'svc/primary to start'), declaring('b', 'svc/primary to stop'), declaring('c', 'svc/primary:81')];
  assert.equal(dependents('Service shop/primary', items), ['APIService v1.a']);
});

test('a dependent with an alternative is left out', () => {
  const items = [ingress('in', 'web'), deployment('traefik')];
  assert.equal(dependents('Deployment shop/traefik', items), ['Ingress in']);
  assert.equal(dependents('Deployment shop/traefik', [...items, deployment('nginx-ingress')]), []);
});

test('a path of stated edges is preferred to a shorter inferred one', () => {
  const items = [declaring('a', 'svc/db'), declaring('b', 'deploy/a', env({ A: 'db:80' })), deployment('c', env({ A: 'db:80' }))];
  assert.equal(dependents('Service shop/db', items), ['Deployment a', 'Deployment a < Deployment b', 'Deployment c']);
});

test('a workload is down with a Service that selects all of its pods', () => {
  const items = [declaring('web', 'sts/db')];
  assert.equal([dependents('Service shop/db', items), dependents('Service shop/primary', items)], [['Deployment web'], []]);
  assert.equal(dependents('StatefulSet shop/db', items), ['Deployment web']);
});

test('a volume is needed by the pods that mount its claim', () => {
  const volume = object('v1', 'PersistentVolume', 'pv', { spec: { claimRef: { namespace: 'shop', name: 'db-0' } } });
  const found = dependents(
    'PersistentVolume pv',
    [volume, pod('other-0', 'StatefulSet', 'w-1', {}, claimed('other'))],
    ({ type }) => type === 'storage',
  );
  assert.equal(found, ['PersistentVolumeClaim db-0', 'PersistentVolumeClaim db-0 < StatefulSet db']);
});

test('entry points rank from the API over DNS and routes to exposed Services', () => {
  const services = ['LoadBalancer', 'NodePort', 'ClusterIP'].map((type) => ({ name: type, type }));
  const inventory = model({ services, workloads: [{ name: 'dns' }, { name: 'web' }], dns: { workload: 'dns' } });
  const ranks = (...ids: string[]) => ids.map((id) => entryPointRank(inventory, id));
  assert.equal(ranks('APIService a', 'CustomResourceDefinition a', 'Workload default/dns', 'Workload default/web'), [0, 0, 1, undefined]);
  assert.equal(ranks('Ingress a/a', 'Gateway a/a', 'TCPRoute a/a', ...services.map(({ name }) => `Service default/${name}`)), [
    2,
    2,
    2,
    3,
    3,
    undefined,
  ]);
});

const audience = (spec: object, ...items: object[]) => serviceAudience(inventoryOf([service('a', spec), ...items]), 'shop/a');
const ports = (...all: object[]) => ({ ports: all.map((port, index) => ({ port: 8000 + index, ...port })) });

test('a Service is external if it is exposed, or if an entry point relies on it', () => {
  const hook = (failurePolicy: string) => ({
    name: failurePolicy,
    failurePolicy,
    clientConfig: { service: { namespace: 'shop', name: 'a' } },
  });
  const hooks = (...policies: string[]) =>
    object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'c', { webhooks: policies.map(hook) });
  const onHostPort = deployment('a', { ports: [{ containerPort: 80, hostPort: 80 }] });
  const chain = [declaring('b', 'svc/a'), service('b'), ingress('in', 'b'), declaring('c', 'svc/b')];
  const external = [
    audience({ type: 'NodePort' }),
    audience({ externalIPs: ['192.0.2.1'] }),
    audience({}, onHostPort),
    audience({}, ...chain),
    audience({}, hooks('Ignore', 'Fail')),
  ];
  assert.equal(external, Array(5).fill('external'));
  assert.equal([audience({}, hooks('Ignore')), audience({}, declaring('b', 'svc/a to start'))], ['dependents', 'dependents']);
});

test("a workload's need of its own Service does not count", () => {
  assert.is(audience({}, declaring('a', 'svc/a'), service('public', { type: 'NodePort', selector: { app: 'a' } })), 'internal');
  assert.is(audience({}, declaring('a', 'svc/a'), declaring('b', 'svc/a to start')), 'dependents');
});

test('the audience of a Service does not depend on which was asked for first', () => {
  const items = [
    declaring('a', 'svc/b'),
    declaring('b', 'svc/a, svc/c'),
    ...['a', 'b', 'c'].map((name) => service(name)),
    service('public', { type: 'NodePort', selector: { app: 'a' } }),
  ];
  for (const order of [
    ['a', 'b', 'c'],
    ['c', 'b', 'a'],
  ]) {
    const inventory = inventoryOf(items);
    const found = Object.fromEntries(order.map((name) => [name, serviceAudience(inventory, `shop/${name}`)]));
    assert.equal(found, { a: 'dependents', b: 'external', c: 'external' });
  }
});

test('a Service is only for metrics if it has a metrics port and otherwise only diagnostic ones', () => {
  const metrics = { name: 'http-metrics' };
  const all = [
    ports(metrics, { name: 'healthz' }),
    ports({ targetPort: 'metrics' }),
    ports({ name: 'healthz' }),
    ports(metrics, { name: 'http' }),
    ports({ ...metrics, port: 443 }),
  ];
  assert.equal(
    all.map((spec) => audience(spec)),
    ['metrics', 'metrics', 'internal', 'internal', 'internal'],
  );
  const written = model({ services: [{ name: 'a', targetPort: 'metrics' }] });
  assert.equal([serviceAudience(written, 'a'), serviceAudience(written, 'default/b')], ['metrics', undefined]);
});

test('a Service is for peers if it publishes one pod of a StatefulSet of at least three before it is Ready', () => {
  const members = (count: number, kind = 'StatefulSet', name = 'a') =>
    Array.from({ length: count }, (_, index) => pod(`${name}-${index}`, kind, 'w-1', { index: `${index}` }));
  const one = { publishNotReadyAddresses: true, selector: { index: '0' } };
  assert.is(audience(one, ...members(3)), 'peers');
  const others = [
    audience(one, ...members(2)),
    audience({ selector: one.selector }, ...members(3)),
    audience({ publishNotReadyAddresses: true }, ...members(3)),
    audience(one, ...members(3), ...members(3, 'DaemonSet', 'b')),
  ];
  assert.equal(others, Array(4).fill('dependents'));
  assert.is(audience(one, ...members(3, 'DaemonSet')), 'internal');
});

test('a Service belongs to a controller if all its backends elect a leader and no port suggests clients', () => {
  const controller = deployment('a', { args: ['--leader-elect'] });
  assert.is(audience(ports({}), controller), 'controller');
  for (const port of [{ port: 443 }, { targetPort: 9443 }, { name: 'webhook' }])
    assert.is(audience(ports({}, port), controller), 'internal');
  assert.equal(
    [audience(ports({})), audience(ports({}), controller, pod('b-0', 'DaemonSet', 'w-1', { app: 'a' }))],
    ['internal', 'internal'],
  );
  assert.is(
    serviceAudience(inventoryOf([controller, service('admission', { ...ports({}), selector: { app: 'a' } })]), 'shop/admission'),
    'internal',
  );
});

test('a workload ranks by its data and by the widest audience of its Services', () => {
  const mounts = (...types: string[]) => types.map((type) => ({ volume: 'data', type }));
  const rank = (workload: object, ...services: object[]) => {
    const inventory = model({
      workloads: [{ name: 'a', labels: { app: 'a' }, ...workload }],
      services: services.map((one, index) => ({ name: `s${index}`, selector: { app: 'a' }, ...one })),
    });
    return workloadRank(inventory, inventory.workloads[0]);
  };
  const [metrics, scratch] = [{ targetPort: 'metrics' }, { kind: 'Deployment', replicas: 1, mounts: mounts('emptyDir') }];
  assert.equal(
    [rank(scratch), rank({}, metrics, { type: 'NodePort' }), rank({ kind: 'StatefulSet' }), rank({}), rank({}, metrics)],
    [0, 1, 2, 3, 4],
  );
  assert.equal([rank({ mounts: mounts('hostPath', 'persistentVolumeClaim') }), rank({ mounts: mounts('hostPath') })], [2, 3]);
  assert.is(
    serviceAudience(
      model({ workloads: [{ name: 'a', labels: { app: 'a' }, ...scratch }], services: [{ name: 'a', selector: { app: 'a' } }] }),
      'a',
    ),
    'dependents',
  );
});

function needs(...items: object[]) {
  const name = (provider) => provider.node ?? provider.pods?.join('+') ?? provider.workload.name;
  return needsOf(inventoryOf([...DATABASE, ...items])).map(
    ({ edge, providers, users }) => `${users.map((user) => user.name).join()} ${edge.when}: ${providers.map(name).join(' or ')}`,
  );
}

test('a declared need resolves to nodes, workloads or the pods of a Service', () => {
  assert.equal(needs(declaring('a', 'node/w-1, 10.0.0.22, sts/db, svc/db to start, svc/primary to stop')), [
    'a run: w-1',
    'a run: w-2',
    'a run: db',
    'a start: db',
    'a stop: db-0',
  ]);
  assert.equal(needs(service('s', {}, { annotations: { 'premortem.dev/depends-on': 'node/w-1' } })), [' run: w-1']);
});

test('a need is not simulated if its target is unknown, broken, a whole Service at run time or the workload itself', () => {
  const whole = service('all', { selector: { app: 'db' }, clusterIP: '10.96.0.7' });
  assert.equal(
    needs(whole, declaring('a', 'node/w-9, 192.0.2.1, svc/absent to start, svc/primary:81 to start, svc/primary, 10.96.0.7, deploy/a')),
    [],
  );
  assert.equal(needs(deployment('a', {}, { initContainers: [{ name: 'init', ...env({ A: '10.0.0.21' }) }] })), []);
  assert.equal(needs(object('v1', 'ConfigMap', 'a', { data: { url: '10.0.0.21' } })), []);
});

test('inferred addresses with the same port are alternatives', () => {
  const using = (value: string) => needs(deployment('a', env({ A: value })));
  assert.equal(using('10.0.0.21:80,10.0.0.22:80'), ['a run: w-1 or w-2']);
  assert.equal(using('10.0.0.21:80,10.0.0.22:81'), ['a run: w-1', 'a run: w-2']);
  assert.equal([using('db-1.db:80'), using('db-0.db:80,db-1.db:80'), using('db-7.db:80')], [['a run: db-1'], [], []]);
});

test('the server of a volume is needed by the workloads that mount its claim, and that of a host mount by none', () => {
  const volume = object('v1', 'PersistentVolume', 'pv', {
    spec: { claimRef: { namespace: 'shop', name: 'db-0' }, nfs: { server: '10.0.0.11' } },
  });
  assert.equal(needs(volume, declaring('backup', 'pv/pv')), ['db run: cp-1', 'db stop: cp-1']);
  const [{ target, users }] = needsOf(model({ nodes: [{ name: 'a' }, { name: 'b', networkMounts: [{ path: '/data', server: 'a' }] }] }));
  assert.equal([target, users], ['Node a', []]);
});

function affected(roots: string[], ...items: object[]) {
  const extents = [...affectedBy(inventoryOf([...DATABASE, ...items]), roots)].slice(roots.length);
  return Object.fromEntries(extents.map(([id, extent]) => [short(id), extent === 'all' ? extent : [...extent].join()]));
}

test('the loss of nodes or claims affects their pods, and a Service completely once all of its pods are', () => {
  const clients = [declaring('a', 'svc/db'), deployment('b', env({ A: 'db-1.db:80' }))];
  const second = { 'StatefulSet db': 'db-1', 'Service db': 'db-1', 'Deployment b': 'all' };
  assert.equal(affected(['Node w-1'], ...clients), { 'StatefulSet db': 'db-0', 'Service db': 'db-0', 'Service primary': 'all' });
  assert.equal([affected(['Node w-2'], ...clients), affected(['PersistentVolumeClaim shop/db-1'], ...clients)], [second, second]);
  assert.equal(Object.values(affected(['Node w-1', 'PersistentVolumeClaim shop/db-1'], ...clients)), Array(5).fill('all'));
});

test('an optional, broken or start-time need passes no loss on, and a need for requests does', () => {
  const hook = (failurePolicy: string) => ({
    name: failurePolicy,
    failurePolicy,
    clientConfig: { service: { namespace: 'shop', name: 'primary' } },
  });
  const hooks = object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'c', {
    webhooks: ['Ignore', 'Fail'].map(hook),
  });
  assert.equal(affected(['Service shop/primary'], hooks, declaring('a', 'svc/primary to start'), declaring('b', 'svc/primary:81')), {
    'ValidatingWebhook Fail': 'all',
  });
});

test('owned objects go with a removed owner, but not with one that is only affected', () => {
  const ownedBy = (name: string, kind: string, owner: string) =>
    object('v1', 'ConfigMap', name, {}, { ownerReferences: [{ apiVersion: 'v1', kind, name: owner }] });
  const items = [declaring('a', 'node/cp-1'), ownedBy('child', 'Deployment', 'a'), ownedBy('grandchild', 'ConfigMap', 'child')];
  assert.equal(affected(['Deployment shop/a'], ...items), { 'ConfigMap child': 'all', 'ConfigMap grandchild': 'all' });
  assert.not.ok('ConfigMap child' in affected(['Node cp-1'], ...items));
});

function tree(root: string, ...items: object[]) {
  const lines = ({ id, share, repeated, dependents: below }, indent: string) => [
    `${indent}${short(id)}${share ? ` ${share.affected}/${share.of} ${share.unit}` : ''}${repeated ? ' again' : ''}`,
    ...below.flatMap((one) => lines(one, `${indent}  `)),
  ];
  return lines(impactOf(inventoryOf([...DATABASE, ...items]), root), '').slice(1);
}

test('the tree shows the share of pods or alternatives that is affected', () => {
  const named = service('named', { selector: { app: 'db' }, ports: [{ port: 80, targetPort: 'sql' }] });
  const others = [pod('db-2', 'StatefulSet', 'w-2'), pod('copy-0', 'StatefulSet', 'cp-1', { app: 'db' })];
  assert.equal(tree('Node w-2', named, ...others), ['  StatefulSet db 2/3 pods', '    Service db 2/4 pods', '    Service named 2/4 pods']);
  assert.is(impactOf(inventoryOf([...DATABASE, named]), 'StatefulSet shop/db').dependents[1].edges.length, 1);
  const controllers = [ingress('in', 'web'), deployment('traefik'), deployment('nginx-ingress'), deployment('haproxy-ingress')];
  assert.equal(tree('Deployment shop/traefik', ...controllers), ['  Ingress in 1/3 alternatives']);
});

test('the tree is sorted, expands each entity once, and does not expand what is needed only to start', () => {
  const items = [
    declaring('z', 'deploy/b'),
    declaring('b', 'svc/primary, deploy/a'),
    declaring('a', 'svc/primary'),
    declaring('c', 'svc/primary to start, deploy/z'),
    declaring('d', 'deploy/c, deploy/z'),
  ];
  assert.equal(tree('Service shop/primary', ...items), [
    '  Deployment a',
    '    Deployment b again',
    '  Deployment b',
    '    Deployment z',
    '      Deployment c',
    '        Deployment d',
    '      Deployment d',
    '  Deployment c',
  ]);
});

test('a workload that loses one pod directly and all through a dependency is expanded under that dependency', () => {
  const pods = [pod('web-0', 'Deployment', 'w-1'), pod('web-1', 'Deployment', 'w-2'), service('web')];
  assert.equal(tree('Node w-1', declaring('web', 'svc/primary'), ...pods), [
    '  Deployment web 1/2 pods',
    '  StatefulSet db 1/2 pods',
    '    Service db 1/2 pods',
    '    Service primary',
    '      Deployment web',
    '        Service web',
  ]);
  assert.equal(tree('Node w-1', declaring('web', 'svc/db'), ...pods).slice(0, 2), [
    '  Deployment web 1/2 pods',
    '    Service web 1/2 pods',
  ]);
});

test.run();
