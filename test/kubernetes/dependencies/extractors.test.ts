import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { dependencyWorkloads, loopingAgentsOf, startDependenciesOf } from '../../../src/kubernetes/dependencies/detect.js';
import { entityOf } from '../../../src/kubernetes/dependencies/entities.js';
import { webhookBackends } from '../../../src/kubernetes/dependencies/extractors/api-extensions.js';
import { hostNetworkWorkloads } from '../../../src/kubernetes/dependencies/extractors/cni.js';
import { workloadsOwnedBy } from '../../../src/kubernetes/dependencies/extractors/ownership.js';
import { gapsOf } from '../../../src/kubernetes/dependencies/gaps.js';
import { graphOf } from '../../../src/kubernetes/dependencies/graph.js';
import { differenceAfterRestart } from '../../../src/engine/judge/relations/recreation.js';
import { backendsOf } from '../../../src/kubernetes/dependencies/selected-pods.js';
import { isGenerated, missingReferencesOf, startReferencesTo } from '../../../src/kubernetes/dependencies/start-references.js';
import { ingress, model, targetsOf } from './model.js';
import { deployment, edgesOf, inventoryOf, NODES, object, pod, service, template } from './objects.js';

const test = suite('the edges of the dependency graph');
const SYSTEM = { namespace: 'kube-system' };
const CREATES_PODS = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }];

const claimed = (claimName: string) => ({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] });
const daemonSet = (name: string, container = {}) =>
  object('apps/v1', 'DaemonSet', name, { spec: { template: template(name, container) } }, SYSTEM);
const webhook = (name: string, fields = {}) =>
  object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', name, {
    webhooks: [{ name, clientConfig: { service: { namespace: 'shop', name } }, rules: CREATES_PODS, ...fields }],
  });

test('workloads, static Pods and cluster DNS need the nodes that their pods run on', () => {
  const mirror = { ownerReferences: [{ kind: 'Node', name: 'cp-1', controller: true }], ...SYSTEM };
  const inventory = inventoryOf([
    ...NODES,
    ...['w-1', 'w-1', undefined].map((node, index) => pod(`db-${index}`, 'StatefulSet', node)),
    object('v1', 'Pod', 'bare', { spec: { nodeName: 'w-2' } }),
    object('v1', 'Pod', 'etcd-cp-1', { spec: { nodeName: 'cp-1', containers: [{ name: 'etcd', image: 'etcd:3.5.0' }] } }, mirror),
  ]);
  assert.equal(edgesOf(inventory, 'placement'), [
    'Pod kube-system/etcd-cp-1 -> Node cp-1',
    'Pod shop/bare -> Node w-2',
    'StatefulSet shop/db -> Node w-1',
  ]);
  const pods = [{ name: 'a', node: 'w-1' }];
  assert.equal(edgesOf(model({ dns: { pods } }), 'placement'), ['Component cluster-dns -> Node w-1']);
  const workloads = [{ name: 'web' }, { name: 'coredns', pods }];
  assert.equal(edgesOf(model({ dns: { workload: 'coredns' }, workloads }), 'placement'), [
    'Component cluster-dns -> Workload default/coredns a',
    'Workload default/coredns -> Node w-1',
  ]);
});

test('a node affinity needs one of the values of each key that all of its terms require', () => {
  const needed = (...terms: object[][]) => {
    const required = { nodeSelectorTerms: terms.map((matchExpressions) => ({ matchExpressions })) };
    const web = deployment('web', {}, { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } } });
    return edgesOf(inventoryOf([...NODES, web]), 'placement').map((edge) => edge.replace(/^Deployment shop\/web -> | start$/g, ''));
  };
  const [isIn, exists] = [(key: string, value: string) => ({ key, operator: 'In', values: [value] }), { key: 'disk', operator: 'Exists' }];
  assert.equal(needed([isIn('disk', 'ssd'), isIn('gpu', 'yes')], [isIn('disk', 'nvme')]), [
    'NodeLabel disk=nvme',
    'NodeLabel disk=ssd',
    'NodeLabel disk=ssd -> Node w-1',
  ]);
  assert.equal(needed([isIn('disk', 'ssd')], [exists]), ['NodeLabel disk', 'NodeLabel disk -> Node w-1']);
  assert.equal(edgesOf(model({ workloads: [{ name: 'a', requiredLabels: ['disk'] }] }), 'placement'), [
    'Workload default/a -> NodeLabel disk start',
  ]);
});

