import type { Dimension } from '../engine/choices.js';
import { type OptionVector, optionInVector } from './covering-array.js';
import { areSameIntervals, groupByLane, NO_INTERVALS } from '../engine/ledger.js';
import type { Run } from '../engine/run.js';

/** Two runs that differ in a lane but agree on its known dependencies, so the lane depends on a further unknown. */
export interface InfluenceConflict {
  readonly lane: string;
  readonly one: Run;
  readonly other: Run;
}

/** The unknowns that each lane is known to depend on, learned from the runs so far. */
export interface Influence {
  readonly lanes: () => readonly string[];
  readonly of: (lane: string) => ReadonlySet<string>;
  /** The unknowns in `keys`, plus those that decide whether they arise. */
  readonly closure: (keys: Iterable<string>) => ReadonlySet<string>;
  readonly add: (lane: string, key: string) => void;
  readonly learn: (run: Run) => void;
  readonly conflict: () => InfluenceConflict | undefined;
  readonly isSame: (lane: string, one: Run, other: Run) => boolean;
}

const ASKED_LANE_PREFIX = 'asked\0';
/** A pseudo-lane whose value is the end time of the plan and the step that blocks it. */
const PLAN_END_LANE = '\0end';

/** A lane is assumed to depend on nothing until two runs contradict that. */
export function createInfluence({ tracksEnd }: { readonly tracksEnd: boolean }): Influence {
  const runs: Run[] = [];
  const depends = new Map<string, Set<string>>();
  const runsByChoices = new Map<string, Map<string, Run>>();
  const conflicts: InfluenceConflict[] = [];

  function isSame(lane: string, one: Run, other: Run): boolean {
    if (lane === PLAN_END_LANE) return one.end === other.end && one.stuck?.step.id === other.stuck?.step.id;
    // Whether an unknown arises is tracked like a lane, which finds the unknowns that it is conditional on.
    if (lane.startsWith(ASKED_LANE_PREFIX))
      return one.taken.has(lane.slice(ASKED_LANE_PREFIX.length)) === other.taken.has(lane.slice(ASKED_LANE_PREFIX.length));
    return areSameIntervals(groupByLane(one.intervals).get(lane) ?? NO_INTERVALS, groupByLane(other.intervals).get(lane) ?? NO_INTERVALS);
  }

  /** Indexes a run by its choices for the lane's dependencies, and records a conflict if a run with the same choices differs. */
  function indexRun(lane: string, run: Run): boolean {
    const table = runsByChoices.get(lane)!;
    let signature = '';
    for (const key of depends.get(lane)!) signature += `${run.taken.get(key) ?? '-'} `;
    const other = table.get(signature);
    if (!other) table.set(signature, run);
    else if (!isSame(lane, other, run)) {
      conflicts.push({ lane, one: other, other: run });
      return false;
    }
    return true;
  }

  function reindex(lane: string): void {
    runsByChoices.set(lane, new Map());
    for (const run of runs) if (!indexRun(lane, run)) return;
  }

  return {
    isSame,
    lanes: () => [...depends.keys()].filter((lane) => !lane.startsWith(ASKED_LANE_PREFIX)),
    closure(keys) {
      const all = new Set(keys);
      // The loop also visits the keys that it adds.
      for (const key of all) for (const under of depends.get(ASKED_LANE_PREFIX + key) ?? []) all.add(under);
      return all;
    },
    of: (lane) => depends.get(lane) ?? new Set(),
    add(lane, key) {
      depends.get(lane)!.add(key);
      for (let i = conflicts.length - 1; i >= 0; i--) if (conflicts[i]!.lane === lane) conflicts.splice(i, 1);
      reindex(lane);
    },
    learn(run) {
      const known = [...depends.keys()];
      runs.push(run);
      for (const lane of known) indexRun(lane, run);
      for (const lane of [
        ...(tracksEnd ? [PLAN_END_LANE] : []),
        ...groupByLane(run.intervals).keys(),
        ...[...run.taken.keys()].map((key) => ASKED_LANE_PREFIX + key),
      ]) {
        if (depends.has(lane)) continue;
        depends.set(lane, new Set());
        reindex(lane);
      }
    },
    conflict: () => conflicts[0],
  };
}

/** The dimensions in which two runs differ, in the order in which they arose, with the option of `other`. */
export function differingDimensions(
  one: Run,
  other: Run,
  dimensions: ReadonlyMap<string, Dimension>,
): { dimension: Dimension; option: number }[] {
  const keys = new Set([...one.taken.keys(), ...other.taken.keys()]);
  return [...keys].flatMap((key) => {
    const dimension = dimensions.get(key)!;
    const option = optionInVector(other.taken, dimension);
    return optionInVector(one.taken, dimension) === option ? [] : [{ dimension, option }];
  });
}

/** The choices of a run that are not the likely ones. */
export function toOptionVector(run: Run, dimensions: ReadonlyMap<string, Dimension>): OptionVector {
  const full = new Map([...run.scenario.picks, ...run.taken]);
  for (const [key, option] of full) if (dimensions.get(key)?.likely === option) full.delete(key);
  return full;
}
