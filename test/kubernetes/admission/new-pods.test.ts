/** Whether a pod can start again, from what `collect` keeps to the verdict. `npm run lab -- admission` compares the details with a real server. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { fix, PROBE, SLEEP, server } from '../../advice/patches/cluster.js';
import { drainable, drainCommand, json, run } from '../../engine/decision/cluster.js';
import { collected, DRAIN, enforcing, limitRange, lint, losses, quota } from './cluster.js';
import { long } from '../../long.js';

const test = suite('whether a pod can start again');

const NET_ADMIN = { securityContext: { capabilities: { add: ['NET_ADMIN'] } } };
const web = (container = {}, options = {}, workers = [1, 2]) =>
  structuredClone(server('shop/web', workers, { ...options, container: { ...PROBE, ...SLEEP, ...container } }));
const privileged = (options?, workers?) => web(NET_ADMIN, options, workers);
const BASELINE = enforcing('baseline');
const REFUSED =
  'pods of shop/web can never start again: Namespace shop enforces the Pod Security level baseline, and containers[main].securityContext.capabilities.add[0] (NET_ADMIN) is not a default capability';

/** Changes the container of the template, or that of the pods. */
function withContainer(items, kind: 'template' | 'pods', fields) {
  for (const { spec } of kind === 'template' ? [items[0].spec.template] : items.filter((item) => item.kind === 'Pod'))
    spec.containers = [{ ...spec.containers[0], ...fields }];
  return items;
}

const WEBHOOK = [
  {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'MutatingWebhookConfiguration',
    metadata: { name: 'policy' },
    webhooks: [
      { name: 'policy.example.org', rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }] },
    ],
  },
];

test('a level that came after the pods refuses their replacements, in every command', () => {
  const files = collected([privileged({}, [1]), BASELINE]);
  assert.equal(losses(files), [`error: ${REFUSED}`]);
  const { result, preparation, forGood } = drainable(files, 'worker-1');
  assert.equal([result, preparation.commands, forGood.changes], ['downtime', [], []]);
  assert.equal(fix(files).changes, []);
  assert.match(JSON.stringify(json(files, 'waves', 'cluster.json').leftOut), /worker-1.*Pod Security/);
  assert.ok(drainable(collected([privileged({}, [1]), enforcing('privileged')]), 'worker-1').preparation.commands.length > 0);
});

test('the loss is that of the workload, which can be tolerated', () => {
  assert.is(drainable(collected([privileged(), BASELINE]), 'worker-1', '--tolerate', 'shop/web=any').status, 0);
});

long(test)('a pod that restarts on its node passes no admission, but one on a new machine does', () => {
  const agent = collected([privileged({ kind: 'DaemonSet', service: false }), BASELINE]);
  assert.equal(losses(agent, [DRAIN, { action: 'reboot', node: 'worker-1' }]), []);
  assert.equal(losses(agent, [DRAIN, { action: 'replace', node: 'worker-1' }]), [`error: ${REFUSED}`]);
  assert.match(
    losses(agent, [{ action: 'add', node: 'worker-5' }]).join(),
    /^warning: the nodes that step \S+ adds get no pod of DaemonSet shop\/web/,
  );
  assert.equal(losses(collected([privileged(), BASELINE]), [{ action: 'reboot', node: 'worker-1', duration: '1m' }]), []);
  assert.equal(losses(collected([privileged(), BASELINE]), [{ action: 'reboot', node: 'worker-1', duration: '20m' }]), [
    `error: ${REFUSED}`,
  ]);
});

test('a graceful node shutdown ends its pods, so a reboot needs new ones', () => {
  const graceful = (snapshot) => (snapshot.kubelets = [{ nodes: ['worker-1'], config: { shutdownGracePeriod: '30s' } }]);
  const agent = collected([privileged({ kind: 'DaemonSet', service: false }), BASELINE], graceful);
  assert.match(losses(agent, [DRAIN, { action: 'reboot', node: 'worker-1', mode: 'graceful' }]).join(), REFUSED);
});

test('a StatefulSet and a bare ReplicaSet use their template, and not their running pod', () => {
  for (const kind of ['StatefulSet', 'ReplicaSet']) {
    const edited = withContainer(web({}, { kind }), 'template', NET_ADMIN);
    assert.match(losses(collected([edited, BASELINE])).join(), REFUSED, kind);
    assert.equal(losses(collected([withContainer(web({}, { kind }), 'pods', NET_ADMIN), BASELINE])), [], kind);
  }
  const partitioned = web({}, { kind: 'StatefulSet', workload: { updateStrategy: { rollingUpdate: { partition: 1 } } } });
  assert.equal(losses(collected([withContainer(partitioned, 'template', NET_ADMIN), BASELINE])), []);
});

