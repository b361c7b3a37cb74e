/** Generated kubectl scripts on a real control plane. `plans/run.ts` runs many more. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith } from '../cli/premortem.js';
import { long, sampleOf } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { ENDINGS } from './plans/endings/family.js';
import { judgeEnding } from './plans/endings/judge.js';
import { generatePlan } from './plans/generate.js';
import { judgePlan } from './plans/judge.js';
import { observePlans } from './plans/observe.js';

const test = suite('lab: generated scripts');
const withControlPlane = requires(test, 'a control plane', missing() === undefined);

/** Short scripts whose outcome depends on no race, so that a busy machine cannot change it. */
const OUTCOMES = { 57: 'loses a Service', 79: 'harmless', 93: 'harmless' };

withControlPlane('a script passes if, and only if, it runs to its end without losing a Service', async () => {
  const { folder, remove } = folderWith({});
  try {
    const cases = sampleOf(Object.entries(OUTCOMES), 2);
    await observePlans(
      { generate: generatePlan },
      cases.map(([seed]) => Number(seed)),
      folder,
    );
    for (const [seed, expected] of cases) {
      const { outcome, passes, findings } = judgePlan(Number(seed), folder);
      assert.equal(
        { outcome, passes },
        { outcome: expected, passes: expected === 'harmless' },
        `${seed}: ${outcome} ${findings.join('; ')}`,
      );
    }
  } finally {
    remove();
  }
});

/** One script ends at a deadline, one at a refused call, and one reboots a single node to the end. */
const LAST_LINES = { 4: 6, 17: 9, 21: undefined };

long(withControlPlane)('a script ends at the predicted line, and leaves the predicted nodes cordoned', async () => {
  const { folder, remove } = folderWith({});
  try {
    await observePlans(ENDINGS, Object.keys(LAST_LINES).map(Number), folder);
    for (const [seed, line] of Object.entries(LAST_LINES)) {
      const { observed, predicted, passes, findings } = judgeEnding(Number(seed), folder);
      assert.equal([observed.line, predicted, passes], [line, observed, line === undefined], `${seed}: ${findings.join('; ')}`);
    }
  } finally {
    remove();
  }
});

test.run();
