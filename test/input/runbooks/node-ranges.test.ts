import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { expandNodeRanges } from '../../../src/input/runbooks/node-ranges.js';
import { summary } from './tickets/helpers.js';

const inTable = (nodes) => summary('a.csv', `Action,Node\nReboot,"${nodes}"`);

for (const range of [
  'cp-1..3',
  'cp-1...cp-3',
  'cp-1~3',
  'cp-1 - cp-3',
  'cp-1 – cp-3',
  'cp-1 to cp-3',
  'cp-1至3',
  'cp-1, …, cp-3',
  '192.0.2.11~13',
])
  test(`${range} expands to all of its nodes`, () => assert.is(inTable(range), 'cp-1,cp-2,cp-3 by 3 (reboot)'));

for (const range of ['cp-2..4', 'cp-0..2', 'cp-1 - cp-4', 'cp-1..x', 'cp-1 ~ worker-2', 'cp-1 - 3', 'cp-1..99999999999999999999'])
  test(`${range} is refused`, () => assert.is(inTable(range), 'error@2'));

test('padding, suffixes and descending order are kept', () => {
  const expand = (text) => expandNodeRanges(text, (name) => /^n\d+(\.example\.com)?$/.test(name));
  assert.equal(['n08..10', 'n10..8', 'n1.example.com - n3.example.com'].map(expand), [
    'n08 n09 n10',
    'n10 n9 n8',
    'n1.example.com n2.example.com n3.example.com',
  ]);
  for (const text of ['n1 ~5 min', 'n1 to v1.34.3', 'n1 到 1.34']) assert.is(expand(text), text);
});

test.run();
