/** The command line that the long runs share: FIRST COUNT FOLDER. */
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Family, observePlans, type Script } from './observe.js';

export const MAX_FALSE_ALARM_SHARE = 0.1;

/** Runs the scripts of the seeds that FOLDER has not recorded yet. */
export async function recordedSeeds<S extends Script>(family: Family<S>) {
  const [first, count, path] = process.argv.slice(2);
  if (!path) throw new Error('usage: run.ts FIRST COUNT FOLDER');
  const folder = resolve(path);
  const seeds = Array.from({ length: Number(count) }, (_, index) => Number(first) + index);
  mkdirSync(folder, { recursive: true });
  const unobserved = seeds.filter((seed) => !existsSync(join(folder, `p${seed}`, 'observed.json')));
  if (unobserved.length > 0) await observePlans(family, unobserved, folder);
  return { seeds, folder };
}
