/** Fixes every plan of a project in memory. Both the command and `review` call this. */
import { decideRun, lacksVerdict } from '../../engine/policy/outcome.js';
import { thresholdsUnder } from '../../engine/policy/thresholds.js';
import type { Masked } from '../../model/masked.js';
import { type Pair } from '../../model/plan.js';
import type { Report } from '../../model/report.js';
import type { Change } from '../../advice/repair/change.js';
import { type Assessment } from '../../advice/plan/assessment.js';
import type { PlanFix } from '../../advice/plan/result.js';
import type { Sources } from '../../report/reporter.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { hasAdHocPlans } from '../../model/options.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import { CommandError } from '../../model/command-error.js';
import { maskerFor, maskReport } from '../../report/masking/secrets.js';
import { type Emitted, emitPlan } from './emit.js';
import { type FixContext, type LintedVersion, lintPairs, planIn, readFiles, reportOf } from '../linter.js';
import { changedTexts, fileOf, type FixOptions, fixPlan } from './fix-plan.js';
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
  /** The exit status with all edits made. */
  readonly status: number;
  /** The same if the runbooks stay as they are. */
  readonly unwrittenStatus: number;
}

/** `fix` gives no verdict on a plan, so it needs no cluster to succeed. */
function statusOf(context: FixContext, report: Report): number {
  const thresholdsAt = thresholdsUnder(context);
  const outcome = decideRun(report, { thresholdsAt });
  return lacksVerdict(report, outcome, thresholdsAt) ? Number(outcome.failing.length > 0) : outcome.status;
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
