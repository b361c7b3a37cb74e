import { joinFragments } from '../../../src/input/read/join/join.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { apiEndpointsOf } from '../../../src/kubernetes/dependencies/api-endpoints.js';
import { addressEdges } from '../../../src/kubernetes/dependencies/extractors/addresses.js';
import { workloadsOwnedBy } from '../../../src/kubernetes/dependencies/extractors/ownership.js';
import { graphOf } from '../../../src/kubernetes/dependencies/graph.js';
import { allowsAddress } from '../../../src/kubernetes/dependencies/network-policies.js';
import { differenceAfterRestart } from '../../../src/engine/judge/relations/recreation.js';
import { applyAlone } from '../../../src/gitops/desired/graph.js';
import { objectsIn } from '../../../src/input/read/desired-object.js';
import { hostsIn } from '../../../src/input/read/kubectl/references/hosts.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { deployment, dump, edgesOf, env, inventoryOf, NODES, object, pod, readAll, service, template } from './objects.js';

const inventoryOfManifests = (objects) => joinFragments(applyAlone(objects).fragments).inventories[0];

const test = suite('dependency graph');
const HEAD = 'apiVersion: premortem.dev/v1alpha1\nkind: ClusterInventory\nmetadata: { name: a }\n';

test('pods depend on the ConfigMaps, Secrets and volumes that they reference, unless the reference is optional', () => {
  const container = {
    envFrom: [{ configMapRef: { name: 'env' } }],
    env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'a', key: 'k', optional: true } } }],
  };
  const volumes = [
    { name: 'p', projected: { sources: [{ secret: { name: 'tls' } }] } },
    { name: 'd', persistentVolumeClaim: { claimName: 'data' } },
  ];
  const volume = { spec: { claimRef: { namespace: 'shop', name: 'data' }, nfs: { server: '10.0.0.21' } } };
  const inventory = inventoryOf([
    ...NODES,
    deployment('web', container, { volumes, serviceAccountName: 'web', priorityClassName: 'high' }),
    object('v1', 'PersistentVolumeClaim', 'data', { spec: { volumeName: 'pv' } }),
    object('v1', 'PersistentVolume', 'pv', volume),
    object('v1', 'ConfigMap', 'env'),
  ]);
  assert.equal(edgesOf(inventory, 'reference', 'storage', 'address'), [
    'Address 10.0.0.21 -> Node w-1',
    'Deployment shop/web -> ConfigMap shop/env start',
    'Deployment shop/web -> PersistentVolumeClaim shop/data',
    'Deployment shop/web -> PriorityClass high start',
    'Deployment shop/web -> Secret shop/a start optional',
    'Deployment shop/web -> Secret shop/tls start',
    'Deployment shop/web -> ServiceAccount shop/web start',
    'PersistentVolume pv -> Address 10.0.0.21',
    'PersistentVolume pv -> Address 10.0.0.21 stop',
    'PersistentVolumeClaim shop/data -> PersistentVolume pv',
  ]);
  const { entities } = graphOf(inventory);
  assert.equal([entities.get('ConfigMap shop/env')!.exists, entities.get('Secret shop/tls')!.exists], [true, undefined]);
});

test('a Service depends on the individual pods that it selects, and a route on its Services', () => {
  const backend = { service: { name: 'primary', port: { name: 'sql' } } };
  const inventory = inventoryOf([
    object('apps/v1', 'StatefulSet', 'db', { spec: { template: template('db', { ports: [{ name: 'pg', containerPort: 5432 }] }) } }),
    pod('db-0', 'StatefulSet', 'w-1', { role: 'primary' }),
    pod('db-1', 'StatefulSet', 'w-2'),
    service('primary', { selector: { app: 'db', role: 'primary' } }),
    service('db', { ports: [{ port: 80, targetPort: 'renamed' }] }),
    object('networking.k8s.io/v1', 'Ingress', 'in', { spec: { defaultBackend: backend } }),
    object('gateway.networking.k8s.io/v1', 'HTTPRoute', 'r', {
      spec: {
        parentRefs: [{ name: 'gw', namespace: 'edge' }],
        rules: [
          {
            backendRefs: [
              { name: 'db', port: 80 },
              { name: 'off', weight: 0 },
            ],
          },
        ],
      },
    }),
  ]);
  assert.equal(edgesOf(inventory, 'selection', 'route'), [
    'HTTPRoute shop/r -> Gateway edge/gw',
    'HTTPRoute shop/r -> Service shop/db:80',
    'Ingress shop/in -> Service shop/primary:sql PROBLEM',
    'Service shop/db -> StatefulSet shop/db db-0,db-1',
    'Service shop/db -> StatefulSet shop/db:renamed db-0,db-1 PROBLEM',
    'Service shop/primary -> StatefulSet shop/db db-0',
  ]);
});

