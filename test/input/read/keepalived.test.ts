/** keepalived: floating addresses, the balancers behind them, and LVS. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { placeOf } from '../../../src/model/place.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('read/keepalived');

function dump(files: Readonly<Record<string, string>>) {
  const all = read(Object.entries(files).map(([file, text]) => parseInput({ file, text })));
  const balancers = all.inventories[0]!.loadBalancers;
  return {
    balancers,
    one: (name: string) => balancers.find((balancer) => balancer.name === name)!,
    text: (name: string, field: string) => {
      const { file, pointer, key } = placeOf(balancers.find((balancer) => balancer.name === name)!, field);
      const { start, end } = all.sources.get(file)!.locate(pointer, key);
      return `${file}: ${all.sources.get(file)!.text.slice(start, end)}`;
    },
    said: all.inventories[0]!.believed.map(({ text }) => text).filter((text) => !text.includes('by default')),
    found: all.findings
      .map(({ rule, severity, message }) => `${rule} ${severity}: ${message}`)
      .filter((text) => !text.includes('which load balancer fronts')),
  };
}

const vrrp = (state: string, priority: number, more = '', script = '') => `! Configuration File for keepalived
vrrp_script chk_haproxy {
    script "killall -0 haproxy"   # cheaper than pidof
    interval 2
    fall 3
${script}}
vrrp_instance VI_1 {
    state ${state}
    interface eth0
    virtual_router_id 51
    priority ${priority}
    advert_int 1
    authentication {
        auth_type PASS
        auth_pass hunter2
    }
    virtual_ipaddress { 10.0.0.100/24 dev eth0 }
    track_script {
        chk_haproxy
    }
${more}}
`;
const HAPROXY = (bind: string) => `global
    daemon
defaults
    mode tcp
    timeout connect 5s
    timeout client 1h
    timeout server 1h
listen api
    bind ${bind}:6443
    server m1 10.0.0.11:6443 check
`;
const ENDPOINT = 'apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 10.0.0.100:6443\n';

test('the files of two hosts form one pair in front of their HAProxy', () => {
  for (const bind of ['*', '10.0.0.100']) {
    const { one, said, text, found } = dump({
      'lb-2/keepalived.conf': vrrp('BACKUP', 100),
      'lb-1/keepalived.conf': vrrp('MASTER', 150),
      'lb-1/haproxy.cfg': HAPROXY(bind),
      'lb-2/haproxy.cfg': HAPROXY(bind),
    });
    const { address, hosts, failover, port } = one('api');
    assert.equal([address, port, hosts, failover], ['10.0.0.100', 6443, ['lb-1', 'lb-2'], '3.6s']);
    assert.equal(said, [
      '10.0.0.100 is on lb-1 and moves to lb-2 3.6s after it fails, or when chk_haproxy has failed there for 6s, and back when that returns (VRRP VI_1)',
    ]);
    assert.is(text('api', 'failover'), 'lb-2/keepalived.conf: 1');
    assert.equal(found, []);
  }
});

test('identifies hosts by address, or else by router_id, or else by file name', () => {
  const node = (name: string, ip: string) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'node-role.kubernetes.io/control-plane': '' } },
    status: { addresses: [{ type: 'InternalIP', address: ip }] },
  });
  const nodes = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [node('m1', '10.0.0.11'), node('m2', '10.0.0.12')] });
  const hosts = (files: Readonly<Record<string, string>>) => dump({ 'haproxy.cfg': HAPROXY('*'), ...files }).one('api').hosts;
  const by = (state: string, priority: number, more: string, id = '') =>
    `${id && `global_defs {\n  router_id ${id}\n}\n`}${vrrp(state, priority, more)}`;
  assert.equal(
    hosts({
      'nodes.json': nodes,
      'a.conf': by('MASTER', 101, 'unicast_src_ip 10.0.0.12\n'),
      'b.conf': by('BACKUP', 100, 'mcast_src_ip 10.0.0.11\n'),
    }),
    ['m2', 'm1'],
  );
  assert.equal(hosts({ 'a.conf': by('MASTER', 101, '', 'lb1'), 'b.conf': by('BACKUP', 100, '', 'lb2') }), ['lb1', 'lb2']);
  assert.equal(
    hosts({ 'keepalived-x.conf': by('BACKUP', 100, '', 'LVS_DEVEL'), 'keepalived-y.conf': by('MASTER', 101, '', 'LVS_DEVEL') }),
    ['y', 'x'],
  );
  const peers = 'unicast_src_ip 10.0.0.11\nunicast_peer {\n  10.0.0.12\n}\n';
  assert.equal(hosts({ 'nodes.json': nodes, 'a.conf': by('MASTER', 101, peers) }), ['m1', 'm2'], 'one file that names its peers');
  assert.equal(hosts({ 'a.conf': vrrp('MASTER', 101) }), undefined, 'one file that does not');
});

test('reads one file for both hosts, with conditional lines and definitions', () => {
  const text = `@lb1 $PRIORITY=150
@lb2 $PRIORITY=100
$VIP=10.0.0.100
vrrp_instance VI_1 {
  @lb1 state MASTER
  @^lb1 state BACKUP
  priority $PRIORITY
  advert_int 2
  virtual_ipaddress {
    \${VIP}/24
  }
}
`;
  const { hosts, failover, address } = dump({ 'keepalived.conf': text, 'haproxy.cfg': HAPROXY('*') }).one('api');
  assert.equal([hosts, failover, address], [['lb1', 'lb2'], '7.2s', '10.0.0.100']);
});

test('reports a check that cannot move the address, with the reason', () => {
  const pair = (first: string, second: string) => dump({ 'lb1.conf': first, 'lb2.conf': second, 'haproxy.cfg': HAPROXY('*') });
  const weight = '    weight 2\n';
  const little = pair(vrrp('MASTER', 150, '', weight), vrrp('BACKUP', 100, '', weight));
  assert.equal(little.found, [
    'input/contradiction warning: chk_haproxy does not move 10.0.0.100 when it fails: a weight of 2 does not outweigh the gap between priorities 150 and 100; the address stays on the host with the failed service',
  ]);
  assert.is(little.one('api').addressStays, true);
  assert.equal(little.said, ['10.0.0.100 is on lb1 and moves to lb2 3.6s after it fails, and back when that returns (VRRP VI_1)']);
  const enough = pair(vrrp('MASTER', 101, '', weight), vrrp('BACKUP', 100, '', weight));
  assert.equal([enough.found, enough.one('api').addressStays], [[], undefined]);
  assert.equal([little.one('api').checkFailover, enough.one('api').checkFailover], [undefined, '6s']);
  const held = pair(vrrp('BACKUP', 101, '    nopreempt\n', weight), vrrp('BACKUP', 100, '    nopreempt\n', weight));
  assert.match(held.found.join(), /nopreempt keeps the other host from taking over/);
  assert.equal([held.one('api').takesBack, enough.one('api').takesBack], [false, true]);
});

test('an endpoint without a known balancer keeps its VRRP settings', () => {
  const files = { 'lb1.conf': vrrp('MASTER', 150), 'lb2.conf': vrrp('BACKUP', 100) };
  const { balancers } = dump({ ...files, 'kubeadm.yaml': ENDPOINT });
  assert.equal(
    balancers.map(({ name, vendor, address, hosts, fronts }) => [name, vendor, address, hosts, fronts]),
    [['VI_1', undefined, '10.0.0.100', ['lb1', 'lb2'], 'kube-apiserver']],
  );
  const alone = dump(files);
  assert.equal([alone.balancers, alone.said.length], [[], 1]);
  assert.match(alone.said[0]!, /no known balancer listens there$/);
});

test('LVS: reads a virtual server with its real servers, checks and defaults', () => {
  const server = (ip: string, check: string) => `  real_server ${ip} 6443 {\n    weight 3\n${check}  }\n`;
  const https =
    '    SSL_GET {\n      url {\n        path /readyz\n        status_code 200\n      }\n      connect_timeout 3\n      retry 2\n      delay_before_retry 2\n    }\n';
  const lvs = (check: string, more = '') =>
    `${vrrp('MASTER', 150)}virtual_server 10.0.0.100 6443 {\n  lb_algo rr\n  lb_kind DR\n  protocol TCP\n${more}${server('10.0.0.11', check)}${server('10.0.0.12', check)}}\nvirtual_server 10.0.0.100 53 {\n  protocol UDP\n}\n`;
  const { one, balancers } = dump({
    'lb1.conf': lvs(https, '  delay_loop 6\n'),
    'lb2.conf': lvs(https, '  delay_loop 6\n').replace('150', '100'),
  });
  assert.is(balancers.length, 1);
  const { at: _, members, ...rest } = one('10.0.0.100:6443');
  assert.equal(rest, {
    name: '10.0.0.100:6443',
    vendor: 'keepalived',
    mode: 'pass-through',
    address: '10.0.0.100',
    port: 6443,
    monitor: { type: 'https', interval: '6s', timeout: '13s', fall: 1, path: '/readyz' },
    hosts: ['lb1', 'lb2'],
    failover: '3.6s',
    takesBack: true,
    checkFailover: '6s',
  });
  assert.equal(
    members!.map(({ at: __, ...member }) => member),
    ['10.0.0.11', '10.0.0.12'].map((address) => ({ address, port: 6443, state: 'enabled', weight: 3 })),
  );
  assert.equal(dump({ 'a.conf': lvs('    TCP_CHECK {\n    }\n') }).one('10.0.0.100:6443').monitor, {
    type: 'tcp',
    interval: '1m',
    timeout: '11s',
    fall: 1,
  });
  assert.is(dump({ 'a.conf': lvs('') }).one('10.0.0.100:6443').monitor, 'none');
});

test('reports placeholders and malformed lines without revealing secrets', () => {
  const open = dump({ 'a.conf': vrrp('MASTER', 150).replace('10.0.0.100/24', '${VIP}') });
  assert.equal(open.found, ['input/ignored warning: the virtual IP of VI_1 is an unresolved placeholder: it is unknown']);
  const broken = dump({
    'a.conf': vrrp('MASTER', 150).replace('    }\n    virtual_ip', '    virtual_ip').replace(/\}\n$/, ''),
    'haproxy.cfg': HAPROXY('*'),
  });
  assert.match(broken.found.join('\n'), /the brace after "vrrp_instance VI_1" is never closed/);
  assert.not.match([...open.found, ...broken.found, ...broken.said].join('\n'), /hunter/);
});

test.run();
