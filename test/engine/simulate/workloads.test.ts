import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { LIKELY_SCENARIO } from '../../../src/engine/simulate/engine/choices.js';
import { buildPopulation } from '../../../src/engine/simulate/nodes/build-population.js';
import { simulateRun } from '../../../src/engine/simulate/engine/run.js';
import { ENDPOINTS_LAG } from '../../../src/engine/simulate/engine/timing.js';
import type { Timeline } from '../../../src/model/timeline.js';
import type { ImpactKind } from '../../../src/model/impacts/kinds.js';
import { impactsOfKind, pairOf, simulateSmall, web, WEB_SERVICE } from './small.js';
import { long } from '../../long.js';

const test = suite('workloads and their pods');

test('rebooting both replicas in one batch causes an outage and violates the budget', () => {
  const timeline = simulateSmall({
    spec: { workloads: [web({ budget: { minAvailable: 1 } })], services: [WEB_SERVICE] },
    steps: [{ id: 'both', action: 'reboot', nodes: ['worker-1', 'worker-2'], mode: 'abrupt', duration: '3m' }],
  });
  const outage = impactsOfKind(timeline, 'service-unreachable')[0]!;
  assert.is(outage.target, 'shop/web');
  assert.is(outage.fraction, 1);
  assert.is(outage.certainty, 'certain');
  assert.is(outage.from, 0);
  assert.ok(outage.to! >= 180_000);
  assert.match(outage.cause.map(({ event }) => event).join('; '), /web-1 goes down with worker-1.*web-2 goes down with worker-2/);
  assert.ok(outage.cause.every(({ place }) => place.file === 'plan.json' && place.pointer.startsWith('/0/spec/steps/0')));
  assert.is(impactsOfKind(timeline, 'workload-below-budget')[0]?.target, 'shop/web');
});

test('rebooting replicas in turn fails half of the connections until the node is NotReady', () => {
  const timeline = simulateSmall({
    spec: { workloads: [web({ budget: { minAvailable: 1 } })], services: [WEB_SERVICE] },
    steps: [
      { id: 'roll', action: 'reboot', nodes: ['worker-1', 'worker-2'], batch: 1, mode: 'abrupt', duration: '3m', gate: 'pods-ready' },
    ],
  });
  const outages = impactsOfKind(timeline, 'service-unreachable');
  assert.equal([...new Set(outages.map(({ fraction }) => fraction))], [0.5]);
  // 40 s of grace, and up to 5 s until the next check of the node monitor.
  assert.ok(outages.every(({ from, to }) => to! - from === 45_000));
  assert.is(impactsOfKind(timeline, 'workload-below-budget').length, 0);
});

test('a graceful stop reports pods as terminated only with graceful node shutdown', () => {
  const outage = (worker: Record<string, unknown>) =>
    impactsOfKind(
      simulateSmall({
        workers: [{ name: 'worker', count: 6, ...worker }],
        spec: { workloads: [web()], services: [WEB_SERVICE] },
        steps: [{ action: 'reboot', node: 'worker-1', mode: 'graceful', duration: '3m' }],
      }),
      'service-unreachable',
    );
  assert.is(outage({})[0]!.to! - outage({})[0]!.from, 45_000);
  assert.ok(outage({ kubelet: { shutdownGracePeriod: '60s' } }).every(({ covered }) => covered));
});

test('a pod with a local volume waits for its node, and a nodeSelector restricts replacements', () => {
  const drain = { id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } };
  const uncordon = { id: 'uncordon', action: 'uncordon', node: 'worker-1', duration: '1s' };
  const outage = (pods: Record<string, unknown>, ...steps: Record<string, unknown>[]) =>
    impactsOfKind(
      simulateSmall({
        workers: [
          { name: 'worker', count: 6, labels: { disk: 'ssd' } },
          { name: 'other', count: 9, labels: {} },
        ],
        spec: { workloads: [web(pods, ['worker-1'])], services: [WEB_SERVICE] },
        steps: [drain, ...steps],
      }),
      'service-unreachable',
    ).at(-1)?.to;
  const local = { kind: 'StatefulSet', volumes: [{ type: 'local' }] };
  assert.is(outage(local), null);
  assert.ok(outage(local, { action: 'wait', duration: '10m' }, uncordon)! > 600_000);
  assert.ok(outage({ ...local, volumes: [{ type: 'persistentVolumeClaim' }] })! < 60_000);
  assert.ok(outage({ requiredLabels: ['disk'] })! < 60_000);
  assert.is(outage({ requiredLabels: ['disk'] }, { ...drain, id: 'others', nodes: ['worker'], node: undefined }), null);
});

test('a pod with a zonal volume needs a node in that zone', () => {
  const outage = (zones: readonly string[], type = 'zonal') =>
    impactsOfKind(
      simulateSmall({
        workers: zones.map((zone, index) => ({ name: `worker-${index + 1}`, zone })),
        masters: { zone: 'a' },
        spec: { workloads: [web({ kind: 'StatefulSet', volumes: [{ type }] }, ['worker-1'])], services: [WEB_SERVICE] },
        steps: [
          { id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true } },
          { id: 'boot', action: 'reboot', node: 'worker-1', duration: '10m' },
          { id: 'back', action: 'uncordon', node: 'worker-1', duration: '1s' },
        ],
      }),
      'service-unreachable',
    ).at(-1)!.to!;
  assert.ok(outage(['a', 'b', 'c']) > 600_000);
  assert.ok(outage(['a', 'b', 'c'], 'persistentVolumeClaim') < 60_000);
  assert.ok(outage(['a', 'a', 'c']) < 60_000);
});

test('steps that remove a node or name a replacement node affect the pods on it', () => {
  const timeline = (...steps: Record<string, unknown>[]) =>
    simulateSmall({ version: 'v1.30.9', spec: { dns: DNS, workloads: [web({}, ['worker-1'])], services: [WEB_SERVICE] }, steps });
  const removed = impactsOfKind(
    timeline({ id: 'gone', action: 'remove', node: 'worker-1', mode: 'graceful', duration: '30s' }),
    'service-unreachable',
  );
  // NotReady after 45 s, and Ready again within a minute.
  assert.ok(removed.at(-1)!.worst.to! <= 105_000, `${removed.at(-1)!.worst.to}`);
  const move = { id: 'move', action: 'evict', pods: 'coredns-1', replacement: { node: 'worker-5' }, duration: '20s' };
  const cut = { id: 'cut', action: 'reboot', node: 'worker-5', mode: 'abrupt', duration: '3m' };
  const names = impactsOfKind(timeline(move, { action: 'wait', duration: '2m' }, cut), 'dns-resolution').filter(({ covered }) => !covered);
  assert.equal(
    names.map(({ from, to, fraction }) => [from, to, fraction]),
    [[140_000, 185_000, 0.5]],
  );
});