test('a workload with a required node label depends on the nodes that have it', () => {
  const inventory = inventoryOf([...NODES, deployment('a', {}, { nodeSelector: { disk: 'ssd', gpu: 'yes' } })]);
  assert.equal(edgesOf(inventory, 'placement'), [
    'Deployment shop/a -> NodeLabel disk=ssd start',
    'Deployment shop/a -> NodeLabel gpu=yes start',
    'NodeLabel disk=ssd -> Node w-1',
  ]);
  assert.is(graphOf(inventory).entities.get('NodeLabel gpu=yes')!.exists, false);
});

test('webhooks and APIServices depend on their Services', () => {
  const backend = { namespace: 'shop', name: 'hook' };
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }];
  const namespaceSelector = { matchLabels: { checked: 'yes' } };
  const conversion = { strategy: 'Webhook', webhook: { clientConfig: { service: backend } } };
  const inventory = inventoryOf([
    deployment('web'),
    deployment('other', {}, {}, { namespace: 'free' }),
    object('v1', 'Namespace', 'shop', {}, { labels: { checked: 'yes' } }),
    object('v1', 'Namespace', 'free'),
    object('admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', 'c', {
      webhooks: [{ name: 'inject', clientConfig: { service: backend }, rules, namespaceSelector }],
    }),
    object('apiregistration.k8s.io/v1', 'APIService', 'v1.metrics.k8s.io', { spec: { service: backend } }),
    object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'mice.example.com', {
      spec: { group: 'example.com', names: { kind: 'Mouse' }, conversion },
    }),
    object('example.com/v1', 'Mouse', 'm'),
  ]);
  assert.equal(edgesOf(inventory, 'api-extension'), [
    'APIService v1.metrics.k8s.io -> Service shop/hook:443 request',
    'CustomResourceDefinition mice.example.com -> Service shop/hook:443 request',
    'Deployment shop/web -> MutatingWebhook inject start',
    'Mouse.example.com shop/m -> CustomResourceDefinition mice.example.com request',
    'MutatingWebhook inject -> Service shop/hook request',
  ]);
});

for (const [name, text, expected] of [
  ['DSN', 'postgres://u:p@ss@db:5432/shop?a=b', 'db:5432'],
  ['DSN', 'u:p@tcp(db:3306)/shop', 'db:3306'],
  ['DSN', 'host=db user=web dbname=shop', 'db'],
  ['DSN', 'jdbc:mysql://db/shop', 'db'],
  ['BROKERS', 'a,b', 'a b'],
  ['PEERS', '[fd00::1]:2379,10.0.0.1', 'fd00::1:2379 10.0.0.1'],
  ['config.yaml', 'servers:\n- db\n# url: http://old\nname: web\nupstream: "http://api"', 'db api:80'],
  ['nginx.conf', 'listen 10.0.0.1:80;\nproxy_pass http://api.shop.svc:8080/;', 'api.shop.svc:8080'],
  ['config.json', '{"host":"db","cache":true,"name":"web"}', 'db'],
  ['DB_NAME', 'db', ''],
  ['DB_PASSWORD', 'db:5432', ''],
  ['NO_PROXY', '10.0.0.11,db.shop.svc', ''],
  ['', '--advertise-address=10.0.0.11', ''],
  ['RANGE', '10.0.0.0/24', ''],
  ['BUCKET', 's3://db/backups', ''],
])
  test(`extracts the addresses from ${name}=${JSON.stringify(text)}`, () => {
    assert.is(
      hostsIn(text!, name!)
        .map(({ host, port }) => (port ? `${host}:${port}` : host))
        .join(' '),
      expected,
    );
  });

