import { describeDurationRange, describeDuration, approximateDuration, formatDuration, milliseconds } from '../../src/model/duration.js';
import { suite } from 'uvu';
import { list, plural } from '../../src/model/list.js';
import { amount, clock, fractionOf, interval, lookupsThatFail, portion, formatSpanRange, zoneOf } from '../../src/report/text/phrases.js';
import { formatOffset } from '../../src/model/offset.js';
import { columnsOf, hang, wrap, wrapCommand } from '../../src/report/text/wrap.js';
import * as assert from 'uvu/assert';

const test = suite('formatting of times, numbers and lines');

test('formats time offsets and intervals', () => {
  assert.is(formatOffset(0), 'T+0s');
  assert.is(formatOffset(540_000), 'T+9m');
  assert.is(formatOffset(66_400), 'T+1m06s');
  assert.is(formatOffset(5_999_000), 'T+1h39m59s');
  assert.is(formatOffset(6_000_000), 'T+1h40m');
  assert.is(interval(540_000, null), 'T+9m until restarted');
  assert.is(interval(0, 60_000), 'T+0s to T+1m');
});

test('formats exact durations for reports and for YAML documents', () => {
  const formatted = (ms: number) => [describeDuration(ms), formatDuration(ms)];
  assert.equal(formatted(0), ['0s', '0s']);
  assert.equal(formatted(250), ['250ms', '250ms']);
  assert.equal(formatted(60_000), ['1m', '1m']);
  assert.equal(formatted(90_000), ['1m30s', '90s']);
  assert.equal(formatted(185_000), ['3m05s', '3m5s']);
  assert.equal(formatted(3_605_000), ['1h00m05s', '1h5s']);
  assert.equal(formatted(19_795_000), ['5h29m55s', '5h29m55s']);
  for (const ms of [0, 250, 90_000, 185_000, 3_605_000, 7_200_000]) assert.equal(formatted(ms).map(milliseconds), [ms, ms]);
  for (const ms of [1000, 45_000, 600_000, 7_200_000]) assert.is(describeDuration(ms), approximateDuration(ms));
  assert.is(describeDurationRange('10s', '16s'), '10s to 16s');
  assert.is(describeDurationRange('1m', '10m'), '1m to 10m');
  assert.is(describeDurationRange('5s', '5s'), '5s');
});

test('approximate durations omit insignificant seconds', () => {
  assert.is(approximateDuration(0), '0s');
  assert.is(approximateDuration(400), '<1s');
  assert.is(approximateDuration(45_000), '45s');
  assert.is(approximateDuration(119_000), '1m59s');
  assert.is(approximateDuration(154_000), '3m');
  assert.is(approximateDuration(7_200_000), '2h');
  assert.is(approximateDuration(11_100_000), '3h05m');
  assert.is(formatSpanRange(1_320_000, 2_400_000), '22m to 40m');
  assert.is(formatSpanRange(45_000, 180_000), '45s to 3m');
  assert.is(formatSpanRange(3_900_000, 11_100_000), '1h05m to 3h05m');
  assert.is(formatSpanRange(60_000, 60_200), undefined);
});

test('estimated figures are marked with ~, and exact ones are not', () => {
  assert.is(amount(15, true), '15');
  assert.is(amount(15, false), '~15');
  assert.is(amount(14.7, true), '~15');
  assert.is(amount(0.3, false), '~0.3');
  assert.is(amount(0.01, false), '~0');
  assert.is(amount(0, true), '0');
});

test('formats shares as "2 of 3" or as a percentage', () => {
  assert.is(fractionOf(2 / 3), '2 of 3');
  assert.is(fractionOf(0.67), '2 of 3');
  assert.is(fractionOf(0.5), '1 of 2');
  assert.is(fractionOf(1), 'all');
  assert.is(fractionOf(0), 'none');
  assert.is(fractionOf(0.37), '~37%');
  assert.is(fractionOf(0.997), '~99%');
  assert.is(fractionOf(0.001), '<1%');
  assert.is(portion(1, 'lookups'), 'all lookups');
  assert.is(portion(0.37, 'lookups'), '~37% of lookups');
});

