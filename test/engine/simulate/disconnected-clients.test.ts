/** Clients that are cut off because their only balancer is down, while the control plane keeps running. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { impactsOfKind, simulateSmall as small } from './small.js';
import { type Given, of, span, timelineOf } from './timeline.js';

const test = suite('simulate/disconnected-clients');

const haproxy = (hosts: string) =>
  `    - { name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], hosts: [${hosts}], onMarkedDown: shutdown-sessions,
        monitor: { interval: 2s, fall: 3, rise: 2 } }`;
const reboot = (node: string, duration: string, mode = 'abrupt') =>
  `{ id: lb, action: reboot, node: ${node}, mode: ${mode}, duration: ${duration} }`;
const simulateBalancerReboot = (more: Partial<Given>) =>
  timelineOf({ version: 'v1.30.4', balancers: haproxy('lb-1'), steps: [reboot('lb-1', '10m')], ...more });

test('while the only load balancer is down, every node goes NotReady after its grace period', () => {
  for (const mode of ['abrupt', 'graceful'])
    for (const [version, from] of [
      ['v1.30.4', 45],
      ['v1.32.4', 55],
    ] as const) {
      const timeline = simulateBalancerReboot({ version, steps: [reboot('lb-1', '10m', mode)] });
      const [missed, ...rest] = of(timeline, 'node-not-ready').filter(({ covered }) => !covered);
      assert.equal(rest, []);
      assert.equal(span(missed!), [from, 600], `${mode} ${version}`);
      assert.equal([missed!.nodes, missed!.exact, missed!.certainty, missed!.share], [23, true, 'likely', 1]);
      assert.equal(of(timeline, 'pod-eviction'), [], 'while all nodes are NotReady nothing is evicted');
    }
});

test('names a single load balancer instance as the cause and proposes a second one, but not if there are two', () => {
  const { counterfactuals, impacts } = simulateBalancerReboot({ steps: [reboot('lb-1', '10m')] });
  const [away] = impacts.filter(({ kind }) => kind === 'api-unavailable');
  assert.equal(
    away!.cause.map(({ label, hazard }) => [label, hazard]),
    [['lb-1, the only machine of the load balancer api, goes down', 'balancer/only-instance-stopped']],
  );
  const second = counterfactuals.find(({ change }) => change.startsWith('add a standby instance of api'))!;
  assert.ok(second.helps);
  assert.ok(second.remains['api-unavailable']! <= 15_000);
  assert.is(second.remains['node-not-ready'], undefined);
  const two = simulateBalancerReboot({ balancers: haproxy('lb-1, lb-2') }).counterfactuals;
  assert.not.ok(two.some(({ change }) => change.startsWith('add a standby instance')));
});

test('an outage or failover within the grace period has no effect on nodes', () => {
  const likely = (given: Partial<Given>) =>
    of(simulateBalancerReboot(given), 'node-not-ready').filter(({ certainty }) => certainty !== 'possible');
  assert.equal(likely({ steps: [reboot('lb-1', '40s')] }), []);
  assert.equal(likely({ balancers: haproxy('lb-1, lb-2') }), []);
  const { assumptions } = simulateBalancerReboot({ balancers: haproxy('lb-1, lb-2') });
  assert.not.ok(
    assumptions.some(({ fact }) => fact.includes('kube-controller-manager')),
    'not asked for a takeover of seconds',
  );
});

test('the node controller must reach the API to mark nodes NotReady', () => {
  const more = (installer: string) => `  controlPlane: { installer: ${installer} }`;
  const certainty = (given: Partial<Given>) => of(simulateBalancerReboot(given), 'node-not-ready').map((impact) => impact.certainty);
  assert.equal(certainty({ more: more('kubeadm') }), ['certain'], 'its own API server, from 1.20 on');
  assert.equal(certainty({ more: more('kubeadm'), version: 'v1.19.16' }), [], 'through the balancer, as the kubelets');
  assert.equal(certainty({ more: more('kops') }), ['likely']);
});

test('no node is marked NotReady while every API server is down', () => {
  const steps = ['{ id: all, action: reboot, nodes: [cp-1, cp-2, cp-3], batch: 3, mode: graceful, duration: 10m, downtime: 9m }'];
  const timeline = simulateBalancerReboot({ steps });
  assert.equal(of(timeline, 'node-not-ready'), []);
  assert.equal(of(timeline, 'service-routing-stale'), []);
});

test('if control-plane kubelets bypass the failed load balancer, a large cluster evicts pods and a small one does not', () => {
  const gate = 'kubelet: { featureGates: { ControlPlaneKubeletLocalMode: true } }';
  const versions = 'kubeletVersion: v1.33.4, kubeProxyVersion: v1.33.4';
  const run = (workers: number) =>
    timelineOf({
      version: 'v1.33.4',
      masters: 0,
      workers,
      balancers: haproxy('lb-1'),
      nodes: ['cp-1', 'cp-2', 'cp-3'].map((name) => `{ name: ${name}, roles: [control-plane], ${versions}, ${gate} }`),
      steps: [reboot('lb-1', '10m')],
    });
  assert.equal(
    of(run(20), 'node-not-ready').map(({ nodes }) => nodes),
    [20],
  );
  assert.equal(of(run(20), 'pod-eviction'), []);
  assert.equal(of(run(80), 'pod-eviction').map(span), [[355, 600]]);
});

test('a balancer with unknown members is assumed to front the control plane, which is reported', () => {
  const vague = (members: string) =>
    timelineOf({
      version: 'v1.30.4',
      balancers: `    - { name: api, vendor: f5-bigip, fronts: kube-apiserver, serviceDownAction: none, monitor: { type: tcp, interval: 5s, timeout: 16s }${members} }`,
      steps: ['{ id: both, action: reboot, nodes: [worker-1, worker-2], mode: graceful, duration: 10m }'],
    });
  for (const members of ['', ', members: [{ address: 10.9.9.9 }]']) {
    const timeline = vague(members);
    for (const kind of ['node-not-ready', 'service-routing-stale', 'api-unavailable'] as const) assert.equal(of(timeline, kind), [], kind);
    assert.ok(timeline.assumptions.some(({ fact, assumed }) => fact === 'members of api' && assumed === 'the control-plane nodes'));
  }
  const nobody = vague(', members: []');
  assert.ok(of(nobody, 'node-not-ready').length > 0, 'kubelets that start again find nobody');
});

test('a kubelet that uses its local API server misses heartbeats only while that one is stopped', () => {
  const stopped = (gate: string, duration = '20m', action = 'action: run, command: x, affects: { components: [kube-apiserver] }') =>
    timelineOf({
      version: 'v1.33.4',
      masters: 0,
      workers: 20,
      balancers: haproxy('lb-1, lb-2'),
      nodes: ['cp-1', 'cp-2', 'cp-3'].map(
        (name) => `{ name: ${name}, roles: [control-plane], kubeletVersion: v1.33.4, kubeProxyVersion: v1.33.4${gate} }`,
      ),
      steps: [`{ id: stop, ${action}, node: cp-1, mode: graceful, duration: ${duration} }`],
    });
  const missed = (timeline: ReturnType<typeof stopped>, kind: 'node-not-ready' | 'pod-eviction') =>
    of(timeline, kind).map((impact) => [impact.class, impact.nodes, ...span(impact), impact.certainty]);
  const local = ', kubelet: { featureGates: { ControlPlaneKubeletLocalMode: true } }';
  const twenty = stopped(local);
  assert.equal(missed(twenty, 'node-not-ready'), [[{ node: 'cp-1' }, 1, 55, 1200, 'certain']]);
  assert.match(of(twenty, 'node-not-ready')[0]!.cause.at(-1)!.label!, /only the local API server/);
  assert.equal(missed(twenty, 'pod-eviction'), [[{ node: 'cp-1' }, 1, 355, 1200, 'possible']], 'what runs there is not known');
  assert.equal(missed(stopped(local, '40s'), 'node-not-ready'), []);
  assert.equal(missed(stopped(local.replace('true', 'false')), 'node-not-ready'), [], 'through the balancer another answers');
  assert.equal(missed(stopped(''), 'node-not-ready'), [[{ node: 'cp-1' }, 1, 55, 1200, 'possible']], 'nobody says which it asks');
  assert.ok(stopped('').pivots.some(({ fact }) => fact === 'which API server the control-plane kubelets connect to'));
  const by = (installer: string, balancers = haproxy('lb-1, lb-2')) =>
    missed(
      timelineOf({
        version: 'v1.30.4',
        balancers,
        more: `  controlPlane: { installer: ${installer} }`,
        steps: ['{ id: stop, action: restart, component: kube-apiserver, node: cp-1, duration: 20m }'],
      }),
      'node-not-ready',
    ).length;
  assert.equal([by('kops'), by('kubespray'), by('kubespray', ''), by('kubeadm')], [1, 0, 1, 0], 'some have always had them ask 127.0.0.1');
  const upgraded = (more = '') => stopped(local, '20m', `action: upgrade, component: kube-apiserver, to: v1.33.5${more}`);
  assert.ok(
    of(upgraded(), 'node-not-ready').every(({ covered }) => covered),
    'away for a moment within the step',
  );
  assert.equal(missed(upgraded(', downtime: 2m'), 'node-not-ready'), [[{ node: 'cp-1' }, 1, 55, 120, 'certain']]);
  assert.equal(missed(stopped(local, '20m', 'action: reboot'), 'node-not-ready'), [], 'it goes and comes with its host');
});

test('disconnected kube-proxies get no updates until the balancer is back', () => {
  const stale = of(simulateBalancerReboot({}), 'service-routing-stale');
  assert.equal(stale.map(span), [[0, 600]]);
  assert.equal(
    stale.map(({ nodes, exact, endedBy }) => [nodes, exact, endedBy]),
    [[23, true, 'api accepts connections again']],
  );
});

test('a load balancer without members disconnects its clients', () => {
  const member = (host: string, operation: string, more = '') =>
    `{ id: ${operation}-${host}, action: lb-member, member: ${host}, operation: ${operation}, duration: 10s${more} }`;
  const steps = [
    member('cp-1', 'force-offline'),
    member('cp-2', 'force-offline'),
    member('cp-3', 'force-offline', ', wait: 10m'),
    member('cp-1', 'enable'),
  ];
  const missed = (more = {}) =>
    of(simulateBalancerReboot({ steps, ...more }), 'node-not-ready').map((impact) => [...span(impact), impact.nodes, impact.certainty]);
  // HAProxy closes the sessions of members in maintenance, so by then every connection is on the last one.
  assert.equal(missed(), [[65, 630, 23, 'likely']]);
  assert.equal(missed({ version: 'v1.19.16', more: '  controlPlane: { installer: kubeadm }' }), []);
});

test('kubelets that restart while their balancer is down have missed heartbeats since it stopped', () => {
  const steps = [
    `{ parallel: [${reboot('lb-1', '10m')}, { id: k, action: restart, component: kubelet, nodes: { role: worker }, duration: 5m }] }`,
  ];
  assert.equal(of(simulateBalancerReboot({ steps }), 'node-not-ready').map(span)[0], [45, 600]);
});

test('an endpoint on one API server disconnects every node when that server stops, but not when another does', () => {
  const struck = (node: string, more: Record<string, unknown> = {}) => {
    const timeline = small({
      spec: { loadBalancers: [], controlPlane: { endpoint: 'https://cp-1:6443' }, ...more },
      steps: [{ id: 'reboot', action: 'reboot', node, mode: 'graceful', duration: '3m' }],
    });
    return [
      impactsOfKind(timeline, 'node-not-ready').reduce((sum, { nodes }) => sum + nodes, 0),
      impactsOfKind(timeline, 'api-unavailable').some(({ fraction }) => fraction === 1),
      timeline.assumptions.some(({ fact }) => fact === 'how nodes reach the API'),
    ];
  };
  assert.equal(struck('cp-1'), [9, true, false]);
  assert.equal(struck('cp-2'), [0, false, false]);
  assert.equal(struck('cp-1', { kubernetesVersion: 'v1.30.4+k3s1' }), [0, false, true], 'agents of k3s know every server');
  assert.equal(struck('cp-1', { controlPlane: { endpoint: 'api.example:6443' } }), [0, false, true], 'nobody knows where that leads');
  const { counterfactuals } = small({
    spec: { loadBalancers: [], controlPlane: { endpoint: 'cp-1:6443' } },
    steps: [{ id: 'reboot', action: 'reboot', node: 'cp-1', mode: 'graceful', duration: '3m' }],
  });
  assert.ok(counterfactuals.some(({ change, helps }) => helps && change.startsWith('give all nodes an endpoint')));
});

test('moving a balancer to another address disconnects the clients of the old one', () => {
  const moved = (endpoint = '', address = '10.0.0.99') =>
    of(
      timelineOf({
        version: 'v1.30.4',
        balancers: haproxy('lb-1').replace('{ name: api,', '{ name: api, address: 10.0.0.10,'),
        more: endpoint === '' ? '' : `  controlPlane: { endpoint: "${endpoint}" }`,
        steps: [`{ id: move, action: configure, set: { loadBalancers/api/address: ${address} } }`],
      }),
      'api-unavailable',
    ).map(({ to, certainty }) => [to, certainty]);
  assert.equal(moved('10.0.0.10:6443'), [[null, 'certain']]);
  assert.equal(moved(), [[null, 'likely']]);
  assert.equal(moved('api.example.com:6443'), [[null, 'possible']], 'whether the name follows is not known');
  assert.equal(moved('10.0.0.10:6443', '10.0.0.10'), []);
});

test.run();
