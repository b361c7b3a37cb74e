/** Fixes one plan: a YAML plan by the search, and a script or playbook by the verified edits of its text. */
import { isExcerpt, type Pair } from '../../model/plan.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Change } from '../../advice/repair/change.js';
import { compareSafety, regresses } from '../../advice/plan/assessment.js';
import { keepsMaintenance } from '../../advice/plan/maintenance.js';
import type { PlanFix } from '../../advice/plan/result.js';
import { type Linter, searchFix } from '../../advice/plan/search.js';
import { editFailure } from '../../advice/repair/edit.js';
import { planChange } from '../../advice/repair/plan-edits.js';
import { candidateOf } from '../../advice/plan/mistakes.js';
import { losesData, type Withheld, withheldEdit } from '../../advice/plan/withheld.js';
import { newTermsOf } from '../../advice/repair/runbook/vocabulary/new-terms.js';
import { editsOfMistakes, openRepairs, repairMistakes } from './verified-edits.js';
import { hasDiffs, suggest, suggestOption, type Suggestions } from '../../advice/repair/runbook/suggestions.js';
import type { Runbook } from '../../input/runbooks/open.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { type Language } from './emit.js';
import { type Files, type FixContext, lintChanges, type LintedVersion, lintPairs, planIn } from '../linter.js';

export interface FixOptions {
  /** The one plan is also written as a new runbook. */
  readonly language?: Language | undefined;
  /** A runbook also gets the edits that repair no mistake. */
  readonly mitigates?: boolean | undefined;
}

const NO_SEARCH = { unwritable: [], cures: [], prerequisites: [] };

export const fileOf = ({ parsed }: Files, { plan }: Pair): Parsed => parsed.find(({ file }) => file === plan.at.file)!;

function linterOf(context: FixContext): Linter<LintedVersion> {
  return {
    *estimate(pair, { files }) {
      return (yield* lintPairs(context, files, [pair], 1)).assessment;
    },
    *apply(version, cluster, plan, option) {
      const pair = version.pairs[cluster]!;
      const { source, syntax, runbook } = fileOf(version.files, pair);
      const isWritten = version.files.read.pairs.some((read) => read.plan === pair.plan);
      const changes =
        runbook && option && isWritten ? suggestOption(option.place, option.edit, version.files.read.sources, runbook.reader.format) : [];
      if (changes.length > 0) return yield* lintChanges(context, version, changes);
      if (option && plan === pair.plan) return editFailure('the command cannot be edited');
      if (runbook) return yield* lintPairs(context, version.files, [{ ...pair, plan }]);
      const change = planChange({ source, syntax: syntax === 'json' ? 'json' : 'yaml' }, pair.plan, plan);
      return 'trouble' in change ? change : yield* lintChanges(context, version, [change]);
    },
  };
}

export function changedTexts(before: Files, after: Files): Change[] {
  const changes = [...after.read.sources].map(([file, { text }]) => ({ file, before: before.read.sources.get(file)?.text, after: text }));
  return before === after ? [] : changes.filter((change) => change.before !== undefined && change.before !== change.after);
}

/** The later changes were made in the results of the earlier ones. */
const mergedChanges = (earlier: readonly Change[], later: readonly Change[]): Change[] =>
  [...Map.groupBy([...earlier, ...later], ({ file }) => file).values()].map((own) => ({ ...own[0]!, after: own.at(-1)!.after }));

type Unwritten = Pick<PlanFix, 'instructions' | 'suggestions'>;

/** The edited runbook if linting its text confirms the edits, and otherwise instructions at its lines. A new runbook may use any program. */
function* editedRunbook(
  context: FixContext,
  { reader: { format }, aliases }: Runbook,
  original: LintedVersion,
  fixed: LintedVersion,
  isEmitted: boolean,
): SimulationTask<LintedVersion | Unwritten> {
  // The edits of options were made in the text, which was then read again.
  const { files } = fixed;
  const reworded = changedTexts(original.files, files);
  const pair = reworded.length === 0 ? original.pairs[0]! : { ...original.pairs[0]!, plan: planIn(files, original.pairs[0]!)! };
  const suggestions = (asDiff: boolean): Suggestions =>
    suggest(pair, fixed.pairs[0]!.plan, files.read.sources, { format, aliases }, asDiff);
  const { changes: added, instructions } = suggestions(true);
  const changes = mergedChanges(reworded, added);
  const edited = changes.length > 0 && instructions.length === 0 ? yield* lintChanges(context, original, changes, false) : undefined;
  const isVerified =
    edited &&
    !('trouble' in edited) &&
    (keepsMaintenance(pair, edited.pairs[0]!) || !keepsMaintenance(pair, fixed.pairs[0]!)) &&
    (!regresses(edited.assessment, original.assessment) || regresses(fixed.assessment, original.assessment)) &&
    edited.assessment.mistakes.length <= fixed.assessment.mistakes.length &&
    compareSafety(edited.assessment, fixed.assessment) <= 0;
  if (!isVerified) return { instructions: suggestions(false).instructions };
  const newTerms = isEmitted ? [] : newTermsOf(original.pairs[0]!, original.files.read.sources, format)(changes);
  return newTerms.length === 0 ? edited : { instructions: suggestions(false).instructions, suggestions: [{ changes, newTerms }] };
}

