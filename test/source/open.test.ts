import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { looksStructured, openText } from '../../src/source/open.js';
import { describeProblems } from './spots.js';

const open = suite('source: syntax detection');

open('the syntax is detected by content, not by file name', () => {
  for (const [file, text, syntax] of [
    ['a.yaml', '{"a": 1}', 'json'],
    ['a.json', 'a: 1\n', 'yaml'],
    ['a.txt', '\n [ {"a": 1} ]\n', 'json'],
    ['a', '{"a": 1}\n{"a": 2}\n', 'json'],
    ['a', '{a: 1}', 'yaml'],
    ['a', '# c\n{"a": 1}', 'yaml'],
  ] as const) {
    const opened = openText(file, text);
    assert.is(opened.syntax, syntax, text);
    assert.equal(describeProblems(opened), [], text);
    assert.ok(opened.documents.length > 0, text);
  }
});

open('almost-JSON is read as flow-style YAML, unless its file name and quoted keys indicate JSON', () => {
  assert.equal(openText('a.yaml', '{"a": 1, }').documents, [{ a: 1 }]);
  assert.equal(openText('a.yaml', "[ {'a': 1} ] # c").documents, [[{ a: 1 }]]);
  assert.equal(openText('a.json', '{a: 1,}').documents, [{ a: 1 }]);
  assert.equal(describeProblems(openText('a.json', '{"a": 1,}')), ['1:8 "," JSON does not allow a comma before }']);
  assert.equal(describeProblems(openText('a.json', '{"a": tru}')), ['1:7 "tru" expected a value']);
  assert.equal(describeProblems(openText('-', '{"a": 1')), [
    '1:8 "" the text ends too early: is it complete? (this { is still open: 1:1 "{")',
  ]);
  assert.match(describeProblems(openText('a.yaml', '{{ .Values.a }}\nb: 1\n'))[0]!, /this is a template/);
});

open('reports text that is neither YAML nor JSON', () => {
  for (const text of [
    'hello',
    'two\nlines',
    '"quoted"',
    '42',
    '<html>\n<body>a: b</body>',
    'ltm pool a {\n  x y\n}\n',
    'global\n  log /dev/log\nfrontend x\n  bind *:6443\n',
  ]) {
    const opened = openText('f', text);
    assert.equal(opened.documents, [], text);
    assert.is(opened.complete, false, text);
    assert.match(describeProblems(opened)[0]!, /^1:1 .* this is neither YAML nor JSON$/, text);
    assert.is(opened.problems.length, 1);
  }
});

open('explains a kubectl table and an empty file', () => {
  assert.match(
    describeProblems(openText('f', '$ kubectl get nodes\nNAME   STATUS   ROLES\ncp-a   Ready    <none>\n'))[0]!,
    /a table printed by kubectl/,
  );
  assert.equal(describeProblems(openText('f', ' \n')), ['1:1 "" the file is empty']);
});

open('distinguishes text that looks like YAML or JSON from other text', () => {
  for (const text of ['a: 1', '---\n', '{', '[1]', '- x', '# c\n\n"a b": 1', 'W0101 log line\napiVersion: v1\n', '', '%YAML 1.2\n---\n'])
    assert.ok(looksStructured(text), text);
  for (const text of ['ltm pool /Common/a {\n}\n', 'global\n  maxconn 1', 'NAME  STATUS', '<html>', 'hello world'])
    assert.not.ok(looksStructured(text), text);
});

open.run();
