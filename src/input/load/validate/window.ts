import { describeDuration, type Range } from '../../../model/duration.js';
import type { Finding } from '../../../model/finding.js';
import { placeOf } from '../../../model/place.js';
import type { Plan } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { unusedInput } from '../../read/explain/problem.js';

/** Reports a plan whose simulated duration, including gates and default durations, exceeds its window. */
export function windowProblems({ window }: Plan, { least, likely, most }: Range): Finding[] {
  const length = window?.duration;
  if (window === undefined || length === undefined) return [];
  if (Math.max(least, likely, most) <= length) return [];
  const [verb, time] =
    least > length ? ['take at least', least] : likely > length ? ['are likely to take', likely] : ['may take up to', most];
  const message = `the steps ${verb} ${describeDuration(time)}, but the window is ${describeDuration(length)} long`;
  const severity = likely > length ? 'warning' : 'info';
  return [
    unusedInput('input/window', placeOf(window, 'duration'), identified(message, 'window-too-short'), 'too short', {
      severity,
      irrelevant: 'the steps are simulated beyond the window',
    }),
  ];
}

/** Reports a window that ended before `today`, a date such as `2026-11-24`. */
export function pastWindow({ window }: Plan, today: string | undefined): Finding[] {
  const day = /^(\d{4})-(\d{2})-(\d{2})(?:[T ](\d{1,2}):(\d{2}))?/.exec(window?.start ?? '');
  if (!window || !day || today === undefined) return [];
  const [year, month, date, hours = 0, minutes = 0] = day.slice(1).map((part) => (part === undefined ? undefined : Number(part)));
  const end = new Date(Date.UTC(year!, month! - 1, date, hours, minutes) + (window.duration ?? 0));
  const ended = end.toISOString().slice(0, 10);
  if (ended >= today) return [];
  const message = identified(`the window ended on ${ended}, before today (${today})`, 'window-ended', ended, today);
  return [
    unusedInput('input/window', placeOf(window, 'start'), message, 'in the past', { irrelevant: 'the date does not change the steps' }),
  ];
}
