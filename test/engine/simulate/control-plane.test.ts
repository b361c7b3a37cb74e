import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { type Given, of, span, timelineOf } from './timeline.js';

const test = suite('the control plane');
const READY = 'monitor: { type: https, interval: 2s, fall: 3, path: /readyz }';
const haproxy = (monitor: string, more = '') =>
  `    - { name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], ${monitor}${more} }`;
const flags = (delay: string) => `  controlPlane: { apiserver: { flags: { shutdown-delay-duration: ${delay} } } }`;
const restart = '{ id: again, action: restart, component: kube-apiserver, node: cp-1, duration: 2m }';
const STACKED = '  etcd: { topology: stacked, rejoin: 0s }';
const outages = (given: Given, kind: Parameters<typeof of>[1] = 'api-unavailable') =>
  of(timelineOf(given), kind).map((impact) => `${span(impact).join('-')} ${impact.fraction.toFixed(2)} ${impact.certainty}`);

test('without a shutdown delay new connections go to the stopped API server until it is marked down', () => {
  // The kernel refuses connections, so each check fails at once: two intervals of 2 s, plus the offset.
  const given = { balancers: haproxy(READY, ', onMarkedDown: none'), more: flags('0s'), steps: [restart] };
  assert.equal(outages(given), ['0-6 0.33 certain']);
});

test('a shutdown delay longer than the detection time refuses no connection, if the health check uses /readyz', () => {
  assert.equal(outages({ balancers: haproxy(READY, ', onMarkedDown: none'), more: flags('30s'), steps: [restart] }), []);
  const blind = { balancers: haproxy(READY.replace('/readyz', '/healthz'), ', onMarkedDown: none'), more: flags('30s'), steps: [restart] };
  assert.equal(outages(blind), ['30-36 0.33 certain'], 'a monitor that asks anything else sees it only when it has gone');
});

test('a shutdown delay shorter than the detection time leaves an outage as long as the difference', () => {
  assert.equal(outages({ balancers: haproxy(READY, ', onMarkedDown: none'), more: flags('5s'), steps: [restart] }), ['5-6 0.33 certain']);
});

test('closing connections at mark-down also cuts those that still work', () => {
  const timeline = timelineOf({ balancers: haproxy(READY, ', onMarkedDown: shutdown-sessions'), more: flags('30s'), steps: [restart] });
  const cuts = of(timeline, 'api-unavailable');
  assert.ok(cuts.length > 0);
  assert.ok(cuts.every(({ from, covered }) => from < 30_000 && covered === true));
  assert.ok(cuts.some(({ cause }) => cause.some(({ event }) => event.includes('while the API server is still serving'))));
});

test('an unknown shutdown delay is reported as an assumption', () => {
  const assumesDelay = (more: string) =>
    timelineOf({ more, steps: [restart] }).assumptions.some(({ fact }) => fact.startsWith('shutdown-delay'));
  assert.is(assumesDelay(''), true);
  assert.is(assumesDelay(flags('0s')), false);
});

test('a stopped API server is the cause of its outage', () => {
  const [impact] = of(
    timelineOf({ balancers: haproxy(READY, ', onMarkedDown: none'), more: flags('0s'), steps: [restart] }),
    'api-unavailable',
  );
  assert.match(impact!.cause[0]!.event, 'kube-apiserver on cp-1 stops');
});

test('etcd: adding a member can raise the quorum', () => {
  const off = '{ id: off, action: shutdown, node: cp-1, mode: graceful, duration: 10s }';
  const add = '{ id: join, action: etcd-member, operation: add, node: cp-1, duration: 3m';
  const quorum = (steps: string[], masters = 3) => outages({ masters, more: STACKED, steps }, 'etcd-no-quorum');
  const drop = '{ id: drop, action: etcd-member, operation: remove, node: cp-1, duration: 10s }';
  const second = '{ id: two, action: reboot, node: cp-2, mode: graceful, duration: 1m }';
  assert.equal(quorum([off, second]), ['10-70 1.00 certain'], 'two of three are down');
  assert.equal(quorum([off, drop, second]), ['20-80 1.00 certain'], 'one of two is');
  const four = [off, drop, second.replace('reboot', 'reboot')];
  assert.equal(quorum(four, 4), [], 'one of three is');
  const grow = `${add} }`.replace('cp-1', 'worker-1');
  assert.equal(
    quorum(['{ id: off, action: shutdown, node: cp-1, mode: graceful, duration: 10s }', grow]),
    ['10-190 1.00 certain'],
    '2 of 4',
  );
  assert.equal(quorum([off, `${add.replace('cp-1', 'worker-1')}, flags: { learner: true } }`]), [], 'a learner counts when it takes part');
});

