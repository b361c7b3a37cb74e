import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { milliseconds } from '../../../src/model/duration.js';
import { longestOutage } from '../../../src/model/impacts/intervals.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { pairOf, simulateSmall, web, WEB_SERVICE } from './small.js';
import { long } from '../../long.js';

const test = suite('mitigations');

const drained = (budget: Record<string, unknown>) =>
  simulateSmall({
    spec: { workloads: [web({ budget })] },
    steps: [{ id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } }],
  });

test('proposes one more replica or a relaxed budget for a blocked drain, each with its cost', () => {
  const timeline = drained({ minAvailable: 2 });
  const blocked = timeline.impacts.findIndex(({ kind }) => kind === 'drain-blocked');
  const [scale] = timeline.counterfactuals.filter(({ change }) => change === 'scale shop/web to 3 before drain');
  assert.ok(scale?.helps);
  assert.is(scale?.kind, 'step');
  assert.ok(scale?.removes.includes(blocked));
  const [relax] = timeline.counterfactuals.filter(({ change }) => /budget of shop\/web to allow one eviction/.test(change));
  assert.ok(relax?.helps);
  assert.is(relax?.who, 'the owner of shop/web');
  assert.ok(relax?.cost);
  const [timeout] = timeline.counterfactuals.filter(({ change }) => change === 'set --timeout=10m on drain');
  assert.equal(timeout?.removes, []);
});

test('a health check disabled by the environment is reported, and enabling it helps', () => {
  const silent = { kubeProxy: { environment: { HTTP2_READ_IDLE_TIMEOUT_SECONDS: '0' } } };
  const timeline = simulateSmall({
    workers: [{ name: 'worker', count: 6, ...silent }],
    masters: silent,
    balancer: { serviceDownAction: 'none' },
    steps: [{ id: 'reboot', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '3m' }],
  });
  const events = timeline.impacts.flatMap(({ cause }) => cause.map(({ event }) => event));
  assert.ok(events.some((event) => event.startsWith('kube-proxy v1.30.4 has its HTTP/2 health check disabled')));
  assert.not.ok(events.some((event) => event.includes('has no HTTP/2 health check')));
  const [on] = timeline.counterfactuals.filter(({ change }) => change.endsWith('DISABLE_HTTP2 for kube-proxy'));
  assert.ok(on?.helps);
  assert.not.ok(timeline.counterfactuals.some(({ change }) => change.includes('DISABLE_HTTP2 for kubelet')));
});

test('scaling up is not proposed for a budget with maxUnavailable 0', () => {
  const { counterfactuals } = drained({ maxUnavailable: 0 });
  assert.not.ok(counterfactuals.some(({ change }) => change.startsWith('scale ')));
  assert.ok(counterfactuals.some(({ change, helps }) => helps && /maxUnavailable 1 instead of maxUnavailable 0/.test(change)));
});

test('a single pod is only scaled to two if the input shows that it can run twice', () => {
  const scaled = (more: Record<string, unknown>, nodes: readonly string[]) =>
    simulateSmall({
      spec: { workloads: [web(more, nodes)], services: [WEB_SERVICE] },
      steps: [{ id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } }],
    }).counterfactuals.flatMap(({ change }) => (change.startsWith('scale ') ? [change] : []));
  const claims = { volumes: [{ type: 'persistentVolumeClaim' }] };
  const [one, two] = [['worker-1'], ['worker-1', 'worker-2']];
  for (const budget of [{}, { budget: { minAvailable: 1 } }]) {
    assert.equal(scaled({ ...budget, scalable: true }, one), ['scale shop/web to 2 before drain']);
    assert.equal(scaled({ ...budget, spreading: 'required' }, one), []);
    assert.equal(scaled({ ...budget, kind: 'StatefulSet', ...claims }, one), []);
    assert.equal(scaled({ ...budget, kind: 'StatefulSet' }, one), []);
    assert.equal(scaled({ ...budget, ...claims }, one), []);
  }
  assert.equal(scaled({ budget: { minAvailable: 2 }, kind: 'StatefulSet' }, two), ['scale shop/web to 3 before drain']);
  assert.equal(scaled({ budget: { minAvailable: 2 }, kind: 'StatefulSet', ...claims }, two), []);
  assert.equal(scaled({ budget: { minAvailable: 2 }, scalable: false }, two), []);
});

test('proposes enabling each load balancer member before the next one is disabled', () => {
  const out = (member: string) => ({
    id: `out-${member}`,
    action: 'lb-member',
    loadBalancer: 'api',
    member,
    operation: 'disable',
    duration: '10s',
    wait: '5m',
  });
  const back = (member: string) => ({ ...out(member), id: `in-${member}`, operation: 'enable' });
  const three = ['cp-1', 'cp-2', 'cp-3'];
  const { impacts, counterfactuals } = simulateSmall({ steps: [...three.map(out), ...three.map(back)] });
  assert.ok(impacts.some(({ kind }) => kind === 'api-unavailable'));
  const [first] = counterfactuals.filter(({ change }) => change === 'run in-cp-1 before out-cp-2');
  assert.ok(first?.helps);
  assert.is(first?.kind, 'order');
});

test('the time for a graceful API server stop is counted', () => {
  const { counterfactuals } = simulateSmall({
    version: 'v1.18.6',
    balancer: { serviceDownAction: 'none' },
    steps: [{ id: 'reboot', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '3m' }],
  });
  const [orderly] = counterfactuals.filter(({ change }) => change.startsWith('stop kube-apiserver gracefully'));
  assert.ok(orderly?.helps);
  assert.is(orderly?.adds, 30_000);
});

