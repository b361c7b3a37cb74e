/** What the input says about pods reaches the decision, from a dump as from a snapshot. Each harmful input has a harmless twin. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { trimObject } from '../../../src/input/collect/trim.js';
import type { Item } from '../../maintenance/gate/cluster.js';
import { resourceOf } from '../../maintenance/gate/compare.js';
import { app, drainable, drainCommand, filesOf, gateDrain, json, lintDrain, snapshotOf } from './cluster.js';
import { type Served, served } from './serving.js';
import { long } from '../../long.js';

const test = suite('decision: doubts about pods');

const global = (apiVersion: string, kind: string, name: string, fields: object = {}): Item => ({
  apiVersion,
  kind,
  metadata: { name },
  ...fields,
});
const local = (apiVersion: string, kind: string, spec: object): Item => ({
  apiVersion,
  kind,
  metadata: { name: 'one', namespace: 'shop' },
  spec,
});

function edited(items: Item[], kind: string, edit: (item: Item, index: number) => unknown): Item[] {
  const copy = JSON.parse(JSON.stringify(items));
  copy.filter((item) => item.kind === kind).forEach(edit);
  return copy;
}

const dumpOf = (items: Item[]) => ({
  'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: JSON.parse(snapshotOf([items])).items }),
});
const collected = (items: Item[]) => filesOf([items.flatMap((item) => (resourceOf(item) && trimObject(item, resourceOf(item)!)) ?? [])]);

function decides(title: string, expected: string, parts: Item[], ...args: string[]) {
  test(`${title}: ${expected}`, () => {
    const rows = [dumpOf, collected].map((form) => drainable(form(parts.flat()), 'worker-1', ...args));
    assert.equal(
      rows.map(({ result }) => result),
      [expected, expected],
      rows[0].harms[0]?.message,
    );
  });
}

const pair = (options: Served = {}) => served([1, 2], options);
const sleeper = () => served([1], { sleep: 15 });
const notReady = (items: Item[]) => edited(items, 'Pod', ({ status }) => (status.conditions = [{ type: 'Ready', status: 'False' }]));

const ADMISSION = 'admissionregistration.k8s.io/v1';
const rulesFor = (resource: string, group = '') => [{ apiGroups: [group], apiVersions: ['v1'], operations: ['*'], resources: [resource] }];
const webhook = (name: string, fields: object = {}) =>
  global(ADMISSION, 'ValidatingWebhookConfiguration', name, {
    webhooks: [{ name, failurePolicy: 'Ignore', rules: rulesFor('pods/eviction'), ...fields }],
  });
const ELSEWHERE = { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'other' } } };
const CLOSED = { failurePolicy: 'Fail', clientConfig: { service: { namespace: 'policy', name: 'hook' } } };
const backend = app('policy/hook', [3, 4]);
const definition = (group: string, kind: string) =>
  global('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${kind.toLowerCase()}s.${group}`, { spec: { group, names: { kind } } });
const GATEKEEPER = 'validation.gatekeeper.sh';
const kruiseBudget = (name: string) =>
  local('policy.kruise.io/v1alpha1', 'PodUnavailableBudget', { selector: { matchLabels: { app: name } } });
const policy = (action: string, matchResources?: object) => [
  global(ADMISSION, 'ValidatingAdmissionPolicy', 'hold', { spec: { matchConstraints: { resourceRules: rulesFor('pods/eviction') } } }),
  global(ADMISSION, 'ValidatingAdmissionPolicyBinding', 'hold', {
    spec: { policyName: 'hold', validationActions: [action], matchResources },
  }),
];

decides('a webhook for evictions', 'unknown', [pair(), webhook('a')], '--tolerate', 'shop/web=any,data-loss');
decides('a webhook for all subresources of pods', 'unknown', [pair(), webhook('a', { rules: rulesFor('pods/*') })]);
decides('the core group as a support bundle writes it', 'unknown', [pair(), webhook('a', { rules: rulesFor('pods/eviction', 'null') })]);
decides('a webhook without subresources', 'safe', [pair(), webhook('a', { rules: rulesFor('*') })]);
decides('a webhook for another namespace', 'safe', [pair(), webhook('a', ELSEWHERE)]);
decides('Gatekeeper as it is installed', 'safe', [pair(), backend, webhook(GATEKEEPER, CLOSED)]);
decides('Gatekeeper without a Ready pod', 'unknown', [pair(), notReady(backend), webhook(GATEKEEPER, CLOSED)]);
decides('Gatekeeper with a template for evictions', 'unknown', [
  pair(),
  webhook(GATEKEEPER),
  definition('constraints.gatekeeper.sh', 'NoEviction'),
]);
decides('KubeVirt without a virtual machine', 'safe', [pair(), webhook('virt-launcher-eviction-interceptor.kubevirt.io')]);
decides('a PodUnavailableBudget', 'unknown', [pair(), webhook('vpodeviction.kb.io'), kruiseBudget('web')]);
decides('a PodUnavailableBudget of other pods', 'safe', [pair(), webhook('vpodeviction.kb.io'), kruiseBudget('other')]);
decides('a policy that denies', 'unknown', [pair(), policy('Deny')]);
decides('a policy that audits', 'safe', [pair(), policy('Audit')]);
decides('a policy for another namespace', 'safe', [pair(), policy('Deny', ELSEWHERE)]);
decides('a broken webhook for Nodes', 'unknown', [pair(), notReady(backend), webhook('a', { ...CLOSED, rules: rulesFor('nodes') })]);
decides('a working webhook for Nodes', 'safe', [pair(), backend, webhook('a', { ...CLOSED, rules: rulesFor('nodes') })]);

test('a constraint in a dump counts if it matches Evictions', () => {
  const constraint = (kind: string) => local('constraints.gatekeeper.sh/v1beta1', 'Hold', { match: { kinds: [{ kinds: [kind] }] } });
  const resultFor = (kind: string) => drainable(dumpOf([...pair(), webhook(GATEKEEPER), constraint(kind)]), 'worker-1').result;
  assert.equal(['Eviction', 'Pod'].map(resultFor), ['unknown', 'safe']);
});

test('a drain that deletes pods asks no eviction webhook', () => {
  const command = `${drainCommand('worker-1')} --disable-eviction`;
  assert.is(json(filesOf([pair(), [webhook('a')]]), 'lint', 'cluster.json', '--run', command).timelines[0].decision.result, 'safe');
});

const route = (name: string) => local('route.openshift.io/v1', 'Route', { to: { kind: 'Service', name }, tls: { key: 'hunter2' } });
const meshed = (items: Item[], name = 'istio-proxy') =>
  edited(items, 'Pod', ({ spec }) => (spec.initContainers = [{ name, image: 'proxy:1' }]));
const mapping = (service: string) => [definition('example.com', 'Mapping'), local('example.com/v1', 'Mapping', { service })];

decides('a terminating pod behind a Route', 'downtime', [sleeper(), route('web')]);
decides('a Route to another Service', 'safe', [sleeper(), route('other')]);
decides('a terminating pod in a mesh', 'unknown', meshed(sleeper()));
decides('a client in a mesh', 'unknown', [sleeper(), meshed(backend, 'linkerd-proxy')]);
decides('two replicas in a mesh', 'safe', meshed(pair({ sleep: 15 })));
decides('a routing resource without a reader', 'unknown', [sleeper(), mapping('http://web.shop:80')]);

test('routes that the input lacks may lead to any Service', () => {
  const api = global('apiregistration.k8s.io/v1', 'APIService', 'v1.route.openshift.io');
  const controller = app('edge/controller', [3, 4], { spec: { containers: [{ name: 'main', image: 'ingress-nginx/controller:v1' }] } });
  for (const sign of [[api], controller, [definition('gateway.networking.k8s.io', 'GRPCRoute')]])
    assert.equal(
      [dumpOf([...sleeper(), ...sign]), filesOf([sleeper(), sign])].map((files) => drainable(files, 'worker-1').result),
      ['unknown', 'safe'],
    );
  assert.is(drainable(dumpOf([...sleeper(), ...mapping('other')]), 'worker-1').result, 'safe');
});

test('a snapshot has no key of a Route', () => assert.not.match(collected([route('web')])['cluster.json'], 'hunter2'));

const without = (kind: string, items: Item[]) => items.filter((item) => item.kind !== kind);
const ownedBy = (apiVersion: string, kind: string, items = pair(), controller = true) =>
  edited(
    without('Deployment', items),
    'Pod',
    ({ metadata }) => (metadata.ownerReferences = [{ apiVersion, kind, name: 'web', controller }]),
  );
const tasks = (restartPolicy = 'Never') => pair({ service: false, spec: { restartPolicy } });
const workflow = ownedBy('argoproj.io/v1alpha1', 'Workflow', tasks());
const DELETED = { deletionTimestamp: '2026-11-24T01:00:00Z' };

decides('steps of a workflow', 'unknown', workflow, '--tolerate', 'shop/web=any');
decides('steps whose loss is tolerated', 'safe', workflow, '--tolerate', 'shop/web=data-loss');
decides('the Job of a batch scheduler', 'unknown', ownedBy('batch.volcano.sh/v1alpha1', 'Job', tasks('OnFailure')));
decides('pods that another pod controls', 'unknown', ownedBy('v1', 'Pod', tasks()));
decides('pods without their Job', 'unknown', ownedBy('batch/v1', 'Job', tasks()));
decides('pods with their Job', 'safe', app('shop/web', [1, 2], { kind: 'Job', spec: { restartPolicy: 'Never' } }));
decides('replicas of an unknown kind', 'unknown', ownedBy('example.com/v1', 'Fleet'));
decides('a custom resource of the kind Node', 'unknown', ownedBy('example.com/v1', 'Node'));
decides('replicas of a CloneSet', 'safe', ownedBy('apps.kruise.io/v1alpha1', 'CloneSet'));
decides('an absent Deployment', 'unknown', [without('Deployment', pair()), app('shop/other', [3, 4])]);
decides(
  'a deleted Deployment',
  'unknown',
  edited(pair(), 'Deployment', ({ metadata }) => Object.assign(metadata, DELETED)),
);
decides('a deleted namespace', 'unknown', [pair(), { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop', ...DELETED } }]);

test('a step of a workflow does not move', () => {
  assert.is(lintDrain(filesOf([workflow]), 'worker-1').timelines[0].pods[0].pods[0].outcome, 'gone');
});

test('a forced drain is in doubt about a pod whose owner is no controller', () => {
  const files = filesOf([ownedBy('v1', 'ConfigMap', pair({ service: false }), false)]);
  assert.is(json(files, 'lint', 'cluster.json', '--run', `${drainCommand('worker-1')} --force`).timelines[0].decision.result, 'unknown');
});

test('the advised entry settles the doubt, and keeps what the pods show', () => {
  const resultOf = (items: Item[]) => {
    const files = filesOf([ownedBy('example.com/v1', 'Fleet', items)]);
    const { remediation } = lintDrain(files, 'worker-1').findings.find(({ rule }) => rule === 'input/ignored');
    const entry = `apiVersion: premortem.dev/v1alpha1\nkind: ClusterInventory\nmetadata: { name: shop }\nspec: { workloads: [${/\{.*\}/.exec(remediation)![0]}] }`;
    return drainable({ ...files, 'more.yaml': entry }, 'worker-1', 'more.yaml').result;
  };
  const pinned = served([1], { service: false, spec: { nodeSelector: { disk: 'ssd' } } });
  assert.equal([pair(), pinned].map(resultOf), ['safe', 'downtime']);
});

/** `volumes` maps mount paths to sources. */
function store(volumes: Record<string, object>, image = 'mysql:8.4', options: Served = {}) {
  const volumeMounts = Object.keys(volumes).map((mountPath, index) => ({ name: `v${index}`, mountPath }));
  const spec = {
    containers: [{ name: 'main', image, readinessProbe: { exec: {} }, volumeMounts }],
    volumes: Object.values(volumes).map((source, index) => ({ name: `v${index}`, ...source })),
  };
  return served([1], { ...options, spec: { ...spec, ...options.spec } });
}
const DATA = '/var/lib/mysql';
const HOST = { hostPath: { path: '/srv/a' } };
const CLAIM = { persistentVolumeClaim: { claimName: 'a' } };
const NFS = { nfs: { server: 'files' } };
const ZONE_FILE = { '/etc/localtime': { hostPath: { path: '/etc/localtime' } } };
const bound = (source: object) => [
  { ...local('v1', 'PersistentVolumeClaim', { volumeName: 'a' }), metadata: { namespace: 'shop', name: 'a' } },
  global('v1', 'PersistentVolume', 'a', { spec: { claimRef: { namespace: 'shop', name: 'a' }, ...source } }),
];
const despiteDowntime = (title: string, expected: string, ...parts: Item[]) =>
  decides(title, expected, parts, '--tolerate', 'shop/web=any');