test('etcd: defragmenting blocks a member and the API server beside it, one after the other', () => {
  const defrag = '{ id: d, action: defrag, duration: 30s }';
  const three = outages({ balancers: haproxy(READY, ', onMarkedDown: none'), more: STACKED, steps: [defrag] });
  assert.equal(three, ['0-30 0.33 certain']);
  assert.equal(outages({ masters: 1, balancers: '', more: STACKED, steps: [defrag] }), ['0-30 1.00 certain']);
  assert.equal(outages({ masters: 1, balancers: '', more: STACKED, steps: [defrag] }, 'etcd-no-quorum'), []);
});

test('etcd: members that a step names are defragmented at the same time', () => {
  const at = (nodes: string) => ({
    balancers: haproxy(READY, ', onMarkedDown: none'),
    more: STACKED,
    steps: [`{ id: d, action: defrag, ${nodes}, duration: 30s }`],
  });
  assert.equal(outages(at('role: control-plane')), ['0-30 1.00 certain', '30-34 1.00 certain'], 'until they are back in rotation');
  assert.equal(outages(at('node: cp-1')), ['0-12 0.33 certain']);
});

const EXTERNAL = (members: string) => `  etcd: { topology: external, rejoin: 0s, members: [${members}] }`;
const PLACED = ['worker-1', 'worker-2', 'worker-3'].map((node, i) => `{ name: e${i}, node: ${node} }`).join(', ');

test('etcd: external members on nodes of the inventory are simulated', () => {
  const reboot = (nodes: string) => `{ id: r, action: reboot, nodes: [${nodes}], mode: graceful, duration: 3m }`;
  const lost = (nodes: string, members = PLACED) => outages({ more: EXTERNAL(members), steps: [reboot(nodes)] }, 'etcd-no-quorum');
  assert.equal(lost('worker-1, worker-2'), ['0-180 1.00 certain']);
  assert.equal(lost('worker-1'), []);
  assert.equal(lost('cp-1, cp-2'), [], 'the control plane carries none');
  const restart = '{ id: r, action: restart, component: etcd, nodes: [worker-1, worker-2], duration: 1m }';
  assert.equal(outages({ more: EXTERNAL(PLACED), steps: [restart] }, 'etcd-no-quorum'), ['0-60 1.00 certain']);
  const defrag = '{ id: d, action: defrag, nodes: [worker-1, worker-2, worker-3], duration: 1m }';
  const api = (steps: string[]) => outages({ balancers: haproxy(READY, ', onMarkedDown: none'), more: EXTERNAL(PLACED), steps });
  assert.equal(api([defrag]), ['0-60 1.00 certain', '60-64 1.00 certain'], 'all of them blocked: nothing is read or written');
  assert.equal(api([defrag.replace(', worker-3', '')]), [], 'the third answers');
});

test('etcd: steps can target external members that are not nodes, by member or host name', () => {
  const members = '{ name: e0, host: etcd-a }, { name: e1 }, { name: e2, address: 10.9.9.9 }';
  const lost = (step: string) => outages({ more: EXTERNAL(members), steps: [`{ id: r, ${step} }`] }, 'etcd-no-quorum');
  assert.equal(lost('action: reboot, nodes: [etcd-a, e1], mode: abrupt, duration: 3m'), ['0-180 1.00 certain']);
  assert.equal(lost('action: reboot, nodes: [etcd-a, e1, e2], batch: 1, mode: abrupt, duration: 3m'), []);
  assert.equal(lost('action: restart, component: etcd, nodes: [e1, e2], duration: 1m'), ['0-60 1.00 certain']);
  assert.equal(lost('action: shutdown, nodes: [e1, e2], mode: graceful, duration: 1m'), ['0- 1.00 certain']);
  const { impacts } = timelineOf({ more: EXTERNAL(members), steps: ['{ id: r, action: reboot, node: e1, mode: abrupt, duration: 30m }'] });
  assert.equal(impacts, [], 'no node is missed, and no pod is evicted');
});