test('formats numbers and lists', () => {
  assert.is(plural(1, 'error'), '1 error');
  assert.is(plural(0, 'error'), '0 errors');
  assert.is(list(['a', 'b', 'c']), 'a, b and c');
  assert.is(list(['a']), 'a');
});

test("formats clock times in the time zone of the window's start", () => {
  assert.is(clock({ start: '2026-11-24T22:00:00+01:00' }, 540_000), '22:09');
  assert.is(clock({ start: '2026-11-24 23:50' }, 1_200_000), '00:10 (+1 day)');
  assert.is(clock({ start: '22:00' }, 0), '22:00');
  assert.is(clock({ start: '2026-11-24' }, 0), undefined);
  assert.is(clock(undefined, 0), undefined);
  const night = { start: '2026-10-24T23:00', zone: 'Europe/Berlin' };
  assert.equal(
    [3, 4, 5].map((hours) => clock(night, hours * 3_600_000 + 1500)),
    ['02:00 (+1 day)', '02:00 (+1 day)', '03:00 (+1 day)'],
    'the clocks are put back that night',
  );
  assert.is(zoneOf('2026-11-24T22:00:00Z', 'Europe/Berlin'), 'UTC');
  assert.is(zoneOf('2026-11-24T22:00:00+01:00', 'Europe/Berlin'), 'UTC+01:00');
  assert.is(zoneOf('2026-11-24T22:00-05:00', undefined), 'UTC-05:00');
  assert.is(zoneOf('2026-11-24T22:00:00', 'Europe/Berlin'), 'Europe/Berlin');
  assert.is(zoneOf('2026-11-24T22:00:00', undefined), undefined);
});

test('the width follows the terminal, between 72 and 100 columns', () => {
  assert.equal([40, 80, 250, Number.NaN, Infinity].map(columnsOf), [72, 80, 100, 100, 100]);
});

test('text wraps between words, and overlong words are split', () => {
  assert.equal(wrap('one two three', 9), ['one two', 'three']);
  assert.equal(wrap('abcdefghijklmnop', 10), ['abcdefghij', 'klmnop']);
  assert.equal(wrap('', 10), ['']);
  assert.equal(wrap('東京 東京 東京', 9), ['東京 東京', '東京']);
  assert.equal(hang('lead: ', 'one two three', 14, 6), ['lead: one two', '      three']);
  assert.equal(hang('lead  ', 'one two three four', 14, 2), ['lead  one two', '  three four']);
});

test('a command is wrapped only where the shell still parses it the same', () => {
  assert.equal(wrapCommand('short one', 40), ['short one']);
  assert.equal(wrapCommand("journalctl -u kubelet | grep 'use of closed'", 30), ['journalctl -u kubelet | grep \\', "  'use of closed'"]);
  assert.equal(wrapCommand("grep 'one long quoted text without a break'", 20), ['grep \\', "  'one long quoted text without a break'"]);
  assert.equal(wrapCommand('a "b \\" c" d\\ e', 9), ['a \\', '  "b \\" c" \\', '  d\\ e']);
  assert.equal(wrapCommand("it's open", 30), ["it's open"]);
  assert.equal(wrapCommand('', 30), ['']);
});

test('describes the share of DNS lookups that fail before and after retries', () => {
  assert.is(lookupsThatFail(2 / 3, { least: 4 / 9, most: 2 / 3 }), '2 of 3 first lookups, ~44% to 2 of 3 after retries');
  assert.is(lookupsThatFail(2 / 3, { least: 1 / 3, most: 1 / 3 }), '2 of 3 first lookups, 1 of 3 after retries');
  assert.is(lookupsThatFail(1, { least: 0, most: 1 }), 'all first lookups, none to all after retries');
  assert.is(lookupsThatFail(1, { least: 1, most: 1 }), 'all lookups');
  assert.is(lookupsThatFail(0.5, undefined), '1 of 2 lookups');
});

test.run();
