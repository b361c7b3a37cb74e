/** The health checks of the control plane whose failure does not keep the plan from stopping the next member. */
import { distributionOn } from '../../../kubernetes/platforms/components.js';
import { hasTrait } from '../../../model/actions.js';
import { findNode, type Inventory, isControlPlane, isEtcdMachine } from '../../../model/inventory.js';
import { NodeSet } from '../../../model/node-set.js';
import { type ActionStep, actionsOf, everyStep, type Gate, type Pair, type Plan } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { partsOf } from './targets.js';

export const isHealthCheck = (gate: Gate): boolean => gate === 'etcd-healthy' || gate === 'apiserver-ready';

/** The service of a distribution, such as k3s, contains both etcd and the API server. */
export function interruptsMember({ action, component, fault, operation }: ActionStep): boolean {
  if (fault || operation === 'start') return false;
  if (hasTrait(action, 'stopsHost')) return true;
  const isOfMember = component === 'etcd' || component === 'kube-apiserver' || distributionOn(component) !== undefined;
  return hasTrait(action, 'restartsProcess') && isOfMember;
}

export function isMemberHost(inventory: Inventory, name: string): boolean {
  const node = findNode(inventory, name);
  return node ? isControlPlane(node) : isEtcdMachine(inventory, name);
}

/** The gates of a group are not in the timeline, and they always hold the plan. */
function idsInGatedGroups({ steps }: Plan): Set<string> {
  const groups = everyStep(steps).filter((step) => step.kind !== 'action' && step.gates.length > 0);
  return new Set(actionsOf(groups).map(({ id }) => id));
}

/**
 * By the id of a check, the step that stops another member even if the check fails.
 * Any gate between the two members that holds the plan may notice the same fault, so the checks beside it are left out.
 */
export function stopsDespiteChecks({ plan, inventory }: Pair, executions: readonly TimelineStep[]): Map<string, ActionStep> {
  const stops = new Map<string, ActionStep>();
  const gated = idsInGatedGroups(plan);
  let unproven: NodeSet | undefined;
  let ignored: string[] = [];
  for (const execution of executions) {
    const { step } = execution;
    const members = interruptsMember(step) ? partsOf(execution, inventory).filter(({ entry }) => isMemberHost(inventory, entry)) : [];
    if (members.length > 0) {
      if (unproven && !unproven.hasAll(members)) for (const id of ignored) stops.set(id, stops.get(id) ?? step);
      unproven = new NodeSet(members);
      ignored = [];
    }
    const holdsPlan = gated.has(step.id) || (step.gates.length > 0 && step.continueAfter === undefined);
    if (holdsPlan) unproven = undefined;
    else if (step.gates.some(isHealthCheck)) ignored.push(step.id);
  }
  return stops;
}
