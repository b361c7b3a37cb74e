import type { Budget, Inventory, Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import type { ResourceRequest } from '../../model/resource.js';
import { type Json, textAt, valuesAt } from '../../model/values.js';
import { registered } from '../../model/registry.js';
import { findResource } from './members.js';

/** The custom resource that owns an object. The group of a custom resource always has a dot. */
function customOwnerOf(content: Json): { readonly group: string; readonly label: string } | undefined {
  for (const owner of valuesAt(content, 'metadata.ownerReferences')) {
    const group = /^(.+\..+)\//.exec(textAt(owner, 'apiVersion') ?? '')?.[1];
    if (group) return { group, label: `${textAt(owner, 'kind')}.${group} ${textAt(owner, 'name')}` };
  }
  return undefined;
}

export const OWNED_BUDGETS: ResourceRequest = {
  group: 'policy',
  kind: 'PodDisruptionBudget',
  paths: [],
  when: (content) => customOwnerOf(content) !== undefined,
};

export interface OwnedBudget {
  readonly workload: Workload;
  readonly budget: Budget;
  readonly owner: string;
  /** Whether an add-on models the operator that owns the budget. */
  readonly isKnown: boolean;
}

export const budgetsOf = ({ budget, roleBudgets = [] }: Workload): Budget[] => (budget ? [budget, ...roleBudgets] : roleBudgets);

/** The PodDisruptionBudgets that a custom resource owns, once for each workload that they select. */
export const ownedBudgets = memoize((inventory: Inventory): readonly OwnedBudget[] => {
  if (!inventory.resources) return [];
  const knownGroups = new Set(registered('addons').flatMap(({ requests }) => requests.map(({ group }) => group)));
  return inventory.workloads.flatMap((workload) =>
    budgetsOf(workload).flatMap((budget) => {
      const resource = findResource(inventory, OWNED_BUDGETS, workload.namespace, budget.name ?? '');
      const owner = resource && customOwnerOf(resource.content);
      return owner ? [{ workload, budget, owner: owner.label, isKnown: knownGroups.has(owner.group) }] : [];
    }),
  );
});

const operatorBudgets = memoize(
  (inventory: Inventory): ReadonlySet<Budget> => new Set(ownedBudgets(inventory).map(({ budget }) => budget)),
);

/** Whether an operator manages a budget. Such a budget may protect data, and the operator would revert an edit. */
export const isOperatorBudget = (inventory: Inventory, budget: Budget): boolean =>
  budget.perNode === true || operatorBudgets(inventory).has(budget);
