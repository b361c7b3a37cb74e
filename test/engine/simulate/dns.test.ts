import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { rowsOf } from '../../../src/report/chart/lanes.js';
import { impactsOfKind, simulateSmall } from './small.js';
import { long } from '../../long.js';

const test = suite('the DNS pods');

const toZero = { id: 'down', action: 'scale', workload: 'coredns', replicas: 0, duration: '30s' };

test('scaling unlisted DNS pods to zero causes an outage, under any of their names', () => {
  for (const [dns, workload] of [
    [{ provider: 'coredns', replicas: 2 }, 'coredns'],
    [{ replicas: 3 }, 'kube-system/Deployment/coredns'],
    [{ workload: 'kube-system/Deployment/names' }, 'names'],
    [undefined, 'coredns'],
  ] as const) {
    const timeline = simulateSmall({
      ...(dns && { spec: { dns } }),
      steps: [
        { ...toZero, workload },
        { id: 'wait', action: 'wait', duration: '10m' },
      ],
    });
    const [lost] = impactsOfKind(timeline, 'dns-resolution');
    assert.is(lost?.certainty, 'certain', workload);
    assert.is(lost?.fraction, 1);
    assert.is(lost?.to, null);
    const where = timeline.assumptions.find(({ fact }) => fact === 'where the DNS pods run');
    assert.match(where?.assumed ?? '', new RegExp(`^${dns && 'replicas' in dns ? dns.replicas : 2} pods, on any eligible nodes`));
  }
});

test('scaling to one replica, or scaling another workload, causes no outage', () => {
  const spec = { dns: { provider: 'coredns', replicas: 2 } };
  for (const step of [
    { ...toZero, replicas: 1 },
    { ...toZero, workload: 'shop/Deployment/coredns' },
  ])
    assert.equal(impactsOfKind(simulateSmall({ spec, version: 'v1.31.4', steps: [step] }), 'dns-resolution'), []);
});

const twoPods = {
  provider: 'coredns',
  replicas: 2,
  pods: [
    { name: 'coredns-a', node: 'worker-1', ip: '10.244.1.2' },
    { name: 'coredns-b', node: 'worker-2', ip: '10.244.2.2' },
  ],
};

long(test)('replacements are spread during a rolling drain, with or without preferred anti-affinity', () => {
  const workers = ['worker-1', 'worker-2', 'worker-3', 'worker-4'].map((name) => ({ name }));
  const roll = { id: 'roll', each: { role: 'worker', batch: 1 } };
  for (const steps of [
    [{ action: 'drain', duration: '2m', flags: { ignoreDaemonsets: true } }, { action: 'uncordon' }],
    [
      { action: 'drain', duration: '2m', flags: { ignoreDaemonsets: true } },
      { action: 'replace', duration: '4m', mode: 'graceful' },
    ],
  ]) {
    const of = (spreading: string) =>
      impactsOfKind(
        simulateSmall({
          spec: { dns: { ...twoPods, tolerations: [], spreading } },
          version: 'v1.33.8',
          workers: workers.map((worker) => ({ ...worker, roles: ['worker'] })),
          steps: [{ ...roll, steps }],
        }),
        'dns-resolution',
      );
    assert.equal(of('preferred'), []);
    assert.equal(of('none'), []);
  }
});

long(test)('a replacement goes to the uncordoned worker instead of the one with the other replica', () => {
  const of = (spreading: string) =>
    impactsOfKind(
      simulateSmall({
        spec: { dns: { ...twoPods, spreading, tolerations: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] } },
        version: 'v1.34.2',
        workers: ['worker-1', 'worker-2', 'worker-3'].map((name) => ({ name, roles: ['worker'] })),
        steps: [
          {
            id: 'roll',
            each: { role: 'worker', batch: 1 },
            steps: [
              { action: 'drain', flags: { ignoreDaemonsets: true } },
              { action: 'reboot', mode: 'graceful', duration: '4m', gate: ['node-ready', 'pods-ready'] },
              { action: 'uncordon' },
            ],
          },
        ],
      }),
      'dns-resolution',
    );
  assert.equal(of('preferred'), []);
  assert.equal(of('none'), []);
});

