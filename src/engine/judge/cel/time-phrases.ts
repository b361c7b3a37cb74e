import { approximateDuration, releasedDuration } from '../../../model/duration.js';
import { formatOffset } from '../../../model/offset.js';

const twoDigits = (value: number): string => String(value).padStart(2, '0');

/** Formats seconds since the start of the plan. Identities keep the released notation, `3:05`. */
export function offset(seconds: number, forIdentity = false): string {
  if (!forIdentity) return formatOffset(seconds * 1000);
  const whole = Math.round(seconds);
  const minutes = Math.floor(whole / 60);
  const ss = twoDigits(whole % 60);
  return minutes < 100 ? `${minutes}:${ss}` : `${Math.floor(minutes / 60)}:${twoDigits(minutes % 60)}:${ss}`;
}

/** Describes one or more intervals by their first start and last end, in seconds. */
export function between(from: number, to: number, times: number, longest: number | undefined, forIdentity = false): string {
  const [start, end] = [offset(from, forIdentity), offset(to, forIdentity)];
  if (times <= 1) return `${start} to ${end}`;
  const repeated = `${times} times between ${start} and ${end}`;
  if (longest === undefined) return repeated;
  const duration = releasedDuration(longest * 1000);
  return forIdentity ? `${repeated}, ${duration} at the longest` : `${repeated}, for up to ${duration} each`;
}

/** Like `between`, but also states the duration of a single interval. */
export function during(from: number, to: number, times: number, longest: number, forIdentity = false): string {
  if (times > 1 || forIdentity) return between(from, to, times, longest, forIdentity);
  return `for ${releasedDuration((to - from) * 1000)} from ${offset(from)}`;
}

/** `during` with durations in the format of all other text. */
export function timespan(from: number, to: number, times: number, longest: number, forIdentity = false): string {
  if (forIdentity) return between(from, to, times, longest, true);
  if (times > 1) return `${between(from, to, times, undefined)}, for up to ${approximateDuration(longest * 1000)} each`;
  return `for ${approximateDuration((to - from) * 1000)} from ${offset(from)}`;
}
