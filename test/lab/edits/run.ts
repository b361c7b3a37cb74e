/**
 * Usage: npm run lab -- edits FOLDER [COUNT] [FIRST_SEED]. Observations are saved in FOLDER and reused. See docs/development/lab.md.
 *
 * Like the lab `drains`, but it first edits a workload or a budget with kubectl, and also compares the stored object.
 * `apply -f` and `patch` must get the same findings, and `diff` the same findings about manifests.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '../differential/cluster.js';
import { compareEdit } from './compare.js';
import { observeEdits } from './observe.js';

const BATCH = 40;

const [folder, count = '100', firstSeed = '1'] = process.argv.slice(2);
if (!folder) throw new Error('usage: run.ts FOLDER [COUNT] [FIRST_SEED]');
const fileOf = (seed: number) => join(folder, `${seed}.json`);
const seeds = Array.from({ length: Number(count) }, (_, index) => Number(firstSeed) + index);

const unobserved = seeds.filter((seed) => !existsSync(fileOf(seed)));
if (unobserved.length > 0) {
  mkdirSync(folder, { recursive: true });
  const plane = await startCluster();
  while (unobserved.length > 0)
    for (const seen of await observeEdits(plane, unobserved.splice(0, BATCH))) writeFileSync(fileOf(seen.seed), JSON.stringify(seen));
  plane.stop();
}

const totals = {};
for (const file of seeds.map(fileOf).filter((one) => existsSync(one))) {
  const seen = JSON.parse(readFileSync(file, 'utf8'));
  const { verdict, harms, hasSameHarms, hasSameObject } = compareEdit(seen);
  const rows = [verdict, ...(hasSameHarms ? [] : ['other harms']), ...(hasSameObject ? [] : ['another object'])];
  if (rows.join() !== 'predicted')
    console.log(
      `${seen.seed} (${seen.edit.what}, ${seen.outcome}): ${rows.join(', ')}`,
      JSON.stringify(hasSameHarms ? harms.apply : harms),
    );
  for (const row of rows) totals[row] = { ...totals[row], [seen.outcome]: (totals[row]?.[seen.outcome] ?? 0) + 1 };
}
console.table(totals);
process.exit(totals['false safe'] || totals['other harms'] || totals['another object'] ? 1 : 0);