test('API servers that are rebooted in batches are stopped batch by batch', () => {
  const hasStaleRouting = (steps: readonly Record<string, unknown>[]) =>
    simulateSmall({ version: 'v1.18.6', balancer: { serviceDownAction: 'none' }, steps }).impacts.some(
      ({ kind }) => kind === 'service-routing-stale',
    );
  const reboot = { id: 'reboot', action: 'reboot', mode: 'abrupt', duration: '3m' };
  const stop = {
    id: 'stop',
    action: 'run',
    command: './stop.sh',
    affects: { components: ['kube-apiserver'] },
    mode: 'graceful',
    duration: '30s',
  };
  const nodes = { nodes: ['cp-1', 'cp-2'], batch: 1 };
  assert.equal([hasStaleRouting([{ ...reboot, ...nodes }]), hasStaleRouting([{ each: nodes, steps: [stop, reboot] }])], [true, false]);
  const { counterfactuals } = simulateSmall({
    version: 'v1.18.6',
    balancer: { serviceDownAction: 'none' },
    steps: [{ ...reboot, ...nodes }],
  });
  assert.ok(counterfactuals.some(({ change, helps }) => helps && change.startsWith('stop kube-apiserver')));
});

long(test)('a rolling step gets the same mitigations as the same steps listed one by one', () => {
  const reboot = { id: 'reboot', action: 'reboot', mode: 'abrupt', duration: '3m', gate: ['node-ready', 'etcd-healthy'] };
  const move = (node: string) => ({ id: `move-${node}`, action: 'evict', node, pods: 'coredns', duration: '20s' });
  const dns = { provider: 'coredns', pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node })) };
  const masters = ['cp-1', 'cp-2', 'cp-3'];
  const helped = (steps: readonly Record<string, unknown>[]) =>
    simulateSmall({
      version: 'v1.18.6',
      balancer: { serviceDownAction: 'none' },
      spec: { dns },
      steps: [...steps, move('worker-1'), move('worker-2')],
    }).counterfactuals.flatMap(({ helps, change, remains }) =>
      helps && /^(restart|delete|run) /.test(change) ? [[change.replace(/ (after|before) .*$/, ''), remains['dns-resolution']]] : [],
    );
  const single = helped(masters.map((node) => ({ ...reboot, id: `reboot-${node}`, node })));
  assert.equal(
    single.map(([change]) => change),
    [
      'restart kube-proxy on every node',
      "delete the member's connections on api",
      'restart kubelet on every node',
      'run move-worker-1 and move-worker-2',
    ],
  );
  assert.equal(helped([{ id: 'masters', each: { nodes: masters, batch: 1 }, steps: [reboot] }]), single);
  assert.equal(
    helped([{ ...reboot, nodes: masters, batch: 1 }]).map(([change]) => change),
    single.map(([change]) => change),
  );
});

long(test)('inside a loop, a step without a member applies to the member on the current node', () => {
  const masters = ['cp-1', 'cp-2', 'cp-3'];
  const member = (operation: string, more: Record<string, unknown> = {}) => ({
    id: operation,
    action: 'lb-member',
    operation,
    duration: '5s',
    ...more,
  });
  const reboot = { id: 'reboot', action: 'reboot', mode: 'abrupt', duration: '3m' };
  const partly = (steps: readonly Record<string, unknown>[]) =>
    simulateSmall({ steps }).impacts.flatMap(({ kind, from, to }) => (kind === 'api-unavailable' ? [[from, to]] : []));
  const rolled = partly([
    { each: { nodes: masters, batch: 1 }, steps: [member('disable'), reboot, member('enable', { gate: 'lb-member-up' })] },
  ]);
  const single = partly(
    masters.flatMap((name) => [
      member('disable', { id: `out-${name}`, member: name }),
      { ...reboot, id: name, node: name },
      member('enable', { id: `in-${name}`, member: name, gate: 'lb-member-up' }),
    ]),
  );
  assert.equal(rolled, single);
  assert.not.equal(rolled, partly([{ each: { nodes: masters, batch: 1 }, steps: [reboot] }]));
});

test('with a slow health check, disabling the member first avoids the outage', () => {
  const masters = ['cp-1', 'cp-2', 'cp-3'];
  const reboot = { id: 'reboot', action: 'reboot', mode: 'graceful', duration: '3m', gate: ['node-ready', 'lb-member-up'] };
  const slow = (vendor: string) => ({ balancer: { vendor, monitor: { type: 'https', path: '/readyz', interval: '30s', fall: 3 } } });
  const takeOuts = (balancer: Record<string, unknown>, steps: readonly Record<string, unknown>[]) =>
    simulateSmall({ ...balancer, steps }).counterfactuals.filter(({ change }) =>
      change.startsWith('disable the member on api before reboot'),
    );
  for (const vendor of ['haproxy', 'aws-nlb'])
    for (const steps of [[{ ...reboot, node: 'cp-1' }], [{ each: { nodes: masters, batch: 1 }, steps: [reboot] }]]) {
      const [out] = takeOuts(slow(vendor), steps);
      assert.ok(out?.helps, vendor);
      assert.is(out.remains['api-unavailable'], undefined);
    }
  assert.equal(takeOuts({}, [{ ...reboot, node: 'cp-1' }]), [], 'what is found out in seconds needs nothing');
});

