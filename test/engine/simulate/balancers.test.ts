import { impactsOfKind, simulateSmall } from './small.js';
import { of, span, timelineOf } from './timeline.js';
import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { LoadBalancer } from '../../../src/model/inventory.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { balancerVendors, balancerTraitsOf } from '../../../src/kubernetes/balancers/vendors.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { long } from '../../long.js';

const test = suite('balancers');
const at = { file: 'x', pointer: '/0' };
const balancer = (given: Partial<LoadBalancer>): LoadBalancer => ({ name: 'vip', at, ...given });

test('the inventory accepts the registered vendors, and no other', () => {
  const schema = JSON.parse(readFileSync(new URL('../../../src/input/read/schema/inventory.json', import.meta.url), 'utf8'));
  assert.equal(
    balancerVendors()
      .map(({ name }) => name)
      .sort(),
    schema.$defs.LoadBalancerDocument.properties.vendor.enum.sort(),
  );
});

test('F5 counts its timeout from the last good probe: 11 to 16 s with 5/16', () => {
  const traits = balancerTraitsOf(balancer({ vendor: 'f5-bigip', monitor: { type: 'tcp', interval: '5s', timeout: '16s' } }));
  assert.is(traits.detection?.least, 11_000);
  assert.is(traits.detection?.most, 16_000);
});

test('F5: none keeps connections, reset closes them, and unset is unknown', () => {
  assert.is(balancerTraitsOf(balancer({ vendor: 'f5-bigip', serviceDownAction: 'none' })).closes.value, false);
  assert.is(balancerTraitsOf(balancer({ vendor: 'f5-bigip', serviceDownAction: 'reset' })).closes.value, true);
  const unknown = balancerTraitsOf(balancer({ vendor: 'f5-bigip' })).closes;
  assert.is(unknown.value, undefined);
  assert.is(unknown.default, false);
});

test('without a monitor, no member is marked down', () => {
  for (const vendor of ['f5-bigip', 'haproxy', 'generic', 'keepalived'] as const)
    assert.is(balancerTraitsOf(balancer({ vendor, monitor: 'none' })).detection, undefined, vendor);
});

test('HAProxy: detection takes the wait for a check, the check timeouts and the pauses between them', () => {
  const traits = balancerTraitsOf(balancer({ vendor: 'haproxy', monitor: { interval: '2s', fall: 3 }, onMarkedDown: 'shutdown-sessions' }));
  assert.is(traits.detection?.most, 3 * 2000 + 2 * 2000 + 2000);
  assert.is(traits.closes.value, true);
});

test('nginx: an unresponsive member is skipped after the connect timeout, unless proxy_next_upstream is off', () => {
  const given = balancerTraitsOf(balancer({ vendor: 'nginx', timeouts: { connect: '5s' } }));
  assert.equal([given.redispatch, given.connectTimeout], [5000, undefined]);
  const off = balancerTraitsOf(balancer({ vendor: 'nginx', timeouts: { connect: '5s' }, redispatch: false }));
  assert.equal([off.redispatch, off.connectTimeout], [undefined, 5000]);
});

test('HAProxy: option redispatch switches members at the first retry, except with source hashing', () => {
  const later = (more: Record<string, unknown>) =>
    balancerTraitsOf(balancer({ vendor: 'haproxy', timeouts: { connect: '2s' }, redispatch: true, ...more })).redispatch;
  assert.equal([{}, { balance: 'leastconn' }, { balance: 'leastconn', retries: 1 }, { persistence: 'source' }, { retries: 0 }].map(later), [
    2000,
    2000,
    2000,
    undefined,
    undefined,
  ]);
});

test('a connection that is redispatched in time is delayed, not lost', () => {
  const reboot = { id: 'reboot', action: 'reboot', node: 'cp-1', mode: 'graceful', duration: '3m' };
  const lost = (more: Record<string, unknown>, step: Record<string, unknown> = reboot, spec: Record<string, unknown> = {}) =>
    impactsOfKind(
      simulateSmall({ spec, balancer: { monitor: undefined, tcp: undefined, serviceDownAction: undefined, ...more }, steps: [step] }),
      'api-unavailable',
    ).length;
  const nginx = { vendor: 'nginx', timeouts: { connect: '1s' } };
  const haproxy = { vendor: 'haproxy', timeouts: { connect: '2s' }, monitor: { interval: '20s', fall: 5 } };
  assert.equal(
    [lost(nginx), lost({ ...nginx, redispatch: false }), lost({ vendor: 'nginx' })],
    [0, 1, 1],
    'its own 1m are longer than a client waits',
  );
  assert.equal([lost({ ...haproxy, redispatch: true }), lost(haproxy)], [0, 1]);
  assert.ok(lost(nginx, { ...reboot, node: undefined, nodes: ['cp-1', 'cp-2', 'cp-3'] }) > 0, 'nobody is left to take it');
  const defrag = { id: 'defrag', action: 'defrag', node: 'cp-1', duration: '3m' };
  assert.is(lost(nginx, defrag, { etcd: { topology: 'stacked' } }), 1, 'the port of one that hangs takes it');
});

