import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { LINT_OPTIONS, validateOptions } from '../src/project/options.js';

const test = suite('the options of the library');

test('each option accepts only values of its type', () => {
  for (const [name, valid, ...invalid] of [
    ['config', 'premortem.yaml', '', 1],
    ['encoding', 'GBK', 'ansi', 1252],
    ['only', ['dns/*'], [''], 'dns/*'],
    ['vars', { NODE: 'cp-1' }, { COUNT: 1 }, ['NODE=cp-1'], null],
    ['args', ['--check', ''], [1], { 0: '--check' }],
    ['tolerate', ['30s', 'shop/web=any,data-loss'], ['soon'], [30], '30s'],
    ['scalable', ['shop/web', 'shop/db=false'], [1], ['shop/web=maybe']],
    ['renderTimeout', 1, 0, 1.5, '60'],
  ] as const) {
    assert.not.throws(() => validateOptions({ [name]: valid }, LINT_OPTIONS), name);
    for (const value of invalid) assert.throws(() => validateOptions({ [name]: value }, LINT_OPTIONS), new RegExp(`^${name} must be `));
  }
});

test.run();
