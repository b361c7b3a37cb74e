/**
 * The id of a doubt or finding has 32 hexadecimal digits: 6 for its subject, 21 for its content, and 5 for its use. The parts let a report
 * say what has changed, and let a narrower use stay accepted.
 */
import { digestOf } from '../../model/digest.js';
import { type Use, howWider, type DrainState, SAFEGUARDS, type Safeguard } from '../../model/use.js';

const SUBJECT_END = 6;
const CONTENT_END = 27;
/** The last four digits have the hosts at once in their low bits, and one bit for each safeguard above these. */
const AT_ONCE_BITS = 13;
const MOST_AT_ONCE = 2 ** AT_ONCE_BITS - 1;
const DRAIN_CODES: readonly DrainState[] = ['drained', 'undrained', 'attempted'];

/** Part of the content of a doubt that is an error. */
export const ERROR_MARK = 'error';

const bitOf = (safeguard: Safeguard): number => 1 << (AT_ONCE_BITS + SAFEGUARDS.indexOf(safeguard));

/** The order of the texts does not matter. */
export function concernId(subject: string, texts: readonly string[], use: Use): string {
  const content = digestOf(JSON.stringify([...new Set(texts)].sort()));
  const flags = Number(use.onControlPlane) + 2 * Number(use.onWorkers) + 4 * DRAIN_CODES.indexOf(use.drain);
  const bits = (use.safeguards ?? []).reduce((sum, safeguard) => sum | bitOf(safeguard), Math.min(use.atOnce, MOST_AT_ONCE));
  const last = bits.toString(16).padStart(4, '0');
  return `${digestOf(subject).slice(0, SUBJECT_END)}${content.slice(SUBJECT_END, CONTENT_END)}${flags.toString(16)}${last}`;
}

function useIn(id: string): Use {
  const flags = Number.parseInt(id.charAt(CONTENT_END), 16);
  const bits = Number.parseInt(id.slice(CONTENT_END + 1), 16);
  return {
    onControlPlane: (flags & 1) > 0,
    onWorkers: (flags & 2) > 0,
    drain: DRAIN_CODES[flags >> 2] ?? 'drained',
    atOnce: bits & MOST_AT_ONCE,
    safeguards: SAFEGUARDS.filter((safeguard) => (bits & bitOf(safeguard)) > 0),
  };
}

export const hasSameSubject = (a: string, b: string): boolean => a.length === b.length && a.startsWith(b.slice(0, SUBJECT_END));

export const OTHER_CONTENT = 'its content has changed';

/** Clauses that say why an accepted id does not cover the current one. */
export function howIdDiffers(accepted: string, now: string): string[] {
  const isEdited = accepted.slice(SUBJECT_END, CONTENT_END) !== now.slice(SUBJECT_END, CONTENT_END);
  return [...(isEdited ? [OTHER_CONTENT] : []), ...howWider(useIn(accepted), useIn(now))];
}
