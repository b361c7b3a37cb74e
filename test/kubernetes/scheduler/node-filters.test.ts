import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { NodeAffinity } from '../../../src/kubernetes/scheduler/filters/node-affinity.js';
import { NodePorts } from '../../../src/kubernetes/scheduler/filters/node-ports.js';
import { NodeResourcesFit } from '../../../src/kubernetes/scheduler/filters/node-resources-fit.js';
import { isCordoned, NodeUnschedulable } from '../../../src/kubernetes/scheduler/filters/node-unschedulable.js';
import { TaintToleration, tolerates, toleratesControlPlane } from '../../../src/kubernetes/scheduler/filters/taint-toleration.js';
import { VolumeBinding, volumeBoundTo } from '../../../src/kubernetes/scheduler/filters/volume-binding.js';
import { VolumeZone } from '../../../src/kubernetes/scheduler/filters/volume-zone.js';
import { describeRejections, FILTERS } from '../../../src/kubernetes/scheduler/run-filters.js';
import { cluster, feasible, HOST, incoming, nodes, verdicts, workload, ZONE } from './cluster.js';

const test = suite('scheduler filters that read one node');
const CORDON = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };
const GPU = { key: 'dedicated', value: 'gpu', effect: 'NoSchedule' };
const isIn = (key: string, ...values: string[]) => ({ key, operator: 'In', values });

// https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#concepts
for (const [toleration, expected] of [
  [{ key: 'dedicated', value: 'gpu', operator: 'Equal', effect: 'NoSchedule' }, true],
  [{ key: 'dedicated', value: 'gpu' }, true],
  [{ key: 'dedicated', value: 'gpu', effect: '' }, true],
  [{ key: 'dedicated', value: 'batch' }, false],
  [{ key: 'dedicated' }, false],
  [{ key: 'dedicated', value: 'gpu', effect: 'NoExecute' }, false],
  [{ key: 'other', value: 'gpu' }, false],
  [{ value: 'gpu' }, false],
  [{ key: 'dedicated', operator: 'Exists' }, true],
  [{ key: 'other', operator: 'Exists' }, false],
  [{ operator: 'Exists' }, true],
  [{ key: '', operator: 'Exists' }, true],
  [{ operator: 'Exists', effect: 'NoExecute' }, false],
] as const)
  test(`${JSON.stringify(toleration)} ${expected ? 'tolerates' : 'does not tolerate'} dedicated=gpu:NoSchedule`, () => {
    assert.is(tolerates(toleration, GPU), expected);
  });

test('a missing value of a taint or toleration equals the empty value', () => {
  const results = [undefined, '', 'gpu'].map((value) => tolerates({ key: 'k', value }, { key: 'k', effect: 'NoSchedule' }));
  assert.equal(results, [true, true, false]);
});

test('both keys of the control-plane taint are recognized', () => {
  const results = ['control-plane', 'master', 'worker'].map((role) => toleratesControlPlane({ key: `node-role.kubernetes.io/${role}` }));
  assert.equal(results, [true, true, false]);
});

test('every NoSchedule and NoExecute taint must be tolerated', () => {
  const broken = { key: 'broken', effect: 'NoExecute' };
  const taints = { b: [GPU], c: [GPU, broken], d: [{ ...GPU, effect: 'PreferNoSchedule' }], e: [CORDON] };
  const view = cluster(nodes('a b c d e', Object.fromEntries(Object.entries(taints).map(([name, own]) => [name, { taints: own }]))));
  assert.is(feasible(TaintToleration, incoming({}), view), 'a d e');
  assert.is(feasible(TaintToleration, incoming({ tolerations: [GPU, broken] }), view), 'a b c d e');
  assert.equal(verdicts(TaintToleration, incoming({ tolerations: [GPU] }), view).slice(1, 3), [
    undefined,
    ['node(s) had untolerated taint {broken: }'],
  ]);
});

test('a taint that a plan adds rejects the node', () => {
  const view = cluster(nodes('a b'), [], { addedTaint: ({ name }) => (name === 'a' ? GPU : undefined) });
  assert.equal(verdicts(TaintToleration, incoming({}), view), [['node(s) had untolerated taint {dedicated: gpu}'], undefined]);
});

