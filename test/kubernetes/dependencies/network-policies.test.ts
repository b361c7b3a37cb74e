/** The expected values follow https://kubernetes.io/docs/concepts/services-networking/network-policies/ */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { apiServersOf } from '../../../src/kubernetes/dependencies/extractors/policy.js';
import { hostKey, isInRange, isIp, isLoopback, singleAddressOf } from '../../../src/kubernetes/dependencies/ip-range.js';
import { allowsAddress, denyingPolicy } from '../../../src/kubernetes/dependencies/network-policies.js';
import { model } from './model.js';
import { deployment, edgesOf, env, inventoryOf, NODES, object, pod, service } from './objects.js';

const test = suite('NetworkPolicies');
const TCP = { port: 5432, protocol: 'TCP' };

const app = (name: string) => ({ podSelector: { matchLabels: { app: name } } });
const block = (cidr: string, ...except: string[]) => ({ ipBlock: { cidr, except } });
const policy = (name: string, spec: object) => object('networking.k8s.io/v1', 'NetworkPolicy', name, { spec });
const egress = (...rules: object[]) => policy('out', { ...app('web'), policyTypes: ['Egress'], egress: rules });
const ingress = (...rules: object[]) => policy('in', { ...app('db'), policyTypes: ['Ingress'], ingress: rules });

function reaches(policies: object[], address: string, destination: object = TCP) {
  const inventory = inventoryOf([deployment('web'), ...policies]);
  return allowsAddress(inventory, inventory.workloads[0], address, destination);
}

/** The name of the policy that denies the connection from web to db. */
function denier(items: object[], web = deployment('web'), db = deployment('db')) {
  const inventory = inventoryOf([web, db, ...items]);
  const [client, server] = ['web', 'db'].map((wanted) => inventory.workloads.find(({ name }) => name === wanted));
  return denyingPolicy(inventory, client, server, TCP)?.name;
}

test('an ipBlock allows its range, except each excluded range', () => {
  const policies = [egress({ to: [block('10.0.0.0/16', '10.0.1.0/24', '10.0.2.7/32'), block('192.168.0.0/24')] })];
  const addresses = ['10.0.0.1', '10.0.1.1', '10.0.2.7', '10.0.2.8', '10.1.0.1', '192.168.0.1'];
  assert.equal(
    addresses.filter((address) => reaches(policies, address)),
    ['10.0.0.1', '10.0.2.8', '192.168.0.1'],
  );
});

test('a port matches only with its protocol, which defaults to TCP', () => {
  const allows = (port: object, protocol: string) => reaches([egress({ ports: [port] })], '10.0.0.1', { port: 53, protocol });
  assert.equal([allows({ port: 53 }, 'TCP'), allows({ port: 53 }, 'UDP')], [true, false]);
  assert.equal([allows({ port: 53, protocol: 'UDP' }, 'TCP'), allows({ port: 53, protocol: 'UDP' }, 'UDP')], [false, true]);
  assert.equal([allows({ protocol: 'UDP' }, 'TCP'), allows({ protocol: 'UDP' }, 'UDP')], [false, true]);
});

test('a port matches by number, by name or in an inclusive range, and an unknown port may match', () => {
  const policies = [egress({ ports: [{ port: 80 }, { port: 'sql' }, { port: 8000, endPort: 8002 }] })];
  const allows = (port?: number, name?: string) => reaches(policies, '10.0.0.1', { port, name, protocol: 'TCP' });
  assert.equal(
    [79, 80, 81, 7999, 8000, 8002, 8003].filter((port) => allows(port)),
    [80, 8000, 8002],
  );
  assert.equal([allows(1, 'sql'), allows(1, 'http'), allows()], [true, false, true]);
});

test('policies and their rules add up, and only an egress policy limits egress', () => {
  const other = policy('more', { ...app('web'), egress: [{ ports: [{ port: 1 }] }, {}] });
  const inbound = policy('inbound', { ...app('web'), policyTypes: ['Ingress'] });
  const results = [[], [inbound], [egress()], [egress(), other], [egress({ to: [app('db')] })]].map((all) => reaches(all, '10.0.0.1'));
  assert.equal(results, [true, true, false, true, false]);
});

test('a policy applies to the pods that its whole selector matches, and not on the host network', () => {
  const selecting = (operator: string) =>
    policy('all', { podSelector: { matchExpressions: [{ key: 'app', operator, values: ['web'] }] }, policyTypes: ['Egress'] });
  assert.equal([denier([selecting('In')]), denier([selecting('NotIn')])], ['all', undefined]);
  const onHost = deployment('web', {}, { hostNetwork: true });
  assert.equal([denier([egress()], onHost), denier([ingress()], onHost)], [undefined, undefined]);
});

