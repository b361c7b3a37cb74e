/** Applies changes to the objects of the input, reads those again, and compares the harms of each drain. */
import { compareHarms } from '../compare.js';
import { counts, type Harm } from '../../model/decision.js';
import type { Inventory } from '../../model/inventory.js';
import { isEqual } from '../../model/values.js';
import type { ObjectEdit, Objects } from '../catalogue/patches/objects.js';
import type { Option } from '../catalogue/patches/options.js';
import { ARRANGEMENTS, place } from './placement.js';

/** The nodes that are drained at once, and the name of that question. */
export interface Drain {
  readonly name: string;
  readonly nodes: readonly string[];
}

export interface Bench {
  readonly inventory: Inventory;
  readonly objects: Objects;
  /** The drains that should become safe. */
  readonly drains: readonly Drain[];
  /** The further drains that must not get worse, if the pods on these nodes change. */
  readonly bystanders: (nodes: ReadonlySet<string>) => readonly Drain[];
  /** On the input as it is. */
  readonly harmsOf: (drain: Drain) => readonly Harm[];
  readonly withEdits: (edits: readonly ObjectEdit[]) => (drain: Drain) => readonly Harm[];
}

export interface Trial {
  /** By the name of a drain: its harms and notes in all arrangements. */
  readonly after: ReadonlyMap<string, readonly Harm[]>;
  readonly added: readonly { readonly drain: Drain; readonly harm: Harm }[];
  /** If there are any, nothing was simulated. */
  readonly unplaced: readonly Option[];
}

/** Yields after each drain. A harm that the `earlier` trial has removed counts as added if it returns. Without `only`, all drains are decided. */
export function* tryOptions(bench: Bench, options: readonly Option[], earlier: Trial, only?: readonly Drain[]): Generator<void, Trial> {
  const arranged = ARRANGEMENTS.map((arrangement) => place(bench.inventory, bench.objects, options, arrangement));
  const trial = {
    after: new Map<string, Harm[]>(),
    added: [] as Trial['added'][number][],
    unplaced: arranged.flatMap((one) => one.unplaced),
  };
  if (trial.unplaced.length > 0) return trial;
  for (const { edits, nodes } of isEqual(arranged[0]!.edits, arranged[1]!.edits) ? arranged.slice(0, 1) : arranged) {
    const harmsOf = bench.withEdits(edits);
    for (const drain of only ?? [...bench.drains, ...bench.bystanders(nodes)]) {
      const harms = harmsOf(drain);
      trial.after.set(drain.name, [...(trial.after.get(drain.name) ?? []), ...harms]);
      const baselines = harms.some(counts) ? [bench.harmsOf(drain), earlier.after.get(drain.name)] : [];
      for (const before of baselines) trial.added.push(...compareHarms(before ?? harms, harms).added.map((harm) => ({ drain, harm })));
      yield;
    }
  }
  return trial;
}
