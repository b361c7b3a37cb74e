/** Deterministic measures of the work on this thread. Tests compare them with a golden file, and no result depends on them. */

/** Why a scenario is simulated. */
export type RunPurpose = 'scenarios' | 'pods' | 'mistakes' | 'mitigations' | 'verification';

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

/** A text is parsed, its documents are converted into facts, and those are joined into an inventory. */
type ReadStage = 'parsed' | 'converted' | 'joined';

/** How often each file has passed each stage. */
export type ReadCounts = Map<string, Record<ReadStage, number>>;

let reads: ReadCounts = new Map();

/** Counts one pass of a file through a stage. */
export function countRead(file: string, stage: ReadStage): void {
  reads.getOrInsertComputed(file, () => ({ parsed: 0, converted: 0, joined: 0 }))[stage]++;
}

/** Returns the reads since the previous call. */
export function takeReadCounts(): ReadCounts {
  const taken = reads;
  reads = new Map();
  return taken;
}