test('for a load balancer with one working member, proposes enabling disabled members and adding API servers', () => {
  const helps = (members: readonly unknown[]) =>
    simulateSmall({
      balancer: { vendor: 'haproxy', members },
      steps: [{ id: 'reboot', action: 'reboot', node: 'cp-1', mode: 'graceful', duration: '3m' }],
    }).counterfactuals.flatMap(({ change, helps: good }) => (good && /api/.test(change) ? [change] : []));
  const off = (node: string) => ({ node, state: 'disabled' });
  assert.ok(helps([{ node: 'cp-1' }, off('cp-2'), off('cp-3')]).includes('enable cp-2 and cp-3 on api before reboot'));
  assert.ok(helps(['cp-1']).includes('add cp-2 and cp-3 as members of api, which routes only to cp-1'));
});

test('a DNS rollout in parallel with an API server reboot is moved before it', () => {
  const dns = { provider: 'coredns', pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node })) };
  const { counterfactuals } = simulateSmall({
    version: 'v1.18.6',
    balancer: { serviceDownAction: 'none' },
    spec: { dns },
    steps: [
      {
        id: 'both',
        parallel: [
          { id: 'reboot', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '3m' },
          { id: 'dns', action: 'rollout', workload: 'coredns', duration: '40s' },
        ],
      },
    ],
  });
  const [apart] = counterfactuals.filter(({ change }) => change === 'run dns before the parallel steps');
  assert.ok(apart?.helps);
  assert.is(apart?.remains['dns-resolution'], undefined);
});

test('DNS is scaled up before its only Ready pod is drained', () => {
  const dns = {
    provider: 'coredns',
    pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node, ready: index > 0 })),
  };
  const steps = [{ id: 'drain', action: 'drain', node: 'worker-2', flags: { ignoreDaemonsets: true } }];
  const [more] = simulateSmall({ spec: { dns }, steps }).counterfactuals.filter(({ change }) =>
    change.startsWith('scale coredns to 3 before drain'),
  );
  assert.ok(more?.helps);
  assert.is(more?.remains['dns-resolution'], undefined);
});

long(test)('DNS keeps two pods instead of scaling to one or none', () => {
  const dns = { provider: 'coredns', pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node })) };
  const scale = (replicas: number) => ({ id: `to-${replicas}`, action: 'scale', workload: 'coredns', replicas });
  const drain = { id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } };
  for (const [replicas, steps] of [
    [0, [scale(0), { id: 'work', action: 'wait', duration: '5m' }, scale(2)]],
    [1, [scale(1), drain]],
  ] as const) {
    const [keep] = simulateSmall({ spec: { dns }, steps }).counterfactuals.filter(({ change }) => change.startsWith('keep two DNS pods'));
    assert.is(keep?.change, `keep two DNS pods in to-${replicas}`);
    assert.ok(keep?.helps);
  }
});

test('a node with a DNS pod is drained first', () => {
  const dns = { provider: 'coredns', pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node })) };
  const reboot = (node: string) => ({ id: `reboot-${node}`, action: 'reboot', node, mode: 'graceful', duration: '3m' });
  const { counterfactuals } = simulateSmall({ spec: { dns }, steps: [reboot('worker-1'), reboot('worker-3')] });
  const [drain] = counterfactuals.filter(({ change }) => change.startsWith('drain the nodes'));
  assert.ok(drain?.helps);
  assert.is(drain.change, 'drain the nodes before reboot-worker-1');
  assert.is(drain.remains['dns-resolution'], undefined);
});

test('enough masters for a quorum are moved off a machine that stops', () => {
  const spec = { etcd: { topology: 'stacked', rejoin: '0s' } };
  const moved = (nodes: readonly string[]) =>
    simulateSmall({
      spec,
      steps: [
        { id: 'host', action: 'shutdown', nodes, mode: 'graceful' },
        { action: 'start', nodes },
      ],
    }).counterfactuals.flatMap(({ change, helps }) => (helps && change.startsWith('move ') ? [change] : []));
  assert.equal(moved(['cp-1', 'cp-2', 'worker-1']), ['move cp-2 to another machine, and drain the others, before host']);
  assert.equal(moved(['cp-1', 'worker-1']), []);
});

test('proposes draining the undrained nodes among those that stop together', () => {
  const dns = { provider: 'coredns', pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node })) };
  const stop = { id: 'host', action: 'reboot', nodes: ['worker-1', 'worker-3'], mode: 'graceful', duration: '3m' };
  const helps = (...drained: readonly string[]) =>
    simulateSmall({
      spec: { dns },
      steps: [{ action: 'drain', nodes: drained, flags: { ignoreDaemonsets: true } }, stop],
    }).counterfactuals.some(({ change }) => change === 'drain the nodes before host');
  assert.equal([helps('worker-3'), helps('worker-1', 'worker-3')], [true, false]);
});

long(test)('steps inserted around a parallel branch go before or after the whole group', () => {
  const dns = { provider: 'coredns', pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node })) };
  const reboot = (node: string) => ({ id: `reboot-${node}`, action: 'reboot', node, mode: 'abrupt', duration: '3m' });
  const { counterfactuals } = simulateSmall({
    version: 'v1.18.6',
    balancer: { serviceDownAction: 'none' },
    spec: { dns },
    steps: [
      { id: 'both', parallel: [reboot('cp-1'), reboot('worker-5')] },
      { id: 'move', action: 'rollout', workload: 'coredns' },
    ],
  });
  const [restart] = counterfactuals.filter(({ change }) => change.startsWith('restart kube-proxy'));
  assert.is(restart?.change, 'restart kube-proxy on every node after reboot-cp-1');
  assert.is(restart?.adds, 60_000);
});

