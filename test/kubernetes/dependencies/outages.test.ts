/** Dependencies that are down while something needs them. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { causeChain } from '../../../src/report/findings/cause-chain.js';
import { env, object, pod, service } from './objects.js';
import { drain, findingsOf, reboot, reportOf, WAIT, workload } from './simulated.js';
import { long } from '../../long.js';

const POD_NAME = 'statefulset.kubernetes.io/pod-name';
const members = [
  workload('StatefulSet', 'db', ['w-1', 'w-2', 'w-3'])[0]!,
  ...['primary', 'replica', 'replica'].map((role, at) => pod(`db-${at}`, 'StatefulSet', `w-${at + 1}`, { role, [POD_NAME]: `db-${at}` })),
];
const selecting = (name: string, selector: object) => [...members, service(name, { selector })];
const certainties = (items: object[], step: string) => reportOf(items, [step]).timelines[0]!.impacts.map(({ certainty }) => certainty);

long(test)('a Service that selects one pod is down until that pod is back', () => {
  const items = selecting('first', { [POD_NAME]: 'db-0' });
  assert.match(findingsOf(items, drain('w-1')), /^warning service-unreachable: all connections to shop\/first fail for \d+s[^\n]*$/);
  assert.equal(certainties(items, drain('w-1')), ['certain']);
  assert.is(findingsOf(items, drain('w-3')), '');
  assert.match(findingsOf(items, reboot('w-1')), /^error service-unreachable: all connections to shop\/first/);
  assert.is(findingsOf(items, reboot('w-3')), '');
});

test('the outage of a Service that selects a role label is only likely, because another pod may take the role', () => {
  const items = selecting('primary', { app: 'db', role: 'primary' });
  assert.match(findingsOf(items, drain('w-1')), 'all connections to shop/primary fail');
  assert.equal(certainties(items, drain('w-1')), ['likely']);
});

test('a Service stays reachable through selected pods that the plan does not touch, in any workload', () => {
  assert.is(findingsOf(selecting('replicas', { role: 'replica' }), drain('w-2')), '');
  const colours = ['blue', 'green'].map((name, at) => pod(`${name}-0`, 'ReplicaSet', `w-${at + 1}`, { tier: 'web' }));
  assert.is(findingsOf([...colours, service('web', { selector: { tier: 'web' } })], drain('w-1')), '');
  assert.match(findingsOf([colours[0]!, service('web', { selector: { tier: 'web' } })], drain('w-1')), 'shop/web');
});

const db = [...workload('Deployment', 'db', ['w-1']), service('db')];
const ingress = object('networking.k8s.io/v1', 'Ingress', 'store', { spec: { defaultBackend: { service: { name: 'web' } } } });
const web = (options: object) => [...workload('Deployment', 'web', ['w-2', 'w-3'], options), service('web'), ingress];

test('a Service outage names the APIServices and conversion webhooks that depend on it', () => {
  const backend = { namespace: 'shop', name: 'db', port: 80 };
  const conversion = { strategy: 'Webhook', webhook: { clientConfig: { service: backend } } };
  const apis = [
    object('apiregistration.k8s.io/v1', 'APIService', 'v1.metrics.k8s.io', { spec: { service: backend } }),
    object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets.example.com', { spec: { conversion } }),
  ];
  const found = findingsOf([...db, ...apis], drain('w-1'));
  assert.match(found, /^[^\n]*; APIService v1.metrics.k8s.io and CustomResourceDefinition widgets.example.com rely on it$/);
});

test('a dependency chain that ends at a route is one outage, and an inferred link states its evidence', () => {
  const { findings, timelines } = reportOf([...db, ...web({ container: env({ DB_HOST: 'db' }) })], [drain('w-1')]);
  const [finding, ...others] = findings.filter(({ rule }) => rule.startsWith('outage/'));
  assert.equal(others, []);
  assert.match(finding!.message, 'Ingress shop/store may rely on it (inferred from env DB_HOST of Deployment shop/web)');
  assert.equal(
    causeChain({ finding: finding!, causes: [] }, timelines[0])
      .map(({ text }) => text)
      .slice(1),
    [
      'Deployment shop/web needs Service shop/db (env DB_HOST, inferred)',
      'Service shop/web needs Deployment shop/web (selector)',
      'Ingress shop/store needs Service shop/web (default backend)',
    ],
  );
  for (const needs of ['svc/db', 'deploy/db'])
    assert.match(findingsOf([...db, ...web({ needs })], drain('w-1')), /^[^\n]*; Ingress shop\/store relies on it$/);
});

test('the outage of a declared dependency is reported only while the dependent workload runs', () => {
  const items = web({ needs: 'node/nfs-1' });
  assert.match(
    findingsOf(items, reboot('nfs-1')),
    /^warning dependency-down: Node nfs-1 is unavailable for 3m.*shop\/web needs it.*Ingress shop\/store/,
  );
  assert.match(findingsOf(items, { action: 'shutdown', node: 'nfs-1', mode: 'graceful' }), /^error dependency-down/);
  assert.not.match(findingsOf(items, 'kubectl -n shop scale deploy/web --replicas=0', reboot('nfs-1')), 'dependency-down');
  const queue = [...workload('Deployment', 'queue', ['w-1']), ...web({ needs: 'deploy/queue' })];
  assert.match(findingsOf(queue, drain('w-1')), /^warning dependency-down: Deployment shop\/queue is unavailable/);
});

test("a node's address in an environment variable gives at most a warning, and none while a listed alternative is up", () => {
  const shutdown = { action: 'shutdown', node: 'nfs-1', mode: 'graceful' };
  const using = (value: string) => web({ container: env({ LDAP_SERVERS: value }) });
  assert.match(findingsOf(using('10.0.0.30:389'), shutdown), /^warning dependency-down: .*may need it \(inferred from env LDAP_SERVERS\)/);
  assert.is(findingsOf(using('10.0.0.30:389,10.0.0.21:389'), shutdown), '');
});

long(test)('a pod cannot stop while the server of its volume is down', () => {
  const items = workload('Deployment', 'files', ['w-1'], {
    spec: { volumes: [{ name: 'share', nfs: { server: '10.0.0.30', path: '/' } }] },
  });
  const steps = [{ action: 'shutdown', node: 'nfs-1', mode: 'graceful' }, drain('w-1')];
  assert.match(findingsOf(items, ...steps), 'pods of shop/files stay Terminating without it');
  const [{ stuck, impacts }] = reportOf(items, steps).timelines;
  assert.match(stuck!.why, 'still terminating');
  assert.is(impacts.find(({ kind }) => kind === 'drain-blocked')!.to, null);
  assert.not.match(findingsOf(items, reboot('nfs-1'), drain('w-1')), 'Terminating');
});

const mounting = (server: string, node = 'w-1') =>
  workload('Deployment', 'files', [node], { spec: { volumes: [{ name: 'share', nfs: { server, path: '/' } }] } });

test('an NFS server in the cluster is needed to unmount, by its name or by its address', () => {
  const pinned = { spec: { nodeSelector: { 'kubernetes.io/hostname': 'w-1' } } };
  const server = [...workload('Deployment', 'nfs', ['w-1'], pinned), service('nfs', { clusterIP: '10.96.0.50' })];
  for (const address of ['nfs.shop.svc.cluster.local', '10.96.0.50']) {
    assert.match(findingsOf([...server, ...mounting(address)], drain('w-1')), /error dependency-down: .*shop\/files stay Terminating/);
    assert.not.match(findingsOf([...server, ...mounting(address, 'w-2')], drain('w-2')), 'Terminating');
  }
});

test('the shutdown of a host may hang while the server of a mounted volume is down', () => {
  const stopServer = { action: 'shutdown', node: 'nfs-1', mode: 'graceful' };
  assert.match(findingsOf(mounting('10.0.0.30'), stopServer, reboot('w-1')), /warning dependency-down: .*the shutdown of w-1 hangs/);
  for (const steps of [[reboot('w-1')], [stopServer, { ...reboot('w-1'), mode: 'abrupt' }], [reboot('w-1'), stopServer]])
    assert.not.match(findingsOf(mounting('10.0.0.30'), ...steps), 'hangs');
  assert.not.match(findingsOf(mounting('10.0.0.30', 'nfs-1'), reboot('nfs-1')), 'hangs');
});

test('two workloads that need each other to start deadlock only if both are down', () => {
  const items = [
    ...workload('Deployment', 'vault', ['w-1'], { needs: 'deploy/store to start' }),
    ...workload('Deployment', 'store', ['w-1'], { needs: 'deploy/vault to start' }),
  ];
  assert.match(findingsOf(items, drain('w-1')), /error dependency-unavailable: .*pods wait for Deployment shop\/vault indefinitely/);
  assert.is(findingsOf(items, 'kubectl -n shop delete pod vault-0', WAIT, 'kubectl -n shop delete pod store-0'), '');
});

test('deleting a Service breaks its route at once, unless the route is deleted too', () => {
  assert.match(
    findingsOf(web({}), 'kubectl -n shop delete svc web'),
    /^error dependency-down: Service shop\/web .*Ingress shop\/store needs it/,
  );
  assert.is(findingsOf(web({}), 'kubectl -n shop delete svc web', 'kubectl -n shop delete ingress store'), '');
});

test('a dependency on one pod of a StatefulSet is down with that pod, and not with another', () => {
  const [controller] = workload('StatefulSet', 'db', ['w-1', 'w-3'], { own: { serviceName: 'db' } });
  const pods = ['w-1', 'w-3'].map((host, at) => pod(`db-${at}`, 'StatefulSet', host, {}, { hostname: `db-${at}`, subdomain: 'db' }));
  const items = [controller!, ...pods, service('db', { clusterIP: 'None' }), ...web({ container: env({ DB: 'db-0.db:80' }) })];
  assert.match(findingsOf(items, 'kubectl -n shop delete pod db-0'), /dependency-down: .*db-0.*shop\/web may need it/);
  assert.not.match(findingsOf(items, 'kubectl -n shop delete pod db-1'), 'dependency-down');
});

test.run();