long(test)('a DNS pod with an unknown node does not share the node of another replica', () => {
  const pods = [1, 2, 3, 4].map((number) => ({ name: `web-${number}`, node: `worker-${number}` }));
  const found = impactsOfKind(
    simulateSmall({
      spec: { dns: { ...twoPods, spreading: 'preferred', tolerations: [] }, workloads: [{ name: 'web', kind: 'Deployment', pods }] },
      version: 'v1.34.2',
      workers: [1, 2, 3, 4, 5].map((number) => ({ name: `worker-${number}`, roles: ['worker'] })),
      steps: [
        {
          id: 'roll',
          each: { role: 'worker', batch: 1 },
          steps: [
            { action: 'drain', flags: { ignoreDaemonsets: true } },
            { action: 'upgrade', component: 'kubelet', to: 'v1.35.0', duration: '3m' },
            { action: 'uncordon', gate: 'node-ready' },
          ],
        },
      ],
    }),
    'dns-resolution',
  );
  assert.equal(found, []);
});

test('with node-local routing, a DNS pod that goes down with its node affects no other', () => {
  const of = (more: object) =>
    impactsOfKind(
      simulateSmall({
        spec: {
          dns: {
            workload: 'dns/DaemonSet/names',
            pods: [1, 2, 3].map((at) => ({ name: `names-${at}`, node: `worker-${at}` })),
            ...more,
          },
        },
        version: 'v1.35.2',
        workers: [1, 2, 3].map((at) => ({ name: `worker-${at}`, roles: ['worker'] })),
        steps: [{ action: 'reboot', node: 'worker-1', mode: 'graceful', duration: '4m' }],
      }),
      'dns-resolution',
    );
  assert.ok(of({}).length > 0);
  assert.equal(of({ preferSameNode: true }), []);
});

long(test)('both DNS pods are possibly, but not likely, in one of many batches', () => {
  const dns = {
    replicas: 2,
    spreading: 'preferred',
    tolerations: [],
    pods: [1, 8].map((at) => ({ name: `dns-${at}`, node: `worker-${at}` })),
  };
  const found = impactsOfKind(
    simulateSmall({
      spec: { dns },
      version: 'v1.34.2',
      workers: Array.from({ length: 12 }, (_, i) => ({ name: `worker-${i + 1}`, roles: ['worker'] })),
      steps: [
        {
          id: 'patch',
          each: { role: 'worker', batch: 2 },
          steps: [
            { action: 'drain', flags: { ignoreDaemonsets: true } },
            { action: 'reboot', mode: 'graceful', duration: '4m', gate: ['node-ready', 'pods-ready'] },
            { action: 'uncordon' },
          ],
        },
      ],
    }),
    'dns-resolution',
  );
  assert.equal([...new Set(found.map(({ certainty }) => certainty))], ['possible']);
});

const WORKERS = [1, 2, 3, 4, 5, 6].map((number) => `worker-${number}`);

long(test)('DNS pods without another node are simulated with and without a control-plane toleration', () => {
  const steps = [
    { id: 'taint', action: 'taint', nodes: WORKERS, taint: 'maint=true:NoExecute', duration: '5s' },
    { id: 'wait', action: 'wait', duration: '10m' },
    { id: 'untaint', action: 'taint', nodes: WORKERS, taint: 'maint:NoExecute-', duration: '5s' },
  ];
  const of = (more: object) => simulateSmall({ spec: { dns: { ...twoPods, ...more } }, version: 'v1.31.4', steps });
  const FACT = 'whether the DNS pods tolerate the taint of control-plane nodes';

  const unknown = of({});
  const [lost] = impactsOfKind(unknown, 'dns-resolution');
  assert.ok(lost!.to! < 60_000, `${lost!.to}`);
  assert.ok(lost!.worst.to! > 600_000, `${lost!.worst.to}`);
  const pivot = unknown.pivots.find(({ fact }) => fact === FACT);
  assert.match(pivot?.collect ?? '', /^kubectl .*deployments/);
  assert.is(pivot?.values.length, 2);

  const known = of({ tolerations: [{ key: 'CriticalAddonsOnly', operator: 'Exists' }] });
  assert.not.ok(known.assumptions.some(({ fact }) => fact === FACT));
  assert.ok(impactsOfKind(known, 'dns-resolution')[0]!.to! > 600_000);
  const taken = of({ tolerations: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] });
  assert.ok(impactsOfKind(taken, 'dns-resolution')[0]!.worst.to! < 120_000);
  const elsewhere = simulateSmall({
    spec: { dns: twoPods },
    version: 'v1.31.4',
    steps: [{ id: 'drain', action: 'drain', nodes: ['worker-1'], flags: { ignoreDaemonsets: true } }],
  });
  assert.not.ok(elsewhere.assumptions.some(({ fact }) => fact === FACT));
});

