import { formatDuration } from '../../../model/duration.js';
import { identified } from '../../../model/wording.js';
import type { Given } from '../../../input/read/fragment.js';
import type { Notes } from '../../../input/read/notes.js';

const UNITS: Readonly<Record<string, number>> = { us: 0.001, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
/** HAProxy's timers hold 31 bits of milliseconds (`parse_time_err`, PARSE_TIME_OVER; measured with 2.6). */
const LONGEST = 2 ** 31 - 1;

/**
 * Converts an HAProxy time to an inventory duration. The default unit is milliseconds (manual 2.6, "Time format"). Undefined if invalid.
 * HAProxy ignores letters after the unit, with a warning, so `5sec` is 5s (`parse_time_err` of 2.6 and 3.5).
 */
export function duration(text: string): string | undefined {
  const [, amount, unit = 'ms'] = /^(\d+)(?:(us|ms|s|m|h|d)[a-z]*)?$/.exec(text) ?? [];
  if (amount === undefined) return undefined;
  const ms = Math.round(Number(amount) * UNITS[unit]!);
  return ms > LONGEST ? undefined : formatDuration(ms);
}

/** Like `duration`, but reports an invalid value. */
export function asDuration(given: Given<string> | undefined, notes: Notes): Given<string> | undefined {
  const value = given && duration(given.value);
  if (!given || value !== undefined) return value === undefined ? undefined : { value, place: given!.place };
  const expected = 'a number with us, ms, s, m, h or d, up to 24 days';
  notes.ignore('time', given.value, given.place, {
    one: (text) => identified(`"${text}" is not a valid HAProxy duration (${expected}): treated as unknown`, 'invalid-duration', text),
    many: (count, list) =>
      identified(
        `${count} values are not valid HAProxy durations (${list}): expected ${expected}`,
        'invalid-haproxy-durations',
        count,
        list,
      ),
    label: 'invalid value',
  });
  return undefined;
}
