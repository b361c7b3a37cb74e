import type { Checked } from '../judge/checked.js';
import { parseTolerateOption } from '../../model/toleration.js';
import { orderFindings } from '../judge/findings/order.js';
import { grownBaselines } from './excuses/baseline-growth.js';
import { type EarlierText, newExcuses } from './excuses/excuses.js';
import { refusedExcuses } from './excuses/refusals.js';
import type { MaskedLines } from './masked-lines.js';
import { isForPlanAmong, planLookup } from './scope.js';
import type { Plan } from '../../model/plan.js';
import { isManifestRule, isNeverHidden } from './rule-settings.js';
import {
  expiredTolerations,
  lockViolations,
  unusedOverrides,
  unusedRows,
  unknownRulesInConfig,
  unknownRulesInComments,
} from './settings-problems.js';
import { type Finding, NODE_IMAGE } from '../../model/finding.js';
import { staleFacts } from '../../input/load/validate/stale.js';
import { matches, type Suppression } from '../../model/suppression.js';
import { suppressionsOf } from '../../input/read/suppressions.js';
import type { Configuration, Baselines } from './settings.js';
import { type DiscoveredInputs, BUILT_IN_DRILL } from '../../input/load/discovered-inputs.js';
import { knownRuleIds, type Ruleset } from '../judge/rule/ruleset.js';
import { applyPolicy, type Policy, withFindings } from './apply-policy.js';
import { hasAdHocPlans, type RunOptions } from '../../model/options.js';
import { withIncludes } from '../../input/runbooks/open.js';
import { folderOf } from '../../source/paths.js';
import type { Place } from '../../model/place.js';
import type { Rule } from '../judge/rule/rule.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Source } from '../../source/source.js';
import type { Report } from '../../model/report.js';
import type { Baseline } from './baseline.js';
import { thresholdsUnder, needsCleanVerdict } from './thresholds.js';

/** What the manifests of a repository add to a report. */
export interface DesiredManifests {
  readonly findings: (rules: readonly Rule[]) => Finding[];
  /** False if builds were left out, whose findings are then missing. */
  readonly isComplete: boolean;
  /** The files that are deployed, whether or not they were rendered. */
  readonly files: readonly string[];
  /** The files that findings can point into. */
  readonly sources: readonly Parsed[];
  /** Moves a finding of a derived plan to the lines from which the plan was derived. */
  readonly relocate: (finding: Finding) => Finding;
  /** Lets the ignore comments in the sources of an object accept the findings about it. */
  readonly withCommentPlaces: (finding: Finding) => Finding;
}

/** The base of a change. */
export interface EarlierPolicy {
  readonly textOf: EarlierText;
  readonly baselines: (now: Baselines) => readonly Baseline[];
}

/** The inputs, configuration and rules of a run. */
export interface Project {
  readonly paths: readonly string[];
  readonly options: RunOptions & { readonly today: string };
  /** False also reports the findings that baselines accept. */
  readonly appliesBaselines?: boolean | undefined;
  /** With a change under check: what its base accepted. */
  readonly earlier?: EarlierPolicy | undefined;
  readonly hasSeveralClusters?: boolean;
  readonly desired?: DesiredManifests | undefined;
  readonly config: Configuration;
  readonly inputs: DiscoveredInputs;
  readonly ruleset: Ruleset;
  /** False for a cluster that another shard reports. */
  readonly reportsCluster?: ((cluster: string | undefined) => boolean) | undefined;
  /** The command wrote the plans itself. */
  readonly isGenerated?: true;
  /** The plan of which the checked plan is a translation, and whose entries apply to it. */
  readonly original?: Plan;
}

export interface ReportUnderPolicy<Sources> {
  readonly report: Report;
  readonly sources: Sources;
  /** A configuration or a baseline is invalid. */
  readonly hasPolicyErrors: boolean;
  readonly baselines: readonly Baseline[];
  /** The inputs, configurations and baselines that were read. */
  readonly texts: readonly Source[];
  /** For further reports about the same files. */
  readonly policy: Policy;
}

