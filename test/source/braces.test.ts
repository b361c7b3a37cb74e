/** Brace-structured configuration: nginx, whose statements end with a semicolon, and keepalived, whose statements end with the line. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { openConfiguration } from '../../src/input/read/balancers/detect.js';
import { syntax as nginxSyntax } from '../../src/plugins/balancers/nginx/syntax.js';
import type { Statement } from '../../src/source/conf/statement.js';

const test = suite('source: words and braces');

type Tree = readonly (string | { readonly [head: string]: Tree })[];
const tree = (statements: readonly Statement[]): Tree =>
  statements.map(({ words, body }) => {
    const head = words.map(({ value }) => value).join('|');
    return body ? { [head]: tree(body) } : head;
  });
function nginx(text: string) {
  const { source, documents, problems } = nginxSyntax.parse('nginx.conf', text);
  return {
    source,
    tree: tree(documents[0] as Statement[]),
    at: (pointer: string, key?: boolean) => {
      const { start, end } = source.locate(pointer, key);
      return text.slice(start, end);
    },
    said: problems.map(({ message, span }) => `${message}: ${text.slice(span.start, span.end)}`),
  };
}

const CONFIG = `user nginx; # who
stream {
  upstream api {
    server 10.0.0.1:6443 max_fails=1
           weight=2;   # premortem-ignore: x -- y
    server 10.0.0.2:6443;
  }
  server { listen 6443; proxy_pass api; }
  server { listen 6444; proxy_pass "a b;#"; }
}
`;

test('nginx: parses directives and blocks with their positions', () => {
  const { tree: all, at, said, source } = nginx(CONFIG);
  assert.equal(said, []);
  assert.equal(all, [
    'user|nginx',
    {
      stream: [
        { 'upstream|api': ['server|10.0.0.1:6443|max_fails=1|weight=2', 'server|10.0.0.2:6443'] },
        { server: ['listen|6443', 'proxy_pass|api'] },
        { server: ['listen|6444', 'proxy_pass|a b;#'] },
      ],
    },
  ]);
  assert.is(at('/0/stream/upstream api/server 10.0.0.1:6443/3'), 'weight=2');
  assert.is(at('/0/stream/upstream api', true), 'upstream api');
  assert.is(at('/0/stream/server #2/proxy_pass/1'), '"a b;#"');
  assert.is(at('/0/stream/server'), 'server { listen 6443; proxy_pass api; }');
  assert.equal(
    source.comments().map(({ text, ownLine }) => [text.trim(), ownLine]),
    [
      ['who', false],
      ['premortem-ignore: x -- y', false],
    ],
  );
});

test('nginx: splits words, quotes and escapes as nginx does', () => {
  const { tree: all } = nginx(`a b#c "d \\" e" 'f;' g\\ h \${x}y {\n}\nlog_format m '$a '\n  '"$b"';\n`);
  assert.equal(all, [{ 'a|b#c|d " e|f;|g h|${x}y': [] }, 'log_format|m|$a |"$b"']);
});

test('an unclosed block is skipped and reported, and the text around it is read', () => {
  const open = nginx('stream {\n upstream a {\n  server x:1;\n upstream b {\n  server y:1;\n }\n server { proxy_pass b; }\n}\n');
  assert.equal(open.tree, [{ stream: [{ 'upstream|b': ['server|y:1'] }, { server: ['proxy_pass|b'] }] }]);
  assert.equal(open.said, ['the brace after "upstream a" is never closed, so it is not read: {']);
  const cut = nginx('stream {\n upstream a {\n  server x:1;\n }\n server {\n  listen 1;');
  assert.equal(cut.tree, [{ stream: [{ 'upstream|a': ['server|x:1'] }] }]);
  assert.is(cut.said.length, 2);
  const slips = nginx('a b }\nserver x\n}\n{ c d; }\ne "f');
  assert.equal(slips.tree, [{ '{': ['c|d'] }]);
  assert.equal(slips.said, [
    'a semicolon is missing here, so this is not read: a b',
    'this brace closes no block: }',
    'a semicolon is missing here, so this is not read: server x',
    'this brace closes no block: }',
    'this brace belongs to no directive: {',
    'this quotation mark is never closed, and nothing after it is read: "',
  ]);
});

test('the configuration syntax is detected by content', () => {
  const syntax = (text: string) => openConfiguration('x', text)?.syntax;
  for (const text of [
    CONFIG,
    'nginx: the configuration file /etc/nginx/nginx.conf syntax is ok\n# configuration file x:\nuser a;\nstream {\n}\n',
  ])
    assert.is(syntax(text), 'nginx');
  assert.is(syntax('upstream api {\n server a:1;\n}\n'), 'nginx');
  assert.is(syntax('server {\n listen 1;\n proxy_pass 10.0.0.1:6443;\n}\n'), 'nginx');
  for (const text of [
    'http {\n server {\n  listen 80;\n }\n}\n',
    'server {\n location / { proxy_pass http://x; }\n}\n',
    'upstream: {a: b}\n',
    'include "x.conf"\n',
  ])
    assert.is(syntax(text), undefined, text);
});

test('takes linear time and never throws', () => {
  const time = (count: number): number => {
    const text = `stream {\n${'upstream a {\n server "b\\"c" d # {\n ;\n}\n'.repeat(count)}${'\n'.repeat(count)}${'{'.repeat(count)}${'\\'.repeat(count)}`;
    const start = process.hrtime.bigint();
    nginxSyntax.parse('x', text);
    return Number(process.hrtime.bigint() - start);
  };
  time(2000);
  const [short, long] = [Math.min(time(4000), time(4000), time(4000)), Math.min(time(40_000), time(40_000))];
  assert.ok(long < short * 60, `${long / short} times as long for ten times as much`);
  for (let end = 0; end < CONFIG.length; end++) for (const text of [CONFIG.slice(end), CONFIG.slice(0, end)]) nginx(text);
});

test.run();