test('the next pod of a Job is like its running one', () => {
  assert.equal(losses(collected([privileged({ kind: 'Job' }), BASELINE])), [`error: ${REFUSED}`]);
});

test("a Deployment's pod is replaced by its own ReplicaSet, while a rollout uses the new template", () => {
  const [deployment, ...rest] = web();
  const template = structuredClone(deployment.spec.template);
  template.metadata.labels['pod-template-hash'] = '5d8';
  const metadata = { name: 'web-5d8', namespace: 'shop', ownerReferences: [{ kind: 'Deployment', name: 'web' }] };
  const replicaSet = { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata, spec: { replicas: 2, template } };
  const files = collected([withContainer([deployment, ...rest], 'template', NET_ADMIN), [replicaSet], BASELINE]);
  assert.equal(losses(files), []);
  assert.equal(losses(files, [{ action: 'rollout', workload: 'shop/web' }]), [`error: ${REFUSED}`]);
});

test('a running pod shows what a mutating webhook does to the next', () => {
  const stateful = { kind: 'StatefulSet' };
  const hardened = withContainer(web({}, stateful), 'template', NET_ADMIN);
  assert.equal(losses(collected([hardened, BASELINE, WEBHOOK])), []);
  assert.match(losses(collected([hardened, BASELINE])).join(), ', unless admission makes new pods like the running ones');
  assert.equal(losses(collected([withContainer(web({}, stateful), 'pods', NET_ADMIN), BASELINE, WEBHOOK])), [`error: ${REFUSED}`]);
  const outdated = withContainer(web({}, { kind: 'ReplicaSet' }), 'template', NET_ADMIN);
  assert.match(losses(collected([outdated, BASELINE, WEBHOOK])).join(), ', unless the mutating webhook policy.example.org');
});

test('a quota counts an injected container, also if the template may have changed', () => {
  const resources = { requests: { cpu: '1' } };
  const meshed = web({ resources }, { kind: 'ReplicaSet' }, [1]);
  for (const { kind, spec } of meshed)
    if (kind === 'Pod') spec.containers = [...spec.containers, { name: 'mesh', image: 'mesh:1', resources }];
  const under = (cpu) => losses(collected([meshed, quota({ cpu }, { cpu: '2' }), WEBHOOK])).join();
  assert.is(under('2'), '');
  assert.match(under('1'), /no room for another pod, unless no webhook injects/);
  assert.match(under('500m'), /no room for another pod$/);
});

test('exemptions are stated as an assumption, and a server without Pod Security refuses nothing', () => {
  const files = collected([privileged(), BASELINE]);
  assert.match(JSON.stringify(lint(files).timelines[0].assumptions), 'exempt from Pod Security');
  const old = collected([privileged(), BASELINE], (snapshot) => (snapshot.serverVersion.gitVersion = 'v1.22.17'));
  assert.equal(losses(old), []);
});

test('an upgrade brings the next version of a level, unless the namespace pins one', () => {
  const probing = web({ livenessProbe: { httpGet: { host: '192.0.2.1', port: 80 } } });
  const before = (labels) =>
    collected([probing, enforcing('baseline', labels)], (snapshot) => (snapshot.serverVersion.gitVersion = 'v1.33.5'));
  const upgrade = [{ id: 'up', action: 'upgrade', component: 'control-plane', to: 'v1.34.1' }];
  assert.equal(losses(before({})), []);
  assert.match(run(before({}), 'upgradable', 'cluster.json').stdout, 'upgrade/pod-security-tightens');
  assert.match(
    losses(before({}), upgrade).join(),
    /^warning: after the upgrade to v1.34.1, no pod of shop\/web can be replaced: .*httpGet.host must not be set$/,
  );
  assert.equal(losses(before({ 'pod-security.kubernetes.io/enforce-version': 'v1.33' }), upgrade), []);
});

test('a step that edits the policy by name is likely the fix, and an unrelated edit is none', () => {
  const files = collected([privileged(), BASELINE]);
  const after = (command) => losses(files, `${command}\n${drainCommand('worker-1')}`);
  assert.equal(after('kubectl label ns shop pod-security.kubernetes.io/enforce=privileged --overwrite'), [`warning: ${REFUSED}`]);
  assert.equal(after('kubectl label ns other team=a'), [`error: ${REFUSED}`]);
});

