import { type Checked, buildReport, readInputs } from '../check.js';
import { isManifestRule } from '../gitops/relations/judge.js';
import type { Rule, RuleProblem } from '../judge/rule/rule.js';
import { type ChangedLines, spotIn, touchedLines } from '../compare/changed-lines.js';
import type { Finding } from '../model/finding.js';
import type { Place } from '../model/place.js';
import type { Report } from '../model/report.js';
import { isUserFile } from './discovery/drills.js';
import type { ShardResult } from '../compare/merge-shards.js';
import type { Read } from '../read/read.js';
import { type FleetTask, judgePairs } from './workers/fleet.js';
import { assignClusters, selectShard, type Shard } from './workers/shard.js';
import { type ChangeSet, changedSince, readFileAtCommit } from './changes/git.js';
import { isAtLeast, failOnThreshold, type Touched } from './policy/fail-on.js';
import { lostFacts } from './changes/lost-facts.js';
import type { Baseline } from '../compare/baseline.js';
import type { Parsed } from '../read/fragment.js';
import type { Sources } from '../report/reporter.js';
import { CommandError } from './errors.js';
import { type Configuration, loadConfiguration, relativeToCwd, type Settings } from './config/settings.js';
import { type RunSignature, runSignature } from './workers/run-signature.js';
import { elapsed } from './system/elapsed.js';
import type { Progress } from './progress.js';
import { selectRules, loadRuleset } from './rules/ruleset.js';
import { today } from './system/today.js';
import { hasAdHocPlans } from './discovery/ad-hoc-plans.js';
import type { RunOptions } from './options.js';
import { discoverPlans } from './discovery/plans.js';
import type { DesiredState } from './gitops/desired-state.js';
import { finalReport } from './policy/final-report.js';

/** The result of reading, simulating, applying rules and applying policy. */
export interface Analysis {
  readonly report: Report;
  readonly sources: Sources;
  readonly configuration: Configuration;
  readonly parsed: readonly Parsed[];
  /** The rules that were applied or could have been. */
  readonly rules: readonly Rule[];
  /** Custom rules that did not load. */
  readonly ruleProblems: readonly RuleProblem[];
  /** These two are not masked, because edits of the user's files are computed from them. Never print them. */
  readonly played: Checked['played'];
  readonly timelines: Report['timelines'];
  readonly costs: Checked['costs'];
  /** Every cluster that was read, with or without a plan. */
  readonly inventories: Read['inventories'];
  /** What was accepted before. */
  readonly baselines: readonly Baseline[];
  /** Files in folders that hold nothing premortem knows. */
  readonly passedOver: readonly string[];
  /** Documents, and folders that hold some, that were not read because git ignores them. */
  readonly ignored: readonly string[];
  /** With `--shard`: which part of the whole this is. */
  readonly share?: Omit<ShardResult, 'report'> & RunSignature;
  /** With `--changed-since`: the change, and what of the unknown is its doing. */
  readonly since?: ChangeSet;
  readonly touched?: Touched;
  /** Something could not be read or loaded: exit status 2, whatever was found. */
  readonly broken: boolean;
}

/** How documents are judged where a command wants it otherwise than `lint`. */
export interface AnalysisHooks {
  /** The repository's manifests, which are applied to the snapshots instead of being read as facts. */
  readonly desired?: DesiredState;
  /** False: do not simulate fixes, which is most of the work. */
  readonly mitigations?: boolean;
  /** Called with the files that were read, before anything is simulated. */
  readonly onFilesRead?: (parsed: readonly Parsed[], configuration: Configuration) => void;
  /** Whether what a baseline accepts is apart; true unless given. */
  readonly baseline?: boolean;
  /** The change that is judged: a baseline that accepts more by it is its fault. */
  readonly since?: ChangeSet;
  /** The configuration by which documents are judged, in the place of the one that they have. */
  readonly as?: (own: Configuration) => Configuration;
  /** The folder above which no configuration is looked for. */
  readonly top?: string;
  /** A file's settings before the change, so that a change cannot drop the drills and inventories that it is checked against. */
  readonly before?: (file: string) => Settings;
  /** Which of the pairs of a plan and a cluster are judged, and by which facts. */
  readonly pairs?: (pairs: Read['pairs']) => Read['pairs'];
}

