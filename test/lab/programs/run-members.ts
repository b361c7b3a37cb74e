/** Usage: npm run lab -- members [FIRST_SEED [COUNT]]. It needs etcd and etcdctl. `members.ts` has the method. */
import { compareMembers } from './members.js';
import { type Comparison, printTally, seedsFrom } from './tally.js';

const [first = 1, count = 40] = process.argv.slice(2).map(Number);
const comparisons: Comparison[] = [];
for (const seed of seedsFrom(first, count)) {
  const comparison = await compareMembers(seed);
  console.log(`seed ${seed}: ${comparison.harm ?? 'no harm'}`);
  comparisons.push(comparison);
}
printTally('Members', comparisons);
process.exit();
