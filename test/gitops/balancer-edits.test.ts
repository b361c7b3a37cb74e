/** Each edited line of a load balancer is an error, used, irrelevant, a doubt, or of another application. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { type ClusterFiles, judgeBalancerEdits } from '../../src/gitops/balancers/edits.js';
import { read } from '../../src/input/load/read.js';
import { parseInput } from '../../src/input/read/parse.js';
import { apiBalancersOf, departureFrom } from '../../src/kubernetes/departures.js';
import { INVENTORY, STYLES } from '../lab/balancer-edits/styles.js';

const test = suite('gitops: edits of load balancers');

type Texts = Record<string, string>;

function sideOf(files: Texts): ClusterFiles {
  const parsed = Object.entries(files).map(([file, text]) => parseInput({ file, text }));
  return { parsed, inventories: read(parsed).inventories.filter(({ nodes }) => nodes.length > 0) };
}

function outcomeOf(base: Texts, head: Texts): string {
  const { findings, unjudged, remarks } = judgeBalancerEdits(sideOf(base), sideOf(head));
  const harms = findings.map(({ rule, severity }) => `${/api|ingress/.exec(rule)![0]} ${severity}`);
  if (harms.length > 0) return [...new Set(harms)].join(', ');
  if (unjudged.length > 0) return 'doubt';
  if (remarks.length === 0) return 'used';
  return remarks.some((remark) => remark.includes('no existing path')) ? 'other' : 'irrelevant';
}

function edits(
  name: string,
  file: string,
  text: string,
  rows: [from: string | RegExp, to: string, outcome: string][],
  more: Texts = {},
): void {
  const base = { 'inventory.json': INVENTORY, ...more, [file]: text };
  for (const [from, to, outcome] of rows)
    test(`${name}: ${String(from)} to ${JSON.stringify(to)} gives "${outcome}"`, () => {
      const edited = text.replace(from, to);
      assert.is.not(edited, text);
      assert.is(outcomeOf(base, { ...base, [file]: edited }), outcome);
    });
}

const BOTH = 'api error, ingress error';
const [SMALL, , LISTENS, SHARED] = STYLES.map(({ text }) => text);

edits('HAProxy', 'haproxy.cfg', SMALL, [
  [' check-ssl', '', 'api error'],
  [' verify none', '', 'api error'],
  ['mode tcp', 'mode http', 'api error'],
  ['status 200', 'status 204', 'api error'],
  ['rise 2', 'rise 2 send-proxy', 'api error'],
  ['rise 2', 'rise 2 ssl', 'api error'],
  ['rise 2', 'rise 2 weight 0', 'api error'],
  ['*:6443', '127.0.0.1:6443', 'api error'],
  ['default_backend api', '', 'api error'],
  ['backend api\n    option', 'backend api\n disabled\n option', 'api error'],
  ['*:6443', '$&\n tcp-request connection reject', 'api error'],
  ['192.0.2.11', '192.0.2.99', 'api warning'],
  ['client 1h', 'client 30d', 'api error'],
  ['connect 5s', 'connect 5sec', 'used'],
  ['connect 5s', 'connect 1m30s', 'doubt'],
  ['GET ', '', 'api error'],
  ['GET', 'HEAD', 'api error'],
  [/GET(.*)200/s, 'HEAD$1403', 'api warning'],
  ['httpchk GET /readyz', 'mysql-check', 'api error'],
  ['httpchk', 'htpchk', 'api error'],
  ['fall 3', 'fall 0', 'api error'],
  ['inter 2s', '2s', 'api error'],
  ['rise 2', '$& accept-proxy', 'api error'],
  ['rise 2', '$& future-option 2', 'doubt'],
  ['*:6443', '$& backup', 'api error'],
  ['mode tcp', '$&\n bind :7443', 'api error'],
  ['mode tcp', '$&\n .if 0\n bind :7443\n .endif', 'doubt'],
  ['/readyz', '$&\n http-check connect ssl', 'api error'],
  ['status 200', '$&\n stick on src', 'api error'],
  ['status 200', '$&\n tcp-check expect string ready', 'used'],
  ['*:6443', '$&\n option mysql-check', 'used'],
  ['    option httpchk GET /readyz', ' http-check send meth GET uri /readyz\n option httpchk GET /ready', 'doubt'],
  ['mode tcp', '$&\n timeout queue 1', 'irrelevant'],
  ['rise 2', '$& maxconn 500\n timeout queue 1', 'doubt'],
  ['/readyz', '/ready', 'doubt'],
  ['client 1h', 'client 1', 'doubt'],
  ['*:6443', '$& accept-proxy', 'doubt'],
  ['*:6443', '"$ADDRESS"', 'doubt'],
  ['/readyz', '/livez', 'used'],
  ['connect 5s', 'connect 4s', 'used'],
  [/ api/g, ' masters', 'used'],
  ['bind', 'bind :7443\n bind', 'used'],
  ['status 200', '$&\n bind :7443', 'used'],
  ['status 200', '$&\n bind :6443', 'doubt'],
  ['status 200', '$&\n bind 192.0.2.99:7443', 'doubt'],
  ['status 200', '$&\n balance uri', 'used'],
  ['*:6443', '$&\n default-server disabled', 'api error'],
  ['mode tcp', '$&\n option tcplog', 'irrelevant'],
]);

edits('shared HAProxy', 'haproxy.cfg', SHARED, [
  [/30443/g, '30444', 'ingress error'],
  ['default_backend wiki', 'default_backend blog', BOTH],
  ['balance', 'balanse', BOTH],
  ['acl is_admin', 'acl is_root', BOTH],
  ['balance roundrobin', 'errorfile 503 /etc/503.http', 'doubt'],
  [':8080', ':6443', 'doubt'],
  ['mail.example', 'ingress.example', 'doubt'],
  [/(.*inspect-delay.*\n)(.*\n)/, '$2$1', 'doubt'],
  ['defaults web', 'defaults', BOTH],
  ['default_backend ingress', '$&\n tcp-request connection reject', 'ingress error'],
  ['connect 3000', '$&\n http-check expect status 204', 'other'],
  ['balance roundrobin', 'default_backend blog', BOTH],
  [':8443 check', ':8443 check-ssl', BOTH],
  [':8443 check', ':8443\n option httpchk\n http-check connect ssl\n http-check send meth GET uri /', BOTH],
  [/.*use_backend.*\n/, '$&$&', 'used'],
  ['maxconn 2000', '$&\n node lb-1', 'irrelevant'],
  ['bind :8080', '', 'other'],
  ['balance roundrobin', 'tcp-check send hello\n tcp-check connect', 'doubt'],
  ['/admin', '/root', 'other'],
  ['client 30s', 'client 1', 'other'],
]);

edits('HAProxy with TCP checks', 'haproxy.cfg', LISTENS, [
  ['balance leastconn', '$&\n http-check expect status 204', 'used'],
  ['balance leastconn', '$&\n tcp-check expect string ready', 'doubt'],
]);

edits('the second HAProxy of a pair', 'lb-2.cfg', LISTENS, [[/:6443 check/g, ':6444 check', 'api error']], { 'lb-1.cfg': LISTENS });

edits('nodes without addresses', 'haproxy.cfg', SMALL, [[/192.0.2/g, '192.0.3', 'doubt']], {
  'inventory.json': INVENTORY.replaceAll(/"internalIP":.*?,/g, ''),
});

const BIGIP = `ltm monitor https ready { interval 5 timeout 16 recv "200 OK" send "GET /readyz HTTP/1.0\\r\\n\\r\\n" }
ltm snatpool out { members { 192.0.2.5 } }
ltm pool api { members { cp-1:6443 { address 192.0.2.11 } } monitor ready service-down-action reset }
ltm virtual api { destination 192.0.2.10:6443 pool api profiles { tcp { } } source-address-translation { type snat pool out } }
ltm pool wiki { members { wiki:80 { address 192.0.2.31 } } }
ltm virtual wiki { destination 192.0.2.9:80 pool wiki }
net route default { gw 192.0.2.1 }
`;

edits('BIG-IP', 'bigip.conf', BIGIP, [
  ['pool api profiles', 'disabled $&', 'api error'],
  ['pool api profiles', 'pool wiki profiles', 'api error'],
  [/ltm virtual api.*/, '', 'api error'],
  ['192.0.2.10', '192.0.2.8', 'api error'],
  ['200 OK', 'healthy', 'api error'],
  ['monitor https', 'monitor http', 'api error'],
  ['monitor ready', 'monitor elsewhere', 'doubt'],
  ['timeout 16', 'timeout 3', 'doubt'],
  ['tcp { }', '$& http { }', 'doubt'],
  ['192.0.2.5', '192.0.2.6', 'doubt'],
  ['gw 192.0.2.1', 'gw 192.0.2.2', 'doubt'],
  ['192.0.2.9:80', '192.0.2.10:6443', 'doubt'],
  ['action reset', 'action none', 'used'],
  ['cp-1:6443', 'cp-2:6443 { address 192.0.2.12 } $&', 'used'],
  ['monitor ready', '$& description wiki', 'irrelevant'],
  ['pool wiki }', 'disabled $&', 'other'],
]);