interface Fixed {
  readonly fix: PlanFix;
  /** What the files say afterwards. */
  readonly version: LintedVersion;
  /** It also has the edits that could not be written into a runbook. */
  readonly best: LintedVersion;
}

function* searchedFix(context: FixContext, original: LintedVersion, isEmitted = false): SimulationTask<Fixed> {
  const { file, runbook } = fileOf(original.files, original.pairs[0]!);
  const { version, ...search } = yield* searchFix(original, linterOf(context), !runbook && original.pairs.length === 1);
  const fix = { ...search, file, before: original.assessment, after: version.assessment };
  if (!runbook || search.edits.length === 0) return { fix, version, best: version };
  const edited = yield* editedRunbook(context, runbook, original, version, isEmitted);
  if (!('assessment' in edited)) return { fix: { ...fix, ...edited }, version: original, best: version };
  return { fix: { ...fix, after: edited.assessment }, version: edited, best: version };
}

/** The other formats get instructions from the search, which needs a cluster. */
const isRepairedAsText = ({ plan, inventory }: Pair, { reader }: Runbook): boolean =>
  inventory.assumed !== undefined || (hasDiffs(reader.format) && !isExcerpt(plan));

/** What the first repair that needs consent would lose. */
function* withheldRepairs(context: FixContext, version: LintedVersion): SimulationTask<Withheld[]> {
  const repair = openRepairs(version).find(({ needsConsent }) => needsConsent);
  if (!repair) return [];
  const candidate = candidateOf(repair);
  const edited = yield* lintPairs(context, version.files, [{ ...version.pairs[0]!, plan: candidate.plan }], undefined, false);
  return [withheldEdit(candidate, version, edited, 0)].filter(losesData);
}

/** The edits that `lint` shows, one after the other. */
function* repairedRunbook(context: FixContext, original: LintedVersion): SimulationTask<Fixed> {
  const { version, repairs } = yield* repairMistakes(context, original);
  const withheld = yield* withheldRepairs(context, version);
  const suggestions = [...(yield* editsOfMistakes(context, version)).values()];
  const fix = { ...NO_SEARCH, withheld, suggestions, file: original.pairs[0]!.plan.at.file, edits: repairs.map(candidateOf) };
  return { fix: { ...fix, before: original.assessment, after: version.assessment }, version, best: version };
}

/** The search comes first, because one drain may serve a mistake and a mitigation. If its edits cannot be written, the repairs still are. */
function* mitigatedRunbook(context: FixContext, original: LintedVersion): SimulationTask<Fixed> {
  const whole = yield* searchedFix(context, original);
  const repaired = whole.fix.instructions && (yield* repairedRunbook(context, original));
  if (!repaired?.fix.edits.length) return whole;
  const rest = yield* searchedFix(context, yield* lintPairs(context, repaired.version.files, repaired.version.pairs));
  return { ...rest, fix: { ...rest.fix, edits: [...repaired.fix.edits, ...rest.fix.edits], before: original.assessment } };
}

export function* fixPlan(
  context: FixContext,
  files: Files,
  pairs: readonly Pair[],
  { language, mitigates }: FixOptions,
): SimulationTask<Fixed & { original: LintedVersion }> {
  const { runbook } = fileOf(files, pairs[0]!);
  const isText = runbook !== undefined && !language && isRepairedAsText(pairs[0]!, runbook);
  const isSearched = !isText || (mitigates === true && !pairs[0]!.inventory.assumed);
  const original = yield* lintPairs(context, files, pairs, undefined, isSearched);
  if (!isText) return { ...(yield* searchedFix(context, original, language !== undefined)), original };
  const fix = isSearched ? mitigatedRunbook : repairedRunbook;
  return { ...(yield* fix(context, original)), original };
}
