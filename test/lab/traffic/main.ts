/** Runs the rounds of the job on standard input. `sandbox.ts` starts this program. */
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { startCluster } from './cluster.js';
import { playRounds } from './round.js';
import type { Workload } from './workloads.js';

interface Job {
  /** The workloads of one batch share their rounds. */
  readonly batches: readonly (readonly Workload[])[];
  /** An absolute path, for the records. */
  readonly folder: string;
  readonly withAdvice: boolean;
}

const { batches, folder, withAdvice } = (await json(process.stdin)) as Job;
const cluster = await startCluster(join(folder, 'logs'));
for (const workloads of batches) await playRounds(cluster, workloads, folder, withAdvice);
process.exit(0);