test('a claim is needed once: by the template that names it, or else by its pods', () => {
  const hostname = { key: 'kubernetes.io/hostname', operator: 'In', values: ['w-1'] };
  const inventory = inventoryOf([
    ...NODES,
    deployment('web', {}, claimed('files')),
    pod('web-0', 'Deployment', 'w-1', {}, claimed('files')),
    pod('db-0', 'StatefulSet', 'w-1', {}, claimed('data-0')),
    object('v1', 'PersistentVolume', 'pv', {
      spec: { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [hostname] }] } } },
    }),
  ]);
  const users = (claim: string) =>
    graphOf(inventory)
      .neededBy.get(`PersistentVolumeClaim shop/${claim}`)
      .map(({ fromPods }) => fromPods);
  assert.equal([users('files'), users('data-0')], [[undefined], [['db-0']]]);
  assert.equal(targetsOf(inventory, 'NodeLabel kubernetes.io/hostname=w-1'), ['Node w-1']);
});

test('a Service is backed by the pods that it selects or lists, and by workloads whose pods are unknown', () => {
  const db = { name: 'db', labels: { app: 'db' }, pods: [{ name: 'db-0', labels: { app: 'db', role: 'primary' } }, { name: 'db-1' }] };
  const inventory = model({ workloads: [db, { name: 'web', labels: { app: 'web' } }, { ...db, namespace: 'other' }] });
  const backends = (fields: object) =>
    backendsOf(inventory, fields).map(({ workload, pods, byTemplate }) => [
      workload.name,
      pods?.map(({ name }) => name).join(),
      byTemplate,
    ]);
  assert.equal(backends({ selector: { app: 'db' } }), [['db', 'db-0,db-1', true]]);
  assert.equal(backends({ selector: { role: 'primary' } }), [['db', 'db-0', false]]);
  assert.equal(backends({ selector: { app: 'web' } }), [['web', undefined, true]]);
  assert.equal(backends({ endpoints: [{ name: 'db-1' }, { name: 'gone' }] }), [['db', 'db-1', false]]);
});

test('a Service without workloads leads to the API, to static Pods or to the addresses of its endpoints', () => {
  const mirror = { ownerReferences: [{ kind: 'Node', name: 'cp-1', controller: true }], ...SYSTEM };
  const etcd = object(
    'v1',
    'Pod',
    'etcd-cp-1',
    { spec: { nodeName: 'cp-1', containers: [{ name: 'etcd', image: 'etcd:3.5.0' }] } },
    mirror,
  );
  const endpoints = [{ name: 'a', ip: '10.0.0.21' }, { name: 'b' }];
  const services = [
    { name: 'kubernetes' },
    { name: 'etcd', ...SYSTEM, endpoints: [{ name: 'etcd-cp-1' }] },
    { name: 'manual', endpoints },
    { name: 'stale', selector: { app: 'gone' }, endpoints },
  ];
  const inventory = model({ services }, inventoryOf([...NODES, etcd]));
  assert.equal(edgesOf(inventory, 'selection', 'address'), [
    'Address 10.0.0.21 -> Node w-1',
    'Service default/kubernetes -> Component kube-apiserver',
    'Service default/manual -> Address 10.0.0.21',
    'Service kube-system/etcd -> Pod kube-system/etcd-cp-1',
  ]);
  assert.is(graphOf(inventory).needs.get('Service default/manual')[0].via, 'endpoints');
});

test('a named target port needs a container port with that name and protocol', () => {
  const ports = [
    { name: 'metrics', containerPort: 9153 },
    { name: 'dns', containerPort: 53, protocol: 'UDP' },
  ];
  const edges = (protocol: string) =>
    edgesOf(
      inventoryOf([deployment('a', { ports }), service('a', { ports: [{ port: 53, targetPort: 'dns', protocol }] })]),
      'selection',
    ).at(-1);
  assert.equal(
    [edges('UDP'), edges('TCP')],
    ['Service shop/a -> Deployment shop/a:dns', 'Service shop/a -> Deployment shop/a:dns PROBLEM'],
  );
});

