/**
 * `npm run lab -- charts ARCHIVES PAIRS` judges the pairs of a JSON file, with the charts that `helm package` has put into a folder.
 *
 * It serves them over HTTP and from Debian's `docker-registry`. Package the charts from the tags of their source repositories.
 * `test/lab/charts/pairs.json` has the pairs of the results.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { comparePairs } from './compare.js';

const [archives, file] = process.argv.slice(2);
const totals = { 'not installed': 0, refused: 0, accepted: 0, deletions: 0, mistakes: 0 };
for await (const { pair, observed, predicted, mistakes } of comparePairs(resolve(archives), JSON.parse(readFileSync(file, 'utf8')))) {
  const outcome = observed ? (observed.refusal ? 'refused' : 'accepted') : 'not installed';
  totals[outcome]++;
  totals.deletions += observed?.deleted.length ?? 0;
  totals.mistakes += mistakes.length;
  console.log(`${pair.chart} ${pair.base.version} to ${pair.head.version} by ${pair.source}: ${outcome}`);
  const causes = observed?.refusal ? [observed.refusal, ...predicted.errors] : (observed?.deleted ?? []).map((key) => `deleted ${key}`);
  for (const line of [...mistakes, ...causes]) console.log(`    ${line.replace(/\s+/g, ' ').slice(0, 400)}`);
}
console.log(totals);
process.exit(Number(totals.mistakes > 0));
