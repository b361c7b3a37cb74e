/**
 * Clients removed from their connections, as expected node counts by flow slot. Parallel arrays avoid allocating a pair for every class of
 * client at every stop.
 */
export interface DetachedClients {
  readonly slots: readonly number[];
  readonly weights: readonly number[];
}

export interface DetachedClientsBuilder extends DetachedClients {
  readonly slots: number[];
  readonly weights: number[];
}

export const noDetachedClients = (): DetachedClientsBuilder => ({ slots: [], weights: [] });

export function addDetached({ slots, weights }: DetachedClientsBuilder, slot: number, weight: number): void {
  slots.push(slot);
  weights.push(weight);
}

/** The total expected number of nodes. */
export function countDetached({ weights }: DetachedClients): number {
  let sum = 0;
  for (let at = 0; at < weights.length; at++) sum += weights[at]!;
  return sum;
}

/** Splits clients into those whose slot satisfies `fits` and the rest. */
export function partitionDetached(taken: DetachedClients, fits: (slot: number) => boolean): readonly [DetachedClients, DetachedClients] {
  const { slots, weights } = taken;
  // Usually all of them fit, and nothing needs to be copied.
  if (slots.every(fits)) return [taken, NO_CLIENTS];
  const [those, others] = [noDetachedClients(), noDetachedClients()];
  for (let at = 0; at < slots.length; at++) addDetached(fits(slots[at]!) ? those : others, slots[at]!, weights[at]!);
  return [those, others];
}

const NO_CLIENTS: DetachedClients = noDetachedClients();