test('etcd: members of unknown location are reported, and count if others are located', () => {
  const timelineWith = (members: string) =>
    timelineOf({ more: EXTERNAL(members), steps: ['{ id: r, action: reboot, nodes: [worker-1], mode: graceful, duration: 3m }'] });
  const facts = (members: string) => timelineWith(members).assumptions.map(({ fact }) => fact);
  assert.ok(facts('{ name: e0, address: 10.9.9.9 }').includes("where etcd's e0 runs"));
  assert.is(
    facts('{ name: e0, host: etcd-a }').some((fact) => fact.startsWith('where etcd')),
    false,
  );
  const [first] = PLACED.split(', { name: e1');
  const two = `${first}, { name: e1 }, { name: e2 }`;
  assert.ok(facts(two).includes("where etcd's e1, e2 run"));
  assert.equal(of(timelineWith(two), 'etcd-no-quorum'), [], 'two of three are left');
});

test('etcd: a member restored alone stays detached; once all are restored they form one cluster', () => {
  const restore = (host: string) => `{ id: restore-${host}, action: restore, node: ${host}, duration: 1m }`;
  const reboot = '{ id: r, action: reboot, node: cp-2, mode: graceful, duration: 3m }';
  const lost = (steps: string[]) => outages({ more: STACKED, steps }, 'etcd-no-quorum');
  assert.equal(lost([restore('cp-1')]), []);
  assert.equal(lost([restore('cp-1'), reboot]), ['60-240 1.00 certain']);
  assert.equal(lost(['cp-1', 'cp-2', 'cp-3'].map(restore)), ['60-180 1.00 certain']);
});

test('etcd: a stacked API server fails with its member', () => {
  const step = '{ id: drop, action: etcd-member, operation: remove, node: cp-1, duration: 10s }';
  assert.equal(outages({ balancers: haproxy(READY, ', onMarkedDown: none'), more: STACKED, steps: [step] }), ['0-12 0.33 certain']);
});

test('etcd: the member of a replaced machine may stay listed and count until it is removed', () => {
  const replace = '{ id: new-1, action: replace, node: cp-1, mode: graceful, duration: 10m }';
  const next = '{ id: two, action: reboot, node: cp-2, mode: graceful, duration: 1m }';
  const quorum = (steps: string[], more = STACKED) => outages({ more, steps }, 'etcd-no-quorum');
  assert.equal(quorum([replace, next]), ['600-660 1.00 possible']);
  const leave = '{ id: leave, action: etcd-member, operation: remove, node: cp-1, duration: 10s }';
  assert.equal(quorum([leave, replace, next]), [], 'the new one joins as a member of its own');
  assert.equal(
    quorum(['{ id: reset, action: run, command: ./reset.sh, affects: {} }', replace, next]),
    [],
    'nobody can look into a script',
  );
  assert.equal(quorum([replace, next], `${STACKED}\n  controlPlane: { keeper: KubeadmControlPlane }`), [], 'Cluster API removes it');
  const { stuck, counterfactuals } = timelineOf({ more: STACKED, steps: [replace.replace(' }', ', gate: etcd-healthy }'), next] });
  assert.equal([stuck?.gate, stuck?.certainty], ['etcd-healthy', 'possible']);
  assert.match(stuck!.why, 'old cp-1 stays unhealthy');
  assert.equal(
    counterfactuals.filter(({ helps }) => helps),
    [],
  );
  const cures = timelineOf({ more: STACKED, steps: [replace, next] }).counterfactuals.filter(({ helps }) => helps);
  assert.equal(
    cures.map(({ change }) => change),
    ['remove the etcd member before new-1'],
  );
});

test('etcd: a long election is reported', () => {
  const steps = ['{ id: r, action: reboot, node: cp-1, mode: graceful, duration: 1m }'];
  assert.equal(outages({ more: STACKED, steps }, 'etcd-no-quorum'), []);
  assert.equal(outages({ more: STACKED.replace(' }', ', electionTimeout: 5s }'), steps }, 'etcd-no-quorum'), ['0-10 1.00 possible']);
});

