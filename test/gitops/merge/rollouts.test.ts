import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { CONTROL_PLANE, node, running, snapshot } from '../pull-request.js';
import { catalogueRules } from '../../engine/judge/rules.js';
import { CONTAINER, edited, merge, service, web } from './repository.js';
import { long } from '../../long.js';

const test = suite('merge: rollouts of DaemonSets and StatefulSets');

const NODES = ['w-1', 'w-2', 'w-3', 'w-4'];
const rules = catalogueRules.filter(({ id }) => id.startsWith('outage/'));

function rolledOut(kind: string, rollingUpdate: object, minAvailable: number, action = 'rollout') {
  const pods = NODES.map((name, index) => ({ name: `web-${index}`, node: name }));
  const { partition, ...limits } = rollingUpdate as { partition?: number };
  const workload = { name: 'web', namespace: 'shop', kind, replicas: 4, pods, partition, budget: { minAvailable } };
  const documents = [
    [
      'ClusterInventory',
      { nodes: NODES.map((name) => ({ name })), workloads: [{ ...workload, strategy: { type: 'RollingUpdate', ...limits } }] },
    ],
    ['ChangePlan', { steps: [{ action, workload: `shop/${kind}/web`, ...(action === 'apply' && { manifest: 'web.yaml' }) }] }],
  ].map(([own, spec]) => JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: own, metadata: { name: 'a' }, spec }));
  const { report } = check(
    documents.map((text, index) => parseInput({ file: `${index}.json`, text })),
    rules,
    { changes: false },
  );
  assert.equal([report.invalid, report.timelines.length], [false, 1], report.findings[0]?.message);
  return report.timelines[0]!.impacts.some(({ kind: own }) => own === 'workload-below-budget');
}

long(test)('a DaemonSet stops as many pods as maxUnavailable allows, and none with a surge', () => {
  assert.equal(
    [4, 3].map((needed) => rolledOut('DaemonSet', {}, needed)),
    [true, false],
  );
  assert.equal(
    [3, 2].map((needed) => rolledOut('DaemonSet', { maxUnavailable: '30%' }, needed)),
    [true, false],
  );
  assert.not(rolledOut('DaemonSet', { maxSurge: 2, maxUnavailable: 0 }, 4));
});

test('a StatefulSet keeps the pods below its partition, unless an unread manifest may lower it', () => {
  assert.equal(
    [3, 4].map((partition) => rolledOut('StatefulSet', { partition }, 4)),
    [true, false],
  );
  assert.ok(rolledOut('StatefulSet', { partition: 4 }, 4, 'apply'));
});

test("lowering a StatefulSet's partition restarts the pods between the old and the new value", () => {
  const set = (partition: number) => web({ kind: 'StatefulSet', 'spec.updateStrategy.rollingUpdate.partition': partition }, 5);
  const [effect] = merge({ web: set(4) }, { web: set(2) }).effects;
  assert.equal([effect?.action, effect?.pods, effect?.unavailable], ['restart', 2, 1]);
});

test("a StatefulSet's maxUnavailable is listed as not checked, because it depends on a feature gate", () => {
  const set = (fields: object) => web({ kind: 'StatefulSet', 'spec.updateStrategy.rollingUpdate.maxUnavailable': '100%', ...fields });
  assert.match(
    merge({ web: set({}) }, { web: set({ [`${CONTAINER}.image`]: 'example.com/web:2' }) }).reasons.join(),
    'maxUnavailable: 100%',
  );
  assert.equal(merge({ web: set({}) }, { web: set({ 'spec.replicas': 4 }) }).reasons, []);
});

test('the merge simulates the limits of a DaemonSet, and a surge stalls on a host port', () => {
  const daemon = (limits: object, fields = {}) =>
    web({ kind: 'DaemonSet', 'spec.replicas': undefined, 'spec.updateStrategy.rollingUpdate': limits, ...fields });
  const pods = running('web', 'shop', ['w-1', 'w-2'])
    .slice(1)
    .map((pod) => edited(pod, { 'metadata.ownerReferences': [{ kind: 'DaemonSet', name: 'web' }] }));
  const items = [node('cp-1', CONTROL_PLANE), node('w-1'), node('w-2'), ...running('coredns', 'kube-system', ['w-1', 'w-2']), ...pods];
  const cluster = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...items, service()] });
  const base = { web: daemon({}), service: service(), 'cluster.json': cluster, 'premortem.yaml': { drills: ['dns-restarted'] } };
  const image = { [`${CONTAINER}.image`]: 'example.com/web:2' };
  assert.ok(merge(base, { web: daemon({ maxUnavailable: '100%' }, image) }).rules.includes('outage/service-unreachable'));
  const hostPort = { [`${CONTAINER}.ports[0].hostPort`]: 8080 };
  assert.equal(merge(base, { web: daemon({ maxSurge: 1, maxUnavailable: 0 }, hostPort) }).rules, ['manifest/rollout-stalls']);
});

test('deleting the last application does not cause a warning that the snapshot is partial', () => {
  const base = { web: web({}, 2), 'cluster.json': snapshot(), 'premortem.yaml': { drills: ['dns-restarted'] } };
  const { actions, rules: found } = merge(base, { web: undefined });
  assert.equal([actions, found], [['delete Deployment shop/web'], []]);
});

test.run();
