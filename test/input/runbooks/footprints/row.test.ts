/** The format of a row, on a program that does not exist. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { matchRow, type Row } from '../../../../src/input/runbooks/footprints/row.js';
import { lookUpFootprint } from '../../../../src/input/runbooks/footprints/table.js';
import { asExample, withUnknowns } from './examples.js';

const test = suite('a row of the table of programs');

const ROW: Row = {
  ignores: '-v --host=',
  once: ['--host', '-v'],
  options: { '-o, --output=': { writes: '<value>' }, '-k, --keep': { cancels: 'deletes' }, '-e=': { sql: true } },
  subcommands: {
    rm: { deletes: '<operands>' },
    mv: { writes: '<last>', deletes: '<all but last>' },
    edit: { writes: '<files>' },
    cp: { uploads: '<last>', slow: true },
    sync: { uploads: '<last>/**' },
    put: { uploads: '<--bucket>/<--key or *>', ignores: '--bucket= --key=' },
    ls: { ignores: 'any' },
    '': {},
  },
};

const match = (call: string, row = ROW) => matchRow(row, withUnknowns(call).split(' '));

for (const [call, expected] of Object.entries({
  '-v': {},
  other: 'unknown',
  '--other rm a': 'unknown',
  'rm --other a': 'unknown',
  'rm a - https://a/b': { deletes: ['a'] },
  'mv a b c': { writes: ['c'], deletes: ['a', 'b'] },
  'rm -k a': {},
  'rm --keep=off a': { deletes: ['a'] },
  'rm -k -o 0 a': { writes: ['0'] },
  'edit .a=1 a.yaml': { writes: ['a.yaml'] },
  'ls --other -u': {},
  'ls --out': 'unknown',
  'ls --other --ke': 'unknown',
  'ls --host a --host b': 'unknown',
  'ls --host --other': 'unknown',
  'ls --host -oa': 'unknown',
  'ls -o a --host --other': 'unknown',
  'ls --host=--other': {},
  'ls -e show -e drop': { calls: ['data'] },
  'cp a b': {},
  'cp b': { uploads: ['b'] },
  'cp store:': { uploads: ['store:'] },
  'cp dir/a b s3://state': { uploads: ['s3://state/a', 's3://state/b'] },
  'cp a s3://state/b': { uploads: ['s3://state/b'] },
  'cp a s3://state/b store/c': {},
  'cp s3://state/a s3://other/': { uploads: ['s3://other/a'] },
  'cp a $STORE': { uploads: [withUnknowns('$STORE')] },
  'cp a $HOME/b': {},
  'sync backup store/state/': { uploads: ['store/state/**'] },
  'put --bucket state': { uploads: ['state/*'] },
  'put --bucket my.state a b': { uploads: ['my.state/*'] },
  'put --bucket state a b': { uploads: ['state/*'] },
}))
  test(`acme ${call}`, () => assert.equal(asExample(match(call)?.footprint), expected));

test('a call is slow if any of its rows is', () => assert.equal([match('cp a b')?.isSlow, match('rm a')?.isSlow], [true, false]));

test('only the listed options may follow an operand', () => {
  const row = { ignores: '-a -b', afterOperands: ['-a'] };
  assert.equal(
    ['-b x -a', 'x -b'].map((call) => asExample(match(call, row)?.footprint)),
    [{}, 'unknown'],
  );
});

test('the table has a row by each name of a program', () => {
  assert.equal(lookUpFootprint('unlink', ['a'])?.footprint, { deletes: ['a'] });
  assert.is(lookUpFootprint('acme', ['a']), undefined);
});

test.run();