despiteDowntime('a store on a hostPath', 'data loss', store({ [DATA]: HOST }));
despiteDowntime(
  'a store that is tied to its node',
  'safe',
  store({ [DATA]: HOST }, 'mysql:8.4', { spec: { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } } }),
);
despiteDowntime(
  'a store that declares no loss',
  'safe',
  store({ [DATA]: HOST }, 'mysql:8.4', { annotations: { 'premortem.dev/loses-data': 'false' } }),
);
despiteDowntime('a hostPath PersistentVolume', 'data loss', store({ [DATA]: CLAIM, ...ZONE_FILE }), bound(HOST));
despiteDowntime('a network PersistentVolume', 'safe', store({ [DATA]: CLAIM, ...ZONE_FILE }), bound(NFS));
despiteDowntime('an inline NFS volume', 'safe', store({ [DATA]: NFS }));
despiteDowntime('an inline CSI volume', 'unknown', store({ [DATA]: { csi: { driver: 'example.com' } } }));
despiteDowntime('an unknown type of volume', 'unknown', store({ [DATA]: { future: {} } }));
despiteDowntime('a claim only for backups', 'unknown', store({ [DATA]: { emptyDir: {} }, '/backup': CLAIM }), bound(NFS));
despiteDowntime('a store with only a file of its node', 'unknown', store(ZONE_FILE));
despiteDowntime('data of an unknown program on a hostPath', 'data loss', store({ '/data': HOST }, 'app:1'));
despiteDowntime('logs on a hostPath', 'safe', store({ '/logs': HOST }, 'app:1'));
despiteDowntime('data in a generic ephemeral volume', 'data loss', store({ '/data': { ephemeral: {} } }, 'app:1'));
despiteDowntime('an emptyDir that may be storage', 'unknown', store({ '/storage': { emptyDir: {} } }, 'app:1'));
despiteDowntime('data under another kind', 'data loss', ownedBy('example.com/v1', 'Fleet', store({ '/data': { emptyDir: {} } }, 'app:1')));