const application = (address: string, port: number, server: string): object => ({
  class: 'Application',
  service: { class: 'Service_TCP', virtualAddresses: [address], virtualPort: port, pool: 'pool', snat: 'auto' },
  pool: { class: 'Pool', monitors: ['tcp'], members: [{ servicePort: port, serverAddresses: [server] }] },
});
const tenant = { class: 'Tenant', api: application('192.0.2.10', 6443, '192.0.2.11'), wiki: application('192.0.2.9', 80, '192.0.2.31') };

edits('AS3', 'as3.json', JSON.stringify({ class: 'AS3', action: 'deploy', declaration: { class: 'ADC', id: 'one', tenant } }), [
  ['"servicePort":6443', '"servicePort":443', 'api error'],
  ['"Tenant"', '$&,"enable":false', 'api error'],
  ['"auto"', '"none"', 'doubt'],
  ['deploy', 'remove', 'doubt'],
  ['"Pool"', '$&,"serviceDownAction":"reset"', 'used'],
  ['"one"', '"two"', 'irrelevant'],
  ['"servicePort":80', '$&,"connectionLimit":1', 'other'],
]);

const REST = [
  { kind: 'tm:ltm:virtual:virtualstate', name: 'api', destination: '/Common/192.0.2.10:6443', pool: '/Common/api', source: '0.0.0.0/0' },
  {
    kind: 'tm:ltm:pool:poolstate',
    name: 'api',
    generation: 1,
    membersReference: { items: [{ name: 'cp-1:6443', address: '192.0.2.11' }] },
  },
];

