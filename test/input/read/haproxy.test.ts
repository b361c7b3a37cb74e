/** HAProxy configuration: settings, defaults, and values that are unknown because they are in other files. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { LoadBalancer } from '../../../src/model/inventory.js';
import { basisOf, placeOf } from '../../../src/model/place.js';
import { read } from '../../../src/input/load/read.js';
import { looksLikeInput, isRecognized } from '../../../src/input/load/documents.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { propertyTests, randomIntegers } from '../../property.js';
import { long } from '../../long.js';

const test = suite('read/haproxy');
const property = propertyTests(test);

function dump(files: string | Readonly<Record<string, string>>) {
  const texts = typeof files === 'string' ? { 'haproxy.cfg': files } : files;
  const all = read(Object.entries(texts).map(([file, text]) => parseInput({ file, text })));
  const balancers = all.inventories[0]!.loadBalancers;
  return {
    balancers,
    names: balancers.map(({ name }) => name),
    one: (name: string) => balancers.find((balancer) => balancer.name === name)!,
    at: (balancer: LoadBalancer, field?: string) => {
      const { file, pointer, key } = placeOf(balancer, field);
      const { start, end } = all.sources.get(file)!.locate(pointer, key);
      return all.sources.get(file)!.text.slice(start, end);
    },
    said: all.inventories[0]!.believed.map(({ text }) => text),
    found: all.findings
      .map(({ rule, severity, message }) => `${rule} ${severity}: ${message}`)
      .filter((text) => !text.includes('which load balancer fronts')),
  };
}

const DEFAULTS = 'defaults\n  mode tcp\n  timeout connect 5s\n  timeout client 1h\n  timeout server 1h\n';
const api = (servers: string, more = ''): string => `${DEFAULTS}listen api\n  bind 10.0.0.100:6443\n${more}${servers}`;

test('reads a frontend with its backend, and locates each setting', () => {
  const { balancers, at, said, found } = dump(`global
  daemon
${DEFAULTS}  option clitcpka
frontend k8s
  bind 10.0.0.100:6443
  default_backend masters
backend masters
  option httpchk GET /readyz
  http-check expect status 200
  option srvtcpka
  srvtcpka-idle 30s
  srvtcpka-intvl 10000
  srvtcpka-cnt 3
  balance leastconn
  option redispatch
  retries 2
  timeout tunnel 2h
  timeout check 3s
  default-server check check-ssl verify none inter 3s fastinter 500ms downinter 5s rise 4 fall 2 on-marked-down shutdown-sessions tcp-ut 20s
  server m1 10.0.0.11:6443 weight 10
  server m2 10.0.0.12:6443 disabled
  server m3 [2001:db8::3]:6443 backup
`);
  assert.is(balancers.length, 1);
  const [front] = balancers;
  const { at: _, members, ...rest } = front!;
  assert.equal(rest, {
    name: 'k8s',
    vendor: 'haproxy',
    mode: 'proxy',
    address: '10.0.0.100',
    port: 6443,
    timeouts: { client: '1h', server: '1h', tunnel: '2h', connect: '5s', check: '3s', user: '20s' },
    clitcpka: true,
    monitor: {
      type: 'https',
      interval: '3s',
      fall: 2,
      rise: 4,
      fastinter: '500ms',
      downinter: '5s',
      path: '/readyz',
      recv: 'status 200',
    },
    onMarkedDown: 'shutdown-sessions',
    srvtcpka: true,
    srvtcpkaIdle: '30s',
    srvtcpkaIntvl: '10s',
    srvtcpkaCnt: 3,
    retries: 2,
    redispatch: true,
    balance: 'leastconn',
    pool: 'masters',
  });
  assert.equal(
    members!.map(({ at: __, ...member }) => member),
    [
      { name: 'm1', address: '10.0.0.11', port: 6443, state: 'enabled', weight: 10 },
      { name: 'm2', address: '10.0.0.12', port: 6443, state: 'disabled' },
      { name: 'm3', address: '2001:db8::3', port: 6443, state: 'enabled', backup: true },
    ],
  );
  assert.is(at(front!), 'frontend k8s\n  bind 10.0.0.100:6443\n  default_backend masters');
  assert.is(at(front!, 'address'), '10.0.0.100:6443');
  assert.is(at(front!, 'onMarkedDown'), 'shutdown-sessions');
  assert.is(at(front!, 'monitor/fall'), '2');
  assert.is(at(front!, 'timeouts/server'), '1h');
  assert.is(at(front!, 'redispatch'), 'option redispatch');
  assert.equal([said, found], [[], []]);
});

test('reports defaults at the server that omits the setting', () => {
  const { one, at, said } = dump(api('  server m1 10.0.0.11:6443 check\n'));
  const balancer = one('api');
  assert.equal(balancer.monitor, { type: 'tcp', interval: '2s', fall: 3, rise: 2 });
  assert.equal([balancer.onMarkedDown, balancer.srvtcpka, balancer.redispatch], ['none', false, false]);
  for (const field of ['monitor/interval', 'monitor/fall', 'onMarkedDown', 'srvtcpka', 'redispatch'])
    assert.is(basisOf(balancer, field), 'default', field);
  assert.is(at(balancer, 'onMarkedDown'), 'server m1');
  assert.equal(said, ['listen api has inter 2s, fall 3, rise 2 and on-marked-down none by default']);
});

test('a defaults section is unknown unless its file is provided', () => {
  const part = 'listen api\n  bind :6443\n  server m1 10.0.0.11:6443 check\n';
  const alone = dump({ 'k8s.cfg': part });
  const balancer = alone.one('api');
  assert.equal(balancer.monitor, { type: 'tcp' });
  for (const field of ['onMarkedDown', 'srvtcpka', 'redispatch', 'timeouts'] as const) assert.is(balancer[field], undefined, field);
  assert.equal(alone.found, [
    'input/reference info: api inherits from a defaults section that is not in the input: the inherited settings are unknown',
  ]);

  const main = `global\n  daemon\n${DEFAULTS}  default-server inter 7s on-marked-down shutdown-sessions\n`;
  const both = dump({ 'lb/k8s.cfg': part, 'lb/main.cfg': main });
  assert.equal([both.one('api').onMarkedDown, both.one('api').timeouts?.server, both.found], ['shutdown-sessions', '1h', []]);
  const apart = dump({ 'a/k8s.cfg': part, 'b/main.cfg': main });
  assert.is(apart.one('api').onMarkedDown, undefined, 'another folder is another configuration');
  const two = dump({ 'lb/k8s.cfg': part, 'lb/main.cfg': main, 'lb/other.cfg': main });
  assert.is(two.one('api').onMarkedDown, undefined, 'nobody says to which of two it belongs');
});

test('a section inherits from the last defaults before it, or from the one that it names', () => {
  const text = `defaults slow
  timeout server 3h
defaults quick from slow
  timeout client 1m
defaults
  timeout server 10s
listen a
  bind :1
  server x 10.0.0.1:1
listen b from quick
  bind :2
  server x 10.0.0.1:1
listen c from gone
  bind :3
  server x 10.0.0.1:1
`;
  const { one } = dump(text);
  assert.equal([one('a').timeouts, one('b').timeouts, one('c').timeouts], [{ server: '10s' }, { client: '1m', server: '3h' }, undefined]);
});

test('if servers differ, uses the riskiest mark-down action and the slowest check', () => {
  const { one, at, said } = dump(
    api(
      '  server m1 10.0.0.11:6443 check inter 1s on-marked-down shutdown-sessions\n  server m2 10.0.0.12:6443 check inter 10s\n  server spare 10.0.0.13:6443 backup\n',
    ),
  );
  const balancer = one('api');
  assert.equal([balancer.onMarkedDown, (balancer.monitor as { interval: string }).interval], ['none', '10s']);
  assert.is(at(balancer, 'onMarkedDown'), 'server m2');
  assert.ok(
    said.includes('server m2 of api keeps its connections when it is marked down, unlike the others: all are assumed to keep them'),
    said.join('\n'),
  );
  const unchecked = dump(api('  server m1 10.0.0.11:6443 check\n  server m2 10.0.0.12:6443\n'));
  assert.is(unchecked.one('api').monitor, 'none');
  assert.ok(unchecked.said.includes('server m2 of api has no check, unlike the others: the simulation marks no server down'));
});

test('default-server applies to later servers, and no-check and enabled cancel settings', () => {
  const { one } = dump(
    api('  server a 10.0.0.1:1\n  default-server check disabled\n  server b 10.0.0.2:1\n  server c 10.0.0.3:1 enabled no-check\n'),
  );
  assert.equal(
    one('api').members!.map(({ state }) => state),
    ['enabled', 'disabled', 'enabled'],
  );
  const words = dump(api('  server a 10.0.0.1:1 cookie check weight 5\n')).one('api');
  assert.is(words.monitor, 'none', 'the value of a setting is no setting');
});

test('classifies checks by their request', () => {
  const monitor = (lines: string, server = 'check') => {
    const given = dump(api(`${lines}  server a 10.0.0.1:6443 ${server}\n`)).one('api').monitor;
    return typeof given === 'object' ? [given.type, given.path, given.recv] : given;
  };
  assert.equal(monitor('  option httpchk\n'), ['http', '/', undefined]);
  assert.equal(monitor('  option httpchk /healthz\n', 'check check-ssl'), ['https', '/healthz', undefined]);
  assert.equal(monitor('  option httpchk\n  http-check connect ssl\n  http-check send meth GET uri /livez\n'), [
    'https',
    '/livez',
    undefined,
  ]);
  assert.equal(monitor('  option httpchk GET "$CHECK"\n'), ['http', undefined, undefined]);
  assert.equal(monitor('  option ssl-hello-chk\n'), ['tcp', undefined, undefined]);
  assert.equal(monitor('  option httpchk\n  option tcp-check\n  tcp-check send "AUTH secret\\r\\n"\n  tcp-check expect string +OK\n'), [
    'tcp',
    undefined,
    'string +OK',
  ]);
  assert.equal(monitor('  option external-check\n'), ['external', undefined, undefined]);
});

test('options can be enabled, disabled or cancelled for a backend', () => {
  const redispatch = (line: string) =>
    dump(`${DEFAULTS}  option redispatch\nlisten api\n  bind :1\n${line}  server a 10.0.0.1:1\n`).one('api').redispatch;
  assert.equal(['', '  no option redispatch\n', '  option redispatch 0\n', '  option redispatch 1\n'].map(redispatch), [
    true,
    false,
    false,
    true,
  ]);
});

test('each route through a frontend is a balancer, and so is an unused backend', () => {
  const { names, one, found, said } = dump(`${DEFAULTS}frontend tls
  bind 10.0.0.5:443
  tcp-request inspect-delay 5s
  use_backend api if { req.ssl_sni -i api.example }
  use_backend %[req.ssl_sni]
  default_backend web
backend api
  server m1 10.0.0.11:6443 check
backend web
  server w1 10.0.1.1:443 check
backend alone
  server x 10.0.1.2:1
frontend lost
  bind :9
  default_backend elsewhere
listen off
  disabled
  bind :8
  server x 10.0.1.2:1
listen stats
  bind :7
  stats enable
`);
  assert.equal(names, ['tls', 'tls/api', 'alone', 'lost']);
  assert.equal([one('tls').members![0]!.name, one('tls/api').address, one('lost').members], ['w1', '10.0.0.5', undefined]);
  assert.ok(said.includes('backend alone is treated as a separate load balancer: no frontend uses it'));
  assert.equal(found, [
    'input/reference warning: backend elsewhere of lost is not in the input: its servers and checks are unknown',
    'input/ignored info: off is disabled: it is ignored',
  ]);
});

test('server-template, addresses and times as HAProxy writes them', () => {
  const { one, found } = dump(`${DEFAULTS}  timeout tunnel 0
  timeout server 1m30s
listen t
  bind 127.0.0.1:1
  bind ipv4@*:6443,:::6443 v4v6
  server-template m 2-4 _api._tcp.example:6443 check
  server s /run/x.sock
`);
  const { address, port, members, timeouts } = one('t');
  assert.equal([address, port, timeouts], [undefined, 6443, undefined]);
  assert.equal(
    members!.map(({ name, address: host }) => `${name} ${host}`),
    ['m2 _api._tcp.example', 'm3 _api._tcp.example', 'm4 _api._tcp.example', 's undefined'],
  );
  assert.ok(
    found.some((text) => text.includes('"1m30s" is not a valid HAProxy duration')),
    found.join('\n'),
  );
});

test('reports unresolved placeholders, and resolves variables that the file sets', () => {
  const { one, found } = dump(`global
  setenv MASTER 10.0.0.11
${DEFAULTS}listen api
  bind "$VIP:6443"
  server m1 "\${MASTER}:6443" check
  server m2 <IP2>:6443 check inter \${INTER}
`);
  const balancer = one('api');
  assert.equal([balancer.address, balancer.members!.map(({ address }) => address)], [undefined, ['10.0.0.11', undefined]]);
  const timed = api('  server a 10.0.0.1:1 check\n', '  timeout server "$IDLE"\n');
  assert.is(dump(timed).one('api').timeouts, undefined, 'it ends connections after a time that nobody knows');
  assert.ok(
    found.some((text) => /3 values are unresolved placeholders/.test(text)),
    found.join('\n'),
  );
});

test('reports unrecognized keywords without their arguments', () => {
  const { found } = dump(
    api(
      '  server a 10.0.0.1:1 check\n',
      '  stats auth admin:hunter2\n  frobnicate hunter3\n  tcp-request connection reject if x\n  .if defined(X)\n  .endif\n',
    ),
  );
  assert.equal(found, [
    'input/ignored info: frobnicate is not simulated',
    'input/ignored info: tcp-request reject in api is not simulated: it may refuse or close connections',
    'input/ignored info: the conditions in api are not evaluated: the lines of all branches are read',
  ]);
});

test('reports settings that check something other than the server itself', () => {
  const { found, one } = dump(api('  server a 10.0.0.1:1 check port 9000 observe layer4\n  server b 10.0.0.2:1 track other/b\n'));
  assert.equal(found, ['input/ignored info: track of the servers of api is not simulated: the check of another server decides']);
  assert.is(one('api').monitor, undefined);
  const named = dump(`healthcheck ready\n  type httpchk GET /readyz\n${api('  server a 10.0.0.1:1 check healthcheck ready\n')}`);
  assert.equal(named.one('api').monitor, { interval: '2s', fall: 3, rise: 2 });
  assert.equal(named.found, [
    'input/ignored info: healthcheck of the servers of api is not simulated: the check is defined in a separate section',
  ]);
  assert.equal(dump(api('  server a 10.0.0.1:1 check port 9000 observe layer4\n')).found, [
    'input/ignored info: observe of the servers of api is not simulated: connection errors may mark a server down sooner',
    'input/ignored info: port of the servers of api is not simulated: the check uses a different port than clients do',
  ]);
});

test('the same configuration on two hosts is one balancer, and differences are reported', () => {
  const lb = (inter: string) => `global\n  daemon\n${api(`  server m1 10.0.0.11:6443 check inter ${inter}\n`)}`;
  assert.equal(dump({ 'lb1/haproxy.cfg': lb('2s'), 'lb2/haproxy.cfg': lb('2s') }).names, ['api']);
  const { names, found } = dump({ 'lb1/haproxy.cfg': lb('2s'), 'lb2/haproxy.cfg': lb('9s') });
  assert.equal(names, ['api']);
  assert.ok(
    found.some((text) => text.startsWith('input/contradiction warning: monitor/interval of balancer api is 2s in lb1/haproxy.cfg and 9s')),
    found.join('\n'),
  );
});

property('malformed input does not crash the reader', ({ forSeeds }) => {
  const whole = `global\n setenv A b\n${DEFAULTS}frontend f from x\n bind :1\n use_backend b if x\nbackend b\n option httpchk GET /x\n server a 10.0.0.1:1 check inter 2s\n server-template m 1-3 h:1\n`;
  const tokens = [...whole.matchAll(/\S+|\s+/g)].map(([part]) => part);
  const strange = ['"', "'", '\\', '#', '__proto__', 'constructor', '${', '999999999999', '-1', 'from', 'server', 'listen', '\0', '[', ':'];
  forSeeds({ seed: 7, cases: 400, minChecked: 300 }, (seed, checked) => {
    const pick = randomIntegers(seed);
    const text = [...tokens];
    for (let times = 1 + pick(4); times > 0; times--) text[pick(text.length)] = pick(3) === 0 ? '' : strange[pick(strange.length)]!;
    const { inventories } = read([parseInput({ file: 'haproxy.cfg', text: `global\n daemon\n${text.join('')}` })]);
    if (inventories[0]?.loadBalancers.length) checked();
  });
});

long(test)('thousands of backends behind one frontend take linear time', () => {
  const time = (count: number): number => {
    const each = (line: (index: number) => string) => Array.from({ length: count }, (_, index) => line(index)).join('');
    const text = `global\n daemon\n${DEFAULTS}frontend f\n bind :443\n${each((i) => ` use_backend b${i} if { req.ssl_sni h${i} }\n`)}${each((i) => `backend b${i}\n server s 10.0.0.1:443 check\n`)}`;
    const parsed = parseInput({ file: 'haproxy.cfg', text });
    const start = process.hrtime.bigint();
    assert.is(read([parsed]).inventories[0]!.loadBalancers.length, count);
    return Number(process.hrtime.bigint() - start);
  };
  time(100);
  const [short, long] = [Math.min(time(300), time(300), time(300)), Math.min(time(3000), time(3000))];
  assert.ok(long < short * 40, `${long / short} times as long for ten times as much`);
});

test('ignores unrelated files with similar names', () => {
  for (const text of ['[metadata]\nname = x\n', '[defaults]\ninventory = hosts\n', 'key = "value\n', 'set global x\nserver 1\n']) {
    const parsed = parseInput({ file: 'setup.cfg', text });
    assert.equal([isRecognized(parsed), looksLikeInput(parsed)], [false, false], text);
  }
});

test.run();
