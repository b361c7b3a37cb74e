/**
 * When clients detect that their API server stopped abruptly, for real balancers and kernels. Each expectation is derived by hand from the
 * timers, and test/lab measures the same with shorter ones.
 */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { explore } from '../../../src/engine/simulate/explore/explore.js';
import type { FailureDetection } from '../../../src/engine/simulate/connections/stale-episodes.js';
import { retransmissionTimeoutAt, nextKeepAliveProbeAt, nextRetransmissionAt } from '../../../src/model/tcp-timers.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { intervals, simulateTexts, readTexts } from './story.js';
import { long } from '../../long.js';

const test = suite('dead connections');

const HAPROXY = 'vendor: haproxy, monitor: none, onMarkedDown: none, srvtcpka: false';
/** A kube-proxy without the health check, which sends nothing. */
const SILENT = 'kubeletVersion: v1.24.9, kubeProxyVersion: v1.18.6';
/** A kubelet without the health check, which writes every 10 s and never closes connections. */
const WRITING = `${SILENT}, kubelet: { environment: { HTTP2_READ_IDLE_TIMEOUT_SECONDS: "0" } }`;
const PINGING = 'kubeletVersion: v1.24.9, kubeProxyVersion: v1.24.9';

const inventory = (balancer: string, node: string, more: { nodes?: string; server?: string } = {}) => `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: small }
spec:
  kubernetesVersion: v1.24.9
  nodes:
    - { name: cp-1, roles: [control-plane], ${node}${more.server ?? ''} }
    - { name: cp-2, roles: [control-plane], ${node} }
    - { name: worker, count: 30, ${node} }
${more.nodes ?? ''}
  loadBalancers:
    - { name: vip, fronts: kube-apiserver, members: [cp-1, cp-2], ${balancer} }
`;
const plan = (...steps: readonly string[]) => `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: small }
spec:
  inventory: inventory.yaml
  steps:
${steps.map((step) => `    - { ${step} }\n`).join('')}`;
const GONE = 'id: stop, action: shutdown, node: cp-1, mode: abrupt, duration: 0s';
const back = (after: string, ready = '30m') => `id: stop, action: reboot, node: cp-1, mode: abrupt, downtime: ${after}, duration: ${ready}`;

/** The failure detections of cp-1's clients in each timing scenario. */
function detectionsOf(component: FailureDetection['component'], text: string, ...steps: readonly string[]): FailureDetection[][] {
  const { pairs } = readTexts(text, plan(...steps));
  const { runs } = runToCompletion(explore(pairs[0]!.inventory, pairs[0]!.plan, 256));
  return runs.map((run) => run.failureDetections.filter((one) => one.component === component && one.backend === 'cp-1'));
}

/** The shortest and longest time in seconds until cp-1's clients first detect the failure, or `never`. */
function seconds(component: FailureDetection['component'], text: string, ...steps: readonly string[]): readonly [number, number] | 'never' {
  const times = detectionsOf(component, text, ...steps).flatMap(([first]) => (first ? [(first.to - first.from) / 1000] : []));
  return times.length === 0 ? 'never' : [Math.min(...times), Math.max(...times)];
}

test('1: a returned host is noticed only through a packet, and never behind a firewall that drops it', () => {
  assert.is(seconds('kube-proxy', inventory(HAPROXY, SILENT), back('2m', '3m')), 'never');
  // The PING follows at most 30 s after the last frame. The host is back after 10 s and resets it, which saves the 15 s timeout.
  const pinged = seconds('kube-proxy', inventory(HAPROXY, PINGING), back('10s', '3m'));
  assert.is(pinged[1], 30);
  assert.is(seconds('kube-proxy', inventory(HAPROXY, PINGING), GONE)[1], 45);
  const routed = 'vendor: ipvs, monitor: none';
  assert.equal(seconds('kube-proxy', inventory(routed, SILENT), back('2m')), [150, 150]);
  assert.equal(seconds('kube-proxy', inventory(routed, SILENT, { server: ', dropsUnknownConnections: true' }), back('2m')), [300, 300]);
});

