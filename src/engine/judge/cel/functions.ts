import { milliseconds } from '../../../model/duration.js';
import type { Inventory } from '../../../model/inventory.js';
import { parseVersion, reachesVersion } from '../../../kubernetes/versions.js';
import { invalid } from '../unusable.js';
import { between, during, offset, timespan } from './time-phrases.js';
import { print, type Unknown, type Value } from './value.js';
import { VERSION_FUNCTIONS } from './version-functions.js';

/** What a function knows besides its arguments. */
export interface CallContext {
  /** The cluster under check. Without one, only the built-in version tables apply. */
  readonly inventory?: Inventory;
  /** Set while an identity is rendered: functions that return phrases return their identities instead. */
  readonly forIdentity?: true;
}

/** A function available to rules. `call` never receives an unknown argument: the result is then unknown. */
export interface Callable {
  readonly name: string;
  /** One CEL signature for each overload; a dotted one is a method of its first argument. */
  readonly signatures: readonly string[];
  readonly what: string;
  /** The valid values of its first argument. */
  readonly words?: readonly string[];
  readonly call: (args: readonly Value[], context: CallContext) => Value | Unknown;
  /** Decides the call for an unknown version that is at least `least`. Undefined if that bound is not enough. */
  readonly withLowerBound?: (args: readonly Value[], least: string, context: CallContext) => boolean | undefined;
}

const text = (value: Value | undefined): string => value as string;

function part(fraction: number, noun: string): string {
  if (fraction >= 0.9995) return `all ${noun}`;
  if (fraction >= 0.985) return `nearly all ${noun}`;
  if (fraction <= 0) return `no ${noun}`;
  for (let whole = 2; whole <= 6; whole++) {
    const some = Math.round(fraction * whole);
    if (some > 0 && some < whole && Math.abs(fraction - some / whole) < 0.005) return `${some} of ${whole} ${noun}`;
  }
  return fraction < 0.01 ? `<1% of ${noun}` : `~${Math.min(99, Math.round(fraction * 100))}% of ${noun}`;
}

/** Formats a node count: exact counts as they are, estimates as `~42`, and an estimate below 0.5 as "perhaps 1". */
function share(nodes: number, total: number, exact: boolean): string {
  const rounded = Math.round(nodes);
  if ((exact ? rounded : nodes) >= total) return total === 1 ? 'the only node' : `all ${total} nodes`;
  if (rounded >= total && total > 1) return `nearly all ${total} nodes`;
  if (rounded === 0 && nodes > 0) return `perhaps 1 of ${total} nodes (expected: ~${nodes < 0.05 ? '0' : nodes.toFixed(1)})`;
  const some = exact && rounded === nodes ? String(rounded) : `~${Math.min(rounded, total)}`;
  return `${some} of ${total} node${total === 1 ? '' : 's'}`;
}

/** Compares two versions, and returns `is` if the first has reached the second. A pre-release counts as its minor version. */
function atLeast(texts: readonly Value[], is: boolean): Value | Unknown {
  const [a, b] = texts.map((text) => parseVersion(text as string));
  if (a === undefined || b === undefined) return invalid('version', print(texts[a === undefined ? 0 : 1]!));
  return reachesVersion(a, b) === is;
}

function boundReaches(least: string, other: Value | undefined): boolean {
  const known = typeof other === 'string' ? parseVersion(other) : undefined;
  return known !== undefined && reachesVersion(parseVersion(least)!, known);
}