test('etcd: an upgrade goes host by host without nodes or with a batch of one, and at once on named nodes', () => {
  const step = (rest: string) => `{ id: u, ${rest}, duration: 3m }`;
  const lost = (rest: string) => outages({ more: STACKED, steps: [step(rest)] }, 'etcd-no-quorum');
  assert.equal(lost('action: upgrade, component: etcd, to: 3.5.21'), []);
  assert.equal(lost('action: upgrade, component: etcd, to: 3.5.21, role: control-plane, batch: 1, gate: etcd-healthy'), []);
  assert.equal(
    lost('action: upgrade, component: etcd, to: 3.5.21, role: control-plane'),
    ['0-20 1.00 certain'],
    'as long as a member is away',
  );
  assert.equal(lost('action: upgrade, component: etcd, to: 3.5.21, role: control-plane, downtime: 1m'), ['0-60 1.00 certain']);
  assert.equal(lost('action: restart, component: etcd, role: control-plane'), ['0-180 1.00 certain']);
  const { counterfactuals } = timelineOf({
    more: STACKED,
    steps: [step('action: upgrade, component: etcd, to: 3.5.21, role: control-plane')],
  });
  assert.ok(counterfactuals.some(({ change, helps }) => helps && change.startsWith('process one node at a time in u')));
});

test("during a control-plane upgrade, a host's API server is down for only part of the step", () => {
  const balancers = haproxy(READY, ', onMarkedDown: none').replace('cp-1, cp-2, cp-3', 'cp-1');
  const up = (more = '', component = 'control-plane') => {
    const steps = [`{ id: u, action: upgrade, component: ${component}, to: v1.31.1, duration: 5m${more} }`];
    const [impact] = of(timelineOf({ version: 'v1.30.4', masters: 1, balancers, more: flags('0s'), steps }), 'api-unavailable');
    return [...span(impact!), impact!.worst.to! / 1000];
  };
  for (const component of ['control-plane', 'kube-apiserver', 'k3s']) assert.equal(up('', component), [0, 20, 60], component);
  assert.equal(up(', downtime: 2m'), [0, 120, 120]);
  assert.equal(up(', downtime: 20m'), [0, 300, 300], 'no longer than the step');
});

test('upgrading two masters at once loses quorum if it also replaces their etcd members', () => {
  const lost = (component: string, to: string) => {
    const steps = [`{ id: u, action: upgrade, component: ${component}, nodes: [cp-1, cp-2], to: ${to}, duration: 5m }`];
    return outages({ version: 'v1.30.4', balancers: haproxy(READY), more: STACKED, steps }, 'etcd-no-quorum');
  };
  assert.equal(lost('control-plane', 'v1.31.2'), ['0-20 1.00 certain'], 'kubeadm, a new minor');
  assert.equal(lost('control-plane', 'v1.30.9'), []);
  assert.equal(lost('k3s', 'v1.30.9'), ['0-20 1.00 certain'], 'one process');
  assert.equal(lost('kube-apiserver', 'v1.31.2'), []);
});

test('old kubelets on a replaced API server wait for the TCP timeout, and recover sooner if the host returns', () => {
  const roundRobin =
    '    - { name: api, vendor: generic, mode: pass-through, monitor: none, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3] }';
  const step = (action: string) => [
    `{ id: r, action: ${action}, node: cp-1, mode: abrupt, duration: 3m }`,
    '{ id: w, action: wait, duration: 30m }',
  ];
  const lost = (action: string) =>
    of(timelineOf({ version: 'v1.8.3', balancers: roundRobin, steps: step(action) }), 'node-not-ready').filter(({ to }) => to !== null);
  const [replaced] = lost('replace');
  // The first unanswered heartbeat is written 5 s after the stop (0 to 10 s); the retransmission timer past the limit of 924.6 s is the one of 933 s.
  assert.equal(span(replaced!), [45, 937.992]);
  assert.is(Math.round(replaced!.nodes), 7, 'a third of the other 22');
  const [rebooted] = lost('reboot');
  assert.ok(rebooted!.to! < 400_000, String(rebooted!.to));
});