test('an address in an environment variable becomes a dependency only if it matches a known object', () => {
  const variables = { A_URL: 'http://db', B: '10.96.0.7:80', C: 'db:7', D: 'http://example.org', E: 'w-2:30080', F: 'db-0.peers:80' };
  const inventory = inventoryOf([
    ...NODES,
    service('db', { clusterIP: '10.96.0.7', ports: [{ port: 80, nodePort: 30_080 }] }),
    service('peers', { clusterIP: 'None' }),
    deployment('web', env(variables)),
    deployment('elsewhere', env({ A_URL: 'http://db' }), {}, { namespace: 'other' }),
    deployment('reader', {}, { volumes: [{ name: 'c', configMap: { name: 'c' } }] }),
    object('v1', 'ConfigMap', 'c', { data: { 'app.ini': 'log = on\nserver = 10.0.0.11' } }),
  ]);
  assert.equal(edgesOf(inventory, 'address'), [
    'Address 10.0.0.11 -> Node cp-1',
    'Address 10.96.0.7 -> Service shop/db',
    'Address w-2 -> Node w-2',
    'Deployment shop/reader -> Address 10.0.0.11 inferred',
    'Deployment shop/web -> Address 10.96.0.7:80 inferred',
    'Deployment shop/web -> Address w-2:30080 inferred',
    'Deployment shop/web -> Component cluster-dns inferred',
    'Deployment shop/web -> Service shop/db:80 inferred',
    'Deployment shop/web -> Service shop/db:80 inferred',
    'Deployment shop/web -> Service shop/peers:80 db-0 inferred',
  ]);
});

const kubeconfig = (server: string, user = '') =>
  `apiVersion: v1\nkind: Config\nclusters: [{ name: c, cluster: { server: "${server}" } }]\n` +
  `contexts: [{ name: c, context: { cluster: c, user: "${user}" } }]\ncurrent-context: c\n`;
const system = { namespace: 'kube-system' };

test('resolves the API endpoint of each client separately', () => {
  const keepalived = (host: string, priority: number) =>
    `global_defs {\n router_id ${host}\n}\nvrrp_instance api {\n priority ${priority}\n virtual_ipaddress {\n 10.0.0.100\n }\n}\n`;
  const inventory = inventoryOf(
    [
      ...NODES,
      object('v1', 'ConfigMap', 'kube-proxy', { data: { 'kubeconfig.conf': kubeconfig('https://127.0.0.1:6443') } }, system),
      object(
        'v1',
        'ConfigMap',
        'cluster-info',
        { data: { kubeconfig: kubeconfig('https://10.0.0.100:6443') } },
        { namespace: 'kube-public' },
      ),
      deployment('cni', env({ KUBERNETES_SERVICE_HOST: '10.0.0.11', KUBERNETES_SERVICE_PORT: '6443' })),
    ],
    {
      'w-2.yaml': kubeconfig('https://api.example.org', 'system:node:w-2'),
      'a.conf': keepalived('cp-1', 100),
      'b.conf': keepalived('w-1', 150),
    },
  );
  assert.equal(
    apiEndpointsOf(inventory).map(
      ({ client, nodes = '', host, port, path, basis }) => `${client} ${String(nodes)} ${host}:${port} ${path.kind} ${basis}`,
    ),
    [
      'Component kube-proxy  127.0.0.1:6443 local stated',
      'Component kubeadm-join  10.0.0.100:6443 virtual-ip stated',
      'Component kubelet w-2 api.example.org:443 unknown stated',
      'Component kubelet  127.0.0.1:6443 local inferred',
      'Deployment shop/cni  10.0.0.11:6443 node stated',
    ],
  );
  assert.equal(
    inventory.virtualIps![0]!.instances.map(({ node, priority }) => `${node} ${priority}`),
    ['w-1 150', 'cp-1 100'],
  );
});

