import { describeDuration, type Range } from '../../../model/duration.js';
import type { Place } from '../../../model/place.js';
import type { Impact } from '../../../model/timeline.js';
import { type UncertaintyWording, OPTION_PLACEHOLDER } from './questions.js';

/** An unknown of the simulation: a fact that the input does not give, or a duration. */
export interface Uncertainty extends UncertaintyWording {
  readonly key: string;
  readonly kind: 'fact' | 'timing';
  readonly options: readonly string[];
  /** The index of the option that the likely scenario takes. */
  readonly likely: number;

  readonly place: Place;
  /** The command with which the user can look up this unknown fact in the cluster. */
  readonly collect?: string;
  /** For an uncertain duration: the values to simulate, in milliseconds. */
  readonly values?: readonly number[];
}

/** Supplies one simulation run with values for unknown facts and durations, and records which it needed, so that only those are varied. */
export interface ScenarioChoices {
  readonly pick: (uncertainty: Uncertainty) => number;
  /** Chooses the value of an unknown fact. The first option is the likely one. */
  readonly fact: (fact: Omit<Uncertainty, 'kind' | 'likely'>) => number;
  /** This run's value of an uncertain duration: its minimum, likely value or maximum. `longest` replaces the label of the maximum. */
  readonly range: (key: string, range: Range, question: UncertaintyWording, place: Place, longest?: string) => number;
  /** The unknown facts and durations that the simulation run has needed so far, in order. */
  readonly asked: readonly Uncertainty[];
  /** The index of the value that this run chose for each unknown fact or duration, by key. */
  readonly taken: ReadonlyMap<string, number>;
  /** Whether this run uses the most likely value of every unknown fact and duration. */
  readonly isLikely: boolean;
}

/** One run's values for the unknowns. A fact not in `picks` gets its likely value, and a duration the one that `bias` selects. */
export interface Scenario {
  readonly picks: ReadonlyMap<string, number>;
  /** Durations in milliseconds other than a range's minimum, likely value or maximum. `picks` selects one by an index past those. */
  readonly times?: ReadonlyMap<string, number>;
  readonly bias: 'least' | 'likely' | 'most';
}

export const LIKELY_SCENARIO: Scenario = { picks: new Map(), bias: 'likely' };

/** The choices of every scenario that differs from the most likely scenario in exactly one unknown fact. */
export const varyOneFactAtATime = (asked: readonly Uncertainty[]): Map<string, number>[] =>
  asked.flatMap(({ key, kind, options, likely }) =>
    kind === 'fact' ? options.flatMap((_, option) => (option === likely ? [] : [new Map([[key, option]])])) : [],
  );

export function chosenOption({ picks, bias }: Scenario, { key, kind, options, likely }: Uncertainty): number {
  const last = options.length - 1;
  const fallback = kind === 'fact' || bias === 'likely' ? likely : bias === 'least' ? 0 : last;
  return Math.min(picks.get(key) ?? fallback, last);
}

export function createChoices(scenario: Scenario): ScenarioChoices {
  const asked: Uncertainty[] = [];
  const taken = new Map<string, number>();
  function pick(uncertainty: Uncertainty): number {
    const known = taken.get(uncertainty.key);
    if (known !== undefined) return known;
    asked.push(uncertainty);
    const index = chosenOption(scenario, uncertainty);
    taken.set(uncertainty.key, index);
    return index;
  }
  return {
    pick,
    fact: (fact) => taken.get(fact.key) ?? pick({ ...fact, kind: 'fact', likely: 0 }),
    asked,
    taken,
    isLikely: scenario.bias === 'likely' && scenario.picks.size === 0,
    range(key, { least, likely, most }, question, place, longest) {
      if (least === likely && likely === most) return least;
      const time = scenario.times?.get(key);
      const answered = time === undefined ? taken.get(key) : undefined;
      // Fast path: thousands of pods may ask for the same range.
      if (answered !== undefined) return answered === 0 ? least : answered === 1 && likely !== least ? likely : most;
      const values = [...new Set([least, likely, most])];
      if (time !== undefined) while (values.length <= scenario.picks.get(key)!) values.push(time);
      const index =
        taken.get(key) ??
        pick({
          key,
          kind: 'timing',
          options: values.map((value) => (value === most && longest !== undefined ? longest : describeDuration(value))),
          likely: values.indexOf(likely),
          ...question,
          place,
          values,
        });
      return values[index]!;
    },
  };
}

/** The wording in reports for one value of an unknown fact or duration. Undefined if the unknown defines no wording. */
export function describeOption({ clauses, clause, zeroClause, options, values }: Uncertainty, option: number): string | undefined {
  return (
    clauses?.[option] ?? (values?.[option] === 0 ? zeroClause : undefined) ?? clause?.split(OPTION_PLACEHOLDER).join(options[option] ?? '?')
  );
}

/** Describes how a run differs from the likely scenario. `only` limits this to the unknowns that matter. */
export function describeScenario(
  { scenario, taken }: { readonly scenario: Scenario; readonly taken: ReadonlyMap<string, number> },
  uncertainties: ReadonlyMap<string, Uncertainty>,
  only?: ReadonlySet<string>,
): Pick<Impact['worst'], 'when' | 'conditions'> {
  if (only?.size === 0) return {};
  const given = only === undefined ? scenario.picks : new Map([...taken].filter(([key]) => only.has(key)));
  const parts = [...given].flatMap(([key, index]) => {
    const uncertainty = uncertainties.get(key);
    if (!uncertainty || uncertainty.likely === index || !taken.has(key)) return [];
    const option = uncertainty.options[index] ?? '?';
    const clause = uncertainty.conditions?.[index] ?? describeOption(uncertainty, index) ?? `${uncertainty.what} is ${option}`;
    return [{ text: `${uncertainty.what}: ${option}`, clause }];
  });
  if (only === undefined && scenario.bias !== 'likely') {
    const text = `every duration is at its ${scenario.bias === 'least' ? 'minimum' : 'maximum'}`;
    parts.push({ text, clause: text });
  }
  return parts.length === 0 ? {} : { when: parts.map(({ text }) => text).join('; '), conditions: parts.map(({ clause }) => clause) };
}
