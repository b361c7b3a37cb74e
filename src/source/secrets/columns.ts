/** Credentials in tables: the cells below a title such as "Password", and the cell beside such a label. */
import type { TextSpan, Span } from '../source.js';
import { CHINESE_NAME, isSecretVariable } from './names.js';
import { isOrdinary } from './values.js';

const CELLS: readonly (readonly [string, RegExp])[] = [
  ['|', /(?:^\s*\|{1,2}|\|{1,2}|^)((?:\\\||[^|])*)/g],
  ['\t', /(?:^|\t)("(?:[^"]|"")*"|[^\t]*)/g],
  [',', /(?:^|,)("(?:[^"]|"")*"|[^,]*)/g],
  [';', /(?:^|;)("(?:[^"]|"")*"|[^;]*)/g],
  ['，', /(?:^|，)([^，]*)/g],
];
const ROW = /[^\n]*/y;
/** A quoted cell may have several lines. */
const QUOTED_ROW = /(?:"[^"]{0,4000}"|[^\n"]+|")*/y;
const MAX_ROW = 10_000;

function cellsOf(line: string, offset: number, separator: string, pattern: RegExp): TextSpan[] {
  // A placeholder, so that an empty first cell is matched.
  const row = separator !== '|' && line.startsWith(separator) ? ` ${line}` : line;
  return [...row.matchAll(pattern)].map((match) => {
    const written = match[1]!;
    const text = written.trim().replace(/^(\*\*|["`])(.*)\1$/, '$2');
    const start = offset + match.index + match[0].length - written.length + written.indexOf(text) - (row.length - line.length);
    return { text, start, end: start + text.length };
  });
}

/** A title is a noun phrase. "Rotate the token" and 修改密码 ("change the password") are steps. */
function isTitle({ text }: TextSpan, before: TextSpan | undefined): boolean {
  // "Pass" alone is more often the result of a check.
  if (/^pass$/i.test(text)) return /user|login|account/i.test(before?.text ?? '');
  if (CHINESE_NAME.test(text))
    return text.length <= 12 && CHINESE_NAME.test(text.replace(/[（(].*/, '').slice(-2)) && !/[改换新置入查除建成：:]/.test(text);
  const isNounPhrase =
    /^[A-Za-z][\w/()-]*(?: [\w/()-]+){0,2}$/.test(text) && !/^(?:change|reset|renew|create|delete|enter|get)\b| the /i.test(text);
  return isNounPhrase && !/fail|criteri/i.test(text) && isSecretVariable(text);
}

export function* columnValues(text: string): Generator<Span> {
  let table: { readonly syntax: (typeof CELLS)[number]; readonly columns: readonly number[] } | undefined;
  let isFirstRow = true;
  for (let index = 0, line = ''; index < text.length; index += line.length + 1) {
    const isDelimited: boolean = table !== undefined && table.syntax[0] !== '|';
    const row: RegExp = isDelimited ? QUOTED_ROW : ROW;
    row.lastIndex = index;
    line = row.exec(text)![0];
    if (isDelimited && line.trim() === '') continue;
    if (table && !line.includes(table.syntax[0])) table = undefined;
    const syntax = table?.syntax ?? CELLS.find(([separator]) => line.includes(separator));
    const cells = syntax && line.length < MAX_ROW ? cellsOf(line, index, ...syntax) : [];
    const titles = cells.flatMap((cell, column) => (isTitle(cell, cells[column - 1]) ? [column] : []));
    const isHeader: boolean =
      titles.length > 0 &&
      isFirstRow &&
      cells.filter((cell) => cell.text !== '').length > 1 &&
      cells.every((cell) => cell.text.length <= 40 && !/[=$]| -/.test(cell.text));
    if (table) yield* table.columns.flatMap((column) => cells[column] ?? []).filter((cell) => /^(?!--)[ -~]+$/.test(cell.text));
    else if (isHeader && (cells.length > 2 || syntax![0] !== '|' || !line.trimStart().startsWith('|')))
      table = { syntax: syntax!, columns: titles };
    const labelled = titles.flatMap((column) => cells[column + 1] ?? []).filter((cell) => /^[!-~]+$/.test(cell.text));
    yield* labelled.filter((cell) => !isOrdinary(cell.text) || (!isHeader && !table && syntax![0] === '|'));
    isFirstRow = cells.filter((cell) => cell.text !== '').length < 2 || syntax![0] !== '|';
  }
}
