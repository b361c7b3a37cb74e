import type { FixOffer, ProgressListener } from '../../review/host.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { runWork } from '../workers/run-work.js';
import { fixProject } from '../../maintenance/fix/fix.js';
import type { FixContext } from '../../maintenance/linter.js';
import { describeFix } from '../../maintenance/fix/summary.js';

/** Runs `fix` for `review`, which handles keys between two simulation runs. */
export async function fixOffer(context: FixContext, { signal }: ProgressListener): Promise<FixOffer> {
  const pause = (): Promise<void> => new Promise((resolve) => setImmediate(resolve)).then(() => signal.throwIfAborted());
  const result = await runWork(fixProject(context), NO_PROGRESS, pause);
  if (result.status === 2) return { summary: ['The input is invalid. Correct it first.'], changes: [] };
  return { summary: describeFix(result, { withPlanDiff: false }), changes: result.changes };
}
