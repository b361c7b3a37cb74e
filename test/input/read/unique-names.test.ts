import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { INVENTORY, PLAN } from '../../cli/premortem.js';

const test = suite('read/unique-names');

const named = (files: Readonly<Record<string, string>>) => {
  const { pairs, inventories } = read(Object.entries(files).map(([file, text]) => parseInput({ file, text })));
  return { pairs: pairs.map(({ plan, inventory }) => `${plan.name} on ${inventory.name}`), clusters: inventories.map(({ name }) => name) };
};

test('clusters of the same name get their folder appended', () => {
  const files = { 'eu/inventory.yaml': INVENTORY, 'eu/plan.yaml': PLAN, 'us/inventory.yaml': INVENTORY, 'us/plan.yaml': PLAN };
  assert.equal(named(files), { pairs: ['restart-dns on small (eu)', 'restart-dns on small (us)'], clusters: ['small (eu)', 'small (us)'] });
  const other = { ...files, 'us/plan.yaml': PLAN.replace('restart-dns', 'other') };
  assert.equal(named(other).pairs, ['restart-dns on small', 'other on small'], 'nothing can be mistaken');
});

test('plans of the same name get their file appended, or their number within one file', () => {
  assert.equal(named({ 'inventory.yaml': INVENTORY, 'a.yaml': PLAN, 'b.yaml': PLAN }).pairs, [
    'restart-dns (a.yaml) on small',
    'restart-dns (b.yaml) on small',
  ]);
  assert.equal(named({ 'inventory.yaml': INVENTORY, 'a.yaml': `${PLAN}---\n${PLAN}` }).pairs, [
    'restart-dns (a.yaml, document 1) on small',
    'restart-dns (a.yaml, document 2) on small',
  ]);
});

test.run();
