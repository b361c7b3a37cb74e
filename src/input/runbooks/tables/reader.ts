/** Step tables in CSV and TSV. */
import type { Inventory } from '../../../model/inventory.js';
import { withoutEscapes } from '../../../source/terminal.js';
import type { Input } from '../../read/fragment.js';
import { openOutline } from '../markdown/outline.js';
import { schedule } from '../markdown/schedule.js';
import type { Excerpt } from '../markdown/session.js';
import { RunbookError, type RunbookReader } from '../runbook.js';
import type { Cell, Row } from './columns.js';
import { findLayout, NO_STEPS } from './layout.js';
import { readSteps } from './table.js';

const SEPARATORS = [',', ';', '\t', '|', '，'];
/** The header is looked for in this many characters. */
const HEAD = 20_000;
const isTable = (file: string): boolean => /\.(?:csv|tsv)$/i.test(file);

/** Splits delimited text and keeps the position of every cell. `unclosed` is a cell whose quotes do not match. */
function split({ file, text }: Input, separator: string): { rows: Row[]; unclosed: Excerpt | undefined } {
  const field = new RegExp(`(?: *"([^"]*(?:""[^"]*)*)" *|([^${separator}\r\n]*))([${separator}]|\r*\n|\r|$)`, 'gy');
  const rows: Row[] = [];
  let cells: Cell[] = [];
  let unclosed: Excerpt | undefined;
  for (const match of text.matchAll(field)) {
    const [whole, quoted, plain = '', ending = ''] = match;
    const at = { file, start: match.index, end: match.index + whole.length - ending.length };
    cells.push({
      at,
      written: text.slice(at.start, at.end),
      text: withoutEscapes(quoted?.replaceAll('""', '"') ?? plain)
        .replaceAll(/\r\n?/g, '\n')
        .replaceAll('\u00A0', ' ')
        .trim(),
    });
    if (plain.startsWith('"')) unclosed ??= cells.at(-1);
    if (ending === separator) continue;
    if (cells.some((cell) => cell.text)) rows.push({ cells, at: { ...at, start: cells[0]!.at.start } });
    cells = [];
  }
  return { rows, unclosed };
}

/** Splits at the separator that gives the most columns with a meaning. */
function rowsOf({ file, text }: Input, inventory: Inventory): Row[] {
  const head = text.slice(0, HEAD);
  const separators = SEPARATORS.filter((separator) => separator === ',' || head.includes(separator));
  const scores = separators.map((separator) => {
    const { rows } = split({ file, text: head }, separator);
    const [layout, start = 0] = findLayout(rows, inventory, true) ?? [];
    return layout ? new Set(Object.values(layout.columns)).size * (layout.header ?? rows[start]!).cells.length : 0;
  });
  if (Math.max(...scores) === 0) throw new RunbookError({ file, start: 0, end: 0 }, NO_STEPS);
  const { rows, unclosed } = split({ file, text }, separators[scores.indexOf(Math.max(...scores))]!);
  if (unclosed) throw new RunbookError(unclosed.at, 'expected a closing quote at the end of this cell');
  return rows;
}

export const tableReader: RunbookReader = {
  format: 'table',
  isProse: true,
  accepts: ({ file }) => isTable(file),
  read(input, context) {
    const outline = openOutline(context, input.file);
    readSteps(outline, rowsOf(input, outline.session.inventory), { isWholeFile: true });
    return schedule(outline.session, outline.instructions);
  },
};
