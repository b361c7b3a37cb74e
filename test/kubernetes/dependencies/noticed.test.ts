import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { collectedResources } from '../../../src/input/collect/resources.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { serviceAudience } from '../../../src/kubernetes/dependencies/audience.js';
import { workloadRole } from '../../../src/kubernetes/dependencies/workload-role.js';
import { dataEmptyDirOf } from '../../../src/kubernetes/pod-data.js';
import { declaring, ingress, model } from './model.js';
import { deployment, env, inventoryOf, NODES, object, pod, service, template } from './objects.js';

const test = suite('who notices a gap');

const collected = (items) => items.flatMap((item) => trimObject(item, collectedResources().find(({ kind }) => kind === item.kind)!) ?? []);

/** The answer for a dump, which must also be that for its snapshot. */
function answer(items: object[], question) {
  const ofDump = question(inventoryOf([...NODES, ...items]));
  assert.equal(question(inventoryOf(collected([...NODES, ...items]))), ofDump, 'collect keeps the evidence');
  return ofDump;
}

const roleIn = (inventory) => workloadRole(inventory, inventory.workloads[0]);
const role = (...items: object[]) => answer([...items, service('other')], roleIn);
const listens = (name: string | undefined, containerPort = 8080, more = {}) => ({ ports: [{ name, containerPort, ...more }] });
const ELECTS = { args: ['--leader-elect'] };
const ON_HOST = { hostNetwork: true };
const CLAIM = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };

test('a workload that no Service selects is in the background', () => {
  assert.is(role(deployment('a')), 'background');
  assert.is(role(deployment('a', listens('http'))), 'background');
  assert.is(role(deployment('a', {}, CLAIM)), 'background');
  assert.is(role(object('apps/v1', 'StatefulSet', 'a', { spec: { template: template('a', listens('http')) } })), 'background');
});

test('a host port is noticed unless it is for metrics or health checks', () => {
  assert.is(role(deployment('a', listens('http', 80, { hostPort: 80 }))), 'noticed');
  assert.is(role(deployment('a', { ...listens(undefined), ...ELECTS }, ON_HOST)), 'noticed');
  assert.is(role(deployment('a', listens('prometheus', 9090), ON_HOST)), 'noticed');
  for (const name of ['metrics', 'healthz', 'prometheus']) assert.is(role(deployment('a', listens(name, 9963), ON_HOST)), 'background');
});

test('a readiness probe shows that a pod on the host network listens', () => {
  const probed = { readinessProbe: { tcpSocket: { port: 25 } } };
  assert.is(role(deployment('a', probed, ON_HOST)), 'noticed');
  assert.is(role(deployment('a', probed)), 'background');
  assert.is(role(deployment('a', { ...probed, ...ELECTS }, ON_HOST)), 'background');
  assert.is(role(deployment('a', { readinessProbe: { exec: { command: ['true'] } } }, ON_HOST)), 'background');
});

test('a workload is noticed if something relies on it at run time', () => {
  assert.is(role(deployment('a', ELECTS), declaring('b', 'deployment/a')), 'noticed');
  assert.is(role(deployment('a', ELECTS), declaring('b', 'deployment/a to start')), 'background');
  assert.is(role(deployment('a', { image: 'registry.k8s.io/ingress-nginx/controller:v1' }), ingress('in', 'other')), 'noticed');
});

test('a server with data, a tunnel and the pod of a custom resource are noticed', () => {
  assert.is(role(deployment('a', listens('nfs', 2049), CLAIM)), 'noticed');
  assert.is(role(deployment('a', listens('metrics'), CLAIM)), 'background');
  assert.is(role(deployment('office-tunnel')), 'noticed');
  assert.is(role(deployment('gateway-operator', ELECTS)), 'background');
  assert.is(role(pod('vm-0', 'VirtualMachine', 'w-1')), 'noticed');
});

test('the lack of a Service is no evidence if the input has no Services, or no object of the workload', () => {
  assert.is(answer([deployment('a')], roleIn), 'noticed');
  assert.is(answer([deployment('a', ELECTS)], roleIn), 'background');
  assert.is(answer([deployment('a', listens('metrics'))], roleIn), 'background');
  assert.is(roleIn(model({ workloads: [{ name: 'a' }], services: [{ name: 'other' }] })), 'noticed');
});

