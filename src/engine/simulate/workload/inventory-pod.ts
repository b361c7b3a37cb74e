import type { Pod } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { WorkloadFacts } from './facts.js';

/** Fewer pods are searched instead of being indexed. */
export const MIN_INDEXED_PODS = 32;

const byName = memoize((pods: readonly Pod[]): ReadonlyMap<string, Pod> => new Map(pods.map((pod) => [pod.name, pod])));

/** The inventory's entry for a pod; undefined for one that was created during the simulation. */
export const inventoryPod = ({ pods }: WorkloadFacts, name: string): Pod | undefined =>
  pods.length < MIN_INDEXED_PODS ? pods.find((pod) => pod.name === name) : byName(pods).get(name);
