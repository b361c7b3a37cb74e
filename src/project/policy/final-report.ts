import { isAbsolute } from 'node:path';
import type { Checked } from '../../check.js';
import { grownTolerations } from '../../compare/toleration-growth.js';
import { parseTolerateOption } from '../../model/toleration.js';
import { expiredTolerations, tolerationsBefore, tolerationsOfFiles } from '../config/tolerations.js';
import { isNeverHidden } from './suppress.js';
import { type Finding, NODE_IMAGE } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import { staleFacts } from '../../load/validate/stale.js';
import { relocateDrillFinding } from '../discovery/drills.js';
import type { Baseline } from '../../compare/baseline.js';
import { grownBaselines } from '../../compare/baseline-growth.js';
import { matches, type Suppression } from '../../model/suppression.js';
import { suppressionsOf } from '../../read/suppressions.js';
import type { Source } from '../../source/source.js';
import { loadBaselines, loadBaseBaselines } from '../config/baselines.js';
import { type Configuration, relativeToCwd } from '../config/settings.js';
import { lockViolations, unusedOverrides, unknownRulesInConfig, unknownRulesInComments } from '../config/validate.js';
import type { DiscoveredInputs } from '../discovery/discover.js';
import { knownRuleIds, type Ruleset } from '../rules/ruleset.js';
import { applyPolicy, type Policy, withFindings } from './apply-policy.js';
import { maskerFor, maskReport } from '../reporting/secrets.js';
import { reportSources } from '../reporting/sources.js';
import { today } from '../system/today.js';
import { hasAdHocPlans } from '../discovery/ad-hoc-plans.js';
import type { RunOptions } from '../options.js';
import type { AnalysisHooks } from '../analyze.js';
import { withIncludes } from '../../runbooks/open.js';
import { folderOf } from '../../source/paths.js';

/** The inputs, configuration and rules of a run. */
export interface Project extends Pick<AnalysisHooks, 'appliesBaselines' | 'since' | 'desired'> {
  readonly paths: readonly string[];
  readonly options: RunOptions;
  readonly config: Configuration;
  readonly inputs: DiscoveredInputs;
  readonly ruleset: Ruleset;
  /** False for a cluster that another shard reports. */
  readonly reportsCluster?: ((cluster: string | undefined) => boolean) | undefined;
  /** The command wrote the plans itself. */
  readonly isGenerated?: true;
}

export interface FinalReport {
  readonly report: Report;
  readonly sources: ReturnType<typeof reportSources>;
  /** A configuration or a baseline is invalid. */
  readonly hasPolicyErrors: boolean;
  readonly baselines: readonly Baseline[];
  /** The inputs, configurations and baselines that were read. */
  readonly texts: readonly Source[];
  /** For further reports about the same files. */
  readonly policy: Policy;
}

/** The report that may be shown: with the policy applied, and without credentials. */
export function finalReport(checked: Checked, project: Project): FinalReport {
  const result = unmaskedReport(checked, project);
  return { ...result, report: maskReport(result.report, result.sources.mask) };
}

/** Applies the configuration, ignore comments and baselines. Never print this report. */
export function unmaskedReport(checked: Checked, project: Project): FinalReport {
  const { paths, options, config, inputs, ruleset, since, desired, appliesBaselines = true, reportsCluster } = project;
  const { parsed } = inputs;
  const day = options.today ?? today();
  const inputFiles = new Set(parsed.map(({ file }) => file));
  const manifests = desired?.sources.filter(({ file }) => !inputFiles.has(file)) ?? [];
  const ignoreComments = [...withIncludes(parsed), ...manifests].map(suppressionsOf);
  const comments = ignoreComments.flatMap(({ suppressions }) => suppressions);
  const ruleIds = knownRuleIds(ruleset);
  const namesKnownRule = ({ rules }: Suppression): boolean => rules.some((pattern) => ruleIds.some((id) => matches(pattern, id)));
  const isCovered = (suppression: Suppression): boolean => coversSuppression(suppression, paths, inputs.asked, options);
  const baselines = appliesBaselines && !options.noIgnores ? loadBaselines(config.all()) : undefined;
  const loadedBaselines = [...(baselines?.by.values() ?? [])];

  const policyErrors = [...config.problems(), ...unknownRulesInConfig(config.all(), ruleIds), ...(baselines?.problems ?? [])];
  const staleInputs = parsed.flatMap((input) => staleFacts(input, day, config.of(relativeToCwd(input.file)).staleFactsAfter));
  const checkedFiles = [...[...parsed, ...manifests].map(({ file }) => relativeToCwd(file)), ...(desired?.files ?? [])];
  const projectFindings = [
    ...inputs.problems,
    ...policyErrors,
    ...(inputs.notes ?? []),
    ...unusedOverrides(config.idle(checkedFiles).filter(({ place }) => isCovered({ by: 'config', rules: [], place }))),
    ...staleInputs,
    ...ignoreComments.flatMap(({ findings }) => findings),
    ...unknownRulesInComments(comments, ruleIds),
    ...lockViolations(config.all()),
    ...(options.noIgnores ? [] : expiredTolerations(config.all(), day)),
    ...(baselines && since ? grownBaselines(loadBaseBaselines(since, baselines), loadedBaselines) : []),
    ...(since ? grownTolerations(tolerationsBefore(since, config), tolerationsOfFiles(config.parsed())) : []),
  ];

  const policyFiles = [...config.parsed(), ...(baselines?.parsed ?? [])];
  const sources = reportSources(parsed, checked.sources, [...policyFiles, ...manifests], maskerFor(parsed, checked.simulated));
  const isReported = ({ cluster }: Finding): boolean => reportsCluster?.(cluster) ?? true;
  const isSelected = ({ rule }: Finding): boolean => options.only?.some((pattern) => matches(pattern, rule)) ?? true;
  const findings = [
    ...checked.report.findings.map((finding) => relocateDrillFinding(desired?.relocate(finding) ?? finding, config)),
    ...(desired?.findings(ruleset.rules).filter(isSelected).filter(isReported) ?? []),
  ].map((finding) => desired?.withCommentPlaces(finding) ?? finding);

  const policy: Policy = {
    configuration: config,
    comments: comments.filter(namesKnownRule),
    ignores: !options.noIgnores,
    today: day,
    baselines,
    locate: sources.locate,
    folderOfRule: (rule) => ruleset.homes.get(rule),
    // An unknown rule is already reported as such.
    isFullyChecked: (suppression) =>
      namesKnownRule(suppression) && isCovered(suppression) && (desired?.isComplete || !suppression.rules.some(isManifestRule)),
    tolerations: options.tolerate?.flatMap((text) => parseTolerateOption(text) ?? []) ?? [],
  };
  const simulated = { inventories: checked.simulated.map(({ inventory }) => inventory), isGenerated: project.isGenerated === true };
  const kept = applyPolicy({ ...checked.report, findings }, projectFindings.filter(isReported), policy, simulated);
  const report = withFindings(checked.report, kept);
  const texts = [...withIncludes(parsed), ...policyFiles].map(({ source }) => source);
  return { report, sources, hasPolicyErrors: policyErrors.length > 0, baselines: loadedBaselines, texts, policy };
}

/** The findings of these rules are known only if the manifests were rendered. */
export const isManifestRule = (rule: string): boolean => rule.startsWith('manifest/');

/** Whether the run covered everything that a suppression could match, so that it can be reported as unused. */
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
      ? config !== undefined || (folder !== '..' && !folder.startsWith('../') && !isAbsolute(folder))
      : folder === path || folder.startsWith(`${path}/`);
  return given.some((path) => isBelow(relativeToCwd(path)));
}
