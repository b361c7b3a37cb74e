import type { Checked } from '../engine/judge/checked.js';
import { buildReport, type Options, readInputs } from '../check.js';
import type { Rule, RuleProblem } from '../engine/judge/rule/rule.js';
import type { Touched } from '../engine/policy/outcome.js';
import type { Pair } from '../model/plan.js';
import { isInvalid, type Report } from '../model/report.js';
import type { Read } from '../input/load/read.js';
import type { MaskedSources } from '../report/masking/sources.js';
import { attributeToChange } from './changes/attribution.js';
import { policyBefore } from './changes/policy-before.js';
import { judgePairs } from './workers/fleet.js';
import { selectShard, type ShardSelection } from './workers/shard.js';
import { type ChangeSet, changedSince } from './changes/git.js';
import type { Baseline } from '../engine/policy/baseline.js';
import type { Parsed } from '../input/read/fragment.js';
import { CommandError } from '../model/command-error.js';
import type { Configuration, Settings } from '../engine/policy/settings.js';
import { loadConfiguration } from './config/settings.js';
import { type RunSignature, runSignature } from './workers/run-signature.js';
import { elapsed } from './system/elapsed.js';
import type { Progress } from '../model/progress.js';
import { loadRuleset } from './rules/ruleset.js';
import { planRules } from '../engine/judge/rule/ruleset.js';
import { hasAdHocPlans, type RunOptions } from '../model/options.js';
import { discoverPlans } from './discovery/plans.js';
import type { DesiredState } from './gitops/desired-state.js';
import type { Parser } from '../gitops/parser.js';
import { finalReport } from '../report/masking/final-report.js';
import type { Project } from '../engine/policy/project-policy.js';
import { declarationsUnder } from '../engine/policy/declarations.js';
import { withVerifiedEdits } from '../maintenance/fix/verified-edits.js';
import { runWork } from './workers/run-work.js';
import type { StoredFiles } from './changes/stored-files.js';
import { withToday } from './system/today.js';
import { withSharedRows } from './config/shared-rows.js';

/** The result of reading, simulating, applying rules and applying policy. */
export interface Analysis extends Pick<Checked, 'costs'> {
  readonly report: Report;
  readonly sources: MaskedSources;
  readonly configuration: Configuration;
  readonly parsed: readonly Parsed[];
  /** All rules that loaded, including those that `--only` left out. */
  readonly rules: readonly Rule[];
  /** Custom rules that did not load. */
  readonly ruleProblems: readonly RuleProblem[];
  /** These two are not masked, because edits of the user's files are computed from them. Never print them. */
  readonly simulated: Checked['simulated'];
  readonly timelines: Report['timelines'];
  /** Every cluster that was read, with or without a plan. */
  readonly inventories: Read['inventories'];
  readonly baselines: readonly Baseline[];
  /** Files in the given folders that have no supported format. */
  readonly unrecognizedFiles: readonly string[];
  /** Files and folders that were skipped because git ignores them. */
  readonly ignored: readonly string[];
  /** With `--shard`: which part of the run this is. */
  readonly shard: (ShardSelection['position'] & RunSignature) | undefined;
  /** The changed files, if only a change is checked. */
  readonly since: ChangeSet | undefined;
  /** With `--changed-since`: the findings and lines that the change caused. */
  readonly touched: Touched | undefined;
  /** An input, a rule or a configuration is invalid, so the exit status is 2 whatever was found. */
  readonly isInvalid: boolean;
}

/** How other commands differ from `lint`. */
export interface AnalysisHooks {
  /** The repository's manifests, which are applied to the snapshots instead of being read as facts. */
  readonly desired?: DesiredState | undefined;
  /** A runbook without a cluster gets an assumed one. Otherwise it is invalid. */
  readonly assumesClusters?: boolean;
  /** The scripts and playbooks of a folder that take nodes down are plans, unless `plans` says which. */
  readonly findsRunbooks?: boolean;
  /** Shares the parsed files with the other passes of a command. */
  readonly parse?: Parser;
  /** False skips the simulation of fixes, which is most of the work. */
  readonly mitigations?: boolean;
  readonly diagnoses?: Options['diagnoses'];
  /** False leaves the mistakes of runbooks without edits. Each edit costs a lint. */
  readonly edits?: boolean;
  /** Called with the files that were read, before anything is simulated. */
  readonly onFilesRead?: (parsed: readonly Parsed[], configuration: Configuration) => void;
  /** False also reports the findings that baselines accept. */
  readonly appliesBaselines?: boolean | undefined;
  /** The change under check. A baseline that it makes accept more is reported. */
  readonly since?: ChangeSet | undefined;
  /** The same with its edits of the configuration, if `since` leaves them out. */
  readonly wholeChange?: ChangeSet;
  readonly overrideConfiguration?: (loaded: Configuration) => Configuration;
  /** The folder above which no configuration is looked for. */
  readonly root?: string | undefined;
  /** What git tracks, if the run reads a temporary checkout. */
  readonly stored?: StoredFiles | undefined;
  /** A file's settings before the change, so that a change cannot drop the drills and inventories that it is checked against. */
  readonly baseSettings?: (file: string) => Settings;
  /** Selects or replaces the pairs of a plan and a cluster. */
  readonly selectPairs?: (pairs: readonly Pair[]) => readonly Pair[];
}

