import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { RunbookError } from '../../../../src/input/runbooks/runbook.js';
import { stepsOf } from '../helpers.js';
import { propertyTests } from '../../../property.js';
import { JUST_FILES, TASK_FILES } from './fixtures.js';

const property = propertyTests(test);

const numbered = (count, line) => Array.from({ length: count }, (_, n) => line(n)).join('\n');
const just = (justfile) => ['just go', { justfile }] as const;
const task = (text) => ['task go', { 'Taskfile.yml': text }] as const;
const template = (text) => task(`tasks:\n  go: ${JSON.stringify(text)}`);

test('refuses recursion and growth', () => {
  for (const [call, files] of [
    just('go: go\n'),
    just('go:\n  just go\n'),
    just('alias go := go\n'),
    just('a := a\ngo:\n'),
    just('set shell := [`a`]\ngo:\n  a\n'),
    just(`a0 := "x"\n${numbered(35, (n) => `a${n + 1} := a${n} + a${n}`)}\ngo:\n`),
    just(`go: (r0 "")\n${numbered(30, (n) => `r${n} a: (r${n + 1} a + "x") (r${n + 1} a + "y")`)}\nr30 a:\n`),
    task('tasks: { go: [{ task: go }] }'),
    task('tasks: { go: { deps: [go, go] } }'),
    task('includes: { a: Taskfile.yml }'),
    task(`tasks: { go: [{ cmd: a, for: { matrix: { ${numbered(30, (n) => `k${n}: [1, 2],`).replaceAll('\n', ' ')} } } }] }`),
    template(`{{$a := "x"}}${'{{$a = print $a $a}}'.repeat(40)}`),
    template(`{{$a := list 1}}${'{{$a = concat $a $a}}'.repeat(40)}`),
    template(`{{$a := list 1}}${'{{$a = list $a $a}}'.repeat(35)}{{$a}}`),
    template(`{{$a := list 1}}${'{{$a = list $a $a}}'.repeat(35)}{{dict $a 1}}{{index $a $a}}`),
    template(`${'{{range list 1 2}}'.repeat(30)}${'{{end}}'.repeat(30)}`),
  ])
    assert.throws(
      () => stepsOf('run.sh', call, { files }),
      (error) => error instanceof RunbookError,
      JSON.stringify(files).slice(0, 200),
    );
});

test('leaves deeply nested syntax unrecognized', () => {
  for (const [call, files] of [
    ...['(', '/', '"a" + ', 'if ', 'f"{{', 'a('].map((opening) => just(`a := ${opening.repeat(20_000)}"a"\ngo:\n`)),
    ...['{{if 1}}', '{{', '{{(', '{{"', '{{/*'].map((opening) => template(opening.repeat(20_000))),
  ])
    assert.is(stepsOf('run.sh', call, { files }).steps[0].command, call);
});

const NOISE = [
  ...'{}()[]"\'`\\:=$.|@-*#,\n\t '.split(''),
  '{{',
  '}}',
  '\r\n',
  '\uFDD0',
  '重',
  'constructor',
  '__proto__',
  'null',
  'if ',
  '',
];
const edit = fc.tuple(fc.nat(), fc.nat(12), fc.oneof(fc.constantFrom(...NOISE), fc.nat()));

/** Replaces some text of the main file by noise, or by another part of that file. */
const damaged = (files, calls) =>
  fc.tuple(fc.constantFrom(...calls), fc.array(edit, { minLength: 1, maxLength: 3 })).map(([call, edits]) => {
    const [[file, original]] = Object.entries<string>(files);
    const text = edits.reduce((before, [place, length, noise]) => {
      const at = place % before.length;
      const inserted = typeof noise === 'string' ? noise : original.slice(noise % original.length).slice(0, length);
      return before.slice(0, at) + inserted + before.slice(at + (length % 4));
    }, original);
    return { call, files: { ...files, [file]: text } };
  });

property('any justfile or Taskfile gives steps or an error, with locations inside the files', async ({ forAll }) => {
  const inputs = fc.oneof(
    damaged(JUST_FILES, [
      'just all text',
      'just script $A',
      'just options --node $A',
      'just environment $A nodes',
      'just zone=$A all text',
    ]),
    damaged(TASK_FILES, [
      'task loops templates',
      'task order conditions',
      'task environment nodes up-a-$A',
      'task templates ZONE=$A NAMES=$B',
    ]),
  );
  await forAll(inputs, { seed: 25, cases: 200, inCi: 50, minChecked: 150 }, ({ call, files }, checked) => {
    try {
      for (const { at } of stepsOf('run.sh', call, { files }).problems)
        assert.ok(at.start >= 0 && at.start <= at.end && at.end <= (files[at.file] ?? call).length);
      checked();
    } catch (error) {
      if (!(error instanceof RunbookError)) throw error;
    }
  });
});

test.run();
