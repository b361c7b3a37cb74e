/**
 * Usage: npm run lab -- plans FIRST COUNT FOLDER. Seeds that FOLDER has recorded are only linted again.
 *
 * Each script has three nodes, whose pods take 8 seconds to become Ready. Recorded seeds are only linted again. Use an idle machine: if the
 * controllers lag, healthy scripts look stuck.
 *
 * It runs generated scripts of 3 to 10 kubectl commands, with and without their waits. None may pass `review-first` if a Service loses
 * its last ready endpoint, a command fails, or nothing moves for 40 seconds.
 */
import { generatePlan } from './generate.js';
import { judgePlan } from './judge.js';
import { MAX_FALSE_ALARM_SHARE, recordedSeeds } from './seeds.js';

const { seeds, folder } = await recordedSeeds({ generate: generatePlan });

const totals: Record<string, { pass: number; fail: number }> = { harmless: { pass: 0, fail: 0 } };
for (const seed of seeds) {
  const { outcome, passes, findings } = judgePlan(seed, folder);
  totals[outcome] ??= { pass: 0, fail: 0 };
  totals[outcome][passes ? 'pass' : 'fail']++;
  if (passes && outcome !== 'harmless') console.log(`${seed}: FALSE PASS, the script ${outcome}`);
  if (!passes && outcome === 'harmless') console.log([`${seed}: false alarm`, ...findings].join('\n    '));
}
console.table(totals);
const { harmless, ...harmful } = totals;
const hasFalsePass = Object.values(harmful).some(({ pass }) => pass > 0);
process.exit(hasFalsePass || harmless.fail > (harmless.pass + harmless.fail) * MAX_FALSE_ALARM_SHARE ? 1 : 0);