test('keepalive probes to a replaced API server get no reply, so its clients stay on stale watches', () => {
  const stale = (action: string) =>
    of(
      timelineOf({
        version: 'v1.18.6',
        steps: [`{ id: r, action: ${action}, node: cp-1, mode: abrupt, duration: 3m }`, '{ id: w, action: wait, duration: 40m }'],
      }),
      'service-routing-stale',
    ).map(span);
  assert.equal(stale('reboot'), [[0, 1800]]);
  assert.equal(stale('replace'), [[0, null]]);
});

test('new connections fail once all members are disabled', () => {
  const off = (n: number) => `{ id: off${n}, action: lb-member, member: cp-${n}, operation: disable, duration: 10s }`;
  const on = '{ id: on, action: lb-member, member: cp-1, operation: enable, duration: 10s }';
  assert.equal(outages({ steps: [off(1), off(2)] }), []);
  const [impact, ...rest] = of(timelineOf({ steps: [off(1), off(2), off(3), on] }), 'api-unavailable');
  assert.equal(rest, []);
  assert.equal(span(impact!), [20, 30]);
  assert.equal(impact!.cause.length, 4, 'the three steps, and what they lead to');
  assert.match(impact!.cause.at(-1)!.event, 'api has no available member for new connections');
});

test('the kubernetes Service lists a stopped API server until its lease expires; from 1.28 the server removes itself', () => {
  const more = `${flags('0s')}\n  clients: [{ name: agent, clientGoVersion: v0.26.0, via: service }]`;
  const service = (version: string) =>
    of(timelineOf({ version, more, balancers: haproxy(READY, ', onMarkedDown: none'), steps: [restart] }), 'client-disconnected')
      .filter(({ target }) => target === 'some clients of Service default/kubernetes')
      .map(span);
  assert.equal(service('v1.27.5'), [[0, 25]]);
  assert.equal(service('v1.28.0'), []);
});

test('an upgrade of the cluster brings every component to its version, the control plane host by host', () => {
  const steps = [
    '{ id: up, action: upgrade, to: v1.20.15, duration: 9m }',
    '{ id: r, action: reboot, node: cp-1, mode: abrupt, duration: 5m }',
  ];
  const timeline = timelineOf({ version: 'v1.18.6', balancers: haproxy(READY, ', onMarkedDown: none'), more: flags('0s'), steps });
  assert.equal(of(timeline, 'service-routing-stale').map(span), [[540, 585]], 'the health check of 1.20');
  const api = of(timeline, 'api-unavailable');
  assert.ok(api.every(({ fraction }) => fraction < 1));
  for (const begins of [0, 180, 360, 540])
    assert.ok(
      api.some((impact) => span(impact)[0] === begins),
      `one API server stops at ${begins}`,
    );
  const kubelets = of(timeline, 'node-not-ready');
  assert.equal(kubelets, [], 'the pool defect went with the old kubelets');
});

test('with all API servers down, their kubelets may deadlock waiting for them', () => {
  const steps = ['{ id: all, action: reboot, role: control-plane, mode: graceful, duration: 5m }'];
  const endless = (given: Given) => of(timelineOf(given), 'api-unavailable').filter(({ to }) => to === null);
  const [wait] = endless({ steps });
  assert.is(wait!.certainty, 'possible');
  assert.is(wait!.from, 300_000);
  assert.equal(endless({ steps: steps.map((text) => text.replace('role: control-plane', 'nodes: [cp-1, cp-2]')) }), [], 'one still serves');
  const direct = '    - { name: api, vendor: keepalived, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3] }';
  assert.equal(endless({ balancers: direct, steps }), [], 'a refused connection is no silence');
});

test('in a large cluster, kubelets that close their connections and relist may keep the API servers overloaded', () => {
  const steps = ['{ id: r, action: reboot, node: cp-1, mode: abrupt, duration: 5m }'];
  const storm = (version: string, workers: number, more = '') => of(timelineOf({ version, workers, more, steps }), 'api-overloaded');
  const [found] = storm('v1.22.9', 5000);
  assert.equal([found!.certainty, found!.to], ['possible', null]);
  const events = found!.cause.map(({ event }) => event);
  assert.match(events[0]!, 'cp-1 stops');
  assert.match(events[1]!, '2 API servers');
  assert.match(events[2]!, /~2502 requests .* 600 at a time by default/);
  assert.equal(storm('v1.22.9', 300), []);
  assert.equal(storm('v1.24.0', 5000), [], '1.24 leaves it to the health check');
  const flags = (text: string) => `  controlPlane: { apiserver: { flags: { ${text} } } }`;
  const limit = (text: string) => storm('v1.22.9', 5000, flags(text))[0]!.cause[2]?.event;
  assert.match(limit('max-requests-inflight: "3000"')!, '3200 at a time and');
  assert.is(limit('max-requests-inflight: "0"'), undefined, '0 is no limit');
});

