import { isAbsolute } from 'node:path';
import { relativeToCwd } from './discovery/files.js';
import { withWaitingHarms } from '../engine/judge/findings/waiting-harms.js';
import { decideRun, lacksVerdict } from '../engine/policy/outcome.js';
import { raisesDoubts, thresholdsUnder } from '../engine/policy/thresholds.js';
import { enforceBasePolicy } from './changes/base-policy.js';
import { type Analysis, analyzeProject, type AnalysisHooks } from './analyze.js';
import { type Report } from '../model/report.js';
import type { RunOptions } from '../model/options.js';
import type { Progress } from '../model/progress.js';
import type { LintResult, MaskedLint } from './results.js';
import type { Views } from '../gitops/disclosure/publication.js';
import { withRepairs } from './reporting/repairs.js';
import { maskReport } from '../report/masking/secrets.js';

function scopeOf(hasManifests: boolean, isChange: boolean): Report['scope'] {
  if (hasManifests) return isChange ? 'changed manifests' : 'manifests';
  return isChange ? 'changed plans' : undefined;
}

/** A report without a simulated plan says what was checked instead. */
function withScope(analysis: Analysis, options: RunOptions, hasManifests: boolean): Analysis {
  if (options.shard || analysis.report.timelines.length > 0) return analysis;
  const scope = scopeOf(hasManifests, options.changedSince !== undefined || options.onlyRunbooks === true);
  return scope ? { ...analysis, report: { ...analysis.report, scope } } : analysis;
}

const inViews = (analysis: Analysis, { local, published }: Views): Analysis & MaskedLint => ({
  ...analysis,
  report: maskReport(analysis.report, local.mask),
  published: published && { report: maskReport(analysis.report, published.mask), sources: published.sources(withRepairs(analysis)) },
});

export type LintedProject = Analysis & MaskedLint & Pick<LintResult, 'verdict' | 'status' | 'failure'>;

/** Analyzes a project and decides whether it passes. Both the command and the library call this. */
export async function lintProject(
  paths: readonly string[],
  options: RunOptions,
  progress: Progress,
  hooks: Pick<AnalysisHooks, 'onFilesRead' | 'mitigations' | 'diagnoses' | 'edits' | 'parse' | 'root' | 'stored'> = {},
): Promise<LintedProject> {
  // These two compare the working tree with a commit. A hook adds them to its own arguments.
  if (options.staged && !options.gitops && options.changedSince === undefined) {
    const { inIndex } = await import('./changes/staged.js');
    const local = paths.map((path) => (isAbsolute(path) ? relativeToCwd(path) : path));
    return inIndex(({ root, stored }) => lintProject(local, { ...options, staged: false }, progress, { ...hooks, root, stored }));
  }
  const desired = options.gitops ? (await import('./gitops/gitops.js')).prepareLint(paths, options, progress) : undefined;
  // The exit status of a shard is decided by `merge`.
  const assumesClusters = !options.shard;
  const analysis = await analyzeProject(paths, options, progress, { diagnoses: true, ...hooks, desired, assumesClusters });
  const checked = await enforceBasePolicy(analysis, paths, options, progress, { desired, assumesClusters });
  const whole = withScope(checked, options, desired?.hasObjects ?? false);
  const settings = {
    thresholdsAt: thresholdsUnder({ options, config: whole.configuration }),
    failsOnDoubt: (file: string) => raisesDoubts(whole.configuration.of(file), options),
    failOnUnknown: options.failOnUnknown,
    touched: whole.touched,
    needsNoPlan: options.shard !== undefined,
  };
  // The report of a shard is decided again, perhaps under other thresholds.
  const mayWait = !options.shard && whole.report.findings.some(({ guessesHosts }) => guessesHosts);
  const scoped = mayWait ? { ...whole, report: withWaitingHarms(whole.report, decideRun(whole.report, settings).failing) } : whole;
  const masked = { ...scoped, report: maskReport(scoped.report, scoped.sources.mask) };
  const result = desired ? inViews(masked, desired.views) : masked;
  const outcome = decideRun(scoped.report, settings);
  const { verdict, status, failure } = outcome;
  const hasNoVerdict = result.isInvalid || lacksVerdict(scoped.report, outcome, settings.thresholdsAt);
  return { ...result, verdict: verdict.code, ...(hasNoVerdict ? { status: 2, failure: undefined } : { status, failure }) };
}