test('routes need their controllers, and a backend port by number or by name', () => {
  const gateway = deployment('gw');
  gateway.spec.template.metadata.labels['gateway.networking.k8s.io/gateway-name'] = 'public';
  const toPort = (name: string, port: object) =>
    object('networking.k8s.io/v1', 'Ingress', name, { spec: { defaultBackend: { service: { name: 'web', port } } } });
  const web = service('web', { ports: [{ name: 'http', port: 80 }] });
  assert.equal(
    edgesOf(inventoryOf([gateway, deployment('traefik'), web, toPort('a', { name: 'http' }), toPort('b', { number: 81 })]), 'route'),
    [
      'Gateway shop/public -> Deployment shop/gw',
      'Ingress shop/a -> Deployment shop/traefik inferred',
      'Ingress shop/a -> Service shop/web:http',
      'Ingress shop/b -> Deployment shop/traefik inferred',
      'Ingress shop/b -> Service shop/web:81 PROBLEM',
    ],
  );
});

test('the backends of a webhook are guessed by name, or from a namespace of their own', () => {
  const workloads = ['hooks', 'kube-system'].flatMap((namespace) => ['a', 'b'].map((name) => ({ name, namespace, labels: { app: name } })));
  const services = ['b', 'gone'].map((app) => ({ name: `to-${app}`, namespace: 'hooks', selector: { app } }));
  const names = ['hooks/to-b', 'hooks/a', 'hooks/c', 'kube-system/c', 'hooks/to-gone'];
  const inventory = model({ workloads, services, webhooks: [...names.map((one) => ({ name: one, service: one })), { name: 'url' }] });
  assert.equal(
    names
      .map((name) => webhookBackends(inventory, name))
      .map(({ workloads: found, isGuess }) => `${found.map(({ name }) => name).join()} ${isGuess}`),
    ['b false', 'a true', 'a,b true', ' true', 'a,b true'],
  );
  assert.equal(edgesOf(inventory, 'selection'), [
    'Service hooks/a -> Workload hooks/a inferred',
    'Service hooks/c -> Workload hooks/a inferred',
    'Service hooks/c -> Workload hooks/b inferred',
    'Service hooks/to-b -> Workload hooks/b',
  ]);
  assert.equal(targetsOf(inventory, 'Webhook url'), []);
});

test('pods need the webhooks that admit them, and only optionally with failurePolicy Ignore', () => {
  const edges = (fields: object, ...more: object[]) =>
    edgesOf(inventoryOf([deployment('web'), webhook('a', fields), ...more]), 'api-extension');
  const expected = (admits: string, calls = '') => [
    `Deployment shop/web -> ValidatingWebhook a start${admits}`,
    `ValidatingWebhook a -> Service shop/a request${calls}`,
  ];
  assert.equal(edges({}), expected(''));
  assert.equal(edges({ failurePolicy: 'Ignore' }), expected(' optional', ' optional'));
  assert.equal(edges({ objectSelector: { matchLabels: { app: 'db' } } }), expected('').slice(1));
  const optOut = { namespaceSelector: { matchExpressions: [{ key: 'skip', operator: 'DoesNotExist' }] } };
  const namespace = (labels: object) => object('v1', 'Namespace', 'shop', {}, { labels });
  assert.equal(edges(optOut), expected(' inferred'));
  assert.equal([edges(optOut, namespace({ a: 'b' })), edges(optOut, namespace({ skip: 'b' }))], [expected(''), expected('').slice(1)]);
  assert.equal(edges({}, namespace({ a: 'b' })), expected(''));
  assert.is(
    graphOf(inventoryOf([deployment('web'), webhook('a', { failurePolicy: 'Ignore' })])).needs.get('ValidatingWebhook a')[0].via,
    'clientConfig, failurePolicy Ignore',
  );
});