/** The functions of the rule language, in the order of the documentation. */
export const FUNCTIONS: readonly Callable[] = [
  {
    name: 'olderThan',
    signatures: ['string.olderThan(string): bool'],
    what: 'whether a version is older than another, ignoring vendor suffixes: v1.18.4-tke.9 is 1.18.4; a pre-release of 1.35.0 is not older than 1.35',
    call: (args) => atLeast(args, false),
    withLowerBound: ([, other], least) => (boundReaches(least, other) ? false : undefined),
  },
  {
    name: 'atLeast',
    signatures: ['string.atLeast(string): bool'],
    what: 'whether a version is equal to or newer than another, ignoring vendor suffixes',
    call: (args) => atLeast(args, true),
    withLowerBound: ([, other], least) => (boundReaches(least, other) ? true : undefined),
  },
  {
    name: 'flag',
    signatures: ['flag(list<string>, string): string'],
    what: 'the value of a flag in a list of name=value; empty if absent',
    call: ([flags, name]) =>
      (flags as readonly string[]).find((one) => one.startsWith(`${text(name)}=`))?.slice(text(name).length + 1) ?? '',
  },
  ...VERSION_FUNCTIONS,
  {
    name: 'seconds',
    signatures: ['seconds(string): double'],
    what: 'a duration such as 1h30m, in seconds',
    call([duration]) {
      const ms = milliseconds(text(duration));
      return ms === undefined ? invalid('duration', text(duration)) : ms / 1000;
    },
  },
  {
    name: 'clock',
    signatures: ['clock(double): string', 'clock(int): string'],
    what: 'formats seconds since the start of the plan: T+3m05s, T+1h40m',
    call: ([at], { forIdentity }) => offset(Number(at), forIdentity),
  },
  {
    name: 'between',
    signatures: ['between(double, double, int): string', 'between(double, double, int, double): string'],
    what: 'formats a start, end, count and longest duration: "T+3m to T+36m40s", "2 times between T+3m20s and T+7m20s, for up to 40 s each"',
    call: ([from, to, times, longest], { forIdentity }) =>
      between(Number(from), Number(to), Number(times), longest === undefined ? undefined : Number(longest), forIdentity),
  },
  {
    name: 'during',
    signatures: ['during(double, double, int, double): string'],
    what: 'like between, but states the duration of a single interval: "for 27 min from T+3m05s"',
    call: ([from, to, times, longest], { forIdentity }) => during(Number(from), Number(to), Number(times), Number(longest), forIdentity),
  },
  {
    name: 'timespan',
    signatures: ['timespan(double, double, int, double): string'],
    what: 'like during, with durations as the built-in rules write them: "for 27m from T+3m05s"',
    call: ([from, to, times, longest], { forIdentity }) => timespan(Number(from), Number(to), Number(times), Number(longest), forIdentity),
  },
  {
    name: 'share',
    signatures: ['share(double, int, bool): string', 'share(int, int, bool): string'],
    what: 'formats a node count: "21 of 63 nodes" if the last argument (exact) is true, otherwise "~21 of 63 nodes"; or "all 63 nodes"',
    call: ([nodes, total, exact]) => share(Number(nodes), Number(total), exact === true),
  },
  {
    name: 'part',
    signatures: ['part(double, string): string', 'part(int, string): string'],
    what: 'formats a fraction: "all lookups", "2 of 3 lookups", "~37% of lookups"',
    call: ([fraction, noun]) => part(Number(fraction), text(noun)),
  },
  {
    name: 'plural',
    signatures: ['plural(int, string): string'],
    what: 'a number and its noun: "1 pod", "2 pods"',
    call: ([n, noun]) => `${print(n!)} ${print(noun!)}${n === 1n ? '' : 's'}`,
  },
];

/** The supported standard CEL functions. `matches` is left out because it would need a linear-time regular expression engine. */
export const BUILT_IN: Readonly<Record<string, (args: readonly Value[]) => Value | Unknown>> = {
  size: ([of]) => BigInt(typeof of === 'string' ? Array.from(of).length : (of as readonly Value[]).length),
  contains: ([of, what]) => text(of).includes(text(what)),
  startsWith: ([of, what]) => text(of).startsWith(text(what)),
  endsWith: ([of, what]) => text(of).endsWith(text(what)),
  join: ([of, separator]) => (of as readonly Value[]).map(print).join(separator === undefined ? '' : text(separator)),
  string: ([of]) => (typeof of === 'string' ? of : print(of!)),
  double: ([of]) => (Number.isFinite(Number(of)) ? Number(of) : invalid('number', print(of!))),
  int: ([of]) =>
    typeof of === 'bigint' ? of : Number.isFinite(Number(of)) ? BigInt(Math.trunc(Number(of))) : invalid('number', print(of!)),
};
