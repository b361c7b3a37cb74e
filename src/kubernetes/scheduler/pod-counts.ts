import type { PodTemplate } from './framework.js';
import type { Topology } from './topology.js';

/** Live counts of some workloads' pods in a topology. The maps have no entries of zero. */
export interface PodCounts {
  /** Includes terminating pods, unlike the other maps. */
  readonly boundByDomain: Map<string, number>;
  readonly byDomain: Map<string, number>;
  readonly byNode: Map<string, number>;
  /** How many domains have each number of pods. */
  readonly histogram: Map<number, number>;
  /** The workloads that have read the counts since the last change. */
  readonly readers: Set<PodTemplate>;
}

export type PodCounters = (reader: PodTemplate, workloads: readonly PodTemplate[], topology: Topology) => PodCounts;
export type PodListener = (node: string, change: 1 | -1, terminating: boolean) => void;

/** Adds to a count and returns the result. */
export function increment<K>(counts: Map<K, number>, key: K, change: number): number {
  const count = (counts.get(key) ?? 0) + change;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
  return count;
}

/**
 * Counts that are updated in constant time as pods move. `watchPods` reports a workload's current pods and every later change.
 * `onOutdated` is called for each workload whose last scheduling attempt used a count that has changed.
 */
export function createPodCounters(
  watchPods: (workload: PodTemplate, listener: PodListener) => void,
  onOutdated?: (reader: PodTemplate) => void,
): PodCounters {
  const all = new Map<Topology, Map<readonly PodTemplate[], PodCounts>>();

  function startCounting(workloads: readonly PodTemplate[], { domainByNode }: Topology): PodCounts {
    const counts: PodCounts = {
      boundByDomain: new Map(),
      byDomain: new Map(),
      byNode: new Map(),
      histogram: new Map(),
      readers: new Set(),
    };
    const listener: PodListener = (node, change, terminating) => {
      const domain = domainByNode.get(node);
      if (domain === undefined) return;
      for (const reader of counts.readers) onOutdated?.(reader);
      if (counts.readers.size > 0) counts.readers.clear();
      increment(counts.boundByDomain, domain, change);
      if (terminating) return;
      increment(counts.byNode, node, change);
      const pods = increment(counts.byDomain, domain, change);
      if (pods > 0) increment(counts.histogram, pods, 1);
      if (pods - change > 0) increment(counts.histogram, pods - change, -1);
    };
    for (const workload of workloads) watchPods(workload, listener);
    return counts;
  }

  return (reader, workloads, topology) => {
    const inTopology = all.getOrInsertComputed(topology, () => new Map<readonly PodTemplate[], PodCounts>());
    const counts = inTopology.getOrInsertComputed(workloads, () => startCounting(workloads, topology));
    counts.readers.add(reader);
    return counts;
  };
}