test('NetworkPolicies add dependencies on addresses, and mark the connections that they deny', () => {
  const policy = (name: string, spec: object) => object('networking.k8s.io/v1', 'NetworkPolicy', name, { spec });
  const api = { ports: [{ port: 6443 }], to: [{ ipBlock: { cidr: '10.0.0.11/32' } }] };
  const dns = { ports: [{ port: 53, protocol: 'UDP' }], to: [{ namespaceSelector: {} }] };
  const toDb = { ports: [{ port: 5432 }], to: [{ podSelector: { matchLabels: { app: 'db' } } }] };
  const inventory = inventoryOf([
    ...NODES,
    ...['operator', 'web'].map((name) => deployment(name, env({ DB: 'db:80' }))),
    deployment('db'),
    service('db', { ports: [{ port: 80, targetPort: 5432 }] }),
    policy('operator', { podSelector: { matchLabels: { app: 'operator' } }, policyTypes: ['Egress'], egress: [api] }),
    policy('web', { podSelector: { matchLabels: { app: 'web' } }, egress: [dns, toDb] }),
  ]);
  assert.equal(edgesOf(inventory, 'policy'), [
    'Deployment shop/operator -> Address 10.0.0.11:6443 inferred',
    'Deployment shop/operator -> Component cluster-dns inferred PROBLEM',
    'Deployment shop/operator -> Component kube-apiserver inferred',
    'Deployment shop/operator -> Service shop/db:80 inferred PROBLEM',
    'Deployment shop/web -> Component cluster-dns inferred',
  ]);
  const allows = (address: string) => allowsAddress(inventory, inventory.workloads[0]!, address, { port: 6443, protocol: 'TCP' });
  assert.equal([allows('10.0.0.11'), allows('10.0.0.14')], [true, false]);
});

test('workloads are linked to the Helm releases, GitOps objects and add-ons that own them', () => {
  const owned = (name: string, metadata: object) => deployment(name, {}, {}, metadata);
  const tracking = (name: string) => ({ annotations: { 'argocd.argoproj.io/tracking-id': `app:apps/Deployment:shop/${name}` } });
  const inventory = inventoryOf([
    owned('helm', { annotations: { 'meta.helm.sh/release-name': 'r', 'meta.helm.sh/release-namespace': 'ops' } }),
    owned('labels', { labels: { 'app.kubernetes.io/managed-by': 'Helm', 'app.kubernetes.io/instance': 'old' } }),
    owned('flux', { labels: { 'kustomize.toolkit.fluxcd.io/name': 'apps', 'kustomize.toolkit.fluxcd.io/namespace': 'flux' } }),
    owned('argo', tracking('argo')),
    owned('copy', tracking('argo')),
    owned('coredns', { labels: { 'eks.amazonaws.com/component': 'coredns' } }),
    object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'db', { spec: { targetNamespace: 'data' } }),
  ]);
  assert.equal(edgesOf(inventory, 'owner'), [
    'Deployment shop/argo -> Application.argoproj.io app',
    'Deployment shop/coredns -> Addon coredns inferred',
    'Deployment shop/flux -> Kustomization.kustomize.toolkit.fluxcd.io flux/apps',
    'Deployment shop/helm -> Release ops/r',
    'Deployment shop/labels -> Release shop/old inferred',
    'Release data/data-db -> HelmRelease.helm.toolkit.fluxcd.io shop/db',
  ]);
  assert.equal(workloadsOwnedBy(inventory, 'Release ops/r'), [inventory.workloads[0]]);
});

test('dependencies can be declared, and a wrong declaration is reported', () => {
  const annotations = { 'premortem.dev/depends-on': 'svc/db:80 to start, 10.0.0.21' };
  const { inventories, findings } = readAll([...NODES, service('db'), deployment('web', {}, {}, { annotations })], {
    'facts.yaml': `${HEAD}spec: { workloads: [{ name: web, dependsOn: [node/w-2, node/w-9, what] }] }`,
  });
  assert.equal(edgesOf(inventories[0]!, 'declared'), [
    'Deployment shop/web -> Address 10.0.0.21',
    'Deployment shop/web -> Node w-2',
    'Deployment shop/web -> Node w-9',
    'Deployment shop/web -> Service shop/db:80 start',
  ]);
  assert.equal(
    findings.filter(({ rule }) => rule === 'input/reference').map(({ message }) => message),
    [
      'Deployment shop/web depends on Node w-9, which is not in the input',
      'a declared dependency of Deployment shop/web is not understood',
    ],
  );
});

