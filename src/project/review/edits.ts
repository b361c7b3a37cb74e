/** The verified edits of a review's runbooks as plain data, so that a worker thread can find them while the screens answer keys. */
import type { JudgedPair } from '../../check.js';
import { simulateOneByOne, type SimulationTask } from '../../engine/simulate/explore/work.js';
import { withVerifiedEdits } from '../../maintenance/fix/verified-edits.js';
import { type Files, type FixContext, lintPairs } from '../../maintenance/linter.js';
import type { Repair } from '../../model/mistake.js';
import { elapsed } from '../system/elapsed.js';

/** For each pair, the edits by the key of their mistake. */
export type Edits = readonly ReadonlyMap<string, Repair['edit']>[];

export function* editsOf(context: FixContext, files: Files, judged: readonly JudgedPair[]): SimulationTask<Edits> {
  const verified = yield* withVerifiedEdits(context, files, judged);
  return verified.map(({ diagnosis }) => new Map(diagnosis?.mistakes.map(({ mistake, edit }) => [mistake.key, edit])));
}

/** The worker lints the files itself, because a copy of the results would hold the keys too. */
function* lintAndVerify(context: FixContext, files: Files): SimulationTask<Edits> {
  const { judged } = yield* lintPairs(context, files, files.read.pairs, undefined, false);
  return yield* editsOf(context, files, judged);
}

/** Returns a function that works for `slice` milliseconds, and gives the edits once they are all verified. */
export function editsInSlices(context: FixContext, files: Files, slice: number): () => Edits | undefined {
  const work = simulateOneByOne(lintAndVerify(context, files));
  return () => {
    const end = elapsed() + slice;
    let step = work.next();
    while (!step.done && elapsed() < end) step = work.next();
    return step.done ? step.value : undefined;
  };
}

export function withEdits(judged: readonly JudgedPair[], edits: Edits): JudgedPair[] {
  return judged.map((one, index) => {
    const { diagnosis } = one;
    const mistakes = diagnosis?.mistakes.map((found) => ({ ...found, edit: edits[index]?.get(found.mistake.key) }));
    return diagnosis && mistakes ? { ...one, diagnosis: { ...diagnosis, mistakes } } : one;
  });
}
