import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { type ActionStep, actionsOf, type Plan, type Step } from '../../../model/plan.js';
import { isControlRole } from '../../../model/targets.js';

/**
 * Marks the added nodes that join the control plane: by the step's role, or else because they become members of an API balancer or are
 * named like control-plane nodes only (`cp-2` next to `cp-1`).
 */
export function withJoiningServers(plan: Plan, inventory: Inventory): Plan {
  const actions = actionsOf(plan.steps);
  if (!actions.some(({ action }) => action === 'add')) return plan;
  const apiLbs = new Set(inventory.loadBalancers.flatMap(({ name, fronts }) => (fronts === 'kube-apiserver' ? [name] : [])));
  const members = new Set(
    actions.flatMap(({ action, operation, loadBalancer, member }) =>
      action === 'lb-member' && operation === 'enable' && member !== undefined && (loadBalancer === undefined || apiLbs.has(loadBalancer))
        ? [member]
        : [],
    ),
  );
  const serverStems = new Set<string>();
  const workerStems = new Set<string>();
  for (const node of inventory.nodes)
    (isControlPlane(node) ? serverStems : workerStems).add(node.count === undefined ? hostNameStem(node.name) : node.name);
  const isServer = (name: string) => members.has(name) || (serverStems.has(hostNameStem(name)) && !workerStems.has(hostNameStem(name)));
  const markServers = (step: ActionStep): ActionStep => {
    const { role, nodes } = step;
    if (step.action !== 'add' || !nodes) return step;
    const servers = nodes.names.filter(
      (name) => findNode(inventory, name) === undefined && (role === undefined ? isServer(name) : isControlRole(role)),
    );
    return servers.length === 0 ? step : { ...step, servers };
  };
  const walk = (step: Step): Step => (step.kind === 'action' ? markServers(step) : { ...step, steps: step.steps.map(walk) });
  return { ...plan, steps: plan.steps.map(walk) };
}

/** A name without its number or letter: `cp` for cp-2 and cp-b, `cp.example.com` for cp2.example.com. */
const hostNameStem = (name: string): string => name.replace(/(?:-?\d+|-[a-z])(?=\.|$)/, '');