test("a client's PING restarts the idle timer of a proxy", () => {
  const longest = (timeout: string, client: string) =>
    seconds('kube-proxy', inventory(`${HAPROXY}, timeouts: { client: ${timeout}, server: ${timeout} }`, client), GONE)[1];
  assert.is(longest('35s', PINGING), 45);
  assert.is(longest('20s', PINGING), 20);
  assert.is(longest('35s', SILENT), 35);
  const early = `${PINGING}, kubeProxy: { environment: { HTTP2_READ_IDLE_TIMEOUT_SECONDS: "2" } }`;
  assert.is(longest('3s', early), 5);
  assert.is(seconds('kube-proxy', inventory('vendor: nginx, timeouts: { proxy: 35s }', PINGING), GONE)[1], 45);
});

test('2: a full proxy relays a server-side reset at once, and with pass-through the client gets the RST itself', () => {
  const keepAlive = 'vendor: f5-bigip, serviceDownAction: none, tcp: { keepAliveInterval: 60s, keepAlivesRefreshIdle: true }';
  const relayed = detectionsOf('kube-proxy', inventory(keepAlive, SILENT), back('10s')).flat();
  assert.ok(relayed.every(({ to, why }) => to === 60_000 && /reset that closes the client connection/.test(why)));
  const direct = detectionsOf('kube-proxy', inventory('vendor: ipvs, monitor: none', SILENT), back('10s')).flat();
  assert.ok(
    direct.length > 0 &&
      direct.every(({ to, why }) => to === 40_000 && /TCP keepalive from kube-proxy v1.18.6 .* gets a TCP reset/.test(why)),
  );
});

test('3: mark-down takes the wait for a check, the timeouts and the pauses, but refused checks fail at once', () => {
  const kills = 'vendor: haproxy, onMarkedDown: shutdown-sessions, srvtcpka: false';
  assert.equal(seconds('kube-proxy', inventory(`${kills}, monitor: { interval: 2s, fall: 3 }`, SILENT), GONE), [10, 12]);
  assert.equal(seconds('kube-proxy', inventory(`${kills}, monitor: { interval: 2s, fall: 3, fastinter: 500ms }`, SILENT), GONE), [7, 9]);
  const f5 = 'vendor: f5-bigip, serviceDownAction: reset, monitor: { type: tcp, interval: 5s, timeout: 16s }';
  assert.equal(seconds('kube-proxy', inventory(f5, SILENT), GONE), [11, 16]);
  // Only the process stops, so its kernel refuses the checks, and mark-down takes only the initial wait and two pauses.
  const stopped = plan('id: stop, action: restart, component: kube-apiserver, node: cp-1, duration: 5m');
  const hangs = (monitor: string) =>
    intervals(simulateTexts(inventory(`${kills}, monitor: ${monitor}`, SILENT), stopped), 'api-unavailable');
  assert.equal(hangs('{ interval: 2s, fall: 3 }'), { all: ['0:00 to 0:06, 1/2'] });
});

test('4: an outage shorter than the mark-down closes nothing', () => {
  const kills = 'vendor: haproxy, onMarkedDown: shutdown-sessions, srvtcpka: false, monitor: { interval: 2s, fall: 3 }';
  assert.is(seconds('kube-proxy', inventory(kills, SILENT), back('5s', '8s')), 'never');
});