const budget = (selector: object, minAvailable: number, status?: object) => ({
  ...local('policy/v1', 'PodDisruptionBudget', { selector, minAvailable }),
  status,
});
const WEB = { matchLabels: { app: 'web' } };
const ROLE = { role: 'main' };
const withRole = (items: Item[]) => edited(items, 'Pod', ({ metadata }, index) => (metadata.labels.role = index === 0 ? 'main' : 'spare'));
const other = served([3], { labels: ROLE, service: false }, 'shop/other');
const namedPort = served([1], {
  labels: ROLE,
  exposed: { selector: ROLE, ports: [{ port: 80, targetPort: 'web' }] },
  spec: { containers: [{ name: 'main', image: 'app:1', ports: [{ name: 'web', containerPort: 80 }] }] },
});

decides('a budget whose status allows nothing', 'unknown', [
  pair(),
  budget(WEB, 1, { disruptionsAllowed: 0, expectedPods: 2, desiredHealthy: 1 }),
]);
decides('the status of a generated manifest', 'safe', [
  pair(),
  budget(WEB, 1, { disruptionsAllowed: 0, expectedPods: 0, desiredHealthy: 0 }),
]);
decides('a budget for a template and a single pod', 'unknown', [withRole(pair()), other, budget({ matchLabels: ROLE }, 2)]);
decides('a budget that misses a pod of its template', 'unknown', [withRole(pair({ labels: ROLE })), budget({ matchLabels: ROLE }, 1)]);
decides('an unknown operator in a budget', 'unknown', [pair(), budget({ matchExpressions: [{ key: 'app', operator: 'in' }] }, 2)]);
decides('a Service whose matching template has no Ready pod', 'downtime', [
  withRole(pair({ exposed: { selector: ROLE } })),
  notReady(other),
]);
decides('a second backend without the named port', 'downtime', [namedPort, other]);
decides('a second backend of a numbered port', 'safe', [edited(namedPort, 'Service', ({ spec }) => (spec.ports = [{ port: 80 }])), other]);
decides(
  'a nodeSelector that admission adds',
  'downtime',
  edited(sleeper(), 'Pod', ({ spec }) => (spec.nodeSelector = { 'kubernetes.io/hostname': 'worker-1' })),
);

long(test)('lint, waves and the gate agree with drainable', () => {
  const args = ['--tolerate', 'shop/web=5m'];
  for (const items of [
    [...pair(), webhook('a')],
    meshed(sleeper()),
    workflow,
    store({ [DATA]: { future: {} } }),
    store({ [DATA]: HOST }),
  ]) {
    const files = filesOf([items]);
    const { result, harms } = drainable(files, 'worker-1', ...args);
    assert.is(lintDrain(files, 'worker-1', ...args).timelines[0].decision.result, result);
    assert.is(gateDrain(files, 'worker-1', ...args).status, 1);
    assert.match(JSON.stringify(json(files, 'waves', 'cluster.json', ...args)), harms[0].message);
  }
});

test.run();