/** Discovers inputs, reads them, simulates each plan, applies the rules, and then applies policy. */
export async function analyzeProject(
  paths: readonly string[],
  options: RunOptions,
  progress: Progress,
  hooks: AnalysisHooks = {},
): Promise<Analysis> {
  const project = await openProject(paths, options, progress, hooks);
  const { config, inputs, ruleset, since } = project;
  hooks.onFilesRead?.(inputs.parsed, config);

  progress.stage('simulating');
  const checkOptions = {
    changes: hooks.mitigations ?? true,
    diagnoses: hooks.diagnoses,
    seed: options.seed,
    today: project.options.today,
    inventory: inputs.inventory,
    clock: options.stats ? elapsed : undefined,
  };
  const read = readInputs(
    inputs.parsed,
    { ...checkOptions, declarations: declarationsUnder(project.config, project.options) },
    ruleset.rules,
  );
  const allInputs = { ...read, pairs: hooks.selectPairs?.(read.pairs) ?? read.pairs };
  const shard = options.shard && selectShard(allInputs, options.shard);
  const shardInputs = shard?.inputs ?? allInputs;

  const selection = planRules(ruleset, options.only);
  const unverified = await judgePairs(shardInputs.pairs, selection, checkOptions, progress);
  const files = { parsed: inputs.parsed, read: shardInputs };
  const judged = hooks.edits === false ? unverified : await runWork(withVerifiedEdits(project, files, unverified), progress);
  const hasOnlyClusters = read.plans.length === 0 && !read.invalid && !project.desired && !since;
  const clusters = hasOnlyClusters ? read.inventories.filter(({ name, nodes }) => nodes.length > 0 && (shard?.reports(name) ?? true)) : [];
  const hazards =
    clusters.length > 0
      ? await (await import('./cluster-hazards.js')).clusterHazards(clusters, selection.rules, checkOptions, progress)
      : [];
  const checked = buildReport({ ...shardInputs, findings: [...shardInputs.findings, ...hazards] }, judged, selection.rules);
  const { report, sources, baselines, texts } = finalReport(checked, {
    ...project,
    reportsCluster: shard?.reports,
    hasSeveralClusters: read.inventories.length > 1,
  });

  const judgeAgain = (pairs: readonly Pair[]) =>
    judgePairs(pairs, selection, { ...checkOptions, changes: false, diagnoses: false }, progress);
  const change =
    options.changedSince === undefined
      ? undefined
      : await attributeToChange(project, since!, report, sources, shardInputs.pairs, judgeAgain);
  const signed = [...texts, ...ruleset.rules.flatMap(({ source }) => source ?? [])];
  return {
    report,
    sources: change?.sources ?? sources,
    configuration: config,
    parsed: inputs.parsed,
    rules: ruleset.rules,
    ruleProblems: ruleset.problems,
    simulated: checked.simulated,
    timelines: checked.report.timelines,
    costs: checked.costs,
    inventories: allInputs.inventories,
    baselines,
    // A runbook may have included one.
    unrecognizedFiles: inputs.unrecognizedFiles.filter((file) => !read.sources.has(file)),
    ignored: inputs.ignored ?? [],
    shard: shard && { ...shard.position, ...runSignature(paths, options, { day: checkOptions.today, base: since?.base }, signed) },
    since,
    touched: change?.touched,
    isInvalid: isInvalid(report),
  };
}

/** A project, with the change under check and the manifests that take part. */
export interface OpenedProject extends Project, Pick<AnalysisHooks, 'since'> {
  readonly desired: DesiredState | undefined;
}

/** Loads the configuration, discovers the input files, and loads the rules that their configurations name. */
async function openProject(
  paths: readonly string[],
  options: RunOptions,
  progress: Progress,
  hooks: AnalysisHooks,
): Promise<OpenedProject> {
  if (hasAdHocPlans(options) && options.changedSince !== undefined)
    throw new CommandError('--changed-since cannot be combined with --run or --drill', 'give the paths of the clusters instead');
  const written = loadConfiguration(options.config, hooks.root);
  const loaded = hooks.baseSettings ? withSharedRows(written, hooks.baseSettings) : written;
  const config = hooks.overrideConfiguration?.(loaded) ?? loaded;
  const since = options.changedSince === undefined ? hooks.since : changedSince(options.changedSince);
  const inputs = discoverPlans(paths, options, config, progress, { findsRunbooks: true, ...hooks, since });
  const ruleset = await loadRuleset(inputs.parsed.flatMap(({ file }) => config.of(file).rules));
  const { desired, appliesBaselines } = hooks;
  const change = hooks.wholeChange ?? since;
  const earlier = change && policyBefore(change);
  return { paths, options: withToday(options), config, inputs, ruleset, since, earlier, desired, appliesBaselines };
}