long(test)('a rolling restart replaces the deletion of all pods', () => {
  const dns = { provider: 'coredns', pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node })) };
  const rolled = (spec: Record<string, unknown>, pods: unknown) =>
    simulateSmall({ spec, steps: [{ id: 'kill', action: 'delete', pods }] }).counterfactuals.filter(({ change }) =>
      change.startsWith('use kubectl rollout'),
    );
  for (const [spec, pods] of [
    [{ dns }, 'coredns'],
    [{ dns }, ['dns-0', 'dns-1']],
    [{ workloads: [web()], services: [WEB_SERVICE] }, 'web'],
  ] as const) {
    const [roll] = rolled(spec, pods);
    assert.is(roll?.change, 'use kubectl rollout restart instead of kill to replace one pod at a time');
    assert.ok(roll?.helps);
    assert.equal(roll?.remains, {});
  }
  assert.equal(rolled({ dns }, 'dns-0'), []);
});

test('draining node by node leaves capacity that draining all nodes first does not', () => {
  const nodes = { nodes: ['worker-1', 'worker-2', 'worker-3'], batch: 1 };
  const steps = [
    { id: 'empty', action: 'drain', ...nodes, flags: { ignoreDaemonsets: true }, duration: '1m' },
    { id: 'boot', action: 'reboot', ...nodes, mode: 'graceful', duration: '4m', gate: 'node-ready' },
  ];
  const { impacts, counterfactuals } = simulateSmall({
    workers: [{ name: 'worker', count: 3 }],
    spec: { workloads: [web({ budget: { minAvailable: 1 } })] },
    steps,
  });
  assert.ok(impacts.some(({ kind, to }) => (kind === 'drain-blocked' || kind === 'pods-pending') && to === null));
  const [made] = counterfactuals.filter(({ change }) => change === 'run empty and boot node by node, and wait for each node to recover');
  assert.ok(made?.helps);
  assert.ok(made!.removes.some((index) => impacts[index]!.to === null));
});

test('a graceful stop is proposed only for API servers that the operator can stop', () => {
  const proposed = (more: Record<string, unknown>, step: Record<string, unknown> = {}) =>
    simulateSmall({
      version: 'v1.18.6',
      balancer: { serviceDownAction: 'none', hosts: ['lb-1'] },
      spec: more,
      steps: [{ id: 'reboot', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '3m', ...step }],
    }).counterfactuals.flatMap(({ change }) => (change.startsWith('stop kube-apiserver') ? [change] : []));
  assert.equal(proposed({}), ['stop kube-apiserver gracefully before reboot']);
  assert.is(proposed({ controlPlane: { installer: 'k3s' } }).length, 1);
  assert.equal(proposed({ controlPlane: { installer: 'talos' } }), [], 'Talos has no shell');
  assert.equal(proposed({}, { node: 'lb-1' }), [], 'the balancer has none');
});

test('a load balancer is failed over before its process restarts on the active instance', () => {
  const proposed = (hosts: readonly string[], step: Record<string, unknown> = { node: 'lb-1' }) =>
    simulateSmall({
      balancer: { vendor: 'haproxy', hosts, addressStays: true, serviceDownAction: undefined, monitor: 'none', tcp: undefined },
      steps: [{ id: 'certificate', action: 'restart', component: 'haproxy', duration: '2m', ...step }],
    }).counterfactuals.filter(({ change }) => change.startsWith('fail over to the other machine'));
  const [made] = proposed(['lb-1', 'lb-2']);
  assert.is(made?.change, 'fail over to the other machine of api before certificate');
  assert.ok(made?.helps);
  assert.equal([proposed(['lb-1']), proposed(['lb-1', 'lb-2'], {})], [[], []], 'there is no other one');
});

test('the active load balancer instance is failed over before its reboot', () => {
  const { counterfactuals } = simulateSmall({
    balancer: { hosts: ['lb-1', 'lb-2'] },
    steps: ['lb-1', 'lb-2'].map((node) => ({ id: node, action: 'reboot', node, mode: 'abrupt', duration: '3m' })),
  });
  const [made] = counterfactuals.filter(({ change }) => change.startsWith('fail over'));
  assert.is(made?.change, 'fail over to the other machine of api before lb-1 and lb-2');
  assert.ok(made?.helps);
  assert.is(made?.remains['api-unavailable'], undefined);
  assert.not.ok(
    counterfactuals.some(({ change }) => change.startsWith('delete the member')),
    'no member stops',
  );
});

test('proposes a wait after a failover, so that pods move only once no node has stale rules', () => {
  const dns = { provider: 'coredns', pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node })) };
  const { counterfactuals } = simulateSmall({
    version: 'v1.18.6',
    balancer: { hosts: ['lb-1', 'lb-2'] },
    spec: { dns },
    steps: [
      { id: 'over', action: 'failover', duration: '1s' },
      { id: 'move', action: 'rollout', workload: 'coredns', duration: '10s' },
    ],
  });
  const [wait] = counterfactuals.filter(({ change }) => change === 'wait 1m after over');
  assert.ok(wait?.helps, counterfactuals.map(({ change }) => change).join('; '));
  assert.is(wait.remains['dns-resolution'], undefined);
});

