/** Local times and IANA time zones. */
import { unlessThrows } from './values.js';

/** A parsed local time. `local` is in milliseconds as if it were UTC, or since midnight if it has no date. `offset` is east of UTC. */
export interface LocalTime {
  readonly local: number;
  readonly dated: boolean;
  readonly offset?: number;
}

/** Parses `2026-11-24T22:00` or `22:00:30`, with an optional `Z` or `+01:00`. Undefined if it is invalid. */
export function localTime(text: string): LocalTime | undefined {
  const match = /^(?:(\d{4}-\d{2}-\d{2})[T ])?(\d{1,2}):(\d{2})(?::(\d{2})(?:\.\d+)?)?(?:\s*(Z|[+-]\d{2}:?\d{2}))?$/.exec(text);
  const [, date, hours, minutes, seconds, zone] = match ?? [];
  if (!match || Number(hours) > 23 || Number(minutes) > 59 || Number(seconds ?? 0) > 59) return undefined;
  if (date !== undefined && !isDate(date)) return undefined;
  const day = date === undefined ? 0 : Date.parse(date);
  const offset = zone === undefined ? undefined : offsetOf(zone);
  if (offset !== undefined && Math.abs(offset) > MAX_OFFSET) return undefined;
  return {
    local: day + ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds ?? 0)) * 1000,
    dated: date !== undefined,
    ...(offset !== undefined && { offset }),
  };
}

/** The instant of a date or dated time, using its own offset, or else `zone`, or else UTC. The machine's time zone is never used. */
export function instantOf(text: string, zone?: string): number | undefined {
  const time = localTime(/^\d{4}-\d{2}-\d{2}$/.test(text) ? `${text}T00:00` : text);
  if (!time?.dated) return undefined;
  if (time.offset !== undefined) return time.local - time.offset;
  return zone !== undefined && isZone(zone) ? (instantsOf(zone, time.local)[0] ?? time.local) : time.local;
}

/** The largest UTC offset in use (Kiritimati, +14:00). */
const MAX_OFFSET = 14 * 3_600_000;

function offsetOf(zone: string): number {
  if (zone === 'Z') return 0;
  const [, sign, hours, minutes] = /^([+-])(\d{2}):?(\d{2})$/.exec(zone)!;
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

/** Formats a UTC offset: `Z`, `+01:00`. */
export function offsetText(offset: number): string {
  const minutes = Math.abs(offset) / 60_000;
  const two = (n: number) => String(n).padStart(2, '0');
  return offset === 0 ? 'Z' : `${offset < 0 ? '-' : '+'}${two(Math.floor(minutes / 60))}:${two(Math.floor(minutes) % 60)}`;
}

export const isZone = (zone: string): boolean => unlessThrows(() => new Temporal.ZonedDateTime(0n, zone)) !== undefined;

/** All zone names, for suggestions. */
export const zoneNames = (): readonly string[] => ['UTC', ...Intl.supportedValuesOf('timeZone')];

const inZone = (zone: string, utc: number): Temporal.ZonedDateTime =>
  Temporal.Instant.fromEpochMilliseconds(Math.floor(utc)).toZonedDateTimeISO(zone);

const plain = (local: number): Temporal.PlainDateTime => inZone('UTC', local).toPlainDateTime();

/** The UTC offset of a zone at an instant, in milliseconds. Throws on an unknown zone. */
export const offsetAt = (zone: string, utc: number): number => inZone(zone, utc).offsetNanoseconds / 1e6;

/** The instants of a local time, in order: none if a daylight saving change skips it, and two if one repeats it. */
export function instantsOf(zone: string, local: number): readonly number[] {
  const time = plain(local);
  const earlier = time.toZonedDateTime(zone, { disambiguation: 'earlier' });
  const later = time.toZonedDateTime(zone, { disambiguation: 'later' });
  return time.equals(earlier) ? [...new Set([earlier.epochMilliseconds, later.epochMilliseconds])] : [];
}

/** A local time that does not exist in its zone, or occurs twice. */
export interface AmbiguousTime {
  readonly kind: 'gap' | 'twice';
  /** A clause that explains the problem and which time is used. */
  readonly said: string;
  /** Unambiguous ways to write it. */
  readonly instead: readonly string[];
}

/** Checks a dated local time without an offset. Undefined if it is unambiguous. */
export function timeAmbiguity({ local }: LocalTime, zone: string): AmbiguousTime | undefined {
  const instants = instantsOf(zone, local);
  if (instants.length === 1) return undefined;
  const iso = new Date(local).toISOString();
  const [day, time] = [iso.slice(0, 10), iso.slice(11, iso.slice(17, 19) === '00' ? 16 : 19)];
  if (instants.length === 0) {
    const next = plain(local).toZonedDateTime(zone, { disambiguation: 'later' }).toPlainDateTime();
    return {
      kind: 'gap',
      said: `there is no ${time} on ${day} in ${zone}: a daylight saving change skips it`,
      instead: [next.toString({ smallestUnit: 'minute' })],
    };
  }
  const written = instants.map((utc) => `${day}T${time}${offsetText(local - utc)}`);
  return {
    kind: 'twice',
    said: `${time} comes twice on ${day} in ${zone}, because daylight saving time ends: the first is used, ${written[0]}`,
    instead: written,
  };
}

/** Whether a text is an existing date, such as `2026-11-24`. */
export const isDate = (text: string): boolean =>
  /^\d{4}-\d{2}-\d{2}$/.test(text) && unlessThrows(() => Temporal.PlainDate.from(text)) !== undefined;

/** As Go and OpenSSL abbreviate the months. */
export const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
