/** How a user can accept the harms that count. */
import { counts, type Harm } from '../model/decision.js';
import { groupBy } from '../model/collections.js';
import { shellWord } from '../model/shell-words.js';
import { type Allowance, combineAllowances, formatAllowance, outageName } from '../model/toleration.js';

/** A toleration without its reason. For a harm to the whole cluster, `workload` is its `outageName`. */
export type SuggestedToleration = Allowance & { readonly workload: string };

/** Tolerating data loss or endless downtime for the whole cluster would accept far more than one harm, so that is never suggested. */
const hasSuggestion = (harm: Harm): boolean =>
  counts(harm) && harm.needs !== undefined && (harm.subject !== undefined || typeof harm.needs.downtime === 'number');

/** The least tolerations that accept all of these harms that can be tolerated: one for each workload or Service. */
export const suggestTolerations = (harms: readonly Harm[]): SuggestedToleration[] =>
  [...groupBy(harms.filter(hasSuggestion), (harm) => harm.subject ?? outageName(harm))].map(([workload, own]) => ({
    workload,
    ...combineAllowances(own.map(({ needs }) => needs!)),
  }));

/** The value of `--tolerate` for a suggestion. */
export const optionValueOf = ({ workload, ...allowance }: SuggestedToleration): string => `${workload}=${formatAllowance(allowance)}`;

/** One option for each suggestion, quoted for a shell. */
export const tolerateOptions = (harms: readonly Harm[]): string[] =>
  suggestTolerations(harms).map((one) => `--tolerate ${shellWord(optionValueOf(one))}`);

/** Why tolerations alone do not make these harms safe, as a clause. Undefined if they do. */
export function describeIntolerable(harms: readonly Harm[]): string | undefined {
  const [first] = harms.filter((harm) => counts(harm) && !hasSuggestion(harm));
  if (!first) return undefined;
  if (first.isLocked) return `cannot be tolerated: ${first.rule} is locked`;
  if (first.result === 'unknown') return `settle the doubt, or add ${first.rule} to ignores`;
  if (first.needs) return `to accept: add ${first.rule} to ignores`;
  return first.kind === 'rule' ? `correct that, or add ${first.rule} to ignores` : 'cannot be tolerated';
}
