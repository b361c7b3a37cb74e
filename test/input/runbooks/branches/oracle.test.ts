import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { requiresPrograms } from '../../../requires.js';
import { judge } from './oracle.js';

/** Version 0.9.0 passes the harmful scripts of the seeds 1, 7 and 12, and a style changes its verdict on 1, 9, 10 and 11. */
const SEEDS = 12;

requiresPrograms(test, 'bash')('no script passes if Bash can lose a Service with it, and no style changes a verdict', () => {
  const all = Array.from({ length: SEEDS }, (_, index) => judge(index + 1));
  for (const { text, passes, harmful, changedBy } of all) assert.equal([passes && harmful !== undefined, changedBy], [false, []], text);
  assert.ok(all.some(({ harmful }) => harmful !== undefined));
  assert.ok(all.some(({ passes }) => passes));
});

test.run();