const shutDown = (more: Record<string, unknown> = {}) =>
  simulateSmall({
    spec: { workloads: [web()] },
    steps: [{ id: 'firmware', action: 'reboot', node: 'worker-1', mode: 'graceful', duration: '20m', ...more }],
  });

test('evictions from a node that stays down are avoided by a drain or a longer toleration', () => {
  const timeline = shutDown();
  const evicted = timeline.impacts.findIndex(({ kind }) => kind === 'pod-eviction');
  assert.ok(evicted >= 0);
  const [drain] = timeline.counterfactuals.filter(({ change }) => change === 'drain the nodes before firmware');
  assert.ok(drain?.helps);
  assert.equal([drain?.kind, drain?.removes.includes(evicted)], ['step', true]);
  const [longer] = timeline.counterfactuals.filter(({ change }) => change.startsWith('set tolerationSeconds 1200 '));
  assert.ok(longer?.helps);
  assert.equal([longer?.who, longer?.removes.includes(evicted)], ['the owner of web', true]);
});

test('proposes no second drain if the plan already drains, and drains batches one by one', () => {
  const drain = { id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } };
  const reboot = { id: 'reboot', action: 'reboot', mode: 'abrupt', duration: '20m' };
  const before = (steps: readonly Record<string, unknown>[]) =>
    simulateSmall({ spec: { workloads: [web()] }, steps }).counterfactuals.filter(({ change }) =>
      change.startsWith('drain the nodes before'),
    );
  const all = { nodes: ['worker'] };
  assert.is(before([{ ...reboot, ...all }]).length, 1);
  assert.equal(
    before([
      { ...drain, node: undefined, ...all },
      { ...reboot, ...all },
    ]),
    [],
  );
  const [batches] = before([{ ...reboot, nodes: ['worker-1', 'worker-2'], batch: 1 }]);
  assert.ok(batches?.helps);
  assert.ok(batches!.adds >= 0 && batches!.adds < 20 * 60_000, 'reboots stay one after the other');
});

test('nodes that stop together are tried one at a time, and the extra time is counted', () => {
  const { impacts, counterfactuals } = simulateSmall({
    spec: { workloads: [web()], services: [{ name: 'web', namespace: 'shop', protocol: 'TCP', selector: { app: 'web' } }] },
    steps: [{ id: 'both', action: 'reboot', nodes: ['worker-1', 'worker-2'], mode: 'abrupt', duration: '3m' }],
  });
  const [one] = counterfactuals.filter(({ change }) => change.startsWith('process one node at a time in both'));
  assert.ok(one?.helps);
  const whole = impacts.findIndex(({ kind, fraction }) => kind === 'service-unreachable' && fraction === 1);
  assert.ok([...one!.removes, ...one!.shortens].includes(whole));
  assert.ok(one!.adds >= 180_000);
});

long(test)('if all pods are lost at once, proposes serializing, a budget, a second replica, or starting a host first', () => {
  const helps = (spec: Record<string, unknown>, steps: readonly Record<string, unknown>[]) =>
    simulateSmall({ spec, steps, workers: [{ name: 'worker', count: 6, labels: { pool: 'w' } }] })
      .counterfactuals.filter((change) => change.helps && change.removes.length > 0)
      .map(({ change }) => change.replace(/, each when .*/, ''));
  const served = (nodes?: readonly string[]) => ({ workloads: [web({ scalable: true }, nodes)], services: [WEB_SERVICE] });
  const reboot = (node: string) => ({ id: `reboot-${node}`, action: 'reboot', node, mode: 'graceful', duration: '3m' });
  const drain = { id: 'drain', action: 'drain', nodes: ['worker-1', 'worker-2'], flags: { ignoreDaemonsets: true } };
  const etcd = { topology: 'stacked', rejoin: '0s' };
  assert.ok(
    helps({ etcd }, [{ parallel: [reboot('cp-1'), reboot('cp-2')] }]).includes(
      'process one node at a time in reboot-cp-1 and reboot-cp-2, and wait until it is Ready',
    ),
  );
  const budget = 'add a PodDisruptionBudget for shop/web (maxUnavailable 1)';
  assert.equal(helps(served(), [drain]).slice(0, 2), [
    budget,
    'process one node at a time in drain, and wait until it and its pods are Ready',
  ]);
  const roll = { id: 'roll', each: { labels: { pool: 'w' }, batch: 3 } };
  const steps = [{ ...drain, nodes: undefined }, { action: 'reboot', mode: 'graceful', duration: '3m' }, { action: 'uncordon' }];
  assert.equal(helps(served(), [{ ...roll, steps }]).slice(0, 2), [
    budget,
    'process one node at a time in roll, and wait until it and its pods are Ready',
  ]);
  assert.ok(helps(served(['worker-1']), [drain]).includes('scale shop/web to 2 before drain'));
  // After an abrupt stop, a single pod is down for minutes, and one of two until its node is marked NotReady.
  const names = { dns: { provider: 'coredns', pods: [{ name: 'coredns-1', node: 'worker-1', ip: '10.0.0.1' }] } };
  const stop = { id: 'stop', action: 'reboot', node: 'worker-1', mode: 'abrupt', duration: '12m' };
  const second = simulateSmall({ spec: names, steps: [stop] }).counterfactuals.find(
    ({ change }) => change === 'scale DNS to 2 before stop',
  );
  assert.ok(second?.helps && second.remains['dns-resolution']! < 60_000);
  const off = { id: 'off', action: 'shutdown', node: 'cp-1', mode: 'graceful', duration: '1m' };
  assert.ok(helps({ etcd }, [off, reboot('cp-2')]).includes('start the hosts that off powers off before reboot-cp-2'));
});

