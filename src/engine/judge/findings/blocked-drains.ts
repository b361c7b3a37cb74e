import type { Inventory } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { placeOf } from '../../../model/place.js';
import type { Impact, Timeline } from '../../../model/timeline.js';
import { protectedWorkloads } from '../relations/budget.js';
import { addressOf } from './cause-chain.js';

const MAX_NAMES = 3;

/** Names the nodes of the blocked drains. Empty for batches, where only some of the nodes may be blocked. */
export function drainedNodesOf(impacts: readonly Impact[], { steps }: Timeline): string {
  const starts = new Set(impacts.flatMap(({ cause }) => cause.slice(0, 1).map(({ at }) => at)));
  const drains = steps.filter(({ action, from }) => action === 'drain' && starts.has(from));
  const isUnambiguous = drains.length === starts.size && drains.every(({ nodeCount }) => nodeCount === 1);
  return isUnambiguous ? firstOf([...new Set(drains.flatMap(({ nodes }) => nodes))], MAX_NAMES) : '';
}

/** Names the PodDisruptionBudgets among the causes, or their workloads if a budget is unnamed. Undefined if there are none. */
export function blockingBudgetsOf(impacts: readonly Impact[], inventory: Inventory): string | undefined {
  const causes = new Set(impacts.flatMap(({ cause }) => cause.map(({ place }) => addressOf(place))));
  const workloads = protectedWorkloads(inventory).filter(({ budget }) => causes.has(addressOf(placeOf(budget))));
  if (workloads.length === 0) return undefined;
  const allNamed = workloads.every(({ budget }) => budget.name !== undefined);
  const names = [...new Set(workloads.map(({ name, budget }) => (allNamed ? inNamespaceOf(name, budget.name!) : name)))];
  const kind = names.length === 1 ? 'PodDisruptionBudget' : 'PodDisruptionBudgets';
  return `${allNamed ? kind : `the ${kind} of`} ${firstOf(names, MAX_NAMES)}`;
}

function inNamespaceOf(workload: string, name: string): string {
  return name.includes('/') ? name : workload.slice(0, workload.indexOf('/') + 1) + name;
}
