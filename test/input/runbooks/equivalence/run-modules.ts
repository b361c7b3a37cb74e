/** `npm run oracle -- modules [FIRST_SEED [COUNT]]` prints each module whose verdict differs from that of its command, and the totals. */
import { compare, type Comparison, describe, isFalseAlarm, isFalsePass } from './modules.js';

const [first = 1000, count = 300] = process.argv.slice(2).map(Number);

const all: Comparison[] = [];
for (let seed = first; seed < first + count; seed++) {
  const comparison = compare(seed);
  all.push(comparison);
  if (comparison.ofModule.verdict !== comparison.ofCommand.verdict) console.log(`Seed ${seed}:\n${describe(comparison)}`);
}

const failing = all.filter(({ ofCommand }) => ofCommand.status !== 0);
const passing = all.filter(({ ofCommand }) => ofCommand.status === 0);
const bothFailing = failing.filter((one) => !isFalsePass(one));
const otherVerdicts = bothFailing.filter(({ ofModule, ofCommand }) => ofModule.verdict !== ofCommand.verdict);
console.log(`False passes: ${failing.filter(isFalsePass).length} of ${failing.length} modules whose command fails`);
console.log(`False alarms: ${passing.filter(isFalseAlarm).length} of ${passing.length} modules whose command passes`);
console.log(`Both fail, with different verdicts: ${otherVerdicts.length} of ${bothFailing.length}`);
process.exitCode = Number(all.some((one) => isFalsePass(one) || isFalseAlarm(one)));