test('HAProxy: timeout tunnel overrides client and server, and client alone closes nothing', () => {
  assert.is(
    balancerTraitsOf(balancer({ vendor: 'haproxy', timeouts: { client: '10s', server: '20s', tunnel: '1h' } })).idle.value,
    3_600_000,
  );
  assert.is(balancerTraitsOf(balancer({ vendor: 'haproxy', timeouts: { client: '10s', server: '20s' } })).idle.value, 20_000);
  assert.equal(balancerTraitsOf(balancer({ vendor: 'haproxy', timeouts: { client: '10s', server: '20s' } })).halfClose, {
    value: 10_000,
    field: 'timeouts/client',
  });
  assert.is(balancerTraitsOf(balancer({ vendor: 'haproxy', timeouts: { client: '20s', server: '10s' } })).halfClose, undefined);
  assert.is(balancerTraitsOf(balancer({ vendor: 'haproxy', timeouts: { client: '10s' } })).idle.value, 'none');
  assert.is(balancerTraitsOf(balancer({ vendor: 'haproxy' })).idle.value, undefined);
});

test('distinguishes pass-through balancers from proxies', () => {
  for (const vendor of ['keepalived', 'ipvs', 'kube-vip', 'aws-nlb', 'azure-lb'] as const)
    assert.is(balancerTraitsOf(balancer({ vendor })).passThrough, true, vendor);
  for (const vendor of ['f5-bigip', 'haproxy', 'nginx', 'generic'] as const)
    assert.is(balancerTraitsOf(balancer({ vendor })).passThrough, false, vendor);
  assert.is(balancerTraitsOf(balancer({ vendor: 'f5-bigip', mode: 'pass-through' })).passThrough, true);
});

test('if all members are disabled, the causes name the steps that disabled them', () => {
  const off = (member: string) => ({
    id: `off-${member}`,
    action: 'lb-member',
    loadBalancer: 'api',
    member,
    operation: 'force-offline',
    duration: '10s',
  });
  const [closed] = impactsOfKind(
    simulateSmall({ steps: [...['cp-1', 'cp-2', 'cp-3'].map(off), { action: 'wait', duration: '5m' }] }),
    'api-unavailable',
  );
  const from = closed?.cause.filter(({ place }) => place.pointer.includes('/steps/')).map(({ event }) => event);
  assert.equal(from, ['off-cp-1 disables cp-1 on api', 'off-cp-2 disables cp-2 on api', 'off-cp-3 disables cp-3 on api']);
});

test('a balancer that closes sessions is not reported as keeping them when two members die at once', () => {
  const timeline = simulateSmall({
    balancer: { vendor: 'haproxy', onMarkedDown: 'shutdown-sessions', monitor: { type: 'https', interval: '2s', fall: 3, rise: 2 } },
    steps: [{ id: 'two', action: 'reboot', nodes: ['cp-1', 'cp-2'], mode: 'abrupt', duration: '4m' }],
  });
  const causes = impactsOfKind(timeline, 'service-routing-stale').flatMap(({ cause }) => cause);
  assert.ok(causes.some(({ label }) => label === 'closes connections when the member is marked down'));
  assert.equal(
    causes.filter(({ hazard }) => hazard === 'balancer/keeps-dead-connections').map(({ event }) => event),
    [],
  );
});

test('nginx skips a member after one failed connect: at once if refused, or else after the connect timeout', () => {
  const lost = (more: Record<string, unknown>, step: Record<string, unknown>) =>
    impactsOfKind(
      simulateSmall({
        balancer: { monitor: undefined, tcp: undefined, serviceDownAction: undefined, vendor: 'nginx', ...more },
        steps: [{ id: 's', node: 'cp-1', duration: '3m', ...step }],
      }),
      'api-unavailable',
    ).map(({ from, to }) => [from / 1000, to === null ? null : to / 1000]);
  const off = { action: 'reboot', mode: 'abrupt' };
  assert.equal(lost({}, off), [[0, 60]]);
  assert.equal(lost({ passive: { maxFails: 0 } }, off), [[0, 180]], 'max_fails=0: every connection tries it');
  assert.equal(lost({ timeouts: { connect: '2s' } }, off), []);
  assert.equal(lost({}, { action: 'restart', component: 'kube-apiserver' }), [], 'its kernel refuses, and the next one is tried');
  assert.equal(lost({ redispatch: false }, { action: 'restart', component: 'kube-apiserver' }), [], 'one connection is lost, no more');
});

