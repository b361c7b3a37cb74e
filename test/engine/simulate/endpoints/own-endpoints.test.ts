/** Clients that reach the API at an address of their own. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deployment, env, object, template } from '../../../kubernetes/dependencies/objects.js';
import {
  BALANCER,
  clusterInfoAt,
  findingsOf,
  inventory,
  join,
  kubeadmAt,
  kubeconfig,
  kubeProxyAt,
  reboot,
  remove,
  rulesNamed,
} from './cluster.js';
import { long } from '../../../long.js';

const test = suite('endpoints/own-endpoints');

const rules = rulesNamed(
  ...['client-disconnected', 'node-not-ready', 'service-routing-stale', 'api-unavailable'].map((kind) => `outage/${kind}`),
  'plan/step-never-ends',
);
const serious = (items: object[], steps: object[], files: Record<string, string> = inventory(BALANCER)) =>
  findingsOf(rules, items, steps, files).filter(({ severity }) => severity !== 'info');
const textOf = (...args: Parameters<typeof serious>) =>
  serious(...args)
    .map(({ text }) => text)
    .join('\n');

const at = (host: string) => env({ KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: '6443' });
const cilium = (host: string) => object('apps/v1', 'DaemonSet', 'cilium', { spec: { template: template('cilium', at(host)) } });
const clients = (...apiClients: object[]) => inventory({ ...BALANCER, apiClients });

test("a workload that names one node's address loses the API while that node is down", () => {
  const [finding, ...others] = serious([cilium('10.0.0.11')], [reboot('cp-1')]);
  assert.match(finding!.text, /^warning outage\/client-disconnected: shop\/cilium will lose the API for 4m.*new pods get no network/);
  assert.match(finding!.evidence.at(-1)!.place.pointer, /env\/0\/value$/);
  assert.equal(others, []);
  assert.match(
    textOf([deployment('operator', at('cp-1'))], [{ action: 'shutdown', node: 'cp-1', mode: 'graceful' }]),
    /^error .*shop\/operator/,
  );
});

test('a reboot is not reported if the workload reaches the API through another node, a load balancer or a local proxy', () => {
  assert.is(textOf([cilium('10.0.0.11')], [reboot('cp-2')]), '');
  assert.is(textOf([cilium('10.0.0.100'), deployment('operator', at('127.0.0.1'))], [reboot('cp-1')]), '');
});

test('only the node whose kubelet uses the rebooted API server directly goes NotReady', () => {
  const files = { ...inventory(BALANCER), 'kubelet.conf': kubeconfig('10.0.0.11', 'system:node:w-1') };
  const [finding, ...others] = serious([kubeProxyAt('10.0.0.100')], [reboot('cp-1')], files);
  assert.match(finding!.text, /outage\/node-not-ready: .*1 of 5 nodes/);
  assert.ok(finding!.evidence.some(({ place }) => place.file === 'kubelet.conf'));
  assert.equal(others, []);
});

long(test)('kube-proxy uses the API endpoint that a configure step sets', () => {
  const point = (host: string) => ({ action: 'configure', set: { 'apiClients/kube-proxy/endpoint': `${host}:6443` } });
  const from = (host: string) => clients({ name: 'kube-proxy', endpoint: `${host}:6443` });
  const stale = /^warning outage\/service-routing-stale: kube-proxy stops[^\n]*$/;
  assert.match(textOf([], [reboot('cp-1')], from('10.0.0.11')), stale);
  assert.is(textOf([], [point('10.0.0.100'), reboot('cp-1')], from('10.0.0.11')), '');
  assert.match(textOf([], [point('10.0.0.11'), reboot('cp-1')], from('10.0.0.100')), stale);
});

test('kubeadm join fails if cluster-info or kubeadm-config names a removed node', () => {
  const joined = (info: string, endpoint: string, role: string) =>
    textOf([clusterInfoAt(info), kubeProxyAt('127.0.0.1'), kubeadmAt(endpoint)], [remove('cp-1'), join('new-1', role)], {});
  assert.match(joined('10.0.0.11', '10.0.0.11', 'worker'), /^error plan\/step-never-ends: .*cluster-info is 10\.0\.0\.11/);
  assert.is(joined('10.0.0.12', '10.0.0.12', 'worker'), '');
  assert.not.match(joined('10.0.0.12', '10.0.0.11', 'worker'), /never-ends/);
  assert.match(joined('10.0.0.12', '10.0.0.11', 'control-plane'), /never-ends: .*controlPlaneEndpoint/);
});

test('a join fails if its command names a node that is gone', () => {
  const joinAt = (host: string) => [remove('cp-1'), { action: 'run', node: 'w-3', command: `kubeadm join ${host}:6443` }];
  assert.match(textOf([], joinAt('10.0.0.11')), /never-ends: .*joins at 10\.0\.0\.11:6443, and the API server of cp-1 is down/);
  assert.is(textOf([], joinAt('10.0.0.12')), '');
});

const keepalived = (script: string | undefined, more = '') =>
  Object.fromEntries(
    [150, 100, 99].map((priority, index) => [
      `keepalived-cp-${index + 1}.conf`,
      `${script === undefined ? '' : `vrrp_script api {\n  script "curl -k https://localhost:6443/"\n  interval 2\n  fall 2\n  ${script}\n}`}
vrrp_instance api {\n  state BACKUP\n  priority ${priority}\n  ${more}\n  unicast_src_ip 10.0.0.1${index + 1}
  virtual_ipaddress {\n    10.0.0.100\n  }\n${script === undefined ? '' : '  track_script {\n    api\n  }\n'}}\n`,
    ]),
  );
const stopApiServer = { action: 'restart', component: 'kube-apiserver', node: 'cp-1', duration: '3m' };

test('keepalived on a rebooted host reclaims the virtual IP too early, unless failed checks lower its priority enough', () => {
  const rebooted = (script: string, more?: string) => textOf([], [reboot('cp-1')], keepalived(script, more));
  assert.match(rebooted('weight -10'), /^warning .* for 3m from T\+1m03s: keepalived on cp-1 takes .* priority 140, and cp-2 has 100$/);
  assert.match(rebooted('weight 10'), /priority 150, and cp-2 has 110$/);
  for (const mitigated of [rebooted('weight -60'), rebooted(''), rebooted('weight -10', 'nopreempt')]) assert.is(mitigated, '');
});

test('a virtual IP that nodes use stays on a host whose API server is down, unless a check moves it', () => {
  const stopped = (script?: string, more?: string) => textOf([kubeProxyAt('10.0.0.100')], [stopApiServer], keepalived(script, more));
  assert.match(stopped(), /error outage\/api-unavailable: .* for 3m .*no tracked script checks the API server/);
  assert.match(stopped('weight -60', 'nopreempt'), /api-unavailable: .*cp-2 has nopreempt/);
  assert.is(stopped('weight -60'), '');
  assert.is(stopped('', 'nopreempt'), '');
});

test("a virtual IP that is used on another port than the API server's is assumed to have a proxy", () => {
  const files = {
    ...keepalived('weight -60', 'nopreempt'),
    ...inventory({ apiClients: [{ name: 'kubelet', endpoint: '10.0.0.100:8443' }] }),
  };
  assert.not.match(textOf([], [stopApiServer], files), /keepalived keeps/);
});

long(test)('kube-vip may run on the control-plane nodes that join', () => {
  const variables = env({ cp_enable: 'true', address: '10.0.0.100' });
  const spec = { template: template('kube-vip', { image: 'ghcr.io/kube-vip/kube-vip:v0.8.9', ...variables }) };
  const leave = (name: string) => [{ action: 'etcd-member', operation: 'remove', node: name }, remove(name)];
  const steps = [join('cp-4'), ...['cp-1', 'cp-2', 'cp-3'].flatMap(leave)];
  const text = textOf([object('apps/v1', 'DaemonSet', 'kube-vip-ds', { spec }), kubeProxyAt('10.0.0.100')], steps, {});
  assert.match(text, /warning outage\/api-unavailable: the API may be unavailable/);
  assert.not.match(text, /^error/m);
});

test('kube-vip gives up the virtual IP while the API server that it names is down', () => {
  const variables = env({ cp_enable: 'true', address: '10.0.0.100', KUBERNETES_SERVICE_HOST: '10.0.0.12' });
  const spec = { template: template('kube-vip', { image: 'ghcr.io/kube-vip/kube-vip:v0.8.9', ...variables }) };
  const items = [object('apps/v1', 'DaemonSet', 'kube-vip-ds', { spec }), kubeProxyAt('10.0.0.100')];
  assert.match(textOf(items, [reboot('cp-2')], {}), /error outage\/api-unavailable: .*kube-vip-ds reaches the API only at 10\.0\.0\.12/);
  assert.not.match(textOf(items, [reboot('cp-3')], {}), /^error/m);
});

test.run();