/** Applies the configuration, ignore comments and baselines. `sourcesWith` gets the files that findings point into beside the inputs. */
export function applyProjectPolicy<Sources extends { readonly blanked: MaskedLines }>(
  checked: Checked,
  project: Project,
  sourcesWith: (others: readonly Parsed[]) => Sources,
): ReportUnderPolicy<Sources> {
  const { paths, options, config, inputs, ruleset, earlier, desired, appliesBaselines = true, reportsCluster } = project;
  const { parsed } = inputs;
  const day = options.today;
  const inputFiles = new Set(parsed.map(({ file }) => file));
  const manifests = desired?.sources.filter(({ file }) => !inputFiles.has(file)) ?? [];
  const ignoreComments = [...withIncludes(parsed), ...manifests].map(suppressionsOf);
  const comments = ignoreComments.flatMap(({ suppressions }) => suppressions);
  const ruleIds = knownRuleIds(ruleset);
  const namesKnownRule = ({ rules }: Suppression): boolean => rules.some((pattern) => ruleIds.some((id) => matches(pattern, id)));
  const isCovered = (suppression: Suppression): boolean => coversSuppression(suppression, paths.map(config.pathOf), inputs.asked, options);
  const baselines = appliesBaselines && !options.noIgnores ? config.loadBaselines(config.all()) : undefined;
  const loadedBaselines = [...(baselines?.by.values() ?? [])];

  const policyErrors = [...config.problems(), ...unknownRulesInConfig(config.all(), ruleIds), ...(baselines?.problems ?? [])];
  const staleInputs = parsed.flatMap((input) => staleFacts(input, day, config.of(input.file).staleFactsAfter));
  const checkedFiles = [...[...parsed, ...manifests].map(({ file }) => config.pathOf(file)), ...(desired?.files ?? [])];
  const isInScope = ({ place }: { readonly place: Place }): boolean => isCovered({ by: 'config', rules: [], place });
  const rows = checked.report.invalid ? [] : config.all().flatMap(({ commands = [] }) => commands);
  const projectFindings = [
    ...inputs.problems,
    ...policyErrors,
    ...(inputs.notes ?? []),
    ...unusedOverrides(config.idle(checkedFiles).filter(isInScope)),
    ...unusedRows(rows.filter(isInScope), checked.readings ?? []),
    ...staleInputs,
    ...ignoreComments.flatMap(({ findings }) => findings),
    ...unknownRulesInComments(comments, ruleIds),
    ...lockViolations(config.all()),
    ...(options.noIgnores ? [] : expiredTolerations(config.all(), day)),
    ...(earlier && baselines ? grownBaselines(earlier.baselines(baselines), loadedBaselines) : []),
  ];

  const policyFiles = [...config.parsed(), ...(baselines?.parsed ?? [])];
  const sources = sourcesWith([...policyFiles, ...manifests]);
  const isReported = ({ cluster }: Finding): boolean => reportsCluster?.(cluster) ?? true;
  const isSelected = ({ rule }: Finding): boolean => options.only?.some((pattern) => matches(pattern, rule)) ?? true;
  const findings = [
    ...checked.report.findings.map((finding) => relocateDrillFinding(desired?.relocate(finding) ?? finding, config)),
    ...(desired?.findings(ruleset.rules).filter(isSelected).filter(isReported) ?? []),
  ].map((finding) => desired?.withCommentPlaces(finding) ?? finding);

  const planFiles = new Set(parsed.flatMap(({ file, factsOnly }) => (factsOnly ? [] : config.pathOf(file))));
  const policy: Policy = {
    configuration: config,
    comments: comments.filter(namesKnownRule),
    ignores: !options.noIgnores,
    failOnDoubt: options.failOnDoubt,
    thresholdsAt: thresholdsUnder(project),
    today: day,
    baselines,
    ...sources.blanked,
    hasSeveralClusters: project.hasSeveralClusters,
    planOf: planLookup(project),
    folderOfRule: (rule) => ruleset.homes.get(rule),
    // An unknown rule is already reported as such.
    isFullyChecked: (suppression) =>
      !parsed.some(({ assumed }) => assumed) &&
      namesKnownRule(suppression) &&
      isCovered(suppression) &&
      isForPlanAmong(suppression, planFiles) &&
      (desired?.isComplete || !suppression.rules.some(isManifestRule)),
    tolerations: options.tolerate?.flatMap((text) => parseTolerateOption(text) ?? []) ?? [],
  };
  const simulated = { pairs: checked.simulated, isGenerated: project.isGenerated === true };
  const kept = applyPolicy({ ...checked.report, findings }, projectFindings.filter(isReported), policy, simulated);
  const { timelines } = checked.report;
  const excuses = earlier ? newExcuses(config.parsed(), [...withIncludes(parsed), ...manifests], earlier.textOf) : [];
  const refusals = refusedExcuses(
    excuses,
    { ...kept, timelines },
    { options, rules: ruleset.rules, settingsOf: (file) => [config.of(file)] },
  );
  const unlinked = [...kept.findings.map(({ causeOf: _, ...finding }) => finding), ...refusals];
  const judged = refusals.length > 0 ? { ...kept, findings: orderFindings(unlinked, timelines) } : kept;
  const listsAllConcerns = kept.findings.some((finding) => needsCleanVerdict(finding, timelines, policy.thresholdsAt));
  const unusable = [
    ...[...policyErrors, ...inputs.problems].map(({ evidence }) => evidence[0].place.file),
    ...ruleset.problems.map(({ location }) => location.file),
  ];
  const report = {
    ...withFindings(checked.report, judged),
    ...(listsAllConcerns && { listsAllConcerns }),
    ...(unusable.length > 0 && { invalidFiles: [...new Set(unusable)] }),
  };
  const texts = [...withIncludes(parsed), ...policyFiles].map(({ source }) => source);
  return { report, sources, hasPolicyErrors: policyErrors.length > 0, baselines: loadedBaselines, texts, policy };
}