/** Reads what the paths mean, simulates, judges and settles it. */
export async function analyzeProject(
  paths: readonly string[],
  options: RunOptions,
  waiting: Progress,
  ways: AnalysisHooks = {},
): Promise<Analysis> {
  if (hasAdHocPlans(options) && options.changedSince !== undefined)
    throw new CommandError('--changed-since cannot be combined with --run or --drill', 'give the paths of the clusters instead');
  const seed = options.seed === undefined ? {} : { seed: options.seed };
  const own = loadConfiguration(options.config, ways.top);
  const config = ways.as?.(own) ?? own;
  const since = options.changedSince === undefined ? ways.since : changedSince(options.changedSince);
  const gathered = discoverPlans(paths, options, config, waiting, { ...ways, ...(since && { since }) });
  const { parsed, problems, passedOver, inventory } = gathered;
  const known = await loadRuleset(parsed.flatMap(({ file }) => config.of(relativeToCwd(file)).rules));
  const applied = selectRules(known, options.only).filter((rule) => !isManifestRule(rule));
  ways.onFilesRead?.(parsed, config);
  waiting.stage('simulating');
  const checkOptions = {
    changes: ways.mitigations ?? true,
    ...seed,
    today: options.today ?? today(),
    ...(inventory !== undefined && { inventory }),
    ...(options.stats && { clock: elapsed }),
  };
  const all = readInputs(parsed, checkOptions, known.rules);
  const whole = ways.pairs ? { ...all, pairs: ways.pairs(all.pairs) } : all;
  const { shard } = options;
  const clusters = shard && assignClusters(whole, shard);
  const mine = clusters ? selectShard(whole, clusters.own, clusters.all) : whole;
  const task: FleetTask = {
    folders: [...new Set(known.homes.values())],
    ...(options.only && { only: options.only }),
    options: { ...seed, today: checkOptions.today, changes: checkOptions.changes },
  };
  const checked = buildReport(mine, await judgePairs(mine.pairs, applied, task, checkOptions, waiting), applied);
  const { report, sources, wrong, accepted, texts } = finalReport(
    checked,
    gathered,
    config,
    known,
    paths,
    options,
    { ...ways, ...(since && { since }) },
    clusters,
  );
  const changed =
    options.changedSince === undefined
      ? undefined
      : changedLines(since!, [...parsed, ...(ways.desired?.sources ?? []), ...config.parsed()]);
  const touched = async (lines: ChangedLines): Promise<Touched> => {
    const isNew = (place: Place) => lines(place.file)?.has(sources.locate(place).line) ?? true;
    const counts = (finding: Finding) =>
      options.failOnUnknown === true ||
      isAtLeast(
        finding.severity,
        options.failOn ?? failOnThreshold(config.of(relativeToCwd(finding.evidence[0].place.file)), finding.rule),
      );
    const open = report.findings.filter((one) => one.missing && counts(one) && !isNew(one.evidence[0].place));
    const lost = open.length === 0 ? () => false : await lostFacts(open, mine.pairs, parsed, since!, applied, task, checkOptions, waiting);
    return { finding: (finding) => isNew(finding.evidence[0].place) || lost(finding), place: isNew };
  };
  return {
    report,
    ...(shard &&
      clusters && {
        share: {
          ...shareOf(shard, clusters, whole, mine),
          ...runSignature(paths, options, { day: checkOptions.today, base: since?.base }, [
            ...texts,
            ...known.rules.flatMap(({ source }) => source ?? []),
          ]),
        },
      }),
    sources: changed ? { ...sources, spot: spotIn(changed, sources.locate) } : sources,
    configuration: config,
    parsed,
    rules: known.rules,
    played: checked.played,
    timelines: checked.report.timelines,
    costs: checked.costs,
    inventories: whole.inventories,
    baselines: accepted,
    passedOver,
    ignored: gathered.ignored ?? [],
    ...(since && { since }),
    ...(changed && { touched: await touched(changed) }),
    ruleProblems: known.problems,
    broken: known.problems.length > 0 || report.invalid || problems.length > 0 || wrong,
  };
}

function shareOf(shard: Shard, { all, own }: ReturnType<typeof assignClusters>, whole: Read, mine: Read): Omit<ShardResult, 'report'> {
  return {
    shard,
    pairs: whole.pairs.map(({ plan, inventory }) => [plan.name, inventory.name] as const),
    clusters: all,
    own: [...own],
    timelines: mine.pairs.map((pair) => whole.pairs.indexOf(pair)),
    believed: mine.inventories.map((one) => whole.inventories.indexOf(one)),
  };
}

/** The lines that are new in each file since a commit, whatever the file was called there. */
function changedLines({ base, was }: ChangeSet, parsed: readonly Parsed[]): ChangedLines {
  const lines = new Map<string, ReadonlySet<number>>();
  return (file) => {
    const there = lines.get(file);
    if (there) return there;
    const text = parsed.find((one) => one.file === file)?.source.text;
    // A built-in drill has no file.
    if (text === undefined || !isUserFile(file)) return undefined;
    const known = touchedLines(readFileAtCommit(base, was.get(relativeToCwd(file)) ?? file), text);
    lines.set(file, known);
    return known;
  };
}
