/** References to a node or an address that the plan removes. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deployment, env, object } from '../../../kubernetes/dependencies/objects.js';
import { BALANCER, clusterInfoAt, findingsOf, inventory, join, kubeadmAt, kubeProxyAt, reboot, remove, rulesNamed } from './cluster.js';

const test = suite('endpoints/stale-references');

const rules = rulesNamed('dependency/stale-reference');
const textOf = (items: object[], steps: object[], files?: Record<string, string>) =>
  findingsOf(rules, items, steps, files)
    .map(({ text }) => text.replace(' dependency/stale-reference', ''))
    .join('\n');
const replace = (name: string) => ({ action: 'replace', node: name, mode: 'graceful', duration: '5m' });

const nfs = deployment('web', {}, { volumes: [{ name: 'data', nfs: { server: '10.0.0.21', path: '/' } }] });

test("a direct reference to a node's address is an error if the node is removed, and a warning if it is replaced", () => {
  assert.is(
    textOf([nfs], [remove('w-1')]),
    'error: the plan removes w-1, but Deployment shop/web still names 10.0.0.21 (nfs.server): its connection fails at once',
  );
  assert.match(textOf([nfs], [replace('w-1')]), /^warning: .* if the new node has another address$/);
  assert.match(textOf([nfs], [{ action: 'run', command: './update-volumes.sh' }, remove('w-1')]), /^warning/);
});

test("a reference to a node's address is not reported if the node stays, or the same host joins again", () => {
  for (const steps of [[reboot('w-1')], [remove('w-2')], [remove('w-1'), join('w-1', 'worker')]]) assert.is(textOf([nfs], steps), '');
});

test('an address inferred from an environment variable gives a warning that says when the connection fails', () => {
  const url = env({ DB_URL: 'postgres://10.0.0.21:5432/shop' });
  assert.match(textOf([deployment('web', url)], [remove('w-1')]), /^warning: .*\(env DB_URL\): its connection may fail at once \(inferred/);
  const migrated = deployment('web', {}, { initContainers: [{ name: 'migrate', image: 'migrate:1', ...url }] });
  assert.match(textOf([migrated], [remove('w-1')]), /^warning: .*its next start may fail/);
});

test('a list of addresses gets a note while one of its nodes remains, and a warning once none does', () => {
  const backup = deployment('backup', { args: ['--endpoints=https://10.0.0.21:2379,https://10.0.0.22:2379'] });
  assert.match(textOf([backup], [remove('w-1')]), /^info: /);
  assert.match(textOf([backup], [remove('w-1'), remove('w-2')]), /^warning: the plan removes w-1 and w-2,[^\n]*$/);
  assert.match(textOf([], [remove('cp-1')], inventory(BALANCER)), /^info: .*load balancer api still names/);
});

test("warns that the next join fails if kubeadm's ConfigMaps name a removed node, unless the plan updates them", () => {
  const items = [kubeProxyAt('127.0.0.1'), kubeadmAt('10.0.0.11'), clusterInfoAt('10.0.0.11')];
  assert.match(textOf(items, [remove('cp-1')]), /^warning: .*kubeadm-config, server in cluster-info\): the next join fails$/);
  const set = { 'apiClients/kubeadm/endpoint': '10.0.0.12:6443', 'apiClients/cluster-info/endpoint': '10.0.0.12:6443' };
  assert.is(textOf(items, [{ action: 'configure', set }, remove('cp-1')]), '');
});

test("warns about a workload that still uses a load balancer's old address", () => {
  const move = { action: 'configure', set: { 'loadBalancers/api/address': '10.0.0.200' } };
  const items = [deployment('ci', env({ API_URL: 'https://10.0.0.100:6443' }))];
  assert.match(textOf(items, [move], inventory(BALANCER)), /^warning: the plan changes the address of api, but Deployment shop\/ci/);
});

test('a NetworkPolicy that allows the API servers one by one does not allow a new one', () => {
  const allowing = (...cidrs: string[]) => [
    deployment('operator'),
    object('networking.k8s.io/v1', 'NetworkPolicy', 'api', {
      spec: {
        podSelector: {},
        policyTypes: ['Egress'],
        egress: [{ ports: [{ port: 6443 }], to: cidrs.map((cidr) => ({ ipBlock: { cidr } })) }],
      },
    }),
  ];
  const present = ['10.0.0.11/32', '10.0.0.12/32', '10.0.0.13/32'];
  const steps = [join('cp-4'), remove('cp-1')];
  assert.match(
    textOf(allowing(...present), steps),
    /^warning: the plan removes cp-1, but Deployment shop\/operator .*NetworkPolicy shop\/api/,
  );
  assert.match(textOf(allowing(...present), [join('cp-4')]), /^warning: the plan adds cp-4/);
  assert.match(textOf(allowing(...present), [replace('cp-2')]), /^warning: the plan replaces cp-2/);
  assert.is(textOf(allowing(...present), [remove('cp-1')]), '');
  assert.is(textOf(allowing(...present, '10.0.0.14/32'), steps), '');
  assert.is(textOf(allowing('10.0.0.0/24'), steps), '');
  const command = (address: string) => `kubeadm join 10.0.0.12:6443 --control-plane --apiserver-advertise-address ${address}`;
  const joinAs = (address: string) => [{ action: 'run', node: 'cp-4', command: command(address) }];
  assert.match(textOf(allowing('10.0.0.8/29'), joinAs('10.0.0.16')), /^warning: the plan adds cp-4, .*a range without the new address/);
  assert.is(textOf(allowing('10.0.0.8/29'), joinAs('10.0.0.14')), '');
});

test('warns if a nodeSelector needs a label that only the replaced or removed node has', () => {
  const selecting = (nodeSelector: object) => [deployment('report', {}, { nodeSelector })];
  assert.match(textOf(selecting({ disk: 'ssd' }), [replace('w-1')]), /^warning: .*needs the node label disk=ssd .*stays Pending/);
  assert.match(textOf(selecting({ 'kubernetes.io/hostname': 'w-1' }), [remove('w-1'), join('w-3', 'worker')]), /hostname=w-1/);
  assert.is(textOf(selecting({ disk: 'ssd' }), [replace('w-1'), { action: 'label', node: 'w-1', label: 'disk=ssd' }]), '');
  assert.is(textOf(selecting({ pool: 'general' }), [replace('w-1'), replace('w-2')]), '');
  assert.is(textOf(selecting({ 'kubernetes.io/hostname': 'w-1' }), [replace('w-1')]), '');
});

test.run();