test('5: idle timers count from the last byte, and timeout client only sends a FIN to the server', () => {
  const idle = (timeouts: string) => inventory(`${HAPROXY}, timeouts: ${timeouts}`, SILENT);
  assert.equal(seconds('kube-proxy', idle('{ client: 30s, server: 50s }'), GONE), [50, 50]);
  assert.equal(seconds('kube-proxy', idle('{ server: 50s }'), GONE), [50, 50]);
  assert.equal(seconds('kube-proxy', idle('{ client: 30s, server: 50s, tunnel: 1h }'), back('1m')), [3600, 3600]);
  // The FIN is sent after 30 s and times out 933 s later. If the host is back after 40 s, the sixth retransmission, at 13.3 s, gets a RST.
  assert.equal(seconds('kube-proxy', idle('{ client: 30s }'), GONE), [962.992, 962.992]);
  assert.equal(seconds('kube-proxy', idle('{ client: 30s }'), back('40s')), [43.312, 43.312]);
  // Client writes reset the timers, so only retransmission detects the failure.
  const busy = inventory(`${HAPROXY}, timeouts: { tunnel: 50s }`, WRITING);
  assert.equal(seconds('kubelet', busy, GONE), [932.992, 942.992]);
  const nginx = inventory('vendor: nginx, timeouts: { proxy: 10m }', SILENT);
  assert.equal(seconds('kube-proxy', nginx, back('1m', '2m')), [600, 600]);
});

test('6: data in flight suppresses keepalives, and backoff can delay the first retransmission after a return', () => {
  const probing = inventory(
    `${HAPROXY.replace('srvtcpka: false', 'srvtcpka: true')}, sysctl: { net.ipv4.tcp_keepalive_time: 60, net.ipv4.tcp_keepalive_intvl: 10, net.ipv4.tcp_keepalive_probes: 3 }`,
    WRITING,
  );
  assert.equal(seconds('kube-proxy', probing, GONE), [90, 90]);
  assert.equal(seconds('kube-proxy', probing, back('65s')), [70, 70]);
  // The heartbeat went out within 10 s and is sent again 53, 106 and 213 s after that.
  assert.equal(seconds('kubelet', probing, GONE), [932.992, 942.992]);
  assert.equal(seconds('kubelet', probing, back('50s')), [53.248, 63.248]);
  assert.equal(seconds('kubelet', probing, back('120s')), [212.992, 222.992]);
  assert.equal(
    seconds('kubelet', inventory('vendor: ipvs, monitor: none', `${WRITING}, sysctl: { net.ipv4.tcp_retries2: 8 }`), GONE),
    [106.496, 116.496],
  );
});

test('7: a pass-through flow stays on its dead member unless its entry is deleted, and then the next packet gets a RST', () => {
  const lvs = (more = '') => inventory(`vendor: ipvs, monitor: { interval: 6s, fall: 1 }${more}`, SILENT);
  assert.equal(seconds('kube-proxy', lvs(), GONE), [300, 300]);
  // Marked down 6 to 12 s after the stop, and a keepalive every 30 s.
  assert.equal(seconds('kube-proxy', lvs(', expireNodestConn: true'), GONE), [36, 42]);
  const deleted = seconds(
    'kube-proxy',
    lvs(),
    GONE,
    'action: wait, duration: 1m',
    'action: lb-connections, loadBalancer: vip, member: cp-1, duration: 0s',
  );
  assert.equal(deleted, [90, 90]);
});

test('8: a reconnect before mark-down may hang on the dead member: once with redispatch, repeatedly without', () => {
  const late = `vendor: haproxy, onMarkedDown: none, srvtcpka: false, monitor: { interval: 10s, fall: 3 }`;
  const timeouts = 'timeouts: { connect: 2s, tunnel: 20s }';
  const of = (more: string) =>
    [
      ...new Set(
        detectionsOf('kube-proxy', inventory(`${late}, ${timeouts}${more}`, SILENT), GONE)
          .flat()
          .map(({ to }) => to / 1000),
      ),
    ].sort((a, b) => a - b);
  // Detected after 20 s. Half of the clients then reconnect to the dead member.
  assert.equal(of(', redispatch: true'), [20, 22]);
  // Without redispatch, HAProxy tries four times for 2 s. The mark-down comes within 60 s and does not abort a pending connect.
  assert.equal(of(', redispatch: false'), [20, 28, 36, 44, 52, 60]);
});

