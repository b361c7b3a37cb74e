import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { openConfiguration } from '../../src/input/read/balancers/detect.js';
import { parseHaproxy } from '../../src/plugins/balancers/haproxy/syntax.js';
import type { Statement } from '../../src/source/conf/statement.js';

const test = suite('source/haproxy');

function read(text: string) {
  const { source, documents, problems } = parseHaproxy('haproxy.cfg', text);
  const sections = documents[0] as Statement[];
  return {
    source,
    problems,
    sections,
    words: sections.map(({ words, body }) => [
      words.map(({ value }) => value),
      (body ?? []).map((line) => line.words.map(({ value }) => value)),
    ]),
    at: (pointer: string, key?: boolean) => {
      const { start, end } = source.locate(pointer, key);
      return text.slice(start, end);
    },
  };
}

const CONFIG = `global#the section
  daemon  # on its own
defaults tcp
\tmode tcp
 backend api
  server a 10.0.0.1:6443 check inter 2s # premortem-ignore: balancer/x -- tried
  server b 10.0.0.2:6443 check
  http-check send meth GET
  http-check send hdr X 1
`;

test('splits a configuration into sections, lines and words', () => {
  const { words, problems } = read(CONFIG);
  assert.equal(problems, []);
  assert.equal(words, [
    [['global'], [['daemon']]],
    [['defaults', 'tcp'], [['mode', 'tcp']]],
    [
      ['backend', 'api'],
      [
        ['server', 'a', '10.0.0.1:6443', 'check', 'inter', '2s'],
        ['server', 'b', '10.0.0.2:6443', 'check'],
        ['http-check', 'send', 'meth', 'GET'],
        ['http-check', 'send', 'hdr', 'X', '1'],
      ],
    ],
  ]);
});

test('locates sections, lines, their names and their words', () => {
  const { at, source } = read(CONFIG);
  assert.is(at('/0/backend api', true), 'backend api');
  assert.ok(at('/0/backend api').startsWith('backend api\n') && at('/0/backend api').endsWith('hdr X 1'));
  assert.is(at('/0/backend api/server b'), 'server b 10.0.0.2:6443 check');
  assert.is(at('/0/backend api/server b', true), 'server b');
  assert.is(at('/0/backend api/server a/5'), '2s');
  assert.is(at('/0/backend api/http-check send #2/4'), '1');
  assert.is(at('/0/backend api/server a/9'), 'server a 10.0.0.1:6443 check inter 2s', 'the closest thing that is there');
  assert.is(at('/0/backend other'), CONFIG);
  assert.is(source.raw('/0/backend api/server a/5'), '2s');
  assert.equal(
    source.comments().map(({ text, ownLine }) => [text.trim(), ownLine]),
    [
      ['the section', false],
      ['on its own', false],
      ['premortem-ignore: balancer/x -- tried', false],
    ],
  );
});

test('handles quotes and escapes as HAProxy does (checked with 2.6)', () => {
  const { words } = read(
    `listen x\n realm Our\\ Own\\ #1\n "a # b" 'c \\d'e"f\\"g" h\\#i \\x41\\n\n log-format "%T"' %s'\\ z\n server a b#c\n last \\\n`.replace(
      '\\ #1',
      '\\ \\#1',
    ),
  );
  assert.equal(words[0]![1], [
    ['realm', 'Our Own #1'],
    ['a # b', 'c \\def"g', 'h#i', 'A\n'],
    ['log-format', '%T %s z'],
    ['server', 'a', 'b'],
    ['last', '\\'],
  ]);
});

test('skips and reports a malformed line, and reads the rest', () => {
  const text = 'stray line\nbackend x\n server a "10.0.0.1:6443 check\n server b 10.0.0.2:6443\r\nlisten y\r\n bind :1\r\n';
  const { words, problems } = read(text);
  assert.equal(words, [
    [['backend', 'x'], [['server', 'b', '10.0.0.2:6443']]],
    [['listen', 'y'], [['bind', ':1']]],
  ]);
  assert.equal(
    problems.map(({ message, span }) => [message, text.slice(span.start, span.end)]),
    [
      ['this statement is before the first section and is not read', 'stray line'],
      ['this quotation mark is never closed, so the line is not read', '"'],
    ],
  );
});

test('recognizes an HAProxy configuration by its first significant line', () => {
  for (const text of [
    CONFIG,
    ' defaults\n    timeout connect 10s\n',
    '\uFEFF# a\n\n#b\nlisten x\n  bind :1\n',
    'root@lb1:~# cat /etc/haproxy/haproxy.cfg\nglobal\n daemon\n',
    '.if defined(X)\n.endif\nbackend x # y\n server a b:1\n',
  ])
    assert.is(openConfiguration('x', text)?.syntax, 'haproxy', text);
  for (const text of [
    '',
    'global:\n  server: x\n  mode tcp\n',
    '[defaults]\nserver x\n',
    'apiVersion: v1\nkind: List\nitems: []\n',
    'listen = 1\n server x\n',
    'defaults\nand other prose\n',
    'http {\n server {\n }\n}\n',
    'user nginx;\nglobal\n server x\n',
  ])
    assert.is(openConfiguration('x', text), undefined, text);
});

test('takes linear time and never throws on any input', () => {
  const line = ` server a"b'c\\#d 10.0.0.1:1 check\n`;
  const time = (count: number): number => {
    const text = `backend x\n${line.repeat(count)}${'"'.repeat(count)}\n${'\\'.repeat(count)}`;
    const start = process.hrtime.bigint();
    parseHaproxy('x', text);
    return Number(process.hrtime.bigint() - start);
  };
  time(2000);
  const [short, long] = [Math.min(time(4000), time(4000), time(4000)), Math.min(time(40_000), time(40_000))];
  assert.ok(long < short * 60, `${long / short} times as long for ten times as much`);
  for (let end = 0; end < CONFIG.length; end++)
    assert.type(read(CONFIG.slice(end)).problems.length + read(CONFIG.slice(0, end)).problems.length, 'number');
});

test.run();
