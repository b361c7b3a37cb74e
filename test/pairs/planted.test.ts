/** Checks the planted mistakes and how they are judged, without linting them. `npm run pairs` lints them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith } from '../cli/premortem.js';
import { applyEdit, linesOf, splitLines } from './edits.js';
import { falseMistakes } from './false-mistakes.js';
import { firstItem, isExpected } from './first-item.js';
import { KINDS } from './mistake-rules.js';
import { basesIn, PLANTED, soundPlansIn } from './planted.js';

const mistakes = soundPlansIn(PLANTED).flatMap((plan) => plan.mistakes);

for (const { name, subject, file, lines, editedText } of mistakes)
  test(`${name} changes its plan, and its lines exist`, () => {
    assert.is.not(editedText, subject.read(file));
    assert.ok(lines.length > 0);
    assert.ok(Math.max(...lines) <= splitLines(editedText).length);
    if (file.endsWith('.yml')) assert.instance(load(editedText), Array);
  });

test('each mistake has its own name', () => {
  assert.is(new Set(mistakes.map(({ name }) => name)).size, mistakes.length);
});

test('an edit of a public procedure names a sound one, and quotes none of it', () => {
  const { sound } = load(readFileSync(join(import.meta.dirname, 'public-procedures.yaml'), 'utf8'));
  for (const { name, base } of basesIn(PLANTED).filter(({ base }) => base.public)) {
    assert.ok(base.public in sound, name);
    for (const { kind, find, lines } of base.mistakes ?? []) {
      assert.ok(KINDS.includes(kind), name);
      assert.is(find, undefined, name);
      assert.ok(lines.flatMap(linesOf).length > 0, name);
    }
  }
});

test('another folder has only its own plans, with their clusters and included files', () => {
  const entry = { name: 'edit', kind: 'no-drain', file: 'tasks/main.yml', find: 'drain', replace: 'cordon', lines: [1] };
  const base = { plan: 'plans/site.yml', cluster: ['clusters/a.json'], files: ['tasks/main.yml'], args: ['--', '-v'], mistakes: [entry] };
  const files = { 'a.yaml': JSON.stringify(base), 'plans/site.yml': '', 'plans/tasks/main.yml': 'drain', 'clusters/a.json': '' };
  const { folder, remove } = folderWith(files);
  try {
    const [plan, ...others] = soundPlansIn(folder);
    assert.equal(others, []);
    assert.is(plan.mistakes[0].editedText, 'cordon');
    const args = plan.subject.run(['lint'], (given) => given);
    assert.equal(args, ['lint', 'site.yml', 'a.json', '--', '-v']);
  } finally {
    remove();
  }
});

test('an edit replaces a text or lines, or adds lines', () => {
  assert.is(applyEdit('a\nb\nc\n', { find: 'b', replace: '$&' }), 'a\n$&\nc\n');
  assert.is(applyEdit('a\nb\nc\n', { span: '1-2', replace: 'x\n' }), 'x\nc\n');
  assert.is(applyEdit('a\nb\nc\n', { span: 3, replace: '' }), 'a\nb\n');
  assert.is(applyEdit('a\nb\nc\n', { after: 1, replace: 'x\n' }), 'a\nx\nb\nc\n');
});

test('an edit must apply at exactly one place', () => {
  for (const [edit, message] of [
    [{ find: 'a', replace: '' }, /2 times/],
    [{ find: 'b', replace: '' }, /0 times/],
    [{ span: '2-3', replace: '' }, /no line 3/],
    [{ span: '2-1', replace: '' }, /range/],
    [{ span: 1, replace: 'x' }, /line feed/],
    [{ span: 1, after: 1, replace: '' }, /one of/],
  ] as const)
    assert.throws(() => applyEdit('a\na\n', edit), message);
});

const LATER = 'error[outage/dns-resolution]: DNS fails\n  --> plan.sh:9:1\n';
const WAIT = { rule: 'plan/wrong-wait', file: 'plan.sh', line: 6 };

for (const [title, report, expected] of [
  ['may be a warning', `Plan a\n\nwarning[plan/wrong-wait]: it passes\n  at once\n  --> plan.sh:6:3\n\n${LATER}`, WAIT],
  ['may have its location on the same line', `error[plan/wrong-wait]: it passes  --> plan.sh:6\n${LATER}`, WAIT],
  ['starts a line', `note[a/b]: c\n  --> plan.sh:1:1\n  error[a/b]\nerror[plan/wrong-wait]: x\n  --> plan.sh:6:3`, WAIT],
  ['does not take the location of the next', `error[plan/wrong-wait]: it passes\n\n${LATER}`, { rule: 'plan/wrong-wait' }],
  ['is absent from a clean report', 'NO IMPACT PREDICTED\n', undefined],
] as const)
  test(`the first item ${title}`, () => {
    assert.equal(firstItem(report), expected);
  });

test('the first item must have the kind, the file and one of the lines', () => {
  const expected = { kind: 'wrong-wait', file: 'plan.sh', lines: [5, 6] } as const;
  assert.ok(isExpected(WAIT, expected));
  assert.ok(isExpected({ ...WAIT, file: './plan.sh' }, expected));
  for (const other of [{ rule: 'plan/no-wait' }, { file: 'cluster.yaml' }, { file: undefined }, { line: 7 }])
    assert.not.ok(isExpected({ ...WAIT, ...other }, expected));
  assert.not.ok(isExpected(undefined, expected));
});

test('a false mistake is a warning or error of a kind that the plan has not declared', () => {
  const findings = [
    { rule: 'plan/no-wait', severity: 'warning' },
    { rule: 'plan/no-drain', severity: 'error' },
    { rule: 'plan/wrong-wait', severity: 'note' },
    { rule: 'plan/wrong-order', severity: 'error' },
    { rule: 'outage/dns-resolution', severity: 'error' },
  ];
  assert.equal(falseMistakes(findings, ['wrong-order']), findings.slice(0, 2));
});

test.run();