test('zone spreading leaves pods Pending only if their whole zone is drained', () => {
  const zones = (how?: string, nodes: readonly string[] = ['a-1', 'a-2']) =>
    simulateSmall({
      workers: ['a', 'b', 'c'].map((zone) => ({ name: zone, count: 2, zone })),
      spec: { workloads: [web(how === undefined ? {} : { zoneSpreading: how }, ['a-1', 'b-1', 'c-1'])], services: [WEB_SERVICE] },
      steps: [{ id: 'zone', action: 'drain', nodes, flags: { ignoreDaemonsets: true }, gate: 'pods-ready' }],
      masters: { zone: 'a' },
    }).stuck?.gate;
  assert.equal([zones(), zones('even'), zones('apart')], [undefined, 'pods-ready', 'pods-ready']);
  assert.equal([zones('even', ['a-1']), zones('apart', ['a-1'])], [undefined, undefined]);
});

test('a replica without a feasible node stays Pending and blocks a gate', () => {
  const held = (replicas: number) =>
    simulateSmall({
      workers: [{ name: 'worker', count: 2 }],
      spec: { workloads: [web({ spreading: 'required' })] },
      steps: [{ id: 'more', action: 'scale', workload: 'shop/Deployment/web', replicas, gate: 'pods-ready' }],
    }).stuck?.gate;
  assert.equal([held(2), held(3)], [undefined, 'pods-ready']);
});

test('if there are too many hosts to simulate individually, those of small workloads take priority', () => {
  const many = Array.from({ length: 10_020 }, (_, index) => `worker-${index + 1}`);
  const { inventory, plan } = pairOf({
    workers: [{ name: 'worker', count: 10_400 }],
    spec: { workloads: [web({ name: 'agents' }, many), web({}, ['worker-10391', 'worker-10392'])] },
    steps: [{ action: 'reboot', nodes: ['worker'], batch: 10, mode: 'graceful', duration: '5m' }],
  });
  const { hosts, overflowHosts } = buildPopulation(inventory, plan);
  assert.ok(hosts.has('worker-10391') && hosts.has('worker-10392'));
  assert.is(overflowHosts, 22);
});

test('pods on group nodes of different batches are not disrupted together', () => {
  const nodes = ['worker-3', 'worker-17', 'worker-45'];
  const roll = (count: number, batch: number) =>
    simulateSmall({
      workers: [{ name: 'worker', count }],
      spec: { workloads: [web({ budget: { minAvailable: 2 } }, nodes)] },
      steps: [{ id: 'roll', action: 'reboot', nodes: { role: 'worker' }, batch, mode: 'abrupt', duration: '3m', gate: 'pods-ready' }],
    });
  assert.is(impactsOfKind(roll(60, 10), 'workload-below-budget').length, 0);
  assert.ok(impactsOfKind(roll(60, 20), 'workload-below-budget').length > 0);
  // Rounds without relevant pods are one step execution.
  assert.is(roll(60, 10).steps.length, roll(100_000, 10).steps.length);
  assert.is(
    roll(100_000, 10).steps.reduce((sum, { nodeCount }) => sum + nodeCount, 0),
    100_000,
  );
});

test('pods are evicted from a NotReady node after their toleration, but a StatefulSet waits for it', () => {
  const down = (more: Record<string, unknown>) =>
    simulateSmall({
      spec: { workloads: [web({ budget: { minAvailable: 2 }, ...more })] },
      steps: [
        { id: 'off', action: 'shutdown', node: 'worker-1', mode: 'abrupt', duration: '10s', wait: '30m' },
        { id: 'on', action: 'start', node: 'worker-1', duration: '2m' },
      ],
    });
  const until = (more: Record<string, unknown>) => impactsOfKind(down(more), 'workload-below-budget')[0]!.to! / 1000;
  // 45 s until NotReady, 300 s of toleration, 15 s to start elsewhere.
  assert.is(until({}), 360);
  // Pods without default tolerations are evicted as soon as the node is tainted.
  assert.is(until({ defaultTolerations: false }), 60);
  assert.is(until({ defaultTolerations: false, tolerations: [{ operator: 'Exists', tolerationSeconds: 100 }] }), 160);
  assert.is(
    until({ tolerations: [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 30 }] }),
    90,
  );
  assert.ok(until({ kind: 'StatefulSet' }) > 1900);
  assert.ok(until({ tolerations: [{ operator: 'Exists' }] }) > 1900);
  assert.is(impactsOfKind(down({}), 'pod-eviction')[0]!.from, 345_000);
});

test('replicas do not share the only group node while another node is empty', () => {
  const node = (name: string) => [
    { id: `drain-${name}`, action: 'drain', node: name, flags: { ignoreDaemonsets: true } },
    { id: `reboot-${name}`, action: 'reboot', node: name, mode: 'graceful', duration: '4m', gate: ['node-ready', 'pods-ready'] },
    { id: `uncordon-${name}`, action: 'uncordon', node: name },
  ];
  const { impacts } = simulateSmall({
    spec: { workloads: [web()], services: [WEB_SERVICE] },
    workers: ['worker-1', 'worker-2', 'worker-3'].map((name) => ({ name })),
    steps: ['worker-1', 'worker-2', 'worker-3'].flatMap(node),
  });
  assert.equal(
    impacts.filter(({ kind, covered }) => kind === 'service-unreachable' && !covered),
    [],
  );
});

test('a replacement obeys its nodeSelector, taints and spreading', () => {
  const drained = (worker: Record<string, unknown>, more: Record<string, unknown> = {}) =>
    impactsOfKind(
      simulateSmall({
        workers: [
          { name: 'edge-1', labels: { tier: 'edge' } },
          { name: 'edge-2', labels: { tier: 'edge' } },
          { name: 'other', count: 5, labels: { tier: 'app' }, ...worker },
        ],
        spec: {
          workloads: [web({ nodeSelector: { tier: 'edge' }, spreading: 'required', ...more }, ['edge-1', 'edge-2'])],
          services: [WEB_SERVICE],
        },
        steps: [
          // A drain ends when the old pod is gone, not when the new one is Ready.
          { id: 'drain', action: 'drain', node: 'edge-1', flags: { ignoreDaemonsets: true }, wait: '2m' },
          { id: 'reboot', action: 'reboot', node: 'edge-2', mode: 'abrupt', duration: '4m' },
        ],
      }),
      'service-unreachable',
    ).filter(({ fraction }) => fraction === 1);
  assert.ok(drained({}).length > 0, 'no other edge node may take it');
  assert.is(drained({ labels: { tier: 'edge' } }).length, 0);
  assert.ok(drained({ labels: { tier: 'edge' }, taints: [{ key: 'gpu', effect: 'NoSchedule' }] }, { tolerations: [] }).length > 0);
});

