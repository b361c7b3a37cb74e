/** Lints edited versions of a plan in memory, under the project's configuration. */
import { buildReport, type JudgedPair, judgePair, readInputs } from '../check.js';
import { reachesThreshold } from '../engine/policy/outcome.js';
import { thresholdsUnder } from '../engine/policy/thresholds.js';
import { samePlace } from '../model/place.js';
import type { Pair, Plan } from '../model/plan.js';
import type { Parsed } from '../input/read/fragment.js';
import type { Read } from '../input/load/read.js';
import { parseInput } from '../input/read/parse.js';
import { openRunbook } from '../input/runbooks/open.js';
import type { Change } from '../advice/repair/change.js';
import { type EditFailure, editFailure } from '../advice/repair/edit.js';
import { assess } from '../advice/plan/assessment.js';
import type { Version } from '../advice/plan/search.js';
import type { SimulationTask } from '../engine/simulate/explore/work.js';
import type { Project } from '../engine/policy/project-policy.js';
import { selectRules } from '../engine/judge/rule/ruleset.js';
import { declarationsUnder } from '../engine/policy/declarations.js';
import { withoutAssumedResults } from '../report/findings/assumed-cluster.js';
import { unmaskedReport } from '../report/masking/final-report.js';
import { withFinalProperties } from '../report/findings/final-properties.js';

export type FixContext = Pick<Project, 'paths' | 'options' | 'config' | 'ruleset' | 'inputs' | 'isGenerated' | 'original'>;

export interface Files {
  readonly parsed: readonly Parsed[];
  readonly read: Read;
}

export interface LintedVersion extends Version {
  readonly files: Files;
  readonly judged: readonly JudgedPair[];
}

export const readFiles = ({ options, config, inputs: { inventory }, ruleset }: FixContext, parsed: readonly Parsed[]): Files => ({
  parsed,
  read: readInputs(parsed, { today: options.today, inventory, declarations: declarationsUnder(config, options) }, ruleset.rules),
});

export function reportOf(
  context: FixContext,
  { files, pairs, judged }: Pick<LintedVersion, 'files' | 'pairs' | 'judged'>,
): ReturnType<typeof unmaskedReport> {
  const { inputs, ruleset, options } = context;
  const checked = buildReport({ ...files.read, pairs }, judged, selectRules(ruleset, options.only));
  const result = unmaskedReport(checked, { ...context, inputs: { ...inputs, parsed: files.parsed } });
  return { ...result, report: withFinalProperties(withoutAssumedResults(result.report), checked.simulated, result.sources) };
}

/** An edit must remove a harm, whatever an unread line may do. */
function withoutQuestions(judged: JudgedPair): JudgedPair {
  const { diagnosis } = judged;
  return diagnosis ? { ...judged, diagnosis: { ...diagnosis, mistakes: diagnosis.mistakes.filter(({ unread }) => !unread) } } : judged;
}

/** `runs` limits the scenarios. Mitigations are only simulated `withAdvice`. */
export function* lintPairs(
  context: FixContext,
  files: Files,
  pairs: readonly Pair[],
  runs?: number,
  withAdvice = runs === undefined,
): SimulationTask<LintedVersion> {
  const { today, seed, only } = context.options;
  // The advice on a generated plan only guides the search, which lints each edit itself.
  const options = {
    today,
    seed,
    runs,
    changes: withAdvice,
    diagnoses: runs === undefined && !context.isGenerated,
    rechecks: !context.isGenerated,
  };
  const judged: JudgedPair[] = [];
  for (const pair of pairs) judged.push(yield* judgePair(pair, selectRules(context.ruleset, only), options));
  return versionOf(context, files, pairs, judged);
}

export function versionOf(context: FixContext, files: Files, pairs: readonly Pair[], judged: readonly JudgedPair[]): LintedVersion {
  const { report } = reportOf(context, { files, pairs, judged: judged.map(withoutQuestions) });
  return {
    files,
    pairs,
    judged,
    repairs: judged.map(({ diagnosis }) => diagnosis?.mistakes ?? []),
    assessment: assess(report, (finding) => reachesThreshold(finding, report.timelines, { thresholdsAt: thresholdsUnder(context) })),
  };
}

function withChanges(parsed: Parsed, changes: readonly Change[]): Parsed {
  const textOf = (file: string): string | undefined => changes.find((change) => change.file === file)?.after;
  const { file, runbook, source } = parsed;
  const input = { file, text: textOf(file) ?? source.text };
  if (!runbook) return textOf(file) === undefined ? parsed : { ...parsed, ...parseInput(input) };
  const files = { ...runbook.files, read: (path: string) => textOf(path) ?? runbook.files.read(path) };
  return { ...parsed, ...openRunbook(input, runbook.reader, { ...runbook, files }) };
}

/** The plan of a pair as these files have it. */
export const planIn = ({ read }: Files, { plan, inventory }: Pair): Plan | undefined =>
  read.pairs.find((other) => samePlace(other.plan.at, plan.at) && other.inventory.name === inventory.name)?.plan;

/** Reads the changed texts as `lint` would, and lints the same plan on the same clusters. */
export function* lintChanges(
  context: FixContext,
  version: LintedVersion,
  changes: readonly Change[],
  withAdvice = true,
): SimulationTask<LintedVersion | EditFailure> {
  const files = readFiles(
    context,
    version.files.parsed.map((parsed) => withChanges(parsed, changes)),
  );
  const edited = (pair: Pair): Plan | undefined => planIn(files, pair);
  if (files.read.invalid || !version.pairs.every(edited)) return editFailure('the edited file would be invalid');
  // The inventories are unchanged, and the old objects are already indexed.
  return yield* lintPairs(
    context,
    files,
    version.pairs.map((pair) => ({ ...pair, plan: edited(pair)! })),
    undefined,
    withAdvice,
  );
}
