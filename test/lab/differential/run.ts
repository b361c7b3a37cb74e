/**
 * Usage: npm run lab -- drains FOLDER [COUNT] [FIRST_SEED]. Observations are saved in FOLDER and reused. See
 * docs/development/lab.md.
 *
 * Forty clusters share a control plane, each with its own namespace and nodes. Workloads are scaled down until all pods run. The outcome is
 * read once nothing changes, even after a forced retry of the scheduler.
 *
 * Each generated cluster has 3 to 6 nodes and 2 to 4 workloads, with random requests, placement constraints, volumes and
 * PodDisruptionBudgets.
 * The lab cordons one or two nodes in turn and evicts their pods. The drain then finishes, is blocked, or leaves pods Pending. The lab
 * fails if a drain was wrongly predicted to be safe. It does not cover durations, preemption or node failures.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import '../../../src/plugins/registry/all.js';
import { startCluster } from './cluster.js';
import { generateCase } from './generate.js';
import { type Observation, observe } from './observe.js';
import { compare } from './predict.js';

const BATCH = 40;

const [folder, count = '200', firstSeed = '1'] = process.argv.slice(2);
if (!folder || !/^[1-9]\d* \d+$/.test(`${count} ${firstSeed}`)) throw new Error('usage: run.ts FOLDER [COUNT] [FIRST_SEED]');
const fileOf = (id: string) => join(folder, `${id}.json`);
const cases = Array.from({ length: Number(count) }, (_, index) => generateCase(Number(firstSeed) + index));

const unobserved = cases.filter(({ id }) => !existsSync(fileOf(id)));
if (unobserved.length > 0) {
  mkdirSync(folder, { recursive: true });
  const plane = await startCluster();
  while (unobserved.length > 0) {
    console.error(`${unobserved.length} cases to drain`);
    for (const seen of await observe(plane, unobserved.splice(0, BATCH))) writeFileSync(fileOf(seen.id), JSON.stringify(seen));
  }
  plane.stop();
}

const totals: Record<string, Record<string, number>> = {};
for (const { id } of cases) {
  const seen = JSON.parse(readFileSync(fileOf(id), 'utf8')) as Observation;
  const { verdict, predicted } = compare(seen);
  if (verdict !== 'exact') console.log(`${id}: ${verdict}: observed ${seen.outcome}, predicted ${predicted}`);
  const row = (totals[verdict] ??= {});
  row[seen.outcome] = (row[seen.outcome] ?? 0) + 1;
}
console.table(totals);
process.exit(totals['false safe'] ? 1 : 0);