long(test)('a pod with a local volume waits for its host, indefinitely if that is replaced', () => {
  const kafka = web({ name: 'kafka', kind: 'StatefulSet', volumes: [{ type: 'local' }], budget: { maxUnavailable: 1 } });
  const flags = { ignoreDaemonsets: true, timeout: '15m' };
  const of = (action: string) =>
    simulateSmall({
      spec: { workloads: [kafka] },
      steps: ['worker-1', 'worker-2'].flatMap((node) => [
        { action: 'drain', node, flags },
        { action, node, mode: 'graceful', duration: '4m' },
        { action: 'uncordon', node },
      ]),
    });
  assert.ok(impactsOfKind(of('reboot'), 'drain-blocked').every(({ covered }) => covered));
  const [blocked] = impactsOfKind(of('replace'), 'drain-blocked');
  assert.is(blocked?.target, 'shop/kafka');
  assert.match(blocked?.endedBy ?? '', /times out after 15m/);
});

test('unknown capacity for evicted pods is reported as an assumption', () => {
  const { assumptions } = simulateSmall({
    spec: { workloads: [web()] },
    steps: [{ id: 'move', action: 'evict', pods: 'web-1', duration: '20s' }],
  });
  assert.ok(assumptions.some(({ fact, explored }) => /have capacity for the evicted pods/.test(fact) && !explored));
});

test('a Deployment rollout starts the new pod first, so a single replica stays available', () => {
  const timeline = simulateSmall({
    spec: { workloads: [web({}, ['worker-1'])], services: [WEB_SERVICE] },
    steps: [{ id: 'roll', action: 'rollout', workload: 'shop/Deployment/web', duration: '30s' }],
  });
  assert.is(impactsOfKind(timeline, 'service-unreachable').length, 0);
});

test('a rollout terminates pods first if its strategy says so, and all at once with Recreate', () => {
  const outages = (strategy: Record<string, unknown>) =>
    impactsOfKind(
      simulateSmall({
        spec: { workloads: [web({ strategy, budget: { minAvailable: 1 } })], services: [WEB_SERVICE] },
        steps: [{ id: 'roll', action: 'rollout', workload: 'shop/Deployment/web', duration: '30s' }],
      }),
      'workload-below-budget',
    ).map(({ fraction, worst }) => ({ fraction, to: worst.to! >= 30_000 }));
  assert.equal(outages({ type: 'Recreate' }), [{ fraction: 1, to: true }]);
  assert.equal(outages({ type: 'RollingUpdate', maxSurge: 0, maxUnavailable: '100%' }), [{ fraction: 1, to: true }]);
  assert.equal(outages({ type: 'RollingUpdate', maxSurge: 0, maxUnavailable: 1 }), [], 'one of two is enough');
  assert.equal(outages({ type: 'RollingUpdate', maxSurge: '25%', maxUnavailable: '25%' }), []);
  assert.equal(outages({ type: 'OnDelete' }), []);
});

test('a pod that is replaced in place is unavailable until it starts, at worst for the whole step', () => {
  const [missing] = simulateSmall({
    spec: { dns: { provider: 'coredns', pods: [{ name: 'dns-1', node: 'worker-1', ip: '10.0.0.1' }] } },
    workers: ['worker-1', 'worker-2'].map((name) => ({ name })),
    steps: [{ id: 'roll', action: 'rollout', workload: 'coredns', duration: '2m' }],
  }).impacts;
  assert.equal([missing?.kind, missing?.from, missing?.to, missing?.worst.to], ['dns-resolution', 5000, 15_000, 120_000]);
});

test('unlisted inter-pod affinity is reported as an assumption', () => {
  const assumed = (mindsOthers: boolean) =>
    simulateSmall({
      spec: { workloads: [web({ mindsOthers })] },
      steps: [{ id: 'move', action: 'evict', pods: 'web-1', duration: '20s' }],
    }).assumptions.some(({ fact }) => fact.includes('inter-pod affinity'));
  assert.equal([assumed(true), assumed(false)], [true, false]);
});

test('pods move only to nodes that match their required node affinity', () => {
  const outage = (operator: string, ...values: string[]) =>
    impactsOfKind(
      simulateSmall({
        workers: ['worker-1', 'worker-2', 'worker-3'].map((name) => ({ name })),
        spec: {
          workloads: [web({ nodeAffinity: [[{ key: 'kubernetes.io/hostname', operator, values }]] }, ['worker-1'])],
          services: [WEB_SERVICE],
        },
        steps: [{ id: 'drain', action: 'drain', nodes: ['worker-1', 'worker-2'], flags: { ignoreDaemonsets: true } }],
      }),
      'service-unreachable',
    ).map(({ to }) => to === null);
  assert.equal(outage('In', 'worker-1', 'worker-2'), [true]);
  assert.equal(outage('NotIn', 'worker-3'), [true]);
  assert.equal(outage('In', 'worker-1', 'worker-3'), [false]);
});

test('a single replica that is deleted leaves its Service without an endpoint until the new pod has started', () => {
  const timeline = simulateSmall({
    spec: { workloads: [web({}, ['worker-1'])], services: [WEB_SERVICE] },
    steps: [{ id: 'kill', action: 'delete', pods: 'shop/Deployment/web', duration: '20s' }],
  });
  const outage = impactsOfKind(timeline, 'service-unreachable')[0]!;
  assert.is(outage.fraction, 1);
  assert.is(outage.to, 20_000);
});

test('scaling a workload to zero violates its budget', () => {
  const timeline = simulateSmall({
    spec: { workloads: [web({ budget: { minAvailable: 1 } })] },
    steps: [{ id: 'off', action: 'scale', workload: 'shop/Deployment/web', replicas: 0, duration: '10s' }],
  });
  assert.is(impactsOfKind(timeline, 'workload-below-budget')[0]?.to, null);
});

const DNS = {
  provider: 'coredns',
  lameduck: '5s',
  pods: [
    { name: 'coredns-1', node: 'worker-1', ip: '10.0.0.1' },
    { name: 'coredns-2', node: 'worker-2', ip: '10.0.0.2' },
  ],
};