test('the kernel: retransmissions double from 208 ms to 120 s, tcp_retries2 15 gives up after 933 s', () => {
  assert.equal([0, 209, 417, 900, 107_000, 213_000].map(nextRetransmissionAt), [208, 416, 832, 1664, 212_992, 332_992]);
  assert.equal(
    [3, 4, 5, 8, 15].map((count) => retransmissionTimeoutAt(count)),
    [6656, 6656, 13_312, 106_496, 932_992],
  );
  assert.is(retransmissionTimeoutAt(15, 30_000), 30_000);
  const probes = { idle: 60_000, interval: 10_000, probes: 3 };
  assert.equal(
    [0, 60_000, 60_001, 80_000, 80_001].map((from) => nextKeepAliveProbeAt(probes, from)),
    [60_000, 60_000, 70_000, 80_000, undefined],
  );
});

const PAIR = 'hosts: [lb-1, lb-2], failover: 3s';
const LOSE = 'id: stop, action: reboot, node: lb-1, mode: abrupt, duration: 10m, downtime: 5m';

test('F5 drop: the next client packet gets a RST or is dropped, and server-side events no longer reach the client', () => {
  const f5 = (action: string) =>
    inventory(
      `vendor: f5-bigip, serviceDownAction: ${action}, monitor: { type: tcp, interval: 5s, timeout: 16s }, tcp: { keepAliveInterval: 1800s, idleTimeout: indefinite }`,
      SILENT,
    );
  assert.equal(seconds('kube-proxy', f5('none'), back('2m')), [1800, 1800]);
  // Marked down after 11 to 16 s; the kernel's next keepalive comes at most 30 s later.
  const learn = detectionsOf('kube-proxy', f5('drop'), back('2m')).map(([first]) => first && [(first.to - first.from) / 1000, first.why]);
  assert.equal([...new Set(learn.map((one) => one?.[0]))], [46, 41, undefined]);
  assert.match(String(learn[0]![1]), /silently drops its connections; the next packet from kube-proxy v1.18.6 gets a TCP reset/);
});

test('clients detect the loss of the active instance by their keepalives, unless connections are mirrored', () => {
  const f5 = (more: string) =>
    inventory(`vendor: f5-bigip, serviceDownAction: none, monitor: { type: tcp, interval: 5s, timeout: 16s }, ${PAIR}${more}`, SILENT);
  const lost = simulateTexts(f5(''), plan(LOSE));
  assert.equal(intervals(lost, 'service-routing-stale'), { vip: ['0:00 to 0:33'] });
  assert.equal(intervals(lost, 'api-unavailable'), { all: ['0:00 to 0:03, all'] });
  const mirrored = simulateTexts(f5(', mirroring: true'), plan(LOSE));
  assert.equal(intervals(mirrored, 'service-routing-stale'), {});
  const switched = simulateTexts(f5(''), plan('id: switch, action: failover, loadBalancer: vip, duration: 5s'));
  assert.equal(intervals(switched, 'service-routing-stale'), { vip: ['0:00 to 0:30'] });
});

test('a failover without a known standby may leave the API unreachable', () => {
  const switched = (more: string) =>
    simulateTexts(
      inventory(`${HAPROXY}${more}`, SILENT),
      plan('id: switch, action: failover, loadBalancer: vip, duration: 5s'),
    ).impacts.flatMap(({ kind, certainty, to }) => (kind === 'api-unavailable' ? [[certainty, to]] : []));
  assert.equal(switched(''), [['possible', null]]);
  assert.equal(switched(', hosts: [lb-1]'), [['possible', null]]);
  assert.equal(switched(', hosts: [lb-1, lb-2]'), []);
});

