import type { FixOffer, ProgressListener } from '../../review/host.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { pauseUnless, runWork } from '../workers/run-work.js';
import { fixProject } from '../../maintenance/fix/fix.js';
import type { FixContext } from '../../maintenance/linter.js';
import { describeFix } from '../../maintenance/fix/summary.js';

/** Runs `fix` for `review`, which handles keys between two simulation runs. */
export async function fixOffer(context: FixContext, { signal }: ProgressListener): Promise<FixOffer> {
  const result = await runWork(fixProject(context, { mitigates: true }), NO_PROGRESS, pauseUnless(signal));
  if (result.isInvalid) return { summary: ['The input is invalid. Correct it first.'], changes: [] };
  return { summary: describeFix(result, { withPlanDiff: false }), changes: result.changes };
}
