/** Paces and durations. */
import { en } from '../words/en.js';
import { says, sourceIn, sourceOf, words } from '../words/words.js';
import { zh } from '../words/zh.js';

const NUMBER = String.raw`(\b\d{1,5}(?:\.\d+)?|(?<!${sourceIn(zh.numbers)})${sourceOf('numbers')})`;
const numberOf = (word: string): number =>
  Number.isNaN(Number(word))
    ? Math.max(...[en.numbers, String(zh.numbers)].map((all) => all.split(', ').findIndex((one) => one.includes(word.toLowerCase())) + 1))
    : Number(word);

const BATCH = new RegExp(sourceOf('batch').replaceAll('#', NUMBER), 'i');
const PAIRS = /\bin pairs\b/i;
export const CONCURRENT = words('concurrent');

/** How many of `total` nodes are handled at once, if the phrase says so. */
export function paceOf(text: string, total: number): number | undefined {
  if (/\b(?:not|never)\b.*\b(?:two|2) .*at a time/i.test(text) && !/more than/i.test(text)) return 1;
  const [count, percent] = BATCH.exec(text)?.slice(1).filter(Boolean) ?? [];
  if (count) return Math.max(1, Math.ceil(numberOf(count) * (percent ? total / 100 : 1)));
  if (PAIRS.test(text)) return 2;
  if (CONCURRENT.test(text)) return /\bnot\b|n't/i.test(text) || says(text, 'prohibition') ? 1 : Math.max(1, total);
  return says(text, 'serial') ? 1 : undefined;
}

export const withoutPace = (text: string): string =>
  [BATCH, words('serial'), CONCURRENT, PAIRS].reduce((rest, pattern) => rest.replace(pattern, ' '), text);

export const DURATION = new RegExp(
  String.raw`(?<![a-z]-)${NUMBER}(?: ?(?:[-–~～]|to) ?\d+)? ?(?:(${sourceOf('hours')})|(${sourceOf('minutes')})|${sourceOf('seconds')})`,
  'gi',
);

/** The lower end of a range counts, since a shorter wait is the riskier one. */
export function durationOf(text: string): string | undefined {
  const spaced = text.replaceAll(/(?<=\d[hm])(?=\d)/g, ' ').replace(/\ba (?=minute)/i, '1 ');
  const parts = [...spaced.matchAll(DURATION)].map(([, count, hours, minutes]) => numberOf(count!) * (hours ? 3600 : minutes ? 60 : 1));
  const seconds = Math.round(parts.reduce((sum, part) => sum + part, 0));
  if (parts.length === 0) return undefined;
  return seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`;
}
