import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { isLongRun } from '../../../long.js';
import { requiresPrograms } from '../../../requires.js';
import { judge } from './oracle.js';

/** Version 0.9.0 passes the harmful scripts of the seeds 1, 7 and 12, and a style changes its verdict on 1, 9, 10 and 11. Seed 2 passes. */
const SEEDS = isLongRun ? Array.from({ length: 12 }, (_, index) => index + 1) : [1, 2, 9];

requiresPrograms(test, 'bash')('no script passes if Bash can lose a Service with it, and no style changes a verdict', () => {
  const all = SEEDS.map((seed) => judge(seed));
  for (const { text, passes, harmful, changedBy } of all) assert.equal([passes && harmful !== undefined, changedBy], [false, []], text);
  assert.ok(all.some(({ harmful }) => harmful !== undefined));
  assert.ok(all.some(({ passes }) => passes));
});

test.run();
