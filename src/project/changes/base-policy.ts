import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { meaningOf, verdictCodeOf } from '../../engine/decision/meaning.js';
import { summarize, orderFindings } from '../../engine/judge/findings/order.js';
import { decideRun } from '../../engine/policy/outcome.js';
import { LOWERED_RULE, thresholdsUnder } from '../../engine/policy/thresholds.js';
import type { ReportedFinding } from '../../model/finding.js';
import { lacksCluster } from '../../model/report.js';
import { CLEAN, type VerdictCode } from '../../model/verdict.js';
import { known } from '../../input/read/draft.js';
import { problem } from '../../input/read/explain/problem.js';
import { plural } from '../../model/list.js';
import { withBaseConfiguration, type BaseConfiguration } from '../config/base-config.js';
import { baselinePath } from '../config/baselines.js';
import { loadConfiguration } from '../config/settings.js';
import type { Settings } from '../../engine/policy/settings.js';
import { relativeToCwd } from '../discovery/files.js';
import { drillFiles } from '../discovery/drills.js';
import { type Analysis, type AnalysisHooks, analyzeProject } from '../analyze.js';
import type { Progress } from '../../model/progress.js';
import { inFolder } from './load-side.js';
import { checkOutRevision } from './checkout.js';
import { changedFileMatcher } from './affected-inputs.js';
import type { RunOptions } from '../../model/options.js';
import { uniqueProblems } from '../results.js';

/** A change cannot relax its own check, so `diff` and `lint --changed-since` analyze its files again with these hooks. */
export function basePolicyHooks(base: BaseConfiguration, { baselines }: Analysis): AnalysisHooks {
  const baselineFiles = [...baselines.map(({ file }) => file), baselinePath(base.settingsOf('.'))];
  return {
    overrideConfiguration: (current) => withBaseConfiguration(current, base),
    // A first baseline accepts existing findings, not those that the same change introduces.
    appliesBaselines: baselineFiles.some((file) => existsSync(resolve(base.folder, file))),
  };
}

/** Whether a finding under the previous configuration counts. Errors of that configuration itself do not, and neither do notes on ignores. */
export function isKeptFromBase({ rule, plan, doubtId }: ReportedFinding): boolean {
  if (rule.startsWith('suppression/')) return rule === 'suppression/grown';
  return !rule.startsWith('input/') || doubtId !== undefined || plan !== undefined;
}

/**
 * If a change edits both the configuration and other files, also checks those files under the previous configuration and adds what fails
 * only there. A change to the configuration alone is checked under the new one.
 */
export async function enforceBasePolicy(
  current: Analysis,
  paths: readonly string[],
  options: RunOptions,
  progress: Progress,
  hooks: Pick<AnalysisHooks, 'desired' | 'assumesClusters'>,
): Promise<Analysis> {
  const { since } = current;
  if (!since) return current;
  const isPolicyFile = policyFileMatcher(current, since.files);
  const others = since.files.filter((file) => !isPolicyFile(file));
  if (others.length === 0 || others.length === since.files.length) return current;
  const checkout = checkOutRevision(since.base, true);
  try {
    const baseConfig = loadBaseConfiguration(checkout.folder, checkout.root, options.config);
    const files = others.filter((file) => !drillFiles(baseConfig.settingsOf(file)).includes(file));
    if (files.length === 0) return current;
    const { changedSince: _, ...rest } = options;
    const underBasePolicy = await analyzeProject(paths, rest, progress, {
      ...hooks,
      ...basePolicyHooks(baseConfig, current),
      since: { ...since, files },
      wholeChange: since,
      mitigations: false,
      diagnoses: true,
    });
    const result = lacksCluster(underBasePolicy.report) ? withoutRequestedClusters(current) : current;
    const { report } = result;
    const failing = ({ report: own, configuration: config }: Analysis): ReportedFinding[] =>
      decideRun(own, { thresholdsAt: thresholdsUnder({ options, config }) }).failing.filter(isKeptFromBase);
    const failingNow = new Set(failing(result).map(keyOf));
    const failingBefore = failing(underBasePolicy).filter((finding) => !failingNow.has(keyOf(finding)));
    const ruleProblems = uniqueProblems([...result.ruleProblems, ...underBasePolicy.ruleProblems]);
    const open = new Set(report.findings.map((finding) => `${finding.severity}${keyOf(finding)}`));
    const isOpen = (finding: ReportedFinding): boolean => open.has(`${finding.severity}${keyOf(finding)}`);
    const { findings: ofBase, timelines } = underBasePolicy.report;
    const hidden = ofBase.flatMap((finding): ReportedFinding[] => {
      if (!isKeptFromBase(finding) || isOpen(finding) || failingNow.has(keyOf(finding))) return [];
      const verdict = verdictCodeOf(finding, timelines);
      if (failingBefore.includes(finding)) return [lowered(finding, verdict)];
      return verdict === CLEAN ? [] : [{ ...finding, severity: 'info', verdict }];
    });
    const more = [...hidden, ...underLimit(failingBefore.filter(isOpen))];
    if (more.length === 0) return { ...result, ruleProblems };
    const findings = orderFindings([...report.findings.map(({ causeOf: _cause, ...finding }) => finding), ...more], report.timelines);
    const own = new Set(result.parsed.map(({ file }) => file));
    const { sources } = result;
    return {
      ...result,
      ruleProblems,
      report: { ...report, findings, summary: { ...report.summary, ...summarize(findings) } },
      sources: {
        ...sources,
        locate: (place) => (own.has(place.file) ? sources : underBasePolicy.sources).locate(place),
        line: (file, n) => sources.line(file, n) ?? underBasePolicy.sources.line(file, n),
      },
    };
  } finally {
    checkout.remove();
  }
}

