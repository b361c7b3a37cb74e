/** Deterministic measures of the work on this thread. Tests compare them with a golden file, and no result depends on them. */

/** Why a scenario is simulated. */
export type RunPurpose = 'scenarios' | 'pods' | 'mitigations' | 'verification';

type Counter = `runs for ${RunPurpose}` | 'events' | 'pods set up' | 'rule evaluations';

export type WorkCounts = Partial<Record<Counter, number>>;

let counts: WorkCounts = {};

/** Adds to a counter. */
export function countWork(counter: Counter, amount: number): void {
  counts[counter] = (counts[counter] ?? 0) + amount;
}

/** Returns the counts since the previous call. */
export function takeWorkCounts(): WorkCounts {
  const taken = counts;
  counts = {};
  return taken;
}