const helper = (name: string, node: string, labels = {}, spec = {}) =>
  pod(`${name}-0`, 'Helper', node, { app: 'helper', ...labels }, { containers: [{ name: 'a', image: 'helper:1' }], ...spec });
const HOST_FILES = { volumes: [{ name: 'dev', hostPath: { path: '/dev' } }] };

test('the pod of a custom resource serves its own node if it names the node, and has twins or mounts the host', () => {
  assert.is(role(helper('a', 'w-1', { node: 'w-1' }), helper('b', 'w-2', { node: 'w-2' })), 'own-node');
  assert.is(role(helper('a-w-1', 'w-1'), helper('a-w-2', 'w-2')), 'own-node');
  assert.is(role(helper('a', 'w-1', { node: 'w-1' }, HOST_FILES)), 'own-node');
});

test('a pod that only records its node, or only has twins, does not serve its own node', () => {
  const machine = (name: string, node: string) => helper(name, node, { node, name }, { nodeSelector: { 'kubernetes.io/hostname': node } });
  assert.is(role(machine('a', 'w-1'), machine('b', 'w-2')), 'noticed');
  assert.is(role(helper('a', 'w-1', { node: 'w-1' }), helper('b', 'w-1', { node: 'w-1' })), 'noticed');
  assert.is(role(helper('a', 'w-1', {}, HOST_FILES), helper('b', 'w-2', {}, HOST_FILES)), 'noticed');
  assert.is(role(helper('a', 'w-1', { node: 'w-1' }, { volumes: [...HOST_FILES.volumes, ...CLAIM.volumes] })), 'noticed');
});

test("an operator's pinned Deployment serves its own node if it names the node or has siblings", () => {
  const owner = { ownerReferences: [{ apiVersion: 'example.com/v1', kind: 'Store', name: 'store', controller: true }] };
  const bySelector = (node: string) => ({ nodeSelector: { 'kubernetes.io/hostname': node } });
  const byAffinity = (...values: string[]) => {
    const nodeSelectorTerms = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values }] }];
    return { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } };
  };
  const pinned = (name: string, node: string, spec: object = bySelector(node), metadata: object = owner) => [
    deployment(name, { image: 'agent:1' }, spec, metadata),
    pod(`${name}-0`, 'Deployment', node),
  ];
  assert.is(role(...pinned('agent-w-1', 'w-1')), 'own-node');
  assert.is(role(...pinned('agent-w-1', 'w-1', byAffinity('w-1'))), 'own-node');
  assert.is(role(...pinned('a', 'w-1'), ...pinned('b', 'w-2')), 'own-node');
  assert.is(role(...pinned('a', 'w-1')), 'background');
  assert.is(role(...pinned('agent-w-1', 'w-1', byAffinity('w-1', 'w-2'))), 'background');
  assert.is(role(...pinned('agent-w-1', 'w-1', bySelector('w-1'), {})), 'background');
  assert.is(role(...pinned('agent-w-1', 'w-1'), declaring('b', 'deployment/agent-w-1')), 'noticed');
});

test('a DaemonSet serves its own node unless it has a host port for clients', () => {
  const daemonSet = (container: object) => object('apps/v1', 'DaemonSet', 'a', { spec: { template: template('a', container) } });
  assert.is(role(daemonSet({})), 'own-node');
  assert.is(role(daemonSet(listens('http', 80, { hostPort: 80 }))), 'noticed');
});

function audience(port: object, { name = 'a', spec = {}, metadata = {}, container = {}, podSpec = {}, others = [] as object[] } = {}) {
  const own = service(name, { selector: { app: 'a' }, ports: [{ port: 8080, ...port }], ...spec }, metadata);
  return answer([own, deployment('a', container, podSpec), ...others], (inventory) => serviceAudience(inventory, `shop/${name}`));
}
const component = (value: string) => ({ labels: { 'app.kubernetes.io/component': value } });
const SCRAPED = { annotations: { 'prometheus.io/scrape': 'true' } };
const HEADLESS = { clusterIP: 'None' };

