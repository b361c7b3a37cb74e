/** A setting on the API's path is simulated or gets a warning; irrelevant settings get none. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { balancer } from '../../../src/engine/judge/relations/balancer.js';
import { balancerTraitsOf } from '../../../src/kubernetes/balancers/vendors.js';
import { declared, haproxy, inventory, load, outage } from './balancer-fixtures.js';

const test = suite('read/balancer-settings');

const vrrp = (line: string, script = '', top = '') => {
  const host = (priority: number) =>
    `vrrp_script chk {\n script "pgrep haproxy"\n ${script}\n}\n${top}\nvrrp_instance VI {\n priority ${priority}\n virtual_ipaddress {\n 192.0.2.100\n }\n ${line}\n}\n`;
  return { ...haproxy(), 'lb-1/keepalived.conf': host(150), 'lb-2/keepalived.conf': host(100) };
};
const track = (line: string) => `track_script {\n ${line}\n }`;
const lvs = (line: string, check = '') => ({
  'keepalived.conf': `virtual_server 192.0.2.100 6443 {\n ${line}\n real_server 192.0.2.1 6443 {\n TCP_CHECK {\n ${check}\n }\n }\n}\n`,
});
const nginx = (line: string) => ({
  'nginx.conf': `stream {\n upstream api { server 192.0.2.1:6443; server 192.0.2.2:6443; }\n server { listen 6443; proxy_pass api; ${line} }\n}\n`,
});
const bigip = (parent: string, monitor = '', more = '') => ({
  'bigip.conf': `ltm monitor tcp parent {\n ${parent}\n}\nltm monitor tcp own {\n defaults-from parent\n ${monitor}\n}\nltm pool api {\n members {\n cp-1:6443 { address 192.0.2.1 }\n }\n monitor own\n}\n${more}`,
});
const as3 = (...priorities: number[]) => ({
  'as3.json': {
    class: 'Application',
    api: {
      class: 'Pool',
      members: priorities.map((priorityGroup, n) => ({ servicePort: 6443, serverAddresses: [`192.0.2.${n + 1}`], priorityGroup })),
    },
  },
});
const icontrol = (connectionLimit: number) => ({
  'pool.json': { kind: 'tm:ltm:pool:poolstate', fullPath: '/Common/api', members: [{ name: '192.0.2.1:6443', connectionLimit }] },
});
const aws = (HealthCheckPort: string, Value: string, Key = 'load_balancing.cross_zone.enabled') => ({
  'groups.json': { TargetGroups: [{ TargetGroupArn: 'arn', TargetGroupName: 'api', Protocol: 'TCP', Port: 6443, HealthCheckPort }] },
  'health.json': { TargetHealthDescriptions: [{ Target: { Id: '192.0.2.1', Port: 6443 } }] },
  'attributes.json': {
    Attributes: [
      { Key: 'deregistration_delay.timeout_seconds', Value: '300' },
      { Key, Value },
    ],
  },
});

for (const [setting, relevant, irrelevant] of [
  ['option redispach', haproxy('', 'option redispach'), haproxy('', 'option dontlognull')],
  ['maxconn', haproxy('maxconn 2'), haproxy('maxconn 3')],
  ['maxconn', haproxy('', 'maxconn 5'), haproxy('maxconn 0', 'maxconn 6')],
  ['maxconn', haproxy('', 'global\n maxconn 5'), haproxy('', 'global\n maxconn 4000')],
  ['nopremt', vrrp('nopremt'), vrrp('garp_master_delay 1')],
  ['retries', lvs('', 'retries 9'), lvs('lb_algo rr', 'retry 9')],
  ['intervall', bigip('intervall 60'), bigip('description api')],
  ['new.attribute', aws('6443', 'true', 'new.attribute'), aws('6443', 'true', 'preserve_client_ip.enabled')],
  ['port', haproxy('port 22'), haproxy('port 6443')],
  ['agent-check', haproxy('agent-check'), haproxy('', 'listen web\n bind :80\n server a 198.51.100.1:9000 agent-check')],
  ['tcp-request reject', haproxy('', 'tcp-request connection reject if { nbsrv lt 2 }'), haproxy('', 'http-request deny')],
  ['bakup', haproxy('bakup'), haproxy('check-ssl verify none')],
  ['inter', haproxy('inter 1m30s'), haproxy('inter 2sec')],
  ['sever', haproxy('', 'sever a 192.0.2.4:6443'), haproxy('', 'option tcplog')],
  ['option allbackups', haproxy('backup', 'option allbackups'), haproxy('', 'option allbackups')],
  ['proxy_next_upstream_tries', nginx('proxy_next_upstream_tries $n;'), nginx('proxy_next_upstream_tries 1;')],
  ['preempt_delay', vrrp('preempt_delay 300'), vrrp('use_vmac')],
  ['missing', vrrp(track('missing')), vrrp(track('chk'))],
  ['quorum', lvs('quorum 2'), lvs('quorum 1')],
  ['connect_port', lvs('', 'connect_port 22'), lvs('', 'connect_port 6443')],
  ['manual-resume', bigip('manual-resume enabled'), bigip('manual-resume enabled', 'manual-resume disabled')],
  ['destination', bigip('destination *:22'), bigip('destination *:6443')],
  ['priorityGroup', as3(10, 0), as3(10, 10)],
  ['connectionLimit', icontrol(50), icontrol(0)],
  ['HealthCheckPort', aws('22', 'true'), aws('6443', 'true')],
  ['load_balancing.cross_zone.enabled=false', aws('6443', 'false'), aws('traffic-port', 'true')],
  [
    'serviceDownAction',
    declared({ vendor: 'haproxy', serviceDownAction: 'reset' }),
    declared({ vendor: 'f5-bigip', serviceDownAction: 'reset' }),
  ],
] as const)
  test(`warns of ${setting} only where it could change the result`, () => {
    assert.equal(load(relevant).warned, [setting]);
    assert.ok(load(irrelevant).api);
    assert.equal(load(irrelevant).warned, []);
  });

test("a health check on the server's own port gets no note", () => {
  assert.equal(load(haproxy('port 6443')).findings, []);
});

test('a load balancer setting that gets a warning does not also get a note', () => {
  assert.equal(
    load(haproxy('port 22')).findings.map(({ severity }) => severity),
    ['warning'],
  );
});

test('downinter keeps restarted servers out of rotation', () => {
  const steps = [1, 2, 3].map((n) => ({
    action: 'restart',
    component: 'kube-apiserver',
    node: `cp-${n}`,
    duration: '15s',
    gate: 'apiserver-ready',
    wait: '10s',
  }));
  assert.ok(outage(haproxy('inter 1s downinter 120s'), steps) > 60);
  assert.is(outage(haproxy('inter 1s'), steps), 0);
});

test("a weight in track_script overrides the script's own", () => {
  const steps = [{ action: 'restart', component: 'haproxy', node: 'lb-1', duration: '10m' }];
  assert.ok(outage(vrrp(track('chk weight -2')), steps) >= 600);
  assert.ok(outage(vrrp(track('chk weight -60'), 'weight -2'), steps) < 10);
});

test("a sync group's scripts apply to its instances", () => {
  assert.is(load(vrrp('', 'interval 7', `vrrp_sync_group G {\n group {\n VI\n }\n ${track('chk')}\n}`)).api!.checkFailover, '7s');
});

test('a sync group drops weighted scripts unless it allows them', () => {
  const grouped = (line: string) => load(vrrp(track('chk'), 'weight -60', `vrrp_sync_group G {\n group {\n VI\n V2\n }\n ${line}\n}`));
  assert.equal([grouped('').api!.addressStays, grouped('').warned], [true, ['chk']]);
  assert.is(grouped('sync_group_tracking_weight').api!.checkFailover, '1s');
  assert.is(grouped(`sync_group_tracking_weight\n${track('chk weight -2')}`).api!.addressStays, true);
});

test('the weights of several scripts add up', () => {
  const both = (weight: number) => load(vrrp(track('chk\n slow'), 'weight -30', `vrrp_script slow {\n interval 9\n weight ${weight}\n}`));
  assert.equal([both(-30).api!.checkFailover, both(30).api!.checkFailover, both(-10).api!.addressStays], ['9s', '9s', true]);
  assert.equal(both(-30).warned, ['the failure of a single script']);
});

test('rules and the simulation use the same detection time of a load balancer', () => {
  const detection = (fields: object) => [...balancer.rows({ inventory: load(declared(fields)).inventory } as never)][0]!.values.detection;
  assert.is(detection({ vendor: 'aws-nlb' }), undefined);
  assert.is(detection({ vendor: 'aws-nlb', monitor: { type: 'tcp' } }), 70);
  assert.is(detection({ vendor: 'aws-nlb', monitor: { type: 'http' } }), 66);
  assert.is(detection({ vendor: 'haproxy', monitor: { timeout: '1s' }, timeouts: { connect: '1s' } }), 9);
  assert.is(detection({ monitor: { interval: '10s', timeout: '2s', fall: 3 } }), 32);
  assert.is(detection({}), undefined);
});

test('an NLB defaults to two failed and five successful checks', () => {
  const { refusal, markUp } = balancerTraitsOf(load(declared({ vendor: 'aws-nlb' })).api!);
  assert.equal([refusal!.most, markUp], [60_000, 150_000]);
});

test("rise sets the mark-up time of a generic load balancer, and monitor.timeout counts in HAProxy's detection time", () => {
  assert.is(balancerTraitsOf(load(declared({ monitor: { interval: '10s', rise: 3 } })).api!).markUp, 30_000);
  const { api } = load(declared({ vendor: 'haproxy', monitor: { timeout: '1s' }, timeouts: { connect: '1s' } }));
  assert.is(balancerTraitsOf(api!).detection!.most, 9000);
});

test('no-break spaces separate words in every configuration format', () => {
  for (const files of [haproxy(), nginx(''), lvs(''), bigip('')]) {
    const pasted = Object.fromEntries(Object.entries(files).map(([file, text]) => [file, text.replaceAll(' ', '\u00a0')]));
    assert.equal(load(pasted), load(files));
  }
});

test('a repeated BIG-IP stanza outside ltm is not reported', () => {
  const repeated = [1, 2].map((id) => `security protocol-inspection compliance-objects /Common/limit {\n insp-id ${id}\n}\n`).join('');
  assert.equal(load(bigip('', '', repeated)).warned, []);
});

test("a Service's load balancer does not prevent finding the API's", () => {
  assert.is(load({ ...haproxy(), 'inventory.json': inventory({ loadBalancers: [{ name: 'web', fronts: 'shop/web' }] }) }).api?.name, 'api');
});

test('warns if two load balancers could be the one in front of the API', () => {
  assert.match(load({ ...haproxy(), ...lvs('') }).warned[0]!, 'cannot tell which load balancer fronts the API');
});

test.run();
