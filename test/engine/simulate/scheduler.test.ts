import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { withDependencies } from '../../../src/kubernetes/scheduler/constraints.js';
import { RolloutScheduler } from '../../../src/kubernetes/scheduler/rollout-scheduler.js';
import { outcomeOf, simulateDrains } from '../../lab/differential/predict.js';

const test = suite('scheduler filters');

const HOST = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';

/** Node `a1` is in zone and rack `a`. */
const node = (name: string, labels = {}) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { [HOST]: name, [ZONE]: name[0], rack: name[0], ...labels } },
  status: { allocatable: { cpu: '4', pods: '110' } },
});
const nodes = (names: string) => names.split(' ').map((name) => node(name));
const pods = (app: string, on: string, spec = {}, namespace = 'shop') =>
  on.split(' ').map((nodeName, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${app}-${index}`,
      namespace,
      labels: { app, 'pod-template-hash': 'x' },
      ownerReferences: [{ kind: 'ReplicaSet', name: `${app}-x`, controller: true }],
    },
    spec: { nodeName, containers: [{ name: 'main', image: 'app:1' }], ...spec },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  }));
const term = (app: string, topologyKey: string, more = {}) => ({ topologyKey, labelSelector: { matchLabels: { app } }, ...more });
const affinity = (kind: string, one: object) => ({ affinity: { [kind]: { requiredDuringSchedulingIgnoredDuringExecution: [one] } } });
const spread = (key: string, more = {}) => ({ topologySpreadConstraints: [term('web', key, { maxSkew: 1, ...more })] });
const budget = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'web', namespace: 'shop' },
  spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'web' } } },
};

const drain = (...items: object[]) => simulateDrains(items.flat(), ['a1']);
const outcome = (...items: object[]) => outcomeOf(drain(...items).impacts);
const reasons = (...items: object[]) =>
  drain(...items)
    .impacts.flatMap(({ cause }) => cause.map(({ event }) => event))
    .join('\n');
const warnings = (...items: object[]) =>
  drain(...items).findings.filter(
    ({ rule, severity, message }) => rule === 'input/ignored' && severity === 'warning' && message.includes('may stay Pending'),
  );

test('topology spread applies to any key and skew', () => {
  const web = (key: string, maxSkew: number) => pods('web', 'a1 a1 a1 b1 b1 b1 c1 c1 c1', spread(key, { maxSkew }));
  assert.is(outcome(nodes('a1 b1 c1'), web('rack', 1), budget), 'blocks');
  assert.is(outcome(nodes('a1 b1 c1'), web(ZONE, 2), budget), 'blocks');
  assert.is(outcome(nodes('a1 b1 c1'), web(ZONE, 5), budget), 'finishes');
  assert.is(outcome(nodes('a1 a2 b1 c1'), web('rack', 1), budget), 'finishes');
});

test('inclusion policies and minDomains decide which domains count', () => {
  const withPolicy = (more: object) => outcome(nodes('a1 b1'), pods('web', 'a1 b1', spread(ZONE, more)));
  assert.is(withPolicy({}), 'pending');
  assert.is(withPolicy({ whenUnsatisfiable: 'ScheduleAnyway' }), 'finishes');
  assert.is(withPolicy({ nodeTaintsPolicy: 'Honor' }), 'finishes');
  assert.is(withPolicy({ nodeTaintsPolicy: 'Honor', minDomains: 2 }), 'pending');
  const inRack = (more: object) => outcome(nodes('a1 a2 b1'), pods('web', 'a1 a2', { ...spread(ZONE, more), nodeSelector: { rack: 'a' } }));
  assert.equal([inRack({}), inRack({ nodeAffinityPolicy: 'Ignore' })], ['finishes', 'pending']);
});

test('spread counts other workloads, unless matchLabelKeys limits it to one revision', () => {
  const beside = (more: object) =>
    outcome(nodes('a1 b1'), pods('db', 'b1'), pods('web', 'a1', spread(ZONE, { labelSelector: {}, ...more })));
  assert.equal([beside({}), beside({ matchLabelKeys: ['pod-template-hash'] })], ['pending', 'finishes']);
});

test('anti-affinity applies in both directions, and each node has a reason', () => {
  const avoid = (app: string) => affinity('podAntiAffinity', term(app, ZONE));
  assert.match(
    reasons(nodes('a1 b1 b2'), pods('web', 'a1', avoid('db')), pods('db', 'b1')),
    "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match pod anti-affinity rules",
  );
  assert.match(reasons(nodes('a1 b1'), pods('web', 'a1'), pods('db', 'b1', avoid('web'))), "didn't satisfy existing pods anti-affinity");
});

test('affinity terms select namespaces by name and by label', () => {
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'data', labels: { team: 'data' } } };
  const cluster = (more: object) => [
    nodes('a1 b1'),
    pods('web', 'a1', affinity('podAntiAffinity', term('db', HOST, more))),
    pods('db', 'b1', {}, 'data'),
  ];
  const team = (name: string) => ({ namespaceSelector: { matchLabels: { team: name } } });
  for (const more of [{}, team('other')]) assert.is(outcome(...cluster(more), namespace), 'finishes');
  for (const more of [{ namespaces: ['data'] }, { namespaceSelector: {} }, team('data')])
    assert.is(outcome(...cluster(more), namespace), 'pending');
  assert.is(warnings(...cluster(team('data'))).length, 1);
});

test('a pod with pod affinity follows its target pod, if that node has room', () => {
  const large = { containers: [{ name: 'main', resources: { requests: { cpu: '3' } } }] };
  const app = pods('app', 'a1', { ...affinity('podAffinity', term('db', HOST)), ...large });
  assert.is(outcome(nodes('a1 b1 c1'), app, pods('db', 'a1')), 'finishes');
  assert.match(reasons(nodes('a1 b1 c1'), app, pods('db', 'b1', large)), "1 Insufficient cpu, 1 node(s) didn't match pod affinity rules");
});

test('a Pending pod that depends on the scheduling order is reported as possible', () => {
  const { impacts } = drain(nodes('a1 b1'), pods('app', 'a1', spread(HOST, { labelSelector: {} })), pods('db', 'a1'));
  assert.equal(
    impacts.filter(({ kind }) => kind === 'pods-pending').map(({ certainty }) => certainty),
    ['possible'],
  );
});

test('PersistentVolumes restrict pods by node affinity and by zone labels', () => {
  const db = pods('db', 'a1', { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] });
  const volume = (labels: object, spec: object) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'data', labels },
    spec: { claimRef: { namespace: 'shop', name: 'data' }, ...spec },
  });
  const required = { nodeSelectorTerms: [{ matchExpressions: [{ key: 'rack', operator: 'In', values: ['a', 'b'] }] }] };
  for (const [one, reason] of [
    [volume({}, { nodeAffinity: { required } }), "didn't match PersistentVolume's node affinity"],
    [volume({ 'failure-domain.beta.kubernetes.io/zone': 'a__b' }, {}), 'had no available volume zone'],
  ] as const) {
    assert.match(reasons(nodes('a1 c1'), db, one), reason);
    assert.is(outcome(nodes('a1 b1'), db, one), 'finishes');
  }
});

test('Linux pods do not move to Windows nodes', () => {
  const web = pods('web', 'a1', { nodeSelector: { 'kubernetes.io/os': 'linux' } });
  assert.is(outcome(node('a1'), node('b1', { 'kubernetes.io/os': 'windows' }), web), 'pending');
});

test('hard constraints that are not simulated are reported', () => {
  const count = (spec: object) => warnings(nodes('a1 b1'), pods('web', 'a1', spec)).length;
  assert.is(count({ schedulerName: 'default-scheduler', ...spread(ZONE) }), 0);
  for (const spec of [
    { schedulerName: 'volcano' },
    { resourceClaims: [{ name: 'gpu' }] },
    affinity('podAffinity', term('absent', HOST)),
    spread(ZONE, { labelSelector: { matchLabels: { 'pod-template-hash': 'x' } } }),
  ])
    assert.is(count(spec), 1, JSON.stringify(spec));
});

const at = { file: 'cluster.yaml', pointer: '' };
const workload = (name: string, scheduling = {}) => ({ name, labels: { app: name }, scheduling, at });

test('a sample of workloads includes those that are linked to it indirectly by pod affinity', () => {
  const all = [
    workload('web', { podAffinity: [term('db', HOST)] }),
    workload('db'),
    workload('batch', { podAntiAffinity: [term('db', HOST)] }),
    workload('other'),
  ];
  assert.equal(withDependencies(all, all.slice(0, 1)), all.slice(0, 3));
});

test('the rollout of a changed manifest respects the anti-affinity of other workloads', () => {
  const db = { ...workload('db', { podAntiAffinity: [term('web', HOST)] }), pods: [{ name: 'db-0', node: 'n-1', at }] };
  const web = workload('web');
  const scheduler = new RolloutScheduler({ nodes: [{ name: 'n', count: 2, at }], workloads: [db] } as never, new Set(), [web]);
  assert.equal(scheduler.begin(web, false).place('n-1', false, undefined), { node: 'n-2' });
});

test.run();