test('a Service is for metrics if its port, or the container port behind it, is named so', () => {
  assert.is(audience({ name: 'http-monitoring' }), 'metrics');
  assert.is(audience({ targetPort: 8081 }, { container: listens('metrics', 8081) }), 'metrics');
  assert.is(audience({ name: 'metrics' }, { container: listens('metrics'), podSpec: ON_HOST }), 'metrics');
  assert.is(audience({}, { container: listens('metrics', 8081) }), 'internal');
  assert.is(audience({ port: 80, targetPort: 8081 }, { container: listens('metrics', 8081) }), 'internal');
  assert.is(audience({}, { container: { ports: ['api', 'metrics'].map((name) => ({ name, containerPort: 8080 })) } }), 'internal');
  assert.is(audience({ name: 'prometheus', port: 9090 }), 'internal');
  assert.is(audience({ name: 'prometheus' }, { podSpec: CLAIM }), 'dependents');
  assert.is(audience({ name: 'metrics' }, { container: listens('http', 80), podSpec: ON_HOST }), 'external');
});

test('a Service is that of an exporter if two signs agree', () => {
  assert.is(audience({}, { metadata: { ...component('metrics'), ...SCRAPED } }), 'metrics');
  assert.is(audience({}, { metadata: component('exporter'), spec: HEADLESS }), 'metrics');
  assert.is(audience({ port: 9115 }, { metadata: component('exporter') }), 'metrics');
  assert.is(audience({ port: 9115 }, { name: 'probe-exporter' }), 'metrics');
});

test('one sign of an exporter, a port for clients or a known client keeps a Service noticed', () => {
  const metadata = { ...component('exporter'), ...SCRAPED };
  assert.is(audience({}, { metadata: SCRAPED }), 'internal');
  assert.is(audience({}, { metadata: component('exporter') }), 'internal');
  assert.is(audience({ port: 9200 }, { metadata: SCRAPED, spec: HEADLESS }), 'internal');
  assert.is(audience({}, { name: 'invoice-exporter', metadata: SCRAPED }), 'internal');
  assert.is(audience({ port: 80 }, { metadata }), 'internal');
  assert.is(audience({ port: 9125, protocol: 'UDP' }, { metadata }), 'internal');
  assert.is(audience({}, { metadata, others: [declaring('b', 'svc/a')] }), 'dependents');
});

test('a headless Service with the label of a controller belongs to one', () => {
  const metadata = component('controller');
  assert.is(audience({}, { metadata, spec: HEADLESS }), 'controller');
  assert.is(audience({}, { metadata }), 'internal');
  assert.is(audience({ port: 443 }, { metadata, spec: HEADLESS }), 'internal');
  assert.is(audience({}, { metadata, spec: HEADLESS, podSpec: CLAIM }), 'dependents');
});

const withEmptyDir = (kind: string, ...containers: object[]) => {
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  const spec = {
    containers: containers.map((one, index) => ({ name: `c${index}`, image: 'a:1', volumeMounts, ...one })),
    volumes: [{ name: 'data', emptyDir: {} }],
  };
  return object('apps/v1', kind, 'a', { spec: { replicas: 1, template: { spec } } });
};
const isData = (kind: string, ...containers: object[]) =>
  answer([withEmptyDir(kind, ...containers)], ({ workloads }) => dataEmptyDirOf(workloads[0]) !== undefined);

test('the emptyDir of a leader-elected Deployment is a cache, unless another container writes to it', () => {
  assert.not(isData('Deployment', ELECTS));
  assert.not(isData('Deployment', ELECTS, { volumeMounts: [{ name: 'data', mountPath: '/data', readOnly: true }] }));
  assert.ok(isData('Deployment', {}));
  assert.ok(isData('Deployment', ELECTS, {}));
  assert.ok(isData('Deployment', { ...ELECTS, volumeMounts: [] }, {}));
  assert.ok(isData('StatefulSet', ELECTS));
});

test('an emptyDir is a cache if only cache settings name it, and one names all of it', () => {
  for (const container of [{ args: ['--cache-dir=/data/'] }, { command: ['a', '--tmp-path', '/data'] }, env({ XDG_CACHE_HOME: '/data' })])
    assert.not(isData('StatefulSet', container));
  for (const args of [['--cache-dir=/data/cache'], ['--cache-dir=/data', '--db=sqlite:///data/a.db'], ['--templates=/data'], ['/data']])
    assert.ok(isData('Deployment', { args }));
});

test('collect keeps the mount path of a cache setting, and no other value', () => {
  const [kept] = collected([withEmptyDir('Deployment', { args: ['--cache=/data', '--cache-url=redis://a:hunter2@b/0'] })]);
  assert.equal(kept.spec.template.spec.containers[0].args, ['--cache-dir=/data']);
});

test.run();