test('a workload that was scaled to zero returns after scale or apply', () => {
  for (const action of ['scale', 'apply']) {
    const to = (replicas: number) => ({
      action,
      ...(action === 'apply' && { manifest: 'dns.yaml' }),
      workload: 'coredns',
      replicas,
      duration: '10s',
      wait: '1m',
    });
    const [away] = impactsOfKind(simulateSmall({ version: 'v1.30.9', spec: { dns: DNS }, steps: [to(0)] }), 'dns-resolution');
    assert.is(away?.to, null, action);
    assert.is(away?.fraction, 1);
    const [back] = impactsOfKind(simulateSmall({ version: 'v1.30.9', spec: { dns: DNS }, steps: [to(0), to(2)] }), 'dns-resolution');
    assert.is(back?.to, 80_000, action);
  }
});

test('the effect of an apply without replicas is reported as unknown', () => {
  const { assumptions } = simulateSmall({
    steps: [{ id: 'manifests', action: 'apply', manifest: 'all.yaml' }],
  });
  assert.ok(assumptions.some(({ fact }) => fact === 'what manifests changes'));
});

test('a step can name a workload in any form and case', () => {
  const single = web({}, ['worker-1']);
  const away = (workload: string, kind: ImpactKind) =>
    impactsOfKind(
      simulateSmall({
        spec: { workloads: [single], services: [WEB_SERVICE], dns: { ...DNS, workload: 'kube-system/Deployment/coredns' } },
        steps: [{ id: 'none', action: 'scale', workload, replicas: 0, duration: '10s', wait: '1m' }],
      }),
      kind,
    ).some(({ to }) => to === null);
  for (const name of ['web', 'shop/web', 'shop/Deployment/web', 'Deployment/web', 'deployment/web', 'Shop/Web'])
    assert.ok(away(name, 'service-unreachable'), name);
  for (const name of ['coredns', 'CoreDNS', 'dns', 'kube-dns', 'deployment/coredns', 'kube-system/deployment/coreDNS'])
    assert.ok(away(name, 'dns-resolution'), name);
  assert.not.ok(away('other/web', 'service-unreachable'));
});

test('an apply rolls out the workloads that the plan names', () => {
  const single = web({ strategy: { type: 'Recreate' } }, ['worker-1']);
  const away = (more: Record<string, unknown>) =>
    impactsOfKind(
      simulateSmall({
        spec: { workloads: [single], services: [WEB_SERVICE] },
        steps: [{ id: 'new', action: 'apply', manifest: 'web.yaml', duration: '1m', ...more }],
      }),
      'service-unreachable',
    ).map(({ certainty }) => certainty);
  assert.equal(away({}), []);
  assert.equal(away({ workload: 'shop/web' }), ['likely']);
  assert.equal(away({ affects: { workloads: ['shop/web'] } }), ['likely']);
});

test('NoExecute evicts pods regardless of budgets, NoSchedule does not, and removing a taint admits them again', () => {
  const taint = (text: string, nodes = ['worker-1', 'worker-2']) => ({
    action: 'taint',
    nodes,
    taint: text,
    duration: '1s',
    wait: '5m',
  });
  const below = (text: string, more: Record<string, unknown> = {}) =>
    impactsOfKind(
      simulateSmall({
        spec: {
          workloads: [web({ budget: { maxUnavailable: 0 }, ...more })],
          services: [WEB_SERVICE],
        },
        steps: [taint(text)],
      }),
      'workload-below-budget',
    );
  assert.is(below('maint=true:NoExecute')[0]?.certainty, 'certain');
  assert.is(below('maint=true:NoSchedule').length, 0);
  assert.is(
    below('maint=true:NoExecute', {
      tolerations: [{ key: 'maint', operator: 'Exists' }],
    }).length,
    0,
  );
  const later = below('maint=true:NoExecute', {
    tolerations: [{ key: 'maint', operator: 'Exists', tolerationSeconds: 120 }],
  });
  assert.is(later[0]?.from, 121_000 + ENDPOINTS_LAG);
  // Every feasible node is tainted, so the pods stay Pending until the taint is removed.
  const everywhere = (...steps: Record<string, unknown>[]) =>
    impactsOfKind(
      simulateSmall({
        workers: [{ name: 'worker', count: 2 }],
        spec: { workloads: [web()], services: [WEB_SERVICE] },
        steps,
      }),
      'service-unreachable',
    ).at(-1);
  assert.is(everywhere(taint('maint:NoExecute'))?.to, null);
  assert.ok(everywhere(taint('maint:NoExecute'), taint('maint:NoExecute-'))?.to);
});

long(test)('rescheduled pods are disrupted again, at the latest with their last possible node', () => {
  const drain = (...nodes: string[]) => ({ id: `drain ${nodes.join()}`, action: 'drain', nodes, flags: { ignoreDaemonsets: true } });
  const restart = (...nodes: string[]) => ({ id: `reboot ${nodes.join()}`, action: 'reboot', nodes, mode: 'graceful', duration: '3m' });
  const outages = (workers: number, ...steps: Record<string, unknown>[]) => {
    const timeline = simulateSmall({
      workers: [{ name: 'worker', count: workers }],
      spec: { workloads: [web({}, ['worker-1'])], services: [WEB_SERVICE] },
      steps,
    });
    return { timeline, found: impactsOfKind(timeline, 'service-unreachable').map(({ certainty, from, to }) => [certainty, from, to]) };
  };
  const uncordon = { id: 'uncordon', action: 'uncordon', node: 'worker-1', wait: '1m', duration: '1s' };
  const both = outages(2, drain('worker-1'), uncordon, drain('worker-2'));
  assert.equal(
    both.found.map(([certainty]) => certainty),
    ['certain', 'certain'],
  );
  // A pod that is starting on a drained node is evicted too, and no node remains for it.
  const nowhere = outages(3, drain('worker-1'), drain('worker-2', 'worker-3'));
  assert.is(nowhere.found.at(-1)?.[2], null);
  assert.is(nowhere.found.at(-1)?.[0], 'certain');
  // One of five: possible. One of a hundred: assumed not to be.
  const one = outages(6, drain('worker-1'), { action: 'wait', duration: '2m' }, restart('worker-5'));
  assert.equal([...new Set(one.found.map(([certainty]) => certainty))], ['certain', 'possible']);
  const rare = outages(100, drain('worker-1'), { action: 'wait', duration: '2m' }, restart('worker-50'));
  assert.is(rare.found.length, 1);
  assert.ok(rare.timeline.assumptions.some(({ fact }) => fact === 'which nodes the pods of shop/web have moved to'));
});

