import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, drain, lint, madeBy, NODES, nodes, object, pod, reboot, roll, run, suggestedGate } from './helpers.js';
import { long } from '../../long.js';

const test = suite('Longhorn');

const longhorn = object.bind(undefined, 'longhorn.io/v1beta2');
const cluster = (replicas: string[], policy = 'block-if-contains-last-replica') => [
  ...nodes(),
  ...NODES.flatMap((node) => [
    pod(`im-${node}`, node, { node }, madeBy('InstanceManager', `im-${node}`), { volumes: [{ name: 'host', hostPath: { path: '/' } }] }),
    budget(`im-${node}`, { node }, { minAvailable: 1 }),
  ]),
  longhorn('Setting', 'node-drain-policy', { value: policy }),
  longhorn('Volume', 'v', { status: { state: 'attached', kubernetesStatus: { namespace: 'db', pvcName: 'data' } } }),
  ...replicas.map((nodeID) =>
    longhorn('Replica', nodeID, { spec: { volumeName: 'v', nodeID, healthyAt: '2026-01-01T00:00:00Z', failedAt: '' } }),
  ),
];

long(test)('healthy Longhorn volumes survive a rolling reboot and a rolling replacement', () => {
  for (const action of ['reboot', 'replace']) {
    const { data, timeline, outage } = lint(cluster(NODES), [roll(action)]);
    assert.equal([data, timeline.stuck, outage('workload-below-budget')], [undefined, undefined, undefined], action);
  }
  assert.is(lint(cluster(['n1', 'n2']), [roll()]).blocked, undefined);
});

test('the last replica of a volume blocks a drain, and relaxing its PodDisruptionBudget is never advised', () => {
  for (const [replicas, severity] of [
    [['n2'], 'error'],
    [[], 'warning'],
  ] as const) {
    const { blocked, fixes } = lint(cluster([...replicas]), [drain('n2')], true);
    assert.is(blocked?.severity, severity);
    assert.match(blocked!.remediation!, 'Longhorn');
    assert.not.match(blocked!.remediation + fixes, /relax/);
  }
});

test('the node drain policy decides whether a drain blocks or a volume is lost', () => {
  const consumer = pod('app-1', 'n2', {}, madeBy('ReplicaSet'), {
    nodeSelector: { 'kubernetes.io/hostname': 'n2' },
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  });
  const stopped = lint([...cluster(['n2'], 'allow-if-replica-is-stopped'), consumer], [roll()]);
  const evicted = lint(cluster(['n2'], 'block-for-eviction-if-contains-last-replica'), [roll()]);
  for (const { blocked, data } of [stopped, evicted]) assert.equal([blocked, data], [undefined, undefined]);
  assert.ok(lint(cluster(['n2'], 'allow-if-replica-is-stopped'), [drain('n2')]).blocked, 'the volume is still attached');
  assert.ok(lint(cluster(NODES, 'block-for-eviction'), [drain('n2')]).blocked, 'no node is free');
  assert.match(lint(cluster(['n2'], 'always-allow'), [roll('replace')]).data!.message, /db\/data.*lost/);
});

test('stopping several nodes is not called safe if the Longhorn replicas are unknown', () => {
  assert.equal(
    [1, 2].map((batch) => lint(cluster([]), [reboot({ batch })]).data?.severity),
    [undefined, 'warning'],
  );
});

test('rolling reboots put volumes at risk unless the suggested recovery gate is added', () => {
  const { data } = lint(cluster(['n1', 'n2']), [reboot()]);
  assert.is(data?.severity, 'warning');
  const gated = lint(cluster(['n1', 'n2']), [reboot({ gate: suggestedGate(data) })]);
  assert.equal([gated.data, gated.timeline.stuck], [undefined, undefined]);
});

test("an instance manager's hostPath mounts and PodDisruptionBudget cause no data loss or outage finding", () => {
  const rules = (...steps: object[]) => lint(cluster(NODES), steps).findings.map(({ rule }) => rule);
  assert.not.ok(rules(roll('replace')).includes('workload/data-left-behind'));
  assert.not.ok(rules(reboot()).includes('outage/workload-below-budget'));
});

test("a plan can change Longhorn's node drain policy with kubectl patch", () => {
  const patch = run(`kubectl -n db patch settings.longhorn.io node-drain-policy --type=merge -p '{"value":"block-for-eviction"}'`);
  const { blocked, findings } = lint(cluster(['n2']), [patch, drain('n2')]);
  assert.equal([blocked, findings.filter(({ rule }) => rule === 'input/plan')], [undefined, []]);
});

test.run();
