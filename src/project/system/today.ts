import { isDate } from '../../model/time-zone.js';
import { CommandError } from '../errors.js';

/** The default of `--today`: `PREMORTEM_TODAY`, or else the local date. */
export function today(): string {
  const fixed = process.env['PREMORTEM_TODAY'];
  if (fixed && !isDate(fixed)) throw new CommandError('PREMORTEM_TODAY is not a date', 'set it to a date such as 2026-11-24');
  if (fixed) return fixed;
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}
