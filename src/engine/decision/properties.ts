/** The words for what is proved about a procedure. Every format and the verdict take them from here. */
import { list } from '../../model/list.js';
import type { Property, PropertyResult } from '../../model/procedure.js';
import type { Timeline } from '../../model/timeline.js';

const NAMES: Readonly<Record<Property, string>> = {
  'drained-first': 'drained first',
  'one-at-a-time': 'one at a time',
  'checked-before-next': 'checked before the next',
  'put-back': 'put back',
  'in-order': 'in order',
};

type Results = Pick<Timeline, 'properties'>;
type Result = PropertyResult['result'];

const LABELS: Readonly<Record<Result, string>> = { holds: 'Holds on every path', broken: 'Broken', undecided: 'Undecided' };

/** The names of the properties that have one result, by the position that is the reason. */
function namesByPosition({ properties = [] }: Results, result: Result): [position: string, names: string[]][] {
  const own = properties.filter((one) => one.result === result);
  const groups = Map.groupBy(own, (one) => (one.result === 'holds' ? '' : (one.position ?? 'a step')));
  return [...groups].map(([position, same]) => [position, same.map(({ property }) => NAMES[property])]);
}

/** One sentence for each result that occurs, such as `Broken: drained first (line 4); put back (line 7).` */
export function propertySentences(results: Results): string[] {
  return (['holds', 'broken', 'undecided'] as const).flatMap((result) => {
    const parts = namesByPosition(results, result).map(([position, names]) => `${names.join(', ')}${position && ` (${position})`}`);
    return parts.length === 0 ? [] : `${LABELS[result]}: ${parts.join('; ')}.`;
  });
}

/** The same as the clause of a verdict. It names the properties that do not hold, and counts the others. */
export function propertyClause(results: Results): string {
  const { properties } = results;
  if (!properties) return 'the properties of the procedure were not checked';
  const { length: total } = properties;
  if (total === 0) return 'no step is known to take a node out of service';
  const holding = properties.filter(({ result }) => result === 'holds').length;
  if (holding === total) return `all ${total} properties hold on every path`;
  const quoted = (names: readonly string[]): string => (names.length === total ? 'all properties' : list(names.map((name) => `"${name}"`)));
  const others = list([
    ...namesByPosition(results, 'broken').map(([position, names]) => `${position} breaks ${quoted(names)}`),
    ...namesByPosition(results, 'undecided').map(([position, names]) => `${position} leaves ${quoted(names)} undecided`),
  ]);
  return holding === 0 ? others : `${holding} of ${total} properties ${holding === 1 ? 'holds' : 'hold'}, but ${others}`;
}

/** Among several plans, the clause names its own. */
export const propertyClauseAmong = (timeline: Timeline, all: readonly Timeline[]): string =>
  `${all.length > 1 ? `in ${timeline.planFile}, ` : ''}${propertyClause(timeline)}`;
