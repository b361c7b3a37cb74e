import { withAssumedClusters } from './assumed-clusters.js';
import { withDrills } from './drills.js';
import { withHiddenPlanFindings } from '../changes/hidden-plans.js';
import { affectedInputs } from '../changes/affected-inputs.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { discoverInputs } from './discover.js';
import { type DiscoveredInputs, NO_FACTS } from '../../input/load/discovered-inputs.js';
import type { Progress } from '../../model/progress.js';
import { discoverAdHocInputs } from './ad-hoc-plans.js';
import { hasAdHocPlans, type RunOptions } from '../../model/options.js';
import type { AnalysisHooks } from '../analyze.js';
import { withRunbookOptions } from './runbooks.js';
import { runbookFinder } from './folder-runbooks.js';
import { selectRunbooks } from './select-runbooks.js';
import { withUnusedFiles } from './unused-files.js';

/** The plans and drills to simulate, with the files that describe their clusters. */
export function discoverPlans(
  paths: readonly string[],
  options: RunOptions,
  config: Configuration,
  progress: Progress,
  { since, baseSettings, desired, parse, assumesClusters, findsRunbooks, stored }: AnalysisHooks = {},
): DiscoveredInputs {
  if (hasAdHocPlans(options)) return discoverAdHocInputs(paths, options, config, progress, desired);
  const named = options.onlyRunbooks ? selectRunbooks(paths, options, config, stored) : paths;
  if (options.onlyRunbooks && named.length === 0) return NO_FACTS;
  const filter = { ...(findsRunbooks && { findRunbooks: runbookFinder(baseSettings, stored) }), ...(desired ?? { parse }) };
  const found = withRunbookOptions(discoverInputs(named, options.inventory, config, progress, baseSettings, filter), options);
  const selected = since ? withHiddenPlanFindings(affectedInputs(found, config, since), found, paths, since) : found;
  const plans = withDrills(desired?.overlay(selected) ?? selected, config, named, baseSettings);
  const all = desired ? { ...plans, parsed: [...plans.parsed, ...desired.extraPlans(plans, config)] } : plans;
  const inputs = (since ?? desired) ? all : withUnusedFiles(all);
  return assumesClusters ? withAssumedClusters(inputs, options, config) : inputs;
}
