import { approximateDuration, describeDuration } from '../../model/duration.js';
import { sumOf } from '../../model/collections.js';
import { feltRank } from '../../model/impacts/audience.js';
import { mergeIntervals } from '../../model/impacts/intervals.js';
import { kindHas, KINDS } from '../../model/impacts/kinds.js';
import { firstOf, list } from '../../model/list.js';
import { localTime } from '../../model/time-zone.js';
import type { Impact, Timeline } from '../../model/timeline.js';
import { clock, describeImpact, endOf, firstClauses, nounOf, portion } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';

/** How one screen writes moments, which are milliseconds from the start of the plan. */
export interface Times {
  readonly at: (ms: number) => string;
  /** A later moment, with the time that is left until then if the present is known. */
  readonly ahead: (ms: number) => string;
}

export const OFFSETS: Times = { at: formatOffset, ahead: formatOffset };

/** Clock times, to the second unless they are on the minute, so that the present and the time left add up to them. */
export function clockTimes(window: Timeline['window'], now: number): Times {
  const start = localTime(window?.start ?? '')?.local ?? 0;
  const at = (ms: number): string => {
    const seconds = (((start / 1000 + Math.round(ms / 1000)) % 60) + 60) % 60;
    const time = clock(window, ms);
    return time === undefined ? formatOffset(ms) : seconds === 0 ? time : time.replace(/^\S+/, `$&:${String(seconds).padStart(2, '0')}`);
  };
  return { at, ahead: (ms) => `${at(ms)} (in ${describeDuration(Math.round(ms / 1000) * 1000 - now)})` };
}

/** How many targets a summary names before it counts the rest. */
export const NAMED_TARGETS = 3;

/** An impact as a clause: `DNS lookups fail on ~21 nodes, 1 of 2 lookups`. */
export function describeActiveImpact(impact: Impact): string {
  const { kind, fraction } = impact;
  const bad = fraction > 0 && kind !== 'node-not-ready' ? `, ${portion(fraction, KINDS[kind].share)}` : '';
  return `${describeImpact(impact)}${bad}`;
}

/** Impacts that differ only in node class, target or time have the same key. */
export const similarityOf = (impact: Impact): string =>
  JSON.stringify([nounOf(impact), impact.certainty === 'possible', impact.target === undefined || (impact.fraction < 1 ? 'some' : 'all')]);

/** Names the targets of impacts: those that users feel most, then those with the longest outage. */
export function describeTargets(impacts: readonly Impact[], most: number): Pick<Impact, 'target'> {
  const length = ({ from, to }: Impact): number => (to ?? Number.MAX_SAFE_INTEGER) - from;
  const names = new Set(
    impacts.toSorted((a, b) => feltRank([a]) - feltRank([b]) || length(b) - length(a)).flatMap(({ target }) => target ?? []),
  );
  if (names.size === 0) return {};
  // The target of a drain is itself a list of what blocks it.
  return { target: kindHas(impacts[0]!.kind, 'stopsDrain') ? firstClauses([...names], most) : firstOf([...names], most) };
}

/** The number of nodes to mention. It goes without saying that a Service or workload fails for all of them. */
export const nodesToMention = ({ target }: Impact, affected: number, total: number): number =>
  target !== undefined && affected >= total ? 0 : Math.min(total, affected);

/** Describes similar impacts at once, across node classes, targets and batches. `total` is the number of nodes in the cluster. */
export function describeSimilar(own: readonly Impact[], total: number, times: Times, mostTargets = NAMED_TARGETS): string {
  const [first] = own as [Impact];
  const classes = Map.groupBy(own, (impact) => JSON.stringify(impact.class));
  const affected = sumOf(classes.values(), (alike) => Math.max(...alike.map(({ nodes }) => nodes)));
  const fraction = Math.max(...own.map((impact) => impact.fraction));
  const what = describeActiveImpact({
    ...first,
    ...describeTargets(own, mostTargets),
    nodes: nodesToMention(first, affected, total),
    exact: own.every(({ exact }) => exact),
    fraction,
  });
  const peak = first.kind !== 'node-not-ready' && own.some((impact) => impact.fraction !== fraction) ? ' at worst' : '';
  return `${what}${peak}, ${describeWhen(own, times)}${describeAssumed(own)}`;
}

/** The assumed facts that all of these impacts rest on, as a clause after a comma. */
export function describeAssumed(own: readonly Impact[]): string {
  const shared = (own[0]!.assumes ?? []).filter((clause) => own.every(({ assumes }) => assumes?.includes(clause)));
  return shared.length === 0 ? '' : `, if ${list(shared)} (assumed)`;
}

/** The same where no heading says that the impacts are only possible. */
export const describeWithCertainty: typeof describeSimilar = (own, ...rest) =>
  `${describeSimilar(own, ...rest)}${own[0]!.certainty === 'possible' ? ' (possible only)' : ''}`;

function describeWhen(own: readonly Impact[], { at }: Times): string {
  const intervals = mergeIntervals(own);
  const [{ from }, { to }] = [intervals[0]!, intervals.at(-1)!];
  if (to === null) return `from ${at(from)} ${endOf(own[0]!) === 'no end' ? 'onward' : 'until restarted'}`;
  const longest = approximateDuration(Math.max(...intervals.map((one) => one.to! - one.from)));
  return intervals.length === 1
    ? `for ${longest} from ${at(from)}`
    : `${intervals.length} times between ${at(from)} and ${at(to)}, for up to ${longest} each`;
}
