import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { collectedResources } from '../../../src/input/collect/resources.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { range } from '../../../src/model/duration.js';
import { declared, haproxy, inventory, load, outage } from './balancer-fixtures.js';

const test = suite('read/kube-vip');

function pod(variables: object = {}, container: object = {}, nodeName?: string) {
  const env = Object.entries({ cp_enable: 'true', address: '192.0.2.100', ...variables }).map(([name, value]) => ({ name, value }));
  const containers = [{ name: 'kube-vip', image: 'ghcr.io/kube-vip/kube-vip:v1.0.4', env, ...container }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `kube-vip-${nodeName ?? 'static'}`, namespace: 'kube-system' },
    spec: { nodeName, containers },
  };
}
const dump = (...items: object[]) => ({ 'dump.json': { apiVersion: 'v1', kind: 'List', items } });
const lease = (...items: object[]) => range(load(dump(...items)).api!.failover)!.likely / 1000;
const daemonSet = { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { name: 'kube-vip' }, spec: { template: { spec: pod().spec } } };
const reboot = [{ action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '4m' }];

test('a kube-vip manifest applies to the whole control plane, and its pods only to their own nodes', () => {
  const nodes = (...items: object[]) => load(dump(...items)).api!.members!.map(({ node }) => node);
  assert.equal(nodes(pod()), ['cp-1', 'cp-2', 'cp-3']);
  assert.equal(nodes(daemonSet), ['cp-1', 'cp-2', 'cp-3']);
  assert.equal(nodes(daemonSet, pod({}, {}, 'cp-1'), pod({}, {}, 'cp-3')), ['cp-1', 'cp-3']);
});

test("kube-vip's lease duration comes from the environment, else the flag, else the version's default", () => {
  const args = ['manager', '--leaseDuration', '30'];
  assert.is(lease(pod({ vip_leaseduration: '60' }, { args })), 60);
  assert.is(lease(pod({}, { args })), 30);
  assert.is(lease(pod()), 5);
  assert.is(lease(pod({}, { image: 'kube-vip:v1.1.0' })), 15);
  assert.is(lease(pod({}, {}, 'cp-1'), pod({ vip_leaseduration: '60' }, {}, 'cp-2')), 60);
});

test('after a kube-vip leader stops, the API is unavailable until its lease expires', () => {
  assert.is(outage(dump(pod({ vip_leaseduration: '60' })), reboot), 62);
  assert.is(outage(declared({ vendor: 'kube-vip' }), reboot), 19);
  assert.is(outage({ ...declared({ vendor: 'kube-vip' }), ...dump(pod()) }, reboot), 7);
});

test('a single kube-vip instance has no failover', () => {
  assert.ok(outage(dump(pod({}, {}, 'cp-1')), reboot) >= 240);
});

test('kube-vip for Services and its cloud provider do not front the API', () => {
  assert.is(load(dump(pod({ cp_enable: 'false' }))).api, undefined);
  assert.is(load(dump(pod({}, { image: 'ghcr.io/kube-vip/kube-vip-cloud-provider:v0.0.12' }))).api, undefined);
});

test('warns of BGP and of values that are not in the manifest', () => {
  assert.equal(load(dump(pod())).warned, []);
  assert.equal(load(dump(pod({ bgp_enable: 'true', vip_leaseduration: '$(LEASE)' }, { envFrom: [{}] }))).warned, [
    'vip_leaseduration',
    'envFrom',
    'bgp_enable',
  ]);
});

test('warns when clients reach the API another way', () => {
  const proxied = load({ ...dump(pod()), ...haproxy() });
  assert.equal([proxied.api!.vendor, proxied.warned], ['haproxy', ['failover']]);
  const direct = load({ ...dump(pod()), 'inventory.json': inventory({ controlPlane: { endpoint: '192.0.2.1:6443' } }) });
  assert.equal([direct.api, direct.warned], [undefined, ['failover']]);
});

test('warns of unrecognized variables and flags', () => {
  const manifest = pod({ vip_leasduration: '60', vip_interface: 'eth0' }, { args: ['manager', '--arp', '--leaderElectionType=etcd'] });
  assert.equal(load(dump(manifest)).warned, ['vip_leasduration', '--leaderElectionType']);
});

test('collect keeps the kube-vip settings and their warnings', () => {
  const summary = (object: object) => {
    const { api, warned } = load(dump(object));
    return [api!.address, api!.port, api!.failover, api!.lbEnable, api!.members!.map(({ node }) => node), warned];
  };
  for (const object of [
    daemonSet,
    pod({ vip_leaseduration: '60', vip_retryperiod: '7', lb_enable: 'true', port: '8443' }, {}, 'cp-1'),
    pod({}, { env: [], args: ['manager', '--controlplane', '--address', '192.0.2.9', '--leaseDuration', '30'] }),
    pod({ bgp_enable: 'true' }, { envFrom: [{ configMapRef: { name: 'settings' } }] }),
    pod({ config_file: '/etc/kube-vip.yaml' }),
    pod({}, { image: 'rancher/mirrored-kube-vip-kube-vip-iptables:v0.8.7' }),
  ]) {
    const resource = collectedResources().find(({ kind }) => kind === object.kind)!;
    assert.equal(summary(trimObject(object, resource)!), summary(object));
  }
});

test.run();
