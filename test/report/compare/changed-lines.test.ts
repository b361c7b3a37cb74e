/** Changed lines, checked against a longest common subsequence and on typical pull requests. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { spotIn, touchedLines } from '../../../src/report/compare/changed-lines.js';
import { propertyTests, randomIntegers } from '../../property.js';

const test = suite('compare/changed-lines');
const property = propertyTests(test);
const touched = (before: string | undefined, after: string) => [...touchedLines(before, after)];

test('finds added and changed lines, and treats all lines of a new file as changed', () => {
  assert.equal(touched('a\nb\nc', 'a\nB\nc'), [2]);
  assert.equal(touched('a\nc', 'a\nb\nc\nd'), [2, 4]);
  assert.equal(touched('a\nb', 'a'), []);
  assert.equal(touched(undefined, 'a\nb'), [1, 2]);
});

test('marks the right line as added when two lines are identical', () => {
  const node = (name: string) => `  - name: ${name}\n    kubeletVersion: v1.31.4\n`;
  assert.equal(touched(`nodes:\n${node('b')}`, `nodes:\n${node('a')}${node('b')}`), [2, 3]);
  assert.equal(touched(`nodes:\n${node('a')}`, `nodes:\n${node('a')}${node('b')}`), [4, 5]);
});

test('handles reordered steps and changed line endings', () => {
  assert.equal(touched('steps:\n- one\n- two\n- three', 'steps:\n- three\n- one\n- two'), []);
  assert.equal(touched('a\r\nb\r\n', 'a\nb\n'), []);
});

test('finds the changed lines of a long, repetitive text', () => {
  const lines = Array.from({ length: 20_000 }, (_, i) => (i % 2 ? '}' : `line ${i}`));
  const after = [...lines.slice(0, 9_000), 'new', '}', ...lines.slice(9_000)];
  assert.equal(touched(lines.join('\n'), after.join('\n')), [9_001, 9_002]);
});

/** The length of the longest common subsequence of lines. */
function common(a: readonly string[], b: readonly string[]): number {
  const row = Array.from({ length: b.length + 1 }, () => 0);
  for (const x of a) {
    let corner = 0;
    for (const [j, y] of b.entries()) [corner, row[j + 1]] = [row[j + 1]!, x === y ? corner + 1 : Math.max(row[j + 1]!, row[j]!)];
  }
  return row[b.length]!;
}

property('the changed lines include every new line and at least the minimal diff', ({ forSeeds }) => {
  forSeeds({ seed: 7, cases: 300, minChecked: 150 }, (seed, checked) => {
    const next = randomIntegers(seed);
    const before = Array.from({ length: next(12) }, () => String(next(30)));
    const after = before.flatMap((line) => (next(4) === 0 ? [] : next(4) === 0 ? [line, `new ${next(3)}`] : [line]));
    const found = touched(before.join('\n'), after.join('\n')).map((n) => after[n - 1]!);
    assert.ok(found.length >= after.length - Math.max(common(before, after), 1));
    assert.equal(
      after.filter((line) => line.startsWith('new')).filter((line) => !found.includes(line)),
      [],
    );
    if (found.length > 0) checked();
  });
});

test('annotates a changed location, or else the changed line above the first', () => {
  const place = (pointer: string) => ({ place: { file: pointer.startsWith('-') ? 'drill' : 'plan.yaml', pointer }, label: '' });
  const locate = ({ file, pointer }: { file: string; pointer: string }) => {
    const line = Math.abs(Number(pointer));
    return { file, line, column: 5, endLine: line, endColumn: 9 };
  };
  const spot = (changed: readonly number[]) => {
    const annotated = spotIn((file) => (file === 'drill' ? undefined : new Set(changed)), locate)([place('-3'), place('10'), place('20')]);
    return `${annotated.file}:${annotated.line}:${annotated.column}`;
  };
  assert.is(spot([]), 'drill:3:5', 'its own, where nothing was changed');
  assert.is(spot([2, 20]), 'plan.yaml:20:5');
  assert.is(spot([2, 7, 12]), 'plan.yaml:7:1');
  assert.is(spot([12, 13]), 'plan.yaml:12:1');
});

test.run();