test('where taints or tolerations are unknown, only pods that may run on the control plane go there', () => {
  const roles = ['control-plane'];
  const fields = { unknown: { roles, taints: undefined }, tainted: { roles, taints: [GPU] }, worker: { taints: undefined } };
  const view = cluster(nodes('unknown tainted worker gpu', { ...fields, gpu: { taints: [GPU] } }));
  assert.is(feasible(TaintToleration, incoming({}), view), 'worker');
  assert.is(feasible(TaintToleration, incoming({}, { onControlPlane: true }), view), 'unknown tainted worker');
  assert.is(feasible(TaintToleration, incoming({ tolerations: [] }, { onControlPlane: true }), view), 'unknown worker');
});

test('a node is cordoned by spec.unschedulable or by the taint', () => {
  const all = [{}, { unschedulable: false }, { taints: [GPU] }, { unschedulable: true }, { taints: [GPU, CORDON] }];
  assert.equal(all.map(isCordoned), [false, false, false, true, true]);
});

test('only a pod that tolerates the cordon goes to a cordoned node', () => {
  const view = cluster(nodes('a b'), [], { isCordoned: ({ name }) => name === 'a' });
  const results = [undefined, [GPU], [GPU, CORDON]].map((tolerations) => feasible(NodeUnschedulable, incoming({ tolerations }), view));
  assert.equal(results, ['b', 'b', 'a b']);
});

const labelled = cluster(
  nodes('ssd hdd bare unknown', {
    ssd: { labels: { disk: 'ssd', cores: '8', 'kubernetes.io/os': 'windows' } },
    hdd: { labels: { disk: 'hdd', cores: '16', [HOST]: 'renamed' } },
    bare: { labels: {} },
    unknown: { labels: undefined },
  }),
);
const selected = (template: object, pod = {}) => feasible(NodeAffinity, incoming(template, pod), labelled);

test('a nodeSelector needs all of its labels', () => {
  assert.is(selected({}), 'ssd hdd bare unknown');
  assert.is(selected({ nodeSelector: { disk: 'ssd' } }), 'ssd unknown');
  assert.is(selected({ nodeSelector: { disk: 'ssd', cores: '16' } }), 'unknown');
  assert.is(selected({ nodeSelector: { 'kubernetes.io/os': 'linux' } }), 'hdd bare unknown');
});

test('a node with unknown labels does not match a nodeSelector that a known node matches, or one for another zone', () => {
  assert.is(selected({ nodeSelector: { disk: 'ssd' } }, { selectorIsKnown: true }), 'ssd');
  const zoned = cluster(nodes('a b', { a: { labels: undefined, zone: 'a' }, b: { labels: undefined, zone: 'b' } }));
  assert.is(feasible(NodeAffinity, incoming({ nodeSelector: { [ZONE]: 'a' } }), zoned), 'a');
});

test('every required label must exist, except those that all nodes have', () => {
  assert.is(selected({ requiredLabels: ['disk', 'kubernetes.io/os'] }), 'ssd hdd unknown');
  assert.is(selected({ requiredLabels: ['disk', HOST] }), 'hdd unknown');
});

// https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#node-affinity
test('one term of a node affinity must match, with all of its expressions', () => {
  const many = { key: 'cores', operator: 'Gt', values: ['8'] };
  assert.is(selected({ nodeAffinity: [[isIn('disk', 'ssd')], [many]] }), 'ssd hdd unknown');
  assert.is(selected({ nodeAffinity: [[isIn('disk', 'ssd', 'hdd'), many]] }), 'hdd unknown');
  assert.is(selected({ nodeAffinity: [[{ key: 'disk', operator: 'NotIn', values: ['ssd'] }]] }), 'hdd bare unknown');
  assert.is(selected({ nodeAffinity: [[{ key: 'disk', operator: 'Exists' }]] }), 'ssd hdd unknown');
  assert.is(selected({ nodeAffinity: [[{ key: 'disk', operator: 'DoesNotExist' }]] }), 'bare unknown');
  assert.is(selected({ nodeAffinity: [[{ key: 'disk', operator: 'Like', values: ['ssd'] }]] }), 'unknown');
});

test('the hostname label defaults to the name of the node, and metadata.name is always that name', () => {
  assert.is(selected({ nodeAffinity: [[isIn(HOST, 'ssd', 'hdd')]] }), 'ssd');
  assert.is(selected({ nodeAffinity: [[isIn(HOST, 'renamed')]] }), 'hdd');
  assert.is(selected({ nodeAffinity: [[isIn('metadata.name', 'hdd')]] }), 'hdd');
  const mislabelled = cluster(nodes('a', { a: { labels: { 'metadata.name': 'b' } } }));
  assert.is(feasible(NodeAffinity, incoming({ nodeAffinity: [[isIn('metadata.name', 'b')]] }), mislabelled), '');
});

