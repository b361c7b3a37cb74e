/** An uncertain duration in integer milliseconds: `least <= likely <= most`. */
export interface Range {
  readonly least: number;
  readonly likely: number;
  readonly most: number;
}

export const NO_TIME: Range = { least: 0, likely: 0, most: 0 };

const UNITS: Record<string, number> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** The grammar of a duration: Go's `time.ParseDuration` without sign and without units below the millisecond. */
export const DURATION = /^(\d+(\.\d+)?(ms|s|m|h))+$|^0$/;

/** One year. Anything longer is a typo, and would lose precision in sums. */
export const MAX_DURATION = 366 * 86_400_000;

/** Parses a duration such as `90s` or `1h30m`. Undefined if it is invalid. */
export function milliseconds(text: string): number | undefined {
  if (!DURATION.test(text)) return undefined;
  let total = 0;
  for (const [, amount, unit] of text.matchAll(/(\d+(?:\.\d+)?)(ms|s|m|h)/g)) total += Number(amount) * UNITS[unit!]!;
  return Math.round(total);
}

/** Converts a document's duration or range. Throws on text that the schema should have rejected. */
export function range(value: string | { least: string; likely: string; most: string } | undefined): Range | undefined {
  if (value === undefined) return undefined;
  const ms = (text: string) => {
    const parsed = milliseconds(text);
    if (parsed === undefined) throw new Error(`not a duration: ${text}`);
    return parsed;
  };
  if (typeof value === 'string') {
    const exact = ms(value);
    return { least: exact, likely: exact, most: exact };
  }
  return { least: ms(value.least), likely: ms(value.likely), most: ms(value.most) };
}

/** Writes a duration into a document, without loss: `90s`, `15m`, `2m30s`, `250ms`. Text for people uses `describeDuration`. */
export function formatDuration(ms: number): string {
  if (ms % 1000 !== 0) return `${ms}ms`;
  return ms < TWO_MINUTES && ms % 60_000 !== 0 ? `${ms / 1000}s` : describeDuration(ms).replace(/(?<=[hm])0(0m)?/g, '');
}

/** The one format of durations in text, to the second: `250ms`, `45s`, `3m05s`, `27m`, `1h40m`. Plans and flags accept it too. */
export function describeDuration(ms: number): string {
  if (ms > 0 && ms < 1000) return `${Math.ceil(ms)}ms`;
  const total = Math.round(ms / 1000);
  const [hours, minutes, seconds] = [Math.floor(total / 3600), Math.floor(total / 60) % 60, total % 60];
  const padded = (amount: number): string => String(amount).padStart(2, '0');
  const rest = seconds > 0 ? `${padded(seconds)}s` : '';
  if (hours > 0) return minutes > 0 || seconds > 0 ? `${hours}h${padded(minutes)}m${rest}` : `${hours}h`;
  return minutes > 0 ? `${minutes}m${rest}` : `${seconds > 0 ? seconds : 0}s`;
}

const TWO_MINUTES = 120_000;

/** `describeDuration` for an estimate: whole seconds, and whole minutes from two minutes on. */
export function approximateDuration(ms: number): string {
  if (ms > 0 && ms < 1000) return '<1s';
  const unit = ms < TWO_MINUTES ? 1000 : 60_000;
  return describeDuration(Math.round(ms / unit) * unit);
}

/** Joins two formatted durations: `10s to 16s`. Equal ones are given once. */
export const describeDurationRange = (least: string, most: string): string => (least === most ? most : `${least} to ${most}`);

/** The notation of earlier releases, `45 s` or `26 min`. Only for values that must not change: identities, keys and CEL results. */
export function releasedDuration(ms: number): string {
  if (ms > 0 && ms < 1000) return '< 1 s';
  const seconds = Math.round(ms / 1000);
  if (seconds < 120) return `${seconds} s`;
  const minutes = Math.round(seconds / 60);
  if (minutes < 120) return `${minutes} min`;
  return minutes % 60 === 0 ? `${minutes / 60} h` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** A range of one value, which the simulation does not vary. */
export const exactDuration = (ms: number): Range => ({ least: ms, likely: ms, most: ms });

/** The finite length of an endless outage, so that two weigh more than one: a week. */
export const UNBOUNDED_DURATION = 7 * 24 * 3_600_000;