test('a missing CustomResourceDefinition is named by the plural of its kind', () => {
  const inventory = inventoryOf([deployment('web'), ...['Policy', 'Gateway', 'Class'].map((kind) => object('example.com/v1', kind, 'a'))]);
  assert.equal(
    edgesOf(inventory, 'api-extension').map((edge) => edge.split('CustomResourceDefinition ')[1]),
    ['classes', 'gateways', 'policies'].map((plural) => `${plural}.example.com request inferred`),
  );
});

test('pods on the pod network need the CNI agent, and the agent needs its controller', () => {
  const others = [
    deployment('cilium-operator'),
    deployment('calico-typha'),
    deployment('web'),
    deployment('host', {}, { hostNetwork: true }),
  ];
  const job = object('batch/v1', 'Job', 'job', { spec: { template: template('job', {}, { hostNetwork: true }) } });
  const inventory = inventoryOf([daemonSet('cilium'), ...others, job, pod('job-0', 'Job', 'w-1', {}, { hostNetwork: true })]);
  assert.equal(edgesOf(inventory, 'cni'), [
    'DaemonSet kube-system/cilium -> Deployment shop/cilium-operator start',
    'Deployment shop/web -> DaemonSet kube-system/cilium start inferred',
  ]);
  assert.ok(hostNetworkWorkloads(inventory).has('shop/Deployment/host'));
  const needs = (agent: object) =>
    startDependenciesOf(inventoryOf([agent, ...others])).map(({ providers, dependents }) => [...providers, ...dependents.values()]);
  assert.equal(needs(daemonSet('cilium')), [['shop/Deployment/cilium-operator', 'new-node']]);
  assert.equal(needs(daemonSet('calico-node')), [['shop/Deployment/calico-typha', 'always']]);
  for (const agent of [daemonSet('kube-flannel-ds'), daemonSet('logs'), deployment('cilium')]) assert.equal(needs(agent), []);
});

test('a workload with an attached CSI volume needs the controller of that driver', () => {
  const attacher = (name: string, image = 'app:1') =>
    deployment(
      name,
      {},
      {
        containers: [
          { name: 'a', image: 'csi-attacher:4' },
          { name: 'b', image },
        ],
      },
    );
  const withVolume = (name: string, driver: string) => [
    pod(`${name}-0`, 'StatefulSet', 'w-1', {}, claimed(name)),
    pod(`${name}-1`, 'StatefulSet', 'w-1'),
    object('v1', 'PersistentVolume', name, {
      spec: { accessModes: ['ReadWriteOnce'], csi: { driver }, claimRef: { namespace: 'shop', name } },
    }),
  ];
  const volumes = [...withVolume('a', 'ebs.csi.aws.com'), ...withVolume('b', 'driver.longhorn.io'), ...withVolume('c', 'csi.other.io')];
  assert.equal(
    edgesOf(
      inventoryOf([...volumes, attacher('ebs-controller'), attacher('attacher', 'longhorn/csi:1'), deployment('ebs-exporter')]),
      'csi',
    ),
    [
      'CSIDriver driver.longhorn.io -> Deployment shop/attacher inferred',
      'CSIDriver ebs.csi.aws.com -> Deployment shop/ebs-controller inferred',
      'StatefulSet shop/a -> CSIDriver ebs.csi.aws.com start',
      'StatefulSet shop/b -> CSIDriver driver.longhorn.io start',
    ],
  );
});

const REGISTRY = [
  ...NODES,
  deployment('registry'),
  {
    ...service('registry', {
      type: 'LoadBalancer',
      clusterIP: '10.96.0.50',
      externalIPs: ['192.0.2.1'],
      ports: [{ port: 5000, nodePort: 32_000 }],
    }),
    status: { loadBalancer: { ingress: [{ ip: '192.0.2.2' }] } },
  },
];
const pulling = (host: string, ...more: object[]) =>
  targetsOf(inventoryOf([...REGISTRY, deployment('web', { image: `${host}/web:1` }), ...more]), `Registry ${host}`).map((id) =>
    id.replace(/^.*[ /]/, ''),
  );

