import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { check, readInputs } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { ARN, BALANCERS, script } from '../../input/runbooks/balancer-sites.js';
import { runbook } from '../../input/runbooks/helpers.js';
import { clusterOf } from '../../kubernetes/procedure/sites.js';
import { concernsOf } from '../../procedures/judge.js';
import { catalogueRules } from '../judge/rules.js';
import { long, longExcept } from '../../long.js';

const { 'f5-bigip': F5, haproxy: HAPROXY, 'aws-nlb': NLB } = BALANCERS;
const UNLISTED = { ...F5, hosts: undefined };

/** kube-proxy 1.18 does not detect a dead connection. */
function judge(balancers, lines, isOld = false) {
  const current = clusterOf('kubeadm', { loadBalancers: [balancers].flat() });
  const text = isOld ? current.replaceAll(/("kubeProxyVersion": ?)"[^"]+"/g, '$1"v1.18.6"') : current;
  const file = Array.isArray(lines) ? script(lines.join('\n')) : lines;
  const { findings, timelines } = check([file, parseInput({ file: 'cluster.json', text })], catalogueRules).report;
  return { ...concernsOf(findings), timeline: timelines[0] };
}

const tmsh = (statement, host = 'lb-a') => `ssh ${host} tmsh ${statement}`;
const member = (state, host, name = 'cp-1') => tmsh(`modify ltm pool k8s members modify { ${name}:6443 { ${state} } }`, host);
const OFFLINE = 'session user-disabled state user-down';
const ENABLED = 'session user-enabled state user-up';
const DELETE = 'delete sys connection ss-server-addr 192.0.2.11';
const SYNC = 'run cm config-sync to-group pair';
const RESET = tmsh('modify ltm pool k8s service-down-action reset');
const FAILOVER = `${tmsh('run sys failover standby')}; sleep 120`;
const runtime = (statement, host = 'lb-a') => `echo '${statement} server k8s/s1' | ssh ${host} socat stdio /run/haproxy.sock`;
const LEAVE = [runtime('disable'), runtime('shutdown sessions')];
const STICKY = { ...F5, persistence: 'source_addr' };
const RESETTING = { ...F5, serviceDownAction: 'reset' };

const BEFORE_REBOOT = [
  ['a member is disabled and emptied', F5, [member('session user-disabled'), tmsh(DELETE)], false],
  ['sticky clients return to a disabled member', STICKY, [member('session user-disabled'), tmsh(DELETE)], true],
  ['sticky clients leave an offline member', STICKY, [member(OFFLINE), tmsh(DELETE)], false],
  ['the standby deletes no connections', F5, [member(OFFLINE), tmsh(DELETE, 'lb-b')], true],
  ['the new active unit deletes them', F5, [FAILOVER, member(OFFLINE, 'lb-b'), tmsh(DELETE, 'lb-b')], false],
  ['a sync follows the change', F5, [RESET, tmsh(SYNC), FAILOVER], false],
  ['a sync precedes the change', F5, [tmsh(SYNC), RESET, FAILOVER], true],
  ['the standby syncs the old setting back', F5, [RESET, tmsh(SYNC, 'lb-b')], true],
  ['the units run different software', F5, [tmsh('reboot volume HD1.2', 'lb-b'), 'sleep 1000', RESET, tmsh(SYNC), FAILOVER], true],
  ['the standby reboots without saving', F5, [RESET, tmsh(SYNC), tmsh('reboot', 'lb-b'), 'sleep 1000', FAILOVER], true],
  [
    'the standby saves first',
    F5,
    [RESET, tmsh(SYNC), tmsh('save sys config', 'lb-b'), tmsh('reboot', 'lb-b'), 'sleep 1000', FAILOVER],
    false,
  ],
  ['either unlisted unit may be active', UNLISTED, [RESET, member(ENABLED, 'lb-b')], true],
  ['a monitored member is reset', RESETTING, [], false],
  ['an offline member may not be monitored', RESETTING, [member(OFFLINE)], true],
  ['a deleted member may not be monitored', RESETTING, [tmsh('modify ltm pool k8s members delete { cp-1:6443 }')], true],
  ['HAProxy empties a server', HAPROXY, LEAVE, false],
  ['HAProxy has no admin socket', { ...HAPROXY, adminSocket: undefined }, LEAVE, true],
  ['HAProxy restarts', { ...HAPROXY, hosts: ['lb-a'] }, [...LEAVE, 'ssh lb-a systemctl restart haproxy'], true],
] as const;

for (const [title, balancer, lines, hangs] of BEFORE_REBOOT)
  longExcept(test, [
    'sticky clients return',
    'sticky clients leave',
    'the standby deletes',
    'the standby syncs',
    'the standby saves',
    'either unlisted unit',
    'a deleted member',
  ])(`${hangs ? 'a' : 'no'} watch hangs if ${title}`, () => {
    const { timeline, text } = judge(balancer, [...lines, 'sleep 120', 'ssh cp-1 reboot -f', 'sleep 900'], true);
    const isLong = ({ kind, worst }) => kind === 'service-routing-stale' && (worst.to ?? Infinity) - worst.from > 240_000;
    assert.is(timeline.impacts.some(isLong), hangs, text);
  });

