import { failureReason, thresholdOf } from './policy/fail-on.js';
import { enforceBasePolicy } from './changes/base-policy.js';
import { type Analysis, analyzeProject, type AnalysisHooks } from './analyze.js';
import type { Finding } from '../model/finding.js';
import type { Report } from '../model/report.js';
import type { RunOptions } from './options.js';
import type { Progress } from './progress.js';
import type { LintResult } from './results.js';

function scopeOf(hasManifests: boolean, isChange: boolean): Report['scope'] {
  if (hasManifests) return isChange ? 'changed manifests' : 'manifests';
  return isChange ? 'changed plans' : undefined;
}

/** Analyzes a project and decides whether it passes. Both the command and the library call this. */
export async function lintProject(
  paths: readonly string[],
  options: RunOptions,
  progress: Progress,
  hooks: Pick<AnalysisHooks, 'onFilesRead'> = {},
): Promise<Analysis & Pick<LintResult, 'status' | 'failure'>> {
  const desired = options.gitops ? (await import('./gitops/gitops.js')).prepareLint(paths, options) : undefined;
  const analysis = await analyzeProject(paths, options, progress, { ...hooks, desired });
  const checked = await enforceBasePolicy(analysis, paths, options, progress, { desired });
  const scope = !options.shard && scopeOf(desired?.hasObjects ?? false, options.changedSince !== undefined);
  const result = scope && checked.report.timelines.length === 0 ? { ...checked, report: { ...checked.report, scope } } : checked;
  if (result.isInvalid) return { ...result, status: 2, failure: undefined };
  const { report, configuration, touched } = result;
  const limitOf = (finding: Finding) => thresholdOf({ options, config: configuration }, finding);
  const failure = failureReason(report, { limitOf, touched }, options.failOnUnknown ?? false);
  return { ...result, status: failure === undefined ? 0 : 1, failure };
}
