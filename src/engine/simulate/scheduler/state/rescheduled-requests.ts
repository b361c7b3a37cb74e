import type { Amounts } from '../../../../kubernetes/quantity.js';
import { increment } from '../../../../kubernetes/scheduler/pod-counts.js';
import { memoize } from '../../../../model/memoize.js';
import type { RunningPod } from '../../workload/pod-set.js';
import type { Zones } from '../types.js';
import { addAmounts, type SpareCapacity, type Totals } from './node-capacity.js';

/** Rescheduled pods with equal requests. */
interface Arrivals {
  readonly requests: Amounts;
  onHosts: number;
  onGroupNodes: number;
  /** Those on group nodes that were restricted to a zone. */
  readonly byZone: Map<string, number>;
}

const keyOf = memoize((requests: Amounts) => JSON.stringify(requests));

/** Pods that may run in any zone do not count against particular zones, because they could use the others. */
const onGroupNodesIn = ({ onGroupNodes, byZone }: Arrivals, zones: Zones | undefined): number =>
  zones ? [...zones].reduce((sum, zone) => sum + (byZone.get(zone) ?? 0), 0) : onGroupNodes;

/** Estimates how much capacity rescheduled pods use on group nodes, where their exact nodes are unknown. */
export class RescheduledRequests {
  readonly #arrivals = new Map<string, Arrivals>();

  add(requests: Amounts, { host, zone }: RunningPod, change: 1 | -1): void {
    const arrivals = this.#arrivals.getOrInsertComputed(keyOf(requests), () => ({
      requests,
      onHosts: 0,
      onGroupNodes: 0,
      byZone: new Map(),
    }));
    arrivals[host === undefined ? 'onGroupNodes' : 'onHosts'] += change;
    if (host === undefined && zone !== undefined) increment(arrivals.byZone, zone, change);
  }

  /** Their total requests on group nodes. */
  used(zones: Zones | undefined): Amounts {
    const totals: Totals = {};
    for (const arrivals of this.#arrivals.values()) addAmounts(totals, arrivals.requests, onGroupNodesIn(arrivals, zones));
    return totals;
  }

  /** How many of them request at least as much as a pod. Hosts count only without `zones`. */
  countAtLeast(requests: Amounts, zones: Zones | undefined): number {
    return [...this.#arrivals.values()]
      .filter((arrivals) => Object.keys(requests).every((name) => (arrivals.requests[name] ?? 0) >= requests[name]!))
      .reduce((sum, arrivals) => sum + (zones ? 0 : arrivals.onHosts) + onGroupNodesIn(arrivals, zones), 0);
  }

  /** Whether a pod fits on a group node however the others are distributed. `share` of the nodes is schedulable. */
  leaveSpaceFor(requests: Amounts, spare: SpareCapacity, share: number, zones: Zones | undefined): boolean {
    if (spare.slots * share - this.#usedSlots(requests, spare, zones) >= 1) return true;
    // To fill a node, they must use more of some resource than it has free beside the pod.
    const used = this.used(zones);
    let full = 0;
    for (const name in spare.least) full += Math.floor((used[name] ?? 0) / (spare.least[name]! - requests[name]! + 1));
    return Math.floor(spare.fittingNodes * share + 1e-9) > full;
  }

  /** Each pod takes at least one slot, unless it is small enough for the remainders between the slots. */
  #usedSlots(requests: Amounts, { slots, remainder }: SpareCapacity, zones: Zones | undefined): number {
    const names = Object.keys(requests);
    const slotsFor = (amounts: Amounts, less: Amounts = {}): number =>
      Math.ceil(
        Math.max(0, ...names.map((name) => (requests[name]! > 0 ? ((amounts[name] ?? 0) - (less[name] ?? 0)) / requests[name]! : 0))),
      );
    const small: Totals = {};
    let used = 0;
    for (const arrivals of this.#arrivals.values()) {
      const count = onGroupNodesIn(arrivals, zones);
      if (count <= 0) continue;
      if (names.every((name) => name === 'pods' || (arrivals.requests[name] ?? 0) * slots <= (remainder[name] ?? 0)))
        addAmounts(small, arrivals.requests, count);
      else used += count * slotsFor(arrivals.requests);
    }
    return used + slotsFor(small, remainder);
  }
}
