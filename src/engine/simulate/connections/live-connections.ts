import { addDetached, noDetachedClients } from './detached-clients.js';
import { type Flows, type FlowTable, NEGLIGIBLE_NODES } from './flows.js';

type LiveConnections = Pick<Flows, 'connect' | 'targets' | 'spread' | 'takeLive' | 'move' | 'fullest'>;

export function liveConnections(table: FlowTable): LiveConnections {
  const { groups, backends: names, live } = table;
  const numbers = new Map<string, number>();
  /** A scratch row for `fullest`. */
  let sums: Float64Array = NONE;

  function numberOf(backend: string): number {
    if (!numbers.has(backend)) numbers.set(backend, names.push(backend) - 1);
    return numbers.get(backend)!;
  }

  return {
    connect(slot, backend, weight) {
      const number = numberOf(backend);
      rowOf(table, slot)[number]! += weight;
    },
    targets(backends) {
      const ranges: [number, number][] = [];
      let [first, next] = [0, 0];
      for (const backend of backends) {
        const number = numberOf(backend);
        if (number !== next) {
          if (next > first) ranges.push([first, next - 1]);
          first = number;
        }
        next = number + 1;
      }
      if (next > first) ranges.push([first, next - 1]);
      return { count: backends.length, ranges };
    },
    spread({ slots, weights }, { count, ranges }) {
      for (let at = 0; at < slots.length; at++) {
        const slot = slots[at]!;
        if (count > 1) groups[slot >> 1]!.guessed = true;
        const each = weights[at]! / count;
        const row = rowOf(table, slot);
        for (let range = 0; range < ranges.length; range++) addTo(row, ranges[range]![0], ranges[range]![1], each);
      }
    },
    takeLive(backend, wanted) {
      const taken = noDetachedClients();
      const number = backend === undefined ? undefined : numbers.get(backend);
      if (backend !== undefined && number === undefined) return taken;
      for (let slot = 0; slot < live.length; slot++) {
        if (wanted && !wanted(groups[slot >> 1]!)) continue;
        const row = live[slot]!;
        let weight = 0;
        if (number === undefined) {
          for (let each = 0; each < row.length; each++) weight += row[each]!;
          row.fill(0);
        } else if (number < row.length) {
          weight = row[number]!;
          row[number] = 0;
        }
        if (weight > NEGLIGIBLE_NODES) addDetached(taken, slot, weight);
      }
      return taken;
    },
    move(from, to) {
      for (const which of BOTH) {
        live[to.slots[which]] = live[from.slots[which]]!;
        live[from.slots[which]] = NONE;
      }
    },
    fullest(component) {
      sums = grown(sums, names.length).fill(0);
      for (let slot = 0; slot < live.length; slot++) {
        if (groups[slot >> 1]!.component !== component) continue;
        const row = live[slot]!;
        for (let number = 0; number < row.length; number++) sums[number]! += row[number]!;
      }
      let most = 0;
      for (let number = 1; number < sums.length; number++) if (sums[number]! > sums[most]! + NEGLIGIBLE_NODES) most = number;
      return sums.length > 0 && sums[most]! > NEGLIGIBLE_NODES ? { backend: names[most]!, weight: sums[most]! } : undefined;
    },
  };
}

/** A slot's row of live connections, grown to cover every backend. */
export function rowOf({ live, backends }: FlowTable, slot: number): Float64Array {
  const row = live[slot]!;
  return row.length >= backends.length ? row : (live[slot] = grown(row, backends.length));
}

export const NONE = new Float64Array(0);
const BOTH = [0, 1] as const;

export function grown(row: Float64Array, length: number): Float64Array {
  if (row.length >= length) return row;
  const next = new Float64Array(length);
  next.set(row);
  return next;
}

/** Adds `each` to an inclusive range. Unrolled, because long plans spend most of their time here and V8 does not unroll it. */
function addTo(row: Float64Array, first: number, last: number, each: number): void {
  let at = first;
  for (; at + 3 <= last; at += 4) {
    row[at]! += each;
    row[at + 1]! += each;
    row[at + 2]! += each;
    row[at + 3]! += each;
  }
  for (; at <= last; at++) row[at]! += each;
}
