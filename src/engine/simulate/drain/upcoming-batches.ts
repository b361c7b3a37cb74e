import { increment } from '../../../kubernetes/scheduler/pod-counts.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { Step } from '../../../model/plan.js';
import type { Population } from '../nodes/population.js';
import { batchesOf } from '../plan/batches.js';

type Hosts = readonly string[];

/** The batches of several hosts that the plan has yet to drain. */
export interface UpcomingBatches {
  readonly next: (host: string) => Hosts | undefined;
  /** The next batch of each of these hosts. */
  readonly of: (hosts: Iterable<string>) => ReadonlySet<Hosts>;
  /** The host's next drain has begun. */
  readonly advance: (host: string) => void;
}

/** The project's own threshold: if it is less likely that one batch has all pods of a workload, that is not explored. */
export const NEGLIGIBLE_PROBABILITY = 0.02;

/** The probability that the batch of a workload's first pod has all others too, each on its own node. */
export function probabilityAllInBatch(pods: number, batchSize: number, nodes: number): number {
  let probability = 1;
  for (let other = 1; other < pods && probability > 0; other++) probability *= Math.max(0, batchSize - other) / Math.max(1, nodes - other);
  return probability;
}

export function createUpcomingBatches(inventory: Inventory, population: Population): UpcomingBatches {
  const byHost = batchesByHost(population)(inventory);
  const begun = new Map<string, number>();
  const upcoming = new Map<string, Hosts | undefined>();
  for (const [host, batches] of byHost) upcoming.set(host, batches[0]);
  return {
    next: (host) => upcoming.get(host),
    of(hosts) {
      const batches = new Set<Hosts>();
      for (const host of byHost.size > 0 ? hosts : []) {
        const batch = upcoming.get(host);
        if (batch) batches.add(batch);
      }
      return batches;
    },
    advance: (host) => void upcoming.set(host, byHost.get(host)?.[increment(begun, host, 1)]),
  };
}

const drainsEachNode = (steps: readonly Step[]): boolean =>
  steps.some((step) => (step.kind === 'action' ? step.action === 'drain' && step.nodes === undefined : drainsEachNode(step.steps)));

/** In the order of the plan, computed once for all runs. */
const batchesByHost = memoize((population: Population) =>
  memoize((inventory: Inventory): ReadonlyMap<string, readonly Hosts[]> => {
    const found = new Map<string, Hosts[]>();
    const visit = (step: Step): void => {
      const drains = step.kind === 'each' ? drainsEachNode(step.steps) : step.kind === 'action' && step.action === 'drain';
      if ('nodes' in step && step.nodes && drains)
        for (const { hosts } of batchesOf(inventory, population, step.nodes, step.batch))
          if (hosts.length > 1) for (const host of hosts) found.getOrInsertComputed(host, (): Hosts[] => []).push(hosts);
      if (step.kind !== 'action') step.steps.forEach(visit);
    };
    population.steps.forEach(visit);
    return found;
  }),
);
