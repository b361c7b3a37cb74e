import type { Component } from './clients/traits.js';
import type { ClientSelection } from './connections.js';
import type { StaleEpisode } from './stale-episodes.js';
import { type Flows, type FlowGroup, NEGLIGIBLE_NODES } from './flows.js';
import type { Reloads } from '../balancer/reloads.js';
import { addDetached, type DetachedClients, noDetachedClients } from './detached-clients.js';

/** The result of detaching restarted clients from their connections. */
export interface RestartedClients {
  readonly detached: DetachedClients;
  /** Episodes with no clients left. */
  readonly emptied: ReadonlySet<StaleEpisode>;
  /** The start of the earliest episode that any of them was in. */
  readonly silentSince: number;
}

/** Detaches the clients that a restart affects: all those on the selected hosts, and a share of each selected node class. */
export function detachRestartedClients(
  flows: Flows,
  reloads: Reloads,
  component: Component | 'all',
  who: ClientSelection,
  now: number,
): RestartedClients {
  const portions = new Map<FlowGroup, number>();
  const detached = noDetachedClients();
  const emptied = new Set<StaleEpisode>();
  let silentSince = now;
  const leave = (episode: StaleEpisode, weight: number) => {
    silentSince = Math.min(silentSince, episode.at);
    episode.weight -= weight;
    if (episode.weight <= NEGLIGIBLE_NODES) emptied.add(episode);
  };
  const matches = (group: FlowGroup) => component === 'all' || group.component === component;
  for (const host of who.hosts)
    for (const group of flows.groupsOn(host).filter(matches)) {
      const [fresh, restarted] = group.slots;
      addDetached(detached, fresh, flows.takeShare(fresh, 1, leave) + flows.takeShare(restarted, 1, leave));
    }
  for (const group of who.classes.size === 0 ? [] : flows.groupsOn(undefined)) {
    const count = who.classes.get(group.nodeClass.id) ?? 0;
    if (count === 0 || !matches(group)) continue;
    const [fresh, restarted] = group.slots;
    const home = reloads.currentGroupOf(group);
    const share = portions.get(home) ?? portion(flows, reloads, home, count);
    portions.set(home, share);
    addDetached(detached, restarted, flows.takeShare(fresh, share, leave));
  }
  return { detached, emptied, silentSince };
}

/** Once a rolling step has restarted a whole class, resets it so that the next step starts from the beginning. */
export function resetRolledClasses(flows: Flows, reloads: Reloads, { slots }: DetachedClients): void {
  for (const slot of slots) {
    const group = flows.groupOf(slot);
    if (slot !== group.slots[1]) continue;
    const family = reloads.family(group);
    if (family.every((own) => flows.size(own.slots[0]) <= NEGLIGIBLE_NODES)) for (const own of family) flows.renew(own);
  }
}

/**
 * The fraction of the not yet restarted clients that a restart of `count` nodes affects. A client that runs on only some nodes of the class
 * is scaled accordingly.
 */
function portion(flows: Flows, reloads: Reloads, home: FlowGroup, count: number): number {
  const sum = (size: (group: FlowGroup) => number) => reloads.family(home).reduce((total, group) => total + size(group), 0);
  const wanted = (count * sum(flows.total)) / home.nodeClass.count;
  const notRestarted = sum((group) => flows.size(group.slots[0]));
  return Math.min(1, wanted / Math.max(1, notRestarted));
}
