import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('premises and defaults');

function timelineOf(spec: string, step = '{ id: r, action: reboot, node: cp-1, mode: abrupt, duration: 4m }') {
  const text = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
${spec}
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec:
  steps:
    - ${step}
`;
  return check([parseInput({ file: 'case.yaml', text })], []).report.timelines[0]!;
}
const F5 = '    - { name: api, vendor: f5-bigip, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], serviceDownAction: none';

test('the timeline states how a hand-written inventory was interpreted', () => {
  const { premises, varied } = timelineOf(
    `  etcd: { topology: stacked }\n  loadBalancers:\n${F5} }\n  dns: { provider: coredns, pods: [{ name: dns-a, node: cp-1, ip: 10.0.0.1 }] }`,
  );
  assert.equal(
    premises.map(({ text }) => text),
    [
      'API through api (f5-bigip) to cp-1, cp-2 and cp-3: terminates TCP, marks an unresponsive member down after 11s to 16s',
      'etcd on cp-1, cp-2 and cp-3, needs 2',
      'DNS from dns-a on cp-1',
      'pod start times are assumed (15s by default) where the input has none: DNS',
    ],
  );
  assert.equal(varied[0], {
    what: 'which API server each node is connected to',
    values: ['cp-1', 'cp-2', 'cp-3'],
    kind: 'assignment',
  });
});

test('the lameduck default applies to CoreDNS, but not to kube-dns', () => {
  const lameduck = (provider: string) =>
    timelineOf(`  dns: { provider: ${provider}, pods: [{ name: dns-a, node: cp-1, ip: 10.0.0.1 }] }`).assumptions.filter(
      ({ fact }) => fact === 'dns.lameduck',
    ).length;
  assert.equal([lameduck('coredns'), lameduck('kube-dns')], [1, 0]);
});

test('a default is named with its source until the inventory gives the fact', () => {
  const names = (more: string, step?: string) =>
    timelineOf(`  loadBalancers:\n${F5}${more} }`, step)
      .assumptions.filter(({ byDefault }) => byDefault)
      .map(({ fact, assumed, why }) => `${fact} ${assumed} (${why})`);
  assert.equal(names(''), [
    'monitor of api an unresponsive member is marked down after 11s to 16s (f5-bigip)',
    'tcp.keepAliveInterval of api 30m (f5-bigip)',
    'tcp.idleTimeout of api 5m (f5-bigip)',
    'downtime of r some time within the step (built-in estimate)',
  ]);
  const given = ', monitor: { interval: 5s, timeout: 16s }, tcp: { keepAliveInterval: 1800s, idleTimeout: 300s }';
  assert.equal(names(given, '{ id: r, action: reboot, node: cp-1, mode: abrupt, duration: 4m, downtime: 1m }'), []);
});

test.run();
