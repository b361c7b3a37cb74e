import { basename, dirname, join } from 'node:path';
import type { Worker } from 'node:worker_threads';

/** The chunk that a worker loads, and its initial data. */
export interface WorkerData<T> {
  readonly chunk: string;
  readonly task: T;
}

/**
 * The size of a worker's young generation in MiB. Runs produce much short-lived garbage. With V8's default, collecting it took a quarter of
 * the time for many clusters, and this halves that (measured with Node 20.20).
 */
const YOUNG = 96;

/** Starts a thread with the built chunk of a worker, such as `fleet-worker.cjs`. */
export function startThread<T>(chunk: string, task: T): Worker {
  const workerData: WorkerData<T> = { chunk: `./${basename(chunk)}`, task };
  // Loaded lazily, because most runs use one thread.
  const threads = process.getBuiltinModule('node:worker_threads');
  return new threads.Worker(join(dirname(chunk), 'thread.cjs'), { workerData, resourceLimits: { maxYoungGenerationSizeMb: YOUNG } });
}

declare const __dirname: string;

/** The chunk of a worker, which is next to this one. There is none in the library, or when the sources are run directly. */
export const workerChunk = (name: string): string => (typeof __dirname === 'string' ? `${__dirname}/${name}.cjs` : '');
