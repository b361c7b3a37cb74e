/** Applies changes to the objects of the input, reads those again, and compares the harms of each drain. */
import { compareHarms } from '../compare.js';
import { counts, type Harm } from '../../model/decision.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import { isEqual } from '../../model/values.js';
import type { ObjectEdit, Objects } from '../catalogue/patches/objects.js';
import type { Option } from '../catalogue/patches/options.js';
import { ARRANGEMENTS, place } from './placement.js';
import { uniqueBy } from '../../model/collections.js';

/** The nodes that are drained at once, and the name of that question. */
export interface Drain {
  readonly name: string;
  readonly nodes: readonly string[];
}

/** Gives the harms of a drain: in all scenarios and by all rules, or else with likely durations. */
export type DrainJudge = (drain: Drain, isThorough: boolean) => readonly Harm[];

export interface Bench {
  readonly inventory: Inventory;
  readonly objects: Objects;
  /** The drains that should become safe, and whether they were decided thoroughly. */
  readonly drains: readonly Drain[];
  readonly isThorough: boolean;
  /** The drains of single nodes that must not get worse, if the pods on these nodes change. */
  readonly bystanders: (nodes: ReadonlySet<string>) => readonly Drain[];
  /** On the input as it is. */
  readonly harmsOf: DrainJudge;
  readonly withEdits: (edits: readonly ObjectEdit[], namespaces: ReadonlySet<string>) => DrainJudge;
  readonly mayPatch: (workload: Workload) => boolean;
}

/** By the name of a drain that the changes touch: its harms and notes in all arrangements. */
export type HarmsAfter = ReadonlyMap<string, readonly Harm[]>;

interface Outcome {
  readonly after: HarmsAfter;
  readonly added: readonly { readonly drain: Drain; readonly harm: Harm }[];
  /** If there are any, nothing was simulated. */
  readonly unplaced: readonly Option[];
}

/**
 * Decides the drains that evict a pod of a changed workload, and yields after each. A screening has one arrangement and likely durations.
 * Other drains can only lose room for their pods, which likely durations show.
 */
export function* tryOptions(bench: Bench, options: readonly Option[], isScreening: boolean): Generator<void, Outcome> {
  const arranged = ARRANGEMENTS.map((arrangement) => place(bench.inventory, bench.objects, options, arrangement));
  const [after, added] = [new Map<string, Harm[]>(), [] as Outcome['added'][number][]];
  const unplaced = arranged.flatMap((one) => one.unplaced);
  const distinct = isScreening || isEqual(arranged[0]!.edits, arranged[1]!.edits) ? arranged.slice(0, 1) : arranged;
  for (const { edits, nodes } of unplaced.length > 0 ? [] : distinct) {
    const harmsOf = bench.withEdits(edits, new Set(options.map(({ change }) => change.target.namespace)));
    const touched = new Set(bench.drains.filter((drain) => drain.nodes.some((node) => nodes.has(node))));
    for (const drain of uniqueBy([...(isScreening ? [] : bench.bystanders(nodes)), ...touched], ({ name }) => name)) {
      const isThorough = drain.nodes.length > 1 || (bench.isThorough && !isScreening && touched.has(drain));
      const harms = harmsOf(drain, isThorough);
      if (touched.has(drain)) after.set(drain.name, [...(after.get(drain.name) ?? []), ...harms]);
      if (harms.some(counts)) added.push(...compareHarms(bench.harmsOf(drain, isThorough), harms).added.map((harm) => ({ drain, harm })));
      yield;
    }
  }
  return { after, added, unplaced };
}
