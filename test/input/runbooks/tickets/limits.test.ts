import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { RunbookError } from '../../../../src/input/runbooks/runbook.js';
import { stepsOf } from '../helpers.js';
import { propertyTests } from '../../../property.js';
import { guessedLines, summary } from './helpers.js';
import { long } from '../../../long.js';

const property = propertyTests(test);

const PIECES =
  '\n~\n\n~\r\n~ ~    ~# ~1. ~- ~> ~`~\n```sh\n~\n```\n~|~\n|Action|Node|\n|-|-|\n~,~;~"~:~. ~<!--~-->~<details>~premortem: ~skip~$ ~\\~<node>~$NODE~ssh ~kubectl drain ~Reboot ~cp-1~worker-1..4~on each worker~0 at a time~Repeat steps 1-2 for ~wait 5m~never ~Rollback~重启~同上~except ~⌘~\0~\uFEFF~constructor'.split(
    '~',
  );
const soup = fc
  .array(fc.oneof({ arbitrary: fc.constantFrom(...PIECES), weight: 9 }, fc.string()), { maxLength: 40, size: 'max' })
  .map((parts) => parts.join(''));

function placesIn(file, text) {
  try {
    return stepsOf(file, text).problems.map(({ at }) => at);
  } catch (error) {
    if (!(error instanceof RunbookError)) throw error;
    return [error.at];
  }
}

for (const [file, header] of [
  ['a.md', ''],
  ['a.csv', 'Action,Node,Command,Check\n'],
])
  property(`any ${file} is read or rejected, and all locations are within the file`, async ({ forAll }) => {
    await forAll(soup, { seed: 25, cases: 600, inCi: 100, minChecked: 450 }, (text, checked) => {
      const places = placesIn(file, header + text);
      for (const { start, end } of places) assert.ok(start >= 0 && start <= end && end <= (header + text).length);
      if (places.length > 0) checked();
    });
  });

property('an instruction to stop a node is a step, a warning or an error', async ({ forAll }) => {
  const sentence = fc.tuple(
    fc.constantFrom('', '1. ', '- [ ] ', '> ', '# Plan\n## ', '|Action|\n|-|\n|'),
    fc.constantFrom(
      '',
      'Then ',
      'Carefully ',
      'Patch and ',
      'If needed, ',
      'You should ',
      'Wait a bit, then ',
      'When done ',
      'Check the logs and quickly ',
    ),
    fc.constantFrom('reboot', '**Reboot**', '`reboot`', 'shut down', 'power off', 'restart', 'halt', '重启'),
    fc.constantFrom(' cp-1', ' the node', ' all masters', ' it'),
    fc.constantFrom('', '.', ' twice', ' to avoid trouble', ' (5 min)'),
  );
  await forAll(sentence, { seed: 25, cases: 600, inCi: 100 }, (parts, checked) => {
    // The order of Chinese words does not tell an instruction from a description, so a guess is enough.
    const isGuessed = parts[2] === '重启' && guessedLines(parts.join('')).length > 0;
    if (!isGuessed) assert.match(summary('a.md', parts.join('')), /reboot|shutdown|warning|error/);
    checked();
  });
});

long(test)('reads pasted output of any length', () =>
  assert.is(summary('a.md', `${'some output\n'.repeat(600)}\nReboot cp-1.`), 'reboot cp-1'),
);

test('rejects input that exceeds a limit', () => {
  assert.throws(() => summary('a.md', '\n'.repeat(10_001)), /10000 lines/);
  assert.throws(() => summary('a.md', 'a'.repeat(300_001)), /300000 characters/);
  assert.throws(() => summary('a.md', '> '.repeat(41)), /nested too deeply/);
  assert.throws(() => summary('a.md', 'a '.repeat(3_000)), /5000 characters/);
  assert.throws(() => summary('a.csv', `Action\n${'a'.repeat(5_001)}`), /5000 characters/);
});

test.run();
