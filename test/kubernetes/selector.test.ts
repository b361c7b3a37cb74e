import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { isValidSelector, matchesExtendedRequirement, matchesLabelSelector, matchesSelectorString } from '../../src/kubernetes/selector.js';

const labels = { app: 'web', shard: '3' };

test('a selector string compares numbers with > and <', () => {
  for (const selector of ['shard>2', 'shard < 10', 'app=web,shard>0']) assert.ok(matchesSelectorString(labels, selector), selector);
  for (const selector of ['shard>3', 'shard < 3', 'app>0', 'absent<1']) assert.not.ok(matchesSelectorString(labels, selector), selector);
});

test('label selector operators on a matching, a different and an absent label', () => {
  const results = (operator: string) =>
    ['shard', 'app', 'constructor'].map((key) =>
      matchesLabelSelector(labels, { matchExpressions: [{ key, operator, values: ['1', '3'] }] }),
    );
  assert.equal(results('In'), [true, false, false]);
  assert.equal(results('NotIn'), [false, true, true]);
  assert.equal(results('Exists'), [true, true, false]);
  assert.equal(results('DoesNotExist'), [false, false, true]);
  assert.equal(results('Gt'), [false, false, false]);
});

test('Gt and Lt compare 64-bit decimal integers only', () => {
  const holds = (value, operator, ...values) => matchesExtendedRequirement(value, { key: 'a', operator, values });
  for (const value of ['', '1.5', '1e3', '0x10', 'Infinity', '9223372036854775808'])
    assert.not.ok(holds(value, 'Gt', '1') || holds(value, 'Lt', '1') || holds('2', 'Gt', value), value);
  assert.ok(holds('010', 'Gt', '9'));
  assert.ok(holds('9007199254740993', 'Gt', '9007199254740992'));
  assert.not.ok(holds('5', 'Gt', '1', '2'));
});

test('accepts the selectors that kubectl accepts', () => {
  for (const selector of ['', 'a=', '! a', 'a in ()', 'a notin(b,,c),d', 'in in (in)', 'example.com/A_b == c.d', 'a>01'])
    assert.ok(isValidSelector(selector), selector);
  for (const selector of [
    'a,',
    '!a=b',
    'a=b=c',
    'a=(b)',
    'a in b',
    'a in (b,,)',
    'ain(b)',
    'a>1.5',
    'a>-1',
    'a>=1',
    'a=b c',
    'A/b',
    'a/b/c',
    'a'.repeat(64),
  ])
    assert.not.ok(isValidSelector(selector), selector);
});

test.run();
