import { FILTERS } from '../../../kubernetes/scheduler/run-filters.js';
import { type NodeCheck, STATIC_FIELDS, type StaticConstraints } from '../../../kubernetes/scheduler/framework.js';
import type { Node } from '../../../model/inventory.js';
import { memoize, memoizeRecent } from '../../../model/memoize.js';
import type { SchedulingConstraints } from '../workload/facts.js';

export const UNCONSTRAINED_POD: SchedulingConstraints = { selectorIsKnown: false };

const keysOf = memoize((constraints: SchedulingConstraints) => {
  const values = STATIC_FIELDS.map((field) => constraints[field]);
  return sharedKeys(JSON.stringify([values, constraints.selectorIsKnown, constraints.daemons]));
});
/** Most workloads have the same constraints, and a map finds an identical string without comparing it. */
const sharedKeys = memoizeRecent((key) => [key, `${key} on the control plane`] as const);

/** Pods with equal keys pass the static filters on the same nodes. */
export const constraintsKey = (facts: SchedulingConstraints, onControlPlane = false): string => keysOf(facts)[onControlPlane ? 1 : 0];

const verdictsOf = memoize((_node: Node) => new Map<string, boolean>());
/** The project's own limit for each node. Operators can pin a workload to every node, and each of them has its own key. */
const CACHED_VERDICTS = 32;

function prepare(template: SchedulingConstraints, onControlPlane: boolean): readonly NodeCheck[] {
  const { selectorIsKnown } = template;
  const pod: StaticConstraints = { template, selectorIsKnown, onControlPlane };
  return FILTERS.flatMap((filter) => (filter.kind === 'static' && filter.prepare(pod, { addedTaint: () => undefined })) || []);
}

/**
 * Whether an inventory entry passes the static filters, and runs no unlisted DaemonSet pod with a conflicting host port.
 * A verdict holds for all nodes of a group, all runs, and all workloads with the same constraints.
 */
export function staticFilter(facts: SchedulingConstraints, onControlPlane = false): (node: Node) => boolean {
  const key = constraintsKey(facts, onControlPlane);
  let checks: readonly NodeCheck[] | undefined;
  return (node) => {
    const verdicts = verdictsOf(node);
    const known = verdicts.get(key);
    if (known !== undefined) return known;
    checks ??= prepare(facts, onControlPlane);
    const passes = !checks.some((check) => check({ name: node.name, node })) && !facts.daemons?.some((one) => staticFilter(one)(node));
    if (verdicts.size < CACHED_VERDICTS) verdicts.set(key, passes);
    return passes;
  };
}
