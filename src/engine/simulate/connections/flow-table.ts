import { removeInPlace } from '../engine/lists.js';
import { addDetached, noDetachedClients } from './detached-clients.js';
import { type FlowGroup, type Flows, type FlowTable, NEGLIGIBLE_NODES } from './flows.js';
import { grown, liveConnections, NONE, rowOf } from './live-connections.js';

export function createFlows(): Flows {
  const table: FlowTable = { groups: [], backends: [], live: [], waiting: [], dead: [] };
  const { groups, backends, live, waiting, dead } = table;
  const byHost = new Map<string | undefined, FlowGroup[]>();

  function size(slot: number): number {
    const row = live[slot]!;
    let sum = waiting[slot]!;
    for (let number = 0; number < row.length; number++) sum += row[number]!;
    for (const { nodes } of dead) sum += nodes[slot] ?? 0;
    return sum;
  }

  return {
    groups,
    groupOf: (slot) => groups[slot >> 1]!,
    groupsOn: (host) => byHost.get(host) ?? [],
    open(component, nodeClass, path) {
      const first = 2 * groups.length;
      for (let slot = first; slot < first + 2; slot++) {
        live.push(NONE);
        waiting.push(0);
      }
      const group: FlowGroup = { component, nodeClass, path, slots: [first, first + 1], guessed: false };
      groups.push(group);
      byHost.set(nodeClass.host, [...(byHost.get(nodeClass.host) ?? []), group]);
      return group;
    },
    ...liveConnections(table),
    ...brokenConnections(table),
    takeShare(slot, share, lost) {
      let weight = waiting[slot]! * share;
      waiting[slot]! -= weight;
      const row = live[slot]!;
      for (let number = 0; number < row.length; number++) {
        const there = row[number]!;
        if (there === 0) continue;
        weight += there * share;
        row[number] = there - there * share;
      }
      for (const { episode, nodes } of dead) {
        const there = nodes[slot] ?? 0;
        if (there === 0) continue;
        const leaving = there * share;
        weight += leaving;
        nodes[slot] = there - leaving > NEGLIGIBLE_NODES ? there - leaving : 0;
        lost(episode, leaving);
      }
      return weight;
    },
    size,
    total: ({ slots: [fresh, restarted] }) => size(fresh) + size(restarted),
    isEmpty({ slots }) {
      for (const slot of slots) {
        if (waiting[slot]! > NEGLIGIBLE_NODES) return false;
        const row = live[slot]!;
        for (let number = 0; number < row.length; number++) if (row[number]! > NEGLIGIBLE_NODES) return false;
        for (const { nodes } of dead) if ((nodes[slot] ?? 0) > NEGLIGIBLE_NODES) return false;
      }
      return true;
    },
    renew({ slots: [fresh, restarted] }) {
      const [into, from] = [rowOf(table, fresh), live[restarted]!];
      for (let number = 0; number < from.length; number++) into[number]! += from[number]!;
      from.fill(0);
      waiting[fresh]! += waiting[restarted]!;
      waiting[restarted] = 0;
      for (const { nodes } of dead) {
        if (nodes.length <= restarted) continue;
        nodes[fresh]! += nodes[restarted]!;
        nodes[restarted] = 0;
      }
    },
    shares(component) {
      const result = new Map<string, number>();
      const count = (backend: string, weight: number) =>
        weight > NEGLIGIBLE_NODES && result.set(backend, (result.get(backend) ?? 0) + weight);
      for (let slot = 0; slot < live.length; slot++) {
        if (groups[slot >> 1]!.component !== component) continue;
        const row = live[slot]!;
        for (let number = 0; number < row.length; number++) count(backends[number]!, row[number]!);
        for (const { episode, nodes } of dead) count(episode.backend, nodes[slot] ?? 0);
      }
      return result;
    },
  };
}

function brokenConnections({ live, waiting, dead }: FlowTable): Pick<Flows, 'wait' | 'addDead' | 'takeDead' | 'takeWaiting'> {
  /** Zeroed rows for reuse, because every stop begins episodes and allocation is costly. */
  const spare: Float64Array[] = [];
  /** Whether `waiting` may be non-zero. */
  let waits = false;
  return {
    wait({ slots, weights }) {
      waits ||= slots.length > 0;
      for (let at = 0; at < slots.length; at++) waiting[slots[at]!]! += weights[at]!;
    },
    addDead({ slots, weights }, episode) {
      let own = dead.find((one) => one.episode === episode);
      if (!own) dead.push((own = { episode, nodes: spare.pop() ?? NONE }));
      const nodes = (own.nodes = grown(own.nodes, live.length));
      for (let at = 0; at < slots.length; at++) nodes[slots[at]!]! += weights[at]!;
    },
    takeDead(episode) {
      const taken = noDetachedClients();
      const own = dead.find((one) => one.episode === episode);
      if (!own) return taken;
      const { nodes } = own;
      removeInPlace(dead, own);
      for (let slot = 0; slot < nodes.length; slot++) {
        if (nodes[slot]! > NEGLIGIBLE_NODES) addDetached(taken, slot, nodes[slot]!);
        nodes[slot] = 0;
      }
      spare.push(nodes);
      return taken;
    },
    takeWaiting() {
      const taken = noDetachedClients();
      if (!waits) return taken;
      waits = false;
      for (let slot = 0; slot < waiting.length; slot++) {
        if (waiting[slot]! > NEGLIGIBLE_NODES) addDetached(taken, slot, waiting[slot]!);
        waiting[slot] = 0;
      }
      return taken;
    },
  };
}
