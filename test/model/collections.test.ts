import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { countLeading, longestIncreasing, mergeRanges } from '../../src/model/collections.js';

const isIncreasing = (items) => items.every((item, index) => index === 0 || items[index - 1] < item);
const subsequencesOf = (items) => items.reduce((all, item) => all.flatMap((one) => [one, [...one, item]]), [[]]);

test('longestIncreasing and countLeading agree with an exhaustive search on all short lists', () => {
  for (let code = 1; code < 2 * 4 ** 5; code++) {
    const items = code.toString(4).slice(1).split('').map(Number);
    const candidates = subsequencesOf(items).filter(isIncreasing);
    const found = longestIncreasing(items, Number);
    assert.ok(candidates.map(String).includes(String(found)));
    assert.is(found.length, Math.max(...candidates.map(({ length }) => length)));
    const isSmall = (item) => item < 2;
    assert.is(
      countLeading(
        items.toSorted((a, b) => a - b),
        isSmall,
      ),
      items.filter(isSmall).length,
    );
  }
});

test('mergeRanges joins adjacent ranges only if the gap allows that', () => {
  const merged = (gap) =>
    mergeRanges(
      [
        [5, 6],
        [1, 4],
        [2, 3],
      ],
      gap,
    ).join(' ');
  assert.equal([merged(0), merged(1)], ['1,4 5,6', '1,6']);
});

test.run();