test('the defaults of a LimitRange are those of today, and count against a quota', () => {
  const limit = (cpu) => ({ resources: { requests: { cpu }, limits: { cpu } } });
  const defaulted = withContainer(web(), 'pods', limit('2'));
  const annotations = {
    'kubernetes.io/limit-ranger': 'LimitRanger plugin set: cpu request for container main; cpu limit for container main',
  };
  for (const { kind, metadata } of defaulted) if (kind === 'Pod') metadata.annotations = annotations;
  assert.equal(losses(collected([defaulted, limitRange({ max: { cpu: '1' } })])), []);
  assert.match(
    losses(collected([web(limit('2')), limitRange({ max: { cpu: '1' } })])).join(),
    'LimitRange shop/r allows at most 1 CPU core, but',
  );
  const full = quota({ 'limits.cpu': '4' }, { 'limits.cpu': '4' });
  assert.equal(losses(collected([defaulted, limitRange({ default: { cpu: '2' } }), full])), []);
  assert.match(losses(collected([defaulted, limitRange({ default: { cpu: '3' } }), full])).join(), 'ResourceQuota shop/q has no room');
  assert.match(losses(collected([defaulted, full])).join(), 'ResourceQuota shop/q requires limits.cpu, which container main does not set');
});

test('a limit that is no quantity makes the result unknown', () => {
  for (const policy of [limitRange({ max: { cpu: 'two' } }), quota({ pods: 'few' }, {})])
    assert.is(drainable(collected([web(), policy]), 'worker-1').result, 'unknown');
});

test('competing defaults refuse a pod only in some orders', () => {
  const ranges = [limitRange({ max: { cpu: '1' } }, 'a'), limitRange({ max: { cpu: '2' } }, 'b')];
  assert.match(losses(collected([web(), ...ranges])).join(), ', unless the defaults of another LimitRange are applied first');
});

test('a terminating pod is charged, so its replacement waits for it', () => {
  const single = web({ lifecycle: { preStop: { sleep: { seconds: 60 } } } }, { spec: { terminationGracePeriodSeconds: 90 } }, [1]);
  const resultWith = (apps) => drainable(collected(apps), 'worker-1').result;
  assert.is(resultWith([single, quota({ pods: '2' }, { pods: '1' })]), 'safe');
  assert.is(resultWith([single, quota({ pods: '1' }, { pods: '1' })]), 'downtime');
  assert.is(resultWith([single, quota({ pods: '1' }, { pods: '1' }, { scopes: ['Terminating'] })]), 'safe');
  assert.is(resultWith([web(), quota({ pods: '2' }, { pods: '2' })]), 'safe', 'the other replica serves meanwhile');
  const other = server('shop/api', [1, 2]);
  const slow = structuredClone(other);
  withContainer(
    withContainer(slow, 'pods', single[0].spec.template.spec.containers[0]),
    'template',
    single[0].spec.template.spec.containers[0],
  );
  assert.is(resultWith([single, slow, quota({ pods: '4' }, { pods: '3' })]), 'downtime', 'another workload may take the last room');
});

test('a quota that was lowered below its use never admits the replacement, unless the plan deletes it', () => {
  const files = collected([web(), quota({ pods: '1' }, { pods: '2' })]);
  assert.equal(losses(files), ['error: pods of shop/web can never start again: ResourceQuota shop/q has no room for another pod']);
  assert.equal(losses(files, `kubectl -n shop delete quota q\n${drainCommand('worker-1')}`), []);
});

test('a full quota stalls a rollout only if that may not stop an old pod first', () => {
  const rolling = (maxUnavailable) => web({}, { workload: { strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable } } } });
  const stalls = (maxUnavailable) =>
    losses(collected([rolling(maxUnavailable), quota({ pods: '2' }, { pods: '2' })]), [{ action: 'rollout', workload: 'shop/web' }]).length;
  assert.equal([0, 1].map(stalls), [1, 0]);
});

test('a snapshot gives the advice its quotas', () => {
  const surges = (pods) =>
    drainable(collected([web({}, {}, [1]), quota({ pods }, { pods: '1' })]), 'worker-1').preparation.commands.length > 0;
  assert.equal(['1', '2'].map(surges), [false, true]);
});

const listing = (imagesOf) => (snapshot) => {
  for (const { kind, metadata, status } of snapshot.items)
    if (kind === 'Node') status.images = ['pause:3', ...imagesOf(metadata.name)].map((name) => ({ names: [name] }));
};

test('an image that is never pulled must be on the new node, whose list may be truncated', () => {
  const local = (imagesOf) => losses(collected([web({ image: 'web:1', imagePullPolicy: 'Never' }, {}, [1])], listing(imagesOf)));
  const message = "pods of shop/web can never start again: imagePullPolicy is Never, and the new pod's node does not list the image web:1";
  assert.equal(
    local(() => []),
    [`error: ${message}`],
  );
  for (const name of ['docker.io/library/web:1', 'localhost/web:1', 'web:1'])
    assert.equal(
      local(() => [name]),
      [],
      name,
    );
  assert.equal(
    local(() => ['docker.io/library/web:2']),
    [`error: ${message}`],
  );
  assert.match(local((node) => (node === 'worker-4' ? [] : ['web:1'])).join(), message, 'the scheduler may pick that node');
  const truncated = collected(
    [web({ image: 'web:1', imagePullPolicy: 'Never' }, {}, [1])],
    listing(() => Array.from({ length: 49 }, (_, index) => `big:${index}`)),
  );
  assert.match(JSON.stringify(lint(truncated).timelines[0].pivots), 'get a node with the image web:1');
  assert.equal(drainable(truncated, 'worker-1').preparation.commands, []);
});