test('proposes scaling up DNS if it is overloaded with one pod down', () => {
  const dns = (each: number) =>
    simulateSmall({
      spec: {
        dns: {
          provider: 'coredns',
          workload: 'kube-system/Deployment/coredns',
          pods: [1, 2, 3].map((n) => ({ name: `coredns-${n}`, node: `worker-${n}`, ip: `10.0.0.${n}` })),
          peakQueriesPerSecond: 3000,
          queriesPerSecondPerReplica: each,
        },
      },
      steps: [
        { id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } },
        { id: 'off', action: 'shutdown', node: 'worker-1', mode: 'graceful', duration: '1m' },
      ],
    });
  const timeline = dns(1000);
  const scaled = timeline.counterfactuals.filter(({ change }) => change === 'scale kube-system/Deployment/coredns to 4 before drain');
  assert.ok(scaled[0]?.helps);
  assert.ok(timeline.impacts.some(({ kind, covered }) => kind === 'dns-resolution' && !covered));
  assert.ok(
    dns(1500).counterfactuals.every(({ change }) => !change.startsWith('scale ')),
    'two carry it',
  );
});

test('a mitigation fits the window if its longest run does', () => {
  const fits = (window: string) => {
    const { inventory, plan } = pairOf({
      version: 'v1.18.6',
      balancer: { serviceDownAction: 'none' },
      steps: [
        {
          id: 'reboot',
          action: 'reboot',
          node: 'cp-1',
          mode: 'abrupt',
          duration: { least: '2m', likely: '3m', most: '8m' },
          downtime: '1m',
        },
      ],
    });
    const { counterfactuals } = simulate(inventory, { ...plan, window: { at: plan.at, duration: milliseconds(window)! } });
    return counterfactuals
      .filter(({ change }) => change.startsWith('restart kube-proxy'))
      .map((change) => [change.fits, change.likelyFits]);
  };
  assert.equal(fits('3m'), [[false, undefined]]);
  assert.equal(fits('5m'), [[false, true]], 'likely 4 minutes, 9 at the most');
  assert.equal(fits('10m'), [[true, undefined]]);
});

long(test)('a mitigation that blocks the plan does not count as helping', () => {
  const dns = ['cp-1', 'cp-2'].map((node, n) => ({ name: `coredns-${n}`, node, ip: `10.244.0.${n + 2}` }));
  // The pod fits only the drained node, so a gate on all endpoints waits for the later uncordon.
  const pinned = { ...web({ nodeSelector: { disk: 'ssd' } }, ['cp-1']), replicas: 1 };
  const { inventory, plan } = pairOf({
    version: 'v1.18.6',
    balancer: { serviceDownAction: 'none' },
    spec: { dns: { provider: 'coredns', pods: dns }, workloads: [pinned] },
    steps: [
      { id: 'out', action: 'drain', node: 'cp-1', flags: { ignoreDaemonsets: true } },
      { id: 'down', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '5m' },
      { id: 'back', action: 'uncordon', node: 'cp-1' },
      { id: 'next', action: 'reboot', node: 'cp-2', mode: 'abrupt', duration: '5m' },
    ],
  });
  const nodes = inventory.nodes.map((node) => ({ ...node, labels: { disk: node.name === 'cp-1' ? 'ssd' : 'none' } }));
  const { counterfactuals, stuck } = simulate({ ...inventory, nodes }, plan);
  assert.is(stuck, undefined);
  const [gate] = counterfactuals.filter(
    ({ change }) => change === 'waiting after every step until the Endpoints in the API are up to date',
  );
  assert.ok(gate?.stalls);
  assert.not.ok(gate?.helps);
});

test('more DNS pods on the control plane help if one of its nodes stops; a DaemonSet is neither moved nor scaled', () => {
  const pods = ['a', 'b'].map((name, n) => ({ name: `coredns-${name}`, node: 'cp-1', ip: `10.244.0.${n + 2}` }));
  const down = { id: 'down', action: 'reboot', node: 'cp-1', mode: 'graceful', duration: '5m' };
  const changes = (dns: Record<string, unknown>) => simulateSmall({ spec: { dns: { provider: 'coredns', pods, ...dns } }, steps: [down] });
  const dnsChanges = ({ counterfactuals }: ReturnType<typeof simulateSmall>) =>
    counterfactuals.filter(({ change }) => change.includes('CoreDNS')).map(({ change, helps }) => [change, helps]);
  assert.equal(dnsChanges(changes({})), [
    ['move CoreDNS to workers before down, one pod at a time', true],
    ['more CoreDNS replicas on the control plane', true],
  ]);
  const everywhere = changes({ workload: 'openshift-dns/DaemonSet/dns-default' });
  assert.equal(dnsChanges(everywhere), []);
  assert.not.ok(everywhere.impacts.some(({ cause }) => cause.some(({ hazard }) => hazard === 'dns/replicas-on-control-plane')));
});