/** A change that removes a snapshot cannot itself ask for the assumed cluster. */
function withoutRequestedClusters({ report, ...analysis }: Analysis): Analysis {
  const timelines = report.timelines.map((timeline) =>
    timeline.assumed ? { ...timeline, assumed: { ...timeline.assumed, isRequested: false } } : timeline,
  );
  return { ...analysis, report: { ...report, timelines } };
}

/** Matches the changed files that set the policy: configurations, baselines, drills, custom rules and .gitignore. */
function policyFileMatcher({ configuration: config }: Analysis, files: readonly string[]): (file: string) => boolean {
  const isConfigured = changedFileMatcher(config.parsed().map(({ file }) => relativeToCwd(file)));
  const folders = config.all().flatMap(({ rules }) => rules);
  const drills = config.all().flatMap(drillFiles);
  const terms = files.filter(
    (file) =>
      /^(?:premortem(?:\.ya?ml|-baseline\.json)|\.gitignore)$/.test(basename(file)) ||
      isConfigured(file) ||
      drills.includes(file) ||
      folders.some((folder) => file.startsWith(`${folder}/`)),
  );
  return (file) => terms.includes(file);
}

/** Loads the configuration of a checkout, in which files have the same relative paths as here. */
function loadBaseConfiguration(folder: string, root: string, named: string | undefined): BaseConfiguration {
  // If the named configuration did not exist then, use the current one.
  const config = loadConfiguration(named === undefined || existsSync(resolve(folder, named)) ? named : resolve(named), root);
  const baselineFiles = new Map<string, Settings>();
  return {
    folder,
    settingsOf: (file) => baselineFiles.getOrInsertComputed(file, () => inFolder(folder, () => config.of(file))),
  };
}

const keyOf = ({ rule, plan, cluster, message, evidence: [{ place }] }: ReportedFinding): string =>
  JSON.stringify([rule, plan, cluster, message, place.file, place.pointer]);

/** Summarizes the reported findings that fail only under the previous threshold, at the most severe one. */
function underLimit([first, ...more]: readonly ReportedFinding[]): ReportedFinding[] {
  if (!first) return [];
  const [{ place }] = first.evidence;
  const message = `${plural(more.length + 1, 'finding')} ${more.length === 0 ? 'fails' : 'fail'} under the failOn threshold from before this change, starting with ${first.rule}`;
  const summary = problem(LOWERED_RULE, place, { message, identity: first.rule }, 'fails under the previous threshold', first.severity);
  return [{ ...summary, verdict: CLEAN }];
}

/** Wraps a finding of the previous configuration in another rule, so that the change's settings for its own rule cannot hide it. */
function lowered(finding: ReportedFinding, verdict: VerdictCode): ReportedFinding {
  const { rule, message, identity = message, plan, cluster, remediation, steps, count } = finding;
  return known<ReportedFinding>({
    rule: LOWERED_RULE,
    severity: finding.severity,
    meaning: meaningOf(finding),
    verdict,
    confidence: finding.confidence,
    message: `${message} [${rule}]: reported under the configuration before this change`,
    identity: `${identity} [${rule}]`,
    evidence: finding.evidence,
    references: finding.references,
    plan,
    cluster,
    remediation,
    steps,
    count,
  });
}