test('CoreDNS that starts while the API cannot be reached answers SERVFAIL until it can', () => {
  const failing = (api: Record<string, unknown>[]) => {
    const moved = DNS.pods.map(({ name, node, ip }) => ({ action: 'delete', pods: name, replacement: { node, ip }, duration: '10s' }));
    const { inventory, plan } = pairOf({ version: 'v1.30.9', spec: { dns: DNS }, steps: [{ parallel: [...moved, ...api] }] });
    return simulateRun(inventory, plan, LIKELY_SCENARIO).intervals.filter(
      ({ kind, causes }) => kind === 'dns-resolution' && causes.some(({ event }) => /starts while the API is unreachable/.test(event)),
    );
  };
  const servfail = failing([{ action: 'reboot', nodes: ['cp-1', 'cp-2', 'cp-3'], mode: 'abrupt', duration: '8m' }]);
  assert.is(servfail.at(-1)?.fraction, 1);
  // From the start of the pods, which their kubelets had already received, until the API returns.
  assert.ok(servfail[0]!.from < 60_000, `${servfail[0]!.from}`);
  assert.is(servfail.at(-1)!.to, 480_000);
  assert.is(failing([]).length, 0);
});

test('a node without evictable pods loses none, and with unknown pods an eviction is only possible', () => {
  const certainties = (node: string, spec: Record<string, unknown>, action = 'reboot') =>
    impactsOfKind(simulateSmall({ spec, steps: [{ id: 'cut', action, node, mode: 'graceful', duration: '10m' }] }), 'pod-eviction').map(
      ({ certainty }) => certainty,
    );
  const daemons = {
    name: 'agent',
    namespace: 'shop',
    kind: 'DaemonSet',
    pods: ['cp-1', 'worker-3'].map((node) => ({ name: `agent-${node}`, node })),
  };
  for (const node of ['cp-1', 'worker-3']) {
    assert.equal(certainties(node, {}), ['possible'], `${node}: no workloads are given`);
    assert.equal(certainties(node, { workloads: [daemons] }), [], `${node}: only a DaemonSet`);
    assert.equal(certainties(node, { workloads: [daemons, web()] }), [], `${node}: the pods are elsewhere`);
    assert.equal(certainties(node, { workloads: [daemons, web({}, [node, 'worker-1'])] }), ['certain'], `${node}: a pod runs there`);
    assert.equal(
      certainties(node, { workloads: [daemons, web({ pods: undefined })] }),
      ['possible'],
      `${node}: nobody says where the pods run`,
    );
    assert.equal(certainties(node, { workloads: [web({}, [node, 'worker-1'])] }, 'replace'), [], `${node}: the node is no more`);
  }
  const system = { workloads: [{ ...daemons, namespace: 'kube-system' }] };
  assert.equal([certainties('cp-1', system), certainties('worker-3', system)], [[], ['possible']], 'kube-system alone was looked at');
});

test('pods are evicted from group nodes that stay down, unless so many are down that the controller stops', () => {
  const down = (nodes: readonly string[], duration: string, more: Record<string, unknown> = {}) =>
    simulateSmall({ steps: [{ id: 'cut', action: 'reboot', nodes, mode: 'abrupt', duration, ...more }] });
  const two = ['worker-3', 'worker-4'];
  const [evicted] = impactsOfKind(down(two, '20m'), 'pod-eviction');
  assert.is(evicted?.nodes, 2);
  assert.is(evicted?.certainty, 'possible', 'nobody says what runs there');
  // The grace period, one check by the controller, and 300 s.
  assert.is(evicted?.from, 345_000);
  assert.is(evicted?.to, 1_200_000);
  assert.is(impactsOfKind(down(two, '5m'), 'pod-eviction').length, 0);
  // Each node is down for 4 minutes, less than the toleration.
  assert.is(impactsOfKind(down(two, '4m', { batch: 1 }), 'pod-eviction').length, 0);
  const all = down(['worker'], '20m');
  assert.is(impactsOfKind(all, 'pod-eviction').length, 0);
  // Nothing is evicted, and what runs on workers is down for all that time.
  const [nothing] = impactsOfKind(all, 'service-unreachable');
  assert.equal([nothing?.target, nothing?.from, nothing?.to, nothing?.certainty], ['whatever runs on workers', 0, 1_200_000, 'certain']);
  assert.is(nothing?.alone, undefined);
  const [sole] = impactsOfKind(
    simulateSmall({ workers: [{ name: 'worker' }], steps: [{ id: 'stop', action: 'reboot', node: 'worker', duration: '4m' }] }),
    'service-unreachable',
  );
  assert.is(sole?.alone, true, 'no plan spares what has one node to run on');
  const most = impactsOfKind(down(['worker-1', 'worker-2', 'worker-3', 'worker-4', 'worker-5'], '20m'), 'service-unreachable');
  assert.equal(
    most.map(({ target, from, to }) => [target, from, to]),
    [['whatever runs only on the 5 nodes of cut', 45_000, 1_200_000]],
    '5 of 9 nodes: more than 55 %',
  );
  assert.is(
    impactsOfKind(down(['worker-1', 'worker-2', 'worker-3', 'worker-4'], '20m'), 'service-unreachable').length,
    0,
    '4 of 9: evicted',
  );
  const [off] = impactsOfKind(
    simulateSmall({
      steps: [
        { action: 'shutdown', nodes: two, mode: 'graceful' },
        { action: 'wait', duration: '10m' },
      ],
    }),
    'pod-eviction',
  );
  assert.is(off?.to, null);
  const started = [
    { action: 'shutdown', nodes: two, mode: 'graceful', duration: '10s' },
    { action: 'wait', duration: '10m' },
    { action: 'start', nodes: two, duration: '50s' },
  ];
  assert.is(impactsOfKind(simulateSmall({ steps: started }), 'pod-eviction')[0]?.to, 660_000);
});

long(test)('evictions from hosts also pause while too many nodes are NotReady', () => {
  const nodes = [1, 2, 3, 4, 5].map((n) => `worker-${n}`);
  const replaced = (away: readonly string[]) =>
    simulateSmall({
      spec: { workloads: [web({}, nodes)], services: [WEB_SERVICE] },
      steps: [
        { id: 'cut', action: 'shutdown', nodes: away, mode: 'abrupt', duration: '1s' },
        { id: 'wait', action: 'wait', duration: '20m' },
        { id: 'on', action: 'start', nodes: away.slice(0, 2), duration: '1m' },
        { id: 'rest', action: 'wait', duration: '20m' },
      ],
    });
  const from = (timeline: Timeline) => [
    ...new Set(impactsOfKind(timeline, 'pod-eviction').map((impact) => Math.floor(impact.from / 1000))),
  ];
  assert.equal(from(replaced(nodes.slice(0, 4))), [345], '4 of 9 are missed');
  assert.equal(from(replaced(nodes)), [1561], '5 of 9 are 55 %: tainted only when two are back at 1261s');
  // The replacements wait too, so nothing responds until the first two nodes return.
  const dark = impactsOfKind(replaced(nodes), 'service-unreachable').filter(
    ({ target, fraction }) => target === 'shop/web' && fraction === 1,
  );
  assert.ok(Math.max(...dark.map(({ to }) => to ?? 0)) >= 1_261_000);
});

