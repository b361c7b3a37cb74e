import type { Balancer } from './balancers.js';
import { fixedSetting } from '../../../kubernetes/balancers/traits.js';
import type { Flows, FlowGroup } from '../connections/flows.js';
import type { DetachedClients } from '../connections/detached-clients.js';

/** Tracks connections that a balancer's old process keeps after a reload. They move to flow groups of their own. */
export interface Reloads {
  /** The group that a group's clients join when they reconnect. */
  readonly currentGroupOf: (group: FlowGroup) => FlowGroup;
  /** Maps clients to the slots of their current groups. */
  readonly toCurrentGroups: (taken: DetachedClients) => DetachedClients;
  /** The old process that holds the group's connections. Undefined if the current process does. */
  readonly oldProcessOf: (group: FlowGroup) => Balancer | undefined;
  /** The current and old groups of the same clients. */
  readonly family: (group: FlowGroup) => readonly FlowGroup[];
  /** Leaves all live connections of a balancer to its old process, and returns that process. */
  readonly reload: (balancer: Balancer) => Balancer;
}

/**
 * The old process serves its connections with the old settings until clients close them (HAProxy management guide, "Stopping and restarting
 * HAProxy"; nginx, "Controlling nginx"). Inferred from HAProxy's `check.c`: a stopped proxy runs no health checks, so mark-down actions do
 * not apply to these connections.
 */
export function watchReloads(flows: Flows): Reloads {
  const currentGroups = new Map<FlowGroup, FlowGroup>();
  const oldProcesses = new Map<FlowGroup, Balancer>();
  const families = new Map<FlowGroup, FlowGroup[]>();
  // Reloads are rare, and this runs for every client that connects.
  const currentGroupOf = (group: FlowGroup) => (currentGroups.size === 0 ? group : (currentGroups.get(group) ?? group));
  const currentSlotOf = (slot: number) => {
    const held = flows.groupOf(slot);
    return currentGroupOf(held).slots[slot === held.slots[0] ? 0 : 1];
  };
  return {
    currentGroupOf,
    toCurrentGroups: (taken) => (currentGroups.size === 0 ? taken : { slots: taken.slots.map(currentSlotOf), weights: taken.weights }),
    oldProcessOf: (group) => (oldProcesses.size === 0 ? undefined : oldProcesses.get(group)),
    family: (group) => families.get(currentGroupOf(group)) ?? [group],
    reload(balancer) {
      const old: Balancer = {
        ...balancer,
        isOldProcess: true,
        traits: { ...balancer.traits, closes: fixedSetting(false, balancer.traits.closes.field), detection: undefined },
      };
      for (const group of flows.groups.filter(({ path }) => path === balancer.name)) {
        if (currentGroups.has(group)) continue;
        const left = flows.open(group.component, group.nodeClass, group.path);
        flows.move(group, left);
        currentGroups.set(left, group);
        oldProcesses.set(left, old);
        families.set(group, [...(families.get(group) ?? [group]), left]);
      }
      return old;
    },
  };
}
