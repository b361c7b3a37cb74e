import { isAbsolute } from 'node:path';
import type { Checked } from '../../check.js';
import { isNeverHidden } from './suppress.js';
import type { Finding } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import { staleFacts } from '../../read/validate/stale.js';
import { relocateDrillFinding } from '../discovery/drills.js';
import type { assignClusters } from '../workers/shard.js';
import type { Baseline } from '../../compare/baseline.js';
import { grownBaselines } from '../../compare/baseline-growth.js';
import { matches, type Suppression } from '../../model/suppression.js';
import { suppressionsOf } from '../../read/suppressions.js';
import type { Source } from '../../source/source.js';
import { loadBaselines, loadBaseBaselines } from '../config/baselines.js';
import { type Configuration, type Entry, relativeToCwd } from '../config/settings.js';
import { lockViolations, unusedOverrides, unknownRulesInConfig, unknownRulesInComments } from '../config/validate.js';
import type { DiscoveredInputs } from '../discovery/discover.js';
import { knownRuleIds, type Ruleset } from '../rules/ruleset.js';
import { applyPolicy } from './apply-policy.js';
import { maskerFor, maskReport } from '../reporting/secrets.js';
import { reportSources } from '../reporting/sources.js';
import { today } from '../system/today.js';
import { hasAdHocPlans } from '../discovery/ad-hoc-plans.js';
import type { RunOptions } from '../options.js';
import type { AnalysisHooks } from '../analyze.js';
import { withIncludes } from '../../runbooks/open.js';

/** The report that may be shown: with the policy applied, and without credentials. */
export function finalReport(...inputs: Parameters<typeof unmaskedReport>): ReturnType<typeof unmaskedReport> {
  const result = unmaskedReport(...inputs);
  return { ...result, report: maskReport(result.report, result.sources.mask) };
}

/** Applies the configuration, ignore comments and baselines. `wrong`: a configuration is invalid. Never print this report. */
export function unmaskedReport(
  checked: Checked,
  { parsed, problems, asked, notes }: DiscoveredInputs,
  config: Configuration,
  known: Ruleset,
  paths: readonly string[],
  options: RunOptions,
  { baseline = true, since, desired }: AnalysisHooks = {},
  clusters?: ReturnType<typeof assignClusters>,
): {
  readonly report: Report;
  readonly sources: ReturnType<typeof reportSources>;
  readonly wrong: boolean;
  readonly accepted: readonly Baseline[];
  readonly texts: readonly Source[];
} {
  const inputs = new Set(parsed.map(({ file }) => file));
  const manifests = desired?.sources.filter(({ file }) => !inputs.has(file)) ?? [];
  const hazards =
    desired?.findings(known.rules).filter(({ rule }) => options.only?.some((pattern) => matches(pattern, rule)) ?? true) ?? [];
  const read = [...withIncludes(parsed), ...manifests].map(suppressionsOf);
  const comments = read.flatMap(({ suppressions }) => suppressions);
  const names = knownRuleIds(known);
  const accepted = baseline && !options.noIgnores ? loadBaselines(config.all()) : undefined;
  const wrong = [...config.problems(), ...unknownRulesInConfig(config.all(), names), ...(accepted?.problems ?? [])];
  const day = options.today ?? today();
  const stale = parsed.flatMap((one) => staleFacts(one, day, config.of(relativeToCwd(one.file)).staleFactsAfter));
  const isWhole = ({ place }: Entry) => coversSuppression({ by: 'config', rules: [], place }, paths, asked, options);
  const amiss = [
    ...(notes ?? []),
    ...unusedOverrides(
      config.idle([...[...parsed, ...manifests].map(({ file }) => relativeToCwd(file)), ...(desired?.files ?? [])]).filter(isWhole),
    ),
    ...stale,
    ...read.flatMap(({ findings }) => findings),
    ...unknownRulesInComments(comments, names),
    ...lockViolations(config.all()),
    ...(accepted && since ? grownBaselines(loadBaseBaselines(since, accepted), [...accepted.by.values()]) : []),
  ];
  const configs = [...config.parsed(), ...(accepted?.parsed ?? [])];
  const sources = reportSources(parsed, checked.sources, [...configs, ...manifests], maskerFor(parsed, checked.played));
  // Other shards report their own clusters.
  const isOurs = ({ cluster }: Finding) =>
    cluster === undefined || !clusters || clusters.own.has(cluster) || !clusters.all.includes(cluster);
  const findings = [
    ...checked.report.findings.map((finding) => relocateDrillFinding(desired?.relocate(finding) ?? finding, config)),
    ...hazards.filter(isOurs),
  ];
  const own = {
    ...checked,
    report: { ...checked.report, findings: desired ? findings.map(desired.withCommentPlaces) : findings },
  };
  const report = applyPolicy(own, [...problems, ...wrong, ...amiss].filter(isOurs), {
    configuration: config,
    comments: comments.filter(({ rules }) => rules.some((rule) => names.some((name) => matches(rule, name)))),
    ignores: !(options.noIgnores ?? false),
    today: day,
    ...(accepted && { baselines: accepted }),
    locate: sources.locate,
    home: (rule) => known.homes.get(rule),
    // An unknown rule is already reported as such.
    isFullyChecked: (one) =>
      one.rules.some((rule) => names.some((name) => matches(rule, name))) &&
      coversSuppression(one, paths, asked, options) &&
      (desired?.isComplete || !one.rules.some(isManifestRule)),
  });
  return {
    report,
    sources,
    wrong: wrong.length > 0,
    accepted: [...(accepted?.by.values() ?? [])],
    texts: [...withIncludes(parsed), ...configs].map(({ source }) => source),
  };
}

/** The findings of these rules are known only if the manifests were rendered. */
export const isManifestRule = (rule: string): boolean => rule.startsWith('manifest/');

/** Whether the run covered everything that a suppression could match, so that it can be reported as unused. */
export function coversSuppression(
  one: Suppression,
  paths: readonly string[],
  asked: ReadonlySet<string>,
  { only, inventory, config, run, drill, changedSince: since }: RunOptions,
): boolean {
  if (hasAdHocPlans({ run, drill })) return false;
  if (only !== undefined || inventory !== undefined || (since !== undefined && one.by !== 'comment') || one.rules.some(isNeverHidden))
    return false;
  if (one.by === 'comment') return asked.has(one.place.file);
  const folder = one.place.file.includes('/') ? one.place.file.slice(0, one.place.file.lastIndexOf('/')) : '';
  const given = paths.length === 0 ? ['.'] : paths;
  const isBelow = (path: string) =>
    path === '.'
      ? config !== undefined || (folder !== '..' && !folder.startsWith('../') && !isAbsolute(folder))
      : folder === path || folder.startsWith(`${path}/`);
  return given.some((path) => isBelow(relativeToCwd(path)));
}