test('DNS pods go down with undrained group nodes, and stay endpoints until those are NotReady', () => {
  const failing = (steps: readonly Record<string, unknown>[]) => {
    const move = { id: 'move', action: 'evict', pods: ['coredns-1', 'coredns-2'], duration: '30s' };
    const dns = { ...DNS, nodeSelector: { pool: 'dns' } };
    return impactsOfKind(
      simulateSmall({
        version: 'v1.30.9',
        workers: [
          { name: 'worker', count: 2 },
          { name: 'pool', count: 6, labels: { pool: 'dns' } },
        ],
        spec: { dns },
        steps: [move, ...steps],
      }),
      'dns-resolution',
    ).filter(({ from, covered }) => from >= 30_000 && !covered);
  };
  const reboot = { id: 'reboot', action: 'reboot', nodes: ['pool'], batch: 2, mode: 'abrupt', duration: '2m' };
  const [outage] = failing([reboot]);
  assert.is(outage?.from, 30_000);
  assert.ok(outage!.to! - outage!.from >= 45_000, 'the grace period and one look of the controller');
});

long(test)('DNS pods are scheduled in a cluster of named workers without a control plane', () => {
  const workers = ['w-1', 'w-2', 'w-3', 'w-4'].map((name) => ({ name }));
  const dns = {
    provider: 'coredns',
    spreading: 'required',
    budget: { maxUnavailable: 1 },
    pods: [
      { name: 'a', node: 'w-1' },
      { name: 'b', node: 'w-2' },
    ],
  };
  const drain = (node: string) => [
    { id: `d-${node}`, action: 'drain', node, flags: { ignoreDaemonsets: true }, duration: '1m', gate: 'pods-ready' },
    { id: `u-${node}`, action: 'uncordon', node },
  ];
  const versions = { kubeletVersion: 'v1.34.9', kubeProxyVersion: 'v1.34.9' };
  const { stuck, steps } = simulateSmall({
    spec: { nodes: workers.map((worker) => ({ ...versions, ...worker })), loadBalancers: [], dns },
    steps: workers.flatMap(({ name }) => drain(name)),
  });
  assert.is(stuck, undefined);
  assert.is(steps.length, 8);
});

test('only kubelets that close their connections and relist overload the API servers of a large cluster', () => {
  const storm = (kubeletVersion: string) =>
    simulateSmall({
      version: 'v1.23.17',
      workers: [{ name: 'w', count: 5000, kubeletVersion }],
      steps: [{ id: 'r', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '5m' }],
    }).impacts.some(
      ({ kind, to, cause }) => kind === 'api-overloaded' && to === null && cause.some(({ event }) => event.includes('relist')),
    );
  assert.is(storm('v1.22.17'), true);
  assert.is(storm('v1.23.17'), false);
});

test('the placement choices of a step do not depend on earlier steps, so mitigations are compared in the same scenarios', () => {
  const evict = (id: string) => ({ id, action: 'evict', pods: ['coredns-1'], duration: '1m' });
  const asked = (...steps: Record<string, unknown>[]) => {
    const { inventory, plan } = pairOf({
      spec: {
        dns: {
          provider: 'coredns',
          pods: ['cp-1', 'cp-2'].map((node, index) => ({ name: `coredns-${index + 1}`, node, ip: `10.244.${index}.2` })),
        },
      },
      steps,
    });
    const keys = simulateRun(inventory, plan, LIKELY_SCENARIO).asked.map(({ key }) => key);
    return keys.filter((key) => /^(placement|address) second/.test(key));
  };
  assert.ok(asked(evict('second')).length > 0);
  assert.equal(asked(evict('first'), evict('second')), asked(evict('second')));
});

test('a workload with unknown pod locations is certainly affected by draining all nodes, but not by draining a few', () => {
  const db = { name: 'db', namespace: 'shop', kind: 'StatefulSet', replicas: 3, budget: { maxUnavailable: 0 } };
  const drained = (count: number, nodes: string) => {
    const timeline = simulateSmall({
      spec: { workloads: [db] },
      workers: [{ name: 'worker', count }],
      steps: [{ id: 'drain', action: 'drain', nodes, flags: { ignoreDaemonsets: true } }],
    });
    return [
      impactsOfKind(timeline, 'drain-blocked')[0]?.certainty,
      timeline.assumptions.some(({ fact }) => fact === 'where the pods of shop/db run'),
    ];
  };
  assert.equal(drained(6, 'worker'), ['certain', false]);
  assert.equal(drained(6, 'worker-2'), ['possible', false]);
  assert.equal(drained(100, 'worker-2'), [undefined, true], 'said, as what is assumed');
});

long(test)('draining all nodes without uncordoning leaves pods Pending, listed or not', () => {
  const web = { name: 'web', namespace: 'shop', kind: 'Deployment', replicas: 2 };
  const drained = (count: number, batch: number, budget?: object) =>
    simulateSmall({
      spec: { workloads: [{ ...web, ...(budget && { budget }) }] },
      workers: [{ name: 'worker', count }],
      steps: [
        { id: 'drain', action: 'drain', nodes: ['worker-1', 'worker-2', 'worker-3'], batch, flags: { ignoreDaemonsets: true } },
        { id: 'reboot', action: 'reboot', nodes: ['worker-1', 'worker-2', 'worker-3'], batch, duration: '5m' },
        { id: 'uncordon', action: 'uncordon', nodes: ['worker-1', 'worker-2', 'worker-3'] },
      ],
    });
  for (const batch of [1, 2]) {
    const [pending] = impactsOfKind(drained(3, batch), 'pods-pending');
    assert.equal([pending?.certainty, pending?.fraction], ['certain', 1], `batches of ${batch}`);
    assert.is(impactsOfKind(drained(30, batch), 'pods-pending').length, 0, 'others take them');
  }
  assert.is(impactsOfKind(drained(3, 1, { minAvailable: 1 }), 'drain-blocked')[0]?.to, null, 'the budget waits for pods that have no node');
});

