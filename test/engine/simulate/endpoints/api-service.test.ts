/** The way from a pod to the API, and what stops without it. Each cluster is also checked as `collect` stores it. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { collectedResources, configMaps } from '../../../../src/input/collect/resources.js';
import { trimObject } from '../../../../src/input/collect/trim.js';
import { json } from '../../decision/cluster.js';
import { env, object, pod, service, template } from '../../../kubernetes/dependencies/objects.js';
import { workload } from '../../../maintenance/gate/cluster.js';
import { BALANCER, findingsOf, inventory, join, NODES, reboot, remove, rulesNamed } from './cluster.js';
import { long, longExcept } from '../../../long.js';

const test = suite('endpoints: the Service default/kubernetes');

const RULES = rulesNamed('outage/client-disconnected', 'outage/service-unreachable', 'outage/dns-resolution');
const SYSTEM = { namespace: 'kube-system' };
const collected = (item) => trimObject(item, [...collectedResources(), configMaps()].find(({ kind }) => kind === item.kind)!)!;

function findings(items: object[], ...steps: object[]): string {
  const [dumped, stored] = [items, items.map(collected)].map((own) =>
    findingsOf(RULES, own, steps, inventory({ ...BALANCER, kubernetesVersion: 'v1.32.4' }))
      .map(({ text }) => text)
      .join('\n'),
  );
  assert.is(stored, dumped);
  return dumped;
}

const [ONE, TWO, THREE] = ['10.0.0.11', '10.0.0.12', '10.0.0.13'];
const endpoints = (...ips: string[]) => [
  object('v1', 'Endpoints', 'kubernetes', { subsets: [{ addresses: ips.map((ip) => ({ ip })) }] }, { namespace: 'default' }),
];
const servers = (addresses: string[], ...flags: string[]) =>
  addresses.map((address, index) => {
    const nodeName = `cp-${index + 1}`;
    const containers = [{ name: 'kube-apiserver', image: 'kube-apiserver:v1.32.4', command: [`--advertise-address=${address}`, ...flags] }];
    const metadata = { ...SYSTEM, ownerReferences: [{ kind: 'Node', name: nodeName, controller: true }] };
    return object('v1', 'Pod', `kube-apiserver-${nodeName}`, { spec: { nodeName, containers } }, metadata);
  });
const configMap = (name: string, data: object) => object('v1', 'ConfigMap', name, { data }, SYSTEM);
const PINNED = configMap('kubeadm-config', {
  ClusterConfiguration: `apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\napiServer: { extraArgs: { advertise-address: ${ONE} } }\n`,
});
const HEALTHY = endpoints(ONE, TWO, THREE);
const powerCut = (name: string) => ({ ...reboot(name), mode: 'abrupt' });
const together = (...names: string[]) => ({ parallel: names.map(reboot) });
const ALL_SERVERS = together('cp-1', 'cp-2', 'cp-3');

for (const [evidence, items] of Object.entries({
  'its endpoints': endpoints(ONE),
  'the flags of the API servers': servers([ONE, ONE, ONE]),
  "kubeadm's configuration": [PINNED],
}))
  test(`pods lose the API with the only node that the Service leads to, as shown by ${evidence}`, () => {
    assert.match(findings(items, reboot('cp-1')), /^error .*default\/kubernetes will lose the API for 4m.*only to cp-1 \(10.0.0.11\)/);
    assert.is(findings(items, reboot('cp-2')), '');
  });

test('waves notes the failing connections of pods only if it stops an API server', () => {
  const files = {
    'dump.json': JSON.stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: [...NODES, ...HEALTHY, ...servers([ONE, TWO, THREE]), ...workload('Deployment', 'shop/web', ['cp-2'])],
    }),
  };
  const isNoted = (name) => json(files, 'waves', name, 'dump.json').notes.some(({ kind }) => kind === 'api-endpoint');
  assert.equal(
    [NODES[0], NODES.at(-1)].map(({ metadata }) => isNoted(metadata.name)),
    [true, false],
  );
});

test('a server that joins becomes an endpoint, unless the configuration pins the address', () => {
  assert.match(findings([PINNED, ...endpoints(ONE)], join('cp-4'), remove('cp-1')), /^error .*lose the API from T\+3m on/);
  assert.is(findings(endpoints(ONE), join('cp-4'), remove('cp-1')), '');
});

long(test)('a healthy Service keeps a server only after an abrupt stop, which is a note', () => {
  for (const items of [HEALTHY, servers([ONE, TWO, THREE]), [PINNED, ...HEALTHY], endpoints('172.16.0.1', '172.16.0.2', '172.16.0.3')]) {
    assert.match(findings(items, powerCut('cp-1')), /^info .*some clients .* for 25s .*until its lease expires.*$/);
    assert.is(findings(items, reboot('cp-1')), '');
  }
});

test('servers that advertise their load balancer depend on no single node', () => {
  assert.is(findings([...endpoints('10.0.0.100'), ...servers(Array(3).fill('10.0.0.100'))], powerCut('cp-1')), '');
});

test('a dead address stays while another server advertises it, or if no lease expires', () => {
  assert.match(findings(servers([ONE, ONE, THREE]), reboot('cp-1')), /^warning .* for 4m.*--advertise-address of cp-2$/);
  const counted = servers([ONE, TWO, THREE], '--endpoint-reconciler-type=master-count');
  assert.match(findings(counted, powerCut('cp-1')), /^warning .* for 4m.*master-count$/);
  assert.is(findings(counted, reboot('cp-1')), '');
});

long(test)('an outage of the whole API is not reported again for the Service', () => assert.is(findings(HEALTHY, ALL_SERVERS), ''));

const daemonSet = (name: string, container: object) =>
  object('apps/v1', 'DaemonSet', name, { spec: { template: template(name, container) } }, SYSTEM);
const kubeVip = (settings = {}, container = {}) =>
  daemonSet('kube-vip', { image: 'kube-vip:v0.6.4', ...env({ svc_enable: 'true', vip_arp: 'true', ...settings }), ...container });
const exposed = (spec = {}, metadata = {}, ip = '10.0.0.50') => ({
  ...service('web', { type: 'LoadBalancer', ...spec }, metadata),
  status: { loadBalancer: { ingress: [{ ip }] } },
});
const RELEASED = /shop\/web from outside fail .* from T\+3s: kube-vip cannot renew its Lease without the API, and releases 10.0.0.50/;
const BGP = { vip_arp: 'false', bgp_enable: 'true' };

long(test)('kube-vip releases the address of a Service when it loses the API', () => {
  for (const holder of [kubeVip(), kubeVip({ ...BGP, svc_election: 'true' }), kubeVip({}, { env: [], args: ['--services', '--arp'] })])
    assert.match(findings([holder, exposed()], ALL_SERVERS), RELEASED);
  assert.match(findings([kubeVip(), exposed()], together('cp-1', 'cp-2')), RELEASED);
  assert.match(findings([kubeVip(), exposed(), ...endpoints(ONE)], reboot('cp-1')), RELEASED);
  assert.is(findings([kubeVip(), exposed(), ...HEALTHY], reboot('cp-1')), '');
});

test('kube-vip with a kubeconfig does not use the Service', () => {
  const holder = kubeVip({}, { volumeMounts: [{ name: 'config', mountPath: '/etc/kubernetes/admin.conf' }] });
  assert.not.match(findings([holder, exposed(), ...endpoints(ONE)], reboot('cp-1')), 'shop/web');
});

for (const [why, items] of Object.entries({
  'kube-vip announces no Services': [kubeVip({ svc_enable: 'false' }), exposed()],
  'BGP needs no leader': [kubeVip(BGP), exposed()],
  'the renew deadline outlasts the outage': [kubeVip({ vip_renewdeadline: '600' }), exposed()],
  'kube-vip serves another namespace': [kubeVip({ svc_namespace: 'other' }), exposed()],
  'kube-vip serves only its class': [kubeVip({ lb_class_only: 'true' }), exposed()],
  'it has another class': [kubeVip(), exposed({ loadBalancerClass: 'example.com/other' })],
  'it is exempt': [kubeVip(), exposed({}, { annotations: { 'kube-vip.io/ignore': 'true' } })],
  'the address is that of a node': [kubeVip(), exposed({}, {}, '10.0.0.21')],
}))
  longExcept(test, ['kube-vip serves only'])(`a Service keeps its address without the API if ${why}`, () =>
    assert.is(findings(items, ALL_SERVERS), ''),
  );

function announcedFrom(nodes: string[], settings = {}): object[] {
  const owner = kubeVip(settings);
  const metadata = { ...SYSTEM, ownerReferences: [{ kind: 'DaemonSet', name: 'kube-vip', controller: true }] };
  const spec = { containers: [{ name: 'kube-vip', image: 'kube-vip:v0.6.4' }] };
  return [owner, ...nodes.map((nodeName) => object('v1', 'Pod', `kube-vip-${nodeName}`, { spec: { ...spec, nodeName } }, metadata))];
}

test('a Service is unreachable while no node of kube-vip is up', () => {
  for (const settings of [{}, BGP])
    assert.match(findings([...announcedFrom(['w-1'], settings), exposed()], reboot('w-1')), /^error .*shop\/web from outside fail/);
  assert.match(findings([...announcedFrom(['w-1', 'w-2']), exposed()], together('w-1', 'w-2')), 'shop/web from outside fail');
  assert.is(findings([...announcedFrom(['w-1', 'w-2']), exposed()], reboot('w-1')), '');
  assert.is(findings([...announcedFrom(['w-1']), exposed({ loadBalancerClass: 'example.com/other' })], reboot('w-1')), '');
});

test('a node that the plan adds may take over from the only node of kube-vip', () => {
  const steps = [{ action: 'add', node: 'w-9' }, reboot('w-1')];
  assert.match(findings([...announcedFrom(['w-1']), exposed()], ...steps), /^warning .*shop\/web from outside may fail/);
});

test('the L2 announcements of Cilium may end without the API', () => {
  const agent = daemonSet('cilium', { image: 'quay.io/cilium/cilium:v1.18.2' });
  const withSetting = (value: string) => [agent, configMap('cilium-config', { 'enable-l2-announcements': value }), exposed()];
  assert.match(findings(withSetting('true'), ALL_SERVERS), /^warning .*shop\/web from outside may fail .*Cilium cannot renew/);
  assert.is(findings(withSetting('false'), ALL_SERVERS), '');
});

function coreDns(version: string, container = {}, spec = {}) {
  const labels = { 'k8s-app': 'kube-dns' };
  const own = template('coredns', { image: `coredns/coredns:${version}`, ...container }, spec).spec;
  return [1, 2].map((n) => {
    const one = pod(`coredns-${n}`, 'ReplicaSet', `w-${n}`, labels, own);
    return { ...one, metadata: { ...one.metadata, ...SYSTEM } };
  });
}

test('CoreDNS 1.3.1 exits with its API server, unless it can write to /tmp', () => {
  assert.match(findings(coreDns('1.3.1'), reboot('cp-1')), /^warning .*DNS lookups may fail .*CoreDNS 1.3.1 exits/);
  assert.match(findings(coreDns('1.3.1'), ALL_SERVERS), /^error .*DNS lookups fail .* for 4m/);
  const mounted = coreDns('1.3.1', { volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }] }, { volumes: [{ name: 'tmp', emptyDir: {} }] });
  for (const items of [coreDns('1.2.6'), coreDns('1.6.9'), mounted]) assert.is(findings(items, ALL_SERVERS), '');
});

test.run();
