/** The schedule and the time zone of a CronJob. */
import { unlessThrows } from '../../../model/values.js';
import { format } from '../../../kubernetes/formats.js';

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const DAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];

type Bounds = readonly [least: number, most: number, names?: readonly string[]];

/** The fields of a schedule (https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax). */
const FIELDS: readonly Bounds[] = [
  [0, 59],
  [0, 23],
  [1, 31],
  [1, 12, MONTHS],
  [0, 6, DAYS],
];

function isRange(text: string, [least, most, names = []]: Bounds): boolean {
  const [span = '', step = '1', ...rest] = text.split('/');
  if (rest.length > 0 || !/^\+?0*[1-9]\d*$/.test(step)) return false;
  if (/^[*?](?:-|$)/.test(span)) return true;
  const numberOf = (word: string): number =>
    /^\+?\d+$/.test(word) ? Number(word) : names.includes(word) ? names.indexOf(word) + least : Number.NaN;
  const [from = Number.NaN, to = from, ...more] = span.toLowerCase().split('-').map(numberOf);
  return more.length === 0 && least <= from && from <= to && to <= most;
}

export const ZONE_PREFIX = /^(?:CRON_)?TZ=\S* +/;

export const schedule = format('five cron fields, with days of the week from 0 to 6, or a macro such as @daily', (written) => {
  const text = written.replace(ZONE_PREFIX, '');
  if (text.startsWith('@'))
    return /^@(?:yearly|annually|monthly|weekly|daily|midnight|hourly|every [-+]?(?:0|(?:(?:\d+(?:\.\d*)?|\.\d+)(?:[nuµμm]?s|m|h))+))$/.test(
      text,
    );
  const fields = text.trim().split(/\s+/);
  return (
    fields.length === FIELDS.length &&
    fields.every((field, index) => field.split(',').every((part) => part === '' || isRange(part, FIELDS[index]!)))
  );
});

/** Intl ignores case and accepts offsets, and the zone database of the API server does neither. */
export function isTimeZone(name: string): boolean {
  const zone = unlessThrows(() => new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone);
  return zone !== undefined && !/^[-+]/.test(zone) && (zone === name || zone.toLowerCase() !== name.toLowerCase());
}
