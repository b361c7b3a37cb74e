/** On an assumed cluster, other branches and recoveries count with their errors alone. The rest depends on the invented cluster. */
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import type { Finding } from '../../model/finding.js';
import type { Pair } from '../../model/plan.js';
import { causesOf } from '../../model/timeline.js';
import type { Linted } from '../mitigations/rechecked.js';
import { findingsOfOtherBranches } from './other-branches.js';
import { harmfulRecoveries } from './recoveries.js';

const isGeneralError = ({ severity, rule, impacts }: Finding): boolean => severity === 'error' && (!impacts || rule.startsWith('outage/'));

/** `lint` makes one run. A harmful recovery is a question, as it is with a snapshot. */
export function* harmsOfOtherPaths(
  pair: Pair,
  written: Linted,
  lint: (changed: Pair) => SimulationTask<Linted>,
): SimulationTask<Finding[]> {
  function* errorsOf(changed: Pair): SimulationTask<Linted> {
    const { timeline, findings } = yield* lint(changed);
    const errors = findings.filter(isGeneralError).map((finding) => ({ ...finding, causes: causesOf(finding, timeline) }));
    return { timeline, findings: errors };
  }
  const afterFailures = yield* harmfulRecoveries(pair, written, errorsOf);
  const questions = afterFailures.map((finding): Finding => ({ ...finding, doubt: { ...finding.doubt, isAlwaysAsked: true } }));
  return [...questions, ...(yield* findingsOfOtherBranches(pair, written, errorsOf))];
}
