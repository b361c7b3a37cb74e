import { quoteWord } from '../../../source/shell.js';
import { giveUp, type Spend, unescape } from './evaluation.js';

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
      const value = 'di'.includes(type) ? given.replace(/^(\d+)\.\d*$/, '$1') : given;
      if (type === 'q') return quoteWord(value);
      if (type === 'b') return unescape(value);
      return flag === '-' ? value.padEnd(Number(width)) : value.padStart(Number(width), flag || ' ');
    });
  } while (used > 0 && used < values.length);
  return text;
}
