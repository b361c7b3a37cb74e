import { formatDuration, MAX_DURATION } from '../../../model/duration.js';
import { identified } from '../../../model/wording.js';
import type { Given } from '../../../input/read/fragment.js';
import type { Notes } from '../../../input/read/notes.js';

const UNITS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
  M: 2_592_000_000,
  y: 31_536_000_000,
};

/**
 * Converts an nginx time such as `1h 30m` to a duration, and reports an invalid one. The default unit is seconds
 * (https://nginx.org/en/docs/syntax.html).
 */
export function asDuration(given: Given<string> | undefined, notes: Notes): Given<string> | undefined {
  if (!given) return undefined;
  const text = given.value.replaceAll(' ', '');
  let ms = 0;
  for (const [, amount, unit = 's'] of text.matchAll(/(\d+)(ms|[smhdwMy])?/g)) ms += Number(amount) * UNITS[unit]!;
  if (/^(?:\d+(?:ms|[smhdwMy]))*(?:\d+)?$/.test(text) && text !== '' && ms <= MAX_DURATION)
    return { value: formatDuration(ms), place: given.place };
  notes.ignore('time', given.value, given.place, {
    one: (value) => identified(`"${value}" is not a valid nginx duration of up to a year: treated as unknown`, 'invalid-duration', value),
    many: (count, list) =>
      identified(`${count} values are not valid nginx durations of up to a year: ${list}`, 'invalid-nginx-durations', count, list),
    label: 'invalid value',
  });
  return undefined;
}
