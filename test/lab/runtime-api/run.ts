/**
 * `npm run lab -- haproxy FIRST_SEED COUNT` prints each disagreement, and the totals.
 * It sends generated runtime commands to HAProxy, and compares which servers take connections.
 */
import '../../../src/plugins/registry/all.js';
import { compare } from './compare.js';

const [first = 1, count = 100] = process.argv.slice(2).map(Number);
const totals = { agrees: 0, doubt: 0, differs: 0 };
for (let seed = first; seed < first + count; seed++)
  for (const outcome of await compare(seed)) {
    totals[outcome in totals ? outcome : 'differs']++;
    if (!(outcome in totals)) console.log(outcome);
  }
console.log(totals);
process.exitCode = Number(totals.differs > 0);