edits('iControl', 'rest.json', JSON.stringify(REST), [
  ['cp-1:6443', 'cp-1:443', 'api error'],
  ['0.0.0.0/0', '10.0.0.0/8', 'doubt'],
  ['"generation":1', '"generation":2', 'irrelevant'],
]);

const NGINX = `stream {
  upstream api { server 192.0.2.11:6443; }
  server { listen 6443; proxy_pass api; proxy_timeout 10m; }
  server { listen 25; proxy_pass 192.0.2.31:25; }
}`;

edits('nginx', 'nginx.conf', NGINX, [
  [':6443', '$& down', 'api error'],
  ['listen 6443', '$& udp', 'api error'],
  ['10m;', '$& proxy_protocol on;', 'api error'],
  ['10m;', '$& deny 10.0.0.0/8;', 'doubt'],
  ['listen 25;', '$& proxy_timout 1m;', 'doubt'],
  ['listen 25;', '$& proxy_pass api;', 'api error'],
  ['stream {', '$& upstream mail { }', 'api error'],
  ['listen 25;', '$& listen *:25;', 'doubt'],
  ['listen 25', 'listen 192.0.2.77:25', 'doubt'],
  ['listen 25;', '$& deny 10.0.0;', 'doubt'],
  ['2.31', '2.310', 'doubt'],
  [/$/, '\nupstream mail { server 192.0.2.31:25; }', 'doubt'],
  [/$/, '\nstream { }', 'doubt'],
  [/$/, '\nworker_processes 1;', 'doubt'],
  ['10m', '20m', 'used'],
  ['api {', '$& least_conn;', 'irrelevant'],
  [':25', ':26', 'other'],
]);

