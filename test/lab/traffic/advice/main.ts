/** Runs the oracles of the job on standard input on one new cluster, and leaves the failures in the job's folder. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { startCluster } from '../cluster.js';
import { NODES } from '../network.js';
import { reportStores, reportSurges } from './report.js';
import { addStoreImages } from './store-images.js';
import { playStores } from './store-round.js';
import { playSurges } from './surge-round.js';
import { surgeBatchesOf } from './workloads.js';

const { seed, folder, only } = (await json(process.stdin)) as { seed: number; folder: string; only?: 'stores' | 'surges' };
const cluster = await startCluster(join(folder, 'logs'), NODES, only === 'surges' ? undefined : addStoreImages);
const failures = only === 'surges' ? [] : reportStores(await playStores(cluster, seed, join(folder, 'stores')));
if (only !== 'stores') {
  const rounds = [];
  for (const [index, workloads] of surgeBatchesOf(seed).entries())
    rounds.push(await playSurges(cluster, workloads, join(folder, `surges-${index + 1}`)));
  failures.push(...reportSurges(rounds));
}
writeFileSync(join(folder, 'failures.json'), JSON.stringify(failures));
process.exit(0);
