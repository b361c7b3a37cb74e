/** Usage: npm run oracle:waves -- FIRST_SEED COUNT [MAX_NODES]. See docs/lab.md. */
import '../../src/registry/all.js';
import { compareWithExhaustive } from './exhaustive.js';

const [first, count, maxNodes = 5] = process.argv.slice(2).map(Number);
if (!(first >= 0 && count > 0)) throw new Error('usage: npm run oracle:waves -- FIRST_SEED COUNT [MAX_NODES]');
const totals: Record<string, number> = {};
for (let seed = first; seed < first + count; seed++) {
  const sizes = Array.from({ length: maxNodes - 2 }, (_, index) => index + 3);
  for (const withConditions of [false, true]) {
    const { nodes, found, fewest } = compareWithExhaustive(seed, sizes, withConditions);
    const orders = withConditions ? 'the orders that meet the conditions' : 'all orders';
    console.log(`${seed}: ${nodes} nodes, ${found} waves, at best ${fewest} among ${orders}`);
    const key = `${found - fewest} more than the fewest of ${orders}`;
    totals[key] = (totals[key] ?? 0) + 1;
  }
}
console.table(totals);