const vrrp = (name: string, id: number): string =>
  `vrrp_instance ${name} {\n virtual_router_id ${id}\n priority 100\n virtual_ipaddress {\n  192.0.2.${id}\n }\n}\n`;
const LVS = 'virtual_server 192.0.2.10 6443 {\n lb_algo rr\n lb_kind NAT\n real_server 192.0.2.11 6443 {\n  weight 1\n }\n}\n';

edits('keepalived', 'keepalived.conf', vrrp('api', 10) + vrrp('mail', 9) + LVS, [
  ['192.0.2.10', '192.0.2.8', 'api error'],
  ['weight 1', 'weight 0', 'api error'],
  ['NAT', 'DR', 'doubt'],
  ['id 10', 'id 11', 'doubt'],
  ['priority 100', 'priority 90', 'used'],
  ['algo rr', 'algo lc', 'irrelevant'],
  ['id 9', 'id 10', 'doubt'],
  ['priority 100', '$&\n retry 3', 'doubt'],
  ['id 9', 'id 8', 'other'],
]);

edits(
  'keepalived before HAProxy',
  'keepalived.conf',
  vrrp('api', 10),
  [
    ['192.0.2.10', '192.0.2.8', 'api error'],
    ['id 10', 'id 11', 'doubt'],
  ],
  { 'haproxy.cfg': SMALL },
);

const attributes = {
  'proxy_protocol_v2.enabled': 'false',
  'preserve_client_ip.enabled': 'false',
  'deregistration_delay.timeout_seconds': '300',
};

edits(
  'AWS',
  'attributes.json',
  JSON.stringify({ Attributes: Object.entries(attributes).map(([Key, Value]) => ({ Key, Value })) }),
  [
    ['false', 'true', 'api error'],
    [/(client_ip.*?)false/, '$1true', 'doubt'],
    ['300', '5m', 'doubt'],
    ['300', '200', 'used'],
  ],
  {
    'groups.json': JSON.stringify({ TargetGroups: [{ TargetGroupArn: 'arn:api', TargetGroupName: 'api', Protocol: 'TCP', Port: 6443 }] }),
    'health.json': JSON.stringify({ TargetHealthDescriptions: [{ Target: { Id: '192.0.2.11', Port: 6443 } }] }),
  },
);

const written = {
  name: 'vip',
  vendor: 'haproxy',
  fronts: 'kube-apiserver',
  port: 6443,
  members: ['cp-1'],
  monitor: { type: 'https', path: '/readyz' },
};

edits('an inventory', 'inventory.json', INVENTORY.replace('"nodes"', `"loadBalancers":${JSON.stringify([written])},$&`), [
  ['["cp-1"]', '["w-1"]', 'api error'],
  ['https', 'http', 'api error'],
  ['"port":6443', '"port":8443', 'api error'],
  [/6443/g, '8443', 'used'],
  ['["cp-1"]', '["cp-1","cp-2"]', 'used'],
]);

test('a server with another rise has its own monitor, and the wait after enabling it is long enough', () => {
  const [inventory] = sideOf({ 'inventory.json': INVENTORY, 'haproxy.cfg': `${SMALL} rise 5` }).inventories;
  assert.equal(
    inventory.loadBalancers[0].members.map(({ monitor }) => typeof monitor === 'object' && monitor.rise),
    [false, false, 5],
  );
  assert.is(departureFrom(apiBalancersOf(inventory), ['cp-3']).afterJoining, 10_000);
});

test('a deleted configuration and an edit without a snapshot are doubts, and a new configuration is none', () => {
  const cluster = { 'inventory.json': INVENTORY };
  assert.is(outcomeOf({ ...cluster, 'haproxy.cfg': SMALL }, cluster), 'doubt');
  assert.is(outcomeOf({ 'haproxy.cfg': SMALL }, { 'haproxy.cfg': SMALL.replace('tcp', 'http') }), 'doubt');
  assert.is(outcomeOf(cluster, { ...cluster, 'haproxy.cfg': SMALL }), 'used');
});

test.run();