test('an assumed control-plane toleration does not cover a tainted worker', () => {
  const timeline = simulateSmall({
    spec: { dns: { ...twoPods, pods: [{ name: 'coredns-a', node: 'worker-1', ip: '10.244.1.2' }] } },
    workers: [{ name: 'worker-1' }, { name: 'gpu-1', taints: [{ key: 'gpu', effect: 'NoSchedule' }] }],
    version: 'v1.31.4',
    steps: [{ id: 'drain', action: 'drain', nodes: ['worker-1'], flags: { ignoreDaemonsets: true } }],
  });
  assert.not.ok(timeline.varied.some(({ values }) => values.includes('gpu-1') || values.includes('a worker')));
});

const drained = (version: string, dns: object, more: object = {}) =>
  impactsOfKind(
    simulateSmall({
      spec: { dns: { ...twoPods, ...dns }, ...more },
      version,
      steps: [{ id: 'drain', action: 'drain', nodes: ['worker-1', 'worker-2'], flags: { ignoreDaemonsets: true }, duration: '1m' }],
    }),
    'dns-resolution',
  ).filter(({ fraction }) => fraction > 0)[0]!;

long(test)('from kube-proxy 1.26, terminating DNS pods serve during their lameduck', () => {
  assert.equal([drained('v1.25.9', { lameduck: '20s' }).from, drained('v1.25.9', { lameduck: '20s' }).certainty], [1000, 'certain']);
  assert.is(drained('v1.26.0', { lameduck: '5s' }).from, 5000);
  const covered = drained('v1.31.4', { lameduck: '20s' });
  assert.equal([covered.from, covered.certainty], [20_000, 'possible']);
});

test('no lameduck outlasts the grace period', () => {
  const held = drained('v1.31.4', { lameduck: '40s' });
  assert.equal([held.from, held.worst.to], [30_000, 60_000]);
});

long(test)('DNS lookups fail at once if any kube-proxy lacks the fallback to terminating endpoints or has an unknown version', () => {
  const workers = [{ name: 'worker', count: 6, kubeProxyVersion: 'v1.25.9' }];
  const gate = [{ name: 'worker', count: 6, kubeProxy: { flags: { 'feature-gates': 'ProxyTerminatingEndpoints=false' } } }];
  for (const own of [workers, gate]) {
    const timeline = simulateSmall({
      workers: own,
      version: 'v1.26.3',
      spec: { dns: { ...twoPods, lameduck: '5s' } },
      steps: [{ id: 'drain', action: 'drain', nodes: ['worker-1', 'worker-2'], flags: { ignoreDaemonsets: true }, duration: '1m' }],
    });
    assert.is(impactsOfKind(timeline, 'dns-resolution').find(({ fraction }) => fraction > 0)?.from, 1000);
  }
});

long(test)('a roll over all workers may disrupt unlisted DNS pods together', () => {
  const pods = [{ name: 'coredns-a' }, { name: 'coredns-b' }];
  const roll = (batch: number) =>
    simulateSmall({
      workers: [{ name: 'worker', count: 12 }],
      spec: { dns: { provider: 'coredns', replicas: 2, pods } },
      version: 'v1.30.4',
      steps: [
        {
          id: 'roll',
          each: { role: 'worker', batch },
          steps: [{ action: 'drain', flags: { ignoreDaemonsets: true }, duration: '1m' }, { action: 'uncordon' }],
        },
      ],
    });
  const many = ({ fraction, pinned }: { fraction: number; pinned: boolean }) => fraction > 0 && !pinned;
  const timeline = roll(4);
  assert.equal(
    [
      ...new Set(
        impactsOfKind(timeline, 'dns-resolution')
          .filter(many)
          .map(({ certainty }) => certainty),
      ),
    ],
    ['possible'],
  );
  assert.ok(timeline.pivots.some(({ fact }) => fact === 'where the pods of DNS run'));
});

