/** Relations know the individual nodes of batches that are simulated together, in groups or not. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules as rules } from './rules.js';
import { long } from '../../long.js';

interface Given {
  readonly nodes: readonly object[];
  readonly steps: readonly object[];
  readonly kubernetesVersion?: string;
  readonly more?: object;
}

function messagesByRule({ nodes, steps, kubernetesVersion = 'v1.34.2', more = {} }: Given): Map<string, string> {
  const head = (kind: string) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'case' } });
  const text = [
    { ...head('ClusterInventory'), spec: { kubernetesVersion, nodes, ...more } },
    { ...head('ChangePlan'), spec: { steps } },
  ]
    .map((one) => JSON.stringify(one))
    .join('\n---\n');
  const { findings } = check([parseInput({ file: 'case.yaml', text })], rules, { changes: false }).report;
  assert.not(
    findings.some(({ rule }) => rule.startsWith('input/') && rule !== 'input/unknown'),
    findings.map(({ message }) => message).join('; '),
  );
  return new Map(findings.map(({ rule, message }) => [rule, message]));
}

const CP = { name: 'cp', roles: ['control-plane'], kubeletVersion: 'v1.34.2', cgroupVersion: 'v2' };
const old = (name: string, more: object = {}) => ({ name, kubeletVersion: 'v1.34.2', cgroupVersion: 'v1', ...more });
const each = (steps: readonly object[], batch = 1) => ({ each: { role: 'worker', batch }, steps });
const KUBELET = { id: 'k', action: 'upgrade', component: 'kubelet', to: 'v1.35.0' };

const SHAPES: Readonly<Record<string, readonly object[]>> = {
  'two groups': [old('a', { count: 2 }), old('b', { count: 2 })],
  'a node and a group': [old('w'), old('g', { count: 3 })],
  'groups around a node': [old('a', { count: 2 }), old('w'), old('b', { count: 4 })],
  'forty nodes': Array.from({ length: 40 }, (_, i) => old(`w${i}`)),
};

const test = suite('judge/batches');

test('findings about a kubelet upgrade are the same for node groups and single nodes', () => {
  for (const [shape, nodes] of Object.entries(SHAPES)) {
    for (const batch of [1, 3]) {
      const findings = messagesByRule({ nodes: [CP, ...nodes], steps: [each([KUBELET], batch)] });
      assert.match(findings.get('kubelet/newer-than-apiserver') ?? '', 'kubelet v1.35.0 is newer', `${shape}, ${batch} at once`);
      assert.match(findings.get('kubelet/cgroup-v1-refused') ?? '', 'cgroup v1', `${shape}, ${batch} at once`);
      assert.not.match(findings.get('input/unknown') ?? '', 'kubeletVersion', shape);
    }
  }
});

test('kubelets are reported as newer than the API server from the first batch on', () => {
  const findings = messagesByRule({ nodes: [CP, ...SHAPES['two groups']!], steps: [each([{ ...KUBELET, duration: '5m' }])] });
  assert.match(findings.get('kubelet/newer-than-apiserver')!, 'from T+5m');
});

long(test)('no kubelet is reported as too old once the last node is upgraded', () => {
  const fresh = (node: object) => ({ ...node, kubeletVersion: 'v1.30.4', kubeProxyVersion: 'v1.30.4' });
  const api = { id: 'api', action: 'upgrade', component: 'control-plane', to: 'v1.34.2' };
  for (const [shape, nodes] of Object.entries(SHAPES)) {
    const steps = (to: string) => [each([{ ...KUBELET, to }]), api];
    const given = { kubernetesVersion: 'v1.33.2', nodes: [{ ...CP, kubeletVersion: 'v1.33.2' }, ...nodes.map(fresh)] };
    assert.not(messagesByRule({ ...given, steps: steps('v1.33.2') }).has('kubelet/too-old-for-apiserver'), shape);
    const [first, ...rest] = given.nodes.slice(1) as { name: string; count?: number }[];
    const some = rest.flatMap(({ name, count }) =>
      count === undefined ? name : Array.from({ length: count }, (_, i) => `${name}-${i + 1}`),
    );
    const part = [{ each: { nodes: some, batch: 1 }, steps: [{ ...KUBELET, to: 'v1.33.2' }] }, api];
    const left = messagesByRule({ ...given, steps: part }).get('kubelet/too-old-for-apiserver') ?? '';
    assert.match(left, (first!.count ?? 1) === 1 ? 'kubelet v1.30.4 on 1 node' : `kubelet v1.30.4 on ${first!.count} nodes`, shape);
  }
});

test('a node group that is upgraded in batches counts as upgraded afterwards', () => {
  const pods = { workloads: [{ name: 'a', namespace: 'b', kind: 'Deployment', replicas: 1, pods: [{ name: 'a-1', node: 'g-3' }] }] };
  const nodes = [CP, { ...old('g', { count: 5 }), kubeletVersion: 'v1.30.4' }];
  const api = { id: 'api', action: 'upgrade', component: 'control-plane', to: 'v1.34.2' };
  const steps = [each([{ ...KUBELET, to: 'v1.33.2' }], 2), api];
  assert.not(messagesByRule({ kubernetesVersion: 'v1.33.2', nodes, steps, more: pods }).has('kubelet/too-old-for-apiserver'));
});

test('a problem is reported even on the twenty-fifth node of a rolling step', () => {
  const nodes = Array.from({ length: 40 }, (_, i) => ({ name: `w${i}`, swapAtBoot: i === 33 }));
  const findings = messagesByRule({ nodes: [CP, ...nodes], steps: [each([{ action: 'reboot', gate: 'node-ready' }], 2)] });
  assert.match(findings.get('node/swap-at-boot') ?? '', 'w33');
  const groups = [old('a', { count: 2 }), old('b', { count: 5, swapAtBoot: true })];
  assert.match(messagesByRule({ nodes: [CP, ...groups], steps: [each([{ action: 'reboot' }], 3)] }).get('node/swap-at-boot') ?? '', 'b-');
});

long(test)('pods beyond the twenty-fourth node of a rolling step are considered', () => {
  const names = Array.from({ length: 360 }, (_, i) => `w${i}`);
  const pods = names.map((node, i) => ({ name: `p-${i}`, node }));
  const last = { name: 'db', namespace: 'x', kind: 'StatefulSet', replicas: 2, volumes: [{ type: 'hostPath' }] };
  const workloads = [
    { name: 'agent', namespace: 'x', kind: 'Deployment', replicas: pods.length, pods },
    {
      ...last,
      pods: [
        { name: 'db-0', node: 'w350' },
        { name: 'db-1', node: 'w359' },
      ],
    },
  ];
  const nodes = [CP, ...names.map((name) => ({ name }))];
  for (const steps of [[{ action: 'replace', nodes: names }], [each([{ action: 'replace', gate: 'node-ready' }], 6)]])
    assert.match(messagesByRule({ nodes, steps, more: { workloads } }).get('workload/data-left-behind') ?? '', 'x/db');
});

test('reports that the twenty-fifth node stays cordoned', () => {
  const names = Array.from({ length: 30 }, (_, i) => `w${i}`);
  const steps = (back: readonly string[]) => [
    { action: 'cordon', nodes: names },
    { action: 'uncordon', nodes: back },
  ];
  const nodes = [CP, ...names.map((name) => ({ name }))];
  assert.ok(messagesByRule({ nodes, steps: steps(names.slice(0, 26)) }).has('plan/left-cordoned'));
  assert.not(messagesByRule({ nodes, steps: steps(names) }).has('plan/left-cordoned'));
});

long(test)('in a large cluster, reports exactly the batches that hold every replica', () => {
  const nodes = [CP, ...Array.from({ length: 640 }, (_, i) => ({ name: `w${i}`, kubeletVersion: 'v1.34.2' }))];
  // Each workload has pods on two adjacent nodes, so batches of five split every fifth pair.
  const workloads = Array.from({ length: 320 }, (_, k) => ({
    name: `p${k}`,
    namespace: 'x',
    kind: 'Deployment',
    pods: [0, 1].map((j) => ({ name: `p${k}-${j}`, node: `w${2 * k + j}` })),
  }));
  const steps = [{ action: 'reboot', nodes: { role: 'worker' }, batch: 5, duration: '5m', mode: 'graceful' }];
  const text = [
    { apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'c' }, spec: { nodes, workloads } },
    { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps } },
  ];
  const own = rules.filter(({ id }) => id === 'workload/all-replicas-at-once');
  const { findings } = check([parseInput({ file: 'case.yaml', text: text.map((one) => JSON.stringify(one)).join('\n---\n') })], own, {
    changes: false,
  }).report;
  const found = new Set(findings.flatMap(({ message }) => /x\/p\d+/.exec(message)?.[0] ?? []));
  assert.equal(
    workloads.filter(({ name }) => !found.has(`x/${name}`)).map(({ name }) => name),
    workloads.filter((_, k) => Math.floor((2 * k) / 5) !== Math.floor((2 * k + 1) / 5)).map(({ name }) => name),
  );
});

test('a possible total API outage is not merged with a partial one', () => {
  const master = (name: string) => ({ name, roles: ['control-plane'], kubeletVersion: 'v1.34.2', cgroupVersion: 'v2' });
  const masters = ['a', 'b', 'c'];
  const balancer = {
    name: 'api',
    vendor: 'haproxy',
    fronts: 'kube-apiserver',
    members: masters,
    monitor: { type: 'https', interval: '10s', fall: 3 },
  };
  const text = [
    { kind: 'ClusterInventory', spec: { nodes: masters.map(master), etcd: { topology: 'stacked' }, loadBalancers: [balancer] } },
    {
      kind: 'ChangePlan',
      spec: { steps: [{ id: 'r', action: 'restart', component: 'etcd', nodes: { role: 'control-plane' }, batch: 1 }] },
    },
  ]
    .map((one) => JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', metadata: { name: 'case' }, ...one }))
    .join('\n---\n');
  const { findings } = check([parseInput({ file: 'case.yaml', text })], rules, { changes: false }).report;
  const messages = findings.filter(({ rule }) => rule === 'outage/api-unavailable').map(({ message }) => message);
  assert.ok(
    messages.some((message) => message.startsWith('the API may be unavailable')),
    messages.join('\n'),
  );
  assert.not.ok(
    messages.some((message) => message.includes('more like it')),
    messages.join('\n'),
  );
});

test.run();
