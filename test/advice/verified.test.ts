/** "Verified" has one meaning: with the change applied to the input, that harm is gone and no other harm is new. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Pair } from '../../src/model/plan.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readInputs } from '../../src/check.js';
import { parseInput } from '../../src/input/read/parse.js';
import { propertyTests } from '../property.js';
import { controlPlaneCase, workerCase } from './generate.js';
import { auditAdvice } from './oracle.js';
import { long } from '../long.js';

const test = suite('advice: verified fixes hold, and nothing is asked for twice');
const property = propertyTests(test);

const counts = { plans: 0, verified: 0 };
test.after(() => {
  if (process.env.PREMORTEM_FRESH_RUN) console.log(counts);
});

/** A case counts as checked if its report has a verified fix. */
function audit(pair: Pair, checked: () => void) {
  const { labels, faults } = auditAdvice(pair);
  assert.equal(faults, []);
  const verified = labels.filter((label) => label === 'availability verified by simulation').length;
  counts.plans++;
  counts.verified += verified;
  if (verified > 0) checked();
}

property('drains and reboots of workers', ({ forSeeds }) => {
  forSeeds({ seed: 1, cases: 16, inCi: 6, minChecked: 4 }, (seed, checked) => audit(workerCase(seed), checked));
});

property('reboots of the control plane', async ({ forSeeds }) => {
  const pending = new Map();
  forSeeds({ seed: 1, cases: 4, inCi: 1 }, (seed, checked) => checked(pending.set(seed, controlPlaneCase(seed))));
  const pairs = new Map(await Array.fromAsync(pending, async ([seed, pair]) => [seed, await pair]));
  forSeeds({ seed: 1, cases: 4, inCi: 1, minChecked: 2 }, (seed, checked) => audit(pairs.get(seed), checked));
});

long(test)('the examples that have a plan', () => {
  const textsOf = (folder: string) =>
    readdirSync(folder)
      .filter((file) => /\.(?:yaml|json)$/.test(file) && file !== 'observed.yaml')
      .map((file) => ({ file, text: readFileSync(join(folder, file), 'utf8') }));
  const pairs = readdirSync('examples')
    .map((name) => textsOf(join('examples', name)))
    .filter((texts) => texts.some(({ file }) => file === 'plan.yaml'))
    .flatMap((texts) => readInputs(texts.map((text) => parseInput(text))).pairs);
  let verified = 0;
  for (const pair of pairs) audit(pair, () => verified++);
  assert.ok(verified >= 5, `${verified} of ${pairs.length} examples have a verified fix`);
});

test.run();