test("a connection needs both the client's egress and the server's ingress", () => {
  const [out, into] = [egress({ to: [app('other'), app('db')] }), ingress({ from: [app('other')] }, { from: [app('web')] })];
  assert.equal([denier([out, into]), denier([egress(), into]), denier([out, ingress()])], [undefined, 'out', 'in']);
  assert.equal(
    [denier([ingress({})]), denier([ingress({ ports: [{ port: 80 }] })]), denier([ingress({ from: [app('db')] })])],
    [undefined, 'in', 'in'],
  );
  assert.is(denier([ingress(), policy('open', { ...app('db'), ingress: [{}] })]), undefined);
});

test("a peer without a namespaceSelector means the policy's namespace, and unknown namespace labels may match", () => {
  const web = deployment('web', {}, {}, { namespace: 'front' });
  const from = (peer: object, ...more: object[]) => denier([ingress({ from: [peer] }), ...more], web) === undefined;
  const labelled = (matchLabels: object) => ({ namespaceSelector: { matchLabels } });
  const named = (name: string) => labelled({ 'kubernetes.io/metadata.name': name });
  const namespace = (team: string) => object('v1', 'Namespace', 'front', {}, { labels: { team } });
  assert.equal([from(app('web')), from(named('front')), from(named('back'))], [false, true, false]);
  assert.equal([from({ ...named('front'), ...app('web') }), from({ ...named('front'), ...app('db') })], [true, false]);
  const team = labelled({ team: 'a' });
  assert.equal([from(team), from(team, namespace('a')), from(team, namespace('b'))], [true, true, false]);
});

test('a peer matches if one pod has its labels, or may have an address in its block', () => {
  const pods = (...ips: (string | undefined)[]) =>
    ips.map((podIP, index) => ({
      ...pod(`web-${index}`, 'Deployment', 'w-1', { index: `${index}` }),
      status: { phase: 'Running', podIP },
    }));
  const from = (peer: object, own: object[]) => denier([ingress({ from: [peer] }), ...own]) === undefined;
  const two = pods('10.1.0.1', '10.2.0.1');
  const index = (value: string) => ({ podSelector: { matchLabels: { index: value } } });
  assert.equal([from(index('1'), two), from(index('2'), two)], [true, false]);
  assert.equal([from(block('10.2.0.0/16'), two), from(block('10.3.0.0/16'), two)], [true, false]);
  assert.equal([from(block('10.3.0.0/16'), pods(undefined)), from(block('10.3.0.0/16'), [])], [true, true]);
});

const policyEdges = (...items: object[]) =>
  edgesOf(inventoryOf([...NODES, ...items]), 'policy').map((edge) => edge.replace(' inferred', ''));
const WEB = 'Deployment shop/web ->';
const withoutDns = deployment('web', {}, { dnsPolicy: 'Default' });

test('a pod with an egress policy needs UDP to the port of the DNS server', () => {
  const system = { namespace: 'kube-system' };
  const ports = [
    { containerPort: 9153, name: 'metrics' },
    { containerPort: 5353, name: 'dns', protocol: 'UDP' },
  ];
  const server = deployment('coredns', { ports }, {}, system);
  const edges = (port: object, ...more: object[]) => policyEdges(deployment('web'), egress({ ports: [port] }), ...more);
  const [allowed, denied] = [[`${WEB} Component cluster-dns`], [`${WEB} Component cluster-dns PROBLEM`]];
  const udp = (port: number | string) => ({ port, protocol: 'UDP' });
  assert.equal([edges(udp(53)), edges(udp('dns')), edges({ port: 53 })], [allowed, allowed, denied]);
  assert.equal([edges(udp(53), server), edges(udp(5353), server)], [denied, allowed]);
  assert.equal(policyEdges(deployment('web'), egress({ to: [{ namespaceSelector: {}, ...app('dns') }] })), allowed);
  assert.equal([policyEdges(withoutDns, egress()), policyEdges(deployment('db'), ingress())], [[], []]);
  const isolated = object('networking.k8s.io/v1', 'NetworkPolicy', 'a', { spec: { podSelector: {}, policyTypes: ['Egress'] } }, system);
  assert.equal(policyEdges(server, isolated), []);
});

test('a rule for the address of a node ties the pod to it, and a specific rule for an API server to the API', () => {
  const api = `${WEB} Component kube-apiserver`;
  const edges = (cidr: string, ...ports: object[]) => policyEdges(withoutDns, egress({ to: [app('db'), block(cidr)], ports }));
  assert.equal(edges('10.0.0.21/32', { port: 80 }), [`${WEB} Address 10.0.0.21:80`]);
  assert.equal(edges('10.0.0.21/32', { port: 80 }, { port: 81 }), [`${WEB} Address 10.0.0.21`]);
  assert.equal(edges('10.0.0.11/32'), [`${WEB} Address 10.0.0.11`, api]);
  assert.equal(edges('10.0.0.0/24', { port: 6443 }), [api]);
  for (const none of [edges('10.0.0.99/32'), edges('10.0.0.0/24'), edges('0.0.0.0/0', { port: 6443 })]) assert.equal(none, []);
  assert.equal(edges('10.0.0.0/24', { port: 6443, protocol: 'UDP' }), []);
  assert.equal(policyEdges(deployment('db'), ingress({ from: [block('10.0.0.11/32')] })), ['Deployment shop/db -> Address 10.0.0.11']);
});

