import type { Inventory } from '../../../model/inventory.js';
import type { ScenarioChoices } from '../engine/choices.js';
import { type Clock, EVENT_RANK } from '../engine/clock.js';
import type { PodSet } from '../workload/pod-set.js';
import { coupledWorkloads } from './constrained-workloads.js';

/**
 * Pods that are evicted together reach the scheduler in any order, and one can take the only node that suits another. Where workloads
 * constrain each other, the reverse order is explored too.
 */
export function createArrivalOrder(
  inventory: Inventory,
  clock: Clock,
  choices: ScenarioChoices,
): (set: PodSet, schedule: () => void) => void {
  const coupled = coupledWorkloads(inventory);
  const arrived: (() => void)[] = [];
  const isReversed = ({ facts }: PodSet): boolean =>
    choices.fact({
      key: 'scheduling order',
      options: ['the order of eviction', 'the reverse order of eviction'],
      what: 'the order in which replacement pods are scheduled',
      clauses: [
        'replacement pods are scheduled in the order of eviction',
        'replacement pods are scheduled in the reverse order of eviction',
      ],
      place: facts.place,
    }) === 1;

  function scheduleInReverse(): void {
    for (const schedule of arrived.splice(0).reverse()) schedule();
  }

  return (set, schedule) => {
    if (!coupled.has(set.facts) || !isReversed(set)) return schedule();
    if (arrived.length === 0) clock.schedule(clock.now, EVENT_RANK.control, scheduleInReverse);
    arrived.push(schedule);
  };
}
