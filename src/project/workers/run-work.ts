import { countPods } from '../../model/inventory.js';
import { createRunCache } from '../../engine/simulate/explore/run-cache.js';
import type { Run } from '../../engine/simulate/engine/run.js';
import { type RunRequest, simulateRequest, type SimulationTask, type Runner } from '../../engine/simulate/explore/work.js';
import { elapsed } from '../system/elapsed.js';
import type { Progress } from '../../model/progress.js';
import type { Pool } from './pool.js';
import { workerChunk } from './start.js';

/** Threads are started only if the rest of a batch would take this many milliseconds. Each needs about 100 ms to start. */
const MIN_REMAINING = 400;
/** This many milliseconds of the first runs are JIT warm-up, and do not predict later runs. */
const WARM_UP = 100;
/** Limits memory: each thread holds a copy of the inventory. */
const MAX_THREADS = 7;

/** Larger inventories stay on one thread: copying and indexing one takes longer than a run, and multiplies the memory. */
const MAX_COPIED_PODS = 10_000;

/** The workers' chunk, their number, and the remaining milliseconds that justify them. */
export interface WorkerSettings {
  readonly chunk: string;
  /** The number of extra threads, queried when the first would start. Zero if no processor is idle. */
  readonly extraThreads: () => number;
  readonly minRemaining: number;
}

/** Uses the other cores. */
const defaultSettings = (): WorkerSettings => ({
  chunk: workerChunk('simulation-worker'),
  extraThreads() {
    const { availableParallelism, cpus, loadavg } = process.getBuiltinModule('node:os');
    // In a container, both values describe the whole machine. Windows reports a load average of 0.
    return loadavg()[0]! < cpus().length ? Math.min(MAX_THREADS, availableParallelism() - 1) : 0;
  },
  minRemaining: MIN_REMAINING,
});

/**
 * Runs work to completion, using worker threads for long batches. The result does not depend on the threads. `pause` is called between
 * runs: its promise is awaited, and an exception cancels the work.
 */
export async function runWork<T>(
  work: SimulationTask<T>,
  progress: Progress,
  threads: WorkerSettings = defaultSettings(),
  pause: () => Promise<void> | undefined = () => undefined,
): Promise<T> {
  const cache = createRunCache();
  let pool: Pool | undefined;
  /** Set once threads turn out to be unavailable. */
  let staysOnThisThread = false;
  let [completed, spent] = [0, 0];
  const runHere = (job: RunRequest): Run => {
    const started = elapsed();
    const run = cache.set(job, simulateRequest(job));
    spent += elapsed() - started;
    completed++;
    return run;
  };
  /** Whether threads would pay off for this many runs, of which this thread takes the first. */
  const isWorthThreads = (runs: number) =>
    !staysOnThisThread && ((runs - 1) * Math.max(0, spent - WARM_UP)) / Math.max(1, completed) >= threads.minRemaining;
  /** Simulates the uncached jobs on all threads, if enough of them remain. */
  async function runOnAllThreads(jobs: readonly RunRequest[]): Promise<void> {
    const uncached = jobs.filter((job) => cache.get(job) === undefined);
    if (uncached.length < 2 || !isWorthThreads(uncached.length)) return;
    staysOnThisThread = countPods(uncached[0]!.inventory) > MAX_COPIED_PODS;
    if (staysOnThisThread) return;
    pool ??= (await import('./pool.js')).openPool(threads.chunk, Math.min(threads.extraThreads(), uncached.length - 1));
    staysOnThisThread = pool === undefined;
    const finished = await pool?.simulate(uncached, runHere, (done) => progress.stage(`simulating: ${done} of ${uncached.length} runs`));
    for (const [number, run] of (finished ?? []).entries()) cache.set(uncached[number]!, run);
  }
  try {
    let step = work.next();
    while (!step.done) {
      const jobs = step.value;
      const runs: Run[] = [];
      for (const [index, job] of jobs.entries()) {
        if (isWorthThreads(jobs.length - index)) await runOnAllThreads(jobs.slice(index));
        progress.stage(`simulating: ${index} of ${jobs.length} runs`);
        const paused = pause();
        if (paused) await paused;
        runs.push(cache.get(job) ?? runHere(job));
      }
      step = work.next(runs);
    }
    return step.value;
  } finally {
    await pool?.close();
  }
}

export const threadedRunner = (progress: Progress): Runner => ({ run: (work) => runWork(work, progress), stage: progress.stage });
