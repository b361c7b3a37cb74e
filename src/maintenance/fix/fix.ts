/** Fixes every plan of a project in memory. Both the command and `review` call this. */
import { decideRun, lacksVerdict } from '../../engine/policy/outcome.js';
import { thresholdsUnder } from '../../engine/policy/thresholds.js';
import type { Masked } from '../../model/masked.js';
import { isExcerpt, type Pair } from '../../model/plan.js';
import type { Report } from '../../model/report.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Change } from '../../advice/repair/change.js';
import { compareSafety, regresses, type Assessment } from '../../advice/plan/assessment.js';
import { keepsMaintenance } from '../../advice/plan/maintenance.js';
import type { PlanFix } from '../../advice/plan/result.js';
import { type Linter, searchFix } from '../../advice/plan/search.js';
import { editFailure } from '../../advice/repair/edit.js';
import { planChange } from '../../advice/repair/plan-edits.js';
import { candidateOf } from '../../advice/plan/mistakes.js';
import { losesData, type Withheld, withheldEdit } from '../../advice/plan/withheld.js';
import { openRepairs, repairMistakes } from './verified-edits.js';
import { hasDiffs, type Instruction, suggest, suggestOption, type Suggestions } from '../../advice/repair/runbook/suggestions.js';
import type { Sources } from '../../report/reporter.js';
import type { Runbook } from '../../input/runbooks/open.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { hasAdHocPlans } from '../../model/options.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import { CommandError } from '../../model/command-error.js';
import { maskerFor, maskReport } from '../../report/masking/secrets.js';
import { type Emitted, emitPlan, type Language } from './emit.js';
import { type Files, type FixContext, lintChanges, type LintedVersion, lintPairs, planIn, readFiles, reportOf } from '../linter.js';
import { unusedEntryRemovals } from './unused-entries.js';
import type { StepName } from '../../model/timeline.js';
import { readableText } from '../../report/findings/readable-names.js';
import { stepNamesOf } from '../../report/findings/step-names.js';

export interface ProjectFix {
  readonly plans: Masked<readonly PlanFix[]>;
  /** The edits of plans and runbooks. They have the real text, so only `shownDiff` may print them. */
  readonly changes: readonly Change[];
  /** The edits of configurations, which remove the entries that apply to nothing. */
  readonly removals: readonly Change[];
  /** Set for the plans of `--run` and `--drill`, which have no file to edit. */
  readonly isAdHoc: boolean;
  /** The fixed plans as new runbooks. */
  readonly emitted: Masked<readonly Emitted[]>;
  /** The report with all edits made; for invalid input, what is wrong with the input. */
  readonly report: Masked<Report>;
  /** The files as they were read. */
  readonly sources: Sources;
  readonly isInvalid: boolean;
  /** The exit status of `lint` with all edits made. */
  readonly status: number;
  /** The same if the runbooks stay as they are. */
  readonly unwrittenStatus: number;
}

export interface FixOptions {
  /** The one plan is also written as a new runbook. */
  readonly language?: Language | undefined;
  /** A runbook also gets the edits that repair no mistake. */
  readonly mitigates?: boolean | undefined;
}

const NO_SEARCH = { unwritable: [], cures: [], prerequisites: [] };

const fileOf = ({ parsed }: Files, { plan }: Pair): Parsed => parsed.find(({ file }) => file === plan.at.file)!;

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

function changedTexts(before: Files, after: Files): Change[] {
  const changes = [...after.read.sources].map(([file, { text }]) => ({ file, before: before.read.sources.get(file)?.text, after: text }));
  return before === after ? [] : changes.filter((change) => change.before !== change.after);
}

/** The later changes were made in the results of the earlier ones. */
const mergedChanges = (earlier: readonly Change[], later: readonly Change[]): Change[] =>
  [...Map.groupBy([...earlier, ...later], ({ file }) => file).values()].map((own) => ({ ...own[0]!, after: own.at(-1)!.after }));

/** The edited runbook if linting its text confirms the edits, and otherwise instructions at its lines. */
function* editedRunbook(
  context: FixContext,
  { reader: { format }, aliases }: Runbook,
  original: LintedVersion,
  fixed: LintedVersion,
): SimulationTask<LintedVersion | Instruction[]> {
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
  return isVerified ? edited : [...suggestions(false).instructions];
}

interface Fixed {
  readonly fix: PlanFix;
  /** What the files say afterwards. */
  readonly version: LintedVersion;
  /** It also has the edits that could not be written into a runbook. */
  readonly best: LintedVersion;
}