test('a gate for etcd is proposed for the steps that stop its members, not for the workers', () => {
  const reboot = (id: string, nodes: string[]) => ({ id, action: 'reboot', nodes, batch: 1, mode: 'graceful', duration: '3m' });
  const { counterfactuals } = simulateSmall({
    spec: { etcd: { topology: 'stacked' } },
    steps: [reboot('masters', ['cp-1', 'cp-2', 'cp-3']), reboot('workers', ['worker-1', 'worker-2'])],
  });
  const gates = counterfactuals.filter(({ change }) => change.startsWith('add gate: etcd-healthy'));
  assert.equal(
    gates.map(({ change, helps }) => [change, helps]),
    [['add gate: etcd-healthy after masters', true]],
  );
});

test('missing drain flags are added to all drains in one mitigation', () => {
  const agent = { name: 'agent', namespace: 'ops', kind: 'DaemonSet' };
  const drain = (id: string, node: string) => ({ id, action: 'drain', node, flags: { timeout: '5m' }, duration: '1m' });
  const { counterfactuals } = simulateSmall({
    spec: { workloads: [web(), agent] },
    steps: [drain('first', 'worker-1'), drain('second', 'worker-2')],
  });
  const flags = counterfactuals.filter(({ change }) => change.startsWith('use --'));
  assert.equal(
    flags.map(({ change, helps }) => [change, helps]),
    [['use --ignore-daemonsets for first and second', true]],
  );
});

/** Single-replica workloads with a Service each, and DNS, on a node that is drained. */
const teams = (count: number) => {
  const numbers = Array.from({ length: count }, (_, n) => n + 1);
  const named = (n: number) => ({ name: `app-${n}`, labels: { app: `app-${n}` }, scalable: true });
  return {
    dns: {
      provider: 'coredns',
      workload: 'kube-system/Deployment/coredns',
      pods: [1, 2].map((n) => ({ name: `coredns-${n}`, node: `worker-${n}`, ip: `10.0.0.${n}` })),
    },
    workloads: numbers.map((n) => ({
      ...web(named(n), ['worker-1']),
      pods: [{ name: `app-${n}-1`, node: 'worker-1', ip: `10.244.9.${n}` }],
    })),
    services: numbers.map((n) => ({ ...WEB_SERVICE, name: `app-${n}`, selector: { app: `app-${n}` } })),
  };
};
const DRAIN = { id: 'drain', action: 'drain', nodes: ['worker-1', 'worker-2'], flags: { ignoreDaemonsets: true } };

test('a mitigation for several workloads is retried without the one that blocks the plan, and names it', () => {
  const own = (name: string, pods: number, more = {}) => ({
    ...web({ name, labels: { app: name }, ...more }),
    pods: [1, 2].map((n) => ({ name: `${name}-${n}`, node: `worker-${n}`, ip: `10.244.${pods}.${n}` })),
  });
  const { counterfactuals } = simulateSmall({
    spec: {
      workloads: [own('cart', 3), own('shop', 4), own('db', 5, { kind: 'StatefulSet', volumes: [{ type: 'local' }] })],
      services: ['cart', 'shop', 'db'].map((name) => ({ ...WEB_SERVICE, name, selector: { app: name } })),
    },
    steps: [
      DRAIN,
      { id: 'boot', action: 'reboot', nodes: ['worker-1', 'worker-2'], mode: 'graceful', duration: '20m' },
      { id: 'open', action: 'uncordon', nodes: ['worker-1', 'worker-2'] },
    ],
  });
  const [budget] = counterfactuals.filter(({ change }) => change.startsWith('add a PodDisruptionBudget'));
  assert.is(budget?.change, 'add a PodDisruptionBudget for each of shop/cart and shop/shop (maxUnavailable 1)');
  assert.ok(budget?.helps);
  assert.match(budget?.cost ?? '', /not for shop\/db: the plan would be blocked indefinitely/);
});

long(test)(
  'in a long plan, mitigations are still tested in the worst scenario: scaling an application does not shorten a DNS outage',
  () => {
    const notes = Array.from({ length: 700 }, (_, n) => ({ id: `note-${n}`, action: 'cordon', node: 'worker-1', duration: '1s' }));
    const { impacts, counterfactuals } = simulateSmall({ spec: teams(1), steps: [DRAIN, ...notes] });
    const names = longestOutage(impacts.filter(({ kind }) => kind === 'dns-resolution'))!;
    const likely = impacts.flatMap(({ kind, from, to }) => (kind === 'dns-resolution' ? [to! - from] : []));
    assert.ok(names > Math.max(...likely), 'the worst is worse than what is likely');
    const [second] = counterfactuals.filter(({ change }) => change === 'scale shop/app-1 to 2 before drain');
    assert.is(second?.remains['dns-resolution'], names);
  },
);

long(test)('workloads with the same fix share one mitigation, and DNS gets its own', () => {
  const { impacts, counterfactuals } = simulateSmall({ spec: teams(5), steps: [DRAIN] });
  const proposed = counterfactuals.filter(({ kind, who }) => kind === 'step' || who === 'you').map(({ change, who }) => [change, who]);
  assert.equal(proposed, [
    ['add a second replica to shop/app-1 and 4 more workloads before drain', 'the owners of 5 workloads'],
    [
      'configure at least two replicas and a PodDisruptionBudget (maxUnavailable 1) for shop/app-1 and 4 more workloads before drain',
      'the owners of 5 workloads',
    ],
    ['add a PodDisruptionBudget for kube-system/Deployment/coredns (maxUnavailable 1)', 'you'],
    ['process one node at a time in drain, and wait until it and its pods are Ready', 'you'],
    ['process one node at a time in drain, and wait until it is Ready', 'you'],
  ]);
  const both = counterfactuals.find(({ change }) => change.startsWith('configure at least two replicas'))!;
  const lost = impacts.flatMap(({ kind }, index) => (kind === 'service-unreachable' ? [index] : []));
  assert.ok(lost.length >= 5 && lost.every((index) => both.removes.includes(index)));
  assert.is(both.adds, 60_000, 'they are scaled at the same time');
});