test('rebooting a single balancer makes the API unreachable', () => {
  const single = inventory(`${HAPROXY}, hosts: [lb-1]`, SILENT);
  const lost = simulateTexts(single, plan(LOSE));
  // Its kernel is back after 5 min and would reset keepalives, but the clients have timed out after 300 s.
  assert.equal(intervals(lost, 'api-unavailable'), { all: ['0:00 to 10:00, all'] });
  const graceful = simulateTexts(single, plan(LOSE.replace('abrupt', 'graceful')));
  // Whether or not connections are closed, kube-proxy gets no updates until the balancer is back.
  assert.equal(intervals(graceful, 'service-routing-stale'), { vip: ['0:00 to 10:00'] });
  assert.equal(intervals(graceful, 'api-unavailable'), { all: ['0:00 to 10:00, all'] });
});

long(test)('a /readyz monitor keeps members down for exactly the versions with the /readyz defect', () => {
  const f5 = inventory(
    'vendor: f5-bigip, serviceDownAction: reset, monitor: { type: https, interval: 5s, timeout: 16s, path: /readyz }',
    SILENT,
  );
  const to = (version: string) =>
    simulateTexts(f5, plan(`id: up, action: upgrade, component: kube-apiserver, to: ${version}, duration: 2m`));
  const fooled = to('v1.18.6').impacts.filter(
    ({ kind, fraction, to: end }) => kind === 'api-unavailable' && fraction === 1 && end === null,
  );
  assert.is(fooled.length, 1);
  assert.match(fooled[0]!.cause.map(({ event }) => event).join(), /where \/readyz fails although it serves requests/);
  for (const version of ['v1.18.5', 'v1.18.8'])
    assert.equal(
      to(version).impacts.filter(({ kind, to: end }) => kind === 'api-unavailable' && end === null),
      [],
      version,
    );
});

long(test)(
  'API servers that already have the /readyz defect may stay marked down after a restart, but this is only possible, not likely',
  () => {
    const f5 = (version: string) =>
      inventory(
        'vendor: f5-bigip, serviceDownAction: reset, monitor: { type: https, interval: 5s, timeout: 16s, path: /readyz }',
        SILENT,
      ).replace('kubernetesVersion: v1.24.9', `kubernetesVersion: ${version}`);
    const reboot = (node: string) => `id: ${node}, action: reboot, node: ${node}, mode: abrupt, duration: 3m`;
    const dark = (version: string) =>
      simulateTexts(f5(version), plan(reboot('cp-1'), reboot('cp-2'))).impacts.filter(
        ({ kind, fraction, worst }) => kind === 'api-unavailable' && fraction === 1 && worst.to === null,
      );
    const found = dark('v1.18.6');
    assert.ok(found.length > 0 && found.every(({ certainty, to }) => certainty === 'possible' || to !== null));
    assert.equal(dark('v1.18.8'), []);
  },
);

test('a balancer that closes the connections of a disabled member leaves no stale clients when its host stops', () => {
  const out = (operation: string, wait: string) =>
    `id: out, action: lb-member, loadBalancer: vip, member: cp-1, operation: ${operation}, duration: 0s, wait: ${wait}`;
  const left = (balancer: string, operation: string, wait: string) =>
    detectionsOf('kube-proxy', inventory(balancer, SILENT), out(operation, wait), GONE, 'id: rest, action: wait, duration: 20m').flat()
      .length > 0;
  const nlb = (ends: boolean) =>
    `vendor: aws-nlb, monitor: none, connectionTermination: true${ends ? ', deregistrationTermination: true' : ''}`;
  assert.not.ok(left(nlb(true), 'remove', '301s'));
  assert.ok(left(nlb(true), 'remove', '299s'), 'before the deregistration delay of 300 s has passed');
  assert.ok(left(nlb(false), 'remove', '301s'));
  const haproxy = (marked: string) =>
    `vendor: haproxy, monitor: { type: tcp, interval: 2s }, onMarkedDown: ${marked}, srvtcpka: true, srvtcpkaIdle: 30s`;
  assert.not.ok(left(haproxy('shutdown-sessions'), 'force-offline', '1s'));
  assert.ok(left(haproxy('shutdown-sessions'), 'disable', '1s'), 'a drained server keeps its sessions');
  assert.ok(left(haproxy('none'), 'force-offline', '1s'));
  const lvs = (expire: boolean) => `vendor: ipvs, monitor: none, expireNodestConn: ${expire}`;
  assert.not.ok(left(lvs(true), 'remove', '1s'));
  assert.ok(left(lvs(true), 'disable', '1s'), 'weight 0: the entry has its server still');
  assert.ok(left(lvs(false), 'remove', '1s'));
});

