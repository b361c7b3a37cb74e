import { existsSync } from 'node:fs';
import type { Inventory } from '../../model/inventory.js';
import { type ActionStep, type Plan, simulatedSteps, type Step } from '../../model/plan.js';
import type { Run } from '../../engine/simulate/engine/run.js';
import type { RunRequest } from '../../engine/simulate/explore/work.js';
import { startThread } from './start.js';

/** An inventory or plan, which the worker numbers in order of arrival, or a job that refers to them by number. */
export type WorkerRequest =
  | { readonly newInventory: Inventory }
  | { readonly newPlan: Plan }
  | (Pick<RunRequest, 'scenario' | 'watch' | 'subset'> & { readonly number: number; readonly inventory: number; readonly plan: number });

/** A job's result. Steps are sent as indices, because they are compared by identity. */
export interface WorkerResponse {
  readonly number: number;
  readonly run: Unlinked;
}

type Unlinked = Omit<Run, 'steps' | 'stuck'> & {
  readonly steps: readonly (Omit<Run['steps'][number], 'step'> & { readonly step: number })[];
  readonly stuck?: Omit<NonNullable<Run['stuck']>, 'step'> & { readonly step: number };
};

/** Replaces the steps in a run with their indices in `all`. */
export function serializeRun({ steps, stuck, ...run }: Run, all: readonly Step[]): Unlinked {
  const numbers = new Map(all.map((step, index) => [step, index]));
  const numbered = <T extends { readonly step: Step }>(one: T) => ({ ...one, step: numbers.get(one.step)! });
  return { ...run, steps: steps.map(numbered), ...(stuck && { stuck: numbered(stuck) }) };
}

function linked({ steps, stuck, ...run }: Unlinked, all: readonly Step[]): Run {
  return {
    ...run,
    steps: steps.map((one) => ({ ...one, step: all[one.step] as ActionStep })),
    ...(stuck && { stuck: { ...stuck, step: all[stuck.step]! } }),
  };
}

/** Worker threads that simulate alongside the main thread. */
export interface Pool {
  /** Simulates independent jobs on all threads and returns the runs in order. `here` runs one on this thread. */
  readonly simulate: (jobs: readonly RunRequest[], here: (job: RunRequest) => Run, onProgress: (done: number) => void) => Promise<Run[]>;
  readonly close: () => Promise<void>;
}

/** Starts worker threads. Undefined if `threads` is 0 or the chunk is missing, as in the single-file build. */
export function openPool(chunk: string, threads: number): Pool | undefined {
  if (threads < 1 || !existsSync(chunk)) return undefined;
  const workers = Array.from({ length: threads }, () => ({
    worker: startThread(chunk, undefined),
    inventories: new Map<Inventory, number>(),
    plans: new Map<Plan, number>(),
  }));
  /** Job numbers continue across batches, so that late responses can be recognized. */
  let first = 0;
  let answered: (which: number, answer: WorkerResponse) => void = () => undefined;
  let failed: (error: unknown) => void = () => undefined;
  for (const [which, { worker }] of workers.entries()) {
    worker.on('message', (answer: WorkerResponse) => answered(which, answer));
    worker.on('error', (error) => failed(error));
  }

  function send(which: number, number: number, { inventory, plan, ...options }: RunRequest): void {
    const { worker, inventories, plans } = workers[which]!;
    const post = (request: WorkerRequest) => worker.postMessage(request);
    if (!inventories.has(inventory)) {
      inventories.set(inventory, inventories.size);
      post({ newInventory: inventory });
    }
    if (!plans.has(plan)) {
      plans.set(plan, plans.size);
      post({ newPlan: plan });
    }
    post({ number, inventory: inventories.get(inventory)!, plan: plans.get(plan)!, ...options });
  }

  return {
    async simulate(jobs, here, onProgress) {
      const runs: Run[] = [];
      const from = first;
      first += jobs.length;
      let [next, done] = [0, 0];
      const ended = (index: number, run: Run) => {
        if (runs[index]) return;
        runs[index] = run;
        onProgress(++done);
      };
      const give = (which: number) => {
        if (next < jobs.length) send(which, from + next, jobs[next++]!);
      };
      await new Promise<void>((resolve, reject) => {
        failed = reject;
        answered = (which, { number, run }) => {
          // A late response to an earlier batch. The worker already has a job from this one.
          if (number < from) return;
          ended(number - from, linked(run, simulatedSteps(jobs[number - from]!.plan)));
          give(which);
          if (done === jobs.length) resolve();
        };
        for (const which of workers.keys()) give(which);
        // The main thread also takes jobs, and handles messages between them. When none is left, it repeats the unfinished ones instead of
        // waiting for workers that may still be starting or have no processor.
        const own = () => {
          if (done === jobs.length) return resolve();
          const index = next < jobs.length ? next++ : jobs.findLastIndex((_, at) => runs[at] === undefined);
          try {
            ended(index, here(jobs[index]!));
          } catch (error) {
            reject(error);
            return;
          }
          setImmediate(own);
        };
        setImmediate(own);
      });
      return runs;
    },
    async close() {
      await Promise.all(workers.map(({ worker }) => worker.terminate()));
    },
  };
}