test('builds a graph from manifests alone, and resolves removed names from the base revision', () => {
  const rendered = (...items: object[]) => inventoryOfManifests(objectsIn(parseInput({ file: 'apps.json', text: dump(items) })))!;
  const web = deployment('web', { ...env({ DB: 'db:80' }), envFrom: [{ secretRef: { name: 'token' } }] });
  const base = rendered(web, service('db'), object('external-secrets.io/v1', 'ExternalSecret', 'token'));
  const head = rendered(web);
  assert.equal(
    [base, head].map((side) => graphOf(side).entities.get('Secret shop/token')!.exists),
    [true, undefined],
  );
  assert.equal([addressEdges(head).length, addressEdges(head, base)[0]!.to], [0, 'Service shop/db']);
});

test('reads the Job settings, volume mounts and revisions of workloads', () => {
  const rules = [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }];
  const mounted = template(
    'db',
    { image: 'db:2', volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    { volumes: [{ name: 'data', emptyDir: {} }] },
  );
  const { workloads } = inventoryOf([
    object('apps/v1', 'StatefulSet', 'db', { spec: { template: mounted }, status: { updateRevision: 'new' } }),
    pod('db-0', 'StatefulSet', 'w-1', { 'controller-revision-hash': 'old' }),
    pod('db-1', 'StatefulSet', 'w-1', { 'controller-revision-hash': 'new' }),
    object('batch/v1', 'Job', 'known', {
      spec: { podFailurePolicy: { rules }, template: template('known', {}, { restartPolicy: 'Never' }) },
    }),
    pod('known-1', 'Job', 'w-1'),
    pod('unlisted-1', 'Job', 'w-1', {}, { restartPolicy: 'OnFailure' }),
  ]);
  const [db, known, unlisted] = workloads;
  assert.equal(db!.mounts, [{ volume: 'data', type: 'emptyDir', paths: ['/data'] }]);
  assert.equal(
    db!.pods!.map((one) => differenceAfterRestart(db!, one)),
    [{ field: 'image', running: 'db:1', template: 'db:2' }, undefined],
  );
  assert.is(differenceAfterRestart({ ...db!, partition: 1 }, db!.pods![0]!), undefined);
  const podFailurePolicy = [{ action: 'Ignore', onPodConditions: ['DisruptionTarget'] }];
  assert.equal(known!.job, { restartPolicy: 'Never', backoffLimit: 6, failed: 0, podFailurePolicy });
  assert.equal(unlisted!.job, { restartPolicy: 'OnFailure' });
});

test('an older snapshot gets one note about missing data, and an object counts as missing only if its kind was listed', () => {
  const items = [deployment('web', { envFrom: [{ configMapRef: { name: 'gone' } }, { configMapRef: { name: 'kept' } }] })];
  const snapshot = (sources: object, names = {}) =>
    readAll([], {
      'dump.json': JSON.stringify({
        apiVersion: 'premortem.dev/v1alpha1',
        kind: 'ClusterSnapshot',
        collectedAt: '2026-01-01',
        sources,
        names,
        items,
      }),
    });
  const summary = ({ findings, inventories }: ReturnType<typeof snapshot>) => {
    const { entities, gaps } = graphOf(inventories[0]!);
    const exists = ['gone', 'kept'].map((name) => entities.get(`ConfigMap shop/${name}`)!.exists);
    return [
      findings.filter(({ message }) => message.includes('predates')).length,
      gaps.some(({ missing }) => missing === 'references'),
      ...exists,
    ];
  };
  assert.equal(summary(snapshot({ pods: 'empty' })), [1, true, undefined, undefined]);
  assert.equal(summary(snapshot({ 'jobs.batch': 'empty', 'configmap-names': 'collected' }, { ConfigMap: ['shop/kept'] })), [
    0,
    false,
    false,
    true,
  ]);
});

test.run();
