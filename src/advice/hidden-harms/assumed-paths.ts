/** On an assumed cluster, other branches and recoveries count with their errors alone. The rest depends on the invented cluster. */
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { uniqueBy } from '../../model/collections.js';
import { placeKey } from '../../model/place.js';
import type { Finding } from '../../model/finding.js';
import { actionsOf, type Pair } from '../../model/plan.js';
import { isStepOf, withCondition } from '../../model/recovery.js';
import { causesOf } from '../../model/timeline.js';
import type { Linted } from '../mitigations/rechecked.js';
import { findingsOfOtherBranches } from './other-branches.js';
import { harmfulRecoveries } from './recoveries.js';

const isGeneralError = ({ severity, rule, impacts }: Finding): boolean => severity === 'error' && (!impacts || rule.startsWith('outage/'));

/** The assumed cluster can spare an API server or an etcd member. Whether the real one can depends on its load balancer and its health. */
function serversLeftStopped({ plan, inventory }: Pair): Finding[] {
  return (plan.recoveries ?? []).flatMap(({ condition, steps, stepIds, doubt }) => {
    if (condition.isBranch) return [];
    const own = actionsOf(steps).filter(({ id, component = '' }) => isStepOf(id, stepIds) && /apiserver|etcd/.test(component));
    const lastSteps = new Map(own.flatMap((step) => (step.nodes?.names ?? ['']).map((node) => [`${step.component} ${node}`, step])));
    const stop = lastSteps.values().find(({ operation }) => operation === 'stop');
    if (!stop) return [];
    const message = `the steps from here on leave ${stop.component} stopped`;
    return withCondition({ ...doubt, plan: plan.name, cluster: inventory.name, message }, condition);
  });
}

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
  const harmful = yield* harmfulRecoveries(pair, written, errorsOf);
  const afterFailures = uniqueBy([...harmful, ...serversLeftStopped(pair)], ({ evidence }) => placeKey(evidence[0].place));
  const questions = afterFailures.map((finding): Finding => ({ ...finding, doubt: { ...finding.doubt, isAlwaysAsked: true } }));
  return [...questions, ...(yield* findingsOfOtherBranches(pair, written, errorsOf))];
}
