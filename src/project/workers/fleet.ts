/**
 * Distributes whole pairs of a plan and a cluster over worker threads. The report does not depend on the distribution.
 */
import { existsSync } from 'node:fs';
import { type JudgedPair, judgePair, type Options } from '../../check.js';
import type { Pair } from '../../model/plan.js';
import type { RuleSelection } from '../../engine/judge/rule/ruleset.js';
import { runWork } from './run-work.js';
import type { Progress } from '../../model/progress.js';
import { startThread, workerChunk } from './start.js';

/** Fewer pairs do not pay for threads, which take about 100 ms to start. */
const MIN_PAIRS = 4;
/** Limits memory: each thread holds the rules and its pairs. */
const MAX_THREADS = 32;
/** Pairs queued at each worker, so that it is not idle while the main thread is busy. */
const AHEAD = 2;

/** What a worker needs before its first pair: the rule folders and options. */
export interface FleetTask extends Omit<RuleSelection, 'rules'> {
  readonly options: Pick<Options, 'today' | 'seed' | 'changes' | 'diagnoses'>;
}

export interface FleetPair {
  readonly number: number;
  readonly pair: Pair;
}

export interface FleetResponse {
  readonly number: number;
  readonly result: JudgedPair;
}

/** The workers' chunk, and how many may run. */
export interface FleetWorkers {
  readonly chunk: string;
  readonly threads: () => number;
}

const defaultWorkers = (): FleetWorkers => ({
  chunk: workerChunk('fleet-worker'),
  threads: () => Math.min(MAX_THREADS, process.getBuiltinModule('node:os').availableParallelism()),
});

/** Simulates and judges pairs, and returns the results in order. Uses only this thread for few pairs, or if rules are being timed. */
export async function judgePairs(
  pairs: readonly Pair[],
  { rules, folders, only }: RuleSelection,
  options: Options,
  progress: Progress,
  { chunk, threads }: FleetWorkers = defaultWorkers(),
): Promise<JudgedPair[]> {
  if (pairs.length < MIN_PAIRS || options.clock || !existsSync(chunk)) {
    const judged: JudgedPair[] = [];
    for (const pair of pairs) judged.push(await runWork(judgePair(pair, rules, options), progress));
    return judged;
  }
  const results: JudgedPair[] = [];
  const task: FleetTask = {
    folders,
    only,
    options: { today: options.today, seed: options.seed, changes: options.changes, diagnoses: options.diagnoses },
  };
  const workers = Array.from({ length: Math.min(threads(), Math.floor(pairs.length / 2)) }, () => startThread(chunk, task));
  try {
    let [next, done] = [0, 0];
    await new Promise<void>((resolve, reject) => {
      for (const worker of workers) {
        const sendNext = () => {
          if (next < pairs.length) worker.postMessage({ number: next, pair: pairs[next++]! } satisfies FleetPair);
        };
        worker.on('message', ({ number, result }: FleetResponse) => {
          sendNext();
          results[number] = result;
          progress.stage(`simulating: ${++done} of ${pairs.length} clusters`);
          if (done === pairs.length) resolve();
        });
        worker.on('error', reject);
        for (let i = 0; i < AHEAD; i++) sendNext();
      }
    });
    return results;
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}