test('a withdrawn image is no hazard if every node has it', () => {
  const image = 'gcr.io/kubebuilder/kube-rbac-proxy:v0.13.1';
  const fires = (images) =>
    lint(
      collected(
        [web({ image })],
        listing(() => images),
      ),
    ).findings.some(({ rule }) => rule === 'workload/image-gone');
  assert.equal([[], [image]].map(fires), [true, false]);
});

test('an earlier snapshot keeps its verdict, and says in one line what was not checked', () => {
  const asEarlier = (snapshot) => {
    delete snapshot.features;
    delete snapshot.sources.limitranges;
    delete snapshot.sources.resourcequotas;
  };
  const files = collected([web(), enforcing('restricted')], asEarlier);
  const { status, stdout } = run(files, 'drainable', 'worker-1', 'cluster.json');
  assert.is(status, 0);
  assert.is(stdout.match(/Not checked/g).length, 1);
  assert.match(
    stdout.replaceAll(/\s+/g, ' '),
    'no security contexts, ResourceQuotas or LimitRanges, which decide whether new pods can start',
  );
  assert.ok(lint(files).findings.some(({ missing }) => missing?.rules.includes('workload/new-pod-refused')));
  assert.not.ok(lint(collected([web(), BASELINE])).findings.some(({ missing }) => missing?.rules.includes('workload/new-pod-refused')));
});

test('with the earlier role, Pod Security is checked, and a running pod stands for the unknown defaults', () => {
  const forbidden = (apps) => collected(apps, undefined, { limitranges: 'forbidden' });
  assert.equal(losses(forbidden([privileged(), BASELINE])), [`error: ${REFUSED}`]);
  const defaulted = withContainer(web({}, { kind: 'StatefulSet' }), 'pods', { resources: { limits: { cpu: '1' } } });
  const files = forbidden([defaulted, quota({ 'limits.cpu': '9' }, { 'limits.cpu': '2' })]);
  assert.equal(losses(files), []);
  assert.match(json(files, 'drainable', 'worker-1', 'cluster.json').notChecked.join(), 'no LimitRanges');
});

test('a snapshot keeps no credential of a security context or a probe', () => {
  const container = {
    securityContext: { windowsOptions: { gmsaCredentialSpec: 'hunter2', runAsUserName: 'hunter2' } },
    livenessProbe: { httpGet: { host: 'hunter2', path: '/hunter2' } },
    lifecycle: { postStart: { exec: { command: ['hunter2'] } } },
  };
  const spec = { securityContext: { sysctls: [{ name: 'net.ipv4.tcp_fastopen_key', value: 'hunter2' }] } };
  assert.not.match(collected([web(container, { spec })])['cluster.json'], 'hunter2');
});

const isRefusedInScope = (scope, ...apps) =>
  /has no room/.test(
    losses(collected([...apps, quota({ pods: '0' }, { pods: '2' }, { scopeSelector: { matchExpressions: [scope] } })])).join(),
  );

test('a pod without a priority class gets the default class with the lowest value', () => {
  const classes = Object.entries({ high: 9, low: 1, lowest: 0 }).map(([name, value]) => ({
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name },
    value,
    globalDefault: value > 0,
  }));
  const isRefused = ({ metadata }) =>
    isRefusedInScope({ scopeName: 'PriorityClass', operator: 'In', values: [metadata.name] }, web(), classes);
  assert.equal(classes.map(isRefused), [false, true, false]);
});

test('a quota for affinity across namespaces covers a pod with a term that names or selects namespaces', () => {
  const isRefused = (affinity) => {
    const items = web();
    for (const { spec } of [items[0].spec.template, ...items.filter(({ kind }) => kind === 'Pod')]) spec.affinity = affinity;
    return isRefusedInScope({ scopeName: 'CrossNamespacePodAffinity', operator: 'Exists' }, items);
  };
  const term = (more) => ({ topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'db' } }, ...more });
  const required = (more) => ({ podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term(more)] } });
  const preferred = (more) => ({
    podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term(more) }] },
  });
  for (const affinity of [required, preferred])
    assert.equal(
      [{}, { namespaces: ['data'] }, { namespaceSelector: {} }].map(affinity).map(isRefused),
      [false, true, true],
      affinity.name,
    );
});

test.run();