test('before 1.31, a large cluster may overload an API server that has just started', () => {
  const rolling = (wait: string) =>
    `{ id: r, action: restart, component: kube-apiserver, nodes: [cp-1, cp-2, cp-3], batch: 1, duration: 20s, wait: ${wait} }`;
  const fast = haproxy(READY);
  const held = (version: string, wait: string, workers = 3000) =>
    of(timelineOf({ version, workers, balancers: fast, steps: [rolling(wait)] }), 'api-overloaded').map((impact) => [
      ...span(impact),
      impact.certainty,
    ]);
  assert.equal(held('v1.30.0', '10s'), [
    [30, 80, 'possible'],
    [60, 110, 'possible'],
  ]);
  assert.equal(held('v1.30.0', '2m'), [], 'its watch caches are full by then');
  assert.equal(held('v1.31.0', '10s'), [], '1.31 refuses what it cannot answer yet, and holds nobody up');
  assert.equal(held('v1.30.0', '10s', 300), []);
  const only = { version: 'v1.30.0', masters: 1, workers: 3000, balancers: '', steps: [restart] };
  assert.equal(of(timelineOf(only), 'api-overloaded').map(span), [[120, 180]], 'everybody has waited for the only one');
});

test('the busiest API server of a large cluster is the one that took over the clients of the others', () => {
  const steps = [1, 2, 3].map((n) => `{ id: r${n}, action: restart, component: kube-apiserver, node: cp-${n}, duration: 30s, wait: 5m }`);
  const fullest = (workers: number) => timelineOf({ version: 'v1.31.0', workers, balancers: haproxy(READY), steps }).fullest;
  assert.equal(fullest(2997), { server: 'cp-3', nodes: 2250, at: 330_000 });
  assert.is(fullest(300), undefined);
});

test('nodes go NotReady if the HTTP/2 health check takes longer than node-monitor-grace-period', () => {
  const steps = ['{ id: r, action: reboot, node: cp-1, mode: abrupt, duration: 5m }'];
  const late = (kubernetes: string, more = '') => outages({ version: kubernetes, more, steps }, 'node-not-ready');
  assert.equal(late('v1.29.2'), ['40-55 1.00 certain'], 'as real kubelets of 1.24 to 1.34 were');
  assert.equal(late('v1.32.0'), [], 'with 50s it is in time');
  assert.equal(late('v1.29.2', '  controlPlane: { controllerManager: { flags: { node-monitor-grace-period: 50s } } }'), []);
  assert.equal(late('v1.22.9'), [], 'these close their connections long before');
});

test('connections pile up on the API servers that stop first', () => {
  const steps = [1, 2, 3].map((n) => `{ id: r${n}, action: reboot, node: cp-${n}, mode: abrupt, duration: 3m, downtime: 1m, wait: 2m }`);
  const moved = (more = '') =>
    of(timelineOf({ more, workers: 90, steps }), 'service-routing-stale').map((impact) => [span(impact)[0], Math.round(impact.nodes)]);
  assert.equal(moved(), [
    [0, 31],
    [300, 46],
    [600, 69],
  ]);
  const spread = '  controlPlane: { apiserver: { flags: { goaway-chance: "0.001" } } }';
  assert.equal(moved(spread), moved(), 'what goaway-chance does in between is not known: the worse is played');
  assert.ok(timelineOf({ more: spread, steps }).assumptions.some(({ fact }) => fact.includes('goaway-chance')));
});

test('a hanging API server stays in rotation under a TCP health check', () => {
  const stop = '{ id: stop, action: restart, component: etcd, node: cp-1, duration: 5m }';
  const parts = (monitor: string) => outages({ balancers: haproxy(monitor), more: STACKED, steps: [stop] });
  assert.equal(parts('monitor: { type: tcp, interval: 2s, fall: 3 }'), ['0-300 0.33 certain']);
  assert.equal(parts('monitor: { type: https, interval: 2s, fall: 3, path: /healthz }'), ['0-12 0.33 certain']);
});

