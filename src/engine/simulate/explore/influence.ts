import type { Uncertainty } from '../engine/choices.js';
import { type ChosenOptions, chosenOrLikelyOption } from './covering-array.js';
import { areSameIntervals, groupByImpact, NO_INTERVALS } from '../engine/ledger.js';
import type { Run } from '../engine/run.js';

/** Two runs in which an impact differs although they agree on all unknowns known to affect it, so a further unknown must affect it. */
export interface InfluenceConflict {
  readonly lane: string;
  readonly one: Run;
  readonly other: Run;
}

/** Which unknown facts and durations affect each impact (identified by `lane`), as learned from the simulation runs so far. */
export interface ImpactInfluences {
  readonly lanes: () => readonly string[];
  readonly of: (lane: string) => ReadonlySet<string>;
  /** The unknowns in `keys`, plus the unknowns whose values decide whether a simulation needs the former at all. */
  readonly closure: (keys: Iterable<string>) => ReadonlySet<string>;
  readonly add: (lane: string, key: string) => void;
  readonly learn: (run: Run) => void;
  readonly conflict: () => InfluenceConflict | undefined;
  readonly isSame: (lane: string, one: Run, other: Run) => boolean;
}

const UNKNOWN_USED_PREFIX = 'asked\0';
/** The key under which the plan's blocked step and end time are tracked like an impact, to learn which unknowns affect them. */
const PLAN_END_KEY = '\0end';

/** What is tracked of the plan's end. Its time depends on every duration, so tracking that combines them all. */
type TrackedEnd = 'nothing' | 'blocked step' | 'blocked step and time';

/** Creates the tracker of which unknowns affect each impact. An impact is assumed to depend on none until two runs contradict that. */
export function createInfluence(trackedEnd: TrackedEnd): ImpactInfluences {
  const runs: Run[] = [];
  const depends = new Map<string, Set<string>>();
  const runsByChoices = new Map<string, Map<string, Run>>();
  const conflicts: InfluenceConflict[] = [];

  function isSame(lane: string, one: Run, other: Run): boolean {
    if (lane === PLAN_END_KEY)
      return (
        one.stuck?.step.id === other.stuck?.step.id &&
        one.failedCalls?.length === other.failedCalls?.length &&
        (trackedEnd === 'blocked step' || one.end === other.end)
      );
    // Whether a run needs an unknown is tracked like an impact, to find the other unknowns that decide that.
    if (lane.startsWith(UNKNOWN_USED_PREFIX))
      return one.taken.has(lane.slice(UNKNOWN_USED_PREFIX.length)) === other.taken.has(lane.slice(UNKNOWN_USED_PREFIX.length));
    return areSameIntervals(
      groupByImpact(one.intervals).get(lane) ?? NO_INTERVALS,
      groupByImpact(other.intervals).get(lane) ?? NO_INTERVALS,
    );
  }

  /** Indexes a run by its values of the unknowns that affect an impact. Records a conflict if the same values gave another result. */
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
    lanes: () => [...depends.keys()].filter((lane) => !lane.startsWith(UNKNOWN_USED_PREFIX)),
    closure(keys) {
      const all = new Set(keys);
      // Computes the transitive closure: iterating over a Set also visits the keys that are added meanwhile.
      for (const key of all) for (const under of depends.get(UNKNOWN_USED_PREFIX + key) ?? []) all.add(under);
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
        ...(trackedEnd === 'nothing' ? [] : [PLAN_END_KEY]),
        ...groupByImpact(run.intervals).keys(),
        ...[...run.taken.keys()].map((key) => UNKNOWN_USED_PREFIX + key),
      ]) {
        if (depends.has(lane)) continue;
        depends.set(lane, new Set());
        reindex(lane);
      }
    },
    conflict: () => conflicts[0],
  };
}

/** The unknown facts and durations whose values differ between two runs, in order of first use, each with its value in `other`. */
export function differingUncertainties(
  one: Run,
  other: Run,
  uncertainties: ReadonlyMap<string, Uncertainty>,
): { uncertainty: Uncertainty; option: number }[] {
  const keys = new Set([...one.taken.keys(), ...other.taken.keys()]);
  return [...keys].flatMap((key) => {
    const uncertainty = uncertainties.get(key)!;
    const option = chosenOrLikelyOption(other.taken, uncertainty);
    return chosenOrLikelyOption(one.taken, uncertainty) === option ? [] : [{ uncertainty, option }];
  });
}

/** The values that a run chose for unknown facts and durations, where they differ from the most likely values. */
export function nonDefaultChoices(run: Run, uncertainties: ReadonlyMap<string, Uncertainty>): ChosenOptions {
  const full = new Map([...run.scenario.picks, ...run.taken]);
  for (const [key, option] of full) if (uncertainties.get(key)?.likely === option) full.delete(key);
  return full;
}
