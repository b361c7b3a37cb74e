import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseYaml } from '../../src/source/yaml/parse.js';
import { at, describeProblems } from './spots.js';
import { cpuMilliseconds } from './used.js';
import { long } from '../long.js';

const problems = suite('source: YAML syntax errors');

/** Text -> what is said of it. */
const SYNTAX_ERRORS: readonly (readonly [string, string])[] = [
  ['', '1:1 "" the file is empty'],
  ['\uFEFF\r\n  \n', '1:1 "" the file is empty'],
  ['# only\n---\n# comments\n', '1:1 "# only" the file contains only comments'],
  // Templates, and what else is not YAML.
  [
    'a: 1\nname: {{ .Values.name }}\n',
    '2:7 "{{ .Values.name }}" this is a template with {{ }} in it, not YAML yet: render it first, or quote the braces',
  ],
  [
    'a: 1\n{{- if .x }}\nb: 2\n{{- end }}\n',
    '2:1 "{{- if .x }}" this is a template with {{ }} in it, not YAML yet: render it first, or quote the braces',
  ],
  ['name: {{ .x }}-y\n', '1:7 "{{ .x }}" this is a template with {{ }} in it, not YAML yet: render it first, or quote the braces'],
  ['a: 1\n<<<<<<< HEAD\nb: 1\n=======\nb: 2\n>>>>>>> x\n', '2:1 "<<<<<<< HEAD" this is left over from a merge conflict'],
  ['```yaml\na: 1\n```\n', '1:1 "```yaml" this is the fence of a code block, not YAML: remove it'],
  ['a:\u00A01\nb: 2\n', '1:3 "\u00A0" this is a no-break space, often copied from a web page or chat: use a regular space'],
  ['- a: 1\n-\u00A0b: 2\n', '2:2 "\u00A0" this is a no-break space, often copied from a web page or chat: use a regular space'],
  ['a:\n  b: 1\n \u00A0 c: 2\n', '3:2 "\u00A0" this is a no-break space, often copied from a web page or chat: use a regular space'],
  ['a: b\0c\n', '1:5 "\\u0000" there is a null byte here: this is not a text file'],
  ['a: b\x07c\n', '1:5 "\\u0007" there is a control character here that YAML does not allow'],
  // A blank is missing, or the colon.
  ['apiVersion: v1\nkind:Foo\nmetadata:\n  name: x\n', '2:5 ":" a space is missing after "kind:"'],
  ['kind:Foo\nmetadata:\n  name: x\n', '1:5 ":" a space is missing after "kind:"'],
  ['a: 1\nb: 2\nkind:Foo\n', '3:5 ":" a space is missing after "kind:"'],
  ['steps:\n  - action:reboot\n    node: x\n', '2:11 ":" a space is missing after "action:"'],
  ['a: 1\nb\nc: 2\n', '2:1 "b" this line is neither "key: value" nor a list entry'],
  [
    '$ kubectl get nodes -o yaml\napiVersion: v1\nkind: List\n',
    '1:1 "$ kubectl get nodes -o yaml" this line is neither "key: value" nor a list entry',
  ],
  ['[workers]\nworker-1\n', '1:1 "[workers]" this is a section of an INI file, not YAML; name an Ansible inventory after "-- -i"'],
  // Indentation.
  ['a:\n\tb: 1\n', '2:1 "\\t" a tab is used for indentation: YAML allows only spaces'],
  ['a:\n  b: 1\n   c: 2\n', '3:4 "c" the indentation of this line does not match the lines above'],
  ['a:\n    b: 1\n  c: 2\n', '3:3 "c" the indentation does not match the lines above'],
  ['a:\n  - x\n  y: 1\n', '3:3 "y" the indentation does not match the lines above'],
  // Values that need quotation marks.
  ['msg: error: it failed\n', '1:11 ":" a value with ": " in it must be quoted'],
  ['a: @foo\n', '1:4 "@" a value cannot begin with @; quote it'],
  [
    'a: *.example.com\n',
    '1:4 "*.example.com" no anchor of this name is defined before this alias; quote the value if it is meant to begin with *',
  ],
  ['a: !Ref x\n', '1:4 "!Ref" this tag is not known here; quote the value if it is meant to begin with !'],
  ['a: !!int x\n', '1:4 "!!int" this value does not match its tag'],
  ['a: "foo" bar\n', '1:10 "bar" there is more text after the closing quotation mark; quote the whole value'],
  ['a: "\\d+"\n', '1:6 "d" this backslash is not a valid escape sequence; in double quotation marks write \\\\, or use single ones'],
  ['p: !a^b\n', '1:8 "" this tag is not known here; quote the value if it is meant to begin with !'],
  // What was opened and not closed, where it was opened.
  ['a: "foo\nb: 1\n', '1:4 "\\"" this quotation mark is never closed'],
  ["a: 'foo\n  bar\nb: 1\n", `1:4 "'" this quotation mark is never closed`],
  ['a: [1, 2\nb: 3\n', '1:4 "[" this [ is never closed'],
  ['a: {x: "}"\n', '1:4 "{" this { is never closed'],
  ['a: [\n  {x: 1\n  },\n  2\nb: 3\n', '1:4 "[" this [ is never closed'],
  ['say: "{{x}}"\nmsg: not: so\n', '2:9 ":" a value with ": " in it must be quoted'],
  ['s:\n  - { id: a, n: [a, b }\n', '2:23 "}" expected a comma or ] before this }'],
  ['a: [1, 2]]\n', '1:10 "]" this ] has no matching opening bracket'],
  ['a: [1,,2]\n', '1:7 "," expected a value before this comma'],
  // What our values cannot be.
  ['a: {[x]: 1}\n', '1:5 "[x]" a key must be a string, not a list or a mapping'],
  ['a:\n  <<: 1\n', '2:3 "<<" << takes a mapping or a list of mappings to merge'],
  ['[ '.repeat(100), '1:199 "[" values are nested 100 levels deep or more'],
];

