import { hasUnknown, quoteWord } from '../../../source/shell.js';
import { giveUp, type Spend, unescape } from './evaluation.js';

/** Shells, awk and Go differ on text that is no decimal number. */
function integerOf(text: string): string {
  if (hasUnknown(text)) return text;
  return text === '' ? '0' : (/^(-?\d+)(?:\.\d*)?$/.exec(text)?.[1]?.replace(/^-0$/, '0') ?? giveUp());
}

/** Formats strings and integers. The format is reused until the values run out. */
export function printf(format: string, values: readonly string[], spend: Spend): string {
  let text = '';
  let used = 0;
  do {
    spend(format.length / 10);
    text += unescape(format).replaceAll(/%([-0]?)(\d{0,2})(.)/g, (_, flag: string, width: string, type: string) => {
      if (type === '%') return '%';
      if (!'sdibq'.includes(type)) giveUp();
      const given = values[used++] ?? '';
      const value = 'di'.includes(type) ? integerOf(given) : given;
      if (type === 'q') return quoteWord(value);
      if (type === 'b') return unescape(value);
      if (flag === '0' && value.startsWith('-')) return `-${value.slice(1).padStart(Number(width) - 1, '0')}`;
      return flag === '-' ? value.padEnd(Number(width)) : value.padStart(Number(width), flag || ' ');
    });
  } while (used > 0 && used < values.length);
  return text;
}

/** For awk and Go, which do not reuse a format, and have other meanings for `%b` and `%q`. */
export function printfOnce(format: string, values: readonly string[], spend: Spend): string {
  const verbs = (format.match(/%[-\d]{0,3}./g) ?? []).filter((verb) => verb !== '%%');
  return verbs.length < values.length || verbs.some((verb) => /[bq]$/.test(verb)) ? giveUp() : printf(format, values, spend);
}