test('blocking budgets are relaxed together, and their workloads scaled together', () => {
  const workloads = [1, 2, 3, 4].map((n) => web({ name: `app-${n}`, labels: { app: `app-${n}` }, budget: { minAvailable: 2 } }));
  const single = web({ kind: 'StatefulSet', budget: { minAvailable: 1 } }, ['worker-1']);
  const { counterfactuals } = simulateSmall({
    spec: { workloads: [...workloads, single], services: [WEB_SERVICE] },
    steps: [{ ...DRAIN, nodes: ['worker-1'] }],
  });
  assert.equal(
    counterfactuals.filter(({ change, helps }) => helps && !change.startsWith('set --timeout')).map(({ change }) => change),
    [
      'add one replica to shop/app-1 and 3 more workloads before drain',
      'relax the disruption budgets of shop/app-1 and 3 more workloads to allow one eviction each during the change (maxUnavailable 1)',
    ],
  );
  const alone = counterfactuals.find(({ change }) => change.startsWith('relax the disruption budget of shop/web'))!;
  assert.equal([alone.removes, alone.worsens], [[], ['service-unreachable']], 'the other budgets still block the drain');
});

test('if /readyz of the new release panics, checking /livez ends the outage', () => {
  const upgraded = (path: string) =>
    simulateSmall({
      version: 'v1.18.5',
      balancer: { monitor: { type: 'https', path, interval: '5s', timeout: '16s' } },
      steps: [{ id: 'up', each: { role: 'control-plane' }, steps: [{ action: 'upgrade', to: 'v1.18.6', duration: '5m' }] }],
    });
  const { counterfactuals } = upgraded('/readyz');
  const [livez] = counterfactuals.filter(({ change }) => change === "change api's health check from /readyz to /livez");
  assert.ok(livez?.helps);
  assert.not.ok(upgraded('/livez').counterfactuals.some(({ change }) => change.includes('/livez')));
});

long(test)('no wait is proposed after the last step, and a single node is not serialized', () => {
  const reboot = (id: string, more: Record<string, unknown>) => ({ id, action: 'reboot', mode: 'abrupt', duration: '3m', ...more });
  const changes = (steps: readonly Record<string, unknown>[], only = false) =>
    simulateSmall({
      version: 'v1.18.6',
      balancer: { serviceDownAction: 'none' },
      spec: {
        dns: { provider: 'coredns', pods: [{ name: 'dns-1', node: 'cp-1', ip: '10.244.0.2' }] },
        ...(only && {
          nodes: [{ name: 'cp-1', roles: ['control-plane'] }, { name: 'worker' }],
          loadBalancers: [],
          etcd: { topology: 'stacked' },
        }),
      },
      steps,
    }).counterfactuals.map(({ change }) => change);
  const two = changes([reboot('one', { node: 'cp-1' }), reboot('two', { node: 'cp-2' })]);
  assert.ok(two.includes('waiting five more minutes after one'), two.join('\n'));
  assert.ok(
    two.some((change) => /^wait \d+m after one$/.test(change)),
    two.join('\n'),
  );
  const one = changes([reboot('all', { nodes: { role: 'control-plane' } })], true);
  assert.ok(one.length > 0);
  assert.not.ok(
    one.some((change) => /^(wait|add gate: etcd-healthy|process one node at a time)/.test(change)),
    one.join('\n'),
  );
});

test('stale UDP flows after an unblocked drain do not count against the mitigation that unblocks it', () => {
  const pods = ['worker-1', 'worker-2'].map((node, index) => ({ name: `dns-${index}`, node, ip: `10.244.${index}.10` }));
  const { counterfactuals } = simulateSmall({
    spec: { dns: { provider: 'coredns', workload: 'kube-system/Deployment/coredns', budget: { minAvailable: 2 }, pods } },
    steps: [{ id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } }],
  });
  assert.ok(counterfactuals.find(({ change }) => /^relax the disruption budget of .*coredns to allow one eviction/.test(change))!.helps);
});

for (const serviceDownAction of ['none', 'drop', undefined])
  test(`F5 causes and fixes use the names in its user interface (serviceDownAction: ${serviceDownAction})`, () => {
    const { impacts, counterfactuals } = simulateSmall({
      version: 'v1.18.6',
      balancer: { serviceDownAction },
      steps: [{ id: 'reboot', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '3m' }],
    });
    const events = impacts.flatMap(({ cause }) => cause.map(({ event }) => event)).join('\n');
    assert.is(/Action On Service Down is None$/m.test(events), serviceDownAction === 'none');
    assert.is(events.includes('is None by default'), serviceDownAction === undefined);
    assert.ok(counterfactuals.some(({ change, helps }) => helps && change === 'set Action On Service Down to Reject on api'));
  });

test.run();
