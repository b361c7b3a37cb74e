import { milliseconds } from '../../model/duration.js';
import type { Plan } from '../../model/plan.js';
import { timeAmbiguity, instantsOf, type LocalTime, localTime, offsetText } from '../../model/time-zone.js';
import type { TimedEvent, ReportedEvent } from '../../engine/simulate/plan/progress-events.js';
import { quoted } from '../../model/command-error.js';
import { CommandError } from '../../model/command-error.js';

/** Parses an offset as `--at` takes it, to milliseconds: `9m10s`, `9:10` (minutes and seconds) or `1:09:10`. */
export function parseTimeOffset(option: string, text: string): number {
  // `09:10` could be either a time of day or an offset.
  if (/^0\d:\d{2}$/.test(text))
    throw new CommandError(
      `--${option} ${quoted(text)} looks like a time of day`,
      `for an offset from the start of the plan, write ${text.slice(1)} (minutes and seconds) or ${Number(text.slice(0, 2))}m${text.slice(3)}s; --now takes a time of day`,
    );
  const parts = /^(?:(\d+):)?(\d{1,3}):(\d{2})$/.exec(text);
  const ms = parts ? ((Number(parts[1] ?? 0) * 60 + Number(parts[2])) * 60 + Number(parts[3])) * 1000 : milliseconds(text);
  if (ms === undefined)
    throw new CommandError(`--${option} cannot be ${quoted(text)}`, 'a time after the start of the plan: 9m10s or 9:10');
  return ms;
}

/** Parses `--started STEP=TIME` or `--ended STEP=TIME`. */
export function parseStepTime(option: 'started' | 'ended', text: string): ReportedEvent & { readonly time: string } {
  const sign = text.lastIndexOf('=');
  const what = option === 'started' ? 'began' : 'ended';
  if (sign <= 0 || sign === text.length - 1)
    throw new CommandError(`--${option} cannot be ${quoted(text)}`, `a step and the time it ${what}: reboot-master-3=02:14`);
  return { step: text.slice(0, sign), what, time: text.slice(sign + 1) };
}

export const optionOf = (what: ReportedEvent['what']): 'started' | 'ended' => (what === 'began' ? 'started' : 'ended');

function wall(option: string, text: string): LocalTime {
  const time = localTime(text);
  if (!time)
    throw new CommandError(`--${option} cannot be ${quoted(text)}`, 'a time of day (02:14), or a date and time (2026-11-25T02:14)');
  return time;
}

const DAY = 86_400_000;

/** The clock time at which a step started or ended. */
export interface ReportedStepTime extends ReportedEvent {
  readonly time: string;
  /** The likely time from the plan's start to this event, in milliseconds. */
  readonly before: number;
  /** This event is the start of the plan. */
  readonly first: boolean;
}

/** The reported times in milliseconds from the start of the plan, that start in the format of a window, and its offset into the window. */
export interface PlanRelativeTimes {
  readonly words: readonly TimedEvent[];
  readonly now: number;
  readonly start: string;
  readonly late: number;
  /** Times that a daylight saving change makes ambiguous, each with the reading that was chosen. */
  readonly twice: readonly string[];
}

/**
 * Converts clock times to milliseconds from the start of a plan. That start is the first step's reported start, or else `window.start`, or
 * else the earliest reported time minus the likely time until then.
 * Times are in the window's zone. A time of day long before the start belongs to the next day, and an ambiguous time means its first
 * occurrence. Throws a CommandError for a time that is invalid or that a daylight saving change skips.
 */
export function sincePlanStart(window: Plan['window'], reported: readonly ReportedStepTime[], now: string): PlanRelativeTimes {
  const opening = window?.start === undefined ? undefined : wall('window.start', window.start);
  const first = reported.find((one) => one.first)?.time;
  const present = wall('now', now);
  /** How long ago a time was. A time of day means its latest occurrence. */
  const ago = (one: LocalTime): number =>
    one.dated && present.dated ? present.local - one.local : (((present.local - one.local) % DAY) + DAY) % DAY;
  const given = reported.map(({ what, time }) => wall(optionOf(what), time));
  const origin = first !== undefined ? wall('started', first) : (opening ?? given.reduce((a, b) => (ago(b) > ago(a) ? b : a), present));
  const twice = new Set<string>();
  const utc = (one: LocalTime, option: string, later = 0): number => {
    const day = one.dated
      ? 0
      : (origin.dated ? Math.floor(origin.local / DAY) : opening?.dated ? Math.floor(opening.local / DAY) : 0) * DAY;
    const local = one.local + day + later;
    if (one.offset !== undefined || opening?.offset !== undefined) return local - (one.offset ?? opening!.offset!);
    if (window?.zone === undefined || (day === 0 && !one.dated)) return local;
    const doubt = timeAmbiguity({ local, dated: true }, window.zone);
    if (doubt?.kind === 'gap') throw new CommandError(`--${option}: ${doubt.said}`, `the next valid time is ${doubt.instead[0]}`);
    if (doubt) twice.add(`${doubt.said}; to choose, use --${option} ${doubt.instead.join(' or ')}`);
    return instantsOf(window.zone, local)[0]!;
  };
  const start = utc(origin, first === undefined ? 'now' : 'started');
  const since = (one: LocalTime, option: string): number => {
    const difference = utc(one, option) - start;
    // Convert again, because the next day may have a different UTC offset.
    return !one.dated && difference < -DAY / 2 ? utc(one, option, DAY) - start : difference;
  };
  const words = reported.map(({ step, what, time, before }) => ({
    step,
    what,
    before,
    at: since(wall(optionOf(what), time), optionOf(what)),
  }));
  // If the plan's start is unknown, the steps before the first reported time took their likely durations.
  const earliest = first === undefined && !opening ? words.toSorted((a, b) => a.at - b.at)[0] : undefined;
  const before = earliest?.before ?? 0;
  return {
    words: words.map(({ step, what, at }) => ({ step, what, at: at + before })),
    now: since(present, 'now') + before,
    start: written({ ...origin, local: origin.dated ? origin.local - before : (((origin.local - before) % DAY) + DAY) % DAY }, opening),
    late: opening ? -since(opening, 'now') : 0,
    twice: [...twice],
  };
}

/** Formats a time like `window.start`, with the window's date and offset if they are known. */
function written({ local, dated, offset }: LocalTime, opening: LocalTime | undefined): string {
  const two = (n: number) => String(n).padStart(2, '0');
  const seconds = Math.floor((local % DAY) / 1000);
  const time = `${two(Math.floor(seconds / 3600))}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
  const day = dated ? local : opening?.dated ? opening.local : undefined;
  const east = offset ?? opening?.offset;
  const zone = east === undefined ? '' : offsetText(east);
  return day === undefined ? `${time}${zone}` : `${new Date(day - (day % DAY)).toISOString().slice(0, 10)}T${time}${zone}`;
}