long(test)('a node with unknown labels is assumed to lack those that other nodes list; zones and roles count as labels', () => {
  const pending = (edge: object, nodeSelector: Record<string, string>, labels = nodeSelector) =>
    impactsOfKind(
      simulateSmall({
        spec: { workloads: [{ name: 'ingress', namespace: 'shop', kind: 'Deployment', replicas: 2, nodeSelector }] },
        workers: [
          { name: 'edge', count: 2, ...edge },
          { name: 'worker', count: 6, zone: 'b' },
        ],
        steps: [{ id: 'drain', action: 'drain', nodes: { labels }, flags: { ignoreDaemonsets: true } }],
      }),
      'pods-pending',
    ).length;
  assert.is(pending({ labels: { pool: 'edge' } }, { pool: 'edge' }), 1);
  assert.is(pending({ zone: 'a' }, { 'topology.kubernetes.io/zone': 'a' }), 1);
  assert.is(pending({ roles: ['edge'] }, { 'node-role.kubernetes.io/edge': '' }), 1);
  assert.is(pending({ zone: 'a' }, { pool: 'edge' }, { 'topology.kubernetes.io/zone': 'a' }), 0, 'nobody says which nodes have it');
  const assumed = (labels?: Record<string, string>) =>
    simulateSmall({
      spec: { workloads: [{ name: 'db', namespace: 'shop', kind: 'StatefulSet', replicas: 1, nodeSelector: { disk: 'ssd' } }] },
      workers: [{ name: 'worker', count: 4, ...(labels && { labels }) }],
      steps: [{ id: 'drain', action: 'drain', nodes: ['worker-1', 'worker-2', 'worker-3'], flags: { ignoreDaemonsets: true } }],
    }).assumptions.flatMap(({ fact, assumed: taken }) => (fact.includes('disk=ssd') ? [taken] : []));
  assert.equal([assumed(), assumed({ disk: 'ssd' })], [['every node whose labels are unknown'], []], 'what is assumed is said');
});

long(test)('k3s and RKE2 servers with unknown taints take pods', () => {
  const pending = (version: string, masters = {}) =>
    impactsOfKind(
      simulateSmall({
        version,
        masters,
        spec: { workloads: [{ name: 'web', namespace: 'shop', kind: 'Deployment', replicas: 2 }] },
        steps: [{ id: 'drain', action: 'drain', nodes: { role: 'worker' }, batch: 1, flags: { ignoreDaemonsets: true } }],
      }),
      'pods-pending',
    ).length;
  assert.equal([pending('v1.30.4'), pending('v1.30.4+k3s1'), pending('v1.30.4+rke2r1')], [1, 0, 0]);
  assert.is(pending('v1.30.4+k3s1', { taints: [{ key: 'CriticalAddonsOnly', value: 'true', effect: 'NoExecute' }] }), 1);
});

long(test)('unlisted pods of a cluster without workers run on its servers, where their budget applies', () => {
  const blocked = (budget: object) =>
    impactsOfKind(
      simulateSmall({
        version: 'v1.30.4+k3s1',
        workers: [],
        spec: { workloads: [{ name: 'web', namespace: 'shop', kind: 'Deployment', replicas: 2, budget }] },
        steps: [
          {
            id: 'roll',
            each: { role: 'control-plane', batch: 1 },
            steps: [{ action: 'drain', flags: { ignoreDaemonsets: true } }, { action: 'uncordon' }],
          },
        ],
      }),
      'drain-blocked',
    ).some(({ to }) => to === null);
  assert.equal([blocked({ maxUnavailable: 0 }), blocked({ maxUnavailable: 1 })], [true, false]);
});

long(test)(
  'unlisted pods with local or zonal volumes are certainly affected if the plan disrupts all nodes, and otherwise possibly',
  () => {
    const pending = (type: string, target: object, workers: readonly Record<string, unknown>[]) => {
      const timeline = simulateSmall({
        workers,
        masters: { zone: 'a' },
        spec: { workloads: [{ name: 'db', namespace: 'shop', kind: 'StatefulSet', replicas: 1, volumes: [{ type }] }] },
        steps: [
          {
            id: 'roll',
            each: { batch: 1, ...target },
            steps: [{ action: 'drain', flags: { ignoreDaemonsets: true } }, { action: 'reboot', duration: '10m' }, { action: 'uncordon' }],
          },
        ],
      });
      const found = impactsOfKind(timeline, 'pods-pending');
      assert.ok(
        found.every(({ from, to }) => to !== null && to - from >= 600_000 && to - from < 700_000),
        'for as long as its node',
      );
      return found.map(({ certainty }) => certainty);
    };
    const all = { role: 'worker' };
    const group = [{ name: 'worker', count: 6 }];
    assert.equal(pending('local', all, group), ['certain']);
    assert.equal(pending('local', { nodes: ['worker-2'] }, group), ['possible']);
    assert.equal(pending('persistentVolumeClaim', all, group), []);
    const zones = (...names: string[]) => names.map((zone, index) => ({ name: `w-${index}`, zone }));
    assert.equal(pending('zonal', all, zones('a', 'b', 'c')), ['certain'], 'each zone has one node');
    assert.equal(pending('zonal', all, zones('a', 'a', 'b')), ['possible'], 'one of two zones has another node');
    assert.equal(pending('zonal', all, zones('a', 'a', 'b', 'b')), [], 'each zone has another node');
    assert.equal(pending('zonal', { nodes: ['w-0'] }, zones('a', 'b', 'c')), ['possible']);
  },
);

test('unlisted pods are spread, so a large batch possibly but not likely has all of them', () => {
  const [outage] = impactsOfKind(
    simulateSmall({
      workers: [{ name: 'worker', count: 4 }],
      spec: {
        workloads: [{ name: 'web', namespace: 'shop', kind: 'Deployment', replicas: 3, labels: { app: 'web' } }],
        services: [WEB_SERVICE],
      },
      steps: [{ action: 'reboot', nodes: ['worker-1', 'worker-2', 'worker-3'], mode: 'abrupt', duration: '3m' }],
    }),
    'service-unreachable',
  );
  assert.equal([outage?.certainty, outage?.fraction, outage?.worst.fraction], ['likely', 2 / 3, 1]);
});