function* searchedFix(context: FixContext, original: LintedVersion): SimulationTask<Fixed> {
  const { file, runbook } = fileOf(original.files, original.pairs[0]!);
  const { version, ...search } = yield* searchFix(original, linterOf(context), !runbook && original.pairs.length === 1);
  const fix = { ...search, file, before: original.assessment, after: version.assessment };
  if (!runbook || search.edits.length === 0) return { fix, version, best: version };
  const edited = yield* editedRunbook(context, runbook, original, version);
  if (Array.isArray(edited)) return { fix: { ...fix, instructions: edited }, version: original, best: version };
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
  const fix = { ...NO_SEARCH, withheld, file: original.pairs[0]!.plan.at.file, edits: repairs.map(candidateOf) };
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

function* fixPlan(
  context: FixContext,
  files: Files,
  pairs: readonly Pair[],
  { language, mitigates }: FixOptions,
): SimulationTask<Fixed & { original: LintedVersion }> {
  const { runbook } = fileOf(files, pairs[0]!);
  const isText = runbook !== undefined && !language && isRepairedAsText(pairs[0]!, runbook);
  const isSearched = !isText || (mitigates === true && !pairs[0]!.inventory.assumed);
  const original = yield* lintPairs(context, files, pairs, undefined, isSearched);
  const fix = !isText ? searchedFix : isSearched ? mitigatedRunbook : repairedRunbook;
  return { ...(yield* fix(context, original)), original };
}

function statusOf(context: FixContext, report: Report): number {
  const thresholdsAt = thresholdsUnder(context);
  const outcome = decideRun(report, { thresholdsAt });
  return lacksVerdict(report, outcome, thresholdsAt) ? 2 : outcome.status;
}

/** Calls the steps as the report of `lint` does. */
function withStepNames(fix: PlanFix, stepNames: readonly StepName[]): PlanFix {
  if (stepNames.length === 0) return fix;
  const reword = readableText({ stepNames });
  const reworded = (assessment: Assessment): Assessment => ({
    ...assessment,
    headlines: assessment.headlines.map((finding) => ({ ...finding, message: reword(finding.message) })),
  });
  const edits = fix.edits.map((edit) => ({ ...edit, description: reword(edit.description) }));
  return { ...fix, edits, before: reworded(fix.before), after: reworded(fix.after) };
}

export function* fixProject(context: FixContext, options: FixOptions = {}): SimulationTask<ProjectFix> {
  const { language } = options;
  const isAdHoc = hasAdHocPlans(context.options);
  const written = readFiles(context, context.inputs.parsed);
  const { report: inputReport, sources: unpaired, hasPolicyErrors } = reportOf(context, { files: written, pairs: [], judged: [] });
  const mask = maskerFor(written.parsed, written.read.pairs);
  const sources = { ...unpaired, mask, line: (file: string, n: number) => mask(unpaired.line(file, n)) };
  if (hasPolicyErrors || inputReport.invalid || context.inputs.problems.length > 0) {
    const nothing = { plans: mask([]), changes: [], removals: [], emitted: mask([]) };
    return { ...nothing, isAdHoc, report: maskReport(inputReport, mask), sources, isInvalid: true, status: 2, unwrittenStatus: 2 };
  }

  // The steps of a runbook differ between clusters, so each is fixed separately.
  const keyOf = (pair: Pair): string =>
    JSON.stringify([pair.plan.at.file, pair.plan.at.pointer, fileOf(written, pair).runbook && pair.inventory.name]);
  const isFixed = ({ plan }: Pair): boolean => isAdHoc || (plan.kind === 'ChangePlan' && isUserFile(plan.at.file));
  const candidates = written.read.pairs.filter(isFixed).length;
  if (language && candidates > 1)
    throw new CommandError(
      `--emit needs one plan on one cluster, and there are ${candidates}`,
      'name the plan, and its cluster with --inventory',
    );
  const plans: PlanFix[] = [];
  const emitted: Emitted[] = [];
  const versions: LintedVersion[] = [];
  const unwritten: LintedVersion[] = [];
  let files = written;
  for (const group of Map.groupBy(written.read.pairs, keyOf).values()) {
    const isRunbook = fileOf(written, group[0]!).runbook !== undefined;
    // Runbooks share their included files, and one runbook may have several clusters.
    const pairs = isRunbook ? group.map((pair) => ({ ...pair, plan: planIn(files, pair) ?? pair.plan })) : group;
    const fixed = isFixed(pairs[0]!) ? yield* fixPlan(context, files, pairs, options) : undefined;
    const original = fixed?.original ?? (yield* lintPairs(context, files, pairs));
    unwritten.push(isRunbook ? original : (fixed?.version ?? original));
    if (fixed) plans.push(withStepNames(fixed.fix, stepNamesOf(pairs[0]!.plan, sources)));
    if (fixed && (language ?? (isAdHoc && fixed.fix.edits.length > 0)))
      for (const pair of fixed.best.pairs)
        emitted.push(
          yield* emitPlan(
            context,
            fixed.best.files,
            pair,
            { ...fixed.fix, changes: changedTexts(original.files, fixed.version.files) },
            language ?? 'shell',
          ),
        );
    versions.push(fixed?.version ?? original);
    files = fixed?.version.files ?? files;
  }

  const reportOn = (some: readonly LintedVersion[]): Report =>
    reportOf(context, { files, pairs: some.flatMap(({ pairs }) => pairs), judged: some.flatMap(({ judged }) => judged) }).report;
  const report = reportOn(versions);
  const changes = isAdHoc ? [] : changedTexts(written, files);
  return {
    plans: mask(plans),
    changes,
    removals: unusedEntryRemovals(report.findings, context.config),
    isAdHoc,
    emitted: mask(emitted.map((one) => ({ ...one, isMasked: mask(one.text) !== one.text }))),
    report: maskReport(report, mask),
    sources,
    isInvalid: false,
    status: statusOf(context, report),
    unwrittenStatus: statusOf(context, reportOn(unwritten)),
  };
}
