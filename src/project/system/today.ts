import { isDate } from '../../model/time-zone.js';
import { CommandError } from '../../model/command-error.js';

/** The default of `--today`: `PREMORTEM_TODAY`, or else the local date. */
export function today(): string {
  const fixed = process.env['PREMORTEM_TODAY'];
  if (fixed && !isDate(fixed)) throw new CommandError('PREMORTEM_TODAY is not a date', 'set it to a date such as 2026-11-24');
  if (fixed) return fixed;
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

/** The options with a date, so that the core needs no clock. */
export const withToday = <T extends { readonly today?: string | undefined }>(options: T): T & { readonly today: string } => ({
  ...options,
  today: options.today ?? today(),
});
