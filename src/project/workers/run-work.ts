import { simulateOneByOne, type SimulationTask } from '../../engine/simulate/explore/work.js';
import type { Progress } from '../../model/progress.js';

/** A pause in which keys are handled. It cancels the work after an abort. */
export const pauseUnless = (signal: AbortSignal) => (): Promise<void> =>
  new Promise((resolve) => setImmediate(resolve)).then(() => signal.throwIfAborted());

/** Runs work to completion. `pause` is called between runs: its promise is awaited, and an exception cancels the work. */
export async function runWork<T>(work: SimulationTask<T>, progress: Progress, pause?: () => Promise<void> | undefined): Promise<T> {
  const runs = simulateOneByOne(work);
  let step = runs.next();
  for (; !step.done; step = runs.next()) {
    progress.stage(step.value);
    await pause?.();
  }
  return step.value;
}