test('the API servers are the endpoints of the Service kubernetes, or else the control-plane nodes', () => {
  const nodes = [
    { name: 'a', roles: ['control-plane'], internalIP: '10.0.0.1' },
    { name: 'b', internalIP: '10.0.0.2' },
  ];
  const servers = (...services: object[]) => apiServersOf(model({ nodes, services }));
  assert.equal(servers(), { addresses: ['10.0.0.1'], destination: { port: undefined, protocol: 'TCP' } });
  const { addresses, destination } = servers({ name: 'kubernetes', targetPort: 6443, endpoints: [{ name: 'x', ip: '10.0.0.9' }] });
  assert.equal([addresses, destination.port], [['10.0.0.9'], 6443]);
  assert.is(servers({ name: 'kubernetes', targetPort: 'https' }).destination.port, undefined);
});

test("a policy sees a Service's target port, and must deny every backend", () => {
  const db = deployment('db', {
    ports: [
      { name: 'metrics', containerPort: 9187 },
      { name: 'sql', containerPort: 5432 },
    ],
  });
  const isDenied = (port: object, allowed: object, address = 'db:80', ...more: object[]) =>
    policyEdges(
      deployment('web', env({ DB_HOST: address })),
      db,
      service('db', { ports: [{ port: 80, ...port }] }),
      ingress({ ports: [allowed] }),
      ...more,
    ).length > 0;
  for (const targetPort of [5432, 'sql'])
    assert.equal(
      [5432, 'sql', 80, 'metrics'].map((port) => isDenied({ targetPort }, { port })),
      [false, false, true, true],
    );
  assert.equal([isDenied({}, { port: 80 }), isDenied({}, { port: 81 }), isDenied({ protocol: 'UDP' }, { port: 80 })], [false, true, true]);
  assert.equal(
    ['TCP', 'UDP', 'SCTP'].map((protocol) => isDenied({}, { port: 1, protocol }, 'db')),
    [false, false, true],
  );
  const open = deployment('open');
  const both = service('both', { selector: { app: 'db' }, ports: [{ port: 80 }] });
  const endpoints = object('v1', 'Endpoints', 'both', {
    subsets: [{ addresses: [{ ip: '10.1.0.1', targetRef: { kind: 'Pod', name: 'open-0' } }] }],
  });
  assert.equal(
    [
      isDenied({}, { port: 1 }, 'both:80', both),
      isDenied({}, { port: 1 }, 'both:80', both, open, pod('open-0', 'Deployment', 'w-1'), endpoints),
    ],
    [true, false],
  );
});

test('IPv4 and IPv6 addresses are recognized in every spelling', () => {
  const valid = ['10.0.0.1', '::', '::1', 'fd00::', 'fd00::1:2', '1:2:3:4:5:6:7:8'];
  assert.equal([...valid, '10.0.0', 'db', 'db:80', '1:2:3:4:5:6:7', '1:2:3:4:5:6:7:8:9', 'fd00::g'].filter(isIp), valid);
  assert.is(hostKey('FD00::1:2'), hostKey('fd00:0:0:0:0:0:1:0002'));
  assert.is(new Set(['fd00::1', 'fd00::2', 'fd00:1::', 'a:b', 'a:c'].map(hostKey)).size, 5);
  assert.is(hostKey('API.example.com'), 'api.example.com');
  assert.equal(['localhost', '::1', '127.0.1.1', '10.0.0.127'].map(isLoopback), [true, true, true, false]);
});

test('a range holds the addresses of its family that share its prefix', () => {
  const inside = ['10.0.0.255 10.0.0.0/24', '10.0.0.1 10.0.0.1/32', '200.0.0.1 0.0.0.0/0', 'fd00::1:1 fd00::/64'];
  const outside = [
    '10.0.1.0 10.0.0.0/24',
    'fd00:0:0:1:: fd00::/64',
    '::1 0.0.0.0/0',
    'db 0.0.0.0/0',
    '10.0.0.1 10.0.0.1/33',
    '10.0.0.1 10.0.0.1',
  ];
  assert.equal(
    [...inside, ...outside].filter((pair) => isInRange(...pair.split(' '))),
    inside,
  );
  assert.equal(['10.0.0.1/32', 'fd00::1/128', 'fd00::/32', '10.0.0.0/31'].map(singleAddressOf), [
    '10.0.0.1',
    'fd00::1',
    undefined,
    undefined,
  ]);
});

test.run();