test('a registry is in the cluster if its address leads to a Service', () => {
  for (const host of ['10.96.0.50:5000', '192.0.2.1', '192.0.2.2', 'localhost:32000', 'w-1:32000', '10.0.0.21:32000'])
    assert.equal(pulling(host), ['registry'], host);
  for (const host of ['example.com:32000', 'localhost:5000', 'docker.io']) assert.equal(pulling(host), [], host);
  assert.equal(pulling('registry.shop.svc.cluster.local'), ['registry', 'cluster-dns']);
  assert.equal(edgesOf(inventoryOf([...REGISTRY, deployment('web', { image: 'docker.io/web:1' })]), 'registry'), []);
});

test('a registry behind an Ingress needs the backend of the longest prefix of /v2/, and the controller', () => {
  const paths = [
    ['/v2', 'registry'],
    ['/v2/other', 'portal'],
    ['/', 'portal'],
  ].map(([path, name]) => ({ path, backend: { service: { name } } }));
  const routed = object('networking.k8s.io/v1', 'Ingress', 'a', { spec: { rules: [{ host: 'r.example.com', http: { paths } }] } });
  assert.equal(pulling('r.example.com', routed, deployment('traefik')), ['registry', 'traefik']);
  assert.equal(pulling('192.0.2.1', routed, deployment('traefik')), ['registry']);
  assert.equal(pulling('r.example.com', ingress('a', 'absent', 'r.example.com')), []);
});

test("Harbor needs each of its components in the Service's namespace, and cluster DNS", () => {
  const component = (name: string, metadata = {}) => deployment(name, { image: 'goharbor/harbor-core:2' }, {}, metadata);
  const core = [component('core'), service('core', { clusterIP: '10.96.0.51' })];
  assert.equal(pulling('10.96.0.51', ...core, component('db'), component('staging', { namespace: 'other' })), [
    'core',
    'db',
    'cluster-dns',
  ]);
});

test('a pod needs the registry at every start if one of its images is always pulled', () => {
  const user = (name: string, ...tags: string[]) =>
    deployment(name, {}, { containers: tags.map((tag) => ({ name: `c${tag}`, image: `registry.shop.svc/a:${tag}` })) });
  const inventory = inventoryOf([...REGISTRY, user('a', '1'), user('b', '1', 'latest')]);
  const dependents = [
    ['shop/Deployment/a', 'uncached'],
    ['shop/Deployment/b', 'always'],
  ];
  assert.equal(
    startDependenciesOf(inventory).map((one) => [one.name, one.providers, [...one.dependents]]),
    [
      ['image registry registry.shop.svc', ['shop/Deployment/registry'], dependents],
      ['cluster DNS for image registry registry.shop.svc', ['dns'], dependents],
    ],
  );
  assert.equal(
    graphOf(inventory)
      .neededBy.get('Registry registry.shop.svc')
      .map(({ via }) => via),
    ['image, unless the node has cached it', 'image, pulled at every start'],
  );
});

test('a CNI agent can be in a loop if it or its controller pulls from the cluster, or a webhook must admit it', () => {
  const internal = { image: '192.0.2.1/a:1' };
  const loops = (...items: object[]) => loopingAgentsOf(inventoryOf([...REGISTRY, ...items])).length > 0;
  const agent = daemonSet('cilium');
  assert.ok(loops(daemonSet('cilium', internal), deployment('web', internal), deployment('cilium-operator')));
  assert.ok(loops(agent, deployment('cilium-operator', internal)));
  assert.ok(loops(agent, webhook('a'), webhook('b', { failurePolicy: 'Ignore' })));
  const harmless = [
    { failurePolicy: 'Ignore' },
    { clientConfig: { url: 'https://example.com' } },
    { objectSelector: { matchLabels: { a: 'b' } } },
  ];
  assert.not.ok(loops(agent, deployment('web', internal), ...harmless.map((fields, index) => webhook(`w${index}`, fields))));
  assert.equal(dependencyWorkloads(inventoryOf([...REGISTRY, daemonSet('cilium', internal)])), [
    'shop/Deployment/registry',
    'kube-system/DaemonSet/cilium',
  ]);
});

