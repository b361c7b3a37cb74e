/** Whether a row runs at the same time as the row above. */
import { CONCURRENT } from '../markdown/prose/targets.js';
import { DISRUPTION, PROHIBITION } from '../markdown/prose/vocabulary.js';
import type { Fields } from './fields.js';

const YES = /^(?:y|yes|true|x|✓|是)$/i;

/** Our own threshold, in minutes: a longer period may be the maintenance window, which says nothing about order. */
const LONGEST_SLOT = 30;

const isMarkedParallel = ({ parallel }: Fields): boolean => YES.test(parallel);

/** The start and end of a row, in minutes after midnight. */
const timesOf = ({ start, end }: Fields): number[] =>
  [...`${start} ${end}`.matchAll(/(?<![\d:])(\d\d?)[:：](\d\d)/g)].map(([, hours, minutes]) => Number(hours) * 60 + Number(minutes));

/** The length of the previous row's period, if this row starts within it. */
function sharedPeriod(fields: Fields, previous: Fields): number | undefined {
  const [[start], [from, to = from]] = [timesOf(fields), timesOf(previous)];
  const dayOf = ({ date, start: text }: Fields): string => date + text.replace(/\d\d?[:：]\d\d.*/, '');
  if (start === undefined || from === undefined) return undefined;
  const isAfterMidnight = to! < from && start < from;
  if (dayOf(fields) !== dayOf(previous) && !isAfterMidnight) return undefined;
  const sinceStart = (time: number): number => (time - from + 1440) % 1440;
  return start === from || sinceStart(start) < sinceStart(to!) ? sinceStart(to!) : undefined;
}

/** `stated`: the table says so. `possible`: it allows it. */
export function overlapOf(fields: Fields, previous: Fields | undefined, isSingleNode: boolean): 'stated' | 'possible' | undefined {
  const { action, command, notes, number, pace, wave, after } = fields;
  const words = `${action} ${notes}`;
  const mentionsOverlap = CONCURRENT.test(words) && !PROHIBITION.test(notes);
  if (previous) {
    const reference = /(?:with (?:step|row) |与步骤 ?|与第 ?)(\d+)/i.exec(words)?.[1];
    const refersToPrevious = reference === undefined ? /previous|above|上一/i.test(words) : reference === previous.number;
    const sharesWave = (wave !== '' && wave === previous.wave) || (/^\d+$/.test(pace) && pace === previous.pace);
    const period = sharedPeriod(fields, previous) ?? Infinity;
    if (sharesWave || period <= LONGEST_SLOT || (mentionsOverlap && refersToPrevious)) return 'stated';
    if (isMarkedParallel(fields) && isMarkedParallel(previous)) return 'stated';
    const isIndependent = after !== '' && !after.split(/\D+/).includes(previous.number);
    if ((isIndependent || period < Infinity || (/^\d+$/.test(number) && number === previous.number)) && DISRUPTION.test(action + command))
      return 'possible';
  }
  return isSingleNode && mentionsOverlap ? 'possible' : undefined;
}