test('that a volume can move to another node is reported as an assumption', () => {
  const assumed = (type: string, zone?: string) =>
    simulateSmall({
      workers: [{ name: 'worker', count: 4, ...(zone !== undefined && { zone }) }],
      masters: { zone: 'a' },
      spec: { workloads: [{ name: 'db', namespace: 'shop', kind: 'StatefulSet', replicas: 1, volumes: [{ type }] }] },
      steps: [{ id: 'drain', action: 'drain', nodes: ['worker-1', 'worker-2', 'worker-3'], flags: { ignoreDaemonsets: true } }],
    }).assumptions.flatMap(({ fact }) => (/volumes (of|follow)/.test(fact) ? [fact] : []));
  assert.equal(assumed('persistentVolumeClaim'), ['whether persistent volumes follow pods that move to other nodes']);
  assert.equal(assumed('zonal'), ['whether a node is left in the zone of the volumes of shop/db']);
  assert.equal([assumed('zonal', 'a'), assumed('emptyDir')], [[], []]);
});

test('unlisted pods with local volumes and with zonal volumes are each reported as Pending', () => {
  const db = (name: string, type: string) => ({ name, namespace: 'shop', kind: 'StatefulSet', replicas: 1, volumes: [{ type }] });
  const timeline = simulateSmall({
    workers: ['a', 'b', 'c'].map((zone) => ({ name: `w-${zone}`, zone })),
    masters: { zone: 'a' },
    spec: { workloads: [db('in-a-zone', 'zonal'), db('on-a-node', 'local')] },
    steps: [
      {
        id: 'roll',
        each: { role: 'worker', batch: 1 },
        steps: [{ action: 'drain', flags: { ignoreDaemonsets: true } }, { action: 'reboot', duration: '10m' }, { action: 'uncordon' }],
      },
    ],
  });
  assert.equal(
    impactsOfKind(timeline, 'pods-pending').map(({ target, certainty }) => `${target} ${certainty}`),
    ['shop/in-a-zone certain', 'shop/on-a-node certain'],
  );
});

long(test)('unlisted pods with local volumes may all be in one batch', () => {
  const hits = (batch: number) =>
    impactsOfKind(
      simulateSmall({
        workers: [{ name: 'worker', count: 12 }],
        spec: {
          workloads: [{ name: 'db', namespace: 'shop', kind: 'StatefulSet', replicas: 3, volumes: [{ type: 'local' }] }],
        },
        steps: [
          {
            id: 'roll',
            each: { role: 'worker', batch },
            steps: [
              { action: 'drain', flags: { ignoreDaemonsets: true } },
              { action: 'reboot', duration: '10m', gate: 'node-ready' },
              { action: 'uncordon' },
            ],
          },
        ],
      }),
      'pods-pending',
    ).map(({ certainty }) => certainty);
  assert.equal([hits(1), hits(2), hits(4), hits(12)], [[], [], ['possible'], ['certain']]);
});

test('unlisted pods may run on untainted servers, and DNS pods on the first control-plane node', () => {
  const names = (dns: object, more: Record<string, unknown> = {}) => {
    const timeline = simulateSmall({
      spec: { dns, ...more },
      steps: [{ action: 'reboot', node: 'cp-1', mode: 'graceful', duration: '5m' }],
    });
    return impactsOfKind(timeline, 'dns-resolution').flatMap(({ certainty, fraction }) => (fraction === 1 ? [certainty] : []));
  };
  assert.equal(names({ provider: 'coredns', replicas: 2 }), ['possible']);
  assert.equal(names({ provider: 'coredns', replicas: 2 }, { controlPlane: { installer: 'kops' } }), [], 'its CoreDNS stays away');
  assert.equal(names({ provider: 'coredns', replicas: 2, tolerations: [] }), []);
  assert.equal(names({ provider: 'coredns', replicas: 2, spreading: 'required' }), [], 'no two on one node');
  assert.equal(names({ provider: 'coredns', replicas: 2 }, { controlPlane: { installer: 'rke2' } }), []);
  const below = (version: string, replicas: number) =>
    impactsOfKind(
      simulateSmall({
        version,
        workers: [{ name: 'agent', count: 2 }],
        spec: { workloads: [{ name: 'web', namespace: 'shop', kind: 'Deployment', replicas, budget: { maxUnavailable: 0 } }] },
        steps: [{ action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '5m' }],
      }),
      'workload-below-budget',
    ).map(({ certainty }) => certainty);
  assert.equal([below('v1.30.4', 1), below('v1.30.4+k3s1', 1), below('v1.30.4+k3s1', 5)], [[], ['possible'], ['likely']]);
});

test('a pod that is scaled down and up again needs the node of its volume', () => {
  const workers = ['a', 'a', 'b', 'b'].map((zone, index) => ({ name: `worker-${index + 1}`, zone }));
  const back = (type: string, cordoned: readonly string[]) => {
    const db = {
      name: 'db',
      namespace: 'shop',
      kind: 'StatefulSet',
      replicas: 1,
      volumes: [{ type }],
      pods: [{ name: 'db-0', node: 'worker-1' }],
    };
    const timeline = simulateSmall({
      workers,
      masters: { zone: 'b' },
      spec: { workloads: [db], services: [{ name: 'db', namespace: 'shop' }] },
      steps: [
        { id: 'close', action: 'cordon', nodes: cordoned },
        { id: 'off', action: 'scale', workload: 'db', replicas: 0 },
        { id: 'on', action: 'scale', workload: 'db', replicas: 1 },
      ],
    });
    return impactsOfKind(timeline, 'service-unreachable').at(-1)!.to !== null;
  };
  assert.equal([back('zonal', ['worker-1', 'worker-2']), back('zonal', ['worker-1'])], [false, true]);
  assert.is(back('persistentVolumeClaim', ['worker-1', 'worker-2']), true);
});

test('unlisted pods are Pending if all workers are drained or tainted at once, and none is added', () => {
  const lost = (...steps: Record<string, unknown>[]) =>
    impactsOfKind(simulateSmall({ steps }), 'pods-pending').map(({ target, fraction }) => [target, fraction]);
  const drain = { id: 'empty', action: 'drain', role: 'worker', flags: { ignoreDaemonsets: true } };
  assert.equal(lost(drain), [['the nodes that empty drains', 1]]);
  assert.equal(lost({ ...drain, action: 'taint', taint: 'off=yes:NoExecute', flags: undefined }).length, 1);
  assert.equal(lost({ id: 'close', action: 'cordon', role: 'worker' }, { ...drain, role: undefined, nodes: ['worker-1'] }).length, 1);
  assert.equal(lost({ id: 'new', action: 'add', nodes: ['new-1'] }, drain), []);
  const open = { id: 'open', action: 'taint', role: 'control-plane', taint: 'node-role.kubernetes.io/control-plane:NoSchedule-' };
  assert.equal(lost(open, drain), [], 'the control plane takes them');
  assert.equal(lost({ ...drain, role: undefined, nodes: ['worker-1', 'worker-2'] }), []);
});

test.run();