test('only an owner owns a workload, and only namespaced objects belong to a Namespace', () => {
  const inventory = inventoryOf([
    ...NODES,
    deployment('web', { envFrom: [{ secretRef: { name: 'a' } }] }, {}, { annotations: { 'meta.helm.sh/release-name': 'a' } }),
  ]);
  assert.equal(
    ['Release shop/a', 'Release shop/b', 'Secret shop/a'].map((id) => workloadsOwnedBy(inventory, id).length),
    [1, 0, 0],
  );
  assert.equal(
    graphOf(inventory)
      .edges.filter(({ via }) => via === 'namespace')
      .map(({ to }) => to),
    ['Namespace shop'],
  );
});

test('an entity is known not to exist only if the input lists all of its kind', () => {
  const nodes = [
    { name: 'w', count: 2, labels: {} },
    { name: 'a', internalIP: '10.0.0.1', labels: {} },
  ];
  const inventory = { ...model({ nodes }), listedKinds: new Set(['Secret']) };
  const ids = [
    'Node w-2',
    'Node w-3',
    'Address 10.0.0.1',
    'Address 10.0.0.2',
    'Registry a',
    'Secret x/a',
    'ConfigMap x/a',
    'NodeLabel a=b',
  ];
  assert.equal(
    ids.map((id) => entityOf(inventory, id, false).exists),
    [true, undefined, true, undefined, true, false, undefined, false],
  );
  assert.is(entityOf(inventory, 'NodeLabel a=b', true).exists, true);
  for (const others of [[], [...nodes, { name: 'b' }]])
    assert.is(entityOf(model({ nodes: others }), 'NodeLabel a=b', false).exists, undefined);
});

test('a generated object exists, and an owner or a bound claim that is only named may not', () => {
  const { entities } = graphOf(
    inventoryOf([
      object('v1', 'Secret', 'listed'),
      ...['listed', 'token'].map((name) => object('external-secrets.io/v1', 'ExternalSecret', name)),
      deployment('web', {}, {}, { ownerReferences: [{ apiVersion: 'example.com/v1', kind: 'App', name: 'a' }] }),
      object('v1', 'PersistentVolume', 'pv', { spec: { claimRef: { namespace: 'shop', name: 'a' } } }),
    ]),
  );
  assert.equal(
    ['Secret shop/token', 'App.example.com shop/a', 'PersistentVolumeClaim shop/a'].map((id) => entities.get(id).exists),
    [true, undefined, undefined],
  );
  assert.match(entities.get('Secret shop/listed').place.pointer, '/items/0/');
});

test('a gap is reported for each kind of which the input says nothing', () => {
  const kinds = ['references', 'Pod', 'webhook configuration', 'Service', 'ConfigMap', 'Ingress'];
  const gaps = (inventory) =>
    gapsOf(inventory)
      .map(({ missing }) => missing)
      .filter((kind) => kinds.includes(kind));
  const configMap = (metadata = {}) => object('v1', 'ConfigMap', 'a', { data: { url: 'db:80' } }, metadata);
  assert.equal(gaps(inventoryOf([deployment('web'), configMap(SYSTEM)])), kinds.slice(1));
  const full = inventoryOf([
    deployment('web'),
    pod('db-0', 'StatefulSet', 'w-1'),
    webhook('a'),
    service('a'),
    configMap(SYSTEM),
    configMap(),
    ingress('a', 'a'),
  ]);
  assert.equal(gaps(full), []);
  assert.equal(gaps({ ...full, lacksReferences: true, listedKinds: new Set(['ConfigMap']) }), ['references', 'ConfigMap']);
  assert.equal(gaps(model({})), ['references', 'Pod', 'ConfigMap', 'Ingress']);
  assert.equal(gaps({ ...model({}), listedKinds: new Set(['Ingress']) }), ['references', 'Pod', 'ConfigMap']);
});