test('a node must match the node affinity of every bound volume', () => {
  const on = (volumes, all = nodes('a1 a2 b1')) => feasible(VolumeBinding, incoming({}, { volumes }), cluster(all));
  assert.is(on(undefined), 'a1 a2 b1');
  assert.is(on([{}, ...volumeBoundTo(ZONE, 'a')]), 'a1 a2');
  assert.is(on([...volumeBoundTo(HOST, 'a2'), ...volumeBoundTo(ZONE, 'a')]), 'a2');
  const group = ['w-1', 'w-2'].map((name) => ({ name, node: { name: 'w', count: 2 } }));
  assert.is(on(volumeBoundTo(HOST, 'w-2'), group), 'w-2');
});

test('the zone and region labels of a volume restrict nodes that have such labels', () => {
  const [region, betaZone] = ['topology.kubernetes.io/region', 'failure-domain.beta.kubernetes.io/zone'];
  const fields = { a: { labels: { [ZONE]: 'a', [region]: 'eu' } }, bare: { labels: {} }, zoned: { labels: undefined, zone: 'a' } };
  const view = cluster(nodes('a b c bare zoned old', { ...fields, old: { labels: { [betaZone]: 'b' } } }));
  const on = (...labels) => feasible(VolumeZone, incoming({}, { volumes: labels.map((own) => ({ labels: own })) }), view);
  assert.is(on(undefined), 'a b c bare zoned old');
  assert.is(on({ [ZONE]: 'a__b' }), 'a b bare zoned');
  assert.is(on({ [betaZone]: 'b' }), 'b bare old');
  assert.is(on({ [ZONE]: 'a__b' }, { [region]: 'eu' }), 'a bare zoned');
});

test('a host port must be free for its protocol', () => {
  const used = { a: [{ hostPort: 53 }], b: [{ hostPort: 53, protocol: 'UDP' }] };
  const view = cluster(nodes('a b c'), [], { usedPorts: ({ name }) => used[name] });
  assert.is(feasible(NodePorts, incoming({ hostPorts: [{ hostPort: 53 }] }), view), 'b c');
  assert.is(feasible(NodePorts, incoming({}), view), 'a b c');
});

test('a request may equal what is free, and a request of zero fits an overcommitted node', () => {
  const reasons = (requests, free) =>
    verdicts(NodeResourcesFit, incoming({}, { requests }), cluster(nodes('a'), [], { freeResources: () => free }))[0];
  assert.is(reasons({ cpu: 2, memory: 0 }, { cpu: 2, memory: -1 }), undefined);
  assert.equal(reasons({ cpu: 3, memory: 1, pods: 1 }, { cpu: 2, memory: 1, pods: 0 }), ['Insufficient cpu', 'Too many pods']);
  assert.equal(reasons({ cpu: 3, 'nvidia.com/gpu': 1 }, {}), ['Insufficient nvidia.com/gpu']);
  assert.equal([reasons({ 'nvidia.com/gpu': 1 }, undefined), reasons(undefined, { cpu: 0 })], [undefined, undefined]);
});

test('each node gets the reason of the first filter that rejects it, and the message counts the reasons', () => {
  const web = workload('web', '', { nodeSelector: { [ZONE]: 'x' } });
  const view = cluster(nodes('a b c d', { a: { taints: [GPU] }, b: { taints: [GPU] } }), [web], { isCordoned: ({ name }) => name === 'a' });
  assert.is(
    describeRejections(verdicts(FILTERS, incoming(web), view)),
    '0/4 nodes are available: 1 node(s) had untolerated taint {dedicated: gpu}, 1 node(s) were unschedulable, ' +
      "2 node(s) didn't match Pod's node affinity/selector",
  );
});

test('a toleration with Gt or Lt compares the value of the taint as an integer', () => {
  const tolerated = (operator) =>
    ['90', '900', '1000', '01000', '9.5', undefined].filter((value) =>
      tolerates({ key: GPU.key, operator, value: '900' }, { ...GPU, value }),
    );
  assert.equal(tolerated('Gt'), ['1000']);
  assert.equal(tolerated('Lt'), ['90']);
});

test.run();