test('a member that the plan leaves offline is reported, on any unit', () => {
  const left = (balancer, ...lines) => /left-offline: .* takes (.*) out/.exec(judge(balancer, lines).text)?.[1];
  assert.is(left(F5, member(OFFLINE), member(ENABLED)), undefined);
  assert.is(left(F5, member(OFFLINE), member('state user-up'), member('session user-enabled')), undefined);
  assert.is(left(F5, member(OFFLINE), member('session user-enabled')), 'cp-1 in api');
  assert.is(left(F5, tmsh('modify ltm node cp-1 session user-disabled'), member(ENABLED)), 'cp-1 in api');
  assert.is(left(F5, member(OFFLINE), tmsh(SYNC), member(ENABLED)), 'cp-1 in api on lb-b');
  assert.match(left(UNLISTED, member(OFFLINE), member(ENABLED, 'lb-b')), 'cp-1 in api');
  assert.is(left(F5, member(OFFLINE), 'ssh cp-1 poweroff'), undefined);
});

test('a node that is offline in the configuration keeps its member out', () => {
  const balancer = { ...F5, members: [{ node: 'cp-1', nodeState: 'forced-offline' }, 'cp-2'] };
  const harms = (line) => judge(balancer, [line, member(OFFLINE, 'lb-a', 'cp-2'), 'sleep 600']).harms;
  assert.ok(harms(member(ENABLED)).includes('outage/api-unavailable'));
  assert.equal(harms(tmsh(`modify ltm node cp-1 ${ENABLED}`)), []);
});

test('an unknown name beside a listed one is a doubt, and an appliance is never taken for a node', () => {
  assert.match(judge(F5, [member(OFFLINE), member(ENABLED, '192.0.2.201')]).text, 'could be any host');
  for (const statement of ['reboot', 'load sys config; ssh lb-a tmsh restart sys service tmm'])
    assert.equal(judge(UNLISTED, [tmsh(statement)]).doubts, ['input/plan']);
});

test('a wait for a deregistration lasts for the rest of its delay', () => {
  const elb = (verb) => `aws elbv2 ${verb} --target-group-arn ${ARN} --targets Id=i-01`;
  const seconds = (pause) =>
    judge(NLB, [elb('deregister-targets'), `sleep ${pause}`, elb('wait target-deregistered')]).timeline.duration.likely / 1000;
  assert.equal([100, 400].map(seconds), [300, 402]);
});

const INGRESS = { name: 'web', fronts: undefined, pool: 'web', port: 443, members: ['w-1', 'w-2'] };
const OTHER = { name: 'mail', vendor: 'f5-bigip', port: 25, members: [{ address: '198.51.100.1' }] };
const upgrade = (host) => [
  tmsh('install sys software image BIGIP-17.iso volume HD1.2 create-volume', host),
  tmsh('reboot volume HD1.2', host),
];
const STANDBY = `sleep 60; until ${tmsh('show sys failover', 'lb-b')} | grep -q standby; do sleep 5; done`;
const patch = (wait) => [
  'for h in lb-b lb-a; do',
  'ssh $h systemctl stop keepalived',
  'ssh $h apt-get install -y haproxy',
  'ssh $h haproxy -c -f /etc/haproxy/haproxy.cfg',
  'ssh $h reboot || true',
  `sleep 60; ${wait}`,
  'done',
];
const playbook = (serial) =>
  runbook(
    'site.yml',
    `- hosts: lbs
  serial: ${serial}
  tasks:
    - service: { name: keepalived, state: stopped }
    - apt: { upgrade: dist }
    - reboot:
    - wait_for: { port: 6443 }
`,
    { files: { 'inventory.ini': '[masters]\ncp-1\n[lbs]\nlb-b\nlb-a\n' } },
  );
const OF_BIG_IP = [
  [...upgrade('lb-b'), STANDBY, FAILOVER, ...upgrade('lb-a')],
  [...upgrade('lb-b'), ...upgrade('lb-a')],
];
const OF_HAPROXY = [patch('until ssh $h systemctl is-active haproxy; do sleep 5; done'), patch('')];

for (const [title, balancers, [careful, careless], outage] of [
  ['a BIG-IP', [F5, OTHER], OF_BIG_IP, 'api-unavailable'],
  ['a BIG-IP before an ingress', { ...F5, ...INGRESS }, OF_BIG_IP, 'service-unreachable'],
  ['HAProxy', HAPROXY, OF_HAPROXY, 'api-unavailable'],
  ['HAProxy before an ingress', { ...HAPROXY, ...INGRESS }, OF_HAPROXY, 'service-unreachable'],
  ['HAProxy by a playbook', { ...HAPROXY, port: 6443 }, [playbook(1), playbook(2)], 'api-unavailable'],
] as const)
  longExcept(test, ['a BIG-IP before'])(`the maintenance of ${title} passes only with one unit at a time`, () => {
    const { harms, doubts, text } = judge(balancers, careful);
    assert.equal([...harms, ...doubts], [], text);
    assert.match(judge(balancers, careless).text, `outage/${outage}`);
  });

long(test)('a wait for the service does not contain an edit of its configuration', () => {
  const lines = OF_HAPROXY[0].with(2, 'ssh $h sed -i s/tcp/http/ /etc/haproxy/haproxy.cfg');
  assert.equal(judge(HAPROXY, lines).doubts, ['input/plan']);
});

test('the virtual servers of one BIG-IP share its hosts', () => {
  const virtual = (name, node, port) =>
    `ltm pool ${name} {\n members { ${node}:${port} { } }\n}\nltm virtual ${name} {\n destination 192.0.2.100:${port}\n pool ${name}\n}\n`;
  const { inventories } = readInputs([
    parseInput({ file: 'bigip.conf', text: virtual('api', 'cp-1', 6443) + virtual('web', 'w-1', 443) }),
    parseInput({ file: 'cluster.json', text: clusterOf('kubeadm', { loadBalancers: [{ name: 'api', hosts: F5.hosts }] }) }),
  ]);
  assert.equal(
    inventories[0].loadBalancers.map(({ hosts }) => hosts),
    [F5.hosts, F5.hosts],
  );
});

test.run();