for (const [text, said] of SYNTAX_ERRORS)
  problems(`reports the problem in ${JSON.stringify(text).slice(0, 60)}`, () => {
    const parsed = parseYaml('f', text);
    assert.equal(describeProblems(parsed), [said]);
    assert.equal(parsed.documents, []);
  });

problems('the documents before the broken one are read, and no others', () => {
  const parsed = parseYaml('f', 'a: 1 # one\n--- # two\nb: [\n---\nc: 3\n');
  assert.equal(parsed.documents, [{ a: 1 }]);
  assert.is(parsed.complete, false);
  assert.equal(describeProblems(parsed), ['3:4 "[" this [ is never closed']);
  assert.is(at(parsed, '/0/a'), '1:4 "1"');
  assert.equal(
    parsed.source.comments().map(({ text }) => text),
    [' one'],
  );
});

problems('a document with an undefined alias does not prevent reading the others', () => {
  const parsed = parseYaml('f', 'a: 1\n---\nb: *nothing\n---\nc: 1\nc: 2\n');
  assert.equal(parsed.documents, [{ a: 1 }, { c: 2 }]);
  assert.is(at(parsed, '/1/c'), '6:4 "2"');
  assert.is(parsed.problems.length, 2);
  assert.is(parsed.complete, true);
});

problems('reports an alias inside its own anchor as a cycle', () => {
  const parsed = parseYaml('f', 'ok: 1\n---\na: &a\n  b: [*a]\n');
  assert.equal(parsed.documents, [{ ok: 1 }]);
  assert.equal(describeProblems(parsed), [
    '4:7 "*a" *a refers to a value that contains it, which creates a cycle (the anchor is defined here: 3:4 "&a")',
  ]);
});

problems('rejects aliases that expand exponentially', () => {
  const lines = Array.from({ length: 20 }, (_, n) => `a${n + 1}: &a${n + 1} [${Array<string>(10).fill(`*a${n}`).join(', ')}]`);
  const parsed = parseYaml('f', `a0: &a0 [x]\n${lines.join('\n')}\n---\nok: 1\n`);
  assert.equal(parsed.documents, [{ ok: 1 }]);
  assert.is(parsed.problems.length, 1);
  assert.match(parsed.problems[0]!.message, /^aliases expand to more than 2000000 values/);
});

problems('rejects aliases that nest too deeply', () => {
  const lines = Array.from({ length: 200 }, (_, n) => `a${n + 1}: &a${n + 1} [*a${n}]`);
  const parsed = parseYaml('f', `a0: &a0 [x]\n${lines.join('\n')}`);
  assert.equal(parsed.documents, []);
  assert.equal(describeProblems(parsed), [
    '99:12 "*a97" through this alias, values are nested 100 levels deep or more (the anchor is defined here: 98:6 "&a97")',
  ]);
});

problems('stops reading after 50 invalid documents', () => {
  const parsed = parseYaml('f', 'a: *b\n---\n'.repeat(20_000));
  assert.is(parsed.problems.length, 51);
  assert.is(parsed.problems[50]!.message, 'the 19950 documents from here on are not read: too many earlier documents are invalid');
});

long(problems)('large hostile texts are parsed quickly', () => {
  const n = 40_000;
  const texts = [
    ':',
    ': ',
    '"',
    "'",
    ' #',
    '\\',
    '{{',
    '[',
    '? ',
    '- ',
    '&a ',
    '---\n',
    'a\n',
    '#\n',
    '- *a\n',
    '"a",',
    'a: 1\n',
    '\t',
  ].flatMap((piece) => [piece.repeat(n), `a: ${piece.repeat(n)}`, `a: "${piece.repeat(n)}`, `x${' '.repeat(n)}${piece}\nc: d\ne`]);
  const start = cpuMilliseconds();
  for (const text of texts) {
    const parsed = parseYaml('f', text);
    parsed.source.locate('/0/a/1/2');
    parsed.source.comments();
  }
  assert.ok(cpuMilliseconds() - start < 8000, `${cpuMilliseconds() - start} ms`);
});

problems.run();