long(test)('a replacement likely goes to a worker without a replica, also among equivalent workers', () => {
  const workers = ['w-1', 'w-2', 'w-3', 'w-4'].map((name) => ({ name }));
  const timeline = simulateSmall({
    workers,
    version: 'v1.30.4',
    spec: {
      dns: {
        provider: 'coredns',
        pods: [
          { name: 'coredns-a', node: 'w-1' },
          { name: 'coredns-b', node: 'w-2' },
        ],
      },
      workloads: [
        {
          name: 'cart',
          namespace: 'shop',
          kind: 'Deployment',
          replicas: 2,
          pods: [
            { name: 'cart-0', node: 'w-3' },
            { name: 'cart-1', node: 'w-4' },
          ],
        },
      ],
    },
    steps: [
      {
        id: 'roll',
        each: { role: 'worker', batch: 1 },
        steps: [{ action: 'drain', flags: { ignoreDaemonsets: true } }, { action: 'reboot', duration: '5m' }, { action: 'uncordon' }],
      },
    ],
  });
  assert.equal(
    impactsOfKind(timeline, 'dns-resolution').filter(({ certainty, fraction }) => certainty !== 'possible' && fraction === 1),
    [],
  );
});

test('the chart shows possibly stale UDP flows only if they are the main impact of the outage', () => {
  const of = (nodes: readonly string[]) =>
    simulateSmall({
      spec: { dns: { ...twoPods, lameduck: '5s' } },
      version: 'v1.30.4',
      steps: [{ id: 'drain', action: 'drain', nodes, flags: { ignoreDaemonsets: true }, duration: '1m' }],
    });
  const ends = (timeline: ReturnType<typeof of>) => rowsOf(timeline, false).rows.flatMap(({ segments }) => segments.map(({ to }) => to));
  const all = of(['worker-1', 'worker-2']);
  assert.ok(impactsOfKind(all, 'dns-resolution').some(({ to, fraction }) => to === null && fraction === 0));
  assert.ok(ends(all).length > 0 && ends(all).every((to) => to !== null));
  const one = of(['worker-1']);
  assert.ok(ends(one).includes(null));
});

test('a roll over the nodes disrupts unlisted DNS pods', () => {
  const roll = (batch: number) =>
    impactsOfKind(
      simulateSmall({
        spec: { dns: { provider: 'coredns' } },
        steps: [{ id: 'roll', each: { role: 'worker', batch }, steps: [{ action: 'reboot', mode: 'abrupt', duration: '5m' }] }],
      }),
      'dns-resolution',
    );
  assert.ok(roll(2).length > 0);
  assert.ok(roll(2).every(({ cause }) => cause.some(({ event }) => /DNS pod \d (is terminated|goes down)/.test(event))));
});

test('DNS of OpenShift runs on each node: a drain does not move it', () => {
  const lost = (provider: string) =>
    impactsOfKind(
      simulateSmall({
        spec: { dns: { provider } },
        steps: [{ id: 'drain', action: 'drain', nodes: { role: 'worker' }, flags: { ignoreDaemonsets: true } }],
      }),
      'dns-resolution',
    ).length;
  assert.is(lost('openshift-dns'), 0);
  assert.ok(lost('coredns') > 0);
});

long(test)('a rollout waits for each new pod to be Ready, so lookups never fail', () => {
  const pods = [
    { name: 'dns-a', node: 'worker-1', ip: '10.244.1.10' },
    { name: 'dns-b', node: 'worker-2', ip: '10.244.2.10' },
  ];
  const timeline = simulateSmall({
    spec: { dns: { provider: 'coredns', workload: 'kube-system/Deployment/coredns', pods } },
    steps: [{ id: 'roll', action: 'rollout', workload: 'coredns' }],
  });
  assert.equal(
    impactsOfKind(timeline, 'dns-resolution').filter(({ fraction }) => fraction === 1),
    [],
  );
});

test.run();
