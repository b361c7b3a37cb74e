/**
 * `npm run lab -- silence FIRST_SEED COUNT` prints each disagreement, and the totals.
 *
 * It asks only whether one of 18 long-lived clients hangs. ssh, systemctl and the virtual IP are stand-ins.
 */
import '../../../src/plugins/registry/all.js';
import { compareSilence } from './silence.js';

const AT_ONCE = 5;
const [first = 1, count = 100] = process.argv.slice(2).map(Number);
const seeds = Array.from({ length: count }, (_, index) => first + index);
const totals = { hanging: 0, missed: 0, served: 0, falseAlarms: 0 };
while (seeds.length > 0)
  for (const trial of await compareSilence(seeds.splice(0, AT_ONCE))) {
    totals[trial.hangs ? 'hanging' : 'served']++;
    if (trial.hangs === trial.isPredicted) continue;
    totals[trial.hangs ? 'missed' : 'falseAlarms']++;
    console.log(trial);
  }
console.log(totals);
process.exitCode = Number(totals.missed > 0);
