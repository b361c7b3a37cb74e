/** Turns a change of a PodDisruptionBudget or of a webhook's failure policy into a `configure` step, for an input that lacks the object. */
import { dnsWorkload } from '../../../../kubernetes/procedure/site.js';
import { matchesSelectorString } from '../../../../kubernetes/selector.js';
import type { CommandEffects, PolicyChange } from '../../../../model/effects.js';
import { type Inventory, isDns, type Workload } from '../../../../model/inventory.js';
import { token } from '../../../../model/place.js';
import type { Plan } from '../../../../model/plan.js';
import { hasUnknown } from '../../../../source/shell.js';
import { inferredEffects, rewriteActions, simulatedAs } from './rewrite.js';
import { referenceOf } from './workloads.js';

type Settings = Readonly<Record<string, unknown>>;
type BudgetChange = Extract<PolicyChange, { kind: 'budget' }>;

/** Each workload with the path of its budget. */
function budgetOwners(inventory: Inventory): (Workload & { readonly path: string })[] {
  const { dns, workloads } = inventory;
  const own = dnsWorkload(inventory);
  const others = workloads.filter((workload) => !dns || !isDns(workload, dns));
  return [
    ...(own ? [{ ...own, ...(dns?.budget && { budget: dns.budget }), path: 'dns/budget' }] : []),
    ...others.map((one) => ({ ...one, path: `workloads/${one.namespace === undefined ? one.name : referenceOf(one)}/budget` })),
  ];
}

/** A new budget is simulated only for exactly one workload that has none. */
function budgetSettings({ name, namespace = 'default', selector, limits }: BudgetChange, inventory: Inventory): Settings | undefined {
  const neighbours = budgetOwners(inventory).filter((workload) => (workload.namespace ?? 'default') === namespace);
  const named = neighbours.filter(({ budget }) => budget?.name?.split('/').at(-1) === name);
  const owners = selector === undefined ? named : neighbours.filter(({ labels }) => !labels || matchesSelectorString(labels, selector));
  const [first] = owners;
  if (!first || owners.some(({ budget, roleBudgets }) => budget?.perNode || roleBudgets)) return undefined;
  if (selector !== undefined && (owners.length > 1 || named.length > 0 || first.budget || !first.labels)) return undefined;
  const entries = owners.map(({ path, budget }) => {
    const fields = Object.entries({ name, ...budget, ...limits, at: null }).filter(([, value]) => value !== null);
    return [path, Object.fromEntries(fields)] as const;
  });
  // The API server refuses a budget with both limits.
  return entries.every(([, budget]) => 'minAvailable' in budget !== 'maxUnavailable' in budget) ? Object.fromEntries(entries) : undefined;
}

/** The `set` of the step that a command stands for. Undefined unless the inventory has what the command changes. */
export function policySettings({ calls, flow }: CommandEffects, inventory: Inventory): Settings | undefined {
  const [call, ...others] = calls.filter(({ effect, immediate }) => effect.kind !== 'log' && !(effect.kind === 'read-only' && immediate));
  const policy = call?.policy;
  if (!policy || others.length > 0 || flow !== 'sequential' || hasUnknown(JSON.stringify(policy))) return undefined;
  if (policy.kind === 'budget') return budgetSettings(policy, inventory);
  const [webhook, twin] = inventory.webhooks.filter(({ name }) => name === policy.name);
  if (!webhook || twin || (webhook.kind ?? 'Validating').toLowerCase() !== policy.phase) return undefined;
  return { [`webhooks/${token(policy.name)}/failurePolicy`]: policy.failurePolicy };
}

export const withPolicyChanges = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step) => {
    const set = policySettings(inferredEffects(step), inventory);
    return set && [simulatedAs(step, { action: 'configure', set })];
  });
