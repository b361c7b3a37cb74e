import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { propertyTests } from '../../../property.js';
import { compare, describe } from './modules.js';

const test = suite('a module and its command');

propertyTests(test)('replacing an Ansible module with its command never alters a verdict', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 60, inCi: 8 }, (seed, checked) => {
    const comparison = compare(seed);
    assert.is(comparison.ofModule.verdict, comparison.ofCommand.verdict, describe(comparison));
    checked();
  }),
);

test.run();