/** Whether the run covered everything that a suppression could match, so that it can be reported as unused. `paths` are normalized. */
export function coversSuppression(
  suppression: Suppression,
  paths: readonly string[],
  asked: ReadonlySet<string>,
  { only, inventory, config, run, drill, changedSince: since }: RunOptions,
): boolean {
  if (hasAdHocPlans({ run, drill }) || only !== undefined || inventory !== undefined) return false;
  if (suppression.rules.some((rule) => isNeverHidden(rule) || rule === NODE_IMAGE)) return false;
  if (suppression.by === 'comment') return asked.has(suppression.place.file);
  if (since !== undefined) return false;
  const folder = folderOf(suppression.place.file);
  const given = paths.length === 0 ? ['.'] : paths;
  const isBelow = (path: string) =>
    path === '.'
      ? config !== undefined || (folder !== '..' && !folder.startsWith('../') && !/^(?:[A-Za-z]:)?\//.test(folder))
      : folder === path || folder.startsWith(`${path}/`);
  return given.some(isBelow);
}

/** Moves a finding of a built-in drill into the user's files: to its first evidence there, or else to the entry that names the drill. */
export function relocateDrillFinding(finding: Finding, configuration: Configuration): Finding {
  const [primary] = finding.evidence;
  if (!primary.place.file.startsWith(BUILT_IN_DRILL)) return finding;
  const real = finding.evidence.find(({ place }) => !place.file.startsWith(BUILT_IN_DRILL));
  const name = primary.place.file.slice(BUILT_IN_DRILL.length).split('@')[0]!;
  const named = configuration
    .all()
    .flatMap(({ drills }) => drills)
    .find(({ value }) => value === name)?.place;
  const first = real ?? (named && { place: named satisfies Place, label: 'this drill' });
  return first ? { ...finding, evidence: [first, ...finding.evidence.filter((one) => one !== real)] } : finding;
}
