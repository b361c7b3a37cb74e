/** Runs bundled test files in worker processes. A worker runs many files, so that modules load and V8 optimises them only once. */
import { type ChildProcess, fork } from 'node:child_process';
import { closeSync, ftruncateSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withSourcePositions } from './bundle.js';
import { NODE_FLAGS } from './node-flags.js';
import type { Counts, Job } from './worker.js';

export interface Result extends Counts {
  readonly name: string;
  readonly seconds: number;
}

export interface Setup {
  /** The bundle of the worker. */
  readonly script: string;
  /** Keeps the logs. */
  readonly folder: string;
  /** Resolves once `dist/` is up to date. */
  readonly built: Promise<void>;
}

/** A file that takes this many seconds prints its time. */
const SLOW = 5;

/** The worker's answer, or undefined if it exits first. */
function ask(worker: ChildProcess, job: Job): Promise<Counts | undefined> {
  return new Promise((resolve) => {
    const answer = (counts?: Counts) => {
      worker.removeAllListeners('message').removeAllListeners('exit');
      resolve(counts);
    };
    worker.once('message', answer).once('exit', () => answer());
    worker.send(job, (error) => error && answer());
  });
}

/** Runs jobs until there are none. A file's output is printed when it ends, so that files do not interleave. */
async function drain(take: () => Job | undefined, { script, folder, built }: Setup): Promise<Result[]> {
  const results: Result[] = [];
  const logFile = join(folder, `${crypto.randomUUID()}.log`);
  const log = openSync(logFile, 'a');
  let worker: ChildProcess | undefined;
  for (let job = take(); job !== undefined; job = take()) {
    if (job.usesBuild) await built;
    // An explicit `execArgv` keeps tsx out of the worker.
    worker ??= fork(script, { execArgv: NODE_FLAGS, stdio: ['ignore', log, log, 'ipc'] });
    const started = performance.now();
    const counts = await ask(worker, job);
    const seconds = (performance.now() - started) / 1000;
    process.stdout.write(withSourcePositions(readFileSync(logFile, 'utf8')));
    ftruncateSync(log);
    if (seconds >= SLOW) console.log(`${job.name} took ${Math.round(seconds)} s`);
    if (counts === undefined) {
      console.log(`FAIL ${job.name} ended its process early`);
      worker = undefined;
    }
    results.push({ name: job.name, seconds, ...(counts ?? { passed: 0, failed: 1, skipped: 0, otherGroups: 0 }) });
  }
  if (worker?.connected) worker.disconnect();
  closeSync(log);
  return results;
}

/**
 * Starts the jobs in their order, on `workers` processes.
 * V8 spends about as much time optimising the simulation as running it, and does so again for every copy of the code. So half of the
 * workers prefer the files that use the build, and the others those that import the sources.
 */
export async function runJobs(jobs: readonly Job[], workers: number, setup: Setup): Promise<Result[]> {
  const queue = [...jobs];
  function take(prefersBuild: boolean): Job | undefined {
    const preferred = workers === 1 ? 0 : queue.findIndex(({ usesBuild }) => usesBuild === prefersBuild);
    return queue.splice(Math.max(preferred, 0), 1)[0];
  }
  const lanes = Array.from({ length: workers }, (_, index) => drain(() => take(index % 2 === 0), setup));
  return (await Promise.all(lanes)).flat();
}