test('a pod needs its required references and its claims to start, and no StorageClass or owner', () => {
  const envFrom = [{ secretRef: { name: 'a' } }, { secretRef: { name: 'b', optional: true } }];
  const spec = { template: template('db', { envFrom }, claimed('files')), volumeClaimTemplates: [{ spec: { storageClassName: 'fast' } }] };
  const inventory = inventoryOf([object('apps/v1', 'StatefulSet', 'db', { spec }, { annotations: { 'meta.helm.sh/release-name': 'a' } })]);
  const targets = (isWanted) => startReferencesTo(inventory, isWanted).map(({ target }) => target);
  assert.equal(
    [targets(() => true), targets((id) => id.startsWith('Secret'))],
    [['PersistentVolumeClaim shop/files', 'Secret shop/a'], ['Secret shop/a']],
  );
  assert.equal(
    startReferencesTo(model({ workloads: [{ name: 'a' }] }), () => true),
    [],
  );
});

test('a reference is missing if the input lists its kind, or has the object of that kind that always exists', () => {
  const envFrom = [{ configMapRef: { name: 'a' } }, { configMapRef: { name: 'kube-root-ca.crt' } }, { secretRef: { name: 'system-a' } }];
  const users = ['high', 'system-node-critical'].map((priorityClassName) =>
    deployment(priorityClassName, { envFrom }, { priorityClassName }),
  );
  const missing = (listed: string[], ...more: object[]) => [
    ...new Set(missingReferencesOf({ ...inventoryOf([...users, ...more]), listedKinds: new Set(listed) }).map(({ target }) => target)),
  ];
  assert.equal(missing([], object('v1', 'ConfigMap', 'kube-root-ca.crt', {}, SYSTEM)), []);
  assert.equal(missing([], object('v1', 'ConfigMap', 'kube-root-ca.crt')), ['ConfigMap shop/a']);
  assert.equal(missing(['Secret', 'PriorityClass']), ['Secret shop/system-a', 'PriorityClass high']);
});

test('an object comes back after its deletion if Kubernetes, an owner or a generator creates it', () => {
  const inventory = inventoryOf([
    deployment(
      'web',
      { envFrom: [{ secretRef: { name: 'plain' } }] },
      {},
      { ownerReferences: [{ apiVersion: 'v1', kind: 'Secret', name: 'plain' }] },
    ),
    object('v1', 'Secret', 'plain', {}, { annotations: { 'meta.helm.sh/release-name': 'a' } }),
    object('external-secrets.io/v1', 'ExternalSecret', 'token', {}, { annotations: { 'meta.helm.sh/release-name': 'a' } }),
    object('v1', 'PersistentVolume', 'pv', { spec: { claimRef: { namespace: 'shop', name: 'a' } } }),
  ]);
  const generated = ['ServiceAccount shop/default', 'Deployment shop/web', 'Secret shop/token'];
  assert.equal(
    [...generated, 'Secret shop/plain', 'PersistentVolumeClaim shop/a'].filter((id) => isGenerated(inventory, id)),
    generated,
  );
});

test('only StatefulSets from their partition on and DaemonSets replace a pod with another image or revision', () => {
  const difference = (workload: object, running: string[], hash?: string) => {
    const own = { name: 'db-1', images: running, labels: hash && { 'controller-revision-hash': hash } };
    return Object.values(differenceAfterRestart({ kind: 'StatefulSet', images: ['db:2'], ...workload }, own) ?? {}).join(' ');
  };
  const older = ['sidecar:1', 'db:1'];
  for (const workload of [{}, { partition: 1 }, { kind: 'DaemonSet', partition: 2 }])
    assert.is(difference(workload, older), 'image db:1 db:2');
  for (const workload of [{ partition: 2 }, { kind: 'Deployment' }]) assert.is(difference(workload, older), '');
  for (const running of [['db:1', 'db:2'], ['db:2@sha256:a'], ['mirror/db:1']]) assert.is(difference({}, running), '');
  const revised = { revision: 'b' };
  assert.equal([difference(revised, ['db:2'], 'a'), difference(revised, older, 'b')], ['revision a b', '']);
  assert.equal([difference(revised, ['db:2']), difference({}, ['db:2'], 'a')], ['', '']);
});

test.run();
