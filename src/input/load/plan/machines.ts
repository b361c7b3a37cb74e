import { registered } from '../../../model/registry.js';
import type { Inventory } from '../../../model/inventory.js';
import type { ActionStep, NodeTarget, Plan, Step } from '../../../model/plan.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import { platformDrain } from '../../runbooks/plan/pool-steps.js';

/**
 * Adds the drain that Cluster API or kops performs before deleting a machine, unless the plan drains the node itself or the machine fails
 * abruptly. Cluster API waits indefinitely, since `nodeDrainTimeout` is unset by default
 * (cluster-api.sigs.k8s.io/tasks/automated-machine-management/machine_deletions; kubernetes/kops, docs/cli/kops_rolling-update_cluster.md).
 */
export function withReplacementDrains(plan: Plan, inventory: Inventory): Plan {
  const [keeper, installer] = [inventory.controlPlane?.keeper ?? '', platformOf(inventory)?.name];
  if (!registered('platforms').some((platform) => platform.drainsBeforeReplacing?.(keeper, installer))) return plan;
  const steps = withPlatformDrains(plan.steps);
  return areSameSteps(steps, plan.steps) ? plan : { ...plan, steps };
}

const areSameSteps = (some: readonly Step[], others: readonly Step[]): boolean =>
  some.length === others.length && some.every((step, index) => step === others[index]);

function withPlatformDrains(steps: readonly Step[]): Step[] {
  const drained: (NodeTarget | undefined)[] = [];
  return steps.flatMap((step): Step[] => {
    if (step.kind !== 'action') {
      const inner = withPlatformDrains(step.steps);
      return [areSameSteps(inner, step.steps) ? step : { ...step, steps: inner }];
    }
    if (step.action === 'drain') drained.push(step.nodes);
    if (
      step.action !== 'replace' ||
      step.mode === 'abrupt' ||
      step.pool ||
      drained.some((target) => nodeTargetsOverlap(target, step.nodes))
    )
      return [step];
    return drainThenReplace(step);
  });
}

/** Expands a `replace` step into a drain followed by the replacement of the machine. */
function drainThenReplace(step: ActionStep): Step[] {
  const { id, at, nodes, batch, gates, wait, ...rest } = step;
  const drain = platformDrain(step);
  if (nodes === undefined || batch === undefined) return [{ ...drain, ...(nodes && { nodes }) }, step];
  const replace: ActionStep = { ...rest, id: `${id}/replace`, at, gates, ...(wait && { wait }), unwritten: true };
  return [{ kind: 'each', id, at, gates: [], nodes, batch, unwritten: true, steps: [drain, replace] }];
}

/** Whether two node selections share a name or have the same selector. Two absent selections both mean the loop's current batch. */
const nodeTargetsOverlap = (one: NodeTarget | undefined, other: NodeTarget | undefined): boolean =>
  one === undefined || other === undefined
    ? one === other
    : one.names.some((name) => other.names.includes(name)) || (one.names.length === 0 && JSON.stringify(one) === JSON.stringify(other));
