import type { Runbook } from '../../runbooks/open.js';
import { compareSafety, regresses } from '../../repair/fix/assessment.js';
import { keepsMaintenance } from '../../repair/fix/maintenance.js';
import type { PlanFix } from '../../repair/fix/result.js';
import { suggest, type Suggestions } from '../../repair/runbook/suggestions.js';
import type { Work } from '../../simulate/explore/work.js';
import { type FixContext, lintChanges, type LintedVersion } from './linter.js';

/** A diff of the runbook if linting the edited text confirms it, and otherwise instructions at its lines. */
export function* runbookFix(
  context: FixContext,
  { reader: { format }, aliases }: Runbook,
  original: LintedVersion,
  fixed: LintedVersion,
): Work<Pick<PlanFix, 'runbook' | 'after'>> {
  const pair = original.pairs[0]!;
  const suggestions = (asDiff: boolean): Suggestions =>
    suggest(pair, fixed.pairs[0]!.plan, original.files.read.sources, { format, aliases }, asDiff);
  const { changes } = suggestions(true);
  const edited = changes.length > 0 ? yield* lintChanges(context, original, changes, false) : undefined;
  const isVerified =
    edited &&
    !('trouble' in edited) &&
    keepsMaintenance(pair, edited.pairs[0]!) &&
    !regresses(edited.assessment, original.assessment) &&
    compareSafety(edited.assessment, fixed.assessment) <= 0;
  return isVerified
    ? { runbook: { changes, instructions: [] }, after: edited.assessment }
    : { runbook: suggestions(false), after: fixed.assessment };
}