long(test)('a flow that the load balancer silently times out is detected by the next keepalive, unless such packets are dropped', () => {
  const f5 = (more: string) => `vendor: f5-bigip, serviceDownAction: none, monitor: none, ${more}`;
  const idle = (mode: string, tells: boolean) =>
    seconds(
      'kube-proxy',
      inventory(
        f5(
          `mode: ${mode}, tcp: { idleTimeout: 100s, keepAliveInterval: disabled, keepAlivesRefreshIdle: false, resetOnTimeout: ${tells} }`,
        ),
        SILENT,
      ),
      GONE,
    );
  assert.equal(idle('proxy', true), [100, 100]);
  assert.equal(idle('proxy', false), [130, 130]);
  assert.equal(idle('pass-through', true), [100, 100]);
  assert.equal(idle('pass-through', false), [130, 130]);
  // Keepalives reset the idle timer of a pass-through flow, so detection takes 30 s plus nine probes.
  const kept = f5('mode: pass-through, tcp: { idleTimeout: 100s }');
  assert.equal(seconds('kube-proxy', inventory(kept, SILENT), GONE), [300, 300]);
});

test('with loose initialization, another member resets a flow that fastL4 has dropped', () => {
  const why = (loose: boolean) =>
    detectionsOf(
      'kube-proxy',
      inventory(
        `vendor: f5-bigip, mode: pass-through, serviceDownAction: drop, monitor: { type: tcp, interval: 5s, timeout: 16s }, tcp: { looseInitialization: ${loose} }`,
        SILENT,
      ),
      GONE,
    ).flat()[0]!.why;
  assert.match(why(true), /silently drops its connections; the next packet from kube-proxy v1.18.6 goes to another member/);
  assert.match(why(false), /silently drops its connections; the next packet from kube-proxy v1.18.6 gets a TCP reset/);
});

test('restarting a balancer process closes its connections, and a pair fails over', () => {
  const outages = (balancer: string, component: string) => {
    const { pairs } = readTexts(
      inventory(`${balancer}, monitor: none, hosts: [lb-1]`, PINGING),
      plan(`id: again, action: restart, component: ${component}, node: lb-1, duration: 20s`),
    );
    const { likely: run } = runToCompletion(explore(pairs[0]!.inventory, pairs[0]!.plan, 256));
    return {
      api: run.intervals.filter(({ kind }) => kind === 'api-unavailable').map(({ from, to }) => [from, to]),
      heard: run.failureDetections.length,
    };
  };
  for (const [vendor, component] of [
    ['haproxy', 'haproxy'],
    ['nginx', 'nginx'],
  ]) {
    const { api, heard: late } = outages(`vendor: ${vendor}`, component!);
    assert.equal(api, [[0, 20_000]], component);
    assert.is(late, 0, 'it closes what it has: nobody is left on a dead connection');
  }
  // LVS forwards packets. keepalived withdraws the address, and open connections get no reply until it is back.
  assert.equal(outages('vendor: keepalived', 'keepalived').api, [[0, 20_000]]);
  assert.equal(outages('vendor: haproxy', 'kubelet').api, [], 'another process of the machine is none of the balancer');
});

test.run();
