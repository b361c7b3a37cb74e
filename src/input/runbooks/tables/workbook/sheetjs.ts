/** The only use of SheetJS. The build loads this module on its first call, so it has just a default export. */
import { type CellObject, read, SSF, utils, type WorkSheet } from '@e965/xlsx';
import { repacked, WorkbookLimit } from './archive.js';
import type { Sheet } from './sheet-text.js';

/** Our own limits. */
const MAX_COLUMNS = 200;
const MAX_CHARACTERS = 5_000_000;
/** The rows of a worksheet in Excel, as in SheetJS's own range check. */
const MAX_ROWS = 1_048_576;

interface NumberFormats {
  is_date(format: string): boolean;
  format(format: string, value: number, options: { date1904: boolean }): string;
}

/** Dates and times get one spelling, whatever their format, so that `0:05` and `5:00` cannot be confused. */
function textOf({ t: type, v: value, w: shown, f: formula, z: format }: CellObject, date1904: boolean): string {
  // Programs that do not calculate store no result, or 0.
  if (formula !== undefined && (value === undefined || value === 0)) return `=${formula}`;
  if (typeof value !== 'number' || type === 'e') return type === 'z' ? '' : (shown ?? String(value ?? ''));
  const formats = SSF as NumberFormats;
  if (typeof format !== 'string' || !formats.is_date(format) || value < 0) return shown ?? String(value);
  const isTime = value < 1 || /\[[hms]+\]/i.test(format);
  const canonical = isTime ? '[h]:mm:ss' : Number.isInteger(value) && !/h/i.test(format) ? 'yyyy-mm-dd' : 'yyyy-mm-dd hh:mm:ss';
  return formats.format(canonical, value, { date1904 });
}

function rowsOf(sheet: WorkSheet, date1904: boolean, spend: (characters: number) => void): Sheet['rows'] {
  const rows = new Map<number, { cells: (string | undefined)[]; isHidden: boolean }>();
  let width = 0;
  for (const [address, cell] of Object.entries(sheet)) {
    const text = address.startsWith('!') ? '' : textOf(cell as CellObject, date1904);
    if (text.trim() === '') continue;
    const { r: row, c: column } = utils.decode_cell(address);
    if (column >= MAX_COLUMNS || row >= MAX_ROWS)
      throw new WorkbookLimit(`cell ${address} is beyond the limit of ${MAX_COLUMNS} columns and ${MAX_ROWS} rows`);
    if (!rows.has(row)) rows.set(row, { cells: [], isHidden: sheet['!rows']?.[row]?.hidden === true });
    rows.get(row)!.cells[column] = text;
    width = Math.max(width, column + 1);
    spend(text.length);
  }
  let height = 0;
  for (const [row, { cells }] of rows) {
    cells.length = width;
    height = Math.max(height, row + 1);
    spend(width);
  }
  spend(height);
  // A cell that spans several rows belongs to each of them. Rows without text of their own only add height.
  for (const { s: first, e: last } of sheet['!merges'] ?? []) {
    const text = rows.get(first.r)?.cells[first.c];
    for (let row = first.r + 1; text !== undefined && row <= Math.min(last.r, height); row++) {
      spend(text.length);
      if (rows.has(row)) rows.get(row)!.cells[first.c] = text;
    }
  }
  return rows;
}

/** The sheets of an Office Open XML workbook, or why it cannot be read. */
export default function readSheets(bytes: Uint8Array): Sheet[] | string {
  let characters = 0;
  const spend = (more: number): void => {
    characters += more;
    if (characters > MAX_CHARACTERS) throw new WorkbookLimit(`a workbook may have at most ${MAX_CHARACTERS} characters`);
  };
  try {
    // Only `cellStyles` reveals hidden rows.
    const { SheetNames, Sheets, Workbook } = read(repacked(bytes), { type: 'array', cellStyles: true, cellHTML: false });
    return SheetNames.map((name, index) => {
      if (!Sheets[name]) throw new Error(`the sheet ${name} is missing`);
      const rows = rowsOf(Sheets[name], Workbook?.WBProps?.date1904 === true, spend);
      return { name, rows, isHidden: Boolean(Workbook?.Sheets?.[index]?.Hidden) };
    });
  } catch (error) {
    return error instanceof WorkbookLimit
      ? `${error.message}; save the sheet with the steps as CSV`
      : 'it is damaged or is not an Excel workbook; save it again as .xlsx or CSV';
  }
}