test('HAProxy leastconn: nearly all new connections go to the dead member until it is marked down', () => {
  const step = { id: 's', node: 'cp-1', duration: '3m' };
  const share = (more: Record<string, unknown>, own: Record<string, unknown>) =>
    simulateSmall({
      balancer: { tcp: undefined, serviceDownAction: undefined, vendor: 'haproxy', monitor: { interval: '2s', fall: 3 }, ...more },
      steps: [{ ...step, ...own }],
    })
      .impacts.filter(({ kind }) => kind === 'api-unavailable')
      .map(({ fraction }) => Number(fraction.toFixed(2)));
  const restart = { action: 'restart', component: 'kube-apiserver' };
  assert.equal(share({}, restart), [0.33]);
  assert.equal(share({ balance: 'leastconn' }, restart), [0.99]);
  assert.equal(
    share({ balance: 'leastconn' }, { action: 'reboot', mode: 'abrupt' }),
    [0.33],
    'connections that nobody ended are counted on',
  );
  assert.equal(
    share({ balance: 'leastconn', redispatch: true, timeouts: { connect: '5s' } }, restart),
    [],
    'the next member is tried at once',
  );
});

test('a Network Load Balancer keeps sending new connections to a deregistered target', () => {
  const balancers =
    '    - { name: nlb, vendor: aws-nlb, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], connectionTermination: true }';
  const out = (more = '') => `{ id: out, action: lb-member, member: cp-1, operation: remove, duration: 5s${more} }`;
  const stop = '{ id: stop, action: reboot, node: cp-1, mode: graceful, duration: 4m }';
  const run = (...steps: string[]) => timelineOf({ version: 'v1.31.4', balancers, steps });
  const timeline = run(out(), stop);
  const [part] = of(timeline, 'api-unavailable');
  assert.equal([...span(part!), part!.certainty], [5, 10, 'possible'], 'as it was seen last');
  assert.equal([part!.worst.to, part!.covered], [75_000, undefined], 'until its health checks find out');
  assert.match(part!.cause.map(({ event }) => event).join(), /keeps sending it new connections for up to 3m/);
  assert.ok(timeline.counterfactuals.some(({ change, helps, removes }) => helps && removes.length === 1 && change === 'wait 3m after out'));
  assert.equal(of(run(out(', wait: 3m'), stop), 'api-unavailable'), []);
  const back = '{ id: back, action: lb-member, member: cp-1, operation: enable, duration: 5s, wait: 10m }';
  assert.equal(of(run(out(), back), 'api-unavailable'), [], 'put back before it was out');
});

test('a load balancer whose members match no node is assumed to front the control plane', () => {
  const steps = [{ id: 'off', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '4m' }];
  const impacts = (balancer: Record<string, unknown>) =>
    simulateSmall({ steps, balancer }).impacts.map(({ kind, from, to, nodes, class: { kubeProxyBackend } }) => [
      kind,
      from,
      to,
      nodes,
      kubeProxyBackend,
    ]);
  const known = impacts({});
  assert.ok(known.length > 0);
  for (const members of [undefined, ['10.0.0.1', '10.0.0.2:6443'], ['m1', 'm2', 'm3'], ['cp-1:6443', 'cp-2:6443', 'cp-3:6443']])
    assert.equal(impacts({ members }), known, String(members));
});

long(test)('mitigations are tried behind a balancer that drops flows while clients are still connecting', () => {
  const text = (vendor: string) => `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane] }
    - { name: cp-2, roles: [control-plane] }
    - { name: cp-3, roles: [control-plane] }
    - { name: w-1 }
    - { name: w-2 }
  loadBalancers: [{ name: vip, vendor: ${vendor}, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3] }]
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec: { steps: [{ id: off, action: shutdown, node: cp-1 }] }
`;
  for (const vendor of ['aws-nlb', 'azure-lb']) {
    const [pair] = read([parseInput({ file: 'x.yaml', text: text(vendor) })]).pairs;
    const { counterfactuals } = simulate(pair!.inventory, pair!.plan);
    assert.ok(
      counterfactuals.some(({ change }) => change.startsWith('delete the member')),
      vendor,
    );
  }
});

test.run();