test('controllers pause for the lease duration if their leader was on the stopped host', () => {
  const dns = `  dns: { provider: coredns, lameduck: 0s, pods: [{ name: a, node: worker-1, ip: 10.0.0.1 }, { name: b, node: worker-2, ip: 10.0.0.2 }] }`;
  const move = (after: string, what = 'shutdown, mode: graceful') => [
    `{ id: off, action: ${what}, node: cp-1, duration: ${after} }`,
    '{ id: move, action: evict, pods: [a], duration: 5s, replacement: { node: worker-3, ip: 10.0.0.3 } }',
  ];
  const failing = (after: string, flags = '', what?: string) =>
    of(
      timelineOf({ balancers: haproxy(READY), more: `${STACKED}\n${dns}${flags}`, version: 'v1.29.4', steps: move(after, what) }),
      'dns-resolution',
    )
      .filter(({ fraction, covered }) => fraction > 0 && !covered)
      .map((impact) => [impact.worst.from / 1000, impact.worst.to! / 1000, impact.certainty]);
  // Without a leader, the dead address stays listed for 17 s: a lease of 15 s and a retry after 2 s.
  assert.equal(failing('5s'), [[5, 17, 'possible']]);
  assert.equal(failing('20s'), [], 'a second of dead address is covered');
  const shorter = '\n  controlPlane: { controllerManager: { flags: { leader-elect-lease-duration: 8s, leader-elect-retry-period: 1s } } }';
  assert.equal(failing('5s', shorter), []);
  assert.equal(failing('1s', shorter), [[1, 9, 'possible']]);
  assert.equal(failing('5s', '', 'restart, component: kube-controller-manager'), [[5, 17, 'possible']], 'its process alone as well');
  assert.equal(failing('5s', '', 'restart, component: kubelet'), []);
});

test('a new leader restarts the eviction timers', () => {
  const timeline = timelineOf({
    balancers: haproxy(READY),
    version: 'v1.29.4',
    steps: ['{ id: off, action: shutdown, node: cp-1, mode: abrupt, duration: 30s }'],
  });
  assert.equal(of(timeline, 'pod-eviction').map(span), [[345, null]]);
  assert.ok(timeline.assumptions.some(({ fact, assumed }) => /leaders are/.test(fact) && assumed === 'on another host'));
});

test('the last other API server may stop before a restarted one serves, unless a gate has checked it', () => {
  const nodes = (gate = '') => [
    '{ id: off, action: shutdown, node: cp-3, mode: graceful, duration: 30s }',
    `{ id: one, action: reboot, node: cp-1, mode: graceful, duration: 2m${gate} }`,
    '{ id: two, action: reboot, node: cp-2, mode: graceful, duration: 2m, wait: 5m }',
  ];
  const dark = (steps: readonly string[]) =>
    of(
      timelineOf({ balancers: haproxy(READY), more: '  etcd: { topology: external }', version: 'v1.29.4', steps: [...steps] }),
      'api-unavailable',
    )
      .filter(({ fraction, from, worst }) => fraction === 1 && from >= 150_000 && worst.to! - worst.from > 20_000)
      .map((impact) => [impact.worst.from / 1000, impact.worst.to! / 1000, impact.certainty]);
  const [late] = dark(nodes());
  assert.equal(late?.slice(0, 1), [150]);
  assert.ok((late![1] as number) >= 210, '1m after the node is Ready at the most');
  assert.equal(dark(nodes(', gate: apiserver-ready')), []);
  assert.equal(dark(nodes(', wait: 1m')), [], 'by then it has started');
});

