/** nginx in front of the API: stream blocks, included files and the output of nginx -T. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { basisOf, placeOf } from '../../../src/model/place.js';
import { read } from '../../../src/input/load/read.js';
import { isRecognized } from '../../../src/input/load/documents.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('read/nginx');

function dump(files: string | Readonly<Record<string, string>>) {
  const texts = typeof files === 'string' ? { 'nginx.conf': files } : files;
  const all = read(Object.entries(texts).map(([file, text]) => parseInput({ file, text })));
  const balancers = all.inventories[0]!.loadBalancers;
  return {
    names: balancers.map(({ name }) => name),
    one: (name: string) => balancers.find((balancer) => balancer.name === name)!,
    text: (name: string, field: string) => {
      const { file, pointer, key } = placeOf(balancers.find((balancer) => balancer.name === name)!, field);
      const { start, end } = all.sources.get(file)!.locate(pointer, key);
      return all.sources.get(file)!.text.slice(start, end);
    },
    said: all.inventories[0]!.believed.map(({ text }) => text),
    found: all.findings
      .map(({ rule, severity, message }) => `${rule} ${severity}: ${message}`)
      .filter((text) => !text.includes('which load balancer fronts')),
  };
}

const UPSTREAM =
  'upstream api {\n  server 10.0.0.11:6443 weight=2 max_fails=1 fail_timeout=10s;\n  server 10.0.0.12:6443 down;\n  server [2001:db8::3]:6443 backup;\n}\n';
const SERVER = 'server {\n  listen 10.0.0.100:6443 so_keepalive=30m::10;\n  proxy_pass api;\n  proxy_timeout 1h30m;\n}\n';

test('reads a stream server with its upstream, and locates each setting', () => {
  const { names, one, text, found, said } = dump(
    `events {}\nhttp { upstream web { server 10.0.1.1:80; } server { listen 80; location / { proxy_pass http://web; } } }\nstream {\nproxy_connect_timeout 1s;\nproxy_timeout 5s;\nproxy_socket_keepalive on;\nproxy_next_upstream off;\n${UPSTREAM}${SERVER}server { listen 53 udp; proxy_pass 10.0.0.9:53; }\n}\n`,
  );
  assert.equal(names, ['api']);
  const { at: _, members, ...rest } = one('api');
  assert.equal(rest, {
    name: 'api',
    vendor: 'nginx',
    mode: 'proxy',
    address: '10.0.0.100',
    port: 6443,
    timeouts: { connect: '1s', proxy: '1h30m' },
    proxySocketKeepalive: true,
    passive: { maxFails: 1, failTimeout: '10s' },
    redispatch: false,
    clitcpka: true,
  });
  assert.equal(
    members!.map(({ at: __, ...member }) => member),
    [
      { address: '10.0.0.11', port: 6443, state: 'enabled', weight: 2 },
      { address: '10.0.0.12', port: 6443, state: 'disabled' },
      { address: '2001:db8::3', port: 6443, state: 'enabled', backup: true },
    ],
  );
  assert.equal(
    [text('api', 'timeouts/proxy'), text('api', 'proxySocketKeepalive'), text('api', 'address')],
    ['1h30m', 'on', '10.0.0.100:6443'],
  );
  assert.equal([found, said], [[], []]);
});

test('applies and reports defaults if the stream block is provided', () => {
  const { one, said } = dump(`stream {\n${UPSTREAM}server { listen 6443; proxy_pass api; }\n}\n`);
  assert.equal([one('api').timeouts, basisOf(one('api'), 'timeouts/proxy')], [{ connect: '60s', proxy: '10m' }, 'default']);
  assert.equal(said, ['upstream api has proxy_connect_timeout 60s and proxy_timeout 10m by default']);
});

test('an included file inherits from the stream block, if that is provided', () => {
  const part = `${UPSTREAM}server { listen 6443; proxy_pass api; }\n`;
  const alone = dump({ 'stream.d/api.conf': part });
  assert.is(alone.one('api').timeouts, undefined);
  assert.equal(alone.found, [
    'input/reference info: api inherits from a stream block that is not in the input: the inherited settings are unknown',
  ]);
  const main = 'stream {\n  proxy_timeout 2h;\n  include stream.d/*.conf;\n}\n';
  const both = dump({ 'nginx.conf': main, 'stream.d/api.conf': part });
  assert.equal([both.one('api').timeouts!.proxy, both.found], ['2h', []]);
  assert.is(dump(`${main}# configuration file /etc/nginx/stream.d/api.conf:\n${part}`).one('api').timeouts!.proxy, '2h', 'nginx -T');
});

test('resolves maps and direct addresses, and reports unresolved targets', () => {
  const { names, one, found } = dump(`stream {
  map $ssl_preread_server_name $to { api.example api; default web; }
  ${UPSTREAM}
  upstream web { server 10.0.1.1:443; }
  server { listen 443; ssl_preread on; proxy_pass $to; }
  server { listen 8443; proxy_pass 10.0.0.11:6443; }
  server { listen 9443; proxy_pass gone; }
  server { listen 7443; proxy_pass $other; }
}
`);
  assert.equal(names, ['api', 'web', 'listen 8443', 'gone', 'listen 7443']);
  assert.equal([one('web').port, one('listen 8443').members![0]!.address, one('gone').members], [443, '10.0.0.11', undefined]);
  assert.equal(found, [
    'input/reference warning: upstream gone is not in the input: its servers are unknown',
    'input/ignored info: $other is not resolved: the members are unknown',
  ]);
});

test('reports directives that are not simulated', () => {
  const { found } = dump(
    `stream {\n${UPSTREAM}server { listen 1; proxy_pass api; health_check; deny 10.0.0.0/8; frobnicate on; ssl_preread on; }\n}\n`,
  );
  assert.equal(found, [
    'input/ignored info: the active health check is not simulated: only passive checks are assumed',
    'input/ignored info: deny is not simulated: it may refuse or close connections',
    'input/ignored info: frobnicate is not simulated',
  ]);
});

test('if passive checks differ, uses the server that is skipped least', () => {
  const passive = (...servers: string[]) => {
    const upstream = `upstream api { ${servers.map((more, at) => `server 10.0.0.1${at}:6443${more};`).join(' ')} }`;
    const { one, found } = dump(`stream {\n${upstream}\nserver { listen 1; proxy_pass api; }\n}\n`);
    assert.equal(found, []);
    return one('api').passive;
  };
  assert.is(passive('', ''), undefined);
  assert.equal(passive(' max_fails=3 fail_timeout=10m', ' fail_timeout=30'), { maxFails: 1, failTimeout: '30s' });
  assert.equal(passive(' max_fails=3 fail_timeout=10s', ' max_fails=0'), { maxFails: 0, failTimeout: '10s' });
});

test('ignores a configuration that only serves HTTP', () => {
  for (const text of [
    'upstream app { server 10.0.1.1:80; }\nserver { listen 80; location / { proxy_pass http://app; } }\n',
    'user nginx;\nhttp { upstream app { server a:1; } }\n',
  ])
    assert.not.ok(isRecognized(parseInput({ file: 'app.conf', text })), text);
});

test.run();