test('moving the etcd leader to a member that stays up avoids an election', () => {
  const elections = (steps: readonly string[]) =>
    of(
      timelineOf({
        balancers: haproxy(READY),
        more: STACKED.replace(' }', ', electionTimeout: 5s }'),
        version: 'v1.29.4',
        steps: [...steps],
      }),
      'etcd-no-quorum',
    ).length;
  const reboot = '{ id: reboot, action: reboot, node: cp-1, mode: abrupt, duration: 2m }';
  const move = (to: string) => `{ id: move, action: etcd-member, operation: move-leader, member: ${to}, duration: 5s }`;
  assert.ok(elections([reboot]) > 0, 'cp-1 may lead');
  assert.is(elections([move('cp-3'), reboot]), 0);
  assert.ok(elections([move('cp-1'), reboot]) > 0, 'to the one that is rebooted');
  assert.ok(
    elections([move('cp-3'), '{ id: off, action: reboot, node: cp-3, mode: abrupt, duration: 2m, wait: 5m }', reboot]) > 1,
    'whoever led then is not known',
  );
});

test('a restore loses the writes since the backup', () => {
  const restoreAssumptions = (steps: readonly string[]) =>
    timelineOf({ balancers: haproxy(READY), more: STACKED, version: 'v1.29.4', steps: [...steps] }).assumptions.flatMap(
      ({ fact, assumed }) => (/restore/.test(fact) ? [assumed] : []),
    );
  const restore = '{ id: restore, action: restore, duration: 5m }';
  const backup = '{ id: snapshot, action: backup, duration: 1m, wait: 29m }';
  assert.equal(restoreAssumptions([backup, restore]), ['all writes in the 30m since snapshot']);
  assert.match(restoreAssumptions([restore])[0]!, /the plan takes no snapshot/);
});

test('the pods of a failed host stay listed until a leader, possibly the next one, marks it NotReady', () => {
  const dns = `  dns: { provider: coredns, pods: [{ name: a, node: HOST, ip: 10.0.0.1 }, { name: b, node: worker-2, ip: 10.0.0.2 }] }`;
  const failing = (host: string) =>
    of(
      timelineOf({
        balancers: haproxy(READY),
        more: dns.replace('HOST', host),
        version: 'v1.29.4',
        steps: [`{ id: one, action: reboot, node: ${host}, mode: abrupt, duration: 5m }`],
      }),
      'dns-resolution',
    )
      .filter(({ from, class: key }) => from === 0 && Object.keys(key).length === 0)
      .map((impact) => [...span(impact), impact.worst.to! / 1000, impact.worst.when ?? '']);
  const where = 'where the kube-controller-manager and kube-scheduler leaders are when a control-plane host stops: on the host that stops';
  // A lease of 15 s and a retry after 2 s, then the grace period of 40 s and the monitor period of 5 s.
  assert.equal(failing('cp-1'), [[0, 45, 62, where]]);
  assert.equal(failing('worker-1'), [[0, 45, 45, '']]);
});

test('an added etcd member counts for the quorum before its machine joins, and no node joins while the API is down', () => {
  const announced = '{ id: announce, action: etcd-member, operation: add, member: cp-4, duration: 10s }';
  const off = '{ id: off, action: shutdown, node: cp-3, mode: graceful, duration: 1m }';
  const join = '{ id: join, action: add, node: cp-4, duration: 10m }';
  const more = '  etcd: { topology: stacked, rejoin: 0s }';
  const lost = (...steps: string[]) => of(timelineOf({ version: 'v1.30.4', more, steps }), 'etcd-no-quorum').map(span);
  assert.equal(lost(announced, off, join), [[10, null]], 'two of four are left, and the fourth cannot come');
  assert.equal(lost(announced, join, off), [], 'three of four');
});

test('without a quorum, the member of a stopped host cannot be removed', () => {
  const more = '  etcd: { topology: stacked, rejoin: 0s }';
  const off = (node: string) => `{ id: off-${node}, action: shutdown, node: ${node}, mode: graceful, duration: 1m }`;
  const out = (node: string) => `{ id: out-${node}, action: etcd-member, operation: remove, member: ${node}, duration: 10s }`;
  const shrunk = (...steps: string[]) => {
    const timeline = timelineOf({ version: 'v1.30.4', more, steps });
    return [of(timeline, 'etcd-no-quorum').map(span), timeline.stuck?.step];
  };
  assert.equal(shrunk(off('cp-3'), out('cp-3'), off('cp-2'), out('cp-2')), [[[70, null]], 'out-cp-2']);
  assert.equal(shrunk(out('cp-3'), off('cp-3'), out('cp-2'), off('cp-2')), [[], undefined]);
});

test.run();
